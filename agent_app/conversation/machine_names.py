"""The machines' names, which every turn needs before it can be read."""

import asyncio
import time
from collections.abc import Awaitable, Callable, Sequence
from contextlib import suppress
from dataclasses import dataclass

from standalone.base.errors import MusterError

_NAMES_SECONDS = 3.0


@dataclass
class MachineNames:
    """The machines' names, fetched at most every three seconds. If the API is unreachable or takes
    longer than `patience` seconds, the last known names are used, because every turn waits for
    them. The first list gets `first_patience`: without one, the fleet would seem empty.
    """

    ask: Callable[[], Awaitable[Sequence[str]]]
    patience: float = 2.0
    first_patience: float = 10.0  # below the client's timeout, which would count as a refusal
    _is_first: bool = True
    _known: tuple[str, ...] = ()
    _asked: float = float("-inf")

    async def __call__(self) -> tuple[str, ...]:
        if time.monotonic() - self._asked > _NAMES_SECONDS:
            seconds = self.first_patience if self._is_first else self.patience
            with suppress(MusterError):  # a refusal comes at once, so the long wait is kept
                with suppress(TimeoutError):
                    async with asyncio.timeout(seconds):
                        self._known = tuple(await self.ask())
                self._is_first = False
            self._asked = time.monotonic()
        return self._known
