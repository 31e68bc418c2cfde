"""The addresses of this computer."""

import socket
from collections.abc import Iterable
from ipaddress import ip_address, ip_interface, ip_network
from pathlib import Path

import psutil

from fleet.base.host.network_cards import is_hardware, main_interface

_ROUTES = Path("/proc/net/route")
_FAMILIES = frozenset({socket.AF_INET, socket.AF_INET6})


def own_addresses() -> frozenset[str]:
    """Return the IP addresses of all local interfaces, including loopback."""
    cards = psutil.net_if_addrs().values()
    return frozenset(each.address for card in cards for each in card if each.family in _FAMILIES)


def is_in_subnet_of(own: str, other: str) -> bool:
    """Whether `other` is in the subnet of this computer's IPv4 address `own`."""
    return any(
        ip_address(other) in ip_interface(f"{own}/{each.netmask}").network
        for card in psutil.net_if_addrs().values()
        for each in card
        if each.family == socket.AF_INET and each.address == own
    )


def is_real(addresses: Iterable[str], lab_subnet: str) -> bool:
    """Whether any address is that of a machine outside of the laboratory. Pure."""
    try:
        laboratory = ip_network(lab_subnet)
    except ValueError:  # then there is no laboratory
        laboratory = ()
    return any(ip_address(address) not in laboratory for address in addresses)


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
