"""Find machines whose address has changed. Hints say where to look; the host key decides."""

import asyncio
import logging
import time
from collections.abc import Sequence

from clients import mdns
from clients.ssh.client import error_output, query
from fleet.base.host.addresses import is_in_subnet_of
from fleet.base.host.neighbours import addresses_by_mac
from fleet.home.settings import Settings
from fleet.machines import address_hints
from fleet.machines.address_hints import Hint
from fleet.machines.own_computer import own_machine
from fleet.machines.records import Machine
from fleet.machines.ssh_options import known_hosts_path, write_known_hosts
from monitor.logins import reason_of, retry_seconds
from standalone.base.errors import HostKeysChanged, MusterError, VerificationFailed

logger = logging.getLogger(__name__)

_FIRST_PAUSE_SECONDS = 5.0
_LONGEST_PAUSE_SECONDS = 300.0
_FORGET_SECONDS = 600.0


class AddressSearch:
    """Remembers the hints that failed, and tries them less and less often."""

    def __init__(self, settings: Settings) -> None:
        self._settings = settings
        self._retry_at: dict[Hint, float] = {}
        self._first_tried: dict[Hint, float] = {}

    def find(self, missing: Sequence[Machine], own_addresses: Sequence[str]) -> dict[str, str]:
        """Search the networks of `own_addresses` once; return verified addresses by machine id."""
        by_id, now = {each.id: each for each in missing}, time.monotonic()
        claimed = _claimed_addresses(missing, own_addresses)
        for hint, due in list(self._retry_at.items()):
            if hint.machine_id not in by_id or due < now - _FORGET_SECONDS:
                del self._retry_at[hint], self._first_tried[hint]
        hints = address_hints.to_try(missing, claimed, self._retry_at, now)

        async def verify_all() -> list[bool]:
            return await asyncio.gather(*(self._verify(by_id[h.machine_id], h) for h in hints))

        verdicts = zip(hints, asyncio.run(verify_all()), strict=True) if hints else ()
        return dict(hint for hint, is_true in verdicts if is_true)

    async def _verify(self, machine: Machine, hint: Hint) -> bool:
        """Log in: only then has the server proved that it has the private host key."""
        if not known_hosts_path(self._settings, machine).exists():  # after a restore
            write_known_hosts(self._settings, machine)
        there, pause = machine.model_copy(update={"address": hint.address}), _FIRST_PAUSE_SECONDS
        try:
            ended = await query(self._settings, there, address_hints.PROOF_COMMAND)
            why = address_hints.objection(error_output(ended.stdout), machine.address, hint.address)
        except (HostKeysChanged, VerificationFailed) as error:
            why, pause = error.title, retry_seconds(reason_of(error) or "key", bans_logins=True)
        except MusterError as error:
            why = error.title
        if why is None:
            return True
        if hint not in self._first_tried:
            logger.info("%s is not followed to %s: %s", machine.name, hint.address, why)
        now = time.monotonic()
        age = now - self._first_tried.setdefault(hint, now)
        self._retry_at[hint] = now + min(max(pause, age / 4), _LONGEST_PAUSE_SECONDS)
        return False


def _claimed_addresses(
    missing: Sequence[Machine], own_addresses: Sequence[str]
) -> dict[str, list[str]]:
    """Where each machine may be, by its id."""
    claimed = {each.id: list[str]() for each in missing}
    if not missing:
        return claimed
    if itself := own_machine(missing):
        claimed[itself.id] += own_addresses
    names = {name: each.id for each in missing for name in _names(each)}
    neighbours = addresses_by_mac()
    for own in own_addresses:
        try:
            for name, senders in mdns.ask(own, names).items():
                claimed[names[name]] += senders
        except OSError as error:  # this computer's own address is changing
            logger.debug("no mDNS at %s: %s", own, error)
        # After a swap, the health checks have put both machines into the ARP table.
        for each in missing:
            macs = [each.mac or "", *(each.hardware.macs if each.hardware else ())]
            seen = (address for mac in macs for address in neighbours.get(mac, ()))
            claimed[each.id] += [address for address in seen if is_in_subnet_of(own, address)]
    return claimed


def _names(machine: Machine) -> list[str]:
    """Without Muster's service file, an owner's own Avahi still answers to the hostname."""
    return [*map(mdns.key_name, machine.ssh_host_keys or ()), f"{machine.name}.local."]
