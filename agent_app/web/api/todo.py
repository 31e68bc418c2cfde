"""The entries of TODO.md. They are available while Prefect is down."""

import re
from contextlib import suppress
from datetime import datetime
from typing import Annotated, Literal

from fastapi import APIRouter, Query

from agent_app.control_node import read_todo
from agent_app.web.context import Use
from fleet import todo
from fleet.models import Frozen
from fleet.settings import Settings

router = APIRouter(tags=["runs"])
_TITLE = re.compile(r"(?P<at>[\d :-]{19}Z) · [^·]* · (?P<step>.*?): (?P<cause>.*)")


class TodoEntry(Frozen):
    """A failure or a finding. If somebody rewrote its title, `cause` is that whole title."""

    open: bool
    title: str
    at: datetime | None
    step: str | None
    cause: str
    flow: str
    machine: str
    run: str | None
    link: str | None
    retryable: bool


@router.get("/api/todo")
async def entries(
    services: Use,
    state: Literal["open", "all"] = "open",
    limit: Annotated[int, Query(ge=1, le=1_000)] = 200,
) -> list[TodoEntry]:
    """List the TODO.md entries, newest first."""
    settings = services.settings
    found = await read_todo(settings)
    wanted = [each for each in reversed(found) if each.open or state == "all"]
    return [entry_of(each, settings) for each in wanted[:limit]]


def entry_of(listed: todo.Listed, settings: Settings) -> TodoEntry:
    """The entry with its title split into time, step and cause. Pure."""
    at, step, cause = None, None, listed.title
    if title := _TITLE.fullmatch(listed.title):
        with suppress(ValueError):
            at, step, cause = datetime.fromisoformat(title["at"]), title["step"], title["cause"]
    run = None if listed.flow_run_id == todo.NO_RUN else listed.flow_run_id
    return TodoEntry(
        open=listed.open,
        title=listed.title,
        at=at,
        step=step,
        cause=cause,
        flow=listed.flow,
        machine="" if listed.machine == todo.SEVERAL else listed.machine,
        run=run,
        link=settings.flow_run_url(run) if run else None,
        retryable=listed.open and run is not None and listed.attempt > 0,
    )
