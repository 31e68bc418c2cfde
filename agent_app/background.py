"""The agent's periodic jobs: report waiting approvals, and apply the policy to schedules."""

import asyncio
import logging
from collections.abc import AsyncIterator, Awaitable, Callable
from contextlib import asynccontextmanager
from datetime import UTC, datetime
from typing import Any

from agent_app.approvals.policy import Verdict, judge, scope_of, strictest
from agent_app.records import Approval, Origin
from agent_app.services import Services
from agent_app.tools.machines.schedules import schedule_text
from catalogue.entries import operations
from catalogue.plans import PLAN_FLOW, PLAN_TOOL
from catalogue.requests import arguments_of
from clients.prefect.responses import Schedule
from fleet.base.messages import translate
from fleet.base.processes.async_tasks import cancel_all
from fleet.home import active
from fleet.home.settings import Settings
from standalone.base.errors import MusterError

log = logging.getLogger(__name__)


@asynccontextmanager
async def repeating(job: Callable[[], Awaitable[None]], seconds: float) -> AsyncIterator[None]:
    """Run a job at a fixed interval while the context is open."""

    async def repeat() -> None:
        while True:
            await asyncio.sleep(seconds)
            try:
                await job()
            except MusterError as error:  # a service is down; the next round retries
                log.debug("a periodic job failed: %s", error)
            except Exception:
                log.exception("a periodic job failed")

    task = asyncio.create_task(repeat())
    try:
        yield
    finally:
        await cancel_all(task)


async def unless_replaced(settings: Settings, job: Callable[[], Awaitable[None]]) -> None:
    """Skip a job that another Muster may be doing too."""
    if active.may_speak(settings):
        await job()


async def report_approvals(services: Services, reported: set[str]) -> None:
    """Report new and settled approvals to the API for notifications; update `reported`."""
    waiting = {each.id: each for each in await services.approval_queue.open() if each.prepared}
    for approval_id in reported - waiting.keys():
        await services.api.approval_settled(approval_id)
        reported.remove(approval_id)
    for approval_id in waiting.keys() - reported:
        approval = waiting[approval_id]
        seconds = max(1.0, (approval.expires_at - datetime.now(UTC)).total_seconds())
        await services.api.approval_waiting(approval_id, tool_and_machines(approval), seconds)
        reported.add(approval_id)


def tool_and_machines(approval: Approval) -> str:
    """All that a notification says: any other argument may hold a secret that no mask knows."""
    machines = ", ".join(scope_of(approval.arguments).names)
    return f"{approval.tool} on {machines}" if machines else approval.tool


async def cancel_denied_schedules(services: Services) -> None:
    """Cancel the agent's schedules that the policy now denies. CLI schedules are exempt."""
    gate = services.gate
    policy = gate.policy_file.current(gate.tools) if gate.policy_file else gate.policy
    origins = tuple(f"({origin})" for origin in Origin)
    for schedule in await services.prefect.schedules() if policy.deny else ():
        if not schedule.parameters.get("requested_by", "").endswith(origins):
            continue
        decisions = [
            judge(policy, tool=name, risk=tool.risk(given), arguments=given, tainted=False)
            for name, given in _calls(services, schedule)
            if (tool := gate.tools.get(name))
        ]
        if decisions and (decision := strictest(decisions)).verdict is Verdict.DENY:
            await services.prefect.cancel_schedule(schedule)
            text = translate(
                "schedule-denied", "en", schedule=schedule_text(schedule), reason=decision.why
            )
            log.warning("%s", text)
            await services.conversations.tell("main", text)


def _calls(services: Services, schedule: Schedule) -> list[tuple[str, dict[str, Any]]]:
    """The tool calls that a schedule stands for."""
    calls = []
    if operation := operations(services.settings.site).get(schedule.deployment):
        calls = [(operation.tool, arguments_of(operation, schedule.parameters))]
    elif schedule.deployment == PLAN_FLOW:
        calls = [(step["tool"], step["arguments"]) for step in schedule.parameters["steps"]]
        calls.append((PLAN_TOOL, {"machine": ",".join(schedule.machines)}))
    return [(name, given | {"when": "later"}) for name, given in calls]
