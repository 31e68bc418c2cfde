"""`./muster todo`: failures that need a person, from TODO.md."""

from typing import Annotated

import typer

from catalogue.health import alerts
from cli.groups import Group
from cli.options import AsJson, Plan, Yes
from cli.own_state import change, user

app = typer.Typer(cls=Group, invoke_without_command=True)


@app.callback()
def todo(
    context: typer.Context,
    everything: Annotated[bool, typer.Option("--all", help="Show solved entries too.")] = False,
    as_json: AsJson = False,
) -> None:
    """Print the open entries of TODO.md: failures that no later run has solved."""
    if context.invoked_subcommand:
        return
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


@app.command()
def dismiss(
    ids: Annotated[
        list[str] | None, typer.Argument(help="From `muster todo`.", show_default=False)
    ] = None,
    everything: Annotated[bool, typer.Option("--all", help="Every failed request.")] = False,
    *,
    as_json: AsJson = False,
    plan: Plan = False,
    yes: Yes = False,
) -> None:
    """Tick failed requests that you will not retry. An outage ends only with its cause."""
    from runtime.terminal.render import print_result

    if bool(ids) == everything:
        raise typer.BadParameter("Give either ids or --all.")
    done = change(alerts.dismiss, {"requests": ids or None, "by": user()}, plan, yes, as_json)
    text = "\n".join(f"Dismissed: {each.title}" for each in done)
    print_result([each.title for each in done], text or "There are no failed requests.", as_json)
