"""The `muster cluster` commands that show and change jobs."""

from collections.abc import Callable
from typing import TYPE_CHECKING, Annotated, TypeVar

import typer

if TYPE_CHECKING:
    from clients.cluster.nomad_jobs import Jobs
    from fleet.settings import Settings

T = TypeVar("T")

app = typer.Typer()

JobName = Annotated[str, typer.Argument(metavar="JOB", help="The job.", show_default=False)]


@app.command("jobs")
def jobs(
    name: Annotated[
        str | None,
        typer.Argument(
            metavar="JOB", help="Only this job, and why it does not run if it does not."
        ),
    ] = None,
    as_json: Annotated[bool, typer.Option("--json", help="Print JSON, for scripts.")] = False,
) -> None:
    """Show what runs on the cluster, on which machines and at which addresses."""
    from cli.output.render import print_json, print_table
    from cli.registry import settings_for_machines
    from clients.cluster.nomad_jobs import Jobs

    loaded = settings_for_machines()
    if name:
        report = on_jobs(loaded, lambda jobs: jobs.report(name))
        if as_json:
            print_json(report)
        else:
            typer.echo("\n".join(report.sentences))
        return
    found = on_jobs(loaded, Jobs.listing)
    if as_json:
        print_json(found)
    else:
        columns = ("job", "status", "running", "waiting", "where")
        print_table(
            columns, [(j.name, j.status, j.running, j.waiting, "\n".join(j.places)) for j in found]
        )


@app.command("logs")
def logs(
    name: JobName,
    follow: Annotated[
        bool, typer.Option("--follow", "-f", help="Keep printing new lines, until Ctrl-C.")
    ] = False,
    lines: Annotated[
        int,
        typer.Option("--lines", "--tail", "-n", min=0, max=100_000, help="Last lines of each log."),
    ] = 100,
    machine: Annotated[str | None, typer.Option(help="Only the logs on this machine.")] = None,
    as_json: Annotated[
        bool, typer.Option("--json", help="Print JSON; with --follow, one object per line.")
    ] = False,
) -> None:
    """Show what a job writes to stdout and stderr, on all its machines."""
    import asyncio
    from contextlib import suppress

    from cli.output.job_logs import follow_logs, print_logs
    from cli.output.render import print_json
    from cli.registry import known_machines, settings_for_machines
    from clients.cluster.connection import on_nomad
    from clients.cluster.nomad_logs import LogReader
    from fleet.redaction import Redactor

    loaded = settings_for_machines()
    reader = LogReader(name, Redactor(), lines=lines, machine=machine)
    if follow:
        with suppress(KeyboardInterrupt):
            asyncio.run(follow_logs(loaded, known_machines(loaded), reader, as_json=as_json))
        return
    found = asyncio.run(on_nomad(loaded, known_machines(loaded), reader.read))
    if as_json:
        print_json(found)
    elif any(log.text or log.error for log in found):
        print_logs(found)
    else:
        typer.echo(f"{name} has no log lines. Its state: muster cluster jobs {name}", err=True)
    if any(log.error for log in found):
        raise typer.Exit(1)


@app.command("restart")
def restart(name: JobName) -> None:
    """Restart a job's instances, one at a time."""
    from cli.flow_run import RESTART_JOB

    _run(RESTART_JOB, name=name)


@app.command("scale")
def scale(
    name: JobName, count: Annotated[int, typer.Argument(min=0, max=1000, help="How many.")]
) -> None:
    """Set the number of instances of a job, until its next deployment."""
    from cli.flow_run import SCALE_EXPERT

    _run(SCALE_EXPERT, name=name, count=count)


@app.command("roll-back")
def roll_back(name: JobName) -> None:
    """Roll a job back to its previous stable version."""
    from cli.flow_run import ROLL_BACK_EXPERT

    _run(ROLL_BACK_EXPERT, name=name)


@app.command("stop")
def stop(name: JobName) -> None:
    """Stop a job. `muster deploy` starts it again."""
    from cli.flow_run import STOP_EXPERT

    _run(STOP_EXPERT, name=name)


@app.command("drain")
def drain(
    machine: Annotated[str, typer.Argument(metavar="MACHINE", help="The machine's name.")],
    back: Annotated[bool, typer.Option("--back", help="Give it jobs again.")] = False,
) -> None:
    """Move all jobs away from a machine, so that it can be switched off for a while."""
    from cli.flow_run import DRAIN_MACHINE

    _run(DRAIN_MACHINE, machine=machine, back=back)


def _run(deployment: str, **parameters: str | int) -> None:
    from cli.flow_run import run_to_end
    from cli.registry import settings_for_machines

    run_to_end(settings_for_machines(), deployment, parameters)


def on_jobs(loaded: "Settings", work: "Callable[[Jobs], T]") -> T:
    """Call `work` with the cluster's Nomad jobs client."""
    import asyncio

    from cli.registry import known_machines
    from clients.cluster.connection import on_nomad
    from clients.cluster.nomad_jobs import Jobs

    machines = known_machines(loaded)
    return asyncio.run(on_nomad(loaded, machines, lambda nomad: work(Jobs(nomad))))
