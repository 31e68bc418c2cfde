"""The dependencies that FastAPI passes to the endpoints."""

from collections.abc import Sequence
from dataclasses import dataclass, field
from datetime import UTC, datetime
from typing import Annotated

from fastapi import Depends, Path, Query, Request

from clients.prefect.client import Prefect
from fleet.home.settings import Settings
from fleet.machines.registry.database import Registry
from monitor.sender import Sender
from netboot.backup_index import BackupIndex
from netboot.boot_lookups import BootLookups
from netboot.dispatch.outbox import Outbox
from netboot.metrics import Metrics
from netboot.moved_machines import MovedMachines
from netboot.writer import GroupWriter


@dataclass(frozen=True)
class Services:
    """The dependencies of one API application. Without an `outbox`, provisionings stay queued."""

    settings: Settings
    registry: Registry
    orchestrator: Prefect
    outbox: Outbox | None
    writer: GroupWriter
    metrics: Metrics
    lookups: BootLookups
    moved: MovedMachines
    senders: Sequence[Sender] = ()
    backups: BackupIndex = field(default_factory=BackupIndex)
    started_at: datetime = field(default_factory=lambda: datetime.now(UTC))

    def wake_outbox(self) -> None:
        """Make the outbox, if there is one, check for queued provisionings now."""
        if self.outbox is not None:
            self.outbox.wake()


async def services_of(request: Request) -> Services:
    return request.app.state.services


Use = Annotated[Services, Depends(services_of)]

# Ids and names both match this pattern. Anything else is rejected before a database query.
REFERENCE = r"^[a-z0-9][a-z0-9-]{0,62}$"
MachineReference = Annotated[
    str, Path(pattern=REFERENCE, description="A machine's id, or its name.", examples=["node-3"])
]
ProvisioningId = Annotated[
    str,
    Path(
        pattern=REFERENCE,
        description="A job's id.",
        examples=["5f1c4f0e-3c0b-4a7e-9d3e-2f6f1d1f9a11"],
    ),
]
MachineFilter = Annotated[
    str | None, Query(pattern=REFERENCE, description="A machine's id, or its name.")
]


def utc_now() -> datetime:
    return datetime.now(UTC)
