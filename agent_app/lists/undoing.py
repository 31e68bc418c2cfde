"""The lists as a subject of the journal."""

import sqlite3
from collections import defaultdict
from collections.abc import Sequence
from dataclasses import dataclass
from typing import override

from agent_app.events import Hub
from agent_app.lists.words import ListName, is_same
from agent_app.records import Caller
from agent_app.undo.changes import Change, Row, Subject
from fleet.base.messages import Text, join_and, translate


@dataclass(frozen=True)
class ListItems(Subject):
    hub: Hub
    table = "list_items"

    @override
    def kind(self, row: Row) -> str:
        return "list"

    @override
    def may_change(self, row: Row, caller: Caller) -> bool:
        return caller.is_of_the_house

    @override
    def describe(self, rows: Sequence[Row], language: str) -> str:
        lists = defaultdict[str, list[str]](list)
        for row in rows:
            item = translate("quoted", language, text=row["text"])
            lists[ListName(row["key"], row["name"]).title(language)].append(
                translate("lists-item-ticked", language, item=item) if row["is_done"] else item
            )
        return "; ".join(
            translate("lists-items-on", language, items=join_and(items, language), list=title)
            for title, items in lists.items()
        )

    @override
    def revised(self, db: sqlite3.Connection, change: Change) -> Change | Text:
        """Refuse to restore an item that somebody has added again."""
        if (row := change.after) is None:
            return change
        query = "SELECT text FROM list_items WHERE key = ? AND id != ?"
        others = db.execute(query, [row["key"], change.id]).fetchall()
        is_there = any(is_same(row["text"], text) for (text,) in others)
        return Text("undo-there-again") if is_there else change

    @override
    async def announce(self, changes: Sequence[Change]) -> None:
        self.hub.publish("list", "")
