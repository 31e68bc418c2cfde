"""`muster runs`: the flow runs that Prefect records."""

from collections.abc import Iterator
from contextlib import contextmanager
from functools import partial
from itertools import islice
from typing import TYPE_CHECKING, Annotated, Any, Literal

import typer

from catalogue.home import own_host
from cli.options import AsJson, Force, Plan, Yes
from cli.own_state import change
from fleet.home import flow_names
from runtime.opening import known_machines, open_prefect, registry, settings
from runtime.terminal.render import print_json, print_result, print_table
from standalone.base.errors import ConfigurationFailed, InvalidRequest

if TYPE_CHECKING:
    from clients.prefect.client import Prefect
    from clients.prefect.responses import FlowRun
    from fleet.home.settings import Settings
    from fleet.machines.records import Provisioning

app = typer.Typer(help="What Muster has done, and is doing now.")

Run = Annotated[
    str, typer.Argument(help="An id; or for the newest run `last`, `failed` or a machine's name.")
]
State = Literal["waiting", "running", "completed", "failed", "cancelled"]
# These need no new look at what they would cost, so the same run continues.
_RESUMED = frozenset(
    {"handle-call-home", "provision-machine", "run-playbook", "bootstrap-agent", "check-cluster"}
    | {"backup-cluster", "backup-home", "backup-volume", "check-backup", "add-model"}
    | {"build-cluster", "build-llama-cpp", "build-netboot-assets", "follow-addresses"}
)


@app.command("list")
def list_runs(
    on: Annotated[
        list[str] | None, typer.Option(metavar="MACHINES", help="Only runs on these machines.")
    ] = None,
    state: Annotated[State | None, typer.Option(help="Only runs in this state.")] = None,
    limit: Annotated[int, typer.Option(min=1, max=500, help="How many runs at most.")] = 20,
    as_json: AsJson = False,
) -> None:
    """List runs, newest first."""
    from cli.run_lookup import machines_of, recent, state_of
    from fleet.machines.selection import select

    loaded = settings()
    names = {each.name for each in select(",".join(on), known_machines(loaded))} if on else None
    with open_prefect(loaded) as prefect:
        wanted = (
            _facts(loaded, run)
            for run in recent(prefect)
            if state in {None, state_of(run)} and (names is None or names & {*machines_of(run)})
        )
        found = list(islice(wanted, limit))
    columns = ("run", "what", "machines", "state", "started")
    if as_json:
        print_json(found)
    elif found:
        print_table(columns, [[each[name] for name in columns] for each in map(_shown, found)])
    else:
        typer.echo("There are no such runs.")


@app.command("show")
def show(run: Run = "last", as_json: AsJson = False) -> None:
    """Show a run: its state, why it failed, and each machine's result."""
    from fleet.base.error_details import details_last
    from fleet.machines.operations.results import read_results

    with _opened(run) as (loaded, prefect, found):
        facts, results = _facts(loaded, found), read_results(prefect.artifacts(found.id))
    if as_json:
        print_json(facts | {"results": results})
        return
    if any(each.status == "failed" for each in results):
        del facts["error"]  # it repeats the first of them
    heading, *rows = [
        *_shown(facts).items(),
        *((each.machine, details_last(each.sentence())) for each in results),
    ]
    print_table(heading, [(name, _cell(value)) for name, value in rows if value])


@app.command("logs")
def logs(
    run: Run = "last",
    follow: Annotated[
        bool, typer.Option("--follow", "-f", help="Keep printing until the run has ended.")
    ] = False,
    as_json: Annotated[bool, typer.Option("--json", help="Print a JSON object per line.")] = False,
) -> None:
    """Print a run's whole log."""
    from runtime.terminal.flow_run import lines_until, shown

    with _opened(run) as (_, prefect, found):
        if follow:
            lines = lines_until(prefect, lambda: found.id, lambda: prefect.run(found.id).has_ended)
        else:
            lines = prefect.logs(found.id)
        for line in lines:
            typer.echo(line.model_dump_json() if as_json else shown(line))


@app.command("retry")
def retry(
    run: Run, plan: Plan = False, yes: Yes = False, force: Force = False, as_json: AsJson = False
) -> None:
    """Repeat a failed or cancelled run, and follow it.

    An operation gets a new preview and a new run, on the machines where it has not succeeded.
    A machine's name also finds its provisioning, if that ended without a run.
    """
    from catalogue.entries import operations
    from catalogue.requests import arguments_of
    from cli.operation_run import operate
    from fleet.machines.operations.results import read_results

    if unsubmitted := _provisioning_without_run(run):
        _retry_provisioning(unsubmitted, plan=plan, yes=yes, as_json=as_json)
        return
    with _opened(run) as (loaded, prefect, found):
        _require(found, "failed", "cancelled")
        if found.deployment in _RESUMED:
            _resume(loaded, prefect, found, plan=plan, yes=yes, as_json=as_json)
            return
        results = read_results(prefect.artifacts(found.id))
    operation = operations(loaded.site).get(found.deployment)
    if operation is None or not found.is_operation:
        raise InvalidRequest(
            f"A run of {found.deployment or found.flow} needs a new preview.",
            remedy="Repeat the command or request that started it.",
        )
    given = arguments_of(operation, found.parameters)
    if not operation.on_cluster:
        done = {each.machine for each in results if each.ok or each.outcome == "gone"}
        names = [each.machine for each in results]
        if found.parameters.get("machine_ids") or not names:  # otherwise it may name groups
            names = given["machine"].split(",")
        given["machine"] = ",".join(name for name in names if name not in done)
        if not given["machine"]:
            raise InvalidRequest("This run has no machine left to retry.")
    elif not (plan or yes):  # its own command asks nothing, but there the user names the job
        typer.echo(f"Retry run {_title(loaded, found)}", err=as_json)
        typer.confirm("Go ahead?", abort=True, err=True)
    operate(operation, given, plan=plan, yes=yes, force=force, as_json=as_json)


