"""Reboot and power off a machine, and restart its services, through systemd."""

import re
from typing import Literal

from fleet.errors import InvalidRequest, Unreachable
from tasks.machines.shell import Shell

_POWER_SERVICES = re.compile(
    r"systemd-(poweroff|reboot|soft-reboot|halt|kexec|exit|suspend|hibernate|hybrid-sleep)"
)
_RESTART_SECONDS = 300.0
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
    return True


def has_booted(shell: Shell) -> bool:
    """Whether systemd has finished starting up. Raises Unreachable."""
    return shell.run(["systemctl", "is-system-running"]).stdout.strip() in {"running", "degraded"}


def has_logins(shell: Shell) -> bool:
    """Whether somebody has a terminal or a desktop session right now."""
    return bool(shell.output(["sh", "-c", _LOGINS]))


def shut_down(shell: Shell, action: Literal["reboot", "poweroff"], *, delay: int = 2) -> None:
    """Schedule a reboot or power-off in `delay` seconds, so that SSH can disconnect first."""
    timer = [f"--on-active={delay}s", "--timer-property=AccuracySec=100ms"]
    shell.output(["systemd-run", "--quiet", "--collect", *timer, "systemctl", action])


def restart(shell: Shell, service: str) -> None:
    """Restart a service. Raises ConfigurationFailed if it is unknown or fails to start."""
    # Always a service: restarting reboot.target would bypass the drain and the quorum check.
    unit = f"{service.removesuffix('.service')}.service"
    if _POWER_SERVICES.match(unit):
        raise InvalidRequest(
            f"{unit} would take the machine down.", remedy="Use muster reboot or muster power-off."
        )
    shell.output(["systemctl", "restart", "--", unit], seconds=_RESTART_SECONDS)
