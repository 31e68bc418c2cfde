"""`./muster status`: what needs attention, then the fleet."""

from collections.abc import Sequence
from importlib import import_module
from typing import TYPE_CHECKING, Annotated

import typer

from cli.options import AsJson
from cli.output.exit_codes import NEEDS_ATTENTION

if TYPE_CHECKING:
    from fleet.health.conditions import Condition, Status
    from fleet.home.settings import Settings

_MAX_ITEMS = 8
_MAX_MACHINES = 20
_COLOURS = {"critical": "red", "warning": "yellow", "request": None}


def status(
    everything: Annotated[
        bool,
        typer.Option("--all", help="Show every item, with its evidence and id, and every machine."),
    ] = False,
    as_json: AsJson = False,
) -> None:
    """Show what needs you, then the health of the fleet.

    Exits with 0 if nothing needs you, with 3 if something does, and with 1 on an error.
    """
    from runtime.opening import settings
    from runtime.terminal.render import print_json

    loaded = settings()
    found = _ask(loaded, None if everything or as_json else _MAX_MACHINES)
    if as_json:
        print_json(found)
    else:
        _print_conditions(found, everything)
        _print_applications(loaded, found)
        _print_fleet(found)
    if not found.ok:
        raise typer.Exit(NEEDS_ATTENTION)


def _ask(loaded: Settings, limit: int | None) -> Status:
    """The API's status. Without the API, the same is computed here, which takes longer."""
    from clients.status import fetch_status

    answer, is_running = fetch_status(loaded, limit, _load_printing)
    return answer or _compute(loaded, limit, is_running=is_running)


def _compute(loaded: Settings, limit: int | None, *, is_running: bool) -> Status:
    from dataclasses import replace
    from datetime import UTC, datetime

    from fleet.health import current
    from fleet.health.rules.muster import explained
    from monitor.own_files import full_disk
    from runtime.opening import registry
    from standalone.base.errors import DiskFull, SetupFailed

    now, started_at = datetime.now(UTC), datetime.fromtimestamp(0, UTC) if is_running else None
    full = full_disk(loaded)
    try:
        with registry(loaded) as opened, opened.read() as session:
            found = current.snapshot(session, loaded, now, started_at=started_at)
            if full:
                found = replace(found, findings=explained([*found.findings, full]))
            return current.status(session, loaded, found, "en", limit)
    except SetupFailed as error:
        if full:  # SQLite needs room even to read
            raise DiskFull(f"{full.message('en')}.", remedy=full.message("en", "remedy")) from error
        raise


def _load_printing() -> None:
    """These imports take as long as the API's answer for 1,000 machines."""
    for module in ("cli.output.health_text", "runtime.terminal.progress", "rich.table"):
        import_module(module)


def _print_conditions(found: Status, everything: bool) -> None:
    items = found.attention
    typer.secho(f"Needs you ({len(items)})" if items else "Nothing needs you.", bold=True)
    _print_items(found, items, everything)
    if found.muted:
        typer.secho(f"Muted ({len(found.muted)})", bold=True)
        _print_items(found, found.muted, everything)
    typer.echo()


def _print_items(found: Status, items: Sequence[Condition], everything: bool) -> None:
    from runtime.terminal.render import since

    shown = items if everything else items[:_MAX_ITEMS]
    for item in shown:
        if item.muted_until:
            typer.echo(f"  {item.line.rstrip('.')} (until {item.muted_until.astimezone():%F %R})")
        else:
            line = typer.style(item.line.rstrip("."), fg=_COLOURS[item.severity])
            age = f" ({since(item.since, found.at)} ago)" if item.since else ""
            typer.echo(f"  {line}{age}. {item.remedy}".rstrip())
        if everything:
            typer.secho(f"    {item.severity} · {item.id} · {item.evidence}".rstrip(" ·"), dim=True)
    _print_rest(len(items) - len(shown))


def _print_applications(loaded: Settings, found: Status) -> None:
    """Those that do not run for a reason that needs no attention by itself."""
    from fleet.applications import activity

    if not (
        found.counts.keys() & {"off", "offline"} or activity.current(loaded)
    ):  # spares the slow imports
        return
    from cli.output.applications import print_wake_hints
    from fleet.health import application_overview

    if jobs := application_overview.not_running(loaded, found.machines):
        typer.secho("Applications", bold=True)
        for each in jobs:
            typer.echo(f"  {each.headline('en')}")
        print_wake_hints(jobs)
        typer.echo()


def _print_fleet(found: Status) -> None:
    from cli.output import health_text
    from runtime.terminal.render import print_table

    if not found.counts:
        typer.echo("There are no machines yet: muster machine add NAME")
        return
    counts = sorted(found.counts.items(), key=lambda each: -each[1])
    typer.secho(f"Machines: {', '.join(f'{n} {name}' for name, n in counts)}", bold=True)
    urgent = {item.machine for item in found.attention}
    fleet = sorted(found.machines, key=lambda machine: machine.name not in urgent)
    rows = [(m.name, m.state, *health_text.overview_row(m.health, found.at)) for m in fleet]
    print_table(("name", "state", *health_text.OVERVIEW_COLUMNS), rows)
    _print_rest(sum(found.counts.values()) - len(fleet))
    if found.energy:
        typer.echo(f"\nLast 30 days: {health_text.energy(found.energy)}")


def _print_rest(count: int) -> None:
    if count > 0:
        typer.echo(f"… and {count} more: muster status --all")
