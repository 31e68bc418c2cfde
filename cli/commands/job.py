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
from standalone.base.errors import InvalidRequest, UnknownJob, UnknownMachine

if TYPE_CHECKING:
    from clients.prefect.client import Prefect
    from fleet.machines.records import Job
    from fleet.machines.registry.database import Registry
    from fleet.machines.states import JobState

app = typer.Typer(cls=Group, no_args_is_help=True)
app.command()(validate)
app.command()(app_store.search)
app.command()(app_store.notes)
app.command("exec")(access.execute)
app.command("cp")(access.copy)

JobId = Annotated[
    str,
    typer.Argument(
        metavar="JOB",
        help="The job's id or its first characters; or a machine's name, for its newest job.",
    ),
]

_SHORT = 8


@app.command("list")
def list_jobs(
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
    from fleet.machines.registry import jobs

    wanted = _job_state(state)
    with registry() as opened, opened.read() as session:
        found = jobs.listing(session, state=wanted, machine=machine, before=before, limit=limit)
    if as_json:
        print_json(found)
        return
    if not found:
        typer.echo("There are no such jobs.")
        return
    now = datetime.now(UTC)
    rows = [
        (job.id, job.machine_name, job.state, job.attempts, since(job.created_at, now), job.error)
        for job in found
    ]
    print_table(("job", "machine", "state", "attempts", "made", "error"), rows)
    if len(found) == limit:
        typer.echo(f"Older ones: muster job list --before {found[-1].id}", err=True)


@app.command("show")
def show_job(job_id: JobId, as_json: AsJson = False) -> None:
    """Show one job, with the link to its run."""
    loaded = settings()
    with registry(loaded) as opened:
        job = _find(opened, job_id)
    url = loaded.flow_run_url(job.flow_run_id) if job.flow_run_id else None
    facts = job.model_dump(mode="json" if as_json else "python") | {"run_url": url}
    if as_json:
        print_json(facts)
    else:
        print_table(("job", job.id), [(name, value) for name, value in facts.items()])


@app.command("log")
def print_log(
    job_id: JobId,
    follow: Annotated[
        bool, typer.Option("-f", "--follow", help="Keep printing until the job has ended.")
    ] = False,
) -> None:
    """Print the log of the job's flow run."""
    from runtime.terminal.flow_run import shown

    loaded = settings()
    with registry(loaded) as opened, open_prefect(loaded) as prefect:
        job = _find(opened, job_id)
        if not follow:
            for line in prefect.logs(_run_of(job)):
                typer.echo(shown(line))
            return
        job = follow_job(opened, prefect, job)
    typer.echo(f"The job {job.state}.", err=True)


@app.command("retry")
def retry_job(
    job_id: JobId, *, as_json: AsJson = False, plan: Plan = False, yes: Yes = False
) -> None:
    """Run a failed or cancelled job again, from where it stopped."""
    from netboot.dispatch import job_control

    loaded = settings()
    with registry(loaded) as opened, open_prefect(loaded) as prefect:
        found = _find(opened, job_id).id
        given = {"name": found, "work": partial(job_control.retry, opened, prefect, found)}
        job = change(own_host.retry_provisioning, given, plan, yes, as_json)
    text = f"Job {job.id} of {job.machine_name} will run again."
    print_result(job, f"{text}\nFollow it: muster job log -f {job.id[:_SHORT]}", as_json)


@app.command("cancel")
def cancel_job(
    job_id: JobId, *, as_json: AsJson = False, plan: Plan = False, yes: Yes = False
) -> None:
    """Cancel a job; if it is running, its Ansible processes are stopped too."""
    from fleet.machines.states import JobState
    from netboot.dispatch import job_control

    loaded = settings()
    with registry(loaded) as opened, open_prefect(loaded) as prefect:
        found = _find(opened, job_id).id
        given = {"name": found, "work": partial(job_control.cancel, opened, prefect, found)}
        job = change(own_host.cancel_provisioning, given, plan, yes, as_json)
    ended = job.state is JobState.CANCELLED
    text = f"Job {job.id} of {job.machine_name} is {'cancelled' if ended else 'being cancelled'}."
    print_result(job, text, as_json)


def _find(registry: "Registry", job_id: str) -> "Job":
    """Find a job by id or id prefix; given a machine name, return that machine's newest job.

    Raises UnknownJob, or InvalidRequest if the prefix is ambiguous.
    """
    from fleet.machines.registry import jobs, machines

    with registry.read() as session:
        begun = jobs.beginning_with(session, job_id)
        if len(begun) > 1:
            raise InvalidRequest(
                f"Several jobs have an id that begins with {job_id[:80]!r}.",
                remedy="Give more characters of the id.",
            )
        if begun:
            return begun[0]
        try:
            machine = machines.find(session, job_id)
        except UnknownMachine as error:
            raise UnknownJob(
                f"There is no job {job_id[:80]!r}, and no machine of that name.",
                remedy=error.remedy if "?" in error.remedy else "See: muster job list",
            ) from error
        newest = jobs.listing(session, machine=machine.id, limit=1)
        if not newest:
            raise UnknownJob(
                f"{machine.name} has no job yet.",
                remedy=f"A job is created when the machine calls home. See: muster machine show "
                f"{machine.name}",
            )
        return newest[0]


def _run_of(job: "Job") -> str:
    if job.flow_run_id is None:
        raise InvalidRequest(
            f"Job {job.id} has no run and so no log yet; it is {job.state}.",
            remedy=f"Follow it: muster job log -f {job.id[:_SHORT]}",
        )
    return job.flow_run_id


def follow_job(registry: "Registry", prefect: "Prefect", job: "Job") -> "Job":
    """Print the log until the job and its flow run have ended and all lines have arrived."""
    from runtime.terminal.flow_run import lines_until, shown

    current = job

    def has_ended() -> bool:
        nonlocal current
        current = _find(registry, job.id)
        return _has_ended(prefect, current)

    for line in lines_until(prefect, lambda: current.flow_run_id, has_ended):
        typer.echo(shown(line))
    return current


def _has_ended(prefect: "Prefect", job: "Job") -> bool:
    """Whether the job and its flow run have both ended; the job's state lags after a retry."""
    from clients.prefect.responses import FINAL_STATES
    from fleet.machines.states import ACTIVE_JOB_STATES

    if job.state in ACTIVE_JOB_STATES:
        return False
    if job.flow_run_id is None:
        return True
    run = prefect.runs([job.flow_run_id]).get(job.flow_run_id)
    return run is None or run.state_type in FINAL_STATES


def _job_state(text: str | None) -> "JobState | None":
    from fleet.machines.states import JobState

    if text is None:
        return None
    try:
        return JobState(text)
    except ValueError:
        raise InvalidRequest(
            f"Jobs have no state {text[:80]!r}.", remedy=f"Use one of: {', '.join(JobState)}."
        ) from None
