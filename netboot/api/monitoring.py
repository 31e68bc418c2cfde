"""API routes for the machines' health and for notifications."""

from typing import Annotated

from fastapi import APIRouter, Path, Query
from pydantic import BaseModel, ConfigDict, Field

from fleet.health.stored import alerts
from fleet.machines.readings.disk_history import DiskHistory
from fleet.machines.readings.records import (
    Delivery,
    FleetRow,
    History,
    MachineHealth,
    NotificationSetup,
)
from fleet.machines.registry import fleet_list, health, health_history, machines, smart_history
from monitor import delivered, delivery
from netboot.access import ForOperators
from netboot.problems import documented
from netboot.services import MachineReference, Use, utc_now
from standalone.base.redaction import Redactor
from standalone.base.remote_text import sanitize

router = APIRouter(prefix="/api/v1", tags=["monitoring"], dependencies=[ForOperators])

_ALWAYS = (401, 408, 413, 422, 429, 500)
_MAX_TITLE = 200
_MAX_TEXT = 500

ApprovalId = Annotated[
    str, Path(pattern=r"^[A-Za-z0-9_-]{1,64}$", description="The agent's id of the approval.")
]


MessageKey = Annotated[
    str, Path(pattern=r"^[A-Za-z0-9_-]{1,64}$", description="Identifies a repeated request.")
]


class NotificationText(BaseModel):
    """A text for all notification services."""

    model_config = ConfigDict(
        extra="forbid", strict=True, json_schema_extra={"examples": [{"text": "Time for tea."}]}
    )

    text: str


class WaitingApproval(BaseModel):
    """What is to be approved, and in how many seconds the request expires."""

    model_config = ConfigDict(
        extra="forbid",
        strict=True,
        json_schema_extra={"examples": [{"title": "Reboot node-3", "seconds": 900}]},
    )

    title: str
    seconds: float = Field(ge=0, le=366 * 86_400)


@router.get("/health", responses=documented(*_ALWAYS))
def fleet_health(services: Use, sparklines: bool = False) -> list[MachineHealth]:
    """The health of all machines, sorted by name. `sparklines=true` adds the last hour."""
    with services.registry.read() as session:
        return health.overview(session, services.settings, now=utc_now(), sparklines=sparklines)


@router.get("/health/rows", responses=documented(*_ALWAYS))
def fleet_rows(services: Use) -> list[FleetRow]:
    """The status and main readings of all machines: much less than `/health`, and quicker."""
    with services.registry.read() as session:
        return fleet_list.rows(session, utc_now())


@router.get("/machines/{machine}/history", responses=documented(404, *_ALWAYS))
def show_history(
    machine: MachineReference,
    services: Use,
    hours: Annotated[int, Query(ge=1, le=health_history.MAX_HOURS)] = 24,
) -> History:
    """Health readings, as means of 1 minute (for an hour), 5 (a day), 60 (a week) or 360."""
    watts = services.settings.machine_watts
    with services.registry.read() as session:
        found = machines.get(session, machine)
        return health_history.history(session, found, hours=hours, now=utc_now(), watts=watts)


@router.get("/machines/{machine}/disks", responses=documented(404, *_ALWAYS))
def show_disks(machine: MachineReference, services: Use) -> list[DiskHistory]:
    """The machine's disks, with a year of daily SMART data and what changed in it."""
    with services.registry.read() as session:
        return smart_history.history(session, machines.get(session, machine), utc_now())


@router.get("/notifications", responses=documented(*_ALWAYS))
def show_notifications(services: Use) -> NotificationSetup:
    """The services that get notifications, without their URLs."""
    settings = services.settings
    return NotificationSetup(
        services=delivery.services(settings), delay_seconds=settings.notify_delay
    )


@router.post("/notifications/test", responses=documented(*_ALWAYS))
def send_test_notification(
    services: Use, number: Annotated[int | None, Query(ge=1)] = None
) -> list[Delivery]:
    """Send a test message to each configured URL, or only to the one with this `number`."""
    results = delivery.send_test(services.settings, number)
    delivered.record_test(services.registry, services.settings, results)
    return results


@router.put(
    "/notifications/messages/{key}", status_code=204, responses=documented(400, 404, *_ALWAYS)
)
def queue_message(key: MessageKey, body: NotificationText, services: Use) -> None:
    """Send a text, such as a reminder, without delay. The same key is sent only once."""
    if text := sanitize(Redactor()(body.text), _MAX_TEXT):
        for sender in tuple(services.senders):
            sender.queue_text(key, text)


@router.put(
    "/notifications/approvals/{approval}", status_code=204, responses=documented(400, 404, *_ALWAYS)
)
def report_approval(approval: ApprovalId, body: WaitingApproval, services: Use) -> None:
    """Report a pending approval; notify if it is still pending after MUSTER_NOTIFY_DELAY."""
    title = sanitize(Redactor()(body.title), _MAX_TITLE)
    with services.registry.write() as session:
        alerts.open_approval(session, approval, title, now=utc_now(), seconds=body.seconds)


@router.delete(
    "/notifications/approvals/{approval}", status_code=204, responses=documented(404, *_ALWAYS)
)
def settle_approval(approval: ApprovalId, services: Use) -> None:
    """Report that an approval is no longer pending."""
    with services.registry.write() as session:
        alerts.close_approval(session, approval)
