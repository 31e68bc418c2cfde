"""Queries for stored approvals."""

from collections.abc import Callable
from datetime import datetime, timedelta

from agent_app.approvals.rows import approval_of, moment, select
from agent_app.records import Approval, ApprovalState
from agent_app.storage.store import Store


class StoredApprovals:
    """Reads approvals; `clock` gives the time in UTC."""

    def __init__(self, store: Store, clock: Callable[[], datetime]) -> None:
        self._store = store
        self._clock = clock

    async def get(self, approval_id: str) -> Approval:
        """One approval. Raises UnknownApproval."""
        return await self._store.run(lambda c: approval_of(select(c, approval_id)))

    async def open(self) -> list[Approval]:
        """List the approvals that await a decision, oldest first."""
        now = moment(self._clock())
        return [a for a in await self.in_state(ApprovalState.OPEN) if moment(a.expires_at) > now]

    async def in_state(self, *states: ApprovalState) -> list[Approval]:
        """All approvals in these states, oldest first."""
        marks = ", ".join("?" * len(states))
        query = f"SELECT * FROM approvals WHERE state IN ({marks}) ORDER BY created_at, id"  # noqa: S608 - ours
        return await self._select(query, *(state.value for state in states))

    async def recent(self, limit: int = 50, offset: int = 0) -> list[Approval]:
        """List the most recent approvals in any state, newest first."""
        query = "SELECT * FROM approvals ORDER BY created_at DESC, id LIMIT ? OFFSET ?"
        return await self._select(query, limit, offset)

    async def untold(self) -> list[Approval]:
        """Closed approvals whose outcome was not reported to the conversation yet, oldest first."""
        query = (
            "SELECT * FROM approvals WHERE told = 0 AND state NOT IN "
            "('open', 'approved', 'running') ORDER BY created_at, id"
        )
        return await self._select(query)

    async def _select(self, query: str, *values: object) -> list[Approval]:
        return [approval_of(row) for row in await self._store.execute(query, values)]

    async def note_told(self, approval_id: str) -> None:
        """Record that the approval's outcome was reported to its conversation."""
        await self._store.execute("UPDATE approvals SET told = 1 WHERE id = ?", (approval_id,))

    async def seconds_to_expiry(self) -> float | None:
        """Seconds until the next open approval expires; None without one, never negative."""
        query = "SELECT min(expires_at) AS next FROM approvals WHERE state = 'open'"
        found = await self._store.run(lambda c: c.execute(query).fetchone()["next"])
        if found is None:
            return None
        left = datetime.fromisoformat(found) - self._clock()
        return max(0.0, left.total_seconds())

    def decided_ago(self, approval: Approval) -> timedelta:
        """Return the time since the approval was decided or, if undecided, requested."""
        return self._clock() - (approval.decided_at or approval.created_at)
