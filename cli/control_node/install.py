"""The installer's output, and the new control node's commands on this terminal."""

import subprocess
import sys
from functools import partial
from pathlib import Path

from cli.control_node.handover import node_environment
from fleet.home.control_node import has_agent
from runtime.claim import holder
from runtime.packages import ensure_packages
from runtime.terminal.progress import Reporter
from runtime.terminal.steps import steps_of
from standalone.base.product import COMMAND
from standalone.base.programs import run_checked
from tasks.home.control_node.install import Frontend

_MUSTER = str(COMMAND)


def frontend(reporter: Reporter) -> Frontend:
    return Frontend(
        step=steps_of(reporter),
        say=reporter.say,
        warn=lambda text: reporter.say(f"! {text}", "yellow"),
        ensure_packages=partial(ensure_packages, reporter=reporter),
        up_pid=lambda settings: found.pid if (found := holder(settings)) else None,
    )


def apply_site(backup: Path) -> int:
    """Run the installer with an unpacked backup's site, and return its exit code."""
    command = [_MUSTER, "control-node", "install", f"--site-from={backup}"]
    return subprocess.call(command, env=node_environment(), stdout=sys.stderr)


def restore(kit: Path) -> int:
    """Run the new control node's `backup restore` on this terminal, and return its exit code."""
    return _run_shown("backup", "restore", str(kit), "--yes")


def _run_shown(*arguments: str) -> int:
    sys.stdout.flush()
    return subprocess.call([_MUSTER, *arguments], env=node_environment(), stdout=sys.stdout)


def build_boot_files(*, accept_unsigned: bool) -> bool:
    """Build them on this terminal, where the build may ask its question. True if it worked."""
    return not _run_shown("assets", "build", *(["--accept-unsigned"] if accept_unsigned else []))


def sign_in_lines() -> list[str]:
    """The control node's sign-in link; nothing if it has no agent. Raises SetupFailed."""
    if not has_agent():
        return []
    return run_checked(
        [_MUSTER, "sign-in"],
        "The control node is installed, but gave no sign-in link",
        remedy="Try again: sudo muster sign-in",
        env=node_environment(),
        timeout=300,
    ).splitlines()
