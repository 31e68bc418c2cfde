"""Routes to list notification services and send a test message."""

from fastapi import APIRouter

from agent_app.web.context import Use
from fleet.health.models import Delivery, NotificationSetup

router = APIRouter(tags=["notifications"])


@router.get("/api/notifications")
async def setup(services: Use) -> NotificationSetup:
    """The names of the services that get notifications."""
    return await services.on_main(services.api.notifications())


@router.post("/api/notifications/test")
async def send_test(services: Use) -> tuple[Delivery, ...]:
    """Send a test message to every service; empty if none is configured."""
    return await services.on_main(services.api.test_notifications())
