"""`muster alert`: list, mute and dismiss what needs you, and test the notifications."""

from contextlib import suppress
from datetime import UTC, datetime
from typing import Annotated

import typer

from catalogue.health import alerts
from cli.options import AsJson, Plan, Yes
from cli.own_state import change, user
from runtime.opening import registry, settings
from runtime.terminal.render import print_json, print_result, print_table, since
from standalone.base.errors import InvalidRequest, MusterError, SetupFailed

_TARGET = "A machine, a kind such as disk_full, or an id from `muster status --all`."

app = typer.Typer(help="What needs you. For thresholds: muster limit")


@app.command("list")
def list_alerts(as_json: AsJson = False) -> None:
    """List what needs you, and what is muted."""
    from cli.commands.status import _ask

    found = _ask(settings(), None)
    listed = [*found.attention, *found.muted]
    if as_json:
        print_json(listed)
    elif listed:
        rows = [
            (
                each.id,
                "muted" if each.muted_until else each.severity,
                since(each.since, found.at),
                f"{each.line.rstrip('.')}. {each.remedy}",
            )
            for each in listed
        ]
        print_table(("id", "severity", "for", "alert"), rows)
    else:
        typer.echo("Nothing needs you.")


@app.command()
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


@app.command()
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


@app.command()
def dismiss(
    ids: Annotated[
        list[str] | None, typer.Argument(help="From `muster todo list`.", show_default=False)
    ] = None,
    everything: Annotated[bool, typer.Option("--all", help="Every failed request.")] = False,
    *,
    as_json: AsJson = False,
    plan: Plan = False,
    yes: Yes = False,
) -> None:
    """Tick failed requests that you will not retry. An outage ends only with its cause."""
    if bool(ids) == everything:
        raise typer.BadParameter("Give either ids or --all.")
    done = change(alerts.dismiss, {"requests": ids or None, "by": user()}, plan, yes, as_json)
    text = "\n".join(f"Dismissed: {each.title}" for each in done)
    print_result([each.title for each in done], text or "There are no failed requests.", as_json)


@app.command("test")
def send_test(as_json: AsJson = False) -> None:
    """Send a test message to each URL in the setting notify_urls. Exits with 1 if any fails."""
    from monitor import delivered, delivery

    results = delivery.send_test(loaded := settings())
    if any(each.delivered for each in results):
        # The test must also work while the registry does not.
        with suppress(MusterError), registry(loaded) as opened:
            delivered.record_test(opened, loaded, results)
    if as_json:
        print_json(results)
    elif results:
        rows = [
            (r.number, r.service, "sent" if r.delivered else "failed", r.failure, r.status)
            for r in results
        ]
        print_table(("URL", "service", "result", "cause", "HTTP status"), rows)
    if not results:
        raise SetupFailed(
            "No notification URL is set.",
            remedy="Add one, such as ntfys://HOST/TOPIC: muster settings add notify_urls. "
            "docs/guides/health.md lists other services.",
        )
    if failed := [str(each.number) for each in results if not each.delivered]:
        raise SetupFailed(
            f"The test message was not delivered to URL {', '.join(failed)} of notify_urls.",
            remedy="Check the URL's format, host and credentials. See docs/guides/health.md.",
        )
