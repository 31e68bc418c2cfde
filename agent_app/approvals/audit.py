"""The agent's own record of every tool call, reads too. Changes are recorded before they run."""

import json
import sqlite3
from collections.abc import Callable, Mapping
from dataclasses import dataclass
from datetime import UTC, datetime, timedelta
from typing import Any, Literal

from agent_app.approvals.rows import KEPT_FOR, moment
from agent_app.approvals.validation import truncated
from agent_app.records import Caller
from agent_app.storage.secrets import AgentRedactor
from agent_app.storage.store import Store
from catalogue.operation import Risk
from fleet.base.frozen import Frozen

Outcome = Literal["started", "ok", "failed", "refused", "asked"]
_LONGEST = 4_096
# How many calls are kept. Older rows are deleted a few at a time.
MOST_KEPT = 200_000
_PRUNED_AT_ONCE = 1_000


class CallRow(Frozen):
    """A tool call in the audit log. Its arguments are redacted JSON, possibly truncated."""

    id: int
    at: datetime
    tool: str
    arguments: str
    risk: str | None
    conversation: str
    turn: str
    requester: str
    origin: str
    approval: str | None
    outcome: str
    seconds: float | None
    error: str | None


@dataclass(frozen=True)
class Audit:
    """Reads, writes and prunes the `tool_calls` table.

    `clock` gives the time in UTC.
    """

    store: Store
    redact: AgentRedactor
    most: int = MOST_KEPT
    kept_for: timedelta = KEPT_FOR
    clock: Callable[[], datetime] = lambda: datetime.now(UTC)

    async def add(
        self,
        tool: str,
        arguments: Mapping[str, Any],
        caller: Caller,
        *,
        risk: Risk | None,
        outcome: Outcome = "started",
        approval: str | None = None,
        seconds: float | None = None,
        error: str | None = None,
        lazily: bool = False,
    ) -> int:
        """Insert a call's row and return its id, which `end` takes.

        With `lazily`, the insert waits briefly so that it can be committed with another write.
        """
        row = {
            "at": moment(self.clock()),
            "tool": self.redact(tool)[:100],
            "arguments": truncated(_written(self.redact.value(dict(arguments))), _LONGEST),
            "risk": risk.value if risk else None,
            "conversation": caller.conversation,
            "turn": caller.turn,
            "requester": caller.requester,
            "origin": caller.origin.value,
            "approval": approval or caller.approval,
            "outcome": outcome,
            "seconds": None if seconds is None else round(seconds, 6),
            "error": self.redact(error)[:_LONGEST] if error else None,
        }

        def work(connection: sqlite3.Connection) -> int:
            names, marks = ", ".join(row), ", ".join(f":{name}" for name in row)
            done = connection.execute(f"INSERT INTO tool_calls ({names}) VALUES ({marks})", row)  # noqa: S608 - ours
            assert done.lastrowid is not None  # noqa: S101 - SQLite gives one to each insert
            self._prune(connection, done.lastrowid)
            return done.lastrowid

        return await self.store.run(work, shares=True, lazily=lazily)

    def _prune(self, connection: sqlite3.Connection, newest: int) -> None:
        """Delete the oldest rows beyond the count or age limit; ids increase with time.

        Runs on every insert, and usually reads only one row.
        """
        last = moment(self.clock() - self.kept_for)
        oldest = connection.execute("SELECT id, at FROM tool_calls ORDER BY id LIMIT 1").fetchone()
        if oldest["id"] > newest - self.most and oldest["at"] >= last:
            return
        connection.execute(
            "DELETE FROM tool_calls WHERE id IN"
            " (SELECT id FROM tool_calls WHERE id <= ? ORDER BY id LIMIT ?)"
            " AND (id <= ? OR at < ?)",
            (newest - 1, _PRUNED_AT_ONCE, newest - self.most, last),
        )

    async def end(
        self, number: int, outcome: Outcome, seconds: float, error: str | None = None
    ) -> None:
        """Record a call's outcome."""
        told = self.redact(error)[:_LONGEST] if error else None
        values = (outcome, round(seconds, 6), told, number)
        query = "UPDATE tool_calls SET outcome = ?, seconds = ?, error = ? WHERE id = ?"
        await self.store.execute(query, values)

    async def recent(self, limit: int = 100) -> list[CallRow]:
        """The newest calls, newest first."""
        query = "SELECT * FROM tool_calls ORDER BY id DESC LIMIT ?"
        return [CallRow(**dict(row)) for row in await self.store.execute(query, (limit,))]


def _written(value: Any) -> str:
    return json.dumps(value, sort_keys=True, ensure_ascii=False, default=repr)
