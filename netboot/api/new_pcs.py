"""API routes for new PCs: list them with their disks, and approve several together."""

from typing import Annotated, Literal

from fastapi import APIRouter
from pydantic import BaseModel, Field

from catalogue.machines.installations import approve_installs
from fleet.base.frozen import example
from fleet.machines.installation.disk_choice import InstallRequest, NewPc
from fleet.machines.records import Machine
from fleet.machines.registry import approval
from netboot.access import ForOperators
from netboot.api.changes import By, submit
from netboot.problems import documented
from netboot.services import Use, utc_now

router = APIRouter(prefix="/api/v1/new-pcs", tags=["machines"], dependencies=[ForOperators])

_ALWAYS = (401, 408, 413, 422, 429, 500)


class Approvals(BaseModel, extra="forbid"):
    """Each entry names a PC, its disk, and the `disks_seen` that was listed with that disk."""

    model_config = example(
        pcs=[
            {
                "machine": "pc-3f9a1c",
                "disk": {"by": "serial", "value": "WD-WCAV5000"},
                "disks_seen": "5d41402abc4b2a76",
                "name": "node-3",
            }
        ],
        wipe=True,
    )

    pcs: Annotated[list[InstallRequest], Field(min_length=1, max_length=200)]
    wipe: Literal[True]


@router.get("", responses=documented(*_ALWAYS))
def list_new_pcs(services: Use) -> list[NewPc]:
    """The PCs that are on their way to their first `ready`, with the disks that can be chosen."""
    return approval.new_pcs(services.registry, services.settings, now=utc_now())


@router.post("/approve", responses=documented(400, 404, 409, *_ALWAYS))
def approve_new_pcs(body: Approvals, services: Use, by: By, force: bool = False) -> list[Machine]:
    """Approve all of these installations, or none. A PC whose disks have changed is refused."""
    return submit(services, by, approve_installs, body.model_dump(mode="json"), force=force).value
