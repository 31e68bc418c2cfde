"""Wait for, and end, asyncio's tasks."""

import asyncio
from collections.abc import Coroutine
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress
from typing import Any


async def cancel_all(*tasks: asyncio.Future[Any] | None) -> list[Any]:
    """Cancel the tasks and wait for their end; return their results or exceptions."""
    started = [task for task in tasks if task is not None]
    for task in started:
        task.cancel()
    return await asyncio.gather(*started, return_exceptions=True)


async def wait_at_most(event: asyncio.Event, seconds: float | None) -> None:
    """Return once the event is set, or after `seconds`."""
    with suppress(TimeoutError):
        async with asyncio.timeout(seconds):
            await event.wait()


def run_blocking[T](coroutine: Coroutine[Any, Any, T]) -> T:
    """Like `asyncio.run`, but also where this thread has a running loop, as under Playwright."""
    try:
        asyncio.get_running_loop()
    except RuntimeError:
        pass
    else:
        with ThreadPoolExecutor(1) as thread:
            return thread.submit(asyncio.run, coroutine).result()
    return asyncio.run(coroutine)
