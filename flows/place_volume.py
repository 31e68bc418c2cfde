"""Put a host volume's files on a machine and let its jobs follow: restore and move."""

import asyncio
from collections.abc import Sequence
from contextlib import AbstractContextManager, ExitStack, nullcontext
from functools import partial
from typing import Annotated

from prefect.logging import get_run_logger
from pydantic import Field

from catalogue.applications.previews.shared_folders import Placing
from clients.backup_search import release_in
from clients.cluster import connection, volume_jobs
from clients.ssh.compose import RELEASE, Runner
from clients.ssh.shell import Shell
from fleet.applications import records, sharing
from fleet.applications.basis import admitted
from fleet.applications.compose import left_out
from fleet.backups import contents, folder_users, volume_status
from fleet.backups.volume_backups import VolumeBackup
from fleet.backups.volume_history import deleted
from fleet.cluster import credentials, servers, volumes
from fleet.home.settings import Settings
from fleet.machines.records import Machine
from flows.run_playbook import MachineName
from flows.runtime.hooks import lifecycle_flow
from flows.runtime.runs import Run, current_run, label_run, machines_held
from flows.runtime.step import logged_as_step, run_step, step
from flows.steps.applications import differences
from flows.steps.cluster import pool_pauses
from flows.steps.cluster.jobs import waiting_step
from flows.steps.cluster.join import PLAYBOOK, play_again
from flows.steps.guarding import check
from standalone.base import locks
from standalone.base.errors import BackupFailed, ConfigurationFailed, MusterError, StillStarting
from tasks.applications import volumes as applications
from tasks.backups import work
from tasks.backups.restore_volumes import Plan, Request, plan, source_of
from tasks.backups.save import save
from tasks.backups.save_volumes import holder_of, store
from tasks.backups.volumes import shared
from tasks.backups.volumes.carry import carry
from tasks.backups.volumes.folder import RemoteFolder
from tasks.backups.volumes.jobs import VolumeJobs
from tasks.backups.volumes.repository import PartlyRestored, VolumeRepository
from tasks.backups.volumes.revival import revive
from tasks.base.retry import Log

VolumeName = Annotated[str, Field(pattern=r"^[A-Za-z0-9][A-Za-z0-9_.-]*$", max_length=200)]


@lifecycle_flow(name="restore-volume", flow_run_name="{name}")
def restore_volume(
    name: VolumeName,
    source: MachineName | None = None,
    to: MachineName | None = None,
    path: str | None = None,
    backup: str | None = None,
    accept: list[str] | None = None,
    only: str | None = None,
    newer_images: bool = False,
    if_missing: bool = False,
    along: list[VolumeName] | None = None,
    basis: str | None = None,
) -> str:
    """Stop the jobs that use a volume, restore it, and start them with the restored files.

    Args:
        name: The volume.
        source: The machine that has it, if several have one of this name.
        to: The machine to restore it on; its own if left out.
        path: Its folder on another machine; the same if left out.
        backup: The id of a backup; the newest if left out.
        accept: The kinds of loss to accept, such as `job`.
        only: One file or folder in the volume; all of it if left out.
        newer_images: Use its tag's present image for an image that the registry has deleted.
        if_missing: Restore `only` just if it is missing. No job stops, and nothing is overwritten.
        along: With `to`, applications that share its folders and are restored there too.
        basis: Leave this out. Muster sets it to the state of the volume that the preview saw.
    """
    request = Request(name=name, source=source, to=to, path=path, backup=backup, only=only)
    request = request.model_copy(update={"along": tuple(along if along and to else ())})
    if only and if_missing:
        return _bring_back(request)
    with _admitted(name, basis):
        return _place(request, accept or (), newer_images=newer_images)


