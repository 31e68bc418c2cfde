"""Ask the local network by mDNS who has a name.

These are one-shot queries (RFC 6762, section 5.1). Nothing listens between two of them, and there
is no cache in which a false answer could replace a true one. Anybody can answer.
"""

import hashlib
import secrets
import socket
import time
from collections.abc import Collection, Iterator

# zeroconf re-exports these classes, but leaves them out of `__all__`.
from zeroconf import DNSIncoming, DNSOutgoing, DNSQuestion

from fleet.base.host.addresses import is_in_subnet_of

GROUP = ("224.0.0.251", 5353)
_TYPE_A, _TYPE_PTR, _CLASS_IN = 1, 12, 1
# An answer repeats all questions, and Avahi drops one of more than 512 bytes.
_QUESTIONS_PER_PACKET = 4
_MAX_PACKET = 1500
_MAX_PACKETS_PER_SENDER = 8
_MAX_SENDERS = 1024


def key_name(host_key: str) -> str:
    """The name to which a machine with this OpenSSH key answers; see the role `common`. Pure."""
    data = "".join(host_key.split()[1:2])
    return f"_{hashlib.sha256(data.encode()).hexdigest()[:16]}._sub._muster._tcp.local."


def ask(own_address: str, names: Collection[str], seconds: float = 1.0) -> dict[str, list[str]]:
    """For each name, the addresses in the subnet of `own_address` from which an answer came.

    A name is a host's (`nas.local.`) or a service type. Raises OSError without that network.
    """
    asked, query_id = [name.lower() for name in names], secrets.randbits(16)
    senders: dict[str, list[str]] = {name: [] for name in asked}
    with socket.socket(socket.AF_INET, socket.SOCK_DGRAM) as link:
        link.settimeout(seconds)
        link.bind((own_address, 0))
        link.setsockopt(socket.IPPROTO_IP, socket.IP_MULTICAST_IF, socket.inet_aton(own_address))
        for packet in _queries(asked, query_id):
            link.sendto(packet, GROUP)
        for packet, sender in _received(link, own_address, seconds):
            for name in answered_names(packet, query_id) & senders.keys():
                senders[name].append(sender)
    return {name: list(dict.fromkeys(senders[name.lower()])) for name in names}


def answered_names(packet: bytes, query_id: int) -> set[str]:
    """The names that a packet answers; none if it is damaged or not for this query. Pure."""
    message = DNSIncoming(packet)
    if not (message.valid and message.is_response() and message.id == query_id):
        return set()
    return {record.key for record in message.answers()}


def _queries(names: list[str], query_id: int) -> Iterator[bytes]:
    for start in range(0, len(names), _QUESTIONS_PER_PACKET):
        query = DNSOutgoing(0, multicast=False, id_=query_id)
        for name in names[start : start + _QUESTIONS_PER_PACKET]:
            kind = _TYPE_PTR if name.startswith("_") else _TYPE_A
            query.add_question(DNSQuestion(name, kind, _CLASS_IN))
        yield from query.packets()


def _received(link: socket.socket, own_address: str, seconds: float) -> Iterator[tuple[bytes, str]]:
    """Yield packets with their senders. Most packets of a flood are dropped without parsing."""
    deadline, allowance = time.monotonic() + seconds, dict[str, int]()
    while (left := deadline - time.monotonic()) > 0 and len(allowance) < _MAX_SENDERS:
        link.settimeout(left)
        try:
            packet, (sender, _) = link.recvfrom(_MAX_PACKET)
        except TimeoutError:
            return
        if sender not in allowance:
            is_neighbour = is_in_subnet_of(own_address, sender)
            allowance[sender] = _MAX_PACKETS_PER_SENDER if is_neighbour else 0
        if allowance[sender]:
            allowance[sender] -= 1
            yield packet, sender
