"""The `muster cluster` commands that show and change jobs."""

from pathlib import Path
from typing import Annotated

import typer

from cli.commands import cluster_open

_MAX_PAYLOAD = 16 * 1024

app = typer.Typer()
app.add_typer(cluster_open.app)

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
    from cli.registry import on_jobs, settings_for_machines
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
        columns = ("job", "type", "status", "running", "waiting", "where")
        rows = [
            (j.name, j.type, j.health, j.running, j.waiting, "\n".join(j.places)) for j in found
        ]
        print_table(columns, rows)
        if job := next((j for j in found if j.is_failing or j.health == "pending"), None):
            typer.echo(f"To see why a job does not run: muster cluster jobs {job.name}", err=True)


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
    from fleet.cluster.job_history import history_of

    loaded = settings_for_machines()
    history = history_of(loaded)
    reader = LogReader(name, history.redact, lines=lines, machine=machine, history=history)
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

    _change(RESTART_JOB, name)


@app.command("dispatch")
def dispatch(
    name: JobName,
    meta: Annotated[
        list[str] | None,
        typer.Option(metavar="KEY=VALUE", help="For a parameterized job.", show_default=False),
    ] = None,
    payload: Annotated[
        Path | None,
        typer.Option(metavar="FILE", help="A text for a parameterized job.", show_default=False),
    ] = None,
) -> None:
    """Dispatch a parameterized job, or run a periodic or batch job now."""
    from cli.commands.deploy import pairs
    from cli.flow_run import DISPATCH_JOB

    data = b""
    try:
        if payload:
            with payload.open("rb") as file:
                data = file.read(_MAX_PAYLOAD + 1)
        if len(data) > _MAX_PAYLOAD:
            raise ValueError("Nomad takes at most 16 KiB")
        text = data.decode()
    except (OSError, ValueError) as error:
        raise typer.BadParameter(str(error), param_hint="--payload") from None
    _change(DISPATCH_JOB, name, meta=dict(pairs(meta, "--meta")), payload=text)


@app.command("scale")
def scale(
    name: JobName,
    count: Annotated[int, typer.Argument(min=0, max=1000, help="How many.")],
    group: Annotated[str | None, typer.Option(help="The task group, if it has several.")] = None,
) -> None:
    """Set the number of instances of a job, until its next deployment."""
    from cli.flow_run import SCALE_EXPERT

    _change(SCALE_EXPERT, name, count=count, group=group)


@app.command("roll-back")
def roll_back(name: JobName) -> None:
    """Roll a job back to its previous stable version."""
    from cli.flow_run import ROLL_BACK_EXPERT

    _change(ROLL_BACK_EXPERT, name)


@app.command("stop")
def stop(name: JobName) -> None:
    """Stop a job, and its runs. `muster deploy` starts it again."""
    from cli.flow_run import STOP_EXPERT

    _change(STOP_EXPERT, name)


@app.command("drain")
def drain(
    machine: Annotated[str, typer.Argument(metavar="MACHINE", help="The machine's name.")],
    back: Annotated[bool, typer.Option("--back", help="Give it jobs again.")] = False,
) -> None:
    """Move all jobs away from a machine, so that it can be switched off for a while."""
    from cli.flow_run import DRAIN_MACHINE, run_to_end
    from cli.registry import known_machines, settings_for_machines
    from fleet.cluster import servers
    from fleet.errors import UnknownMachine
    from fleet.names import did_you_mean

    loaded = settings_for_machines()
    members = servers.members(known_machines(loaded))
    chosen = next((each for each in members if machine.lower() in {each.name, each.id}), None)
    if chosen is None:
        raise UnknownMachine(
            f"The cluster has no member {machine[:100]!r}.",
            remedy=did_you_mean(machine, (m.name for m in members)) or "See: muster cluster status",
        )
    run_to_end(loaded, DRAIN_MACHINE, {"machine": chosen.name, "back": back})


def _change(deployment: str, name: str, **parameters: object) -> None:
    """Run a flow on a job. A mistyped name is refused before the run starts."""
    from cli.flow_run import run_to_end
    from cli.registry import on_jobs, settings_for_machines

    loaded = settings_for_machines()
    exact = on_jobs(loaded, lambda jobs: jobs.name(name))
    run_to_end(loaded, deployment, {"name": exact, **parameters})
