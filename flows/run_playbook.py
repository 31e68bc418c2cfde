"""Run a playbook on one machine, some, or the whole fleet."""

from collections.abc import Mapping, Sequence
from contextlib import suppress
from pathlib import Path
from typing import Annotated

from prefect.logging import get_run_logger
from prefect.runtime import flow_run
from pydantic import Field

from fleet.cluster import inventory
from fleet.home.settings import Settings
from fleet.machines.ansible.inventory_groups import with_inventory_groups
from fleet.machines.groups import without_groups
from fleet.machines.records import Machine
from flows.playbooks import unit_logs
from flows.playbooks.report import Reporter, show_changes, show_recap
from flows.runtime.hooks import lifecycle_flow
from flows.runtime.runs import Run, current_run, label_run, machines_held
from standalone.base.errors import InvalidRequest, UnknownMachine
from standalone.base.product import PRODUCT, playbook_path
from tasks.base.retry import TRANSIENT, Log, retry_transient
from tasks.machines import ssh
from tasks.machines.ansible import playbook_runs
from tasks.machines.ansible.causes import cause_of
from tasks.machines.ansible.events import End
from tasks.machines.ansible.results import (
    PlaybookResult,
    error_of,
    left_again,
    merged,
    transient_failures,
)

EVERY_MACHINE = "machines"
# Their plays run in every attempt, whatever the limit.
LOCAL_HOSTS = ("localhost", "127.0.0.1")

Limit = Annotated[
    str,
    Field(min_length=1, max_length=32_768, examples=["node-3", "node-3,node-4", EVERY_MACHINE]),
]
MachineName = Annotated[
    str,
    Field(min_length=1, max_length=253, pattern=r"^[A-Za-z0-9.-]+$", examples=["node-3"]),
]
Tag = Annotated[str, Field(pattern=r"^[A-Za-z0-9_][A-Za-z0-9_.-]*$", max_length=100)]


@lifecycle_flow(name="run-playbook", flow_run_name="{limit:.200}")
def run_playbook(
    limit: Limit = EVERY_MACHINE,
    playbook: str | None = None,
    tags: list[Tag] = [],  # noqa: B006 - the default is read for the schema, never written
    check: bool = False,
) -> PlaybookResult:
    """Run an Ansible playbook on machines of the registry, and report what it changed.

    Args:
        limit: Names of machines or groups, with commas between, or `machines` for all.
        playbook: Path of a playbook in the site folder; the one of the settings if left out.
        tags: Run only tasks with one of these tags; all if empty.
        check: Change nothing; show in the artifact `changes`, with diffs, what would change.
    """
    run, log = current_run(), get_run_logger()
    path = resolve_playbook(playbook, run.settings)
    fleet = run.records.fleet()
    chosen = resolve_limit(without_groups(limit, with_inventory_groups(run.settings, fleet)), fleet)
    # Another flow that runs this one inline keeps its own machines.
    if flow_run.flow_name == run_playbook.name:
        label_run([machine.name for machine in chosen])
    with machines_held(run, chosen, log):
        # Read again, because they may have changed while the run waited for their locks.
        fleet = run.records.fleet()
        chosen = still_there(chosen, fleet)
        ssh.pin_fleet(run.settings, fleet)
        inventory.refresh(run.settings, run.records.fleet)
        note_start(run, chosen, path, check=check)
        request = playbook_runs.PlaybookRun(
            playbook=path,
            limit=tuple(machine.name for machine in chosen),
            tags=tuple(tags),
            check=check,
            machine_ids=tuple(machine.id for machine in chosen),
            flow_run_id=run.id,
        )
        report = Reporter(log, run.records.tasks_of_last_run(chosen[0].id, path.name))
        result = run_with_retries(run, request, report, log)
        note_results(run, chosen, path, result, is_whole=not tags)
    show_recap(result, log)
    if check:
        show_changes(run, report, sorted({*request.limit, *result.hosts}), result, log)
    error = error_of(result, path.name)
    if error is not None:
        raise error
    log.info("%s: %s", path.name, result.summary)
    return result


def play_on_held(
    run: Run, machine: Machine, path: Path, variables: Mapping[str, object], tags: Sequence[str]
) -> int:
    """Run a playbook on a machine whose lock the run holds; returns the number of changes."""
    return play_on_all_held(run, [machine], path, variables, tags)


def play_on_all_held(
    run: Run,
    machines: Sequence[Machine],
    path: Path,
    variables: Mapping[str, object],
    tags: Sequence[str] = (),
) -> int:
    """Like `play_on_held`, for several machines."""
    log = get_run_logger()
    inventory.refresh(run.settings, run.records.fleet)
    request = playbook_runs.PlaybookRun(
        playbook=path,
        limit=tuple(machine.name for machine in machines),
        tags=tuple(tags),
        variables=dict(variables),
        machine_ids=tuple(machine.id for machine in machines),
        flow_run_id=run.id,
    )
    result = run_with_retries(run, request, Reporter(log, None), log)
    if error := error_of(result, path.name):
        raise error
    return result.changed


