"""Make up a scheduled backup that was missed while this computer was off, asleep or away.

Prefect starts its late run the moment a laptop wakes, often before the network is back.
"""

import logging
from datetime import UTC, datetime, timedelta

from clients.prefect.client import Prefect
from fleet.backup import contents, repository, status
from fleet.backup.choice import is_future
from fleet.backup.schedule import last_due
from fleet.errors import MusterError
from fleet.host import locks
from fleet.host.worker_thread import WorkerThread
from fleet.operations.power import is_asleep
from fleet.registry import machines
from fleet.registry.database import Registry
from fleet.settings import Settings

logger = logging.getLogger(__name__)

_FLOW = status.FLOWS["backup"]
_EVERY_SECONDS = 30.0
# Time for the network, the health checks and Prefect's own run. A longer gap was a suspend.
_SETTLE = timedelta(minutes=2)
# Prefect's worker takes a run some seconds before its time.
_EARLY = timedelta(minutes=1)


class MissedBackup(WorkerThread):
    """Starts at most one run for each scheduled time, and one more after each start or wake."""

    def __init__(self, settings: Settings, registry: Registry, prefect: Prefect) -> None:
        super().__init__("missed-backup", stop_timeout=2.0)
        self._settings, self._registry, self._prefect = settings, registry, prefect
        self._awake_since = self._polled_at = datetime.now(UTC)
        self._started = ""

    def poll(self, now: datetime) -> None:
        """Raises MusterError if Prefect is unreachable, or the kit is damaged."""
        if abs(now - self._polled_at) > _SETTLE:
            self._awake_since = now
        self._polled_at = now
        saved_at = status.read(self._settings.home).saved_at
        if saved_at is None or not repository.is_configured(self._settings):
            return
        if saved_at >= (due := last_due(self._settings, now)) - _EARLY and not is_future(
            saved_at, now
        ):
            return
        since = max(due, self._awake_since)
        key = f"missed-backup-{since.timestamp():.0f}"
        if key == self._started or now - since < _SETTLE:
            return
        if self._is_in_reach() and self._is_scheduled() and not self._is_under_way():
            deployment, name = f"{_FLOW}/{_FLOW}", "make up a missed backup"
            self._prefect.create_run(deployment, {}, idempotency_key=key, name=name)
            self._started = key

    def _is_in_reach(self) -> bool:
        """Whether the repository's disk is plugged in, or its machine is on or can be woken."""
        first = repository.repository_of(self._settings)
        if first.folder:
            return (first.folder / "config").exists()
        with self._registry.read() as session:
            fleet = machines.listing(session)
        keepers = [m for m in fleet if repository.is_on(first, m)]
        return all(m.health.status not in {"off", "offline"} or is_asleep(m) for m in keepers)

    def _is_scheduled(self) -> bool:
        """False if the owner has paused the backups in Prefect."""
        found = [e for e in self._prefect.deployments() if e.name == _FLOW and not e.paused]
        return any(schedule.active for each in found for schedule in each.schedules)

    def _is_under_way(self) -> bool:
        if locks.is_held(contents.lock_path(self._settings)):
            return True
        return not all(run.has_ended for run in self._prefect.recent_runs(flows=[_FLOW]))

    def _run(self) -> None:
        while not self._stopping.wait(_EVERY_SECONDS):
            try:
                self.poll(datetime.now(UTC))
            except MusterError as error:
                logger.info("making up a backup postponed: %s", error.detail)
            except Exception:
                logger.exception("making up a backup failed and will be retried")
