"""The newest runs of flows, whoever started them."""

from datetime import datetime
from typing import Annotated

from fastapi import APIRouter, Query, Request, Response
from pydantic import BaseModel

from agent_app.web.context import Use
from clients.errors import Refused, ServiceUnreachable
from fleet.todo import SEVERAL
from fleet.web.pages import link_next_page

router = APIRouter(tags=["status"])
# Muster's internal runs are not shown.
_UNSEEN = frozenset({"record-failure"})


class Run(BaseModel):
    """A flow run, with the fields of the `run` event; `machine` is empty unless it has exactly
    one."""

    id: str
    name: str
    deployment: str
    machine: str
    state: str
    progress: float
    link: str
    created: datetime | None


@router.get("/api/runs")
async def runs(
    request: Request,
    response: Response,
    services: Use,
    limit: Annotated[int, Query(ge=1, le=100)] = 20,
    offset: Annotated[int, Query(ge=0, le=1_000_000)] = 0,
) -> list[Run]:
    """The newest runs first; empty while Prefect is unreachable. The `Link` header points to the
    next page.
    """
    try:
        asking = services.prefect.recent_runs(limit=limit, offset=offset)
        found = await services.on_main(asking)
    except (ServiceUnreachable, Refused):
        return []
    if len(found) == limit:
        link_next_page(request, response, offset=offset + limit)
    watched = {run.id: run.progress for run in await services.on_main(services.watcher.watched())}
    return [
        Run(
            id=run.id,
            name=run.name,
            deployment=run.deployment,
            machine="" if run.machine == SEVERAL else run.machine,
            state=run.state_type,
            progress=watched.get(run.id, 0.0),
            link=services.settings.flow_run_url(run.id),
            created=run.created,
        )
        for run in found
        if run.deployment not in _UNSEEN
    ]
