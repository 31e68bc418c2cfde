"""`./muster schedule`: the operations that were scheduled with `--when` or in the chat."""

from typing import Annotated

import typer

from catalogue.home import own_host
from cli.options import AsJson, Plan, Yes
from cli.own_state import change
from runtime.opening import open_prefect, settings
from runtime.terminal.render import print_json, print_result, print_table

app = typer.Typer(help="Scheduled operations: list, cancel. To add one, give an operation --when.")


@app.command("list")
def list_schedules(as_json: AsJson = False) -> None:
    """List the schedules, soonest first."""
    from agent_app.tools.machines.schedules import schedule_text

    with open_prefect(settings()) as prefect:
        found = prefect.schedules()
    rows = [
        (
            each.short_id,
            each.next_run and f"{each.next_run:%F %H:%M %Z}",
            schedule_text(each),
            each.parameters.get("requested_by"),
        )
        for each in found
    ]
    if as_json:
        print_json(found)
    elif rows:
        print_table(("id", "next run", "operation", "requested by"), rows)
    else:
        typer.echo(
            'Nothing is scheduled. For example: muster machine reboot lab-1 --when "tonight at 3"'
        )


@app.command("cancel")
def cancel(
    reference: Annotated[str, typer.Argument(metavar="ID", help="The id from `schedule list`.")],
    *,
    as_json: AsJson = False,
    plan: Plan = False,
    yes: Yes = False,
) -> None:
    """Cancel a schedule. A run that has already started continues."""
    from agent_app.tools.machines.schedules import schedule_text
    from clients.prefect.schedules import find_schedule

    if not reference.strip():
        raise typer.BadParameter("The id must not be empty.")
    with open_prefect(settings()) as prefect:
        schedule = find_schedule(prefect.schedules(), reference)
    given = {"name": schedule_text(schedule), "schedule": schedule}
    change(own_host.cancel_schedule, given, plan, yes, as_json)
    print_result(schedule, f"Cancelled: {given['name']}", as_json)
