"""`./muster mute` and `unmute`: keep what you know about out of the status and notifications."""

from collections.abc import Iterator
from contextlib import contextmanager
from typing import TYPE_CHECKING, Annotated

import typer

from cli.options import AsJson

if TYPE_CHECKING:
    from sqlalchemy.orm import Session

    from fleet.conditions.current import Snapshot
    from fleet.settings import Settings

_TARGET = "A machine, a kind such as disk_full, or an id from `muster status --all`."


def mute(
    target: Annotated[str | None, typer.Argument(help=_TARGET, show_default=False)] = None,
    until: Annotated[
        str, typer.Option(help='A duration (30m, 2h, 7d, 2w) or a time ("tomorrow at 8").')
    ] = "1d",
    as_json: AsJson = False,
) -> None:
    """Mute a machine or a condition for a while. Without a target, list the mutes."""
    from cli.output.render import print_json, print_table
    from fleet.conditions import silencing
    from fleet.conditions.model import Mute
    from fleet.schedules import parse_until

    with conditions_at_hand() as (session, loaded, found, user):
        shown = found.mutes
        if target:
            end = parse_until(until, found.at.astimezone(loaded.zone))
            shown = [Mute(target=target, until=end, by=user)]
            silencing.mute(session, found, shown[0])
    if as_json:
        print_json(shown)
    elif shown:
        print_table(("muted", "until", "by"), [(m.target, m.until, m.by) for m in shown])
    else:
        typer.echo("Nothing is muted.")


def unmute(target: Annotated[str, typer.Argument(help="As `muster mute` lists it.")]) -> None:
    """End a mute early."""
    from fleet.errors import InvalidRequest
    from fleet.registry import mutes

    with conditions_at_hand() as (session, *_):
        if not mutes.remove(session, target):
            raise InvalidRequest(f"{target[:80]!r} is not muted.", remedy="See: muster mute")
    typer.echo(f"{target} is no longer muted.")


@contextmanager
def conditions_at_hand() -> "Iterator[tuple[Session, Settings, Snapshot, str]]":
    """A writing session, the settings, the findings and the user. The API need not be running."""
    import getpass
    import os
    from datetime import UTC, datetime

    from cli.registry import registry, settings
    from fleet.conditions import current

    loaded, now = settings(), datetime.now(UTC)
    with registry(loaded) as opened, opened.write() as session:
        found = current.snapshot(session, loaded, now, started_at=now)
        yield session, loaded, found, os.environ.get("SUDO_USER") or getpass.getuser()