@app.command("cancel")
def cancel(run: Run, plan: Plan = False, yes: Yes = False, as_json: AsJson = False) -> None:
    """Cancel a run. What it has already changed stays.

    A machine's name also finds its provisioning, if that still waits for Prefect.
    """
    from fleet.base.messages import translate

    if unsubmitted := _provisioning_without_run(run):
        _cancel_provisioning(unsubmitted, plan=plan, yes=yes, as_json=as_json)
        return
    with _opened(run) as (loaded, prefect, found):
        given = {"name": _title(loaded, found), "run": found.id}
        after = change(own_host.cancel_run, given, plan, yes, as_json)
        finishing = ", ".join(prefect.finishing(after)) if after.state_type == "RUNNING" else ""
        state = after.state_type.lower() if after.has_ended else "being cancelled"
        waits = finishing and translate("run-finishing", "en", machines=finishing)
        print_result(_facts(loaded, after), waits or f"The run is {state}.", as_json)


@contextmanager
def _opened(wanted: str) -> Iterator[tuple[Settings, Prefect, FlowRun]]:
    from cli.run_lookup import choose, newest

    loaded = settings()
    with open_prefect(loaded) as prefect:
        yield loaded, prefect, choose(wanted, newest(prefect))


def _provisioning_without_run(wanted: str) -> Provisioning | None:
    from cli.provisioning import find, has_run

    loaded = settings()
    with registry(loaded) as opened, open_prefect(loaded) as prefect:
        found = find(opened, wanted)
        return None if found is None or has_run(prefect, found) else found


def _retry_provisioning(found: Provisioning, *, plan: bool, yes: bool, as_json: bool) -> None:
    from cli.provisioning import follow
    from fleet.machines.states import ProvisioningState
    from netboot.dispatch import provisioning_control

    loaded, name = settings(), found.machine_name
    with registry(loaded) as opened, open_prefect(loaded) as prefect:
        work = partial(provisioning_control.retry, opened, prefect, found.id)
        change(own_host.retry_provisioning, {"name": found.id, "work": work}, plan, yes, as_json)
        typer.echo(f"Configuring {name}. This goes on if you press Ctrl-C.", err=True)
        ended = follow(opened, prefect, found)
    if ended.state is not ProvisioningState.SUCCEEDED:
        raise ConfigurationFailed(
            f"The provisioning of {name} ended as {ended.state}: {ended.error}",
            remedy=f"Correct the cause, then run: muster runs retry {name}",
        )
    print_result(ended, f"{name} is ready.", as_json)


def _cancel_provisioning(found: Provisioning, *, plan: bool, yes: bool, as_json: bool) -> None:
    from netboot.dispatch import provisioning_control

    loaded = settings()
    with registry(loaded) as opened, open_prefect(loaded) as prefect:
        work = partial(provisioning_control.cancel, opened, prefect, found.id)
        given = {"name": found.id, "work": work}
        ended = change(own_host.cancel_provisioning, given, plan, yes, as_json)
    print_result(ended, f"The provisioning of {found.machine_name} is {ended.state}.", as_json)


def _require(run: FlowRun, *states: State) -> None:
    from cli.run_lookup import state_of
    from runtime.terminal.flow_run import short_id

    if state_of(run) not in states:
        raise InvalidRequest(
            f"The state of run {short_id(run)} is {state_of(run)}, not {' or '.join(states)}.",
            remedy="See: muster runs list",
        )


def _title(loaded: Settings, run: FlowRun) -> str:
    from catalogue.run_titles import run_titles
    from fleet.applications.known_secrets import redactor
    from runtime.terminal.flow_run import short_id

    return f"{short_id(run)}: {_cell(redactor(loaded)(run_titles(run, loaded.site)['en']))}"


def _resume(
    loaded: Settings, prefect: Prefect, run: FlowRun, *, plan: bool, yes: bool, as_json: bool
) -> None:
    from runtime.terminal.flow_run import follow

    earlier = len(prefect.logs(run.id))
    given = {"name": _title(loaded, run), "run": run.id}
    change(own_host.retry_run, given, plan, yes, as_json)
    follow(loaded, prefect, run, partial(typer.echo, err=True), prints_results=False, skip=earlier)
    print_result(_facts(loaded, prefect.run(run.id)), "The run has completed.", as_json)


def _facts(loaded: Settings, run: FlowRun) -> dict[str, Any]:
    """Without the parameters, which may hold secrets."""
    from cli.run_lookup import machines_of, state_of
    from clients.prefect.failures import reason_of
    from runtime.terminal.flow_run import short_id

    state, subject = state_of(run), run.parameters.get("name") or run.parameters.get("playbook")
    return {
        "run": short_id(run),
        "id": run.id,
        "what": f"{run.deployment or run.flow} {subject or ''}".strip(),
        "machines": machines_of(run),
        "state": state,
        "started": run.start_time,
        "requested_by": run.parameters.get("requested_by"),
        "error": reason_of(run.state.message, "") if run.state and state == "failed" else None,
        "url": loaded.flow_run_url(run.id),
    }


def _shown(facts: dict[str, Any]) -> dict[str, Any]:
    what = flow_names.shown(facts["what"])
    return {name: _cell(value) for name, value in (facts | {"what": what}).items()}


def _cell(value: Any) -> Any:
    from fleet.base.plain_text import plain

    text = ", ".join(value) if isinstance(value, list) else value
    return plain(text) if isinstance(text, str) else text
