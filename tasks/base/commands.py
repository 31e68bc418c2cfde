"""Run long commands: read their output line by line, enforce a deadline, leave no orphans."""

import os
import subprocess
import threading
from collections.abc import Callable, Mapping, Sequence

from standalone.base import progress
from standalone.base.errors import DeadlineExceeded
from standalone.base.programs import end_session, in_session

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
    late = threading.Event()
    with in_session(
        command,
        grace=_GRACE_SECONDS,
        stdout=subprocess.PIPE,
        stderr=subprocess.STDOUT,
        env={**environment(), **(variables or {})},
        text=True,
        errors="replace",
        pass_fds=tuple(keep_open),
    ) as process:
        timer = threading.Timer(timeout, lambda: (late.set(), end_session(process, _GRACE_SECONDS)))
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
        end_session(process, _GRACE_SECONDS)  # what it has left behind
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
