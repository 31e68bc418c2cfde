"""Ask for a name by mDNS, inside a test's network namespace."""

import os
import socket
from contextlib import suppress

from zeroconf import DNSAddress, DNSIncoming, DNSOutgoing, DNSQuestion, DNSRecord

from fleet.base.host.namespaces import run_in_namespace


def ask_mdns(netns: str, source: str, name: str, seconds: float = 0.5) -> set[str]:
    """Every address in the answers."""
    records = ask_records(netns, source, name, 1, seconds)
    return {socket.inet_ntoa(each.address) for each in records if isinstance(each, DNSAddress)}


def ask_records(netns: str, source: str, name: str, kind: int, seconds: float) -> set[DNSRecord]:
    query, found = DNSOutgoing(0, multicast=False, id_=int.from_bytes(os.urandom(2))), set()
    query.add_question(DNSQuestion(f"{name}.", kind, 1))
    link = run_in_namespace(netns, lambda: socket.socket(type=socket.SOCK_DGRAM))
    with link, suppress(TimeoutError):
        link.settimeout(seconds)
        link.bind((source, 0))
        link.sendto(query.packets()[0], ("224.0.0.251", 5353))
        while True:
            found.update(DNSIncoming(link.recv(9000)).answers())
    return found
