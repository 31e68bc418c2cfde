"""`muster job validate`, and the hidden verbs about provisioning jobs. See `cli/grammar.py`."""

from datetime import UTC, datetime
from functools import partial
from typing import TYPE_CHECKING, Annotated

import typer

from catalogue.home import own_host
from cli.commands import access, app_store
from cli.commands.deploy import validate
from cli.groups import Group
from cli.options import AsJson, Plan, Yes
from cli.own_state import change
from runtime.opening import open_prefect, registry, settings
from runtime.terminal.render import print_json, print_result, print_table, since
from standalone.base.errors import InvalidRequest, UnknownMachine, UnknownProvisioning

if TYPE_CHECKING:
    from clients.prefect.client import Prefect
    from fleet.machines.records import Provisioning
    from fleet.machines.registry.database import Registry
    from fleet.machines.states import ProvisioningState

app = typer.Typer(cls=Group, no_args_is_help=True)
app.command()(validate)
app.command()(app_store.search)
app.command()(app_store.notes)
app.command("exec")(access.execute)
app.command("cp")(access.copy)

ProvisioningId = Annotated[
    str,
    typer.Argument(
        metavar="JOB",
        help="The job's id or its first characters; or a machine's name, for its newest job.",
    ),
]

_SHORT = 8


@app.command("list")
def list_provisionings(
    as_json: AsJson = False,
    state: Annotated[
        str | None, typer.Option(help="Only jobs in this state, such as failed.")
    ] = None,
    machine: Annotated[str | None, typer.Option(help="Only jobs of this machine.")] = None,
    before: Annotated[
        str | None, typer.Option(metavar="JOB", help="Only jobs that follow this one in the list.")
    ] = None,
    limit: Annotated[int, typer.Option(min=1, max=500, help="How many jobs at most.")] = 500,
) -> None:
    """List the newest jobs, newest first."""
    from fleet.machines.registry import provisionings

    wanted = _provisioning_state(state)
    with registry() as opened, opened.read() as session:
        found = provisionings.listing(
            session, state=wanted, machine=machine, before=before, limit=limit
        )
    if as_json:
        print_json(found)
        return
    if not found:
        typer.echo("There are no such jobs.")
        return
    now = datetime.now(UTC)
    rows = [
        (
            each.id,
            each.machine_name,
            each.state,
            each.attempts,
            since(each.created_at, now),
            each.error,
        )
        for each in found
    ]
    print_table(("job", "machine", "state", "attempts", "made", "error"), rows)
    if len(found) == limit:
        typer.echo(f"Older ones: muster job list --before {found[-1].id}", err=True)


@app.command("show")
def show_provisioning(provisioning_id: ProvisioningId, as_json: AsJson = False) -> None:
    """Show one job, with the link to its run."""
    loaded = settings()
    with registry(loaded) as opened:
        provisioning = _find(opened, provisioning_id)
    url = loaded.flow_run_url(provisioning.flow_run_id) if provisioning.flow_run_id else None
    facts = provisioning.model_dump(mode="json" if as_json else "python") | {"run_url": url}
    if as_json:
        print_json(facts)
    else:
        print_table(("job", provisioning.id), [(name, value) for name, value in facts.items()])


@app.command("log")
def print_log(
    provisioning_id: ProvisioningId,
    follow: Annotated[
        bool, typer.Option("-f", "--follow", help="Keep printing until the job has ended.")
    ] = False,
) -> None:
    """Print the log of the job's flow run."""
    from runtime.terminal.flow_run import shown

    loaded = settings()
    with registry(loaded) as opened, open_prefect(loaded) as prefect:
        provisioning = _find(opened, provisioning_id)
        if not follow:
            for line in prefect.logs(_run_of(provisioning)):
                typer.echo(shown(line))
            return
        provisioning = follow_provisioning(opened, prefect, provisioning)
    typer.echo(f"The job {provisioning.state}.", err=True)


@app.command("retry")
def retry_provisioning(
    provisioning_id: ProvisioningId,
    *,
    as_json: AsJson = False,
    plan: Plan = False,
    yes: Yes = False,
) -> None:
    """Run a failed or cancelled job again, from where it stopped."""
    from netboot.dispatch import provisioning_control

    loaded = settings()
    with registry(loaded) as opened, open_prefect(loaded) as prefect:
        found = _find(opened, provisioning_id).id
        given = {"name": found, "work": partial(provisioning_control.retry, opened, prefect, found)}
        provisioning = change(own_host.retry_provisioning, given, plan, yes, as_json)
    text = f"Job {provisioning.id} of {provisioning.machine_name} will run again."
    print_result(
        provisioning, f"{text}\nFollow it: muster job log -f {provisioning.id[:_SHORT]}", as_json
    )


