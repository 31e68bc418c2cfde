"""Reboot and power off a machine through systemd."""

import json
from typing import Literal

from clients.ssh.shell import Shell
from fleet.machines.operations.power import is_switched_off
from standalone.base.errors import HostKeysChanged, InvalidRequest, Unreachable
from standalone.base.remote_text import sanitize

_LOGIND = ("org.freedesktop.login1", "/org/freedesktop/login1", "org.freedesktop.login1.Manager")
_INHIBITORS = ("busctl", "--json=short", "call", *_LOGIND, "ListInhibitors")
# Muster's own connections have neither a terminal nor a seat.
_LOGINS = """
find /dev/pts -name '[0-9]*'
for session in $(grep -ls -D skip '^CLASS=user' /run/systemd/sessions/*); do
    grep -E '^(TTY|SEAT|DISPLAY)=' "$session"
done
true
"""


def boot_id(shell: Shell) -> str:
    """An id that changes with every boot. Raises Unreachable."""
    return shell.output(["cat", "/proc/sys/kernel/random/boot_id"])[:36]


def is_on(shell: Shell) -> bool:
    """Whether the machine answers over SSH."""
    try:
        shell.run(["true"], as_root=False)
    except Unreachable:
        return False
    except HostKeysChanged:
        if is_switched_off(shell.machine):  # its lease has gone to another machine
            return False
        raise
    return True


def has_booted(shell: Shell) -> bool:
    """Whether systemd has finished starting up. Raises Unreachable."""
    return shell.run(["systemctl", "is-system-running"]).stdout.strip() in {"running", "degraded"}


def has_logins(shell: Shell) -> bool:
    """Whether somebody has a terminal or a desktop session right now."""
    return bool(shell.output(["sh", "-c", _LOGINS]))


def require_no_inhibitor(shell: Shell) -> None:
    """Raise InvalidRequest if a program, such as apt or a desktop, blocks a shutdown."""
    if blockers := inhibitors_in(shell.run(_INHIBITORS).stdout):  # none without logind
        raise InvalidRequest(
            f"{', '.join(blockers)} blocks the shutdown of {shell.machine.name}.",
            remedy="Retry when that has finished, or add --force.",
        )


def inhibitors_in(output: str) -> list[str]:
    """Who blocks a shutdown and why, from logind's ListInhibitors. Pure."""
    try:
        locks = [map(str, each[:4]) for each in json.loads(output)["data"][0]]
        return [
            sanitize(f"{who} ({why})", 150)
            for what, who, why, mode in locks
            if "shutdown" in what.split(":") and mode == "block"
        ]
    except ValueError, LookupError, TypeError:
        return []


def shut_down(shell: Shell, action: Literal["reboot", "poweroff"], *, delay: int = 2) -> None:
    """Schedule a reboot or power-off in `delay` seconds, so that SSH can disconnect first."""
    timer = [f"--on-active={delay}s", "--timer-property=AccuracySec=100ms"]
    # From systemd 257 on, a lock taken meanwhile would refuse this too, where nobody sees it.
    command = ["systemctl", "--check-inhibitors=no", action]
    shell.output(["systemd-run", "--quiet", "--collect", *timer, *command])
