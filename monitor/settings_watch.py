"""Carry changed settings over to Prefect's schedules, and delete expired drafts."""

import logging

from clients.prefect.client import Prefect
from fleet.backups.schedule import cron_of
from fleet.base.processes.worker_thread import WorkerThread
from fleet.home.configuration import editable_store
from fleet.home.editable import drafts
from fleet.home.settings import Settings
from standalone.base.errors import MusterError

logger = logging.getLogger(__name__)

_EVERY_SECONDS = 3.0


class SettingsWatch(WorkerThread):
    """Asks Prefect only after a change, and again until Prefect has accepted it."""

    def __init__(self, settings: Settings, prefect: Prefect) -> None:
        super().__init__("settings", stop_timeout=2.0)
        self._settings, self._prefect = settings, prefect
        # Stored values may have changed while Muster was stopped.
        is_edited = editable_store.path_in(settings.home).exists()
        self._cron = None if is_edited else cron_of(settings)
        is_own_zone = settings.time_zone and not settings.override_of("time_zone")
        self._zone = None if is_own_zone else settings.zone.key

    def poll(self) -> None:
        """Raises MusterError if Prefect is unreachable."""
        drafts.discard_expired(self._settings)
        if (cron := cron_of(self._settings)) != self._cron:
            self._prefect.set_standing_schedule("backup-home", *cron)
            self._cron = cron
        if (zone := self._settings.zone.key) != self._zone:
            self._prefect.move_schedules(zone)
            self._zone = zone

    def _run(self) -> None:
        while not self._stopping.wait(_EVERY_SECONDS):
            try:
                self.poll()
            except MusterError as error:
                logger.debug("updating the schedules postponed: %s", error.detail)
            except Exception:
                logger.exception("updating the schedules failed and will be retried")
