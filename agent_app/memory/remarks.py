"""What a person has mentioned in passing. Remarks are read from conversations, not copied."""

import asyncio
import json
import re
import sqlite3
from collections.abc import Collection, Iterable
from datetime import datetime
from itertools import chain
from typing import NamedTuple

from agent_app.markdown_text import literal
from agent_app.memory.relevance import Question
from agent_app.memory.wording import statements_in
from agent_app.records import Caller, key_id_in
from agent_app.storage.store import Store
from fleet.base.messages import translations, word_list

# A longer message is probably pasted, and so holds another person's words.
_LONGEST = 500
# So many messages are compared in translation too. Older ones need a word of the question.
_NEWEST = 300
_STEM = 4
# Shorter texts, such as "12", also occur by chance.
_FEWEST_ERASED_WORDS = 3
_ERASED = "[…]"
# Of a command, only a reason before it can be a remark, unless it was only a guess, with other
# choices below it. What was dictated is a fact, which may have been corrected since.
# In the conversation "mcp", a client's model speaks for the key.
_SAID = """
    SELECT id, text, at, EXISTS (
        SELECT 1 FROM (
            SELECT meta, turn FROM messages WHERE conversation = said.conversation
            AND id > said.id AND role = 'assistant' ORDER BY id LIMIT 5
        ) AS answer
        WHERE answer.turn = said.turn AND (
            coalesce(answer.meta ->> 'tool', answer.meta ->> 'approval') IS NOT NULL
            OR answer.meta -> 'choices' IS NULL AND coalesce(answer.meta ->> 'intent', 'talk')
                NOT IN ('talk', 'chat', 'cannot', 'hello', 'thanks', 'goodbye')
        )
    ) AS is_command
    FROM messages AS said
    WHERE role = 'user' AND length(text) <= :longest AND meta ->> 'requester' = :requester
    AND conversation GLOB :within
    AND turn != :turn AND conversation != 'mcp' AND conversation NOT GLOB 'key-*.mcp'
    AND (:stems IS NULL OR EXISTS (SELECT 1 FROM json_each(:stems) WHERE text LIKE value))
    AND (NOT is_command OR (
        text GLOB '*[,.] *' OR EXISTS (SELECT 1 FROM json_each(:joints) WHERE instr(text, value))
    ) AND coalesce((
        SELECT meta ->> 'intent' FROM messages WHERE conversation = said.conversation
        AND id > said.id AND role = 'assistant' ORDER BY id LIMIT 1
    ), '') NOT IN ('remember', 'amend_memory', 'forget'))
    ORDER BY id DESC LIMIT :limit
"""
_JOINTS = json.dumps(
    [f" {word} " for key in ("joints", "causes") for word in word_list(f"memory-words-{key}")]
)
_BLANKING = (
    "UPDATE messages SET text = replace(text, :text, :erased),"
    " meta = replace(meta, :ascii, :erased)"
    " WHERE instr(text, :text) OR instr(meta, :ascii) RETURNING conversation",
    "UPDATE threads SET state = replace(state, :ascii, :erased) WHERE instr(state, :ascii)",
    "UPDATE tool_calls SET arguments = replace(arguments, :json, :erased)"
    " WHERE instr(arguments, :json)",
)


class Remark(NamedTuple):
    """The statements in the message `id`. `is_reason` is true if they only explain a command."""

    id: int
    text: str
    at: datetime
    is_reason: bool = False


class LastTurn(NamedTuple):
    """The previous turn: what was `said`, that `message`'s id, and Muster's `answer`."""

    message: int = 0
    said: str = ""
    answer: str = ""
    intent: str = ""

    def shows(self, text: str) -> bool:
        """Whether the answer quotes a text."""
        return re.search(rf"[“„]{re.escape(literal(text))}[”“]", self.answer) is not None

    @property
    def found_no_answer(self) -> bool:
        headings = (translations(key).values() for key in ("memory-unknown", "memory-related"))
        return self.answer.startswith(tuple(chain(*headings)))


