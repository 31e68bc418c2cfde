"""Recognise processes reliably, even after the program that started them has ended.

The kernel reuses pids, but never the combination of pid, start time and boot id.
"""

import os
import signal
from collections.abc import Iterable
from contextlib import suppress
from pathlib import Path

import psutil

from fleet.base.frozen import Frozen
from standalone.base.errors import DeadlineExceeded, SetupFailed
from standalone.base.polling import wait_until

_BOOT_ID = Path("/proc/sys/kernel/random/boot_id")
_STAT_START_TIME = 19  # field 22 of /proc/<pid>/stat, counted behind the command's name
_KILL_SECONDS = 10.0


class ProcessMark(Frozen):
    """Identifies a process; `started` is in clock ticks since the host's boot."""

    pid: int
    started: int
    boot_id: str


def parse_stat(text: str) -> tuple[str, int]:
    """State letter and start time from `/proc/<pid>/stat`, whose name may contain brackets."""
    fields = text.rpartition(")")[2].split()
    return fields[0], int(fields[_STAT_START_TIME])


def mark_process(pid: int) -> ProcessMark | None:
    """Return the unique identity of the live process with this pid, or None."""
    with suppress(FileNotFoundError, ProcessLookupError):
        state, started = parse_stat(Path(f"/proc/{pid}/stat").read_text())
        if state not in "ZX":
            return ProcessMark(pid=pid, started=started, boot_id=_BOOT_ID.read_text().strip())
    return None


def is_alive(mark: ProcessMark) -> bool:
    """Whether exactly this process is still running; a zombie is not."""
    return mark_process(mark.pid) == mark


def send_signal(mark: ProcessMark, number: int) -> None:
    """Signal this process if it is still running."""
    if is_alive(mark):
        with suppress(ProcessLookupError):
            os.kill(mark.pid, number)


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


def kill_and_wait(marks: Iterable[ProcessMark], *, what: str, grace: float = 0.0) -> None:
    """Kill these processes and wait until all have ended. Raises DeadlineExceeded.

    With `grace`, they first get SIGTERM and that many seconds to end by themselves.
    """
    wanted = tuple(marks)

    def end(number: int, timeout: float) -> None:
        for mark in wanted:
            send_signal(mark, number)
        wait_until(lambda: not any(map(is_alive, wanted)), what=f"{what} to end", timeout=timeout)

    if grace:
        with suppress(DeadlineExceeded):
            end(signal.SIGTERM, grace)
    end(signal.SIGKILL, _KILL_SECONDS)


def start_failed(what: str, *logs: Path, lines: int = 3) -> SetupFailed:
    """The error for a program that did not start, with the last lines of its logs."""
    last = [line for log in logs for line in log.read_text(errors="replace").splitlines()[-lines:]]
    return SetupFailed(
        f"{what} did not start: {' / '.join(last) or 'no output'}",
        remedy=f"The whole output is in {' and '.join(map(str, logs))}.",
    )