def resolve_playbook(playbook: str | None, settings: Settings) -> Path:
    """Resolve a playbook's path. Raises InvalidRequest unless it is a YAML file in the site folder,
    in Muster, or in the configured playbook's folder.
    """
    if playbook is None:
        return settings.playbook
    rooms = [each.resolve() for each in (settings.site, PRODUCT, settings.playbook.parent)]
    candidates = (playbook_path(room / playbook).resolve() for room in rooms)
    path = next((found for found in candidates if found.is_file()), None)
    if path is None or path.suffix.lower() not in {".yaml", ".yml"}:
        raise InvalidRequest(
            f"There is no playbook {playbook[:200]!r}.",
            remedy=f"Name a .yaml file by its path below {settings.site}.",
        )
    if not any(path.is_relative_to(room) for room in rooms):
        raise InvalidRequest(
            f"The playbook {playbook[:200]!r} lies outside of your site folder.",
            remedy=f"Put it below {settings.site}.",
        )
    return path


def resolve_limit(limit: str, fleet: Sequence[Machine]) -> list[Machine]:
    """Resolve an Ansible limit to machines, by name; `machines` means all manageable ones. Pure.

    Raises UnknownMachine, or InvalidRequest if a machine has never called home or the limit is
    empty.
    """
    if limit.strip() == EVERY_MACHINE:
        chosen = [machine for machine in fleet if machine.can_be_managed]
        if not chosen:
            raise InvalidRequest(
                "No machine has called home yet.", remedy="Add one: muster machine add NAME"
            )
        return chosen
    names = sorted({name.strip() for name in limit.split(",") if name.strip()})
    known = {machine.name: machine for machine in fleet}
    unknown = [name for name in names if name not in known]
    if unknown or not names:
        raise UnknownMachine(
            f"The registry has no machine or group {', '.join(unknown)[:200]!r}.",
            remedy="See: muster machine list",
        )
    for name in names:
        if not known[name].can_be_managed:
            raise InvalidRequest(
                f"{name} has not called home yet, so its address and host keys are unknown.",
                remedy=f"See: muster machine show {name}",
            )
    return [known[name] for name in names]


def still_there(chosen: Sequence[Machine], fleet: Sequence[Machine]) -> list[Machine]:
    """Refresh the selected machines, dropping those that can no longer be managed.

    Pure. Raises UnknownMachine if none is left.
    """
    ids = {machine.id for machine in chosen}
    found = [m for m in fleet if m.id in ids and m.can_be_managed]
    if not found:
        raise UnknownMachine(
            f"{', '.join(machine.name for machine in chosen)[:200]} cannot be managed any more: "
            f"it was retired, or its reinstallation began, while this run was waiting.",
            remedy="See: muster machine list",
        )
    return found


def run_with_retries(
    run: Run, request: playbook_runs.PlaybookRun, report: Reporter, log: Log
) -> PlaybookResult:
    """Run the playbook, and retry it on hosts where that may help. Returns the combined result."""
    result = found = PlaybookResult()
    given_up: frozenset[str] = frozenset()
    with suppress(*TRANSIENT):
        for attempt in retry_transient(run.settings, log):
            with attempt:
                report.begin((*request.limit, *LOCAL_HOSTS))
                before, found = found, playbook_runs.run(run.settings, request, on_event=report)
                result = merged(result, found)
                given_up |= left_again(before, found)
                waiting = [each for each in transient_failures(result) if each.host not in given_up]
                if waiting:
                    again = {failure.host for failure in waiting}
                    if found.cut_short:
                        again |= set(request.limit) - {failure.host for failure in result.failures}
                    request = request.model_copy(update={"limit": tuple(sorted(again))})
                    raise cause_of(waiting[0])
    if result.end is End.SUCCESSFUL:
        report.finish()
    return unit_logs.explained(run, result)


def note_start(run: Run, chosen: Sequence[Machine], playbook: Path, *, check: bool) -> None:
    """Record the start of the playbook in each machine's timeline."""
    message = f"{playbook.name} started (check)" if check else f"{playbook.name} started"
    run.records.note(
        "playbook-started", [(machine.id, message, {"flow_run_id": run.id}) for machine in chosen]
    )


def note_results(
    run: Run, chosen: Sequence[Machine], playbook: Path, result: PlaybookResult, *, is_whole: bool
) -> None:
    """Record each machine's result in its timeline, with the number of tasks if all were run."""
    failed = {failure.host: failure for failure in result.failures}
    notes = []
    for machine in chosen:
        counts = result.hosts.get(machine.name)
        told = f"{playbook.name} {result.end}"
        if machine.name in failed:
            told = f"{playbook.name} failed at task {failed[machine.name].step!r}"
        elif counts is not None:
            told = f"{playbook.name} finished: ok {counts.ok}, changed {counts.changed}"
        data: dict[str, str | int] = {"flow_run_id": run.id, "playbook": playbook.name}
        data |= {"tasks": result.tasks} if is_whole and result.end is End.SUCCESSFUL else {}
        data |= counts.model_dump() if counts else {}
        notes.append((machine.id, told, data))
    run.records.note("playbook-finished", notes)
