"""Look up booting PCs in the registry, in batches.

When a whole classroom is switched on, separate queries for each PC would keep the last one waiting.
Requests that arrive during one lookup are answered together by the next lookup.
"""

import asyncio
from collections.abc import Sequence
from dataclasses import dataclass
from datetime import datetime

from sqlalchemy.orm import Session

from fleet.machines.records import Grant, Machine
from fleet.machines.registry import discovery, grant_rules, grants
from fleet.machines.registry.discovery import BootFacts
from netboot.writer import GroupWriter

MOST_TOGETHER = 250
# How long the first request waits for others to join its batch; too short for anyone to notice.
GATHER_SECONDS = 0.03


@dataclass(frozen=True)
class BootLookup:
    """A booting PC's registry record, and the boot grant that it may claim.

    `machine` is None if the PC is new and too many others already wait for approval.
    `installed_by` is the id of the boot grant under which its system was installed.
    """

    machine: Machine | None
    grant: Grant | None
    installed_by: str | None = None


@dataclass(frozen=True)
class _Request:
    facts: BootFacts
    now: datetime
    answer: asyncio.Future[BootLookup]
    arrived: float = 0.0
    """Arrival time in seconds, on the event loop's clock."""


class BootLookups:
    """Batches lookups. Not thread-safe: use it only on the event loop's thread."""

    def __init__(self, writer: GroupWriter) -> None:
        self._writer = writer
        self._waiting: list[_Request] = []
        self._work: asyncio.Task[None] | None = None

    async def look_up(self, facts: BootFacts, now: datetime) -> BootLookup:
        """Record a PC's boot script request; return its machine and boot grant after the commit.

        Raises the registry's errors.
        """
        loop = asyncio.get_running_loop()
        request = _Request(facts, now, loop.create_future(), loop.time())
        self._waiting.append(request)
        if self._work is None or self._work.done():
            self._work = asyncio.create_task(self._answer_all())
        return await request.answer

    async def _answer_all(self) -> None:
        loop = asyncio.get_running_loop()
        while self._waiting:
            # Negative, so no wait, if the first request arrived during the previous lookup.
            await asyncio.sleep(self._waiting[0].arrived + GATHER_SECONDS - loop.time())
            batch = self._waiting[:MOST_TOGETHER]
            self._waiting = self._waiting[MOST_TOGETHER:]
            # Skip requests that have timed out.
            wanted = [each for each in batch if not each.answer.done()]
            try:
                found = await self._writer.run(
                    lambda session, wanted=wanted: _look_up(session, wanted)
                )
            except Exception as error:
                for each in wanted:
                    if not each.answer.done():
                        each.answer.set_exception(error)
                continue
            for each, lookup in zip(wanted, found, strict=True):
                if not each.answer.done():
                    each.answer.set_result(lookup)


def _look_up(session: Session, requests: Sequence[_Request]) -> list[BootLookup]:
    if not requests:
        return []
    now = max(each.now for each in requests)
    machines = discovery.seen_together(session, [each.facts for each in requests], now=now)
    ids = [machine.id for machine in machines if machine]
    granted, installed = grants.waiting(session, ids), grants.last_installed(session, ids)
    lookups: list[BootLookup] = []
    for each, machine in zip(requests, machines, strict=True):
        grant = granted.get(machine.id) if machine else None
        live = grant is not None and grant_rules.is_live(grant, each.now)
        installed_by = installed.get(machine.id) if machine else None
        lookups.append(BootLookup(machine, grant if live else None, installed_by))
    return lookups
