"""The memories as a subject of the journal."""

import sqlite3
from collections.abc import Sequence
from dataclasses import dataclass
from typing import override

from agent_app.memory.facts import Memory
from agent_app.memory.quotes import beginning
from agent_app.records import Caller, is_personal
from agent_app.undo.changes import Change, Row, Subject
from fleet.base.messages import Text, join_and, translate


@dataclass(frozen=True)
class Memories(Subject):
    """Undo for memories. The journal keeps no vectors, so a restored memory is embedded again."""

    memory: Memory
    table = "memories"
    is_private = True

    @override
    def kind(self, row: Row) -> str:
        return "memory"

    @override
    def may_change(self, row: Row, caller: Caller) -> bool:
        return caller.is_owner

    @override
    def is_visible(self, row: Row) -> bool:
        return row["valid_to"] is None

    @override
    def describe(self, rows: Sequence[Row], language: str) -> str:
        texts = join_and([translate("quoted", language, text=r["text"]) for r in rows], language)
        return translate("undo-memories", language, count=len(rows), texts=texts)

    @override
    def hint(self, rows: Sequence[Row], language: str) -> str:
        return self.describe([{"text": beginning(row["text"])} for row in rows], language)

    @override
    def revised(self, db: sqlite3.Connection, change: Change) -> Change | Text:
        """Refuse to restore a fact that has been stored again."""
        if change.before is not None or not self.is_visible(change.row):
            return change
        query = "SELECT 1 FROM memories WHERE valid_to IS NULL AND text = ?"
        is_there = db.execute(query, [change.row["text"]]).fetchall()
        return Text("undo-there-again") if is_there else change

    @override
    def mend(self, db: sqlite3.Connection, change: Change) -> None:
        db.execute("DELETE FROM memory_text WHERE rowid = ?", [change.id])
        if change.after and self.is_visible(change.after):
            query = "INSERT INTO memory_text (rowid, text) VALUES (?, ?)"
            db.execute(query, [change.id, change.after["text"]])
        elif change.after is None:  # the index only marks rows as deleted until it is merged
            db.execute("INSERT INTO memory_text (memory_text) VALUES ('optimize')")

    @override
    async def announce(self, changes: Sequence[Change]) -> None:
        await self.memory.reload()


class Messages(Subject):
    """The messages of conversations that "forget" has changed."""

    table = "messages"
    is_private = True

    @override
    def kind(self, row: Row) -> str:
        return "memory"

    @override
    def may_change(self, row: Row, caller: Caller) -> bool:
        return caller.is_owner

    @override
    def is_loss(self, row: Row) -> bool:
        return row["role"] == "user"

    @override
    def describe(self, rows: Sequence[Row], language: str) -> str:
        # A fact is also blanked where a household key has said it, in a private conversation.
        if any(is_personal(row["conversation"]) or not self.is_loss(row) for row in rows):
            return self.hint(rows, language)
        return join_and([translate("quoted", language, text=r["text"]) for r in rows], language)

    @override
    def hint(self, rows: Sequence[Row], language: str) -> str:
        return translate("undo-some-messages", language, count=len(rows))

    @override
    async def announce(self, changes: Sequence[Change]) -> None:
        """Do nothing: messages are not cached."""
