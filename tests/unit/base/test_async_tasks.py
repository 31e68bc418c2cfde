"""Running a coroutine from blocking code."""

import asyncio

from fleet.base.processes.async_tasks import run_blocking


def test_a_coroutine_runs_with_and_without_a_running_loop():
    async def inside() -> str:
        return run_blocking(asyncio.sleep(0, "done"))

    assert "done" == run_blocking(inside())
