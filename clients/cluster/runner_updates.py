"""Replace the runner and the mDNS announcer on members, over SSH.

Running applications use the new runner from their next start, but closed ones get its firewall rule
at once.
"""

import asyncio
import shlex
from collections.abc import Callable, Sequence

from clients.cluster import connection
from clients.ssh import client as ssh
from clients.ssh import fencing
from fleet.applications import bundle, runners
from fleet.applications.job import RUNNER
from fleet.base.messages import localized
from fleet.home.settings import Settings
from fleet.machines.operations.power import is_asleep
from fleet.machines.records import Machine
from fleet.machines.ssh_options import known_hosts_path, unreachable, write_known_hosts
from standalone.base.errors import ConfigurationFailed, MusterError, SetupFailed, Unreachable
from standalone.base.failure_output import cause_in

_SECONDS = 60.0
# The shell runs nothing until it has read the closing parenthesis, so a lost connection is safe.
# The first installation is the role's, because the file is the proof that the role has run.
_INSTALL = """(
set -e
[ -e {folder}/__main__.py ] || exit 0
cd {folder}
exec 9<.
flock 9
program={program}
umask 022
replace() (printf %s "$program" | cat >.new && sync .new && mv .new __main__.py && sync .)
if ! printf %s "$program" | cmp -s - __main__.py && ! why=$(replace 2>&1); then
    echo "outdated: $why"
    exit
fi
find . -mindepth 1 ! -name __main__.py ! -name '.ansible*' -delete
)"""
# After SIGKILL, unlike after a stop, the names stay in the clients' caches. The mark makes up for
# a restart that an interruption has prevented.
_ANNOUNCER = """(
set -e
cd {root}
umask 022
mark=run/muster-job-names.outdated
replace() {{
    if [ -e "$1" ] && ! printf %s "$2" | cmp -s - "$1"; then
        printf %s "$2" >"$1.$$"
        sync "$1.$$"
        touch $mark
        mv "$1.$$" "$1"
    fi
}}
{replacements}
[ -e $mark ] || exit 0
systemctl daemon-reload
if systemctl --quiet is-active muster-job-names; then
    systemctl kill --kill-whom=main --signal=KILL muster-job-names || true
    systemctl restart muster-job-names
fi
rm -f $mark
)"""
# The status stays that of the installation. A task that fails here sets its rule at its next start.
_PROTECT = " && {{ echo {{}} | {runner} protect >/dev/null 2>&1 || true; }}"


def install_script(folder: str, program: str) -> bytes:
    """The shell script that leaves `program` as the only file in `folder`. Pure."""
    return _INSTALL.format(folder=shlex.quote(folder), program=shlex.quote(program)).encode()


def announcer_script(root: str = "/") -> bytes:
    """The shell script that updates an installed announcer, and restarts it if it has changed."""
    calls = (shlex.join(["replace", *each]) for each in runners.announcer().items())
    return _ANNOUNCER.format(root=shlex.quote(root), replacements="\n".join(calls)).encode()


def update(settings: Settings, machines: Sequence[Machine]) -> dict[str, MusterError]:
    """Update those machines that have an application. Returns why some are outdated, by name."""

    async def install_all() -> list[MusterError | None]:
        return await asyncio.gather(*(_install(settings, each) for each in holders))

    if not (holders := runners.holders(settings, machines)):
        return {}
    fencing.confirm(settings, holders)
    errors = zip(holders, asyncio.run(install_all()), strict=True)
    return {machine.name: error for machine, error in errors if error}


def catch_up(settings: Settings, machines: Sequence[Machine], warn: Callable[[str], None]) -> None:
    """Before a flow works on machines. It goes on after a failure, since it may be the repair."""
    on = [each for each in machines if each.health.status not in {"off", "offline"}]
    try:
        errors = update(settings, [each for each in on if not runners.is_current(settings, each)])
    except (SetupFailed, OSError) as error:  # a damaged record, or a full disk here
        warn(str(error))
        return
    for name, error in errors.items():
        warn(str(failure(name, error)))


def require(settings: Settings, fleet: Sequence[Machine], job: str) -> None:
    """Raise MusterError if this job is an application that could start on an outdated runner."""
    holders = runners.holders(settings, fleet, job)
    for name, error in update(settings, holders).items():
        if not (isinstance(error, Unreachable) and all(map(is_asleep, holders))):
            raise failure(name, error)
        publish(settings, fleet)  # the waiting job wakes the machine


def publish(settings: Settings, fleet: Sequence[Machine]) -> None:
    """Keep Nomad from starting on the members that have missed the update, and on no others."""
    asyncio.run(connection.publish_blocked_volumes(settings, fleet))


def failure(machine: str, error: MusterError) -> MusterError:
    reason = f"{error.detail.rstrip('.')}."
    return localized(ConfigurationFailed, "job-runner-outdated", machine=machine, reason=reason)


async def _install(settings: Settings, machine: Machine) -> MusterError | None:
    if not known_hosts_path(settings, machine).exists():  # after a restore
        write_known_hosts(settings, machine)
    # The exit status is the last script's, so an old announcer never blocks an application.
    script = b"\n".join([announcer_script(), install_script(RUNNER[-1], bundle.program())])
    script += _PROTECT.format(runner=shlex.join(RUNNER)).encode()
    try:
        output = await asyncio.wait_for(ssh.run(settings, machine, "sh", script), _SECONDS)
    except (MusterError, TimeoutError) as error:
        if runners.is_current(settings, machine):  # a failed login is no reason to block it
            return None
        runners.record(settings, machine, is_installed=False)
        return error if isinstance(error, MusterError) else unreachable(machine, "it took too long")
    _, is_outdated, why = ssh.error_output(output).partition("outdated:")
    runners.record(settings, machine, is_installed=not is_outdated)
    return ConfigurationFailed(cause_in(why)) if is_outdated else None
