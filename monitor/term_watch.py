"""Restart the API when this home steps down or takes over; announce its term to repositories."""

import logging
from collections.abc import Callable

from clients.restic_fencing import Fence
from fleet.backups import contents, repository
from fleet.base.processes.worker_thread import WorkerThread
from fleet.home import active
from fleet.home.settings import Settings
from standalone.base import locks
from standalone.base.errors import MusterError

logger = logging.getLogger(__name__)

_WATCH_SECONDS = 1.0
_RETRY_SECONDS = 60.0
_RESTIC_SECONDS = 60.0


class StandingWatch(WorkerThread):
    """Calls `on_change` once the home's standing differs from `is_active`."""

    def __init__(
        self, settings: Settings, on_change: Callable[[], None], *, is_active: bool
    ) -> None:
        super().__init__("standing", stop_timeout=2.0)
        self._settings, self._on_change, self._was_active = settings, on_change, is_active

    def _run(self) -> None:
        while not self._stopping.wait(_WATCH_SECONDS):
            if active.is_active(self._settings) != self._was_active:
                change = "stepped down" if self._was_active else "taken over"
                logger.warning("restarting, because this Muster has %s", change)
                self._on_change()
                return


class TermAnnouncer(WorkerThread):
    """Stores a new term at once. Until the next backup, a former Muster could write a stale one."""

    def __init__(self, settings: Settings) -> None:
        super().__init__("term", stop_timeout=2.0)
        self._settings = settings
        self._announced: dict[str, int] = {}

    def poll(self) -> None:
        """Raises MusterError if the kit is damaged."""
        settings, number = self._settings, active.read(self._settings).term.number
        if not (number and repository.is_configured(settings)):
            return
        for each in repository.repository_of(settings).both:
            if self._announced.get(each.address) == number:
                continue
            try:
                fence = Fence(settings, each, _RESTIC_SECONDS)
                fence.probe()  # first, so that no backup waits for a repository that is off
                with locks.exclusively(contents.lock_path(settings), what="The backup", timeout=0):
                    if fence.confirm():
                        self._announced[each.address] = number
            except MusterError as error:
                logger.debug("announcing the term postponed: %s", error.detail)

    def _run(self) -> None:
        while not self._stopping.is_set():
            try:
                self.poll()
            except (MusterError, OSError) as error:
                logger.debug("announcing the term postponed: %s", error)
            self._stopping.wait(_RETRY_SECONDS)
