"""PCs that boot at the same moment are looked up together, and none waits for a batch twice."""

import asyncio
from collections.abc import Callable
from datetime import UTC, datetime
from typing import Any, cast

import pytest

from fleet.machines.registry.discovery import BootFacts
from netboot import boot_lookups
from netboot.boot_lookups import GATHER_SECONDS, BootLookup, BootLookups
from netboot.writer import GroupWriter

NOW = datetime(2026, 11, 24, 12, tzinfo=UTC)
FACTS = BootFacts(mac="52:54:00:12:34:56", smbios_uuid="", firmware="bios", architecture="x86_64")


def test_requests_during_a_lookup_do_not_wait_again(monkeypatch: pytest.MonkeyPatch) -> None:
    """The first batch waits for others to join; the next batch has already waited by then."""
    clock = 100.0
    waits: list[float] = []
    groups: list[int] = []
    turn = asyncio.sleep

    async def sleep(seconds: float) -> None:
        waits.append(round(seconds, 6))
        await turn(0)

    class Writer:
        """Takes longer than the wait; meanwhile one more PC asks."""

        async def run(self, action: Callable[..., Any]) -> list[BootLookup]:
            nonlocal clock
            (asked,) = (each for each in action.__defaults__ or () if isinstance(each, list))
            groups.append(len(asked))
            if len(groups) == 1:
                late.append(asyncio.create_task(made.look_up(FACTS, NOW)))
                await turn(0)
                clock += 2 * GATHER_SECONDS
            return [BootLookup(None, None)] * len(asked)

    late: list[asyncio.Task[BootLookup]] = []
    made = BootLookups(cast(GroupWriter, Writer()))

    async def play() -> None:
        monkeypatch.setattr(asyncio.get_running_loop(), "time", lambda: clock)
        monkeypatch.setattr(boot_lookups.asyncio, "sleep", sleep)
        await asyncio.gather(made.look_up(FACTS, NOW), made.look_up(FACTS, NOW))
        await late[0]

    asyncio.run(play())
    assert [2, 1] == groups
    assert [GATHER_SECONDS, -GATHER_SECONDS] == waits
