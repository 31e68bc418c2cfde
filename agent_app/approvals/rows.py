"""Approvals as rows of the agent's database."""

import json
import sqlite3
from datetime import UTC, datetime, timedelta
from typing import Any

from agent_app.approvals.titles import asked_by, titles_of, with_effects
from agent_app.errors import AlreadyDecided, UnknownApproval
from agent_app.records import Approval, ApprovalState, Origin

KEPT_FOR = timedelta(days=365)
"""How long tool calls, approvals and watched runs are kept."""

_MADE = frozenset({"title", "titles", "actions", "asked"})


def moment(at: datetime) -> str:
    """Format a time as fixed-width UTC text, so that timestamps sort chronologically."""
    return at.astimezone(UTC).isoformat(timespec="microseconds")


def select(connection: sqlite3.Connection, approval_id: str) -> sqlite3.Row:
    """Fetch an approval's row. Raises UnknownApproval."""
    row = connection.execute("SELECT * FROM approvals WHERE id = ?", (approval_id,)).fetchone()
    if row is None:
        raise UnknownApproval(f"There is no approval {approval_id[:40]!r}.")
    return row


def changed(
    connection: sqlite3.Connection, row: sqlite3.Row, state: ApprovalState, **values: Any
) -> sqlite3.Row:
    """Move the row to `state` with a compare-and-set.

    Raises AlreadyDecided if its state has changed since it was read.
    """
    values["state"] = state.value
    pairs = ", ".join(f"{name} = :{name}" for name in values)
    done = connection.execute(
        f"UPDATE approvals SET {pairs} WHERE id = :id AND state = :before",  # noqa: S608 - ours
        values | {"id": row["id"], "before": row["state"]},
    )
    if done.rowcount != 1:
        raise AlreadyDecided(f"Approval {row['id']} was decided meanwhile.")
    return select(connection, row["id"])


def approval_of(row: sqlite3.Row) -> Approval:
    """Convert a row to an Approval; corrupt arguments become empty."""
    arguments = _object(row["arguments"])
    # Rows that are older than the column have no sentences of their own.
    actions = _object(row["actions"]) or titles_of(row["tool"], None, arguments)
    titles = with_effects(actions, _object(row["effects"]))
    values = {name: row[name] for name in Approval.model_fields if name not in _MADE}
    return Approval.model_validate(
        values
        | {"arguments": arguments, "prepared": bool(row["prepared"])}
        | {"previews": _object(row["previews"])}
        | {"actions": actions, "titles": titles, "title": titles["en"]}
        | {"asked": asked_by(Origin(row["origin"]), by_model=bool(row["by_model"]))}
    )


def _object(text: str) -> dict[str, Any]:
    try:
        found = json.loads(text)
    except ValueError:
        return {}
    return found if isinstance(found, dict) else {}
