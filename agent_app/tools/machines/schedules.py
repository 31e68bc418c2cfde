"""Tools that list and cancel scheduled operations."""

from agent_app.approvals.tool import Arguments, Tool, takes, tool
from agent_app.records import Caller, Preview, ToolResult
from agent_app.tools.own_host import submit
from catalogue.entries import operation_of_tool, operations
from catalogue.home import own_host
from catalogue.plans import PLAN_FLOW, Step, in_sequence
from catalogue.requests import arguments_of, title
from clients.prefect.client import AsyncPrefect
from clients.prefect.responses import Schedule
from clients.prefect.schedules import find_schedule
from fleet.base.messages import LANGUAGES, join_and, translate
from fleet.base.schedules import describe_when
from fleet.home.settings import Settings
from fleet.machines.operations.output import visible_to

_MACHINE = {"type": "string", "description": "Only schedules that include this machine."}


def make_tools(prefect: AsyncPrefect, settings: Settings) -> list[Tool]:
    """The tools `list_schedules` and `cancel_schedule`."""

    async def matching(given: Arguments) -> list[Schedule]:
        names = set(given.get("machine", "").lower().replace(",", " ").split())
        return [each for each in await prefect.schedules() if names <= {*each.machines}]

    async def find(given: Arguments) -> Schedule:
        return find_schedule(await matching(given), given.get("schedule", ""))

    async def settle(given: Arguments) -> Arguments:
        schedule = await find(given)
        return {"schedule": schedule.id, "machine": ",".join(schedule.machines)}

    async def preview(given: Arguments) -> Preview:
        schedule = await find(given)
        texts = {language: schedule_text(schedule, language) for language in LANGUAGES}
        return Preview(text=texts["en"], texts=texts, effects=texts)

    @tool(takes({"machine": _MACHINE}))
    async def list_schedules(given: Arguments, caller: Caller) -> ToolResult:
        """The scheduled operations, one-off and recurring."""
        found = [visible_to(caller.role, each) for each in await matching(given)]
        language = caller.language
        lines = [f"- {each.short_id}: {schedule_text(each, language)}" for each in found]
        return ToolResult(
            ok=True,
            text="\n".join(lines) or translate("schedule-none", language),
            data={"schedules": [each.model_dump(mode="json") for each in found]},
        )

    @tool(
        takes({"schedule": {"type": "string", "description": "Its id."}, "machine": _MACHINE}),
        own_host.cancel_schedule.risk,
        settle=settle,
        preview=preview,
    )
    async def cancel_schedule(given: Arguments, caller: Caller) -> ToolResult:
        """Cancel a scheduled operation, for all of its machines."""
        schedule = await find(given)
        await submit(settings, own_host.cancel_schedule, schedule=schedule)
        text = translate("schedule-cancelled", caller.language, id=schedule.short_id)
        return ToolResult(ok=True, text=text, data={"schedule": schedule.id})

    return [list_schedules, cancel_schedule]


def schedule_text(schedule: Schedule, language: str = "en") -> str:
    """What a schedule does, where and when. Pure."""
    note = schedule.timezone if schedule.active else translate("schedule-paused", language)
    when = schedule.cron or schedule.next_run or ""
    return f"{schedule_title(schedule, language)}, {describe_when(when, language)} ({note})"


def schedule_title(schedule: Schedule, language: str) -> str:
    """What a schedule does, and where. Pure."""
    if operation := operations().get(schedule.deployment):
        return title(operation, arguments_of(operation, schedule.parameters), language)
    if schedule.deployment == PLAN_FLOW:
        return in_sequence(
            [_title(each, language) for each in schedule.parameters["steps"]], language
        )
    name, machines = schedule.deployment.replace("-", " "), join_and(schedule.machines, language)
    return translate("titles-other-for", language, name=name, machines=machines)


def _title(step: Step, language: str) -> str:
    operation = operation_of_tool(step["tool"])
    return title(operation, step["arguments"], language) if operation else step["tool"]
