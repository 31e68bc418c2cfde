"""Assigns the slots of a llama.cpp server, each of which caches its last prompt.

llama.cpp itself takes a slot that shares a tenth of the prompt. A chat template's header is enough
for that, so two prompts would evict each other while the second slot stays empty.
"""

import asyncio
import threading
import time
from collections import defaultdict
from collections.abc import Awaitable, Callable, Mapping
from dataclasses import dataclass, field
from enum import IntEnum
from functools import partial
from typing import NamedTuple

from fleet.base.processes.async_tasks import cancel_all

MOST_SLOTS = 2
"""Larger servers choose for themselves. By default they move idle slots to a cache in memory,
which a request that names its slot does not read."""
_POLL_SECONDS = 0.05


class Urgency(IntEnum):
    """All slots share one CPU, so work gives way to any that is more urgent."""

    PREFIX = 0
    DRAFT = 1
    ANSWER = 2


@dataclass(frozen=True)
class Prompt:
    """`start` identifies the lane. `conversation` is None for a prefix alone.

    `file` is where to save a half-read prefix before another lane takes its slot.
    """

    start: str
    conversation: str | None = None
    file: str | None = field(default=None, compare=False)


class _Claim(NamedTuple):
    urgency: Urgency
    is_busy: Callable[[], bool]
    cancel: Callable[[], object]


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
        self._claims: list[_Claim] = []

    def claim(
        self,
        urgency: Urgency,
        is_busy: Callable[[], bool],
        cancel: Callable[[], object] = lambda: None,
    ) -> None:
        """Cancel less urgent work, and keep it away while `is_busy`."""
        with self._lock:
            others = [each for each in self._claims if each.is_busy()]
            self._claims = [*others, _Claim(urgency, is_busy, cancel)]
        for each in others:
            if each.urgency < urgency:
                each.cancel()

    def outranks(self, urgency: Urgency) -> bool:
        """Whether the server has more urgent work."""
        return any(each.urgency > urgency and each.is_busy() for each in self._claims)

    def holds(self, prompt: Prompt) -> bool:
        with self._lock:
            return any(slot.holds == prompt for slot in self._slots.values())

    def set(self, number: int, prompt: Prompt) -> None:
        with self._lock:
            self._slots[number].holds = prompt

    def borrow(self, count: int, prompt: Prompt) -> tuple[int, Prompt | None] | None:
        """Like `take`, but without waiting, keeping the slot, or evicting another lane."""
        with self._lock:
            free = {
                number: slot
                for number, slot in self._free(count).items()
                if slot.holds is None or slot.holds.start == prompt.start
            }
            return self._give(free, prompt, lambda: False) if free else None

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
                    free = self._free(count)
                    if ticket in self._queue[: len(free)]:
                        return self._give(free, prompt, is_busy)
                await asyncio.sleep(_POLL_SECONDS)
        finally:
            self._queue.remove(ticket)

    def _free(self, count: int) -> dict[int, Slot]:
        return {n: self._slots[n] for n in range(count) if not self._slots[n].is_busy()}

    def _give(
        self, free: Mapping[int, Slot], prompt: Prompt, is_busy: Callable[[], bool]
    ) -> tuple[int, Prompt | None]:
        number = best_slot(free, prompt)
        self._slots[number] = Slot(prompt, time.monotonic(), is_busy)
        return number, free[number].holds

    async def until_quiet(self, urgency: Urgency, seconds: float) -> None:
        """Wait until the server has had no more urgent work for `seconds`."""
        since = time.monotonic()
        while time.monotonic() < since + seconds:
            await asyncio.sleep(_POLL_SECONDS)
            since = time.monotonic() if self.outranks(urgency) else since

    async def unless_outranked(
        self, urgency: Urgency, work: Callable[[], Awaitable[object]]
    ) -> bool:
        """Do `work`, but cancel it as soon as there is more urgent work. True if it finished."""
        if self.outranks(urgency):
            return False
        task = asyncio.ensure_future(work())
        cancel = partial(asyncio.get_running_loop().call_soon_threadsafe, task.cancel)
        self.claim(urgency, lambda: not task.done(), cancel)
        try:
            await asyncio.wait([task])
        finally:
            await cancel_all(task)
        if not task.cancelled():
            task.result()
        return not task.cancelled()

    def forget(self) -> None:
        """Record that the server has lost its caches."""
        with self._lock:
            for slot in self._slots.values():
                slot.holds = None
