"""Finds a sound card again, whatever the kernel calls it now. Pure.

The kernel names a card after the last word of its product, and adds `_1` to whichever registers
second. So two cards can swap their names at a reboot.
"""

import re
from collections.abc import Mapping

from fleet.base.frozen import Frozen

_CARD = re.compile(r"^ ?(\d+) \[([\w-]{1,32}) *\]: .*? - (.{1,80})\n +(.*)$", re.MULTILINE)
_USB_ID = re.compile(r"/card(\d+)/usbid:([0-9a-f]{4}:[0-9a-f]{4})$", re.MULTILINE)
# A USB port or an address, without the speed or the interrupt that follows it.
_PLACE = re.compile(r" at (usb-[^\s,]{1,80}|0x[0-9a-f]{1,16})")


class CardIdentity(Frozen):
    """`place` only tells two cards of one product apart, so a card may move to another port."""

    product: str
    usb_id: str = ""
    place: str = ""


def identities(listing: str) -> dict[str, CardIdentity]:
    """The cards by name, from /proc/asound/cards followed by `grep -H` of their `usbid` files."""
    usb_ids = dict(_USB_ID.findall(listing))
    return {
        name: CardIdentity(
            product=product.strip(),
            usb_id=usb_ids.get(number, ""),
            place=place[1] if (place := _PLACE.search(long_name)) else "",
        )
        for number, name, product, long_name in _CARD.findall(listing)
    }


def present_name(
    card: str, identity: CardIdentity | None, attached: Mapping[str, CardIdentity]
) -> str | None:
    """A stored card's name now, with its device number; None if it is not attached."""
    if identity is None:
        return card
    stored, comma, device = card.partition(",")
    alike = [
        (each.place != identity.place, name != stored, name)
        for name, each in attached.items()
        if (each.product, each.usb_id) == (identity.product, identity.usb_id)
    ]
    return f"{min(alike)[-1]}{comma}{device}" if alike else None
