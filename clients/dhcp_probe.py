"""Find the DHCP servers on a network by sending one DHCPDISCOVER. Needs root."""

import secrets
import socket
import struct
import time

from standalone.base.errors import SetupFailed

_CLIENT_PORT, _SERVER_PORT = 68, 67
_COOKIE = b"\x63\x82\x53\x63"
_HEADER = struct.Struct("!BBBBIHH4s4s4s4s16s64s128s4s")
_BROADCAST_FLAG = 0x8000
_SERVER_ID, _MESSAGE_TYPE, _END, _PAD = 54, 53, 255, 0
_DISCOVER, _OFFER = 1, 2
_LARGEST = 4096


def servers_on(interface: str, *, seconds: float = 6.0) -> tuple[str, ...]:
    """The addresses of all DHCP servers that offer a lease on `interface`, sorted.

    `seconds` must exceed three: some servers first spend three seconds checking that the address is
    free. Offers are not accepted, so no lease is used. Raises SetupFailed without root or for an
    unknown interface.
    """
    xid = secrets.token_bytes(4)
    mac = b"\x02" + secrets.token_bytes(5)
    try:
        with socket.socket(socket.AF_INET, socket.SOCK_DGRAM) as asking:
            asking.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
            asking.setsockopt(socket.SOL_SOCKET, socket.SO_BROADCAST, 1)
            asking.setsockopt(socket.SOL_SOCKET, socket.SO_BINDTODEVICE, interface.encode())
            asking.bind(("", _CLIENT_PORT))
            asking.sendto(discover(xid, mac), ("255.255.255.255", _SERVER_PORT))
            return _collect(asking, xid, seconds)
    except OSError as error:
        raise SetupFailed(
            f"Cannot search for DHCP servers on {interface}: {error.strerror or error}.",
            remedy="Run this as root and name the interface that leads to the PCs (`ip link`). "
            "No DHCP client may be using port 68 on it.",
        ) from error


def discover(xid: bytes, mac: bytes) -> bytes:
    """A DHCPDISCOVER packet (RFC 2131) that asks for a broadcast reply. Pure."""
    none = b"\0" * 4
    head = _HEADER.pack(
        1,
        1,
        6,
        0,
        int.from_bytes(xid, "big"),
        0,
        _BROADCAST_FLAG,
        none,
        none,
        none,
        none,
        mac,
        b"",
        b"",
        _COOKIE,
    )
    return head + bytes((_MESSAGE_TYPE, 1, _DISCOVER, _END))


def offered_by(packet: bytes, xid: bytes) -> str | None:
    """The server's address, if `packet` is an offer for transaction `xid`; else None. Pure."""
    if len(packet) < _HEADER.size or packet[0] != 2 or packet[4:8] != xid:  # noqa: PLR2004
        return None
    options = parse_options(packet[_HEADER.size :])
    server = options.get(_SERVER_ID, b"")
    if options.get(_MESSAGE_TYPE) != bytes((_OFFER,)) or len(server) != 4:  # noqa: PLR2004
        return None
    return socket.inet_ntoa(server)


def parse_options(data: bytes) -> dict[int, bytes]:
    """DHCP options by number, up to the first truncated one. Pure."""
    found: dict[int, bytes] = {}
    at = 0
    while at < len(data) and data[at] != _END:
        if data[at] == _PAD:
            at += 1
            continue
        if at + 1 >= len(data) or at + 2 + data[at + 1] > len(data):
            break
        length = data[at + 1]
        found[data[at]] = data[at + 2 : at + 2 + length]
        at += 2 + length
    return found


def _collect(asking: socket.socket, xid: bytes, seconds: float) -> tuple[str, ...]:
    found: set[str] = set()
    deadline = time.monotonic() + seconds
    while (left := deadline - time.monotonic()) > 0:
        asking.settimeout(left)
        try:
            packet = asking.recv(_LARGEST)
        except TimeoutError:
            break
        server = offered_by(packet, xid)
        if server:
            found.add(server)
    return tuple(sorted(found))
