"""Update the members' runner as soon as this version of Muster runs, however it was installed."""

import logging
import time

from clients.cluster import runner_updates
from fleet.applications import runners
from fleet.base.processes.worker_thread import WorkerThread
from fleet.cluster.jobs import names as job_names
from fleet.home.settings import Settings
from fleet.machines.registry import machines
from fleet.machines.registry.database import Registry
from standalone.base.errors import MusterError, Unreachable

logger = logging.getLogger(__name__)

_POLL_SECONDS = 15.0
# Without a leader nothing holds a booting member back, so the update must come before its Nomad.
_LEADERLESS_SECONDS = 2.0
_REFUSED_SECONDS = 600.0  # frequent failed logins would get this computer banned


class RunnerWatch(WorkerThread):
    """Tries every member once, and the outdated ones until they answer."""

    def __init__(self, settings: Settings, registry: Registry) -> None:
        super().__init__("runners", stop_timeout=2.0)
        self._settings, self._registry = settings, registry
        self._retry_at: dict[str, float] = {}
        self._published: list[tuple[str, str]] | None = None

    def poll(self) -> float:
        """Returns the seconds until the next poll. Raises MusterError."""
        settings, now = self._settings, time.monotonic()
        if not (self._retry_at or job_names.applications(settings.home)):
            return _POLL_SECONDS
        with self._registry.read() as session:
            fleet = machines.listing(session)
        due = [
            each
            for each in runners.holders(settings, fleet)
            if each.name not in self._retry_at
            or (self._retry_at[each.name] <= now and not runners.is_current(settings, each))
        ]
        self._retry_at |= {each.name: now for each in due}
        for name, error in runner_updates.update(settings, due).items():
            if not isinstance(error, Unreachable):
                logger.warning("%s", runner_updates.failure(name, error))
                self._retry_at[name] += _REFUSED_SECONDS
        if self._published != (waiting := runners.waiting(settings, fleet)):
            self._published = None  # a write that times out may still have arrived
            try:
                runner_updates.publish(settings, fleet)
            except MusterError:
                is_refused = max(self._retry_at.values(), default=now) > now
                return _LEADERLESS_SECONDS if waiting and not is_refused else _POLL_SECONDS
            self._published = waiting
        return _POLL_SECONDS

    def _run(self) -> None:
        seconds = 0.0
        while not self._stopping.wait(seconds):
            try:
                seconds = self.poll()
            except Exception:
                logger.exception("the update of the runners failed and will be retried")
                seconds = _POLL_SECONDS
