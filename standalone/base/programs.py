"""Run a program of this host, and wait for it. An event loop uses `run_child` instead."""

import os
import signal
import subprocess
from collections.abc import Iterator, Sequence
from contextlib import contextmanager, suppress
from pathlib import Path
from typing import Any

from standalone.base.errors import SetupFailed
from standalone.base.failure_output import cause_in

Command = Sequence[str | Path]

_LONGEST_REASON = 500


def captured(
    command: Command, *, check: bool = False, text: bool = True, **options: Any
) -> subprocess.CompletedProcess[Any]:
    """Run a command and keep what it prints. It reads `input` or nothing, never the terminal.

    Input and output are text, or bytes with `text=False`. `options` go to `subprocess.run`.
    """
    if options.get("input") is None:
        options.setdefault("stdin", subprocess.DEVNULL)
    if text:
        options.setdefault("encoding", "utf-8")
        options.setdefault("errors", "replace")
    return subprocess.run(command, capture_output=True, check=check, **options)


def run_checked(command: Command, failure: str, *, remedy: str = "", **options: Any) -> str:
    """Return a command's output, or raise SetupFailed with `failure` and the printed cause."""
    done = captured(command, **options)
    if done.returncode != 0:
        reason = cause_in(done.stderr or done.stdout, _LONGEST_REASON)
        raise SetupFailed(f"{failure}: {reason}", remedy=remedy)
    return done.stdout


def output_or_nothing(command: Command, timeout: float = 30) -> str:
    """Return a command's output; empty if the program is missing or times out."""
    try:
        return captured(command, timeout=timeout).stdout
    except (OSError, subprocess.TimeoutExpired):
        return ""


@contextmanager
def in_session(
    command: Command, *, grace: float = 0, **options: Any
) -> Iterator["subprocess.Popen[Any]"]:
    """Start a long command in a session of its own, which is ended if the block raises."""
    process = subprocess.Popen(command, stdin=subprocess.DEVNULL, start_new_session=True, **options)
    try:
        yield process
    except BaseException:
        end_session(process, grace)
        raise


def end_session(leader: "subprocess.Popen[Any]", grace: float) -> None:
    """Kill a process and all of its session. With `grace` seconds, SIGTERM comes first."""
    if grace and leader.poll() is None:
        _signal(leader.pid, signal.SIGTERM)
        with suppress(subprocess.TimeoutExpired):
            leader.wait(grace)
    # Even if the leader has ended, others of its group may still be running.
    _signal(leader.pid, signal.SIGKILL)
    # Ninja, for one, gives each of its children a group of its own.
    for pid in map(int, filter(str.isdecimal, os.listdir("/proc"))):
        with suppress(OSError):  # it has ended meanwhile
            if os.getsid(pid) == leader.pid:
                _signal(os.getpgid(pid), signal.SIGKILL)
    leader.wait()


def _signal(group: int, number: signal.Signals) -> None:
    with suppress(ProcessLookupError, PermissionError):
        os.killpg(group, number)
