"""Install, remove and upgrade a machine's Debian packages."""

from collections.abc import Sequence

from fleet.errors import InvalidRequest
from fleet.operations import apt
from tasks.machines.shell import Shell

_PLAN_SECONDS = 300.0


def install(shell: Shell, packages: Sequence[str]) -> int:
    """Install packages; returns how many were installed or upgraded, dependencies included."""
    return apt.changes_in(_apt(shell, apt.install(*packages)))


def remove(shell: Shell, packages: Sequence[str]) -> tuple[str, ...]:
    """Remove packages and their dependants; returns all that were removed.

    Raises InvalidRequest if Muster needs one of those packages.
    """
    installed = [
        name for name in packages if apt.version_in(shell.run(apt.installed_version(name)).stdout)
    ]
    if not installed:
        return ()
    plan = shell.run(apt.planned_removal(*installed), seconds=_PLAN_SECONDS)
    removals = apt.removals_in(plan.stdout)
    if needed := ", ".join(sorted(apt.NEEDED.intersection({*installed, *removals}))):
        raise InvalidRequest(
            f"This would remove {needed}, which Muster needs to manage {shell.machine.name}.",
            remedy="If you are sure, remove the package manually.",
        )
    if plan.exit_code or plan.cut:
        raise apt.error_in(plan.stderr or "The list of removals is too long to check")
    _apt(shell, apt.remove(*installed))
    return removals


def refresh(shell: Shell) -> int:
    """Fetch the package lists; returns the number of pending updates."""
    return apt.changes_in(_apt(shell, apt.refresh()))


def upgrade(shell: Shell) -> int:
    """Install all updates, new kernels included; returns their number."""
    return apt.changes_in(_apt(shell, apt.upgrade()))


def is_reboot_required(shell: Shell) -> bool:
    return shell.run(["test", "-e", apt.REBOOT_REQUIRED]).exit_code == 0


def _apt(shell: Shell, command: list[str]) -> str:
    done = shell.run(command, seconds=shell.settings.run_timeout)
    if done.exit_code:
        raise apt.error_in(f"{done.stdout}\n{done.stderr}")
    return done.stdout
