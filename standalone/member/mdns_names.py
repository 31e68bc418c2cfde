"""Answer for host names by mDNS, unless another device has them.

python-zeroconf answers the queries, but does not look for conflicts between host names. The role
`nomad` copies this file to ingress machines, so it imports nothing of Muster, and works with
Debian 12's python-zeroconf 0.47.
"""

import logging
import random
import socket
import time
from collections.abc import Collection, Sequence
from typing import Any

from zeroconf import (
    DNSAddress,
    DNSNsec,
    DNSOutgoing,
    DNSQuestion,
    DNSRecord,
    RecordUpdate,
    RecordUpdateListener,
    ServiceInfo,
    Zeroconf,
)

logger = logging.getLogger(__name__)

PROBE_EVERY_SECONDS = 20.0
_TYPE_A, _CLASS_IN, _CACHE_FLUSH = 1, 1, 0x8000
# python-zeroconf publishes an address only as a part of a service.
_SERVICE, _DISCARD_PORT = "_muster-name._tcp.local.", 9


class _Responder(Zeroconf):
    """Says correctly that a name has no IPv6 address. Otherwise a Mac waits 5 seconds for one.

    Debian's versions list the missing types in the NSEC record instead of the existing ones, and
    Debian 13's also gives it the service's name.
    """

    def async_send(self, out: DNSOutgoing, *arguments: Any, **options: Any) -> None:
        out.answers[:] = [(_corrected(record), now) for record, now in out.answers]
        out.additionals[:] = [_corrected(record) for record in out.additionals]
        super().async_send(out, *arguments, **options)


def _corrected(record: DNSRecord) -> DNSRecord:
    if not isinstance(record, DNSNsec):
        return record
    name = record.name.replace(_SERVICE, "local.")
    return DNSNsec(name, record.type, _CLASS_IN | _CACHE_FLUSH, record.ttl, name, [_TYPE_A])


class Announcer(RecordUpdateListener):
    """Points names at `address`, on its card only. Raises OSError if it cannot listen there.

    An answer with an address in `own` is no conflict: it comes from this computer's Avahi.
    """

    def __init__(self, address: str, own: Collection[str] = ()) -> None:
        super().__init__()
        self.address = address
        self._own = {address, *own}
        self._wanted: frozenset[str] = frozenset()
        self._held: dict[str, ServiceInfo] = {}
        self._taken: dict[str, str] = {}
        self.conflicts: dict[str, str] = {}
        """The address of each name that another device had at the last probe."""
        self._probe_at = 0.0
        self._zeroconf = _Responder(interfaces=[address])
        self._zeroconf.add_listener(self, None)

    def hold(self, wishes: Sequence[Sequence[str]]) -> list[str]:
        """Announce the first free name of each wish, and return these names.

        Call it every few seconds: it gives up a name that another device claims, and takes a better
        one that has become free. A call that probes takes about three seconds.
        """
        wanted = frozenset(name for choices in wishes for name in choices)
        lost = [name for name in self._held if name in self._taken]
        if lost or wanted != self._wanted or time.monotonic() >= self._probe_at:
            self._release(lost)
            taken = self._probe(wanted)
            best = {next((n for n in choices if n not in taken), "") for choices in wishes} - {""}
            self._release(self._held.keys() - best)
            for name in sorted(best - self._held.keys()):
                self._announce(name)
        return list(self._held)

    def close(self) -> None:
        """Withdraw all names."""
        self._zeroconf.close()

    def async_update_records(self, zc: Zeroconf, now: float, records: list[RecordUpdate]) -> None:
        """Note other devices' answers. python-zeroconf calls this in its own thread."""
        del zc
        for record in (each.new for each in records if each.new.type == _TYPE_A):
            name = record.key.removesuffix(".")
            if name in self._wanted and isinstance(record, DNSAddress):
                address = ".".join(map(str, record.address))
                if address not in self._own and not record.is_expired(now):
                    self._taken[name] = address

    def _probe(self, wanted: frozenset[str]) -> dict[str, str]:
        """Ask who has these names; returns their holders' addresses."""
        self._wanted, self._taken = wanted, {}
        query = DNSOutgoing(0)
        for name in sorted(wanted):
            query.add_question(DNSQuestion(f"{name}.", _TYPE_A, _CLASS_IN))
        for _ in range(2 if wanted else 0):
            self._zeroconf.send(query)
            # A device answers at most once a second. Of two that probe together, one ends first.
            time.sleep(random.uniform(1.2, 1.8))  # noqa: S311
        self._probe_at = time.monotonic() + PROBE_EVERY_SECONDS
        taken = self._taken.copy()
        for name in sorted(taken.keys() - self.conflicts.keys()):
            logger.warning("%s is taken by the device at %s", name, taken[name])
        self.conflicts = taken
        return taken

    def _announce(self, name: str) -> None:
        service = ServiceInfo(
            _SERVICE,
            f"{name.removesuffix('.local')}.{_SERVICE}",
            port=_DISCARD_PORT,
            server=f"{name}.",
            addresses=[socket.inet_aton(self.address)],
        )
        self._zeroconf.register_service(service, cooperating_responders=True)
        self._held[name] = service
        logger.info("announcing %s at %s", name, self.address)

    def _release(self, names: Collection[str]) -> None:
        for name in names:
            self._zeroconf.unregister_service(self._held.pop(name))
            logger.info("no longer announcing %s", name)
