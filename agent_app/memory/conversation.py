"""Short-term memory: stored conversations, with a summary of what exceeds a model's context."""

import json
import logging
import sqlite3
from collections.abc import Awaitable, Callable, Mapping
from datetime import UTC, datetime
from typing import Any

from agent_app.events import storable_value
from agent_app.memory import unsaved
from agent_app.memory.windows import (
    MESSAGE_OVERHEAD,
    CountTokens,
    Line,
    Past,
    Summary,
    cut,
    extract,
    question,
    to_summarise,
)
from agent_app.records import Message, Role
from agent_app.storage.store import Store
from fleet.base.plain_text import storable

_log = logging.getLogger(__name__)

_LATELY = 200
_ROLES = {role.value: role for role in Role}

Ask = Callable[[str], Awaitable[str]]


class ConversationLog:
    """Every conversation's messages and summary, in the agent's database.

    Messages are stored as said, and committed before `append` returns, unless the disk is full.
    """

    def __init__(self, store: Store) -> None:
        self._store = store

    async def append(
        self,
        conversation: str,
        turn: str,
        role: Role,
        text: str,
        meta: Mapping[str, Any] | None = None,
    ) -> Message:
        """Add a message at the end of a conversation."""
        clean = storable(text)
        kept = json.dumps(storable_value(dict(meta or {})), default=str)
        at = datetime.now(UTC)

        row = (conversation, turn, role.value, clean, kept, at.isoformat())
        number = await unsaved.insert(self._store, row)
        return Message(
            id=number,
            conversation=conversation,
            turn=turn,
            role=role,
            text=clean,
            meta=json.loads(kept),
            at=at,
        )

    async def messages(
        self, conversation: str, *, limit: int = 100, before: int | None = None
    ) -> list[Message]:
        """Return the newest `limit` messages, oldest first; `before` is an exclusive id bound."""

        query = "SELECT * FROM all_messages WHERE conversation = ? AND id < ? ORDER BY id DESC"
        values = (conversation, (1 << 62) if before is None else before, limit)
        rows = await self._store.run(lambda db: unsaved.select(db, f"{query} LIMIT ?", values))
        return [_message(row) for row in reversed(rows)]

    async def previous_turn(self, conversation: str, turn: str) -> str:
        """Return the id of the turn that was said before this one; "" if there is none."""
        rows = await self._store.execute(
            "SELECT turn FROM messages WHERE conversation = ? AND role = 'user'"
            " ORDER BY id DESC LIMIT ?",
            (conversation, _LATELY),
        )
        turns = [row["turn"] for row in rows]
        earlier = turns[turns.index(turn) + 1 :] if turn in turns else turns
        return next(iter(earlier), "")

    async def unanswered(self) -> list[Message]:
        """Return recent unanswered messages, oldest first."""

        rows = await self._store.execute(
            "SELECT * FROM messages AS said WHERE role = 'user'"
            " AND id > (SELECT coalesce(max(id), 0) FROM messages) - ?"
            " AND NOT EXISTS (SELECT 1 FROM messages AS answer"
            " WHERE answer.conversation = said.conversation AND answer.id > said.id"
            " AND answer.turn = said.turn AND answer.role = 'assistant') ORDER BY id",
            (_LATELY,),
        )
        return [_message(row) for row in rows]

    async def past(self, conversation: str, budget_tokens: int | None) -> Past:
        """Load the summary and the later messages that may fit the token budget (None: all)."""
        most = -1 if budget_tokens is None else budget_tokens // MESSAGE_OVERHEAD + 1

        def read(connection: sqlite3.Connection) -> Past:
            summary = _summary(connection, conversation)
            rows = unsaved.select(
                connection,
                "SELECT id, turn, role, text FROM all_messages WHERE conversation = ? AND id > ?"
                " ORDER BY id DESC LIMIT ?",
                (conversation, summary.upto if summary else 0, most),
            )
            lines = [Line(number, turn, _ROLES[role], text) for number, turn, role, text in rows]
            return Past(summary, lines[::-1], whole=len(lines) != most)

        return await self._store.run(read)

    async def save_summary(self, conversation: str, upto: int, text: str) -> None:
        """Store a summary of all messages up to and including the id `upto`.

        Does nothing if the stored summary already covers more messages.
        """
        row = (conversation, upto, storable(text), datetime.now(UTC).isoformat())

        await self._store.execute(
            "INSERT INTO summaries (conversation, upto, text, at) VALUES (?, ?, ?, ?)"
            " ON CONFLICT (conversation) DO UPDATE"
            " SET upto = excluded.upto, text = excluded.text, at = excluded.at"
            " WHERE excluded.upto > summaries.upto",
            row,
        )

    async def summarise(
        self,
        conversation: str,
        budget_tokens: int,
        count_tokens: CountTokens,
        ask: Ask | None = None,
    ) -> bool:
        """Summarise old messages if the token budget is nearly used; return whether any were.

        `ask` queries a language model. If `ask` is None or raises, the summary consists of the
        start of each line.
        """
        past = await self.past(conversation, None)
        old = to_summarise(past.summary, past.lines, budget_tokens, count_tokens)
        if not old:
            return False
        answer = await _answer(ask, question(past.summary, old))
        text = cut(answer, budget_tokens, count_tokens) or extract(
            past.summary, old, budget_tokens, count_tokens
        )
        await self.save_summary(conversation, old[-1].id, text)
        return True


async def _answer(ask: Ask | None, text: str) -> str:
    """Return the model's answer, or an empty string if the model is missing or fails."""
    if ask is None:
        return ""
    try:
        return (await ask(text)).strip()
    except Exception as error:  # whatever is wrong with the model, the conversation goes on
        _log.warning("no model summarised the conversation: %s", type(error).__name__)
        return ""


def _summary(connection: sqlite3.Connection, conversation: str) -> Summary | None:
    row = connection.execute(
        "SELECT * FROM summaries WHERE conversation = ?", (conversation,)
    ).fetchone()
    return Summary.model_validate(dict(row)) if row else None


def _message(row: sqlite3.Row) -> Message:
    return Message.model_validate({**dict(row), "meta": json.loads(row["meta"])})
