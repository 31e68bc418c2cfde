"""Start automatic power operations: sleep, wake on demand and unattended reboots.

This thread polls, and starts a flow run only when there is something to do. It also ends the Nomad
node drains that a killed or cancelled run left behind, has locked-out members repaired, has
machines that missed a change of addresses brought up to date, and brings back a pooled model that
a run has stopped.
"""

import asyncio
import logging
import uuid
from collections.abc import Collection, Sequence
from datetime import datetime, timedelta
from functools import partial

from catalogue.guard import UNATTENDED
from clients.cluster import model_jobs, pools, workload
from clients.cluster.connection import on_nomad
from clients.cluster.nomad import Nomad
from clients.cluster.nomad_jobs import Jobs
from clients.errors import NotFound
from clients.prefect.client import Prefect
from fleet.backups import contents
from fleet.backups.repository import keepers
from fleet.base.processes.worker_thread import WorkerThread
from fleet.cluster import drains, stale_addresses, standby, volumes
from fleet.cluster.impact import busy_machines
from fleet.cluster.jobs.model_names import is_split
from fleet.health.rules.cluster import is_locked_out
from fleet.health.stored import watches
from fleet.home.settings import Settings
from fleet.machines.operations.power import SleepPlanner, due_reboots, is_asleep, may_sleep
from fleet.machines.records import Machine
from fleet.machines.registry import machines
from fleet.machines.registry.database import Registry
from fleet.models import pool_pauses
from fleet.rooms.overview import names_on
from monitor import watcher
from standalone.base import locks
from standalone.base.errors import MusterError

logger = logging.getLogger(__name__)


