"""A timeout that restarts whenever the awaited process makes progress.

A slow host may need minutes for what takes seconds on a fast one, so only a process without
progress times out.
"""

import os
import subprocess
import threading
import time
from collections.abc import Callable, Iterable, Iterator
from contextlib import contextmanager, suppress
from dataclasses import dataclass
from pathlib import Path
from typing import Any

import psutil

from fleet.errors import DeadlineExceeded

_CONDITION_POLL_SECONDS = 0.05
# An idle server uses less CPU time than this share of the timeout.
_IDLE_SHARE = 0.005
# A server that hangs may still use CPU time for timers, so the whole wait is limited to this many
# timeouts.
_MOST_TIMEOUTS = 30
# Do not check more often, because reading all processes is slow on a slow host.
_LOOK_SECONDS = 1.0
_TRAFFIC_SECONDS = 5.0
# Keep-alives, and the status lines of a program that hangs, stay below this.
_IDLE_BYTES_PER_SECOND = 4096


@dataclass(frozen=True)
class Activity:
    """Signs of progress: a process's CPU seconds, and the total size of the files it writes."""

    cpu: float = 0.0
    written: int = 0

    def has_moved(self, earlier: "Activity", idle: float) -> bool:
        """Whether there is progress since `earlier`: output, or more than `idle` CPU seconds."""
        return self.written != earlier.written or abs(self.cpu - earlier.cpu) > idle


class StallTimeout:
    """A timeout that expires after `timeout` seconds without progress."""

    def __init__(
        self,
        look: Callable[[], Activity],
        *,
        timeout: float,
        clock: Callable[[], float] = time.monotonic,
    ) -> None:
        self.timeout = timeout
        self._look, self._clock = look, clock
        self._began = self._looked = self._moved = clock()
        self._seen = self._signs = look()

    @property
    def cpu(self) -> float:
        """The process's CPU seconds at the last check."""
        return self._signs.cpu

    def is_over(self) -> bool:
        """Whether the process has stalled for the timeout, or the overall time limit has passed."""
        now = self._clock()
        if now - self._looked >= min(_LOOK_SECONDS, self.timeout / 4):
            self._looked, self._signs = now, self._look()
            if self._signs.has_moved(self._seen, self.timeout * _IDLE_SHARE):
                self._moved, self._seen = now, self._signs
        is_still = now - self._moved > self.timeout
        return is_still or now - self._began > self.timeout * _MOST_TIMEOUTS


class Traffic:
    """Follows the bytes that a process and its descendants pass through files, pipes and sockets.

    CPU time would not do: Ansible, for one, polls busily while its task hangs.
    """

    def __init__(self, pid: int) -> None:
        self._pid, self._looked = pid, time.monotonic()
        self._bytes = dict[int, int]()

    def is_flowing(self) -> bool:
        """Whether they have moved more data since the last call than idle programs do."""
        before, self._bytes = self._bytes, {}
        with suppress(psutil.Error):
            process = psutil.Process(self._pid)
            for each in (process, *process.children(recursive=True)):
                with suppress(psutil.Error):
                    counted = each.io_counters()
                    read = 0 if each.pid == os.getpid() else counted.read_chars  # we read /proc
                    self._bytes[each.pid] = read + counted.write_chars
        now = time.monotonic()
        idle, self._looked = _IDLE_BYTES_PER_SECOND * (now - self._looked), now
        return sum(count - before.get(pid, 0) for pid, count in self._bytes.items()) > idle


@contextmanager
def killed_when_stalled(process: "subprocess.Popen[Any]", seconds: float) -> Iterator[None]:
    """During the block, kill the process once it and its children move no data for `seconds`."""
    done, traffic = threading.Event(), Traffic(process.pid)

    def watch() -> None:
        moved_at = time.monotonic()
        while not done.wait(min(_TRAFFIC_SECONDS, seconds / 4)):
            if traffic.is_flowing():
                moved_at = time.monotonic()
            elif time.monotonic() - moved_at > seconds:
                process.kill()

    threading.Thread(target=watch, name="stall-timeout", daemon=True).start()
    try:
        yield
    finally:
        done.set()


def activity_of(pid: int | None, files: Iterable[Path] = ()) -> Activity:
    """Measure the CPU time of a process and its children, and the size of their files."""
    return Activity(cpu=_cpu_seconds(pid) if pid else 0.0, written=sum(map(_size, files)))


def _cpu_seconds(pid: int) -> float:
    try:
        process = psutil.Process(pid)
        family = [process, *process.children(recursive=True)]
    except psutil.Error:
        return 0.0
    return sum(map(_own_seconds, family))


def _own_seconds(process: psutil.Process) -> float:
    """The CPU seconds of a process and its ended children."""
    try:
        return sum(process.cpu_times()[:4])
    except psutil.Error:
        return 0.0


def _size(file: Path) -> int:
    try:
        return file.stat().st_size
    except OSError:
        return 0


def wait_until(
    condition: Callable[[], bool],
    *,
    what: str,
    timeout: float,
    look: Callable[[], Activity] = Activity,
) -> None:
    """Poll until `condition` holds; the timeout restarts whenever `look` shows progress.

    Raises DeadlineExceeded, naming `what`.
    """
    patience = StallTimeout(look, timeout=timeout)
    while not condition():
        if patience.is_over():
            raise DeadlineExceeded(f"Waited {timeout:.0f} s for {what}.")
        time.sleep(_CONDITION_POLL_SECONDS)
