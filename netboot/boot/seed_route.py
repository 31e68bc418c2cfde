"""GET /boot/seed/{token}: the seed that iPXE appends to the installer's initrd, served once."""

import asyncio
from typing import Annotated

from fastapi import APIRouter, Path, Request
from starlette.responses import Response

from fleet.errors import TokenUnknown
from fleet.registry import seeds
from netboot.api.problems import documented
from netboot.boot import seeding
from netboot.services import Use, utc_now

router = APIRouter(tags=["boot"])

FetchToken = Annotated[
    str,
    Path(
        pattern=r"^[A-Za-z0-9_-]{20,80}$",
        description="The token from the boot script.",
        examples=["0123456789abcdefghijklmnopqrstuvwxyzABCDEFG"],
    ),
]


@router.get(
    "/boot/seed/{token}",
    response_class=Response,
    responses=documented(401, 403, 408, 413, 422, 429, 500, 503)
    | {
        200: {
            "description": "A cpio archive.",
            "content": {
                "application/octet-stream": {"schema": {"type": "string", "format": "binary"}}
            },
        }
    },
)
async def fetch_seed(token: FetchToken, request: Request, services: Use) -> Response:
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
    content = await asyncio.to_thread(seeding.seed_of, settings, outcome)
    return Response(content, media_type="application/octet-stream")
