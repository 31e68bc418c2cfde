"""GET /boot/start.ipxe: the first script, the same for all PCs. It requests the PC's own script."""

import logging

from fastapi import APIRouter
from starlette.responses import Response

from netboot.boot.documented import SCRIPT
from netboot.boot.rendering import LOCAL_BOOT, boot_base, render, script
from netboot.services import Use
from standalone.base.errors import SetupFailed

logger = logging.getLogger(__name__)

PATH = "/boot/start.ipxe"
router = APIRouter(tags=["boot"])


@router.get(PATH, response_class=Response, responses=SCRIPT)
async def start(services: Use) -> Response:
    """The first script that iPXE runs. It sends the PC's identity to `/boot/ipxe`."""
    try:
        return script(render("start", base=boot_base(services.settings)), keep=True)
    except SetupFailed as error:
        logger.error("all PCs boot their local disks: %s", error)
        return script(LOCAL_BOOT)
