"""Routes that take a recovery kit, and show its restore. The tool `restore_muster` starts it."""

import asyncio
from typing import Annotated

from fastapi import APIRouter, Query, Request

from agent_app.errors import translated
from agent_app.web.context import Use
from fleet.backups import page_restore
from fleet.backups.page_restore import Restoration
from standalone.base.errors import MusterError

router = APIRouter()


@router.get("/api/restore")
def latest_restore(services: Use) -> Restoration | None:
    """The restore that is offered, running or over; null if there is none."""
    return page_restore.read(services.settings.restore_socket)


@router.post("/api/restore", status_code=204)
async def upload_kit(
    request: Request,
    services: Use,
    address: Annotated[str, Query(max_length=45)] = "",
    language: Annotated[str, Query(max_length=8)] = "en",
) -> None:
    """Open the backups of the recovery kit in the body, and offer the newest. Nothing is restored.

    `address` is the new address of the machine that keeps them.
    """
    kit = await request.body()
    try:
        await asyncio.to_thread(page_restore.look, services.settings, kit, address)
    except MusterError as error:
        raise translated(error, language) from None


@router.delete("/api/restore", status_code=204)
def forget_kit(services: Use) -> None:
    """Drop an offer with its kit, or the record of a restore that is over."""
    page_restore.ask(services.settings, page_restore.Request(action="forget"))
