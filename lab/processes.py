"""Recognise processes reliably, even after the program that started them has ended.

The kernel reuses pids, but never the combination of pid, start time and boot id.
"""

import os
import signal
import time
from collections.abc import Callable, Iterable
from dataclasses import dataclass
from pathlib import Path

import psutil

from fleet.errors import DeadlineExceeded
from fleet.host.stall_timeout import Activity, StallTimeout
from fleet.models import Frozen

_BOOT_ID = Path("/proc/sys/kernel/random/boot_id")
_STAT_START_TIME = 19  # field 22 of /proc/<pid>/stat, counted behind the command's name
_POLL = 0.05


class ProcessMark(Frozen):
    """Identifies a process; `started` is in clock ticks since the host's boot."""

    pid: int
    started: int
    boot_id: str


@dataclass(frozen=True)
class ProcessStat:
    """A process in the kernel's view: state letter, and start time in clock ticks."""

    state: str
    started: int


def parse_stat(text: str) -> ProcessStat:
    """Parse `/proc/<pid>/stat`; the command name in it may contain spaces and brackets."""
    fields = text.rpartition(")")[2].split()
    return ProcessStat(state=fields[0], started=int(fields[_STAT_START_TIME]))


def mark_process(pid: int) -> ProcessMark | None:
    """Return the unique identity of the live process with this pid, or None."""
    stat = _read_stat(pid)
    if stat is None or stat.state in "ZX":
        return None
    return ProcessMark(pid=pid, started=stat.started, boot_id=_BOOT_ID.read_text().strip())


def is_alive(mark: ProcessMark) -> bool:
    """Whether exactly this process is still running; a zombie is not."""
    return mark_process(mark.pid) == mark


def send_signal(mark: ProcessMark, number: int) -> None:
    """Signal this process if it is still running."""
    if is_alive(mark):
        try:
            os.kill(mark.pid, number)
        except ProcessLookupError:
            return


def children_of(mark: ProcessMark) -> tuple[ProcessMark, ...]:
    """The live direct children of a live process."""
    if not is_alive(mark):
        return ()
    try:
        children = psutil.Process(mark.pid).children()
    except psutil.NoSuchProcess:
        return ()
    return tuple(child for child in (mark_process(found.pid) for found in children) if child)


def executable(mark: ProcessMark) -> str:
    """The file name of a process's program; empty if the process has ended."""
    try:
        return Path(psutil.Process(mark.pid).exe()).name if is_alive(mark) else ""
    except psutil.Error:
        return ""


def kill_and_wait(marks: Iterable[ProcessMark], *, what: str, timeout: float = 10.0) -> None:
    """Kill these processes and wait until all have ended. Raises DeadlineExceeded."""
    wanted = tuple(marks)
    for mark in wanted:
        send_signal(mark, signal.SIGKILL)
    wait_until(
        lambda: not any(is_alive(mark) for mark in wanted), what=f"{what} to end", timeout=timeout
    )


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
        time.sleep(_POLL)


def _read_stat(pid: int) -> ProcessStat | None:
    try:
        return parse_stat(Path(f"/proc/{pid}/stat").read_text())
    except (FileNotFoundError, ProcessLookupError):
        return None
