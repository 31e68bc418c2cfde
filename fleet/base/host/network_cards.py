"""This computer's network cards, and which of them faces the local network."""

import ipaddress
import socket
from collections.abc import Callable, Sequence
from dataclasses import dataclass
from pathlib import Path

_ROUTES = Path("/proc/net/route")
_EVERYWHERE = "00000000"


@dataclass(frozen=True)
class Card:
    """A network interface with one of its IPv4 addresses."""

    name: str
    address: str
    is_hardware: bool = False
    is_default: bool = False
    is_tunnel: bool = False


def read_cards() -> list[Card]:
    """One entry for each IPv4 address of each interface that is switched on."""
    import psutil  # noqa: PLC0415 - few commands need it

    default = main_interface(_ROUTES.read_text(encoding="ascii"), is_hardware)
    flags = {name: stats.flags.split(",") for name, stats in psutil.net_if_stats().items()}
    return [
        Card(name, each.address, is_hardware(name), name == default, "pointopoint" in flags[name])
        for name, addresses in psutil.net_if_addrs().items()
        for each in addresses
        if each.family == socket.AF_INET and "up" in flags.get(name, ())
    ]


def lan_cards(cards: Sequence[Card]) -> list[Card]:
    """The best candidates for the local network, one address each. Pure.

    The card of the default route wins, then hardware, then the rest. PCs cannot reach a tunnel.
    """
    first: dict[str, Card] = {}
    for card in cards:
        if not card.is_tunnel and not ipaddress.ip_address(card.address).is_loopback:
            first.setdefault(card.name, card)
    usable = list(first.values())
    default = [card for card in usable if card.is_default]
    return default or [card for card in usable if card.is_hardware] or usable


def main_interface(routes: str, is_hardware: Callable[[str], bool]) -> str | None:
    """The interface of the default route, from the kernel's routing table. Pure.

    A network card wins over a tunnel, which the local network cannot see.
    """
    found = []
    for line in routes.splitlines()[1:]:
        fields = line.split()
        if fields[1] == _EVERYWHERE:
            found.append((not is_hardware(fields[0]), int(fields[6]), fields[0]))
    return min(found)[2] if found else None


def is_hardware(interface: str) -> bool:
    return Path("/sys/class/net", interface, "device").exists()
