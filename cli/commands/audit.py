"""`./muster audit`: the log of all changes."""

import sys
from typing import Annotated

import typer

from cli.options import AsJson
from runtime.opening import open_prefect, registry, settings
from runtime.terminal.render import print_json, print_table


def audit(
    limit: Annotated[int, typer.Option(min=1, max=200_000, help="How many entries.")] = 50,
    before: Annotated[
        int | None,
        typer.Option(metavar="ID", min=1, max=2**31 - 1, help="Only entries older than this one."),
    ] = None,
    as_json: AsJson = False,
    record: Annotated[
        bool, typer.Option("--record", hidden=True, help="Add the report on standard input.")
    ] = False,
) -> None:
    """Show who changed what, and how it ended. The newest change comes first."""
    from catalogue.audit_log import AuditLog, defer
    from fleet.home.audit import AuditReport

    loaded = settings()
    if record:
        defer(loaded, AuditReport.model_validate_json(sys.stdin.buffer.read()))
        return
    with registry(loaded) as opened, open_prefect(loaded) as prefect:
        found = AuditLog(loaded, opened).read(prefect, limit=limit, before=before)
    if as_json:
        print_json(found)
        return
    if not found:
        typer.echo("No changes are recorded.")
        return
    rows = [
        (
            each.at,
            each.who
            + (
                f", approved by {each.approved_by}"
                if each.approved_by not in {"", each.who}
                else ""
            ),
            each.entrance,
            each.what,
            f"{each.outcome}: {each.detail}" if each.detail else each.outcome,
        )
        for each in found
    ]
    print_table(("time", "who", "entrance", "what", "outcome"), rows)
    if len(found) == limit:
        typer.echo(f"Older entries: muster audit --before {found[-1].id}", err=True)
