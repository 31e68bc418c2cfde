"""Routes to list notification services and send a test message."""

from typing import Annotated

from fastapi import APIRouter, Query

from agent_app.web.context import Use
from fleet.machines.readings.records import Delivery, NotificationSetup

router = APIRouter(tags=["notifications"])


@router.get("/api/notifications")
async def setup(services: Use) -> NotificationSetup:
    """The names of the services that get notifications."""
    return await services.on_main(services.api.notifications())


@router.post("/api/notifications/test")
async def send_test(
    services: Use, number: Annotated[int | None, Query(ge=1)] = None
) -> tuple[Delivery, ...]:
    """Send a test message to every service, or to the one with this number; empty without one."""
    return await services.on_main(services.api.test_notifications(number))
