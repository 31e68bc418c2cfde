"""Previews an operation: its impact, its schedule and the changes on each machine."""

import asyncio
from collections.abc import Sequence
from datetime import datetime

from agent_app.models import Preview
from agent_app.tools.machines import packages
from agent_app.tools.machines.command_risk import judge_command
from agent_app.tools.machines.operation_request import losses, selected
from agent_app.tools.machines.ssh import show_command
from agent_app.tools.model import Arguments
from fleet.errors import MusterError
from fleet.host.ssh_logins import login
from fleet.messages import LANGUAGES, Text
from fleet.models import Machine
from fleet.operations.models import Operation
from fleet.schedules import load_when, next_run
from fleet.settings import Settings

_MOST_DETAILED = 40
_AT_ONCE = 10


async def preview(
    settings: Settings, known: Sequence[Machine], operation: Operation, exact: Arguments
) -> Preview:
    """The preview for resolved arguments. An unreachable machine does not hold up the others."""
    chosen, slots = selected(exact, known), asyncio.Semaphore(_AT_ONCE)

    async def line(machine: Machine) -> Text:
        try:
            async with slots:
                change = await _change(settings, machine, operation, exact)
        except MusterError as error:
            change = Text("preview-unchecked", reason=error.detail)
        return Text("preview-line", machine=machine.name, change=change)

    lost = await losses(settings, known, operation, exact)
    if exact.get("force") and not lost.needs_force:  # the cluster has changed since `resolve`
        lost = lost.model_copy(update={"quorum": True})
    lines = [Text("preview-not-forced")] if lost.needs_force and not exact.get("force") else []
    if "when" in exact:
        first = next_run(load_when(exact["when"]), datetime.now(settings.zone))
        lines.append(Text("schedule-preview", first=f"{first:%F %H:%M}", zone=settings.zone.key))
    if operation in {Operation.UPDATE, Operation.REBOOT} and len(chosen) > 1:
        lines.append(Text("preview-rolling"))
    if argv := exact.get("command"):
        lines.append(Text(f"preview-command-{judge_command(argv)}", command=show_command(argv)))
    lines += await asyncio.gather(*map(line, chosen[:_MOST_DETAILED]))
    if rest := chosen[_MOST_DETAILED:]:
        lines.append(Text("preview-rest", machines=", ".join(each.name for each in rest)))
    return Preview.of(
        lambda code: "\n".join([*lost.sentences(code), *(each.to(code) for each in lines)]),
        # Voice and notifications give only the title, which ends with these.
        effects={code: " ".join(lost.sentences(code)).rstrip(".") for code in LANGUAGES},
    )


async def _change(
    settings: Settings, machine: Machine, operation: Operation, exact: Arguments
) -> Text:
    health = machine.health
    status = Text(f"health-status-{health.status}")
    wake = "untested" if health.wake is None else "worked" if health.wake.succeeded else "failed"
    users = Text("preview-users", count=health.readings.users or 0)
    match operation:
        case Operation.WAKE:
            return Text(f"preview-wake-{wake}", status=status, users="")
        case _ if health.status in {"offline", "off"}:
            return Text("preview-down", status=status)
        case Operation.INSTALL | Operation.REMOVE | Operation.UPDATE:
            names = exact.get("package", "").split(",")
            return packages.plan_text(await packages.simulate(settings, machine, operation, names))
        case Operation.RUN_COMMAND:
            user = (await asyncio.to_thread(login, settings, machine)).user
            return Text("preview-login", address=machine.address, user=user)
        case Operation.POWER_OFF:
            return Text(f"preview-wake-{wake}", status=status, users=users)
        case _:
            return Text("preview-status", status=status, users=users)
