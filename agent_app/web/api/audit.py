"""The audit log."""

from collections.abc import Mapping
from contextlib import AbstractContextManager
from typing import Annotated

from fastapi import APIRouter, Query, Request, Response

from agent_app.web.context import Use
from fleet.base.web.pages import link_next_page
from fleet.home import audit
from fleet.machines.operations.results import AuditEntry

router = APIRouter(tags=["audit"])


@router.get("/api/audit")
async def entries(
    request: Request,
    response: Response,
    services: Use,
    limit: Annotated[int, Query(ge=1, le=1000)] = 100,
    before: Annotated[int | None, Query(ge=1, le=2**31 - 1)] = None,
) -> tuple[AuditEntry, ...]:
    """Who asked for which change, and how it ended. Newest first; `before` is an entry's id."""
    await services.on_main(services.gate.outbox.send(services.api))
    found = await services.on_main(services.api.audit(limit=limit, before=before))
    if len(found) == limit:
        link_next_page(request, response, before=found[-1].id)
    return found


def audited(
    request: Request, who: str, action: str, what: str | Mapping[str, str]
) -> AbstractContextManager[None]:
    """Record the change that a route makes without a tool."""
    entrance = "api" if "authorization" in request.headers else "page"
    report = audit.Requester(who=who, entrance=entrance).asks(action, what)
    return audit.audited(request.app.state.services.gate.outbox.add, report)
