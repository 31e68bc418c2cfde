"""The lists in the agent's database. Every change is one transaction, and is then announced."""

import sqlite3
from collections import defaultdict
from collections.abc import Sequence
from dataclasses import dataclass, field
from enum import StrEnum, auto

from agent_app.events import Hub
from agent_app.lists.words import SHOPPING, ListName, fitting, is_same
from agent_app.storage.store import Store, unless_the_disk_is_full
from agent_app.undo.recording import Work, deleting, undoable
from clients.errors import NotFound
from fleet.base.frozen import Frozen
from fleet.base.messages import localized
from fleet.base.plain_text import storable
from standalone.base.errors import InvalidRequest

MOST_LISTS, MOST_ITEMS = 50, 200
LONGEST_NAME, LONGEST_ITEM = 60, 200
LONGEST_REQUEST = 20_000
"""The characters of all items that are named at once."""
_KEPT_MENTIONS = 500


class Item(Frozen):
    id: int
    text: str
    is_done: bool


class Edit(StrEnum):
    TICK = auto()
    UNTICK = auto()
    REMOVE = auto()


@dataclass
class Outcome:
    """What a change did, in the items' stored words. `items` is the list afterwards."""

    name: ListName
    changed: list[str] = field(default_factory=list)
    unchanged: list[str] = field(default_factory=list)
    missing: list[str] = field(default_factory=list)
    rivals: list[str] = field(default_factory=list)
    """Items that fit the same words, and were therefore left alone."""
    replaced: str = ""
    items: list[Item] = field(default_factory=list)


@dataclass(frozen=True)
class Lists:
    """Without a name, a method means the list that the conversation spoke of last, or shopping."""

    store: Store
    hub: Hub

    async def all(self) -> dict[ListName, list[Item]]:
        """The lists that have items: shopping first, then the oldest."""
        return await self.store.run(_all)

    async def read(self, name: ListName | None, conversation: str = "") -> Outcome:
        def work(db: sqlite3.Connection) -> Outcome:
            return _finished(db, Outcome(_meant(db, name, conversation)), conversation)

        with unless_the_disk_is_full():
            return await self.store.run(work)
        return await self.store.run(
            lambda db: _finished(db, Outcome(_meant(db, name, conversation)), conversation="")
        )

    async def add(
        self, name: ListName | None, texts: Sequence[str], conversation: str = ""
    ) -> Outcome:
        """Add the items, or reopen those that are ticked off. Raises InvalidRequest at a limit."""
        texts = self._checked(texts)
        if name and len(name.name) > LONGEST_NAME:
            raise localized(InvalidRequest, "lists-long-name", most=LONGEST_NAME)

        def work(db: sqlite3.Connection) -> Outcome:
            outcome = Outcome(_meant(db, name, conversation))
            _add(db, outcome, texts)
            if len(_all(db)) > MOST_LISTS:
                raise localized(InvalidRequest, "lists-too-many", most=MOST_LISTS)
            return _finished(db, outcome, conversation)

        return await self._change(undoable(work))

    async def edit(
        self,
        edit: Edit,
        name: ListName | None,
        texts: Sequence[str],
        conversation: str = "",
        language: str | None = None,
    ) -> Outcome:
        """Edit the items that the texts name. Without a name, the only list with them will do."""
        if not texts:
            raise localized(InvalidRequest, "lists-no-items")

        def work(db: sqlite3.Connection) -> Outcome:
            outcome = Outcome(_holding(db, name, texts, conversation, language))
            items = _items(db, outcome.name)
            for text in texts:
                if item := _the_one(outcome, text, _fitting(text, items, edit, language)):
                    _edit_named(db, outcome, edit, item)
            return _finished(db, outcome, conversation)

        return await self._change(deleting(work))

    async def replace(
        self,
        name: ListName | None,
        old: str,
        new: Sequence[str],
        conversation: str = "",
        language: str | None = None,
    ) -> Outcome:
        """Put new items in the place of an old one. Without the old one, nothing changes."""
        new = self._checked(new)

        def work(db: sqlite3.Connection) -> Outcome:
            outcome = Outcome(_holding(db, name, [old], conversation, language))
            items = _items(db, outcome.name)
            if item := _the_one(outcome, old, _fitting(old, items, Edit.REMOVE, language)):
                outcome.replaced = item.text
                if any(is_same(new[0], each.text) for each in items if each != item):
                    _edit(db, Edit.REMOVE, item.id)
                else:
                    query = "UPDATE list_items SET text = ?, is_done = 0 WHERE id = ?"
                    db.execute(query, [new[0], item.id])
                    outcome.changed.append(new[0])
                _add(db, outcome, new)
            return _finished(db, outcome, conversation)

        return await self._change(undoable(work))

    async def edit_item(self, edit: Edit, item: int) -> None:
        """Raises NotFound for an item that is gone, unless it was to be removed."""

        def work(db: sqlite3.Connection) -> None:
            if not _edit(db, edit, item) and edit is not Edit.REMOVE:
                raise localized(NotFound, "lists-item-gone")

        await self._change(undoable(work))

    async def clear(
        self, name: ListName | None, conversation: str = "", *, only_ticked: bool = False
    ) -> Outcome:
        def work(db: sqlite3.Connection) -> Outcome:
            outcome = Outcome(_meant(db, name, conversation))
            for item in _items(db, outcome.name):
                if item.is_done or not only_ticked:
                    _edit(db, Edit.REMOVE, item.id)
                    outcome.changed.append(item.text)
            return _finished(db, outcome, conversation)

        return await self._change(deleting(work))

    def _checked(self, texts: Sequence[str]) -> list[str]:
        texts = [*map(storable, texts)]
        if not texts:
            raise localized(InvalidRequest, "lists-no-items")
        if max(map(len, texts)) > LONGEST_ITEM:
            raise localized(InvalidRequest, "lists-long-item", most=LONGEST_ITEM)
        return texts

    async def _change[T](self, work: Work[T]) -> T:
        result = await self.store.run(work)
        self.hub.publish("list", "")
        return result


