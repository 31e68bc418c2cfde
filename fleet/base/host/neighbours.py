"""The kernel's ARP table: the computers that this one has recently exchanged packets with."""

from pathlib import Path

_TABLE = Path("/proc/thread-self/net/arp")
_COMPLETE = 0x2


def addresses_by_mac() -> dict[str, list[str]]:
    """Each neighbour's IPv4 addresses, former ones included. Sends nothing."""
    found: dict[str, list[str]] = {}
    for line in _TABLE.read_text(encoding="ascii", errors="replace").splitlines()[1:]:
        address, _, flags, mac, *_ = line.split()
        if int(flags, 16) & _COMPLETE:
            found.setdefault(mac, []).append(address)
    return found
