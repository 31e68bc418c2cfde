"""Measure the progress of processes, so that only one that has stalled times out."""

import os
import subprocess
import threading
import time
from collections.abc import Iterable, Iterator
from contextlib import contextmanager, suppress
from pathlib import Path
from typing import Any

import psutil

from standalone.base.polling import Activity

_TRAFFIC_SECONDS = 5.0
# Keep-alives, and the status lines of a program that hangs, stay below this.
_IDLE_BYTES_PER_SECOND = 4096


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
def killed_when_stalled(process: subprocess.Popen[Any], seconds: float) -> Iterator[None]:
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
