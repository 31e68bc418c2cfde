"""The addresses of this computer."""

import socket
from pathlib import Path

import psutil

from fleet.host.network_cards import is_hardware, main_interface

_ROUTES = Path("/proc/net/route")
_FAMILIES = frozenset({socket.AF_INET, socket.AF_INET6})


def own_addresses() -> frozenset[str]:
    """Return the IP addresses of all local interfaces, including loopback."""
    cards = psutil.net_if_addrs().values()
    return frozenset(each.address for card in cards for each in card if each.family in _FAMILIES)


def lan_address() -> str | None:
    """The IPv4 address of this computer's main interface; None without a network."""
    interface = main_interface(_ROUTES.read_text(encoding="ascii"), is_hardware)
    return _addresses().get(interface or "")


def _addresses() -> dict[str, str]:
    """The first IPv4 address of each interface."""
    return {
        name: next(each.address for each in addresses if each.family == socket.AF_INET)
        for name, addresses in psutil.net_if_addrs().items()
        if any(each.family == socket.AF_INET for each in addresses)
    }
