"""POST /api/v1/installs/inspection: an inspected PC reports its hardware."""

from fastapi import APIRouter
from pydantic import BaseModel

from fleet.base.frozen import example
from fleet.machines.hardware import Hardware
from fleet.machines.registry import installs
from netboot.access import Token
from netboot.boot.seeding import INSPECTION_PATH
from netboot.problems import documented
from netboot.services import Use, utc_now
from standalone.base.errors import MusterError

router = APIRouter(tags=["boot"])


class Inspection(Hardware):
    """The hardware that an inspection found. Invalid values count as not reported."""

    model_config = example(
        cpu_model="Intel(R) Core(TM)2 Duo CPU E8400 @ 3.00GHz",
        cores=2,
        memory_bytes=4_294_967_296,
        firmware="bios",
        nics=[{"name": "enp0s25", "mac": "52:54:00:12:34:56", "link": True}],
        disks=[
            {
                "name": "sda",
                "model": "WDC WD2500AAJS",
                "serial": "WD-WCAV5000",
                "size_bytes": 250_059_350_016,
                "removable": False,
                "table": "dos",
                "partitions": [{"number": 1, "filesystem": "ntfs"}],
            }
        ],
    )


class InspectionTaken(BaseModel):
    """`disks` is the number of disks that were stored."""

    model_config = example(disks=1)

    disks: int


@router.post(INSPECTION_PATH, responses=documented(400, 401, 403, 408, 413, 422, 429, 500))
async def take_inspection(body: Inspection, services: Use, token: Token) -> InspectionTaken:
    """Store an inspection's result. Authenticate with the token from the initrd seed."""
    now = utc_now()
    await services.writer.run_refusable(
        lambda session: installs.take_inspection(session, token, body, now=now), MusterError
    )
    return InspectionTaken(disks=len(body.disks))
