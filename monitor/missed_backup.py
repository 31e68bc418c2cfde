"""Make up a scheduled backup that was missed while this computer was off, asleep or away.

Prefect starts its late run the moment a laptop wakes, often before the network is back.
A volume's first backup is made up too, if the deployment of its job has made none, and so are the
copies that a repository has missed. A new control node gets its first backup this way.
After a change of access, the home is backed up at once.
"""

import asyncio
import logging
from collections.abc import Sequence
from datetime import UTC, datetime, timedelta
from functools import partial

from clients.cluster import volume_jobs, workload
from clients.cluster.connection import on_nomad
from clients.cluster.nomad import Nomad
from clients.prefect.client import Prefect
from fleet.backups import contents, local, repository, status, volume_status
from fleet.backups.schedule import MISSED_TAG, is_due, last_due
from fleet.base.processes.worker_thread import WorkerThread
from fleet.cluster import volumes
from fleet.cluster.volumes import Volume
from fleet.home import backup_wanted
from fleet.home.settings import Settings
from fleet.machines.operations.power import is_asleep
from fleet.machines.registry import machines
from fleet.machines.registry.database import Registry
from standalone.base import locks
from standalone.base.errors import MusterError

logger = logging.getLogger(__name__)

_FLOW = status.FLOWS["backup"]
_EVERY_SECONDS = 30.0
_LOOK_SECONDS = 3.0
# Time for the network, the health checks and Prefect's own run. A longer gap was a suspend.
_SETTLE = timedelta(minutes=2)


class MissedBackup(WorkerThread):
    """Starts at most one run for each scheduled time, and one more after each start or wake."""

    def __init__(self, settings: Settings, registry: Registry, prefect: Prefect) -> None:
        super().__init__("missed-backup", stop_timeout=2.0)
        self._settings, self._registry, self._prefect = settings, registry, prefect
        self._awake_since = self._polled_at = datetime.now(UTC)
        self._started, self._was_away = "", False
        self._granted: datetime | None = None

    def poll(self, now: datetime) -> None:
        """Raises MusterError if Prefect is unreachable, or the kit is damaged."""
        if abs(now - self._polled_at) > _SETTLE:
            self._awake_since = now
        self._polled_at = now
        saved_at = status.read(self._settings.home).saved_at
        is_new = not repository.is_configured(self._settings)
        is_expected = local.is_standard() if is_new else saved_at is not None
        if not is_expected:
            return
        due = last_due(self._settings, now)
        if not (is_new or is_due(self._settings, saved_at, max(due, now - _SETTLE))):
            return
        since = max(due, self._awake_since)
        key = f"missed-backup-{since.timestamp():.0f}"
        if key == self._started or now - since < _SETTLE:
            return
        is_in_reach = is_new or any(self._in_reach())
        if is_in_reach and is_scheduled(self._prefect) and not self._is_under_way():
            self._start(key, "make up a missed backup")
            self._started = key

    def start_first_backup(self) -> None:
        """One try for each volume, once a healthy job uses it. Raises MusterError."""
        settings = self._settings
        failed = {key for key, last in volume_status.read(settings).items() if last.failure}
        known = (each for each in volumes.read(settings).volumes if each.id not in failed)
        new = [each for each in known if volume_status.lacks_first(settings, each)]
        if not (new and any(self._in_reach()) and is_scheduled(self._prefect)):
            return
        with self._registry.read() as session:
            fleet = machines.listing(session)
        for volume, allocation in asyncio.run(on_nomad(settings, fleet, partial(_in_use, new))):
            if self._is_under_way("backup-volume", "setup-backup", "deploy-expert"):
                return
            self._prefect.create_run(
                "backup-volume/backup-volume",
                {"name": volume.name, "source": volume.machine},
                idempotency_key=f"first-backup-{volume.id}-{allocation}",
                name=volume.name,
            )

    def catch_up(self, now: datetime) -> None:
        """Start a backup once a repository that has missed some is back. Raises MusterError."""
        if "copy" not in status.read(self._settings.home).failures:
            self._was_away = False
        elif not all(self._in_reach()):
            self._was_away = True
        elif self._was_away and is_scheduled(self._prefect) and not self._is_under_way():
            self._start(f"catch-up-{now.timestamp():.0f}", "catch up on a repository")
            self._was_away = False

    def save_withdrawal(self) -> None:
        """Start one backup for a change of access that no backup has yet. Raises MusterError."""
        asked = backup_wanted.since(self._settings.home)
        if asked is None or asked == self._granted or not repository.is_configured(self._settings):
            return
        saved_at = status.read(self._settings.home).saved_at
        if saved_at and saved_at > asked:
            self._granted = asked
        elif any(self._in_reach()) and is_scheduled(self._prefect) and not self._is_under_way():
            self._start(f"wanted-{asked.timestamp()}", "save a change of access", backup_wanted.TAG)
            self._granted = asked

    def _start(self, key: str, name: str, *more_tags: str) -> None:
        deployment, tags = f"{_FLOW}/{_FLOW}", [MISSED_TAG, *more_tags]
        self._prefect.create_run(deployment, {}, idempotency_key=key, name=name, tags=tags)

    def _pause(self) -> bool:
        """Wait for the next round, or until a backup is asked for. False if the thread stops."""
        before = backup_wanted.since(self._settings.home)
        for _ in range(round(_EVERY_SECONDS / _LOOK_SECONDS)):
            if self._stopping.wait(_LOOK_SECONDS):
                return False
            if backup_wanted.since(self._settings.home) != before:
                break
        return True

    def _in_reach(self) -> list[bool]:
        """For each repository, whether its disk is plugged in, or its machine is on or asleep."""
        with self._registry.read() as session:
            fleet = machines.listing(session)
        off = [m for m in fleet if m.health.status in {"off", "offline"} and not is_asleep(m)]
        return [
            each.is_own or (each.folder / "config").exists()
            if each.folder
            else not any(repository.is_on(each, machine) for machine in off)
            for each in repository.repository_of(self._settings).both
        ]

    def _is_under_way(self, *others: str) -> bool:
        if locks.is_held(contents.lock_path(self._settings)):
            return True
        return not all(run.has_ended for run in self._prefect.recent_runs(flows=[_FLOW, *others]))

    def _run(self) -> None:
        while self._pause():
            try:
                self.save_withdrawal()
                self.poll(datetime.now(UTC))
                self.catch_up(datetime.now(UTC))
                self.start_first_backup()
            except MusterError as error:
                logger.info("making up a backup postponed: %s", error.detail)
            except Exception:
                logger.exception("making up a backup failed and will be retried")


def is_scheduled(prefect: Prefect) -> bool:
    """False if the owner has paused the backups in Prefect."""
    found = [each for each in prefect.deployments() if each.name == _FLOW and not each.paused]
    return any(schedule.active for each in found for schedule in each.schedules)


def _in_use(known: Sequence[Volume], nomad: Nomad) -> list[tuple[Volume, str]]:
    """The volumes that a healthy allocation uses, each with its id."""
    healthy, found = {each.id for each in workload.allocations(nomad) if each.is_healthy}, []
    for volume in known:
        users = {each.allocation for each in volume_jobs.mounts(nomad, volume.machine, volume.name)}
        if users & healthy:
            found.append((volume, min(users & healthy)))
    return found
