"""`./muster control-node standby`: the machine that takes over if the control node dies."""

from typing import Annotated

import typer

from cli.options import AsJson, Plan, Yes
from runtime.opening import known_machines, settings_for_machines
from runtime.terminal.render import print_json
from standalone.base.errors import InvalidRequest


def standby(
    machine: Annotated[
        str | None, typer.Argument(metavar="[NAME]", help="The machine that is to be the standby.")
    ] = None,
    *,
    remove: Annotated[
        bool, typer.Option("--remove", help="Delete the standby's copy and keys, and have none.")
    ] = False,
    plan: Plan = False,
    yes: Yes = False,
    as_json: AsJson = False,
) -> None:
    """Keep a machine ready to take over if the control node dies.

    Without a name, it shows the standby, how fresh its copy is, and whether it would take over by
    itself. Another name replaces the present standby.
    """
    from catalogue.home.control_node import keep_standby, remove_standby
    from cli.operation_run import follow_log, submit
    from fleet.base.messages import localized

    if remove and machine:
        raise localized(InvalidRequest, "standby-remove-takes-no-name")
    if remove or machine:
        operation, given = (keep_standby, {"machine": machine}) if machine else (remove_standby, {})
        follow_log(submit(operation, given, plan=plan, yes=yes, as_json=as_json), as_json=as_json)
        if plan:
            return
    _show(as_json=as_json)


def _show(*, as_json: bool) -> None:
    from fleet.cluster import standby_report

    settings = settings_for_machines()
    report = standby_report.read(settings, known_machines(settings))
    if as_json:
        print_json({"standby": report and report.model_dump(mode="json")})
        return
    for line in standby_report.sentences(settings, report):
        typer.echo(line.to("en"))
