"""GET /api/v1/stick: the stick's image, as a download."""

import asyncio
import shutil
import tempfile
from pathlib import Path

from fastapi import APIRouter
from starlette.background import BackgroundTask
from starlette.responses import FileResponse

from netboot.access import ForOperators
from netboot.boot.seeding import ARCHIVE_RESPONSE
from netboot.problems import documented
from netboot.services import Use
from netboot.stick import make_stick

router = APIRouter(tags=["machines"])


@router.get(
    "/api/v1/stick",
    dependencies=[ForOperators],
    response_class=FileResponse,
    responses=documented(401, 429, 500, 503) | ARCHIVE_RESPONSE,
)
async def download_stick(services: Use) -> FileResponse:
    """An ISO image that makes a PC report to this Muster and wait. It holds no secret."""
    folder = Path(tempfile.mkdtemp(prefix="muster-stick-"))
    image = folder / "muster.iso"
    try:
        await asyncio.to_thread(make_stick, services.settings, image)
    except BaseException:
        shutil.rmtree(folder)
        raise
    return FileResponse(
        image,
        media_type="application/octet-stream",
        filename=image.name,
        background=BackgroundTask(shutil.rmtree, folder),
    )
