"""The audit keeps so many calls, for so long."""

import asyncio
from datetime import UTC, datetime, timedelta
from pathlib import Path

from agent_app.approvals.audit import Audit
from agent_app.storage.secrets import AgentRedactor
from agent_app.storage.store import Store
from catalogue.operation import Risk
from fleet.home.settings import Settings
from tests.support.agent_gate import ME


def kept(tmp_path: Path, calls: int, step: timedelta, *, most: int, days: int) -> list[str]:
    """The tools of the rows that are left, newest first, of calls `step` apart."""
    now = [datetime(2026, 1, 1, tzinfo=UTC)]
    store = Store(tmp_path / "agent.db")
    redact = AgentRedactor(Settings(home=tmp_path))
    audit = Audit(store, redact, most=most, kept_for=timedelta(days=days), clock=lambda: now[0])

    async def play() -> list[str]:
        for number in range(calls):
            await audit.add(f"tool{number}", {}, ME, risk=Risk.READ, outcome="ok")
            now[0] += step
        return [row.tool for row in await audit.recent(1000)]

    try:
        return asyncio.run(play())
    finally:
        store.close()


def test_the_newest_are_kept(tmp_path: Path) -> None:
    """Beyond their number the oldest go."""
    left = kept(tmp_path, 30, timedelta(seconds=1), most=10, days=365)
    assert [f"tool{number}" for number in range(29, 19, -1)] == left


def test_old_ones_go(tmp_path: Path) -> None:
    """What is older than it may be goes with the next call."""
    left = kept(tmp_path, 10, timedelta(days=1), most=1000, days=3)
    assert ["tool9", "tool8", "tool7", "tool6"] == left


def test_a_call_shares_the_next_commit(tmp_path: Path) -> None:
    """A row that may wait is there once the work asked for after it is committed."""
    store = Store(tmp_path / "agent.db")
    audit = Audit(store, AgentRedactor(Settings(home=tmp_path)))

    async def play() -> int:
        row = asyncio.ensure_future(audit.add("t", {}, ME, risk=Risk.READ, lazily=True))
        await asyncio.sleep(0)
        count = await store.run(
            lambda c: c.execute("SELECT count(*) FROM tool_calls").fetchone()[0], shares=True
        )
        await row
        return count

    try:
        assert 1 == asyncio.run(play())
    finally:
        store.close()
