"""HTTPS for `up --phone`, on a second port, and the CAs' certificates for download."""

import asyncio
import logging
import ssl
from collections.abc import AsyncIterator, Awaitable, Callable
from contextlib import asynccontextmanager
from datetime import UTC, datetime
from pathlib import Path

import uvicorn
from fastapi import APIRouter, FastAPI, Response

from agent_app.web.context import UseWeb
from agent_app.web.problems import UnknownFile
from agent_app.web.socket import LARGEST_MESSAGE
from clients import lego
from fleet.base.host.listening import listen
from fleet.base.processes.async_tasks import cancel_all
from fleet.base.web.server import Server
from fleet.home.pki import page
from fleet.home.pki.authority import Pair, authority_of, locked, phone_host
from fleet.home.settings import Settings
from standalone.base.errors import MusterError

log = logging.getLogger(__name__)

_REFRESH_SECONDS = 3.0
_LEGO_SECONDS = 3600.0


class _Certificates:
    """Picks each connection's certificate, so that a new one needs no restart."""

    def __init__(self, settings: Settings) -> None:
        self._settings = settings
        self._contexts: dict[Pair, ssl.SSLContext] = {}

    def refresh(self) -> None:
        """Renew what is due, and load all: other processes renew too. Raises SetupFailed."""
        settings = self._settings
        pairs = [page.local_pair(settings), page.host_pair(settings)]
        pairs += [page.domain_pair(settings)] if settings.domain else []
        with locked(authority_of(settings)):
            page.ensure_page(settings, datetime.now(UTC))
            for pair in pairs:
                context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
                context.load_cert_chain(pair.certificate, pair.key)
                self._contexts[pair] = context

    def context(self) -> ssl.SSLContext:
        context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        context.set_servername_callback(self._choose)
        return context

    def _choose(
        self, connection: ssl.SSLSocket | ssl.SSLObject, name: str | None, _: object
    ) -> None:
        # A client that connects to an address sends no name.
        asked = name or phone_host(self._settings) or ""
        connection.context = self._contexts[page.pair_for(self._settings, asked)]


async def _repeat(work: Callable[[], Awaitable[object]], seconds: float) -> None:
    logged = ""
    while True:
        try:
            await work()
            logged = ""
        except (MusterError, OSError) as error:
            if str(error) != logged:
                log.warning("a certificate was not renewed: %s", error)
            logged = str(error)
        await asyncio.sleep(seconds)


@asynccontextmanager
async def _serve_https(app: FastAPI) -> AsyncIterator[None]:
    """Serve `app` over HTTPS for its lifetime. If HTTPS fails, HTTP keeps working."""
    settings = app.state.web.services.settings
    certificates, listener = _Certificates(settings), None
    if phone_host(settings):
        try:
            certificates.refresh()
            address = settings.agent_host, settings.agent_tls_port
            listener = listen(*address, server="agent", setting="MUSTER_AGENT_TLS")
        except MusterError as error:
            log.warning("HTTPS is off: %s", error)
    if listener is None:
        yield
        return
    server = Server(_config(app, certificates.context()))
    serving = asyncio.create_task(server.serve([listener]))
    renewals = (
        _repeat(lambda: asyncio.to_thread(certificates.refresh), _REFRESH_SECONDS),
        _repeat(lambda: lego.renew(settings, datetime.now(UTC)), _LEGO_SECONDS),
    )
    renewing = [asyncio.create_task(each) for each in renewals]
    try:
        yield
    finally:
        server.should_exit = True
        await cancel_all(*renewing)
        await serving


def _config(app: FastAPI, context: ssl.SSLContext) -> uvicorn.Config:
    return uvicorn.Config(
        app,
        ssl_context_factory=lambda *_: context,
        lifespan="off",
        access_log=False,
        log_config=None,
        proxy_headers=False,
        server_header=False,
        ws_max_size=LARGEST_MESSAGE,
        timeout_graceful_shutdown=1,
    )


router = APIRouter(lifespan=_serve_https)


@router.get("/ca.crt", include_in_schema=False)
def ca_certificate(web: UseWeb) -> Response:
    """The certificate of the machines' CA, for programs."""
    return _download(authority_of(web.services.settings).certificate)


@router.get("/browser-ca.crt", include_in_schema=False)
def browser_ca_certificate(web: UseWeb) -> Response:
    """The certificate of the browser CA, which a device needs before it can sign in."""
    return _download(authority_of(web.services.settings).browser_certificate)


def _download(path: Path) -> Response:
    if not path.exists():
        raise UnknownFile("Muster has no CA yet.", remedy="`./muster up --phone` creates one.")
    return Response(path.read_bytes(), media_type="application/x-x509-ca-cert")
