"""`./muster todo`: failures that need a person, from TODO.md."""

from typing import Annotated

import typer

from cli.options import AsJson

app = typer.Typer(help="Failures that no later run has solved, from TODO.md.")


@app.command("list")
def list_entries(
    everything: Annotated[bool, typer.Option("--all", help="Show solved entries too.")] = False,
    as_json: AsJson = False,
) -> None:
    """Print the open entries of TODO.md: failures that no later run has solved."""
    from dataclasses import asdict

    from fleet.home import todo as todo_file
    from runtime.opening import settings
    from runtime.terminal.render import print_json, print_table

    loaded = settings()
    entries = [e for e in todo_file.read(loaded.todo_file) if e.open or everything]
    if as_json:
        print_json([asdict(entry) for entry in entries])
        return
    if not entries:
        typer.echo(f"Nothing to do ({loaded.todo_file}).")
        return
    rows = [
        (
            "open" if e.open else "closed",
            None if e.is_finding else e.flow_run_id[: todo_file.SHORT_ID],
            e.title,
            None if e.flow_run_id == todo_file.NO_RUN else loaded.flow_run_url(e.flow_run_id),
        )
        for e in entries
    ]
    print_table(("state", "id", "failure", "run"), rows)
    typer.echo(f"Excerpts of their logs: {loaded.todo_file}")
    if any(e.open and not e.is_finding for e in entries):
        typer.echo("If you will not retry one: muster alert dismiss ID")
