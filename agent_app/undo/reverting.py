"""Takes back a step's changes, except where that would overwrite a later one."""

import sqlite3
from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass, field

from agent_app.undo import tables
from agent_app.undo.changes import Change, Row, Subject
from fleet.base.messages import Text

_CHANGED_SINCE = Text("undo-changed-since")


@dataclass
class Undone:
    """The changes that an undo `made`, and those of the step that it `left`, with the reason."""

    made: list[Change] = field(default_factory=list)
    left: list[tuple[Change, Text]] = field(default_factory=list)


def revert(
    db: sqlite3.Connection,
    subjects: Mapping[str, Subject],
    changes: Sequence[Change],
    touched_later: Collection[tuple[str, int]],
) -> Undone:
    undone = Undone()
    for table, subject in subjects.items():
        if own := [change for change in changes if change.table == table]:
            part = _revert_table(db, subject, own, touched_later)
            undone.made += part.made
            undone.left += part.left
    return undone


def inverse(
    change: Change, present: Row | None, drifting: Collection[str], *, is_touched: bool
) -> Change | Text:
    """What takes a change back from the row's present state, or the reason against it. Pure."""
    before, after = change.before, change.after
    if present is None and after is not None:
        return Text("undo-gone-since")
    if is_touched or _steady(present, drifting) != _steady(after, drifting):
        return _CHANGED_SINCE
    if before is None or after is None or present is None:
        return Change(*change.key, present, before)
    changed = {name: value for name, value in before.items() if value != after[name]}
    return Change(*change.key, present, {**present, **changed})


def _steady(row: Row | None, drifting: Collection[str]) -> Row | None:
    return row and {name: value for name, value in row.items() if name not in drifting}


def _revert_table(
    db: sqlite3.Connection,
    subject: Subject,
    changes: Sequence[Change],
    touched_later: Collection[tuple[str, int]],
) -> Undone:
    undone = Undone()
    db.execute("SAVEPOINT reverting")
    # Read first: deleting a row also clears the references to it.
    rows = {change.key: tables.read(db, *change.key) for change in changes}
    # What the step added goes first, so that it is not in the way of what comes back.
    for change in sorted(changes, key=lambda each: each.before is not None):
        present, is_touched = rows[change.key], change.key in touched_later
        wanted = inverse(change, present, subject.drifting, is_touched=is_touched)
        if isinstance(wanted, Change):
            wanted = subject.revised(db, wanted)
        if isinstance(wanted, Change):
            tables.write(db, wanted)
            subject.mend(db, wanted)
            undone.made.append(wanted)
        else:
            undone.left.append((change, wanted))
    # Rows that refer to each other come back together, or not at all.
    is_partial = undone.made and undone.left and tables.has_links(db, subject.table)
    if is_partial or tables.has_broken_links(db, subject.table):
        db.execute("ROLLBACK TO reverting")
        undone = Undone(left=[(change, _CHANGED_SINCE) for change in changes])
    db.execute("RELEASE reverting")
    return undone
