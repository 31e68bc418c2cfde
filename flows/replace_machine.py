"""Go on without a dead member: repair the cluster, and restore its volumes on the others."""

import shutil
from collections.abc import Callable, Iterator, Sequence
from contextlib import suppress
from datetime import UTC, datetime
from functools import partial
from typing import Annotated

from prefect.logging import get_run_logger
from pydantic import Field

from catalogue.cluster.previews import replacing
from catalogue.models.previews import pool_room
from catalogue.operation import Cluster, refusal
from clients.cluster.nomad_jobs import Jobs
from clients.errors import NotFound
from fleet.applications import records, sharing
from fleet.applications.compose.release import url_of
from fleet.applications.job import job_of
from fleet.backups import folder_users, replacement
from fleet.backups.overview import cluster_folder
from fleet.backups.replacement import Rebuild, Record
from fleet.backups.repository import own_kit, repository_of, write_kit
from fleet.cluster import credentials, servers, volumes
from fleet.machines.cluster_label import CLIENT, SERVER
from fleet.machines.records import Machine
from flows.place_volume import restore_volume
from flows.recover_cluster import recover_cluster
from flows.run_playbook import MachineName
from flows.runtime.hooks import lifecycle_flow
from flows.runtime.runs import Run, current_run, label_run, machines_held
from flows.runtime.step import run_step, step
from flows.steps.cluster import pool_pauses
from flows.steps.cluster.jobs import on_jobs, waiting_step
from flows.steps.cluster.join import join_cluster
from flows.steps.cluster.rebuild import rebuild_cluster
from standalone.base.errors import DeploymentFailed, MusterError, StillStarting
from tasks.backups import work
from tasks.backups.restore_volumes import source_of
from tasks.base.retry import Log
from tasks.cluster.deployment import wait_until_stable

_SNAPSHOT = "last-rebuild.backup"
Work = Iterator[tuple[str, Callable[[], object]]]
Restore = Annotated[str, Field(pattern=r"^\S+ \S+ \d{4}-\d\d-\d\dT\d\d:\d\d:\d\d[+-]\d{4}$")]


@lifecycle_flow(name="replace-machine", flow_run_name="{machine}")
def replace_machine(
    machine: MachineName,
    repair: str = "",
    restores: list[Restore] | None = None,
    accept: list[str] | None = None,
) -> str:
    """Bring a dead member's applications back on the other members.

    `muster machine replace NAME --plan --json` prints the parameters.

    Args:
        machine: The dead member.
        repair: The approved repair of the cluster, if it needs one.
        restores: For each volume: its name, its new machine, and the time of the approved backup.
        accept: The losses to accept.
    """
    run, log = current_run(), get_run_logger()
    settings, wanted = run.settings, [each.split() for each in restores or ()]
    label_run([machine])
    with work.urgently(settings), machines_held(run, servers.members(run.records.fleet()), log):
        cluster = Cluster(settings, run.records.fleet())
        outage = run_step("check that it is dead", lambda: replacing.look(cluster, machine))
        if outage.repair not in {"", repair}:
            raise refusal("replace-changed", machine=machine)
        dead, rebuild = outage.dead, _keep_snapshot(run, outage.rebuild)
        names = tuple(sorted({*replacement.read(settings, dead).volumes, *(x[0] for x in wanted)}))
        record = Record(volumes=names, at=datetime.now(UTC))
        replacement.write(settings, dead, record.model_copy(update={"rebuild": rebuild}))
        _promote_second_repository(run, dead, log)
        if servers.is_server(dead):  # taking it back gives it a new certificate
            credentials.revoke(settings, dead)
        if rebuild:
            _rebuild(run, dead, rebuild, log)
            replacement.write(settings, dead, record)
        elif outage.rest:
            recover_cluster.fn()
        elif servers.is_server(dead):
            _spread_revocation(run, outage, log)
        if dead.name in pool_room.machines(settings):
            pool_pauses.pause_on(run, dead.name, log, needs_plan=True)
        failures = _each(_restores(run, dead, wanted, accept or []), log)
        label_run([machine])
    failed = {name for names in failures for name in names.split(", ")}
    failures |= _each((x for x in _checks(run, outage, repair, log) if x[0] not in failed), log)
    if failures:
        raise DeploymentFailed(
            " ".join(f"{name} is not back: {error}" for name, error in failures.items()),
            remedy=f"Then retry this run, or run again: muster machine replace {machine}",
        )
    if left := replacement.aftermath(settings, outage.silent(run.records.fleet())):
        for text in left.texts:
            log.info("%s", text.to("en"))
    return f"The cluster works without {machine}."


def _each(calls: Work, log: Log) -> dict[str, MusterError]:
    """One application's failure must not keep the others down."""
    failures = dict[str, MusterError]()
    for name, call in calls:
        try:
            call()
        except MusterError as error:
            log.warning("%s: %s", name, error)
            failures[name] = error
    return failures


