"""Waiting for a condition, with a deadline and a name for what is awaited."""

import asyncio
import time
from collections.abc import Callable, Iterator
from itertools import accumulate, repeat


def wait_for[T](what: str, look: Callable[[], T | None], seconds: float = 120.0) -> T:
    """The first truthy value of `look`; fails, naming `what`, after `seconds`.

    A slow look, such as a command, is followed by a pause as long, up to five seconds: it takes
    the processor from what it waits for. In a long wait, that grows to four times as long.
    """
    deadline, pauses = time.monotonic() + seconds, _pauses()
    while True:
        began = time.monotonic()
        if seen := look():
            return seen
        assert began < deadline, f"waited {seconds:.0f} s for {what}"
        took, waited = time.monotonic() - began, began - deadline + seconds
        time.sleep(max(next(pauses), min(took, 5), min(4 * took, waited / 5, 10)))


async def until[T](what: str, look: Callable[[], T | None], seconds: float = 120.0) -> T:
    """As `wait_for`, while the event loop goes on."""
    deadline, pauses = time.monotonic() + seconds, _pauses()
    while not (seen := look()):
        assert time.monotonic() < deadline, f"waited {seconds:.0f} s for {what}"
        await asyncio.sleep(next(pauses))
    return seen


def _pauses() -> Iterator[float]:
    """Short ones first; half a second in the end, for each look may cost a server's time."""
    return accumulate(repeat(1.2), lambda pause, by: min(pause * by, 0.5), initial=0.02)
