"""Look at this computer's network cards: addresses, cables and DHCP servers."""

import json
import secrets
import socket
import struct
import time
from collections.abc import Collection, Iterator, Mapping, Sequence
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager, suppress
from ipaddress import IPv4Interface, IPv4Network
from typing import Any

from clients.dhcp_probe import discover, offered_by
from fleet.base.frozen import Frozen
from standalone.base.programs import run_checked

# Gigabit Ethernet negotiates for a few seconds, and dnsmasq checks an address for three.
_CABLE_SECONDS, _DHCP_SECONDS = 6.0, 8.0
_IPV4, _UDP_HEADER, _LARGEST = 0x0800, 8, 4096


class Card(Frozen):
    """A network interface. `dhcp_servers` is empty too if nobody looked for them."""

    name: str
    mac: str = ""
    addresses: tuple[IPv4Interface, ...] = ()
    is_leased: bool = False
    has_default_route: bool = False
    has_cable: bool = False
    is_up: bool = True
    dhcp_servers: tuple[str, ...] = ()

    @property
    def is_wired(self) -> bool:
        """Whether it has the name that Debian gives to an Ethernet card."""
        return self.name.startswith(("en", "eth"))


def parse_cards(
    links: Sequence[Mapping[str, Any]], routes: Sequence[Mapping[str, Any]]
) -> list[Card]:
    """The cards in the JSON of `ip address` and `ip route`, without ports of bridges. Pure."""
    defaults = [route for route in routes if route.get("dst") == "default"]
    default = min(defaults, key=lambda route: route.get("metric", 0), default={}).get("dev")
    cards = []
    for link in links:
        if link.get("link_type") != "ether" or "master" in link:
            continue
        found = [
            each
            for each in link.get("addr_info", ())
            if each.get("family") == "inet" and not each["local"].startswith("169.254.")
        ]
        found.sort(key=lambda each: each.get("dynamic", False))
        cards.append(
            Card(
                name=link["ifname"],
                mac=link.get("address", ""),
                addresses=tuple(IPv4Interface((a["local"], a["prefixlen"])) for a in found),
                is_leased=bool(found) and found[0].get("dynamic", False),
                has_default_route=link["ifname"] == default,
                has_cable="LOWER_UP" in link["flags"],
                is_up="UP" in link["flags"],
            )
        )
    return cards


def read_cards() -> list[Card]:
    """The cards as they are now. One that is switched off shows no cable."""
    return parse_cards(_ip("address"), _ip("route"))


def routed_networks() -> list[IPv4Network]:
    """Each network that this computer has a route to."""
    routes = [route for route in _ip("route") if route["dst"] != "default"]
    return [IPv4Network(route["dst"], strict=False) for route in routes]


def probe(names: Collection[str]) -> list[Card]:
    """All cards, with the cables and DHCP servers of those in `names`. Needs root."""
    off = [card.name for card in read_cards() if card.name in names and not card.is_up]
    with _switched_on(off):
        cards = read_cards()
        cabled = [card.name for card in cards if card.name in names and card.has_cable]
        with ThreadPoolExecutor() as pool:
            servers = dict(zip(cabled, pool.map(dhcp_servers, cabled), strict=True))
    return [card.model_copy(update={"dhcp_servers": servers.get(card.name, ())}) for card in cards]


def dhcp_servers(name: str, seconds: float = _DHCP_SECONDS) -> tuple[str, ...]:
    """The first DHCP server that offers a lease on this card, if any does. Takes no lease.

    This uses a packet socket: the reverse path filter can drop the answers to a UDP socket on a
    card without an address.
    """
    xid = secrets.token_bytes(4)
    request = _broadcast(discover(xid, b"\x02" + secrets.token_bytes(5)))
    with socket.socket(socket.AF_PACKET, socket.SOCK_DGRAM) as link:
        link.bind((name, _IPV4))
        link.settimeout(0.2)
        again = time.monotonic()
        deadline = again + seconds
        while (now := time.monotonic()) < deadline:
            if now >= again:
                link.sendto(request, (name, _IPV4, 0, 0, b"\xff" * 6))
                again = now + 2
            with suppress(TimeoutError):
                packet = link.recv(_LARGEST)
                if server := offered_by(packet[(packet[0] & 15) * 4 + _UDP_HEADER :], xid):
                    return (server,)
    return ()


def _broadcast(payload: bytes) -> bytes:
    """An IPv4 packet from 0.0.0.0:68 to 255.255.255.255:67. UDP's checksum is optional."""
    udp = struct.pack("!4H", 68, 67, _UDP_HEADER + len(payload), 0) + payload
    words = [0x4500, 20 + len(udp), 0, 0, 64 << 8 | socket.IPPROTO_UDP, 0, 0, 0, 0xFFFF, 0xFFFF]
    words[5] = -sum(words) % 0xFFFF
    return struct.pack("!10H", *words) + udp


@contextmanager
def _switched_on(names: Collection[str]) -> Iterator[None]:
    """Only a card that is up can detect its cable."""
    try:
        for name in names:
            _ip("link", "set", "dev", name, "up")
        deadline = time.monotonic() + _CABLE_SECONDS
        while time.monotonic() < deadline and any(
            card.name in names and not card.has_cable for card in read_cards()
        ):
            time.sleep(0.3)
        yield
    finally:
        for name in names:
            _ip("link", "set", "dev", name, "down")


def _ip(*words: str) -> list[dict[str, Any]]:
    output = run_checked(["ip", "-json", *words], f"`ip {' '.join(words)}` failed", timeout=30)
    return json.loads(output or "[]")
