"""Keeps the conversations' threads in the agent's database, so that they survive a restart."""

import json
import sqlite3
from contextlib import suppress
from dataclasses import replace

from pydantic import TypeAdapter, ValidationError

from agent_app.conversation.commit import OF_FACTS, Threads
from agent_app.conversation.dialogue.thread import Exchange, Thread
from agent_app.events import storable_value
from agent_app.storage.store import Store, unless_the_disk_is_full

_FORMAT = TypeAdapter(Thread)
_PRUNE = (
    "DELETE FROM threads WHERE rowid NOT IN (SELECT rowid FROM threads ORDER BY 1 DESC LIMIT 100)"
)


class ThreadStore:
    def __init__(self, store: Store) -> None:
        self._store = store
        self.threads = Threads()

    async def load(self) -> None:
        """Replace the threads by the stored ones. An unreadable one starts empty."""
        rows = await self._store.execute("SELECT conversation, state FROM threads")
        stored = {}
        for conversation, state in rows:
            with suppress(ValidationError):
                stored[conversation] = _FORMAT.validate_json(state)
        self.threads.restore(stored)

    async def save(self, conversation: str) -> None:
        """Store a thread with the next commit; an empty one if it has half a character."""
        thread = _without_facts(self.threads[conversation])
        state = json.dumps(_FORMAT.dump_python(thread), default=str)
        # An altered call must not run later, in place of the one that was asked for.
        if storable_value(plain := json.loads(state)) != plain:
            state = "{}"

        def write(connection: sqlite3.Connection) -> None:
            connection.execute("REPLACE INTO threads VALUES (?, ?)", (conversation, state))
            connection.execute(_PRUNE)

        with unless_the_disk_is_full():
            await self._store.run(write, shares=True, lazily=True)


def _without_facts(thread: Thread) -> Thread:
    """A fact that is forgotten later must not be stored again with the thread."""
    exchanges = (
        Exchange("", []) if any(step.tool in OF_FACTS for step in each.steps) else each
        for each in thread.exchanges
    )
    return replace(thread, exchanges=tuple(exchanges))
