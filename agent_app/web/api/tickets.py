"""The route that issues WebSocket tickets to browsers."""

from fastapi import APIRouter, Request
from pydantic import BaseModel

from agent_app.web.auth.access import SESSION
from agent_app.web.auth.tickets import TICKET_SECONDS, Holder
from agent_app.web.context import UseKey, UseWeb

router = APIRouter(tags=["conversation"])


class Ticket(BaseModel):
    """A single-use ticket for `/ws?ticket=`, valid for `expires_in` seconds."""

    ticket: str
    expires_in: int


@router.post("/api/ticket")
async def ticket(request: Request, web: UseWeb, key: UseKey) -> Ticket:
    """A ticket that opens the WebSocket `/ws` once."""
    holder = Holder(key.id, request.scope.get(SESSION))
    return Ticket(ticket=web.tickets.issue(holder), expires_in=TICKET_SECONDS)
