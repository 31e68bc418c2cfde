"""The addresses of this computer."""

import socket

import psutil

_FAMILIES = frozenset({socket.AF_INET, socket.AF_INET6})


def own_addresses() -> frozenset[str]:
    """Return the IP addresses of all local interfaces, including loopback."""
    cards = psutil.net_if_addrs().values()
    return frozenset(each.address for card in cards for each in card if each.family in _FAMILIES)
