"""Wait for, and end, asyncio's tasks."""

import asyncio
from contextlib import suppress
from typing import Any


async def cancel_all(*tasks: "asyncio.Future[Any] | None") -> list[Any]:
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
