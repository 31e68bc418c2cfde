"""Keep the computer that runs `muster up` awake while a PC installs or a run is active."""

import logging
import os
import socket
from contextlib import closing
from datetime import UTC, datetime, timedelta

from fleet.backups import contents
from fleet.base.processes import marked
from fleet.base.processes.worker_thread import WorkerThread
from fleet.home import control_node
from fleet.home.settings import Settings
from fleet.home.sleep import SleepInhibitor, Wakefulness, write_wakefulness
from fleet.machines.registry import installs
from fleet.machines.registry.database import Registry
from fleet.machines.states import MachineState
from standalone.base import locks

logger = logging.getLogger(__name__)

_EVERY_SECONDS = 3.0
# Bridges the gap between two runs, in which a laptop with a closed lid would suspend at once.
_LINGER = timedelta(seconds=30)
# A PC that was switched off halfway must not keep the laptop awake for ever.
_LONGEST = {
    MachineState.INSTALLING: timedelta(hours=6),
    MachineState.INSTALLED: timedelta(minutes=30),
    MachineState.CALLED_HOME: timedelta(minutes=30),
    MachineState.CONFIGURING: timedelta(hours=6),
}


class KeepAwake(WorkerThread):
    """Works only under `up`: a control node cannot suspend."""

    def __init__(self, settings: Settings, registry: Registry) -> None:
        super().__init__("awake", stop_timeout=2.0)
        self._settings, self._registry = settings, registry
        self._inhibitor = SleepInhibitor("A PC is being installed, or a run is active")
        self._busy_at: datetime | None = None
        self._is_refused = False
        self._shown: Wakefulness | None = None

    def poll(self, now: datetime) -> None:
        """Take or release the lock, and record the state for the page."""
        with self._registry.read() as session:
            newest = installs.last_entered(session, _LONGEST)
        is_installing = any(now - at < _LONGEST[state] for state, at in newest.items())
        if is_installing or self._has_runs():
            self._busy_at = now
            # Asked once for each period of work, since polkit may show a dialog each time.
            self._is_refused = self._is_refused or not self._inhibitor.hold()
        elif self._busy_at and abs(now - self._busy_at) > _LINGER:
            self._inhibitor.close()
            self._busy_at, self._is_refused = None, False
        state = Wakefulness(
            host=socket.gethostname(), is_installing=is_installing, is_refused=self._is_refused
        )
        if state != self._shown:
            write_wakefulness(self._settings.home, state)
            self._shown = state

    def _has_runs(self) -> bool:
        is_backing_up = contents.keeps_awake(self._settings)
        return is_backing_up or bool(locks.held_runs(self._settings.locks_dir))

    def _run(self) -> None:
        if control_node.addresses() or marked.HOME_MARK not in os.environ:
            return
        with closing(self._inhibitor):
            while not self._stopping.wait(_EVERY_SECONDS):
                try:
                    self.poll(datetime.now(UTC))
                except Exception:
                    logger.exception("keeping this computer awake failed and will be retried")