@app.command("cancel")
def cancel_provisioning(
    provisioning_id: ProvisioningId,
    *,
    as_json: AsJson = False,
    plan: Plan = False,
    yes: Yes = False,
) -> None:
    """Cancel a job; if it is running, its Ansible processes are stopped too."""
    from fleet.machines.states import ProvisioningState
    from netboot.dispatch import provisioning_control

    loaded = settings()
    with registry(loaded) as opened, open_prefect(loaded) as prefect:
        found = _find(opened, provisioning_id).id
        given = {
            "name": found,
            "work": partial(provisioning_control.cancel, opened, prefect, found),
        }
        provisioning = change(own_host.cancel_provisioning, given, plan, yes, as_json)
    ended = provisioning.state is ProvisioningState.CANCELLED
    text = f"Job {provisioning.id} is {'cancelled' if ended else 'being cancelled'}."
    print_result(provisioning, text, as_json)


def _find(registry: "Registry", provisioning_id: str) -> "Provisioning":
    """Find a job by id or id prefix; given a machine name, return that machine's newest job.

    Raises UnknownJob, or InvalidRequest if the prefix is ambiguous.
    """
    from fleet.machines.registry import machines, provisionings

    with registry.read() as session:
        begun = provisionings.beginning_with(session, provisioning_id)
        if len(begun) > 1:
            raise InvalidRequest(
                f"Several jobs have an id that begins with {provisioning_id[:80]!r}.",
                remedy="Give more characters of the id.",
            )
        if begun:
            return begun[0]
        try:
            machine = machines.find(session, provisioning_id)
        except UnknownMachine as error:
            raise UnknownProvisioning(
                f"There is no job {provisioning_id[:80]!r}, and no machine of that name.",
                remedy=error.remedy if "?" in error.remedy else "See: muster job list",
            ) from error
        newest = provisionings.listing(session, machine=machine.id, limit=1)
        if not newest:
            raise UnknownProvisioning(
                f"{machine.name} has no job yet.",
                remedy=f"A job is created when the machine calls home. See: muster machine show "
                f"{machine.name}",
            )
        return newest[0]


def _run_of(provisioning: "Provisioning") -> str:
    if provisioning.flow_run_id is None:
        raise InvalidRequest(
            f"Job {provisioning.id} has no run and so no log yet; it is {provisioning.state}.",
            remedy=f"Follow it: muster job log -f {provisioning.id[:_SHORT]}",
        )
    return provisioning.flow_run_id


def follow_provisioning(
    registry: "Registry", prefect: "Prefect", provisioning: "Provisioning"
) -> "Provisioning":
    """Print the log until the job and its flow run have ended and all lines have arrived."""
    from runtime.terminal.flow_run import lines_until, shown

    current = provisioning

    def has_ended() -> bool:
        nonlocal current
        current = _find(registry, provisioning.id)
        return _has_ended(prefect, current)

    for line in lines_until(prefect, lambda: current.flow_run_id, has_ended):
        typer.echo(shown(line))
    return current


def _has_ended(prefect: "Prefect", provisioning: "Provisioning") -> bool:
    """Whether the job and its flow run have both ended; the job's state lags after a retry."""
    from clients.prefect.responses import FINAL_STATES
    from fleet.machines.states import ACTIVE_PROVISIONING_STATES

    if provisioning.state in ACTIVE_PROVISIONING_STATES:
        return False
    if provisioning.flow_run_id is None:
        return True
    run = prefect.runs([provisioning.flow_run_id]).get(provisioning.flow_run_id)
    return run is None or run.state_type in FINAL_STATES


def _provisioning_state(text: str | None) -> "ProvisioningState | None":
    from fleet.machines.states import ProvisioningState

    if text is None:
        return None
    try:
        return ProvisioningState(text)
    except ValueError:
        raise InvalidRequest(
            f"Jobs have no state {text[:80]!r}.",
            remedy=f"Use one of: {', '.join(ProvisioningState)}.",
        ) from None
