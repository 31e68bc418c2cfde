"""Make a control node work again after a restore has replaced its home and databases.

Every step looks at the present state first, so the whole can be repeated after an interruption.
"""

import asyncio
import os
import socket
import time
from collections.abc import Callable, Mapping, Sequence
from contextlib import closing, suppress
from dataclasses import dataclass
from datetime import UTC, datetime
from pathlib import Path
from tempfile import TemporaryDirectory

from clients.cluster.connection import on_nomad
from clients.cluster.nomad import Nomad
from clients.cluster.nomad_jobs import Jobs
from clients.cluster.nomad_responses import ALIVE
from clients.cluster.workload import on_jobs
from fleet.backups import contents, recovery, repository, status
from fleet.cluster import credentials, servers
from fleet.cluster.jobs.names import AGENT_JOB
from fleet.health.stored import watches
from fleet.home import control_node
from fleet.home.privileges import as_root
from fleet.home.settings import Settings
from fleet.machines.ansible.inventory_groups import with_inventory_groups
from fleet.machines.own_computer import own_machine, own_member
from fleet.machines.records import Machine, Provisioning
from fleet.machines.registry import machines, provisionings, tokens
from fleet.machines.registry.database import Registry, open_registry
from fleet.machines.ssh_logins import login
from fleet.machines.states import MachineState
from standalone.base.errors import BackupFailed, MusterError
from standalone.base.failure_output import cause_in
from standalone.base.polling import wait_until
from standalone.base.programs import captured
from tasks.backups import identity, second, setup, work
from tasks.backups.fetch import InRepository
from tasks.backups.kit import forget_copies
from tasks.backups.plan import check_fit
from tasks.backups.restore import Restored, Source
from tasks.backups.restore_volumes import restore_missing
from tasks.home.control_node import membership, units
from tasks.machines import ssh

_MONITOR_SECONDS = 60.0
# A job that was retried counts as recovered after a minute.
_JOBS_SECONDS = 120.0
_JOBS_POLL_SECONDS = 3.0


@dataclass(frozen=True)
class FirstBoot:
    """How a machine calls home. `config` is missing with `bootstrap_agent_joins: false`."""

    script: Callable[[Settings], str]
    operator_keys: Callable[[Settings], Sequence[str]]
    config: Path
    unit: str


@dataclass(frozen=True)
class Frontend:
    """What the command line provides. `run` takes a flow's name, and `follow` a run's id.

    Both show the log until the run ends, and raise MusterError if it fails.
    """

    step: work.Steps
    tell: Callable[[str], None]
    run: Callable[[str, Mapping[str, object]], None]
    follow: Callable[[str], None]
    first_boot: FirstBoot


def restore_site(
    settings: Settings, source: Source, step: work.Steps, run_installer: Callable[[Path], int]
) -> None:
    """Have the installer add the site, settings and ports of another Muster's backup.

    Muster is on standby afterwards, and the settings must be read again. Raises BackupFailed.
    """
    is_own = source.backup.home_id == status.read(settings.home).home_id
    if is_own or not (isinstance(source, InRepository) and control_node.has_installer()):
        return
    # Root's Ansible runs these files, so they must not pass through the service user's home.
    with as_root(), TemporaryDirectory(prefix="muster-restore-", dir="/var/tmp") as private:
        (folder := Path(private, "backup")).mkdir()
        check_fit(settings, source.unpack(folder, step))
        membership.check_cluster_fits(folder)
        if run_installer(folder):
            raise BackupFailed(
                "The backup's site and settings could not be applied. The home is unchanged.",
                remedy="Fix the cause above, and repeat `muster backup restore KIT`. To restore "
                "without them, add --keep-site.",
            )


