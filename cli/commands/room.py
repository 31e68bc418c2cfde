"""`./muster room list`. The catalogue has the other verbs."""

import typer

from cli.options import AsJson
from runtime.opening import registry, settings
from runtime.terminal.render import print_json, print_table

app = typer.Typer(help="Rooms in which Muster listens and speaks.")

_SWITCHES = ("may_approve", "camera", "announce_urgent", "outside")


@app.command("list")
def list_rooms(as_json: AsJson = False) -> None:
    """Show the rooms, whether they listen, and what they may do."""
    from fleet.machines.registry import machines
    from fleet.rooms.overview import overview

    loaded = settings()
    with registry(loaded) as opened, opened.read() as session:
        found = overview(loaded, machines.listing(session))
    if as_json:
        print_json(found)
    elif not found:
        typer.echo("There are no rooms. Add one: muster room add kitchen --on MACHINE")
    else:
        rows = [
            (
                each.name,
                each.on or ("(retired)" if each.is_retired else "(this computer)"),
                each.state,
                ", ".join(x.replace("_", "-") for x in _SWITCHES if getattr(each, x)),
                "-".join(f"{end:%H:%M}" for end in each.quiet_hours or ()),
                each.reason,
            )
            for each in found
        ]
        print_table(("room", "on", "state", "switched on", "quiet hours", "reason"), rows)