def _promote_second_repository(run: Run, dead: Machine, log: Log) -> None:
    """Otherwise each restore would wait for the dead repository, and every backup would fail."""
    surviving = replacing.surviving_repository(run.settings, dead)
    if surviving and surviving.address != (first := repository_of(run.settings)).address:
        write_kit(own_kit(run.settings), surviving.model_copy(update={"home_id": first.home_id}))
        log.info("Backups now go to %s first.", surviving.name)


def _spread_revocation(run: Run, outage: replacing.Outage, log: Log) -> None:
    """Make the other servers refuse the dead one. A failure must not keep its applications down."""
    others = filter(servers.is_server, outage.here)
    if names := [each.name for each in others if not credentials.is_up_to_date(run.settings, each)]:
        try:
            join_cluster(run, names, log)
        except MusterError as error:
            log.warning("%s keeps its vote until the hourly check. %s", outage.dead.name, error)


def _keep_snapshot(run: Run, rebuild: Rebuild | None) -> Rebuild | None:
    """Copy it, because later backups may delete it before a retry."""
    if not rebuild or rebuild.snapshot in {"", _SNAPSHOT}:
        return rebuild
    folder = cluster_folder(run.settings)
    shutil.copy2(folder / rebuild.snapshot, folder / _SNAPSHOT)
    return rebuild.model_copy(update={"snapshot": _SNAPSHOT})


def _rebuild(run: Run, dead: Machine, rebuild: Rebuild, log: Log) -> None:
    settings = run.settings
    server = next(each for each in run.records.fleet() if each.name == rebuild.server)
    if not servers.is_server(server):
        credentials.count_rebuild(settings)
        run.records.label({dead.id: CLIENT, server.id: SERVER})
    snapshot = cluster_folder(settings) / rebuild.snapshot if rebuild.snapshot else None
    rebuild_cluster(run, server, snapshot, log)
    update = partial(_update_jobs, run, rebuild, log)
    run_step("bring the jobs up to date", lambda: on_jobs(run, update), retry=True)


def _update_jobs(run: Run, rebuild: Rebuild, log: Log, jobs: Jobs) -> None:
    """Repeat the deployments, stops and removals that came after the snapshot."""
    for name in rebuild.stopped:
        with suppress(NotFound):
            jobs.stop(name, keep=True)
    revisions = {each.name: jobs.observe(each.name).revision for each in jobs.listing()}
    for name in sorted({*volumes.read(run.settings).applications} - {*rebuild.stopped}):
        record = records.read(run.settings.home, name)
        if record and record.is_removed:
            jobs.purge(name)
        elif record and record.present.revision not in {0, revisions.get(name)}:
            job = jobs.parse(job_of(record.present.application, record.present.revision))
            jobs.register(job, jobs.plan(job))
            log.info("%s is registered from Muster's record.", name)


def _restores(run: Run, dead: Machine, wanted: Sequence[Sequence[str]], accept: list[str]) -> Work:
    """A volume that has already arrived keeps its files; only the rest of its restore is done."""
    placement = volumes.read(run.settings)
    # The only jobs that a restore stops are those on the dead machine.
    restore = partial(restore_volume.fn, source=dead.name, accept=[*accept, "job"])
    remaining = {each.name: each for each in placement.on(dead.name)}
    targets = {name: target for name, target, _ in wanted if name in remaining}
    times = {name: datetime.fromisoformat(time) for name, _, time in wanted}

    def from_backups(first: str, *along: str) -> None:
        for name in (first, *along):
            _require_backup(run, remaining[name], times[name])
        restore(first, to=targets[first], along=list(along))

    for each in replacement.read(run.settings, dead).moved(placement, dead.name):
        yield each.name, partial(restore, each.name, to=each.machine)
    for names in sharing.journeys(folder_users.read(run.settings), targets):
        yield ", ".join(names), partial(from_backups, *names)


@step("find the backup")
def _require_backup(run: Run, volume: volumes.Volume, approved: datetime) -> None:
    if source_of(run.settings, volume).choose(volume).time < approved:
        raise refusal("replace-older-backup", volume=volume.name, machine=volume.machine)


def _checks(run: Run, outage: replacing.Outage, repair: str, log: Log) -> Work:
    """An application is healthy only once its machine serves its page under its name."""
    placement, dead = volumes.read(run.settings), outage.dead
    moved = replacement.read(run.settings, dead).moved(placement, dead.name)
    here = [x for machine in outage.here for x in placement.on(machine.name)]
    started = {each.name for each in on_jobs(run, Jobs.listing)}

    def check(volume: volumes.Volume, url: str) -> None:
        wait = partial(wait_until_stable, name=volume.name)
        try:
            waiting_step(f"check {volume.name}", lambda: on_jobs(run, wait))
        except StillStarting as notice:
            log.warning("%s", notice.detail)
            return
        log.info("%s on %s.", f"{url} answers" if url else f"{volume.name} runs", volume.machine)

    for each in here if repair else moved:
        if each.name in started and (record := records.read(run.settings.home, each.name)):
            yield each.name, partial(check, each, url_of(record.present.application))