def finish(settings: Settings, done: Restored, frontend: Frontend) -> Restored:
    """Bring back the control node's identity, its services and its cluster.

    The caller holds the backup lock. Raises BackupFailed.
    """
    try:
        done = _finish(settings, done, frontend)
    except MusterError as error:
        raise BackupFailed(
            f"The home and the databases are restored, but the rest is unfinished. {error.detail}",
            remedy=f"{error.remedy or 'Fix the cause.'}\n  Then finish the restore: "
            "muster backup restore. To begin again with another backup, add --backup ID.",
        ) from error
    is_new_disk = recovery.is_open(settings, "volumes")
    status.record(settings.home, "backup", None)  # one that was refused meanwhile
    recovery.end(settings)
    if is_new_disk:
        _renew_second_repository(settings, frontend)
    return done.model_copy(update={"is_new_disk": is_new_disk})


def _renew_second_repository(settings: Settings, frontend: Frontend) -> None:
    """In a fleet of two it was on the disk that died. A failure does not undo the restore."""
    if not repository.is_configured(settings):
        return
    try:
        own = own_machine(fleet_of(settings))
        lost = repository.repository_of(settings).second
        if not (own and lost and lost.sftp and repository.is_on(lost, own)):
            return
        forget_copies(settings)
        with frontend.step("create the second backup repository again"):
            frontend.run("run-playbook", {"limit": own.name, "playbook": setup.PLAYBOOK})
            setup.adopt_second(settings, lost)
        if copied := second.copy(settings, frontend.step):
            frontend.tell(copied.text)
    except MusterError as error:
        status.record(settings.home, "copy", error.detail)
        frontend.tell(f"{error.detail} Run: muster backup setup --second --on MACHINE")


def _finish(settings: Settings, done: Restored, frontend: Frontend) -> Restored:
    down: tuple[str, ...] = ()
    volumes: tuple[str, ...] = ()
    step, first_boot = frontend.step, frontend.first_boot
    fleet = fleet_of(settings)
    own = own_machine(fleet)
    is_from_elsewhere = not (
        done.plan.manifest.is_partial or done.plan.backup.host == socket.gethostname()
    )
    with step("start Muster"):
        membership.restore_identity(settings, done, fleet)
        must_enrol = (
            not membership.is_configured(settings, own) if own else first_boot.config.exists()
        )
        # Before it accepts the restored key: until then `cluster recover` counts it as lost.
        leaderless = membership.without_leader(settings, fleet, own) if must_enrol else []
        here = _open_to_itself(settings, own, first_boot) if own and not leaderless else None
        units.start(settings)
    if leaderless:
        raise BackupFailed(
            f"The cluster's servers {', '.join(leaderless)} have no leader.",
            remedy="Switch them on. If some are lost: muster cluster recover. If all are lost, "
            "retire them: muster machine retire NAME",
        )
    if here and recovery.is_open(settings, "volumes") and repository.is_configured(settings):
        with step("restore its jobs' volumes"):
            volumes = tuple(each.name for each in restore_missing(settings, here))
    if must_enrol:
        with step("configure the control node as one of its machines"):
            frontend.follow(_enrol(settings, own, first_boot))
    if recovery.lost_server(settings, fleet_of(settings)):
        with step("rebuild the cluster"):
            frontend.run("recover-cluster", {})
    if credentials.is_formed(settings):
        if member := own_member(servers.members(fleet_of(settings))):
            if not must_enrol and is_from_elsewhere:
                with step("offer Muster's folders to the agent's job"):
                    play = {"limit": member.name, "playbook": "cluster.yaml", "tags": ["nomad"]}
                    frontend.run("run-playbook", play)
            with step("run the agent on the cluster"):
                _wait_for_agents_job(settings)
                frontend.run("bootstrap-agent", {})
        with step("check the cluster"):
            frontend.run("check-cluster", {})
            down = _wait_for_jobs(settings, frontend.tell)
    with step("check the machines' health"):
        _wait_for_monitor(settings)
    return done.model_copy(update={"down": down, "volumes": volumes})


def _open_to_itself(settings: Settings, own: Machine, first_boot: FirstBoot) -> Machine:
    """Let Muster log in to this computer before its call home; return the machine as it is now."""
    address = own.address if own.address in control_node.addresses() else "127.0.0.1"
    here = own.model_copy(update={"address": address, "ssh_host_keys": identity.host_keys()})
    ssh.pin_host_keys(settings, here)
    keys, user = first_boot.operator_keys(settings), login(settings, here).user
    with as_root():
        identity.authorize(user, keys)
    return here


