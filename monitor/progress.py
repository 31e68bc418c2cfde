"""Tell a program of the control plane that is starting or slow from one that has stopped."""

import time
from contextlib import suppress

import psutil

from fleet.base.processes import marked
from fleet.home.settings import Settings

GRACE_SECONDS = 300.0
"""How long a program may be starting or slow before it counts as stopped."""
# An idle program uses less than this share of a core.
_BUSY_SHARE = 0.02
# The process that stopped, and its replacement. More of them are a crash loop.
_MOST_PROCESSES = 2


class Progress:
    """Follows the CPU time of this home's program whose command line has one of `commands`."""

    def __init__(self, settings: Settings, *commands: str) -> None:
        self._home, self._commands = str(settings.home), commands
        self._cpu = dict[int, float]()
        self._waiting_since = self._looked_at = time.monotonic()
        self._has_answered = False

    def answered(self) -> None:
        self._has_answered = True
        self.postpone()

    def postpone(self) -> None:
        """Start the timeout again, as for a program that must wait for another."""
        self._cpu.clear()
        self._waiting_since = time.monotonic()

    def is_excused(self) -> bool:
        """Whether it has yet to start for the first time, or its process is busy."""
        if time.monotonic() - self._waiting_since > GRACE_SECONDS:
            # A first start on a loaded host takes longer, and `up` waits while it makes progress.
            return not self._has_answered and self._is_busy()
        return not self._has_answered or self._is_busy()

    def _is_busy(self) -> bool:
        now, before = time.monotonic(), dict(self._cpu)
        needed, self._looked_at = _BUSY_SHARE * (now - self._looked_at), now
        for process in (p for each in self._commands for p in marked.with_words(*each.split())):
            with suppress(psutil.Error):
                is_ours = process.environ().get(marked.HOME_MARK) == self._home
                if is_ours and process.status() != psutil.STATUS_STOPPED:
                    self._cpu[process.pid] = sum(process.cpu_times()[:2])
        is_busy = any(cpu - before.get(pid, cpu) > needed for pid, cpu in self._cpu.items())
        return is_busy and len(self._cpu) <= _MOST_PROCESSES
