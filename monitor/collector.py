"""Check all machines at intervals, and record the results in the registry."""

import asyncio
import logging
import time
from datetime import UTC, datetime

from fleet.base.processes.worker_thread import WorkerThread
from fleet.health.machine_status import needs_readings
from fleet.health.stored.checks import record_checks
from fleet.home.settings import Settings
from fleet.machines.ansible.inventory_groups import with_inventory_groups
from fleet.machines.readings.check import Check
from fleet.machines.records import Machine
from fleet.machines.registry import limits, machines
from fleet.machines.registry.database import Registry
from monitor.probe import Probe

logger = logging.getLogger(__name__)

_MAX_LOGINS = 64
# The share of the interval for which a round waits. Slower checks count in a later round.
_ROUND_SHARE = 0.9


class Collector(WorkerThread):
    """A thread that checks each machine every `settings.health_every` seconds."""

    def __init__(self, settings: Settings, registry: Registry, probe: type[Probe] = Probe) -> None:
        super().__init__("collector")
        self._settings = settings
        self._registry = registry
        self._new_probe = probe
        self._logins = asyncio.Semaphore(_MAX_LOGINS)
        self._fleet: list[Machine] = []
        self._probes: dict[object, Probe] = {}
        self._running: dict[object, asyncio.Task[Check]] = {}

    async def collect(self) -> None:
        """Run one round of checks."""
        with self._registry.read() as session:
            self._fleet = machines.listing(session)
            has_group_limits = any(each.scope == "group" for each in limits.listing(session))
        fleet = {_identity(each): each for each in self._fleet}
        if has_group_limits:
            self._fleet = await asyncio.to_thread(
                with_inventory_groups, self._settings, self._fleet
            )
        for key in self._probes.keys() - fleet.keys():
            self._drop(key)
        for key, machine in fleet.items():
            if key not in self._probes and _is_monitored(machine):
                self._probes[key] = self._new_probe(self._settings, machine, self._logins)
        self._record()
        now = datetime.now(UTC)
        for key in self._probes.keys() - self._running.keys():
            check = self._probes[key].check(with_readings=needs_readings(fleet[key].health, now))
            self._running[key] = asyncio.create_task(check)
        if self._running:
            timeout = self._settings.health_every * _ROUND_SHARE
            await asyncio.wait(self._running.values(), timeout=timeout)
        self._record()

    def close(self) -> None:
        """Close all SSH connections. Call this on the event loop that runs `collect`."""
        for key in list(self._probes):
            self._drop(key)

    def _run(self) -> None:
        if self._settings.health_every:
            asyncio.run(self._until_stopped())

    async def _until_stopped(self) -> None:
        rounds = asyncio.create_task(self._repeat())
        await asyncio.to_thread(self._stopping.wait)
        rounds.cancel()
        self.close()

    async def _repeat(self) -> None:
        while True:
            next_round = time.monotonic() + self._settings.health_every
            try:
                await self.collect()
            except Exception:
                logger.exception("the health checks failed and will be retried")
            await asyncio.sleep(next_round - time.monotonic())

    def _record(self) -> None:
        checks = []
        for key in [key for key, task in self._running.items() if task.done()]:
            task = self._running.pop(key)
            if error := task.exception():
                # A fault of this computer, such as no free descriptor, is no outage.
                logger.error("a health check could not run: %r", error)
                self._drop(key)
            else:
                checks.append(task.result())
        if checks:
            with self._registry.write() as session:
                record_checks(session, checks, self._settings, self._fleet)

    def _drop(self, key: object) -> None:
        if task := self._running.pop(key, None):
            task.cancel()
        self._probes.pop(key).close()


def _is_monitored(machine: Machine) -> bool:
    return machine.can_be_managed and machine.ready_at is not None


def _identity(machine: Machine) -> object:
    """Return a connection key that changes with the machine's name, address or state."""
    return machine.id, machine.updated_at, machine.ssh_host_keys
