"""Maps OpenAI chats, which have no id, to the agent's conversations.

A request continues a conversation whose user messages are exactly the request's earlier ones. Any
other request starts a new conversation, so two chats that begin alike stay apart.
"""

import json
import sqlite3
import uuid
from collections.abc import Mapping, Sequence
from typing import Any

from agent_app.conversation.conversations import LONGEST_TEXT
from agent_app.records import Role, namespace
from agent_app.web.auth.roles import stored_name
from agent_app.web.context import Services
from agent_app.web.protocols.background_requests import own_words, text_of
from fleet.home.keys import Key, digest_of

_COPIED_MESSAGES = 40
_CANDIDATES = """
    SELECT conversation, (
        SELECT text FROM messages WHERE conversation = chat.conversation AND role = 'assistant'
        ORDER BY id DESC LIMIT 1
    ) AS answer
    FROM openai_chats AS chat WHERE history = ? ORDER BY rowid DESC LIMIT 100
"""


async def conversation_for(services: Services, key: Key, body: Mapping[str, Any]) -> str:
    """Find or create the request's conversation; return its name within the key's namespace."""
    messages = [each for each in body["messages"] if each["role"] in {"user", "assistant"}]
    questions = [own_words(each) for each in messages if each["role"] == "user"]
    answers = [text_of(each) for each in messages if each["role"] == "assistant"]
    before, after = (
        digest_of(json.dumps([key.id, body.get("user"), texts]))
        for texts in (questions[:-1], questions)
    )
    new = stored_name(key, f"v1-{uuid.uuid4().hex[:16]}")

    def claim(connection: sqlite3.Connection) -> str:
        rows = connection.execute(_CANDIDATES, (before,)).fetchall()
        # Among chats with the same questions, prefer the one that also got this answer.
        same = [r for r in rows if answers and r["answer"] and answers[-1].startswith(r["answer"])]
        name = (same or rows)[0]["conversation"] if rows else new
        connection.execute("INSERT OR REPLACE INTO openai_chats VALUES (?, ?)", (name, after))
        return name

    name = await services.store.run(claim)
    if name == new and answers:
        await _copy(services, name, messages[:-1])
    return name.removeprefix(namespace(key))


async def _copy(services: Services, name: str, messages: Sequence[Mapping[str, Any]]) -> None:
    """Copy an edited or regenerated chat's history to a conversation without executing it."""
    for message in messages[-_COPIED_MESSAGES:]:
        if text := own_words(message)[:LONGEST_TEXT]:
            role = Role(message["role"])
            await services.log.append(name, "copied", role, text, {"untrusted": True})
