"""The address at which `up --lan` serves the local network.

The API records the address that it listens on in `<home>/run/lan-address`. Other commands read it
there, because it changes when the computer joins another network.
"""

import ipaddress
from collections.abc import Sequence
from pathlib import Path
from urllib.parse import urlsplit

from fleet.base.host.network_cards import Card, lan_cards, read_cards
from fleet.home.settings import Settings
from fleet.home.state.reading import warn_once
from standalone.base.atomic_files import atomic_write
from standalone.base.errors import SetupFailed

_CHOOSE = "Choose one with --lan-interface NAME (MUSTER_LAN_INTERFACE)."


def choose_card(cards: Sequence[Card], wanted: str | None) -> Card:
    """The card with the name or address `wanted`, else the best one. Pure. Raises SetupFailed."""
    if wanted:
        named = next((card for card in cards if wanted in {card.name, card.address}), None)
        if named is None:
            raise SetupFailed(
                f"This computer has no network card {wanted} with an IPv4 address. It has "
                f"{_listed(cards) or 'none'}.",
                remedy=_CHOOSE,
            )
        return named
    best = lan_cards(cards)
    if not best:
        raise SetupFailed(
            "This computer is not connected to a network, so no PC can reach it.",
            remedy="Connect it to the PCs' router by cable or Wi-Fi, or start without --lan.",
        )
    if len(best) > 1:
        raise SetupFailed(
            f"This computer has no default route, and several networks: {_listed(best)}.",
            remedy=_CHOOSE,
        )
    return best[0]


def next_card(cards: Sequence[Card], wanted: str | None, served: Card | None) -> Card | None:
    """The card to move to, or None to stay. Pure.

    An address is kept as long as the computer has it, since installations depend on it. A bridge
    for containers that remains while the Wi-Fi is down is not a new network.
    """
    if served and any(card.address == served.address for card in cards):
        return None
    try:
        card = choose_card(cards, wanted)
    except SetupFailed:
        return None
    is_same = served is None or card.name == served.name
    return card if wanted or is_same or card.is_default or card.is_hardware else None


def on_lan(settings: Settings) -> Settings:
    """The settings with the URLs of this computer's present LAN address. Raises SetupFailed."""
    return at_address(settings, choose_card(read_cards(), settings.lan_interface).address)


def at_address(settings: Settings, address: str) -> Settings:
    """The settings with `public_url` and `boot_url` at this LAN address. Pure."""
    values = {name: vars(settings)[name] for name in Settings.model_fields}
    values |= {
        "lan": True,
        "public_url": f"https://{address}:{settings.lan_https_port}",
        "boot_url": f"http://{address}:{settings.lan_http_port}",
    }
    # Not `model_copy`, which would keep the cached URLs.
    return Settings.model_construct(settings.model_fields_set, **values)


def address_of(settings: Settings) -> str:
    """The LAN address in settings that `on_lan` or `at_address` returned."""
    return urlsplit(settings.api_url).hostname or ""


def record_address(settings: Settings) -> None:
    """Record the LAN address of these settings for other commands."""
    _record(settings).parent.mkdir(mode=0o700, parents=True, exist_ok=True)
    atomic_write(_record(settings), f"{address_of(settings)}\n")


def as_served(settings: Settings) -> Settings:
    """The settings with the recorded LAN address; unchanged if there is none."""
    try:
        # Without its line end, the address may have lost digits.
        line, _ = _record(settings).read_text(encoding="ascii").split("\n")
        address = ipaddress.IPv4Address(line)
    except OSError:
        return settings
    except ValueError:
        warn_once(f"{_record(settings)} cannot be read. Restart `muster up --lan`.")
        return settings
    return at_address(settings, str(address))


def _record(settings: Settings) -> Path:
    return settings.home / "run" / "lan-address"


def _listed(cards: Sequence[Card]) -> str:
    return ", ".join(f"{card.name} ({card.address})" for card in cards)
