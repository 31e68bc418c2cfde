"""`muster job status` and `logs`. `cli/tree.py` and the catalogue add the other verbs."""

from contextlib import suppress
from typing import Annotated

import typer

from cli.options import AsJson
from cli.output.applications import print_wake_hints
from runtime.opening import settings_for_machines, shown_machines
from runtime.terminal.render import print_json, print_table

app = typer.Typer(help="What runs on the cluster.")

JobName = Annotated[str, typer.Argument(metavar="JOB", help="The job.")]


@app.command("status")
def status(
    name: Annotated[
        str | None,
        typer.Argument(
            metavar="JOB", help="Only this job, and why it does not run if it does not."
        ),
    ] = None,
    stopped: Annotated[bool, typer.Option("--all", help="Also list stopped jobs.")] = False,
    as_json: AsJson = False,
) -> None:
    """Show what runs on the cluster, on which machines and at which addresses."""
    import asyncio
    from functools import partial

    from clients.cluster.connection import on_nomad
    from clients.cluster.job_overview import JobOverview
    from fleet.applications.job_history import history_of
    from fleet.base.error_details import without_details

    loaded = settings_for_machines()
    fleet = shown_machines(loaded)
    overview = JobOverview(loaded, fleet, history_of(loaded), partial(on_nomad, loaded, fleet))
    if name:
        report = asyncio.run(overview.report(name))
        if as_json:
            print_json(report)
        else:
            typer.echo("\n".join(report.sentences))
            print_wake_hints([report.state])
        return
    found = asyncio.run(overview.listing(stopped=stopped))
    for note in overview.notes:
        typer.echo(without_details(note.to("en")), err=True)
    if as_json:
        print_json(found)
    else:
        columns = ("job", "type", "status", "running", "waiting", "where")
        rows = [
            (j.name, j.type, j.health, j.running, j.waiting, "\n".join(j.places)) for j in found
        ]
        print_table(columns, rows)
        for each in (each for each in found if each.application or each.health == "setting_up"):
            typer.echo(each.sentence)
        print_wake_hints(found)
        if job := next((j for j in found if j.is_failing or j.health == "pending"), None):
            typer.echo(f"To see why a job does not run: muster job status {job.name}", err=True)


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
    task: Annotated[
        str | None, typer.Option("--task", "--container", help="Only this task or Compose service.")
    ] = None,
    as_json: Annotated[
        bool, typer.Option("--json", help="Print JSON; with --follow, one object per line.")
    ] = False,
    *,
    reveal: Annotated[
        bool, typer.Option("--reveal", help="Show passwords too. The audit log records this.")
    ] = False,
) -> None:
    """Show what a job writes to stdout and stderr, on all its machines."""
    import asyncio

    from cli.commands.job_logs import audit_reveal, follow_logs, print_logs
    from clients.cluster.connection import on_nomad
    from clients.cluster.nomad_logs import LogReader
    from fleet.applications.job_history import history_of

    loaded = settings_for_machines()
    history = history_of(loaded)
    if reveal:
        audit_reveal(loaded, name)
    redact = str if reveal else history.redact
    reader = LogReader(name, redact, lines=lines, machine=machine, history=history, task=task)
    if follow:
        with suppress(KeyboardInterrupt):
            asyncio.run(follow_logs(loaded, shown_machines(loaded), reader, as_json=as_json))
        return
    found = asyncio.run(on_nomad(loaded, shown_machines(loaded), reader.read))
    if as_json:
        print_json(found)
    elif any(log.text or log.error for log in found):
        print_logs(found)
    else:
        what = f"{task} of {name}" if task else name
        typer.echo(f"{what} has no log lines. Its state: muster job status {name}", err=True)
    if any(log.error for log in found):
        raise typer.Exit(1)
