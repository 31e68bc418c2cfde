"""Keep Muster reachable when its own address changes or its name is taken."""

import logging
from collections.abc import Callable
from datetime import UTC, datetime
from typing import TYPE_CHECKING
from urllib.parse import urlsplit

from clients.prefect.client import Prefect
from fleet.base.host.addresses import own_addresses
from fleet.base.host.network_cards import Card
from fleet.base.processes.worker_thread import WorkerThread
from fleet.home.own_names import OwnNames, mdns_cards, mdns_choices, own_names, record_mdns_name
from fleet.home.pki.authority import authority_of, ensure, server_names
from fleet.home.pki.page import ensure_page
from fleet.home.settings import Settings
from standalone.base.atomic_files import atomic_write
from standalone.base.errors import MusterError

if TYPE_CHECKING:
    from standalone.member.mdns_names import Announcer

logger = logging.getLogger(__name__)

DEPLOYMENT = "follow-addresses/follow-addresses"
_EVERY_SECONDS = 2.0


class Presence(WorkerThread):
    """A thread of an API that serves a LAN. `restart` ends the API, which is then started again."""

    def __init__(self, settings: Settings, prefect: Prefect, restart: Callable[[], None]) -> None:
        super().__init__("presence", stop_timeout=6.0)
        self._settings, self._prefect, self._restart = settings, prefect, restart
        self._folder = settings.home / "run"
        self._folder.mkdir(mode=0o700, parents=True, exist_ok=True)
        self._first_url = settings.pxe_url
        self._card: Card | None = None
        self._announcer: Announcer | None = None
        self._certified: OwnNames | None = None

    def _announce(self) -> None:
        """Hold the best free name on the page's card, and record it."""
        settings, card = self._settings, next(iter(mdns_cards(self._settings)), None)
        if card != self._card:
            self._withdraw()
        if card is None:
            return
        from standalone.member.mdns_names import Announcer  # noqa: PLC0415 - only needed on a LAN

        name = None
        try:
            if self._announcer is None:
                self._announcer, self._card = Announcer(card.address, own_addresses()), card
            name = next(iter(self._announcer.hold([mdns_choices(settings)])), None)
        finally:
            if name != own_names(settings).mdns:
                record_mdns_name(settings, name)

    def _withdraw(self) -> None:
        announcer, self._announcer, self._card = self._announcer, None, None
        if announcer:
            announcer.close()

    def _renew_certificates(self) -> None:
        """Renew a control node's certificates. Under `up`, each server renews its own."""
        settings, names = self._settings, own_names(self._settings)
        if settings.lan or not settings.public_url:
            return
        if names.addresses and names != self._certified:
            ensure(authority_of(settings), server_names(settings), datetime.now(UTC))
            ensure_page(settings, datetime.now(UTC))
            # muster-reload.path watches this file: only root can reload nginx and dnsmasq.
            (self._folder / "reload").write_bytes(b"")
            self._certified = names

    def _start_flow(self) -> None:
        """Start one run that gives the machines a new URL. The record survives a restart."""
        record, url = self._folder / "followed-url", self._settings.api_url
        before = record.read_text(encoding="ascii", errors="replace") if record.exists() else None
        if url == before or not self._is_served(url):
            return
        if before:
            key = f"{url}-{record.stat().st_mtime_ns}"
            self._prefect.create_run(DEPLOYMENT, {}, idempotency_key=key, name="new addresses")
        atomic_write(record, url)

    def _restart_if_moved(self) -> None:
        """The socket for installers' logs is bound to the address that the API started with."""
        if (url := self._settings.pxe_url) != self._first_url and self._is_served(url):
            logger.info("restarting at the new address %s", url)
            self._restart()

    def _is_served(self, url: str) -> bool:
        """False between two leases, when a URL falls back to the address in the settings."""
        return urlsplit(url).hostname in own_names(self._settings).addresses

    def _run(self) -> None:
        steps = (self._announce, self._renew_certificates, self._start_flow, self._restart_if_moved)
        failing: set[Callable[[], None]] = set()
        while not self._stopping.is_set():
            for step in steps:
                try:
                    step()
                    failing.discard(step)
                except Exception as error:
                    if step not in failing:
                        is_bug = not isinstance(error, MusterError | OSError)
                        what = step.__name__.replace("_", " ").strip()
                        logger.warning("cannot %s yet: %s", what, error, exc_info=is_bug)
                    failing.add(step)
            self._stopping.wait(_EVERY_SECONDS)
        self._withdraw()