def _item(row: sqlite3.Row) -> Item:
    return Item(id=row["id"], text=row["text"], is_done=row["is_done"])


def _items(db: sqlite3.Connection, name: ListName) -> list[Item]:
    rows = db.execute("SELECT * FROM list_items WHERE key = ? ORDER BY id", [name.key])
    return [*map(_item, rows)]


def _all(db: sqlite3.Connection) -> dict[ListName, list[Item]]:
    lists = defaultdict[ListName, list[Item]](list)
    for row in db.execute("SELECT * FROM list_items ORDER BY key != ?, id", [SHOPPING]):
        lists[ListName(row["key"], row["name"])].append(_item(row))
    return dict(lists)


def _meant(db: sqlite3.Connection, name: ListName | None, conversation: str) -> ListName:
    """The list under its stored name, if it has one."""
    if name is None:
        query = "SELECT key, name FROM list_mentions WHERE conversation = ?"
        name = ListName(*db.execute(query, [conversation]).fetchone() or [SHOPPING])
    stored = db.execute("SELECT key, name FROM list_items WHERE key = ?", [name.key]).fetchone()
    return ListName(*stored) if stored else name


def _holding(
    db: sqlite3.Connection,
    name: ListName | None,
    texts: Sequence[str],
    conversation: str,
    language: str | None,
) -> ListName:
    """The named list, else the only one with such items, else the conversation's."""
    lists = {} if name else _all(db)
    stored = {one: [item.text for item in items] for one, items in lists.items()}
    having = [one for one in stored if any(fitting(t, stored[one], language) for t in texts)]
    return having[0] if len(having) == 1 else _meant(db, name, conversation)


def _finished(db: sqlite3.Connection, outcome: Outcome, conversation: str) -> Outcome:
    """Read the list back, and note that the conversation spoke of it."""
    name, outcome.items = outcome.name, _items(db, outcome.name)
    if conversation:
        db.execute(
            "REPLACE INTO list_mentions VALUES (?, ?, ?)", [conversation, name.key, name.name]
        )
        db.execute(
            "DELETE FROM list_mentions WHERE rowid <= last_insert_rowid() - ?", [_KEPT_MENTIONS]
        )
    return outcome


def _add(db: sqlite3.Connection, outcome: Outcome, texts: Sequence[str]) -> None:
    name, items = outcome.name, _items(db, outcome.name)
    for text in texts:
        known = next((item for item in items if is_same(item.text, text)), None)
        if known and not known.is_done:
            outcome.unchanged += {known.text} - {*outcome.changed, *outcome.unchanged}
            continue
        # A ticked item gives way to its own return, or to any item if the list is full.
        oldest = next((item for item in items if item.is_done), None)
        if gone := known or (oldest if len(items) >= MOST_ITEMS else None):
            _edit(db, Edit.REMOVE, gone.id)
            items.remove(gone)
        elif len(items) >= MOST_ITEMS:
            raise localized(InvalidRequest, "lists-full", most=MOST_ITEMS)
        query = "INSERT INTO list_items (key, name, text) VALUES (?, ?, ?) RETURNING *"
        items += map(_item, db.execute(query, [name.key, name.name, text]))
        outcome.changed.append(text)


def _is_needless(edit: Edit, item: Item) -> bool:
    return edit is not Edit.REMOVE and item.is_done == (edit is Edit.TICK)


def _fitting(text: str, items: Sequence[Item], edit: Edit, language: str | None) -> list[Item]:
    found = [items[at] for at in fitting(text, [item.text for item in items], language)]
    return [item for item in found if not _is_needless(edit, item)] or found[:1]


def _the_one(outcome: Outcome, text: str, found: Sequence[Item]) -> Item | None:
    """The only item that a text fits. Otherwise the outcome notes why there is none."""
    if len(found) == 1:
        return found[0]
    outcome.rivals += [item.text for item in found]
    outcome.missing += [] if found else [text]
    return None


def _edit_named(db: sqlite3.Connection, outcome: Outcome, edit: Edit, item: Item) -> None:
    if _is_needless(edit, item):
        outcome.unchanged.append(item.text)
    elif item.text not in outcome.changed:
        _edit(db, edit, item.id)
        outcome.changed.append(item.text)


def _edit(db: sqlite3.Connection, edit: Edit, item: int) -> bool:
    """Whether the item was there."""
    if edit is Edit.REMOVE:
        return bool(db.execute("DELETE FROM list_items WHERE id = ?", [item]).rowcount)
    query = "UPDATE list_items SET is_done = ? WHERE id = ?"
    return bool(db.execute(query, [edit is Edit.TICK, item]).rowcount)