@lifecycle_flow(name="move-volume", flow_run_name="{name}")
def move_volume(
    name: VolumeName,
    to: MachineName,
    source: MachineName | None = None,
    path: str | None = None,
    accept: list[str] | None = None,
    newer_images: bool = False,
    basis: str | None = None,
) -> str:
    """Stop the jobs that use a volume, back it up, and restore it and them on another machine.

    Args:
        name: The volume.
        to: Its new machine.
        source: The machine that has it, if several have one of this name.
        path: Its folder on the new machine; the same if left out.
        accept: The kinds of loss to accept, such as `job`.
        newer_images: Use its tag's present image for an image that the registry has deleted.
        basis: Leave this out. Muster sets it to the state of the volume that the preview saw.
    """
    request = Request(name=name, source=source, to=to, path=path, is_move=True)
    with _admitted(name, basis):
        return _place(request, accept or (), newer_images=newer_images)


def _admitted(name: str, basis: str | None) -> AbstractContextManager[None]:
    run = current_run()
    # A replacement holds the backup lock, for which the holder of this one may be waiting.
    if locks.is_ours(contents.lock_path(run.settings)):
        return nullcontext()
    return admitted(run.settings, name, basis, run.id, get_run_logger().info)


def _bring_back(request: Request) -> str:
    run, log = current_run(), get_run_logger()
    with work.urgently(run.settings):
        fleet = run.records.fleet()
        planned = run_step("plan", lambda: plan(run.settings, fleet, request))
        target = holder_of(planned.after, fleet)
        label_run([target.name])
        if planned.is_missing:
            with machines_held(run, [target], log):
                route = _placing(run.settings, request, planned).route(request.name)
                if damage := _copy(run, planned, route, fleet, log, only_adds=True):
                    raise BackupFailed(damage)
    outcome = "is back" if planned.is_missing else "is there already, and stays as it is"
    log.info("%s %s.", planned.shown, outcome)
    return f"{planned.shown} {outcome}."


def _place(request: Request, accept: Sequence[str], *, newer_images: bool) -> str:
    """Carry out the request. Until a move is recorded, a failure leaves the volume where it was."""
    run, log = current_run(), get_run_logger()
    lock = work.locked if request.is_move else work.urgently
    with lock(run.settings), ExitStack() as held:
        settings, fleet = run.settings, run.records.fleet()
        planned = run_step("plan", lambda: plan(settings, fleet, request))
        plans, volume = (planned, *planned.along), planned.after
        users = [VolumeJobs(settings, fleet, each.before) for each in plans]
        target, placing = holder_of(volume, fleet), _placing(settings, request, planned)
        beside = [volumes.read(settings).choose(name) for name in placing.disturbed]
        former = [m for m in servers.members(fleet) if any(m.name in x.after.former for x in plans)]
        label_run([target.name])
        holders = (machine for jobs in users for machine in jobs.holders())
        involved = {each.id: each for each in (target, *former, *holders)}
        held.enter_context(machines_held(run, list(involved.values()), log))
        _check_space(settings, planned, placing, target)
        if not planned.is_there:
            stopping = [each.job for jobs in users for each in jobs.mounts()]
            run_step("guard", lambda: check(run, placing.disturbances(stopping), accept))
        kind = "moving" if request.is_move else "restoring"
        for each in plans:
            held.enter_context(differences.changing(run, each.after.name, kind, log.info))
        runner, damage = Runner(Shell(settings, target), log.info), ""
        substitutes = [
            _pull_first(runner, each, jobs, log, newer_images=newer_images)
            for each, jobs in zip(plans, users, strict=True)
        ]
        arriving = [each.after.name for each in plans if each.after != each.before]
        pool_pauses.make_room(run, arriving, target.name, log)
        with ExitStack() as paused:
            if not planned.is_there:
                for jobs in users if request.is_move else ():
                    run_step("run the jobs' commands", partial(jobs.run_commands, jobs.mounts()))
                for jobs in (*users, *(VolumeJobs(settings, fleet, each) for each in beside)):
                    log.info("Stopping any jobs that use %s.", jobs.volume)
                    paused.enter_context(jobs.stopped())
                damage = _copy_all(run, plans, placing, fleet, log)
            for each, pins in zip(plans, substitutes, strict=True):
                applications.repin(runner, each.after, pins)
            _offer(run, users[0], target, former, log)
            _complete(runner, plans, log)
        users[0].release(involved.values())
        if volume.former or planned.is_deleted:
            _save_home(run, log)
        if damage:
            raise BackupFailed(damage)
        for arrived in (*(each.after for each in plans), *beside):
            _wait_until_healthy(VolumeJobs(settings, fleet, arrived), target, log)
    return f"The volume {volume.name} is on {volume.machine}."


