"""Start a round of frequent backups every ten minutes.

A round is a child process, not a Prefect run. So it holds memory only while it works, and leaves
nothing in the history.
"""

import logging
import os
import subprocess
import sys
from datetime import UTC, datetime

from clients.prefect.client import Prefect
from fleet.backups import contents, frequent, repository, volume_status
from fleet.base.processes import marked
from fleet.base.processes.worker_thread import WorkerThread
from fleet.home.settings import Settings
from monitor.missed_backup import is_scheduled
from standalone.base import locks
from standalone.base.errors import MusterError

logger = logging.getLogger(__name__)

COMMAND = (sys.executable, "-P", "-m", "tasks.backups.frequent")
_EVERY_SECONDS = 15.0


class FrequentBackups(WorkerThread):
    def __init__(self, settings: Settings, prefect: Prefect) -> None:
        super().__init__("frequent-backups", stop_timeout=5.0)
        self._settings, self._prefect = settings, prefect
        self._round: datetime | None = None
        self._child: subprocess.Popen[bytes] | None = None

    def poll(self, now: datetime) -> subprocess.Popen[bytes] | None:
        """Start the present round, unless that is done or needless. Raises MusterError."""
        settings = self._settings
        if (self._child and self._child.poll() is None) or not frequent.is_enabled(settings):
            return None
        present = frequent.round_at(settings, now)
        if present in {None, self._round} or locks.is_held(contents.lock_path(settings)):
            return None
        is_due = any(frequent.is_due(each, now) for each in volume_status.read(settings).values())
        is_wanted = is_due and repository.is_configured(settings) and is_scheduled(self._prefect)
        self._round = present
        if not is_wanted:
            return None
        environment = os.environ | settings.to_environment()
        self._child = subprocess.Popen(COMMAND, stdin=subprocess.DEVNULL, env=environment)
        return self._child

    def _run(self) -> None:
        while not self._stopping.wait(_EVERY_SECONDS):
            try:
                self.poll(datetime.now(UTC))
            except MusterError as error:
                logger.debug("the frequent backups are postponed: %s", error.detail)
            except Exception:
                logger.exception("starting the frequent backups failed and will be retried")
        if self._child:
            marked.end_child(self._child, grace=2.0)
