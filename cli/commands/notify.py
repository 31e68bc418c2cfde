"""`./muster notify`: notifications."""

from typing import Annotated

import typer

from cli.groups import Group

app = typer.Typer(cls=Group, help="Notifications: test.", no_args_is_help=True)


@app.command("test")
def send_test(
    as_json: Annotated[bool, typer.Option("--json", help="Print JSON, for scripts.")] = False,
) -> None:
    """Send a test message to each URL in the setting notify_urls. Exits with 1 if any fails."""
    from fleet.home.settings import load_settings
    from monitor import delivery
    from runtime.terminal.render import print_json, print_table
    from standalone.base.errors import SetupFailed

    results = delivery.send_test(load_settings())
    if as_json:
        print_json(results)
    elif results:
        rows = [(r.number, r.service, "sent" if r.delivered else "failed") for r in results]
        print_table(("URL", "service", "result"), rows)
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
