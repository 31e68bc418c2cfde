"""Run long commands: read their output line by line, enforce a deadline, leave no orphans."""

import os
import signal
import subprocess
import threading
from collections.abc import Callable, Mapping, Sequence
from contextlib import suppress

from fleet.base.processes import marked
from standalone.base import progress
from standalone.base.errors import DeadlineExceeded

_GRACE_SECONDS = 3.0


_SETTINGS = ("MUSTER_", "PREFECT_")
_MARKS = "MUSTER_MARK_"


def environment() -> dict[str, str]:
    """Return this process's environment without Muster's settings, which include secrets.

    The variables that tag Muster's processes are kept.
    """
    return {
        name: value
        for name, value in os.environ.items()
        if name.startswith(_MARKS) or not name.startswith(_SETTINGS)
    }


def follow(
    command: Sequence[str],
    *,
    what: str,
    timeout: float,
    on_line: Callable[[str], None],
    variables: Mapping[str, str] | None = None,
    keep_open: Sequence[int] = (),
) -> int:
    """Run a command and call `on_line` for each line of its output. Returns its exit status.

    The command has a session of its own, which is killed if this function raises, for example
    in `on_line` or a signal handler. The command gets `environment()` with `variables`, and
    inherits the descriptors in `keep_open`. Raises DeadlineExceeded, naming `what`, after `timeout`
    seconds.
    """
    process = subprocess.Popen(
        command,
        stdin=subprocess.DEVNULL,
        stdout=subprocess.PIPE,
        stderr=subprocess.STDOUT,
        env={**environment(), **(variables or {})},
        text=True,
        errors="replace",
        start_new_session=True,
        pass_fds=tuple(keep_open),
    )
    late = threading.Event()
    timer = threading.Timer(timeout, lambda: (late.set(), end_session(process)))
    timer.daemon = True
    timer.start()
    try:
        assert process.stdout is not None  # noqa: S101  # PIPE was asked for
        with process.stdout as lines:
            for line in lines:
                progress.report()
                on_line(line.rstrip("\n"))
        status = process.wait()
    finally:
        timer.cancel()
        end_session(process)
    if late.is_set():
        raise DeadlineExceeded(f"{what} took longer than {timeout:.0f} s and was stopped.")
    return status


def output_of(
    command: Sequence[str], *, what: str, timeout: float, **variables: str
) -> tuple[int, list[str]]:
    """Like `follow`, but returns the exit status and all lines."""
    lines: list[str] = []
    status = follow(command, what=what, timeout=timeout, on_line=lines.append, variables=variables)
    return status, lines


def end_session(process: subprocess.Popen[str], *, grace: float = _GRACE_SECONDS) -> None:
    """End a process and its session: SIGTERM first, SIGKILL after `grace` seconds."""
    if process.poll() is None:
        _signal(process.pid, signal.SIGTERM)
        with suppress(subprocess.TimeoutExpired):
            process.wait(grace)
    # Even if the leader has ended, others of its group may still be running.
    _signal(process.pid, signal.SIGKILL)
    # Ninja, for one, gives each of its children a group of its own.
    for group in marked.groups_of_session(process.pid):
        _signal(group, signal.SIGKILL)
    process.wait()


def _signal(group: int, number: signal.Signals) -> None:
    with suppress(ProcessLookupError, PermissionError):
        os.killpg(group, number)
