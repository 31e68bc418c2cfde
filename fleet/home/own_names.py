"""The names and addresses under which Muster is reached on the local network right now.

The API announces Muster's mDNS name, and records in `<home>/run/mdns-name` which one it got.
"""

import re
import socket
from dataclasses import dataclass
from ipaddress import IPv4Address
from pathlib import Path

from fleet.base.host.followed_addresses import present_card, recent_cards
from fleet.base.host.network_cards import Card
from fleet.home import lan
from fleet.home.settings import Settings
from standalone.base.atomic_files import atomic_write


@dataclass(frozen=True)
class OwnNames:
    """Empty unless Muster serves a LAN. `mdns` is None while no name is announced."""

    mdns: str | None = None
    host_names: tuple[str, ...] = ()
    addresses: tuple[str, ...] = ()

    @property
    def all(self) -> tuple[str, ...]:
        """Every name and address, the best for people first."""
        return tuple(dict.fromkeys(filter(None, (self.mdns, *self.host_names, *self.addresses))))


def own_names(settings: Settings) -> OwnNames:
    """Muster's present names and addresses. They change while it runs, so keep no copy."""
    if not serves_lan(settings):
        return OwnNames()
    host = socket.gethostname().lower()
    short = host.partition(".")[0]
    names = (host, short, f"{short}.local") if re.fullmatch(r"[a-z0-9.-]+", host) else ()
    addresses = tuple(card.address for card in served_cards(settings))
    return OwnNames(_announced(settings), tuple(dict.fromkeys(names)), addresses)


def serves_lan(settings: Settings) -> bool:
    """Whether this is a control node, `up --lan` or `up --phone`. Pure."""
    return settings.lan or bool(settings.lan_addresses)


def served_cards(settings: Settings) -> list[Card]:
    """The cards on which Muster serves a LAN, with their present addresses; the page's first."""
    found = [present_card(entry, recent_cards()) for entry in settings.lan_addresses]
    if settings.lan:
        address = lan.address_of(lan.as_served(settings))
        found += [card for card in recent_cards() if card.address == address]
    return list(dict.fromkeys(card for card in found if card))


def mdns_cards(settings: Settings) -> list[Card]:
    """The only cards on which Muster may send mDNS."""
    cards = served_cards(settings) if settings.mdns else []
    return [card for card in cards if not IPv4Address(card.address).is_loopback]


def mdns_choices(settings: Settings) -> tuple[str, ...]:
    """The names that Muster tries in turn: muster.local, muster-2.local … muster-9.local. Pure."""
    name = settings.mdns_name
    return (f"{name}.local", *(f"{name}-{number}.local" for number in range(2, 10)))


def record_mdns_name(settings: Settings, name: str | None) -> None:
    """Record the announced name for Muster's other processes."""
    _record(settings).parent.mkdir(mode=0o700, parents=True, exist_ok=True)
    atomic_write(_record(settings), name or "")


def _announced(settings: Settings) -> str | None:
    try:
        name = _record(settings).read_text(encoding="ascii")
    except OSError, ValueError:
        return None
    return name if settings.mdns and name in mdns_choices(settings) else None


def _record(settings: Settings) -> Path:
    return settings.home / "run" / "mdns-name"
