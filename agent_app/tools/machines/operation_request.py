"""Converts tool or CLI arguments to the parameters of an operation's flow."""

import re
from collections.abc import Sequence
from datetime import datetime
from typing import Any

from agent_app.approvals.titles import machines_in
from agent_app.errors import ToolRefused
from agent_app.tools.machines import packages
from agent_app.tools.machines.ssh import check_command, show_command
from agent_app.tools.model import Arguments
from clients.cluster.workload import impact
from clients.prefect.models import Schedule
from fleet.messages import join_and, localized, translate
from fleet.models import Machine
from fleet.operations.impact import Impact
from fleet.operations.models import SERVICE, Operation
from fleet.schedules import describe_when, dump_when, load_when, parse_when
from fleet.selection import select
from fleet.settings import Settings

TOOL_NAMES: dict[str, str] = {
    Operation.INSTALL: "install_package",
    Operation.REMOVE: "remove_package",
    Operation.UPDATE: "update_machine",
    Operation.REBOOT: "restart_machine",
    Operation.POWER_OFF: "power_off",
    Operation.WAKE: "wake_machine",
    Operation.RESTART_SERVICE: "restart_service",
    Operation.RUN_COMMAND: "ssh",
}
"""Tool names by Prefect deployment name. Users' policy files refer to the tool names."""
_UNCHANGED = ("service", "command", "seconds", "reboot", "force")


def selected(given: Arguments, known: Sequence[Machine]) -> list[Machine]:
    """Return the selected machines. Raises ToolRefused if a machine name was reassigned."""
    chosen = select(given["machine"], known, given.get("exclude", ""))
    if given.get("machine_id") not in {None, "", ",".join(machine.id for machine in chosen)}:
        raise localized(ToolRefused, "operation-name-reused", machines=given["machine"][:200])
    return chosen


async def resolve(
    settings: Settings, known: Sequence[Machine], operation: Operation, given: Arguments
) -> dict[str, Any]:
    """Resolve the arguments for the policy check and the approval. Raises MusterError.

    The selection is expanded to machine names and ids, which excludes machines that join later.
    `force` records that the preview warns of quorum loss; callers cannot set it.
    """
    chosen = selected(given, known)
    exact = {key: value for key, value in given.items() if key not in {"exclude", "when", "force"}}
    exact["machine"] = ",".join(machine.name for machine in chosen)
    exact["machine_id"] = ",".join(machine.id for machine in chosen)
    if given.get("when", "now").strip().lower() not in {"", "now"}:
        exact["when"] = dump_when(parse_when(given["when"], datetime.now(settings.zone)))
    if "package" in given:
        exact["package"] = ",".join(packages.package_names(given["package"]))
    if "command" in given:
        check_command(given["command"])
    if "service" in given and not re.search(SERVICE, given["service"]):
        raise localized(ToolRefused, "operation-bad-service", name=repr(given["service"][:80]))
    if operation is Operation.REMOVE:
        await packages.check_removal(settings, chosen, exact["package"].split(","))
    # Tonight's reboot must not be forced because another server happens to be down now.
    may_force = "when" not in exact or operation is Operation.POWER_OFF
    if may_force:
        lost = await losses(settings, known, operation, exact)
        # Nor must a schedule be forced because the cluster happens to be unreachable now.
        if lost.quorum if "when" in exact else lost.needs_force:
            exact["force"] = True
    return exact


async def losses(
    settings: Settings, known: Sequence[Machine], operation: Operation, exact: Arguments
) -> Impact:
    """Assess the impact on the cluster of running the operation now."""
    return await impact(settings, known, operation, exact["machine"].split(","))


def flow_parameters(operation: Operation, exact: Arguments, requested_by: str) -> dict[str, Any]:
    """The flow's parameters for resolved arguments. Pure."""
    parameters = {key: exact[key] for key in _UNCHANGED if key in exact}
    if "package" in exact:
        parameters["packages"] = exact["package"].split(",")
    if operation is Operation.UPDATE:
        parameters.setdefault("reboot", False)
    return parameters | {
        "machines": exact["machine"].split(","),
        "machine_ids": exact["machine_id"].split(","),
        "requested_by": requested_by,
    }


def arguments_of(schedule: Schedule) -> dict[str, Any]:
    """Reconstruct the tool arguments that created a schedule. Pure."""
    given = {key: value for key, value in schedule.parameters.items() if key in _UNCHANGED}
    return given | {
        "machine": ",".join(schedule.machines),
        "package": ",".join(schedule.parameters.get("packages", ())),
        "when": dump_when(schedule.cron or schedule.next_run or ""),
    }


def title(operation: str, exact: Arguments, language: str = "en") -> str:
    """A title such as "Install htop on lab-1 and lab-2, every day at 18:00". Pure."""
    # Some languages inflect "40 machines" differently after a preposition.
    is_object = operation in {Operation.REBOOT, Operation.POWER_OFF, Operation.WAKE}
    action = translate(
        f"operation-{operation}" if operation in TOOL_NAMES else "titles-other-for",
        language,
        name=operation,
        machines=machines_in(
            exact, language, "operation-machine-count" if is_object else "titles-machine-count"
        ),
        packages=join_and(exact.get("package", "").split(","), language),
        service=exact.get("service"),
        command=show_command(exact.get("command", [])),
        reboot=bool(exact.get("reboot")),
    )
    when = exact.get("when")
    return f"{action}, {describe_when(load_when(when), language)}" if when else action
