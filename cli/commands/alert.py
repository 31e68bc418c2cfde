"""`muster alert`: what needs you. `cli/grammar.py` adds the verbs that change something."""

import typer

from cli.options import AsJson
from runtime.opening import settings
from runtime.terminal.render import print_json, print_table, since

app = typer.Typer(help="What needs you. For thresholds: muster limit", no_args_is_help=True)


@app.command("list")
def list_alerts(as_json: AsJson = False) -> None:
    """List what needs you, and what is muted."""
    from cli.commands.status import _ask

    found = _ask(settings(), None)
    alerts = [*found.attention, *found.muted]
    if as_json:
        print_json(alerts)
    elif alerts:
        rows = [
            (
                each.id,
                "muted" if each.muted_until else each.severity,
                since(each.since, found.at),
                f"{each.line.rstrip('.')}. {each.remedy}",
            )
            for each in alerts
        ]
        print_table(("id", "severity", "for", "alert"), rows)
    else:
        typer.echo("Nothing needs you.")