class Remarks:
    """Reads remarks from the conversations. A key only ever finds its own."""

    def __init__(self, store: Store) -> None:
        self._store = store

    async def all(self, caller: Caller) -> list[Remark]:
        """All of the caller's remarks, newest first."""
        return await asyncio.to_thread(_remarks, await self._said(caller, limit=-1))

    async def near(self, text: str, caller: Caller) -> list[Remark]:
        """The remarks that share a word with the text, in any language; newest first."""
        question = Question(text)
        # Only for ASCII does LIKE ignore the case.
        words = (word for word in re.findall(r"[^\W_]+", text) if question.has(word))
        stems = [f"%{re.sub('[^a-zA-Z0-9]', '_', word[:_STEM])}%" for word in words]
        rows = [*await self._said(caller), *await self._said(caller, json.dumps(stems))]
        return await asyncio.to_thread(
            lambda: [each for each in _remarks(rows) if question.touches(each.text)]
        )

    async def last_turn(self, caller: Caller, *, skip: int = 0) -> LastTurn:
        """The answered turn before the caller's, or `skip` turns earlier, if the same key spoke."""
        rows = await self._store.execute(
            "SELECT * FROM messages WHERE conversation = ? AND turn NOT IN (?, '')"
            " ORDER BY id DESC LIMIT 2 OFFSET ?",
            (caller.conversation, caller.turn, 2 * skip),
        )
        if [row["role"] for row in rows] != ["assistant", "user"]:
            return LastTurn()
        answer, said = rows
        if json.loads(said["meta"]).get("requester") != caller.requester:
            return LastTurn()
        intent = json.loads(answer["meta"]).get("intent", "")
        return LastTurn(said["id"], said["text"], answer["text"], intent)

    async def _said(
        self, caller: Caller, stems: str | None = None, limit: int = _NEWEST
    ) -> list[sqlite3.Row]:
        values = {"requester": caller.requester, "turn": caller.turn, "longest": _LONGEST}
        values |= {"stems": stems, "limit": limit, "joints": _JOINTS}
        # A later key of the same name must not find them.
        key_id = key_id_in(caller.conversation)
        values["within"] = f"*-{key_id}.*" if key_id else "*"
        return await self._store.execute(_SAID, values)


def erase(
    connection: sqlite3.Connection, remarks: Collection[Remark], texts: Iterable[str]
) -> None:
    """Delete the remarks with their answers, and blank them and the texts where they are quoted.

    A summary may have them in other words, so it is dropped, and made anew when it is needed.
    """
    changed = []
    for remark in remarks:
        changed += connection.execute(
            "DELETE FROM messages WHERE (conversation, turn) ="
            " (SELECT conversation, turn FROM messages WHERE id = ?) RETURNING conversation",
            (remark.id,),
        ).fetchall()
    texts = [text.rstrip(".!") for text in (*texts, *(remark.text for remark in remarks))]
    long = [text for text in texts if len(text.split()) >= _FEWEST_ERASED_WORDS]
    for text in sorted({*long, *map(literal, long)}, key=len, reverse=True):
        spellings = {
            "text": text,
            "ascii": json.dumps(text)[1:-1],
            "json": json.dumps(text, ensure_ascii=False)[1:-1],
            "erased": _ERASED,
        }
        for statement in _BLANKING:
            changed += connection.execute(statement, spellings).fetchall()
    conversations = {(row["conversation"],) for row in changed}
    connection.executemany("DELETE FROM summaries WHERE conversation = ?", conversations)


def _remarks(rows: Iterable[sqlite3.Row]) -> list[Remark]:
    found = {
        Remark(
            row["id"],
            " ".join(statements),
            datetime.fromisoformat(row["at"]),
            bool(row["is_command"]),
        )
        for row in rows
        if (statements := statements_in(row["text"], is_command=bool(row["is_command"])))
    }
    return sorted(found, reverse=True)
