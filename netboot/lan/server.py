"""The API's server with two more listeners, HTTP and HTTPS, on the LAN address."""

import asyncio
import logging
import socket
from collections.abc import Callable, Iterator
from contextlib import ExitStack, contextmanager
from dataclasses import dataclass
from datetime import UTC, datetime

import uvicorn
from starlette.types import ASGIApp

from fleet.base.host.listening import listen
from fleet.base.host.network_cards import Card, read_cards
from fleet.base.web.server import Server
from fleet.home import lan
from fleet.home.pki.authority import RENEW_BEFORE, authority_of, ensure, read_facts, server_names
from fleet.home.settings import Settings
from netboot.lan.gate import Gate

logger = logging.getLogger(__name__)

_WATCH_SECONDS = 3.0


@dataclass(frozen=True)
class Lan:
    """The settings with the LAN's URLs, and what listens there. No card means no network."""

    settings: Settings
    card: Card | None = None
    sockets: tuple[socket.socket, ...] = ()
    renew_at: datetime | None = None


def open_lan(settings: Settings, opened: ExitStack) -> Lan:
    """Issue the certificate if due, and open the HTTP and HTTPS sockets. Raises SetupFailed.

    Without a network nothing is opened, so that the API still serves this computer.
    """
    cards = read_cards()
    given = lan.address_of(settings) if settings.public_url else None
    card = next((each for each in cards if each.address == given), None)
    card = card or lan.next_card(cards, settings.lan_interface, None)
    if card is None:
        logger.warning("no LAN address: PCs cannot reach Muster until this computer has one")
        return Lan(settings)
    settings = lan.at_address(settings, card.address)
    authority = authority_of(settings)
    ensure(authority, server_names(settings), datetime.now(UTC))
    ports = {"HTTP": settings.lan_http_port, "HTTPS": settings.lan_https_port}
    sockets = tuple(
        opened.enter_context(listen(card.address, port, server="API", setting=f"MUSTER_LAN_{name}"))
        for name, port in ports.items()
    )
    lan.record_address(settings)
    logger.info("serving the LAN at %s and %s", settings.api_url, settings.pxe_url)
    renew_at = read_facts(authority.server_certificate).ends - RENEW_BEFORE
    return Lan(settings, card, sockets, renew_at)


class _Listener(Server):
    """A server that leaves signals to the main server."""

    @contextmanager
    def capture_signals(self) -> Iterator[None]:
        yield


class LanServer(Server):
    """Serves `api` on its own sockets and on the LAN.

    It stops when the address changes or the certificate is due. The supervisor then starts the API
    again, which renews sockets, certificate and every URL in one step.
    """

    def __init__(self, found: Lan, api: ASGIApp, configure: Callable[..., uvicorn.Config]) -> None:
        super().__init__(configure(api))
        self._lan = found
        gate, pair = Gate(found.settings, api), authority_of(found.settings).server
        tls = {"ssl_certfile": pair.certificate, "ssl_keyfile": pair.key}
        self._listeners = [
            (_Listener(configure(gate, lifespan="off", **options)), each)
            for each, options in zip(found.sockets, ({}, tls), strict=False)
        ]

    async def main_loop(self) -> None:
        serving = [asyncio.create_task(server.serve([each])) for server, each in self._listeners]
        watching = asyncio.create_task(self._watch())
        for task in (*serving, watching):
            task.add_done_callback(lambda _: setattr(self, "should_exit", True))
        try:
            await super().main_loop()
        finally:
            watching.cancel()
            for server, _ in self._listeners:
                server.should_exit = True
            await asyncio.gather(*serving)

    async def _watch(self) -> None:
        """Return when the API must restart."""
        found = self._lan
        while found.renew_at is None or datetime.now(UTC) <= found.renew_at:
            await asyncio.sleep(_WATCH_SECONDS)
            try:
                cards = await asyncio.to_thread(read_cards)
            except OSError:
                continue  # a card was removed while it was read
            if card := lan.next_card(cards, found.settings.lan_interface, found.card):
                logger.info("restarting at the new LAN address %s", card.address)
                return
        logger.info("restarting to renew the certificate")
