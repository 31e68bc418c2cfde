"""The fleet and its machines, read from Muster's API."""

from typing import Annotated

from fastapi import APIRouter, Path, Query
from fastapi.responses import PlainTextResponse

from agent_app.web.api.wording import Texts, event_texts
from agent_app.web.context import Use
from clients.muster_api import Diagnosis, Inspection
from fleet.base.frozen import Frozen
from fleet.base.messages import translations
from fleet.machines.event_tone import EventTone, tone_of
from fleet.machines.installation.disk_choice import NewPc
from fleet.machines.readings.disk_history import DiskHistory
from fleet.machines.readings.records import FleetRow, History
from fleet.machines.readings.table import READINGS, Unit
from fleet.machines.records import Event, Grant, GrantKind, InstallStatus, Machine

router = APIRouter(tags=["machines"])
Name = Annotated[
    str, Path(pattern=r"^[A-Za-z0-9][A-Za-z0-9.:_-]{0,252}$", description="Or its id.")
]
# Values of `fleet.machines.registry.installs.Phase`; importing it would load SQLAlchemy into the
# agent.
_INSPECTION = ["started", "inspected"]
_INSTALLATION = ["started", "disk-chosen", "partitioned", "base-installed", "finished"]


class ReadingKind(Frozen):
    """How to show a reading: its label by language, and the value from which it is a warning."""

    name: str
    label: dict[str, str]
    unit: Unit
    threshold: float | None
    history: bool
    chart: str | None


class TimelineEvent(Event):
    """`tone` is "bad" for a failure, and "warn" for something that was refused or skipped.

    `texts` words an operation's start or end in each language.
    """

    tone: EventTone
    texts: Texts


class Installation(Frozen):
    """The latest installation or inspection. `grant.phase` is its current step in `phases`."""

    status: InstallStatus
    grant: Grant | None
    phases: list[str]
    log: str


@router.get("/api/fleet")
async def fleet(services: Use) -> tuple[FleetRow, ...]:
    """All machines with their health."""
    return await services.on_main(services.api.fleet_rows())


@router.get("/api/new-pcs")
async def new_pcs(services: Use) -> tuple[NewPc, ...]:
    """The PCs on their way to their first `ready`, with the disks that can be chosen."""
    return await services.on_main(services.api.new_pcs())


@router.get("/api/readings")
async def reading_kinds(services: Use) -> dict[str, ReadingKind]:
    """The kinds of readings, by their field in a machine's `health.readings`."""
    return {
        field: ReadingKind(
            name=reading.name,
            label=translations("query-label", attribute=reading.name),
            unit=reading.unit,
            threshold=reading.limit(services.settings),
            history=reading.history,
            chart=reading.chart,
        )
        for field, reading in READINGS.items()
    }


@router.get("/api/machines/{name}")
async def machine(name: Name, services: Use) -> Machine:
    """One machine with its hardware and latest readings."""
    return await services.on_main(services.api.machine(name))


@router.get("/api/machines/{name}/history")
async def history(
    name: Name, services: Use, hours: Annotated[int, Query(ge=1, le=720)] = 24
) -> History:
    """A machine's health over time."""
    return await services.on_main(services.api.health_history(name, hours=hours))


@router.get("/api/machines/{name}/disks")
async def disks(name: Name, services: Use) -> tuple[DiskHistory, ...]:
    """A machine's disks with their SMART history."""
    return await services.on_main(services.api.disk_history(name))


@router.get("/api/machines/{name}/timeline")
async def timeline(name: Name, services: Use) -> list[TimelineEvent]:
    """A machine's events, oldest first."""
    events = await services.on_main(services.api.timeline(name))
    return [
        TimelineEvent(**vars(each), tone=tone_of(each), texts=event_texts(each, services.matcher))
        for each in events
    ]


@router.get("/api/machines/{name}/inspection")
async def inspection(name: Name, services: Use) -> Inspection:
    """The hardware that the last inspection found."""
    return await services.on_main(services.api.inspection(name))


@router.get("/api/machines/{name}/diagnosis")
async def diagnosis(name: Name, services: Use) -> Diagnosis:
    """The findings of `muster doctor`."""
    return await services.on_main(services.api.diagnosis(name))


@router.get("/api/support-bundle", response_class=PlainTextResponse)
async def support_bundle(services: Use, machine: str | None = None) -> str:
    """The text of `muster doctor --bundle`."""
    return await services.on_main(services.api.support_bundle(machine))


@router.get("/api/machines/{name}/installation")
async def installation(name: Name, services: Use) -> Installation:
    """The progress and log of the newest installation or inspection."""
    api = services.api
    grant = next(iter(await services.on_main(api.grants(name, limit=1))), None)
    return Installation(
        status=await services.on_main(api.install_status(name)),
        grant=grant,
        phases=_INSPECTION if grant and grant.kind is GrantKind.INSPECT else _INSTALLATION,
        log=services.gate.redact(await services.on_main(api.install_log(name))) if grant else "",
    )
