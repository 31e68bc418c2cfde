"""Report where a machine has something else than the owner intends, or data that nothing uses.

These findings can advise deleting a folder. So they are decided from what the machines report, and
whatever changes a volume withdraws its findings first.
"""

import time
from collections.abc import Callable, Collection, Iterator, Sequence
from contextlib import AbstractContextManager, contextmanager, suppress
from datetime import UTC, datetime
from pathlib import PurePosixPath

from clients.cluster import volume_jobs
from clients.ssh.compose import Runner
from clients.ssh.shell import Shell
from fleet.applications import activity, adoption, records
from fleet.applications.description import Description
from fleet.backups import replacement
from fleet.cluster import servers, volumes
from fleet.cluster.status import Finding
from fleet.home import todo
from fleet.home.settings import Settings
from fleet.machines.records import Machine
from flows.runtime.runs import Run
from flows.steps.cluster.jobs import on_jobs
from standalone.base import locks
from standalone.base.errors import MusterError
from tasks.backups.volumes import shared

_CHECK = "check-volumes"
_STEP = "check-cluster"
_ASKED_AGAIN = ("newer-copy", "newer-folders", "set-aside", "other-version")


@contextmanager
def changing(
    run: Run, name: str, kind: activity.Activity, log: Callable[[str], None] | None = None
) -> Iterator[None]:
    """Restore or move a volume in this block. Its findings are withdrawn, and then made anew."""
    try:
        with activity.during(run.settings, name, kind, log):
            with _locked(run.settings):
                _update(run, [], lambda entry: entry.flow.startswith("check-"), {name})
            yield
    finally:
        refresh(run, name)


def refresh(run: Run, name: str) -> None:
    """Ask the machines again after a change to `name`, which may now use a left-over folder."""
    settings, began, findings = run.settings, time.time(), list[Finding]()
    with suppress(MusterError, OSError):  # the hourly check reports it
        placement, record = volumes.read(settings), records.read(settings.home, name)
        members, names = servers.members(run.records.fleet()), {name}
        for machine in (each for each in members if each.health.status not in {"off", "offline"}):
            with suppress(MusterError):
                names.update(replacement.read(settings, machine).volumes)
                findings += left_over(run, machine)
                for volume in (x for x in placement.on(machine.name) if record and x.name == name):
                    found = Runner(Shell(settings, machine)).describe(volume.path)
                    findings += other_version(machine, record, found)

        def is_asked(entry: todo.Listed) -> bool:
            problem, _, subject = entry.flow.removeprefix(f"{_CHECK}+").partition(":")
            return problem in _ASKED_AGAIN and (subject == name or problem != "other-version")

        with _locked(settings):
            settled = names - (activity.since(settings, began) - {name})
            _update(run, findings, is_asked, settled)


def publish(run: Run, findings: Sequence[Finding], began: float) -> None:
    """Record the findings of a check that `began` then, except those that may be outdated."""
    with _locked(run.settings):
        topics = [
            *(x.flow for x in todo.read(run.settings.todo_file)),
            *(x.topic for x in findings),
        ]
        settled = set(map(_subject, topics)) - activity.since(run.settings, began)
        _update(run, findings, lambda entry: entry.flow.startswith(f"{_CHECK}+"), settled)


def other_version(
    machine: Machine, record: records.Record | None, found: Description
) -> list[Finding]:
    if not (record and record.present.revision and found.other_than(record.present)):
        return []
    name = record.present.application.name
    return [] if record.is_removed else [adoption.finding("other-version", machine.name, name)]


def left_over(run: Run, machine: Machine) -> list[Finding]:
    """Name the data that a replaced member has come back with, until the owner has removed it."""
    settings = run.settings
    if (record := replacement.read(settings, machine)) == replacement.Record():
        return []
    (shell := Shell(settings, machine)).output(["true"])
    placement, runner, kept = volumes.read(settings), Runner(shell), dict[str, tuple[str, str]]()
    for each in record.moved(placement, machine.name):
        if runner.describe(path := each.former[machine.name]).exists:
            kept[each.name] = "newer-copy", path
    for each in (x for x in placement.on(machine.name) if x.name in record.volumes):
        if path := runner.describe(each.path).set_aside:  # it has moved back
            kept[each.name] = "set-aside", path
    replacement.write(settings, machine, replacement.Record(volumes=tuple(kept)))
    used = _in_use(run, runner, placement) if kept else ()
    findings = list[Finding]()
    for name, (problem, path) in kept.items():
        if not any(PurePosixPath(each).is_relative_to(path) for each in used):
            findings.append(adoption.finding(problem, machine.name, name, path=path))
        if more := " ".join(shared.left_over(shell, name)):
            findings.append(adoption.finding("newer-folders", machine.name, name, folders=more))
    return findings


def _in_use(run: Run, runner: Runner, placement: volumes.Placement) -> set[str]:
    """The folders that the machine offers to jobs, or that its applications mount."""
    here = placement.on(name := runner.shell.machine.name)
    offered = on_jobs(run, volume_jobs.offers).get(name, {}).values()
    described = (runner.describe(x.path) for x in here if x.name in placement.applications)
    return {x.path for x in (*here, *offered, *(m for each in described for m in each.mounts))}


def _update(
    run: Run,
    findings: Sequence[Finding],
    replaces: Callable[[todo.Listed], bool],
    names: Collection[str],
) -> None:
    """For these volumes, add the findings, and resolve the other entries that they replace."""
    now, findings = datetime.now(UTC), [x for x in findings if _subject(x.topic) in names]
    entries = [run.todo_entry(f"{_CHECK}+{x.topic}", x.where, _STEP, x.text) for x in findings]
    found = {(each.flow, each.machine) for each in entries}

    def is_gone(entry: todo.Listed) -> bool:
        is_ours = entry.is_finding and replaces(entry) and _subject(entry.flow) in names
        return is_ours and (entry.flow, entry.machine) not in found

    todo.update(
        run.settings.todo_file, entries, todo.Resolution(is_gone, now, f"gone {now:%F %T}Z")
    )


def _subject(topic: str) -> str:
    return topic.partition(":")[2]


def _locked(settings: Settings) -> AbstractContextManager[None]:
    """A check must not write between the start of an activity and its withdrawal."""
    return locks.hold(settings.locks_dir / "findings.lock", what="The findings", timeout=60)
