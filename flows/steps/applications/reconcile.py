"""Adopt the volumes and applications that the home lacks, and reschedule jobs that are down."""

import asyncio
import time
from collections.abc import Iterator, Sequence
from contextlib import nullcontext, suppress

from clients.cluster import connection, runner_updates, volume_jobs
from clients.cluster.nomad_jobs import Jobs
from clients.errors import NotFound
from clients.ssh.compose import RECORD, Runner
from clients.ssh.shell import Shell
from fleet.applications import adoption, job_secrets, records, runners
from fleet.applications.basis import lock_path
from fleet.backups import recovery
from fleet.cluster import volumes
from fleet.cluster.jobs import names as job_names
from fleet.cluster.status import Finding
from fleet.home.settings import Settings
from fleet.machines.records import Machine
from flows.runtime.runs import Run, machines_held
from flows.steps.applications import differences
from flows.steps.cluster.jobs import on_jobs
from standalone.base import locks
from standalone.base.errors import DeadlineExceeded, InvalidRequest, MusterError, Unreachable
from tasks.backups import work
from tasks.base.retry import Log


def compare(run: Run, members: Sequence[Machine], log: Log) -> list[Finding]:
    """Adopt, and record the findings at once: a move may outdate them before the check ends."""
    began = time.time()
    differences.publish(run, findings := adopt(run, members, log), began)
    return findings


def repeat_if_failed(
    run: Run, members: Sequence[Machine], log: Log, findings: list[Finding]
) -> list[Finding]:
    """Nomad may have been starting, or been repaired. The failure must not be shown for an hour."""
    has_failed = any(each.topic.startswith("not-compared:") for each in findings)
    return compare(run, members, log) if has_failed else findings


def adopt(run: Run, members: Sequence[Machine], log: Log) -> list[Finding]:
    """Return what cannot be adopted. This changes no job, and no member's configuration."""
    try:
        adopted, findings = _adopt_volumes(run, members, log)
        names = {job.name for job in on_jobs(run, Jobs.listing) if job.is_application}
    except InvalidRequest:  # a cluster without Nomad
        return []
    except MusterError as error:  # the repairs that follow may remove the cause
        return [adoption.finding("not-compared", "cluster", "volumes", reason=str(error))]
    placement, findings = volumes.read(run.settings), list(_confirmed(run, members, findings))
    names |= {*placement.applications, *(each.name for each in adopted)}
    for machine in members:
        with suppress(MusterError):  # it is still dead
            findings += differences.left_over(run, machine)
        for volume in (each for each in placement.on(machine.name) if each.name in names):
            try:
                with locks.hold(lock_path(run.settings, volume.name), what=volume.name, timeout=0):
                    findings += _compare_records(run, machine, volume, log)
            except DeadlineExceeded, Unreachable:
                log.info("%s is busy or unreachable; the next check compares it", volume)
            except MusterError as error:
                where = (machine.name, volume.name)
                findings.append(adoption.finding("not-compared", *where, reason=str(error)))
    return findings


def reschedule(run: Run, log: Log) -> None:
    """Reschedule the jobs that are down.

    This needs no lock: an evaluation starts no stopped job, and a move or restore of a volume
    makes its machine ineligible.
    """
    with suppress(InvalidRequest):  # a cluster without Nomad
        for name in [job.name for job in on_jobs(run, Jobs.listing) if job.is_down]:
            try:
                runner_updates.require(run.settings, run.records.fleet(), name)
                log.info("rescheduling %s, which has no instance", name)
                on_jobs(run, lambda jobs, name=name: jobs.reschedule(name))
            except MusterError as error:
                log.warning("%s cannot be rescheduled: %s", name, error)


def _confirmed(
    run: Run, members: Sequence[Machine], findings: Sequence[Finding]
) -> Iterator[Finding]:
    """Nomad may not offer a volume that is there, so ask the machine before advising a removal."""
    placement = volumes.read(run.settings)
    for each in findings:
        problem, _, name = each.topic.partition(":")
        if problem != "application-gone":
            yield each
            continue
        for machine in (x for x in members if x.name == each.where):
            with suppress(MusterError):
                path = placement.choose(name, machine.name).path
                is_there = Runner(Shell(run.settings, machine)).describe(path).has_started
                yield (
                    adoption.finding("not-offered", each.where, name, path=path)
                    if is_there
                    else each
                )


