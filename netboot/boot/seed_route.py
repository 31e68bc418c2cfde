"""GET /boot/seed/{token}: the seed that iPXE appends to the installer's initrd, served once."""

import asyncio
from typing import Annotated, Literal

from fastapi import APIRouter, Path, Query, Request
from starlette.responses import Response

from fleet.machines.registry import seeds
from netboot.boot import seeding
from netboot.problems import documented
from netboot.services import Use, utc_now
from standalone.base.errors import TokenUnknown

router = APIRouter(tags=["boot"])

FetchToken = Annotated[
    str,
    Path(
        pattern=r"^[A-Za-z0-9_-]{20,80}$",
        description="The token from the boot script.",
        examples=["0123456789abcdefghijklmnopqrstuvwxyzABCDEFG"],
    ),
]
Format = Annotated[
    Literal["cpio", "tar"], Query(alias="format", description="The waiting system needs tar.")
]


@router.get(
    "/boot/seed/{token}",
    response_class=Response,
    responses=documented(401, 403, 408, 413, 422, 429, 500, 503) | seeding.ARCHIVE_RESPONSE,
)
async def fetch_seed(
    token: FetchToken, request: Request, services: Use, form: Format = "cpio"
) -> Response:
    """Serve a claimed boot grant's seed. The seed holds secrets, so it is served once, and only to
    the address that claimed the grant. After any error, iPXE boots the local disk.
    """
    now = utc_now()
    settings = services.settings
    peer = request.client.host if request.client else ""
    life = settings.token_life
    outcome = await services.writer.run_refusable(
        lambda session: seeds.redeem_fetch(session, token, now=now, peer=peer, token_life=life),
        TokenUnknown,
    )
    make = seeding.tar_seed_of if form == "tar" else seeding.seed_of
    content = await asyncio.to_thread(make, settings, outcome)
    return Response(content, media_type="application/octet-stream")
