"""`./muster calendar`: the calendars that the assistant reads."""

import sys
from typing import TYPE_CHECKING, Annotated

import typer

from cli.options import AsJson
from runtime.opening import settings
from runtime.terminal.render import print_json, print_result, print_table
from standalone.base.errors import NameTaken

if TYPE_CHECKING:
    from clients.calendars.copies import Calendars, CalendarState

app = typer.Typer(help="The calendars that the assistant reads. It never changes them.")

Name = Annotated[str, typer.Argument(help="The calendar's name, such as Family.")]
_SHARED = "Let rooms and household keys read it, not only operators."
_REPLACE = "Replace a calendar of that name without asking."


@app.command("add")
def add(
    name: Name,
    user: Annotated[str, typer.Option(help="The user name, if the server needs one.")] = "",
    shared: Annotated[bool, typer.Option("--shared", help=_SHARED)] = False,
    replace: Annotated[bool, typer.Option("--replace", help=_REPLACE)] = False,
    as_json: AsJson = False,
) -> None:
    """Connect a calendar by its ICS, webcal or CalDAV address.

    The address is a secret, so Muster asks for it, and with --user for the password too. A script
    writes them to standard input, one per line.
    """
    import asyncio

    from cli.auditing import audited

    calendars = _calendars()
    replace = replace or _is_replaced(calendars, name)
    address, password = _secret("Address"), _secret("Password") if user else ""
    with audited(calendars.settings, "add_calendar", "Connect a calendar"):
        adding = calendars.add(name, address, user, password, shared=shared, replace=replace)
        added = asyncio.run(adding)
    text = f"Connected {added.name}. Events: {added.events}. {_readers(added)}"
    print_result(added, "\n".join([text, *_problems(added)]), as_json)


@app.command("list")
def list_calendars(as_json: AsJson = False) -> None:
    """Show the calendars, and when each was last read."""
    found = _calendars().states()
    if as_json:
        print_json(found)
    elif not found:
        typer.echo("No calendar is connected. Add one: muster calendar add NAME")
    else:
        rows = [(e.name, e.server, "yes" if e.shared else "no", e.events, e.read_at) for e in found]
        print_table(("calendar", "server", "shared", "events", "last read"), rows)
        for line in (line for each in found for line in _problems(each)):
            typer.echo(line)


@app.command("refresh")
def refresh(as_json: AsJson = False) -> None:
    """Read all calendars now, and show them. Fails if one cannot be read."""
    import asyncio

    asyncio.run((calendars := _calendars()).refresh(only_due=False))
    list_calendars(as_json)
    if any(each.problem for each in calendars.states()):
        raise typer.Exit(1)


@app.command("share")
def share(
    name: Name,
    off: Annotated[bool, typer.Option("--off", help="Stop sharing it.")] = False,
    as_json: AsJson = False,
) -> None:
    """Let rooms and household keys read a calendar, not only operators."""
    from cli.auditing import audited

    calendars, verb = _calendars(), "Stop sharing" if off else "Share"
    with audited(calendars.settings, "share_calendar", f"{verb} the calendar {name[:60]}"):
        changed = calendars.share(name, shared=not off)
    print_result(changed, f"{changed.name}: {_readers(changed)}", as_json)


@app.command("remove")
def remove(name: Name, as_json: AsJson = False) -> None:
    """Forget a calendar's address, password and events. The calendar itself stays as it is."""
    from cli.auditing import audited

    calendars = _calendars()
    with audited(calendars.settings, "remove_calendar", f"Remove the calendar {name[:60]}"):
        removed = calendars.remove(name)
    print_result(removed, f"Removed {removed.name}.", as_json)


def _calendars() -> Calendars:
    from clients.calendars.copies import Calendars

    return Calendars(settings())


def _is_replaced(calendars: Calendars, name: str) -> bool:
    """Whether the name is taken, and the owner agrees to replace its calendar."""
    try:
        calendars.require_free(name)
    except NameTaken as taken:
        if not sys.stdin.isatty():
            raise NameTaken(taken.detail, remedy="Choose another name, or add --replace.") from None
        return typer.confirm(f"{taken.detail} Replace it?", abort=True, err=True)
    return False


def _secret(label: str) -> str:
    if sys.stdin.isatty():
        return typer.prompt(label, hide_input=True, err=True)
    return sys.stdin.readline().rstrip("\r\n")


def _readers(state: CalendarState) -> str:
    return (
        "Rooms and household keys can read it." if state.shared else "Only operators can read it."
    )


def _problems(state: CalendarState) -> list[str]:
    skipped = f"Cannot read these events: {', '.join(state.skipped[:10])}" if state.skipped else ""
    return [f"{state.name}: {text}" for text in (state.problem, skipped) if text]