def _adopt_volumes(run: Run, members: Sequence[Machine], log: Log) -> adoption.Decision:
    if not (first := _decide(run, members)).adopt:
        return first
    holders = {m.name: m for m in members if any(x.machine == m.name for x in first.adopt)}
    # A running deployment, move or removal looks the same, so decide again once it has ended.
    is_restore = recovery.is_under_way(run.settings)  # it holds the lock, and waits for this run
    backups = nullcontext() if is_restore else work.locked(run.settings)
    with backups, machines_held(run, list(holders.values()), log):
        decision = _decide(run, members)
        for volume in (each for each in decision.adopt if each.machine in holders):
            shell = Shell(run.settings, holders[volume.machine])
            # An interrupted removal has deleted the folder, which Nomad still offers.
            if not shell.run(["test", "-d", volume.path]).exit_code:
                _record_volume(run.settings, volume)
                log.info("adopted the volume %s", volume)
    return decision


def _record_volume(settings: Settings, volume: volumes.Volume) -> None:
    placement, machine, name = volumes.read(settings), volume.machine, volume.name
    if volume.former:
        volumes.record_move(settings, volume)
    elif name not in placement.added.get(machine, {}):
        options = {"read_only": "true"} if volume.read_only else {}
        volumes.set_added(settings, machine, name, {"path": volume.path} | options)
    volumes.set_given(settings, machine, {**placement.given.get(machine, {}), name: volume})


def _decide(run: Run, members: Sequence[Machine]) -> adoption.Decision:
    reported = adoption.Reported(
        offers=on_jobs(run, volume_jobs.offers),
        old_copies=runners.old_copies_in(asyncio.run(_published_moves(run, members))),
        requested=on_jobs(run, volume_jobs.requested),
    )
    names = [each.name for each in members]
    return adoption.decide(run.settings, volumes.read(run.settings), names, reported)


async def _published_moves(run: Run, members: Sequence[Machine]) -> str:
    async with connection.led(run.settings, members) as neighbours:
        return await neighbours.consul.read(volumes.MOVED_KEY)


def _compare_records(run: Run, machine: Machine, volume: volumes.Volume, log: Log) -> list[Finding]:
    """Update the home's record or the volume's copy. The caller holds the application's lock."""
    settings, name = run.settings, volume.name
    if [volume] != [each for each in volumes.read(settings).volumes if each.name == name]:
        return []  # removed or moved meanwhile
    own, deployed = records.read(settings.home, name), None
    with suppress(NotFound):
        deployed = on_jobs(run, lambda jobs: jobs.observe(name).revision)
    if not own and deployed is None and name in on_jobs(run, volume_jobs.requested):
        return []  # a plain job can write anything into its volume
    runner = Runner(Shell(settings, machine))
    copy = adoption.parse_copy(name, runner.record(volume.path))
    found = runner.describe(volume.path)
    # An interrupted deployment has written its release, but not yet its record.
    is_interrupted = (
        own and copy and found.other_than(copy.present) and not found.other_than(own.present)
    )
    if copy and adoption.is_newer(copy, own, deployed) and not is_interrupted:
        job_secrets.keep(settings.home, name, copy.present.file.secrets())
        job_names.remember(settings.home, name)
        records.write(settings.home, copy)
        log.info("adopted the application %s", volume)
    elif not own and deployed is not None:
        return [adoption.finding("no-record", machine.name, name, path=volume.path)]
    elif own and found.other_than(own.present):
        return differences.other_version(machine, own, found)
    elif own and own != copy and own.present.revision == deployed:
        lock = locks.machine_lock_path(settings.locks_dir, machine.id)
        with locks.hold(lock, what=machine.name, timeout=0):  # a restore replaces the folder
            runner.write(volume.path, RECORD, own.model_dump_json())
    return []
