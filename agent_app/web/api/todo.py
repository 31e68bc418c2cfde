"""The entries of TODO.md. They are available while Prefect is down."""

import asyncio
import re
from collections.abc import Sequence
from contextlib import suppress
from datetime import datetime
from typing import Annotated, Literal

from fastapi import APIRouter, Query

from agent_app.control_node import read_todo, request_id
from agent_app.tools.runs.run_tools import may_retry
from agent_app.web.context import Services, Use
from clients.prefect.client import AsyncPrefect
from fleet.base.error_details import with_details
from fleet.base.frozen import Frozen
from fleet.home import todo
from fleet.home.settings import Settings
from standalone.base.errors import MusterError

router = APIRouter(tags=["runs"])
_TITLE = re.compile(r"(?P<at>[\d :-]{19}Z) · [^·]* · (?P<step>.*?): (?P<cause>.*)")
_OPERATION_STEP = re.compile(r"\S+ (?P<subject>.+?)( \([^()]*\))?")
_RUN_ID = re.compile(r"[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}")
_PREFECT_SECONDS = 2


class TodoEntry(Frozen):
    """A failure or a finding. If somebody rewrote its title, `cause` is that whole title.

    `subject` is what a failed operation was about, such as its packages. `request` is the id by
    which a failed request is dismissed.
    """

    open: bool
    title: str
    at: datetime | None
    step: str | None
    cause: str
    flow: str
    subject: str
    machine: str
    run: str | None
    link: str | None
    retryable: bool
    request: str | None


@router.get("/api/todo")
async def entries(
    services: Use,
    state: Literal["open", "all"] = "open",
    limit: Annotated[int, Query(ge=1, le=1_000)] = 200,
) -> list[TodoEntry]:
    """List the TODO.md entries, newest first."""
    found = await read_todo(services.settings)
    wanted = [each for each in reversed(found) if each.open or state == "all"]
    return await described(services, wanted[:limit])


async def described(services: Services, listed: Sequence[todo.Listed]) -> list[TodoEntry]:
    """The entries, of which only those are `retryable` that Prefect would run again."""
    shown = [entry_of(each, services.settings) for each in listed]
    refused = await services.on_main(_refused(services.prefect, shown))
    return [
        each.model_copy(update={"retryable": False}) if each.run in refused else each
        for each in shown
    ]


async def _refused(prefect: AsyncPrefect, shown: list[TodoEntry]) -> set[str]:
    """The runs whose retry would be refused; none while Prefect does not answer."""
    ids = {each.run for each in shown if each.run and each.retryable}
    valid = sorted(filter(_RUN_ID.fullmatch, ids))
    try:
        async with asyncio.timeout(_PREFECT_SECONDS):
            for run in (await prefect.runs(valid)).values():
                if run.has_ended and may_retry(await prefect.deployment_of(run)):
                    ids.discard(run.id)
    except MusterError, TimeoutError:
        return set()
    return ids


def entry_of(listed: todo.Listed, settings: Settings) -> TodoEntry:
    """The entry with its title split into time, step and cause. Pure."""
    at, step, cause = None, None, listed.title
    if title := _TITLE.fullmatch(listed.title):
        with suppress(ValueError):
            at, step, cause = datetime.fromisoformat(title["at"]), title["step"], title["cause"]
    # An operation's step reads "install-packages htop (apt)", and its flow "install-packages:htop".
    about = _OPERATION_STEP.fullmatch(step) if step and ":" in listed.flow else None
    run = None if listed.flow_run_id == todo.NO_RUN else listed.flow_run_id
    return TodoEntry(
        open=listed.open,
        title=listed.title,
        at=at,
        step=step,
        cause=with_details(cause, listed.details),
        flow=listed.flow,
        subject=about["subject"] if about else "",
        machine="" if listed.machine == todo.SEVERAL else listed.machine,
        run=run,
        link=settings.flow_run_url(run) if run else None,
        retryable=listed.open and run is not None and listed.attempt > 0,
        request=request_id(listed),
    )
