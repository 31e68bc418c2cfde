"""`./muster limit`: from which value on a reading needs you."""

from typing import Annotated

import typer

from catalogue.health import alerts
from cli.options import AsJson, Plan, Yes
from cli.own_state import change, user
from runtime.opening import registry, settings
from runtime.terminal.render import print_json, print_result, print_table

app = typer.Typer(help="Your own limits for disks, memory, heat and more.")

_READINGS = "disk, memory, temperature, load, battery, uptime, updates, held_updates or users."
ReadingName = Annotated[str, typer.Argument(metavar="READING", help=_READINGS)]
Target = Annotated[str, typer.Option("--on", help="A machine, a group, or all.")]


@app.command("set")
def set_limit(
    reading: ReadingName,
    value: Annotated[str, typer.Argument(help="In percent, °C, hours of uptime, or a number.")],
    target: Target = "all",
    as_json: AsJson = False,
    *,
    plan: Plan = False,
    yes: Yes = False,
) -> None:
    """Warn from this value on. A machine's limit overrides its groups', and those the fleet's."""
    try:
        number = float(value.rstrip("%°Ch "))
    except ValueError:
        raise typer.BadParameter(f"{value[:80]!r} is not a number, such as 70.") from None
    given = {"reading": reading, "value": number, "machine": target, "by": user()}
    limit = change(alerts.set_limit, given, plan, yes, as_json)[0]
    text = f"The limit for {limit.reading} on {target} is {number:g}, from the next check on."
    print_result(limit, text, as_json)


@app.command("list")
def list_limits(as_json: AsJson = False) -> None:
    """Show your limits, and the defaults."""
    from fleet.machines.readings.table import LIMITED
    from fleet.machines.registry import limits

    loaded = settings()
    with registry(loaded) as opened, opened.read() as session:
        found = limits.listing(session)
    if as_json:
        print_json(found)
        return
    rows = [(each.reading, f"{each.value:g}", each.target, each.by) for each in found]
    replaced = {each.reading for each in found if each.scope == "all"}
    for name, reading in LIMITED.items():
        if name not in replaced and (default := reading.limit(loaded)):
            rows.append((name, f"{default:g}", "all", "default"))
    print_table(("reading", "limit", "on", "set by"), sorted(rows, key=lambda row: row[0]))


@app.command("remove")
def remove_limit(
    reading: ReadingName,
    target: Target = "all",
    as_json: AsJson = False,
    *,
    plan: Plan = False,
    yes: Yes = False,
) -> None:
    """Remove a limit, so that the group's or the default applies again."""
    given = {"reading": reading, "machine": target}
    limit = change(alerts.remove_limit, given, plan, yes, as_json)[0]
    print_result(limit, f"Removed the limit for {limit.reading} on {target}.", as_json)