def _enrol(settings: Settings, own: Machine | None, first_boot: FirstBoot) -> str:
    """Call home with a new token, to update address, hardware and host keys. Returns the run."""
    now = datetime.now(UTC)
    with _registry(settings) as opened:
        with opened.write() as session:
            machine = own or machines.add(session, socket.gethostname(), now=now)
            token = tokens.mint(session, machine, now=now, life=settings.token_life)
        _install(first_boot.script(settings), token)

        def started() -> Provisioning | None:
            time.sleep(1)
            with opened.read() as session:
                called = tokens.token_row(session, token).ssh_host_keys is not None
                found = (
                    provisionings.listing(session, machine=machine.id, limit=1) if called else ()
                )
            return next((each for each in found if each.flow_run_id), None)

        what = f"{machine.name} to call home; see `journalctl -u {first_boot.unit}`"
        wait_until(lambda: started() is not None, what=what, timeout=settings.start_timeout)
        return str(found.flow_run_id) if (found := started()) else ""


def _registry(settings: Settings) -> closing[Registry]:
    contents.refuse_unfinished_restore(settings)
    return closing(open_registry(settings.registry_url))


def fleet_of(settings: Settings) -> list[Machine]:
    with _registry(settings) as opened, opened.read() as session:
        found = machines.listing(session)
    return with_inventory_groups(settings, found)


def _install(script: str, token: str) -> None:
    with as_root():
        done = captured(["sh"], input=script, env=os.environ | {"MUSTER_TOKEN": token})
    if done.returncode:
        raise BackupFailed(f"The control node cannot enrol itself: {cause_in(done.stderr)}")


def _wait_for_agents_job(settings: Settings) -> None:
    """Let Nomad finish restarting the job: a new version needs the port of every older one."""
    members = servers.members(fleet_of(settings))

    def is_settled(nomad: Nomad) -> bool:
        time.sleep(1)
        with nomad.errors():
            found = nomad.api.job.get_allocations(AGENT_JOB)
        states = {(each["ClientStatus"], each["DesiredStatus"]) for each in found}
        return all(
            state not in ALIVE or (state, wish) == ("running", "run") for state, wish in states
        )

    with suppress(MusterError):  # the flow that follows reports what is wrong
        wait_until(
            lambda: asyncio.run(on_nomad(settings, members, is_settled)),
            what="the agent's job",
            timeout=settings.start_timeout,
        )


def _wait_for_jobs(settings: Settings, tell: Callable[[str], None]) -> tuple[str, ...]:
    """Wait until neither Nomad nor the monitor has a job that is down; return those that remain."""
    deadline = time.monotonic() + _JOBS_SECONDS
    with _registry(settings) as opened:
        while True:
            with opened.read() as session:
                found = [each for watch in watches.listing(session) for each in watch.findings]
            reported = {each.subject for each in found if each.kind in {"job_down", "model_down"}}
            try:
                listed = on_jobs(settings, fleet_of(settings), Jobs.listing)
                down = {job.name for job in listed if job.is_down}
            except MusterError:  # Nomad is busy, or the cluster has none
                down = reported
            if not (down or reported):
                return ()
            if time.monotonic() > deadline:
                tell(f"Still down: {', '.join(sorted(down | reported))}. See: muster status")
                return tuple(sorted(down))
            time.sleep(_JOBS_POLL_SECONDS)


def _wait_for_monitor(settings: Settings) -> None:
    """Wait for a first check of each machine. The report names those that have none."""
    deadline = time.monotonic() + _MONITOR_SECONDS
    while settings.health_every and time.monotonic() < deadline:
        ready = [m for m in fleet_of(settings) if m.state is MachineState.READY]
        if all(machine.health.status != "unknown" for machine in ready):
            return
        time.sleep(1)
