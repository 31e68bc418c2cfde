"""Tickets for the WebSocket, for browsers."""

from fastapi import APIRouter
from pydantic import BaseModel

from agent_app.web.auth.tickets import TICKET_SECONDS
from agent_app.web.context import UseKey, UseWeb

router = APIRouter(tags=["conversation"])


class Ticket(BaseModel):
    """Good once, for `expires_in` seconds, as `/ws?ticket=`."""

    ticket: str
    expires_in: int


@router.post("/api/ticket")
async def ticket(web: UseWeb, key: UseKey) -> Ticket:
    """A ticket that opens the WebSocket `/ws` once."""
    return Ticket(ticket=web.tickets.issue(key.id), expires_in=TICKET_SECONDS)
