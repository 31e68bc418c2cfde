"""Look up what has become of the addresses in the setting `lan_addresses`."""

import time
from collections.abc import Sequence
from functools import lru_cache
from ipaddress import IPv4Address
from urllib.parse import urlsplit

from fleet.base.host.network_cards import Card, read_cards


def checked(entries: tuple[str, ...]) -> tuple[str, ...]:
    """Validate the setting. Raises ValueError."""
    for entry in entries:
        try:
            IPv4Address(entry.partition("=")[2])
        except ValueError:
            raise ValueError("must be a list of CARD=ADDRESS, such as eth0=192.168.1.5") from None
    return entries


def present_card(entry: str, cards: Sequence[Card]) -> Card | None:
    """The card that still has the entry's address, else its card with a new one. Pure.

    A DHCP client takes a link-local address while the router is away, which is no new address.
    """
    name, _, address = entry.partition("=")
    kept = [card for card in cards if card.address == address]
    new = [c for c in cards if c.name == name and not IPv4Address(c.address).is_link_local]
    return next(iter(kept + new), None)


def present_url(url: str, entries: Sequence[str]) -> str:
    """The URL with the present address, if it names the address of an entry."""
    for entry in entries:
        address = entry.partition("=")[2]
        if urlsplit(url).hostname == address and (card := present_card(entry, recent_cards())):
            return url.replace(address, card.address, 1)
    return url


def recent_cards() -> Sequence[Card]:
    """This computer's cards, read at most once a second, since every request may ask."""
    return _cards_at(int(time.monotonic()))


@lru_cache(maxsize=1)
def _cards_at(_second: int) -> Sequence[Card]:
    try:
        return read_cards()
    except OSError:  # a container's card was removed while it was read
        return read_cards()
