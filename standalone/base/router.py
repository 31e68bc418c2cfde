"""Whether this computer reaches its router, by the kernel's neighbour table. Needs no root."""

from __future__ import annotations

import json
import socket
from contextlib import suppress
from typing import Any

from standalone.base.programs import output_or_nothing

_ANSWERED = {"REACHABLE", "STALE", "DELAY", "PROBE", "PERMANENT", "NOARP"}
_DISCARD_PORT = 9


def is_connected(address: str, *, unless: str = "") -> bool:
    """Whether the card that leads to an address has a cable, and a router that answers.

    A card without a router, or whose router is at the address `unless`, needs only its cable. Call
    this repeatedly: each call makes the kernel ask again, which tells of a loss within a minute.
    """
    card = next((route["dev"] for route in _ip("route", "get", address)), "")
    if not any("LOWER_UP" in link["flags"] for link in _ip("link", "show", "dev", card)):
        return False
    routes = _ip("-4", "route", "show", "default", "dev", card)
    router = next((route["gateway"] for route in routes if "gateway" in route), unless)
    if router == unless:
        return True
    with suppress(OSError), socket.socket(socket.AF_INET, socket.SOCK_DGRAM) as probe:
        probe.sendto(b"", (router, _DISCARD_PORT))
    neighbours = _ip("neighbour", "show", router, "dev", card)
    return any(_ANSWERED.intersection(each.get("state", ())) for each in neighbours)


def _ip(*words: str) -> list[dict[str, Any]]:
    return json.loads(output_or_nothing(["ip", "-json", *words]).strip() or "[]")
