"""`./muster alert mute` and `unmute`: keep known problems out of the status and notifications."""

from datetime import UTC, datetime
from typing import Annotated

import typer

from catalogue.health import alerts
from cli.options import AsJson, Plan, Yes
from cli.own_state import change, user
from runtime.opening import registry
from runtime.terminal.render import print_json, print_result, print_table
from standalone.base.errors import InvalidRequest

_TARGET = "A machine, a kind such as disk_full, or an id from `muster status --all`."


def mute(
    target: Annotated[str | None, typer.Argument(help=_TARGET, show_default=False)] = None,
    until: Annotated[
        str, typer.Option(help='A duration (30m, 2h, 7d, 2w) or a time ("tomorrow at 8").')
    ] = "1d",
    as_json: AsJson = False,
    *,
    plan: Plan = False,
    yes: Yes = False,
) -> None:
    """Mute a machine or a condition for a while. Without a target, list the mutes."""
    from fleet.health.stored import mutes

    if target:
        given = {"target": target, "until": until, "by": user()}
        shown = [change(alerts.mute, given, plan, yes, as_json)]
    else:
        with registry() as opened, opened.read() as session:
            shown = mutes.listing(session, datetime.now(UTC))
    if as_json:
        print_json(shown)
    elif shown:
        print_table(("muted", "until", "by"), [(m.target, m.until, m.by) for m in shown])
    else:
        typer.echo("Nothing is muted.")


def unmute(
    target: Annotated[str, typer.Argument(help="As `muster alert mute` lists it.")],
    *,
    as_json: AsJson = False,
    plan: Plan = False,
    yes: Yes = False,
) -> None:
    """End a mute early."""
    if not (ended := change(alerts.unmute, {"targets": [target]}, plan, yes, as_json)):
        raise InvalidRequest(f"{target[:80]!r} is not muted.", remedy="See: muster alert mute")
    print_result(ended, f"{target} is no longer muted.", as_json)
