"""Assigns the slots of a llama.cpp server, each of which caches its last prompt.

llama.cpp itself takes a slot that shares a tenth of the prompt. A chat template's header is enough
for that, so two prompts would evict each other while the second slot stays empty.
"""

import asyncio
import threading
import time
from collections import defaultdict
from collections.abc import Callable, Mapping
from dataclasses import dataclass, field

MOST_SLOTS = 2
"""Larger servers choose for themselves. By default they move idle slots to a cache in memory,
which a request that names its slot does not read."""
_POLL_SECONDS = 0.05


@dataclass(frozen=True)
class Prompt:
    """`start` identifies the first message. `conversation` is None for a prefix alone."""

    start: str
    conversation: str | None = None


@dataclass
class Slot:
    holds: Prompt | None = None
    taken_at: float = 0.0
    is_busy: Callable[[], bool] = field(default=lambda: False)


def best_slot(free: Mapping[int, Slot], prompt: Prompt) -> int:
    """The free slot that has most of a prompt, or else loses least. Pure."""

    def cost(number: int) -> tuple[object, ...]:
        held = free[number].holds
        return (
            held not in {prompt, Prompt(prompt.start)},
            held is not None,
            held is not None and held.start != prompt.start,
            held is not None and held.conversation == prompt.conversation,
            free[number].taken_at,
        )

    return min(free, key=cost)


class Slots:
    """One server's slots, shared by all event loops."""

    def __init__(self) -> None:
        self._lock = threading.Lock()
        self._slots = defaultdict[int, Slot](Slot)
        self._queue: list[object] = []

    async def take(
        self, count: int, prompt: Prompt, is_busy: Callable[[], bool]
    ) -> tuple[int, Prompt | None]:
        """Queue for one of `count` slots, and keep it while `is_busy`.

        Returns its number and what it held.
        """
        self._queue.append(ticket := object())
        try:
            while True:
                with self._lock:
                    free = {n: self._slots[n] for n in range(count) if not self._slots[n].is_busy()}
                    if ticket in self._queue[: len(free)]:
                        number = best_slot(free, prompt)
                        self._slots[number] = Slot(prompt, time.monotonic(), is_busy)
                        return number, free[number].holds
                await asyncio.sleep(_POLL_SECONDS)
        finally:
            self._queue.remove(ticket)

    def forget(self) -> None:
        """Record that the server has lost its caches."""
        with self._lock:
            for slot in self._slots.values():
                slot.holds = None
