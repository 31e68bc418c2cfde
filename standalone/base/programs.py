"""Run a program of this host to its end."""

import subprocess
from collections.abc import Sequence
from pathlib import Path
from typing import Any

from standalone.base.errors import SetupFailed
from standalone.base.failure_output import cause_in

_LONGEST_REASON = 500


def captured(
    command: Sequence[str | Path], *, check: bool = False, **options: Any
) -> subprocess.CompletedProcess[str]:
    """Run a command and keep what it prints. It reads `input` or nothing, never the terminal."""
    if "input" not in options:
        options["stdin"] = subprocess.DEVNULL
    return subprocess.run(
        command, capture_output=True, encoding="utf-8", errors="replace", check=check, **options
    )


def run_checked(command: Sequence[str], failure: str, *, remedy: str = "", **options: Any) -> str:
    """Return a command's output; `options` go to `subprocess.run`.

    If it fails, raises SetupFailed with `failure` and the cause that it printed.
    """
    done = subprocess.run(command, capture_output=True, text=True, check=False, **options)
    if done.returncode != 0:
        reason = cause_in(done.stderr or done.stdout, _LONGEST_REASON)
        raise SetupFailed(f"{failure}: {reason}", remedy=remedy)
    return done.stdout


def output_or_nothing(command: Sequence[str], timeout: float = 30) -> str:
    """Return a command's output; empty if the program is missing or times out."""
    try:
        done = subprocess.run(command, capture_output=True, text=True, check=False, timeout=timeout)
    except (OSError, subprocess.TimeoutExpired):
        return ""
    return done.stdout
