"""Tell a program of the control plane that is starting or slow from one that has stopped."""

import time
from contextlib import suppress

import psutil

from fleet.host import processes
from fleet.settings import Settings

PATIENCE_SECONDS = 300.0
"""How long a program may be starting or slow before it counts as stopped."""
# An idle program uses less than this share of a core.
_BUSY_SHARE = 0.02
# The process that stopped, and its replacement. More of them are a crash loop.
_MOST_PROCESSES = 2


class Progress:
    """Follows the CPU time of this home's program whose command line contains `words`."""

    def __init__(self, settings: Settings, *words: str) -> None:
        self._home, self._words = str(settings.home), words
        self._cpu = dict[int, float]()
        self._answered_at = self._looked_at = time.monotonic()
        self._has_answered = False

    def answered(self) -> None:
        self._cpu.clear()
        self._answered_at, self._has_answered = time.monotonic(), True

    def is_excused(self) -> bool:
        """Whether it has yet to start for the first time, or its process is busy."""
        now, before = time.monotonic(), dict(self._cpu)
        needed, self._looked_at = _BUSY_SHARE * (now - self._looked_at), now
        if now - self._answered_at > PATIENCE_SECONDS:
            return False
        if not self._has_answered:
            return True
        for process in processes.with_words(*self._words):
            with suppress(psutil.Error):
                is_ours = process.environ().get(processes.HOME_MARK) == self._home
                if is_ours and process.status() != psutil.STATUS_STOPPED:
                    self._cpu[process.pid] = sum(process.cpu_times()[:2])
        is_busy = any(cpu - before.get(pid, cpu) > needed for pid, cpu in self._cpu.items())
        return is_busy and len(self._cpu) <= _MOST_PROCESSES
