"""`python -m tests.runner.cpu_time FILE COMMAND…`: run it, and write its CPU seconds to FILE.

Counts user and system time of all descendants, including detached ones such as laboratory machines.
They are sampled, because the kernel credits no parent with the processes of a killed machine. Each
such kill loses the time since the last sample.
"""

import ctypes
import os
import resource
import signal
import sys
from collections.abc import Sequence
from concurrent.futures import ThreadPoolExecutor, wait
from contextlib import suppress
from pathlib import Path

import psutil

_PR_SET_CHILD_SUBREAPER = 36
_SAMPLE_SECONDS = 1.0


class Meter:
    """The CPU seconds of this process and its descendants, from one reading to the next.

    A detached descendant is known by a mark that it inherits: our process id as its limit of file
    locks, which Linux ignores. If it ends, its time since the last reading is lost.
    """

    def __init__(self) -> None:
        self._last = 0.0
        self._mark = (os.getpid(), resource.getrlimit(psutil.RLIMIT_LOCKS)[1])
        resource.setrlimit(psutil.RLIMIT_LOCKS, self._mark)

    def read(self) -> float:
        """This looks at all of the host's processes, which is too slow to follow each test."""
        if psutil.PROCFS_PATH != "/proc":  # a test has changed it; the next reading has its time
            return 0.0
        marked = set(filter(self._is_marked, psutil.pids()))
        family, seconds = set(marked), 0.0
        for pid in marked:
            with suppress(psutil.NoSuchProcess):
                # A machine's processes get new limits, so follow each tree from its top.
                if (process := psutil.Process(pid)).ppid() not in marked:
                    family.update(each.pid for each in process.children(recursive=True))
        for pid in family:
            with suppress(psutil.NoSuchProcess):
                seconds += sum(psutil.Process(pid).cpu_times()[:4])
        last, self._last = self._last, seconds
        return max(0.0, seconds - last)

    def _is_marked(self, pid: int) -> bool:
        try:
            return resource.prlimit(pid, psutil.RLIMIT_LOCKS) == self._mark
        except OSError:  # it has ended, or is another user's
            return False


def measure(command: Sequence[str]) -> tuple[int, float]:
    """Return the command's exit code and CPU seconds. This process adopts its orphans."""
    if ctypes.CDLL(None, use_errno=True).prctl(_PR_SET_CHILD_SUBREAPER, 1, 0, 0, 0):
        raise OSError(ctypes.get_errno(), "cannot become a subreaper")
    total, last, is_done = 0.0, _sample(), False
    child = os.posix_spawnp(command[0], list(command), os.environ)
    signal.signal(signal.SIGINT, signal.SIG_IGN)  # Ctrl-C reaches the command too
    with ThreadPoolExecutor(1) as pool:
        status = pool.submit(_reap_until, child)
        while not is_done:
            is_done = bool(wait([status], _SAMPLE_SECONDS).done)
            with suppress(psutil.Error):  # a process ended during the sample
                now = _sample()
                total, last = total + max(0.0, now - last), now
    return status.result(), total


def _reap_until(child: int) -> int:
    while True:
        pid, status = os.wait()
        if pid == child:
            return os.waitstatus_to_exitcode(status)


def _sample() -> float:
    """CPU seconds of live and reaped descendants. Parents are read first, so none counts twice."""
    descendants = psutil.Process().children(recursive=True)
    own = os.times()
    reaped = own.children_user + own.children_system
    return reaped + sum(sum(each.cpu_times()[:4]) for each in descendants)


if __name__ == "__main__":
    code, seconds = measure(sys.argv[2:])
    Path(sys.argv[1]).write_text(f"{seconds:.1f}")
    sys.exit(code)
