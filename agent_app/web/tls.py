"""HTTPS for `up --phone`, on a second port: browsers allow the microphone only over HTTPS."""

import asyncio
import logging
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from datetime import UTC, datetime

import uvicorn
from fastapi import APIRouter, FastAPI, Response

from agent_app.web.context import UseWeb
from agent_app.web.problems import UnknownFile
from agent_app.web.socket import LARGEST_MESSAGE
from fleet.errors import SetupFailed
from fleet.host.listening import listen
from fleet.pki.authority import Pair, authority_of, ensure, phone_host

log = logging.getLogger(__name__)


@asynccontextmanager
async def _serve_https(app: FastAPI) -> AsyncIterator[None]:
    """Serve `app` over HTTPS for its lifetime. If HTTPS fails, HTTP keeps working."""
    settings = app.state.web.services.settings
    authority = authority_of(settings)
    pair = Pair(authority.folder / "agent.crt", authority.folder / "agent.key", "Muster agent")
    listener = None
    if host := phone_host(settings):
        try:
            ensure(authority, [host], datetime.now(UTC), pair)
            address = settings.agent_host, settings.agent_tls_port
            listener = listen(*address, server="agent", setting="MUSTER_AGENT_TLS")
        except SetupFailed as error:
            log.warning("HTTPS is off: %s", error)
    if listener is None:
        yield
        return
    config = uvicorn.Config(
        app,
        ssl_certfile=pair.certificate,
        ssl_keyfile=pair.key,
        lifespan="off",
        access_log=False,
        log_config=None,
        proxy_headers=False,
        server_header=False,
        ws_max_size=LARGEST_MESSAGE,
        timeout_graceful_shutdown=1,
    )
    server = uvicorn.Server(config)
    serving = asyncio.create_task(server.serve([listener]))
    try:
        yield
    finally:
        server.should_exit = True
        await serving


router = APIRouter(lifespan=_serve_https)


@router.get("/ca.crt", include_in_schema=False)
def ca_certificate(web: UseWeb) -> Response:
    """The public certificate of Muster's CA, for a signed-in phone to install."""
    path = authority_of(web.services.settings).certificate
    if not path.exists():
        raise UnknownFile("Muster has no CA yet.", remedy="`./muster up --phone` creates one.")
    return Response(path.read_bytes(), media_type="application/x-x509-ca-cert")
