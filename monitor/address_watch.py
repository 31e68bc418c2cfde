"""Keep machines' addresses current, and start the flow that updates what depends on them."""

import logging
from datetime import UTC, datetime

from clients.prefect.client import Prefect
from fleet.base.processes.worker_thread import WorkerThread
from fleet.cluster import inventory
from fleet.home.own_names import mdns_cards
from fleet.home.settings import Settings
from fleet.machines import address_hints
from fleet.machines.records import Machine
from fleet.machines.registry import events, machines
from fleet.machines.registry.database import Registry
from monitor.address_search import AddressSearch
from standalone.base.errors import MusterError

logger = logging.getLogger(__name__)

DEPLOYMENT = "follow-addresses/follow-addresses"
_EVERY_SECONDS = 5.0


class AddressWatch(WorkerThread):
    """Sends nothing while all machines answer."""

    def __init__(self, settings: Settings, registry: Registry, prefect: Prefect) -> None:
        super().__init__("addresses", stop_timeout=2.0)
        self._settings, self._registry, self._prefect = settings, registry, prefect
        self._search = AddressSearch(settings)
        self._followed: dict[str, str | None] = {}

    def search(self) -> None:
        """Look for the missing machines once, and store their addresses in one transaction."""
        if not (own := [card.address for card in mdns_cards(self._settings)]):
            return
        missing = address_hints.missing(self._fleet())
        if not (found := self._search.find(missing, own)):
            return
        with self._registry.write() as session:
            for before in (each for each in missing if each.id in found):
                # Meanwhile it may have been retired, reinstalled, or given an address by hand.
                if _identity(machines.get(session, before.id)) == _identity(before):
                    machines.readdress(session, before.id, found[before.id], now=datetime.now(UTC))
                    logger.info("%s has moved to %s", before.name, found[before.id])

    def start_flow(self) -> None:
        """Start one run for the newest change, whoever stored it. Raises MusterError.

        The change's event gives the idempotency key, so a restart neither loses nor repeats a run.
        """
        with self._registry.read() as session:
            addresses = machines.addresses(session)
            is_changed = addresses != self._followed
            event = events.latest(session, "readdressed") if is_changed else None
        if event:
            inventory.refresh(self._settings, self._fleet)
            key = f"readdressed-{event.id}-{event.at.timestamp():.0f}"
            self._prefect.create_run(DEPLOYMENT, {}, idempotency_key=key, name="new addresses")
        self._followed = addresses

    def _fleet(self) -> list[Machine]:
        with self._registry.read() as session:
            return machines.listing(session)

    def _run(self) -> None:
        while not self._stopping.wait(_EVERY_SECONDS):
            for step in (self.search, self.start_flow):
                try:
                    step()
                except MusterError as error:
                    logger.debug("following addresses postponed: %s", error.detail)
                except Exception:
                    logger.exception("following addresses failed and will be retried")


def _identity(machine: Machine) -> object:
    return machine.can_be_managed, machine.address, machine.ssh_host_keys
