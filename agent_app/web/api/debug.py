"""Routes to read the event log and debug records, and to toggle debug mode."""

import asyncio
from typing import Annotated, Any

from fastapi import APIRouter, Query, Request
from pydantic import BaseModel

from agent_app.records import Signal
from agent_app.web.api.audit import audited
from agent_app.web.auth.roles import as_seen_by
from agent_app.web.bodies import StrictBody
from agent_app.web.context import Requester, Use, UseKey

router = APIRouter(tags=["debug"])
_LOGGED = frozenset({"log", "tool", "run", "approval"})


class Switch(StrictBody):
    """Whether debug mode is on."""

    enabled: bool


class DebugState(BaseModel):
    """Whether debug mode is on, and its most recent records, oldest first."""

    enabled: bool
    records: list[dict[str, Any]]


@router.get("/api/debug")
async def read(services: Use, limit: Annotated[int, Query(ge=0, le=1_000)] = 100) -> DebugState:
    """Whether debug mode is on, and its newest records."""
    records = await asyncio.to_thread(services.debug.tail, limit) if limit else []
    return DebugState(enabled=services.debug.enabled, records=records)


@router.put("/api/debug")
async def switch(wanted: Switch, services: Use, request: Request, requester: Requester) -> Switch:
    """Turn debug mode on or off at run time. The setting persists across restarts."""
    with audited(
        request, requester, "set_debug", f"Turn debug mode {'on' if wanted.enabled else 'off'}"
    ):
        await services.on_main(services.debug.switch(wanted.enabled, by=requester))
    return Switch(enabled=services.debug.enabled)


@router.get("/api/log")
async def log(
    services: Use, key: UseKey, limit: Annotated[int, Query(ge=1, le=1_000)] = 200
) -> list[Signal]:
    """The events published on `/ws` since the agent started, oldest first."""
    signals = (as_seen_by(key, signal) for signal in services.hub.newest(_LOGGED, limit))
    return [signal for signal in signals if signal]
