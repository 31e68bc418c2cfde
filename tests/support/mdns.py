"""Ask for a name by mDNS, inside a test's network namespace."""

import os
import socket
from contextlib import suppress

from zeroconf import DNSAddress, DNSIncoming, DNSOutgoing, DNSQuestion

from fleet.host.namespaces import run_in_namespace


def ask_mdns(netns: str, source: str, name: str, seconds: float = 0.5) -> set[str]:
    """Every address in the answers."""
    query, found = DNSOutgoing(0, multicast=False, id_=int.from_bytes(os.urandom(2))), set()
    query.add_question(DNSQuestion(f"{name}.", 1, 1))
    link = run_in_namespace(netns, lambda: socket.socket(type=socket.SOCK_DGRAM))
    with link, suppress(TimeoutError):
        link.settimeout(seconds)
        link.bind((source, 0))
        link.sendto(query.packets()[0], ("224.0.0.251", 5353))
        while True:
            records = DNSIncoming(link.recv(9000)).answers()
            found |= {socket.inet_ntoa(r.address) for r in records if isinstance(r, DNSAddress)}
    return found