def _placing(settings: Settings, request: Request, planned: Plan) -> Placing:
    names = [each.before.name for each in (planned, *planned.along)]
    users = [] if planned.is_there else folder_users.read(settings)
    source, target = planned.before.machine, planned.after.machine
    return Placing(users, names, source, target, planned.only, request.is_move)


def _check_space(settings: Settings, planned: Plan, placing: Placing, target: Machine) -> None:
    """Check the free space before any job stops: a restore in place unpacks beside the files."""
    backup, volume = planned.backup, planned.after
    if backup and volume == planned.before and not planned.is_deleted:
        folder, route = RemoteFolder(settings, target, volume.path), placing.route(volume.name)
        shared.check_space(_holding(settings, backup), backup, folder, route, planned.only)


def _copy_all(
    run: Run, plans: Sequence[Plan], placing: Placing, fleet: Sequence[Machine], log: Log
) -> str:
    """No move is recorded before all files have arrived, so that none parts from the others."""
    damage = [_copy(run, each, placing.route(each.before.name), fleet, log) for each in plans]
    for each in (x for x in plans if x.after != x.before):
        volumes.record_move(run.settings, each.after)
        log.info("The old copy stays in %s on %s, unused.", each.before.path, each.before.machine)
    return " ".join(filter(None, damage))


def _complete(runner: Runner, plans: Sequence[Plan], log: Log) -> None:
    settings, machine = runner.shell.settings, runner.shell.machine
    for each in plans:
        if not each.is_deleted:  # its next deployment does that
            with logged_as_step("check the certificate and images"):
                applications.complete(
                    settings, machine, each.after, log.info, pull_if_removed=False
                )
        log.info("The volume %s is in %s on %s.", each.after.name, each.after.path, machine.name)


def _wait_until_healthy(jobs: VolumeJobs, machine: Machine, log: Log) -> None:
    names = jobs.ask(lambda nomad: volume_jobs.services(nomad, jobs.volume.name))
    if names and not jobs.is_drained(machine):
        wait = partial(jobs.wait_until_healthy, names)
        try:
            waiting_step("wait until the jobs stay healthy", wait, retry=False)
        except StillStarting as notice:
            log.warning("%s", notice.detail)
            return
        log.info("Running and healthy: %s.", ", ".join(names))


def _pull_first(
    runner: Runner, planned: Plan, jobs: VolumeJobs, log: Log, *, newer_images: bool
) -> dict[str, str]:
    """Give the target an application's images while it still runs; return substituted pins."""
    settings, before, backup = jobs.settings, planned.before, planned.backup
    if not (record := records.read(settings.home, before.name)):
        return {}
    if not runner.survey().is_prepared:
        play_again("compose.yaml", [runner.shell.machine])
    if record.is_removed:  # its next deployment pulls them
        return {}
    if backup and planned.only in {"", RELEASE}:
        release = release_in(_holding(settings, backup), backup)
    else:
        release = Runner(Shell(settings, holder_of(before, jobs.fleet))).release(before.path)
    application, pins = record.present.application, applications.pins_in(release)
    with logged_as_step("pull images"):
        try:
            return applications.pull(runner, application, pins, newer_images=newer_images)
        except ConfigurationFailed as error:
            if any(each.status == "running" for each in jobs.mounts()):
                raise
            # Only with its data on a living machine can the owner deploy it with other images.
            log.warning("%s The application is not running, so its data goes first.", error.detail)
            return {}