class PowerManager(WorkerThread):
    """A thread that polls the fleet every `settings.reconcile_every` seconds."""

    def __init__(self, settings: Settings, registry: Registry, prefect: Prefect) -> None:
        super().__init__("power", stop_timeout=5.0)
        self._settings = settings
        self._registry = registry
        self._prefect = prefect
        self._planner = SleepPlanner()
        self._last_run: str | None = None

    def poll(self) -> None:
        """Check the fleet once. An unreachable service is retried at the next poll."""
        with self._registry.read() as session:
            fleet = machines.listing(session)
        repairs = (self._end_abandoned_drains, self._follow_addresses, self._rejoin)
        for part in (*repairs, self._resume_pools, self._reboot, self._sleep_or_wake):
            try:
                part(fleet)
            except MusterError as error:
                logger.info("%s postponed: %s", part.__name__.strip("_"), error.detail)

    def _run(self) -> None:
        while not self._stopping.wait(self._settings.reconcile_every):
            try:
                self.poll()
            except Exception:
                logger.exception("power management failed and will retry")

    def _end_abandoned_drains(self, fleet: Sequence[Machine]) -> None:
        for machine in fleet:
            if drains.is_marked(self._settings, machine) and not self._is_locked(machine):
                self._undrain(fleet, machine)

    def _undrain(self, fleet: Sequence[Machine], machine: Machine) -> None:
        lock = locks.machine_lock_path(self._settings.locks_dir, machine.id)
        with locks.hold(lock, what=machine.name, timeout=0):
            if not volumes.read(self._settings).is_applied(machine.name):
                return  # its Nomad may still offer the old copy of a volume
            asyncio.run(on_nomad(self._settings, fleet, lambda nomad: nomad.undrain(machine.name)))
            drains.unmark(self._settings, machine)
        logger.warning("%s takes jobs again: the run that drained it has ended", machine.name)

    def _follow_addresses(self, fleet: Sequence[Machine]) -> None:
        key = stale_addresses.retry_key(self._settings, fleet)
        if key and not self._is_following():
            self._prefect.create_run(
                "follow-addresses/follow-addresses", {}, idempotency_key=key, name="catch up"
            )

    def _is_following(self) -> bool:
        return locks.is_held(stale_addresses.lock_path(self._settings))

    def _rejoin(self, fleet: Sequence[Machine]) -> None:
        """Start the cluster's check, which restarts Nomad, once for each lock-out.

        After hours without servers a client's identity has expired, and only a restart renews it.
        A member that has missed a volume's move runs none of its jobs until it is reconfigured.
        """
        with self._registry.read() as session:
            found = [f for w in watches.listing(session) for f in w.findings if is_locked_out(f)]
        names = {each.machine for each in found}
        is_busy = any(self._is_locked(each) for each in fleet if each.name in names)
        # A member that still has its old address only looks locked out.
        is_moving = self._is_following() or stale_addresses.awaits_server(self._settings, fleet)
        if found and not is_busy and not is_moving:
            key = f"rejoin-{max(str(each.since) for each in found)}"
            self._prefect.create_run(
                "check-cluster/check-cluster", {}, idempotency_key=key, name="rejoin the cluster"
            )

    def _resume_pools(self, fleet: Sequence[Machine]) -> None:
        """Start a paused pool as it was, or have the cluster's check plan it anew."""
        if not (pause := pool_pauses.due(self._settings)):
            return
        parts = [each for each in fleet if each.name in pause.machines]
        if pause.needs_plan:
            key = f"pool-{pause.at.isoformat()}"
            self._prefect.create_run(
                "check-cluster/check-cluster", {}, idempotency_key=key, name="plan the pool anew"
            )
        elif not any(drains.is_marked(self._settings, each) for each in parts):
            addresses = {each.name: each.address for each in parts if each.address}
            if workload.on_jobs(self._settings, fleet, partial(_resume, pause.jobs, addresses)):
                pool_pauses.end(self._settings, pause)
            else:
                pool_pauses.add(self._settings, "", needs_plan=True)

    def _reboot(self, fleet: Sequence[Machine]) -> None:
        for start, due in due_reboots(fleet, datetime.now(self._settings.zone)).items():
            # One run a night: a second one would go on where the first stopped at a failure.
            key = f"unattended-{start:%F-%H%M}"
            self._start("reboot-machines", due, "unattended upgrades", key, only_if_required=True)

    def _sleep_or_wake(self, fleet: Sequence[Machine]) -> None:
        minutes = self._settings.sleep_idle_minutes
        if not any(is_asleep(each) or (minutes and may_sleep(each)) for each in fleet):
            self._planner.idle_since.clear()
            return
        last = self._prefect.runs([self._last_run]) if self._last_run else {}
        if not all(run.has_ended for run in last.values()):
            return
        self._last_run = None
        demand = partial(_demand, asleep={each.name for each in fleet if is_asleep(each)})
        busy, waiting = asyncio.run(on_nomad(self._settings, fleet, demand))
        if pause := pool_pauses.read(self._settings):
            busy |= pause.machines
        own, now = workload.control_node(fleet), datetime.now().astimezone()
        busy |= {each.name for each in fleet if each.name == own or self._is_locked(each)}
        busy |= {each.name for each in fleet if names_on(self._settings, each)}
        watching = watcher.recorded(self._settings)
        busy |= {each.name for each in fleet if each.id in watching}
        if spare := standby.chosen(self._settings, fleet):
            busy.add(spare.name)
        if contents.keeps_awake(self._settings):
            busy |= {each.name for each in keepers(self._settings, fleet)}
        if sleeper := self._planner.to_wake(fleet, waiting, now):
            self._last_run = self._start("wake-machines", [sleeper], "wake on demand")
        elif minutes and (
            idle := self._planner.to_sleep(fleet, busy, waiting, timedelta(minutes=minutes), now)
        ):
            reason = "sleep when idle"
            self._last_run = self._start("power-off-machines", idle, reason, only_if_idle=True)

    def _is_locked(self, machine: Machine) -> bool:
        return locks.is_held(locks.machine_lock_path(self._settings.locks_dir, machine.id))

    def _start(
        self,
        operation: str,
        chosen: Sequence[Machine],
        reason: str,
        key: str = "",
        **options: object,
    ) -> str:
        parameters = {
            "machines": [machine.name for machine in chosen],
            "machine_ids": [machine.id for machine in chosen],
            "requested_by": f"Muster ({reason})",
            "accept": UNATTENDED,
            **options,
        }
        return self._prefect.create_run(
            f"{operation}/{operation}",
            parameters,
            idempotency_key=key or uuid.uuid4().hex,
            name=reason,
        ).id


def _resume(names: Collection[str], addresses: dict[str, str], jobs: Jobs) -> bool:
    """Start these pools as they were; False if they need a new plan."""
    try:
        if any(pools.is_crowded_out(jobs, name) for name in names):
            return False
        for name in names:
            pools.resume(jobs, name, addresses)
    except NotFound:
        return False
    return True


def _demand(nomad: Nomad, asleep: Collection[str]) -> tuple[set[str], frozenset[str]]:
    """Return the busy or manually drained machines, and the Nomad jobs waiting for capacity."""
    drained = {
        node.name
        for node in nomad.nodes()
        if node.status == "ready" and node.eligibility != "eligible"
    }
    waiting = {each: each.rpartition("@")[0] for each in workload.unplaced_jobs(nomad)}
    # No other machine can stand in for a pool's own.
    models = model_jobs.read(nomad) if any(map(is_split, waiting.values())) else ()
    useless = {job.name for job in models if job.is_split and job.machines.isdisjoint(asleep)}
    wanted = frozenset(each for each, job in waiting.items() if job not in useless)
    return busy_machines(workload.allocations(nomad)) | drained, wanted
