"""Routes to list, approve and deny approval requests."""

from typing import Annotated, Literal

from fastapi import APIRouter, Path, Query, Request, Response
from pydantic import Field

from agent_app.records import Approval, ApprovalState
from agent_app.web.bodies import StrictBody
from agent_app.web.context import Requester, Use
from fleet.base.web.pages import link_next_page

router = APIRouter(tags=["approvals"])
ApprovalId = Annotated[str, Path(pattern=r"^[A-Za-z0-9-]{1,64}$")]


class Decision(StrictBody):
    """`typed` confirms a destructive call; `digest` identifies the call that the user was shown."""

    typed: str | None = Field(default=None, max_length=300)
    digest: str | None = Field(default=None, max_length=64)


@router.get("/api/approvals")
async def approvals(
    request: Request,
    response: Response,
    services: Use,
    state: Annotated[ApprovalState | Literal["all"], Query()] = ApprovalState.OPEN,
    limit: Annotated[int, Query(ge=1, le=500)] = 50,
    offset: Annotated[int, Query(ge=0, le=2**62)] = 0,
) -> list[Approval]:
    """List recent approvals in a state, oldest first, or with `all` in any state, newest first.

    `offset` skips the newest ones. The `Link` header points to the next page.
    """
    approval_queue = services.approval_queue
    if state == ApprovalState.OPEN:
        return await services.on_main(approval_queue.open())
    if state == "all":
        found = await services.on_main(approval_queue.recent(limit, offset))
    else:
        every = await services.on_main(approval_queue.in_state(ApprovalState(state)))
        found = every[: len(every) - offset][-limit:] if offset < len(every) else []
    if len(found) == limit:
        link_next_page(request, response, offset=offset + limit)
    return found


@router.get("/api/approvals/{approval_id}")
async def approval(approval_id: ApprovalId, services: Use) -> Approval:
    """One approval."""
    return await services.on_main(services.approval_queue.get(approval_id))


@router.post("/api/approvals/{approval_id}/approve")
async def approve(
    approval_id: ApprovalId,
    services: Use,
    requester: Requester,
    decision: Decision | None = None,
) -> Approval:
    """Approve the tool call to run once. The outcome is reported in the conversation."""
    given = decision or Decision()
    return await services.on_main(
        services.approval_queue.approve(
            approval_id, by=requester, typed=given.typed, digest=given.digest
        )
    )


@router.post("/api/approvals/{approval_id}/deny")
async def deny(approval_id: ApprovalId, services: Use, requester: Requester) -> Approval:
    """Deny the tool call that awaits this approval."""
    return await services.on_main(services.approval_queue.deny(approval_id, by=requester))