@step("copy the files")
def _copy(
    run: Run,
    planned: Plan,
    route: sharing.Route,
    fleet: Sequence[Machine],
    log: Log,
    *,
    only_adds: bool = False,
) -> str | None:
    """Return which files are missing, if the backup is damaged."""
    before, after, backup = planned.before, planned.after, planned.backup
    target, source = holder_of(after, fleet), None
    if backup is None:
        log.info("Backing up %s.", before)
        source = RemoteFolder(run.settings, holder_of(before, fleet), before.path)
        backup = store(run.settings, before, source)
    repository = _holding(run.settings, backup)
    log.info("Unpacking backup %s on %s.", backup.id, target.name)
    folder, damage = RemoteFolder(run.settings, target, after.path, only_adds=only_adds), None
    is_in_place = after == before and not planned.is_deleted
    try:
        kept = shared.restore(
            repository, backup, folder, route, planned.only, is_in_place=is_in_place
        )
    except PartlyRestored as error:
        if planned.backup is None:  # a move, whose source has every file
            raise
        kept, damage = error.kept, str(error)
    if source and backup.left_out:
        log.info("Copying %s, which no backup has.", left_out.shown(backup.left_out))
        carry(source, folder, backup.left_out)
    if kept:
        log.info("The replaced files are in %s, until you delete them.", kept)
    if planned.is_deleted:
        revive(VolumeJobs(run.settings, fleet, after), target, log)
    elif backup.volume != after.id and not planned.only:  # so that it does not count as shrunk
        expected = backup.model_dump(include={"size", "files", "left_out"})
        volume_status.update(run.settings, after.id, **expected)
    text = f"volume {after.name} restored from backup {backup.id} of {before.machine}"
    text = f"a part of {text}" if planned.only or damage else text
    noted = [each for each in fleet if each.name in {before.machine, after.machine}]
    note = f"{text} on {target.name}"
    run.records.note("volume-restored", [(m.id, note, {"flow_run_id": run.id}) for m in noted])
    return damage


def _holding(settings: Settings, backup: VolumeBackup) -> VolumeRepository:
    """The backup may be of a deleted volume."""
    return source_of(settings, deleted(backup.volume), backup.id)


def _offer(
    run: Run, jobs: VolumeJobs, target: Machine, former: Sequence[Machine], log: Log
) -> None:
    """Make the target offer the volume to Nomad, and no former machine its old copy."""
    settings, name = run.settings, jobs.volume.name
    run_step(
        "publish the moves",
        lambda: asyncio.run(connection.ensure_agent_tokens(settings, jobs.fleet)),
        retry=True,
    )
    placement = volumes.read(settings)
    nodes = jobs.ask(lambda nomad: nomad.nodes())
    ready = {each.name: each.volumes for each in nodes if each.status == "ready"}

    def configure(machine: Machine, *tags: str) -> None:
        is_current = machine.name in ready and credentials.is_up_to_date(settings, machine)
        play_again(PLAYBOOK, [machine], "nomad_volumes" if is_current else "nomad", *tags)

    if not (name in ready.get(target.name, ()) and placement.is_applied(target.name)):
        configure(target, "rejoin")
    outdated = [each for each in former if not placement.is_applied(each.name)]
    here = asyncio.run(connection.present(settings, outdated))
    for machine in outdated:
        try:
            if machine in here:
                configure(machine)
                continue
        except MusterError as error:
            log.warning("%s", error.detail)
        log.warning("%s gets no jobs until Muster has reconfigured it.", machine.name)


def _save_home(run: Run, log: Log) -> None:
    """A restore of last night's home would look for the volume on its former machine."""
    try:
        save(run.settings)
    except (MusterError, OSError) as error:
        log.warning("The move is not in a backup of the home yet: %s", error)
