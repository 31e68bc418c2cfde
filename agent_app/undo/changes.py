"""A changed row, and what the journal must be told about its table."""

import sqlite3
from abc import ABC, abstractmethod
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, replace
from typing import Any, ClassVar

from agent_app.records import Caller
from fleet.base.messages import Text

Row = Mapping[str, Any]


@dataclass(frozen=True)
class Change:
    """The row `id` of `table`. None stands for a row that did not exist, or no longer does."""

    table: str
    id: int
    before: Row | None
    after: Row | None

    @property
    def key(self) -> tuple[str, int]:
        return self.table, self.id

    @property
    def row(self) -> Row:
        """The row's latest content."""
        return self.after or self.before or {}


def merged(changes: Iterable[Change]) -> list[Change]:
    """One change for each row, from its first state to its last, unless those are equal. Pure."""
    by_row: dict[tuple[str, int], Change] = {}
    for change in changes:
        by_row[change.key] = replace(by_row.get(change.key, change), after=change.after)
    return [change for change in by_row.values() if change.before != change.after]


class Subject(ABC):
    """A table whose changes can be undone. Its rows have an integer `id` that is never reused."""

    table: ClassVar[str]
    drifting: ClassVar[frozenset[str]] = frozenset()
    """The columns that change without anybody asking, such as the time of the next ring."""
    is_private: ClassVar[bool] = False
    """Whether a list of recent changes must not quote its rows."""

    @abstractmethod
    def kind(self, row: Row) -> str:
        """What the owner calls such a row: list, timer, reminder or memory."""

    @abstractmethod
    def describe(self, rows: Sequence[Row], language: str) -> str:
        """Name the rows in plain text, as in "“milk” and “tea” on the shopping list"."""

    @abstractmethod
    async def announce(self, changes: Sequence[Change]) -> None:
        """Tell whoever shows or caches the rows that an undo has changed them."""

    def hint(self, rows: Sequence[Row], language: str) -> str:
        """Name the rows in a question, which stays in the conversation whatever the answer is."""
        return self.describe(rows, language)

    def may_change(self, row: Row, caller: Caller) -> bool:  # noqa: ARG002 - for subclasses
        """Whether the caller may see and change the row, and so undo another's change to it."""
        return False

    def is_visible(self, row: Row) -> bool:  # noqa: ARG002 - for subclasses
        """Whether the owner knows of the row, unlike a memory's earlier version."""
        return True

    def is_loss(self, row: Row) -> bool:
        """Whether the row counts when deciding if several things would be deleted."""
        return self.is_visible(row)

    def revised(self, db: sqlite3.Connection, change: Change) -> Change | Text:  # noqa: ARG002
        """The change that an undo may make now, or the reason against it."""
        return change

    def mend(self, db: sqlite3.Connection, change: Change) -> None:  # noqa: B027 - optional
        """Update what is derived from a row that an undo has just written."""
