"""Track machines whose DHCP address changes, as it may after a long time offline.

A network boot reveals the new address. Boot script requests can be spoofed, so the address is
accepted only once the machine answers there over SSH with its own host key, and no longer answers
at the old address.
"""

import asyncio
import logging
from datetime import UTC, datetime

from sqlalchemy.orm import Session

from clients.ssh.client import query
from fleet.home.settings import Settings
from fleet.machines.records import Machine
from fleet.machines.registry import machines
from netboot.writer import GroupWriter
from standalone.base.errors import HostKeysChanged, MusterError, Unreachable, VerificationFailed

logger = logging.getLogger(__name__)

# An old PC takes minutes from the network boot to its SSH server.
FOLLOW_SECONDS = 900.0
# A whole classroom may have new addresses.
_MOST_TOGETHER = 4


class MovedMachines:
    """Tracks machines that booted from a new address. Use only on the event loop's thread."""

    def __init__(self, settings: Settings, writer: GroupWriter, every: float = 15.0) -> None:
        self._settings = settings
        self._writer = writer
        self._every = every
        self._followed: dict[str, asyncio.Task[None]] = {}
        self._turns = asyncio.Semaphore(_MOST_TOGETHER)

    def seen(self, machine: Machine, peer: str) -> None:
        """Note that the machine asked for its boot script from the address `peer`."""
        if not machine.can_be_managed or machine.address == peer:
            return
        self._stop(machine.id)
        self._followed[machine.id] = asyncio.create_task(self._follow(machine, peer))

    def close(self) -> None:
        """Cancel all pending address checks."""
        for machine_id in list(self._followed):
            self._stop(machine_id)

    def _stop(self, machine_id: str) -> None:
        if task := self._followed.pop(machine_id, None):
            task.cancel()

    async def _follow(self, before: Machine, peer: str) -> None:
        after = before.model_copy(update={"address": peer})

        def move(session: Session) -> None:
            # It may have called home, or its owner may have given it an address.
            if machines.get(session, before.id).address == before.address:
                machines.readdress(session, before.id, peer, now=datetime.now(UTC))

        try:
            async with asyncio.timeout(FOLLOW_SECONDS):
                while not await self._answers(after):
                    await asyncio.sleep(self._every)
                # A second card may get its address a little later.
                await asyncio.sleep(self._every)
                if not await self._answers(before):
                    await self._writer.run(move)
                    logger.info("%s has moved to %s", before.name, peer)
        except TimeoutError:
            logger.info("%s asked what to boot from %s and is not there", before.name, peer)
        except (MusterError, OSError) as error:
            logger.warning("%s is not followed to %s: %s", before.name, peer, error)

    async def _answers(self, machine: Machine) -> bool:
        """Whether login succeeds at the machine's address, with its pinned host key."""
        try:
            async with self._turns:
                return (await query(self._settings, machine, "true")).exit_code == 0
        except Unreachable, HostKeysChanged, VerificationFailed:
            return False
