"""`./muster status`: what needs attention, then the fleet."""

from collections import Counter
from collections.abc import Sequence
from datetime import UTC, datetime
from typing import TYPE_CHECKING, Annotated

import typer

if TYPE_CHECKING:
    from fleet.health.attention import Item
    from fleet.health.models import MachineHealth

# 1 is a failure of the command itself, and 2 a usage error.
NEEDS_ATTENTION = 3
_MAX_ITEMS = 8
_MAX_MACHINES = 20


def status(
    everything: Annotated[
        bool, typer.Option("--all", help="Show every item and machine, not just one screen.")
    ] = False,
    as_json: Annotated[bool, typer.Option("--json", help="Print JSON, for scripts.")] = False,
) -> None:
    """Show what needs you, then the health of the fleet.

    Exits with 0 if nothing needs you, with 3 if something does, and with 1 on an error.
    """
    from cli.output.render import print_json
    from cli.registry import registry, settings
    from fleet import todo
    from fleet.backup import problems
    from fleet.health.attention import needing_attention
    from fleet.registry import health

    loaded, now = settings(), datetime.now(UTC)
    with registry(loaded) as opened, opened.read() as session:
        fleet = health.overview(session, loaded, now=now)
        backups = problems.find(loaded, session, (each.health for each in fleet), now)
    items = needing_attention(
        fleet, todo.read(loaded.todo_file), is_monitored=bool(loaded.health_every), backups=backups
    )
    if as_json:
        print_json({"ok": not items, "at": now, "attention": items, "machines": fleet})
    else:
        _print_items(items, len(items) if everything else _MAX_ITEMS)
        urgent = {item.machine for item in items}
        fleet.sort(key=lambda machine: machine.name not in urgent)
        _print_fleet(fleet, len(fleet) if everything else _MAX_MACHINES, now)
    if items:
        raise typer.Exit(NEEDS_ATTENTION)


def _print_items(items: "Sequence[Item]", limit: int) -> None:
    typer.secho(f"Needs you ({len(items)})" if items else "Nothing needs you.", bold=True)
    for item in items[:limit]:
        where = f"{item.machine}: " if item.machine else ""
        typer.echo(f"  {where}{item.text.rstrip('.')}. {item.remedy}".rstrip())
    _print_rest(len(items) - limit)
    typer.echo()


def _print_fleet(fleet: "Sequence[MachineHealth]", limit: int, now: datetime) -> None:
    from cli.output import health_text
    from cli.output.render import print_table

    if not fleet:
        typer.echo("There are no machines yet: muster machine add NAME")
        return
    counts = Counter(machine.health.status for machine in fleet)
    summary = ", ".join(f"{count} {name}" for name, count in counts.most_common())
    typer.secho(f"Machines: {summary}", bold=True)
    rows = [(m.name, m.state, *health_text.overview_row(m.health, now)) for m in fleet[:limit]]
    print_table(("name", "state", *health_text.OVERVIEW_COLUMNS), rows)
    _print_rest(len(fleet) - limit)
    if used := [machine.energy for machine in fleet if machine.energy]:
        typer.echo(f"\nLast 30 days: {health_text.energy(used)}")


def _print_rest(count: int) -> None:
    if count > 0:
        typer.echo(f"… and {count} more: muster status --all")
