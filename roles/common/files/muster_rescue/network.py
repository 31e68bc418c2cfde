"""Keep the PC on the network: let another card take over, and reset an e1000e that hangs.

The card that takes over gets the configured card's name, because Nomad stores that name.
"""

import fcntl
import os
import re
import shutil
import socket
import sys
import time
from collections.abc import Iterator, Sequence
from contextlib import suppress
from typing import NamedTuple

from . import host

DISPLACED = "displaced0"
"""The name of the configured card while another one stands in for it."""
_LAST_CARD = f"{host.STATE}/card"
_INTERFACES = "/etc/network/interfaces"
_MISSING_SECONDS, _NO_CARRIER_SECONDS, _RESET_SECONDS, _DAY = 10, 120, 60, 86_400
_SIOCGIFADDR = 0x8915


class Card(NamedTuple):
    """A wired card. It `is_stacked` if a bridge, bond or VLAN uses it."""

    name: str
    identity: str
    has_carrier: bool
    has_address: bool = False
    is_stacked: bool = False
    driver: str = ""
    number: str = ""


def read_cards() -> list[Card]:
    cards = []
    for device in sorted(host.path("/sys/class/net").glob("*/device")):
        folder, name = device.parent, device.parent.name
        kind, mac, carrier, number = (
            host.read(f"/sys/class/net/{name}/{each}").strip()
            for each in ("type", "address", "carrier", "ifindex")
        )
        if kind == "1" and not (folder / "phy80211").exists():
            card = Card(
                name=name,
                identity=f"{mac} ({device.resolve().name})",
                has_carrier=carrier == "1",
                has_address=_has_address(name),
                is_stacked=any(folder.glob("upper_*")),
                driver=(device / "driver").resolve().name,
                number=number,
            )
            cards.append(card)
    return cards


def _has_address(name: str) -> bool:
    """A link-local address does not count: dhcpcd takes one when nobody answers."""
    with suppress(OSError), socket.socket(type=socket.SOCK_DGRAM) as probe:
        answer = fcntl.ioctl(probe, _SIOCGIFADDR, name.encode().ljust(40, b"\0"))
        return not socket.inet_ntoa(answer[20:24]).startswith("169.254.")
    return False


def configured_name() -> str:
    """Empty without a card or with several: then somebody has written other settings."""
    names = " ".join(re.findall(r"^allow-hotplug (.*)", host.read(_INTERFACES), re.M)).split()
    return names[0] if len(names) == 1 else ""


def is_connected() -> bool:
    name = configured_name()
    if any(c.has_carrier and c.has_address and name in {"", c.name} for c in read_cards()):
        return True
    routes = host.run("ip", "route", "show", "default").splitlines()
    return any(" via " in each and "linkdown" not in each for each in routes)


def spares(cards: Sequence[Card]) -> list[Card]:
    """The cards that nothing uses. muster-address.service names a control node's second card."""
    more = (f"{_INTERFACES}.d/{each.name}" for each in host.path(f"{_INTERFACES}.d").glob("*"))
    files = (_INTERFACES, *more, "/etc/systemd/system/muster-address.service")
    named = {word for file in files for word in host.read(file).split()}
    return [c for c in cards if not (c.name in named or c.has_address or c.is_stacked)]


def successor(own: Card | None, free: Sequence[Card], last: str, seconds: float) -> Card | None:
    """The card that takes over after `seconds` without a carrier; `last` worked last. Pure."""
    linked = sorted((c for c in free if c.has_carrier), key=lambda c: c.identity != last)
    if own and own.is_stacked:
        return None
    # Perhaps only its switch was off, and the other card leads to another network.
    if back := next((c for c in linked if c.name == DISPLACED), None):
        return back
    if not linked or (own and own.has_carrier):
        return None
    is_expected = own is None or linked[0].identity == last
    wait = _MISSING_SECONDS if is_expected else _NO_CARRIER_SECONDS
    return linked[0] if seconds >= wait else None


class Failover:
    def __init__(self) -> None:
        self._linked_at: float | None = None

    def step(self, cards: Sequence[Card], now: float) -> None:
        if not (name := configured_name()):
            return
        own = next((each for each in cards if each.name == name), None)
        if own is None and host.path(f"/sys/class/net/{name}").exists():  # such as Wi-Fi
            return
        free, last = spares(cards), host.read(_LAST_CARD)
        if self._linked_at is None or (own and own.has_carrier):
            self._linked_at = now
        else:
            for each in free:  # a card that is down shows no carrier
                host.run("ip", "link", "set", each.name, "up")
        if new := successor(own, free, last, now - self._linked_at):
            host.run("systemctl", "stop", f"ifup@{name}.service")
            if own:
                is_taken = any(each.name == DISPLACED for each in cards)
                _rename(name, f"spare{own.number}" if is_taken else DISPLACED)
            _rename(new.name, name)
            host.run("systemctl", "--no-block", "start", f"ifup@{name}.service")
            self._linked_at = None
        elif own and own.has_carrier and own.has_address and own.identity != last:
            if last:
                cause = "cable" if any(each.identity == last for each in cards) else "card"
                host.report("network_card_changed", cause, own.identity, f"before: {last}")
            host.write(_LAST_CARD, own.identity)


def _rename(old: str, new: str) -> None:
    host.run("ip", "link", "set", old, "down")
    host.run("ip", "address", "flush", "dev", old)
    host.run("ip", "link", "set", old, "name", new)
    host.run("ip", "link", "set", new, "up")


class E1000e:
    def __init__(self) -> None:
        self._prepared = set[str]()
        self._reset_at = self._reported_at = float("-inf")

    def step(self, cards: Sequence[Card], messages: str, now: float) -> None:
        for card in (each for each in cards if each.driver == "e1000e"):
            if card.number not in self._prepared:
                host.run("ethtool", "--offload", card.name, "tso", "off", "gso", "off")
                self._prepared.add(card.number)
            hang = f"{card.name}: Detected Hardware Unit Hang"
            if hang in messages and now - self._reset_at >= _RESET_SECONDS:
                # This driver resets the whole card for it. Unlike `ip link`, it keeps the routes.
                host.run("ethtool", "--negotiate", card.name)
                self._reset_at = now
                if now - self._reported_at >= _DAY:
                    host.report("network_card_hung", detail=card.name, evidence=hang)
                    self._reported_at = now


def _new_messages(log: int) -> Iterator[str]:
    with suppress(BlockingIOError, BrokenPipeError):
        while True:
            yield os.read(log, 8192).decode(errors="replace")


def main(features: Sequence[str]) -> None:
    log = os.open("/dev/kmsg", os.O_RDONLY | os.O_NONBLOCK)
    os.lseek(log, 0, os.SEEK_END)
    host.run("udevadm", "settle")
    failover, e1000e = Failover(), E1000e()
    while True:
        cards, now = read_cards(), time.monotonic()
        if "e1000e_workaround" in features and shutil.which("ethtool"):
            e1000e.step(cards, "".join(_new_messages(log)), now)
        if "network_failover" in features:
            failover.step(cards, now)
        time.sleep(5)


if __name__ == "__main__":
    main(sys.argv[1:])
