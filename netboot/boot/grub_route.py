"""GET /boot/grub: what a UEFI PC does that has started shim and GRUB.

GRUB's configuration (tasks/machines/assets/grub.cfg) runs the answer, and then boots a local disk.
No answer claims a boot grant or names a seed: the waiting system does that.
"""

import asyncio
import logging
from datetime import datetime
from typing import Literal

from fastapi import APIRouter, Request
from starlette.responses import Response

from fleet.machines.installation import assets, kernel_options
from fleet.machines.registry import loaders
from netboot.boot import offers, script_route, seeding
from netboot.boot.asking import System, grub_report_of
from netboot.boot.documented import GRUB_ASKED, GRUB_SCRIPT
from netboot.boot.rendering import GRUB_LOCAL_BOOT, render_grub, script
from netboot.boot.script_route import Boot, PlainRoute, prepare, soon
from netboot.services import Services, utc_now

logger = logging.getLogger(__name__)

PATH = "/boot/grub"
router = APIRouter(tags=["boot"], route_class=PlainRoute)
_LOCAL = Boot(GRUB_LOCAL_BOOT, "local")


@router.get(PATH, response_class=Response, responses=GRUB_SCRIPT, openapi_extra=GRUB_ASKED)
async def boot_by_grub(request: Request) -> Response:
    """The GRUB script for the requesting PC: local disk, reboot or the waiting system.

    A new PC is registered as `discovered`. After an invalid request, the PC boots its local disk.
    """
    services: Services = request.app.state.services
    made = await decide(services, request.scope["query_string"], utc_now())
    services.metrics.note_boot(made.kind)
    return script(made.text)


def next_step(
    system: System, *, is_granted: bool, is_member: bool, is_new: bool
) -> Literal["wait", "reboot", "local"]:
    """What GRUB does. `is_new`: Muster has only now learnt of the system on the disks. Pure.

    Windows would ask for BitLocker's key after GRUB, and only the firmware knows which of several
    systems is wanted. So such a PC reboots, but only once.
    """
    if is_granted or (system == "none" and not is_member):
        return "wait"
    return "reboot" if system == "other" and is_new else "local"


async def decide(services: Services, query: bytes, now: datetime) -> Boot:
    """The script for the PC that sent `query`. Never raises."""
    try:
        return await _decide(services, query, now)
    except Exception as error:
        logger.error("a PC boots its local disk because of %s: %s", type(error).__name__, error)
        return Boot(GRUB_LOCAL_BOOT, "error")


async def _decide(services: Services, query: bytes, now: datetime) -> Boot:
    report, settings = grub_report_of(query), services.settings
    if report is None:
        return Boot(GRUB_LOCAL_BOOT, "unreadable")
    async with asyncio.timeout(script_route.LOOK_SECONDS):
        found = await services.lookups.look_up(report.facts, now)
    machine, mac = found.machine, report.facts.mac
    if machine is None:
        return Boot(GRUB_LOCAL_BOOT, "no-room")
    is_new = await soon(
        services,
        lambda session: loaders.note_grub(
            session,
            machine.id,
            secure_boot=report.secure_boot,
            has_system=report.system != "none",
            now=now,
        ),
    )
    is_granted = bool(found.grant and await prepare(services, machine, found.grant, now))
    is_member = loaders.is_member(machine.state, has_called_home=bool(machine.address))
    step = next_step(report.system, is_granted=is_granted, is_member=is_member, is_new=is_new)
    if step == "reboot" and found.grant is None:
        await asyncio.to_thread(offers.write, offers.hosts_dir(settings), mac, "ipxe")
        return Boot(render_grub("reboot"), "reboot")
    if step == "wait" and (version := assets.live_id(settings)):
        arguments = seeding.waiting_arguments(settings, mac, kernel_options.of(machine))
        text = render_grub("waiting", name=machine.name, version=version, arguments=arguments)
        return Boot(text, "waiting")
    return _LOCAL
