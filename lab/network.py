"""The laboratory's network: namespaces, a bridge, veth pairs and taps, made by iproute2.

Every interface is inside a namespace. The host gets no interface, route or NAT rule.

    namespace muster-1a2b3c4d           namespace muster-1a2b3c4d-2
    br0 10.213.0.1 ── m2 ═══════════════ eth0 10.213.0.2, default via 10.213.0.1
                   ── t3 ═══ a PC in QEMU, with an address from DHCP
"""

import re

from fleet.base.host.namespaces import NETNS_DIR, namespace_path
from lab.addresses import LabNames, Subnet
from lab.processes import ProcessMark, mark_process
from standalone.base.programs import run_checked

BRIDGE = "br0"
INTERFACE = "eth0"


def up(names: LabNames, subnet: Subnet) -> None:
    """Create the laboratory's namespace and bridge if they are missing."""
    _add_namespace(names.netns)
    if not _has_link(names.netns, BRIDGE):
        _ip("-n", names.netns, "link", "add", BRIDGE, "type", "bridge")
    address = f"{subnet.gateway}/{subnet.prefix_length}"
    if f" {address} " not in _ip("-n", names.netns, "-o", "addr", "show", "dev", BRIDGE):
        _ip("-n", names.netns, "addr", "add", address, "dev", BRIDGE)
    _ip("-n", names.netns, "link", "set", "lo", "up")
    _ip("-n", names.netns, "link", "set", BRIDGE, "up")


def attach(names: LabNames, subnet: Subnet, number: int) -> str:
    """Give a machine a new namespace with its address on the bridge; returns the namespace's name.

    Removes an old namespace with the same host number first.
    """
    detach(names, number)
    netns, port = names.machine_netns(number), _port(number)
    _add_namespace(netns)
    peer = ["peer", "name", INTERFACE, "address", mac_address(number), "netns", netns]
    link = ["link", "add", port, "type", "veth", *peer]
    _ip("-n", names.netns, *link)
    _ip("-n", names.netns, "link", "set", port, "master", BRIDGE, "up")
    address = f"{subnet.address(number)}/{subnet.prefix_length}"
    _ip("-n", netns, "addr", "add", address, "dev", INTERFACE)
    _ip("-n", netns, "link", "set", "lo", "up")
    _ip("-n", netns, "link", "set", INTERFACE, "up")
    _ip("-n", netns, "route", "add", "default", "via", subnet.gateway)
    _ip("-n", names.netns, "neigh", "flush", "to", subnet.address(number), "dev", BRIDGE)
    return netns


def mac_address(number: int) -> str:
    """A machine's MAC address: the same at every boot, like a real network card's."""
    return f"02:00:{number.to_bytes(4).hex(':')}"


def detach(names: LabNames, number: int) -> None:
    """Remove a machine's namespace and its port on the bridge, if they exist."""
    if namespace_path(names.netns).exists() and _has_link(names.netns, _port(number)):
        _ip("-n", names.netns, "link", "del", _port(number))
    _delete_namespace(names.machine_netns(number))


def attach_tap(names: LabNames, number: int) -> str:
    """Give a PC a new port on the bridge; returns the port's name."""
    detach_tap(names, number)
    tap = _tap(number)
    _ip("-n", names.netns, "tuntap", "add", "dev", tap, "mode", "tap")
    _ip("-n", names.netns, "link", "set", tap, "master", BRIDGE, "up")
    return tap


def detach_tap(names: LabNames, number: int) -> None:
    """Remove a PC's port on the bridge, if it exists."""
    if namespace_path(names.netns).exists() and _has_link(names.netns, _tap(number)):
        _ip("-n", names.netns, "link", "del", _tap(number))


def down(names: LabNames) -> None:
    """Remove all namespaces of this laboratory with everything in them.

    iproute2's mount of /run/netns stays: a namespace that anybody added while it is unmounted
    could never be deleted.
    """
    for netns in namespaces_of(names):
        _delete_namespace(netns)


def namespaces_of(names: LabNames) -> tuple[str, ...]:
    """The laboratory's existing namespaces, those of machines first."""
    if not NETNS_DIR.is_dir():
        return ()
    ours = re.compile(rf"{re.escape(names.netns)}(-\d+)?")
    found = (path.name for path in NETNS_DIR.iterdir() if ours.fullmatch(path.name))
    return tuple(sorted(found, key=len, reverse=True))


def processes_in(netns: str) -> tuple[ProcessMark, ...]:
    """All processes in a network namespace."""
    if not namespace_path(netns).exists():
        return ()
    pids = _ip("netns", "pids", netns).split()
    return tuple(mark for mark in (mark_process(int(pid)) for pid in pids) if mark)


def _port(number: int) -> str:
    return f"m{number}"


def _tap(number: int) -> str:
    return f"t{number}"


def _has_link(netns: str, link: str) -> bool:
    lines = _ip("-n", netns, "-o", "link", "show").splitlines()
    return any(line.split(": ")[1].partition("@")[0] == link for line in lines)


def _add_namespace(netns: str) -> None:
    if not namespace_path(netns).exists():
        _ip("netns", "add", netns)


def _delete_namespace(netns: str) -> None:
    if namespace_path(netns).exists():
        _ip("netns", "del", netns)


def _ip(*arguments: str) -> str:
    return run_checked(
        ["ip", *arguments],
        f"`ip {' '.join(arguments)}` failed",
        remedy="Stop the laboratory with `./muster lab stop --all`, then try again.",
    )
