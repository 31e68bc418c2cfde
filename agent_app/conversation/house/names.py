"""Finds the house's devices and areas in a sentence, before anything is sent. Pure."""

import re
from collections.abc import Collection, Iterable
from dataclasses import dataclass
from functools import cache

from agent_app.conversation.household import has_word
from clients.home_assistant import Area, Inventory
from fleet.base.messages import fold, word_list, word_pattern

_STAND_IN = "thing"


@dataclass(frozen=True)
class Mention:
    """The devices and areas that a sentence mentions.

    `is_named` is true if it contains a name from Home Assistant. `rest` is the sentence without
    those names.
    """

    rest: str
    is_named: bool = False
    has_device: bool = False

    def __bool__(self) -> bool:
        return self.is_named or self.has_device


def mention_in(text: str, inventory: Inventory, of_the_fleet: Collection[str]) -> Mention:
    """Find Home Assistant's devices and areas in a text.

    A name that the fleet also uses counts only as an area beside a device: "the office light".
    """
    taken = {_plain(each) for each in of_the_fleet}
    exposed = (each for each in inventory.devices.values() if each.is_exposed)
    names = {_plain(name) for each in exposed for name in each.names} - taken
    rest, devices = _without({*names, *map(fold, word_list("house-names"))}, fold(text))
    has_device = bool(devices) or any(has_word(k, rest) for k in ("lights", "doors", "devices"))
    places = {_plain(name) for each in inventory.areas for name in each.names}
    rest, areas = _without(places if has_device else places - taken, rest)
    return Mention(rest, is_named=bool(devices or areas), has_device=has_device)


def is_order(text: str) -> bool:
    """Whether a text is worded as an order for a device: "dim …", "lights off"."""
    return bool(_order().match(fold(text)))


def has_order(text: str, times: Iterable[str], inventory: Inventory) -> bool:
    """Whether an order for a device follows a time or a clause: "if it rains, close the blinds"."""
    for time in times:
        text = text.replace(time, ",")
    clauses = (each.strip() for each in text.split(",")[1:])
    return any(is_order(each) and mention_in(each, inventory, ()).has_device for each in clauses)


def area_of(room: str | None, inventory: Inventory) -> Area | None:
    """The area that has a room's name, or has it as an alias."""
    wanted = _plain(room or "").replace(" ", "")
    named = (a for a in inventory.areas if wanted in {_plain(n).replace(" ", "") for n in a.names})
    return next(named, None) if wanted else None


@cache
def _order() -> re.Pattern[str]:
    opener, verb, end = (fold(word_pattern(f"house-{k}")) for k in ("openers", "verbs", "endings"))
    return re.compile(rf"(?:{opener}\W+)*(?:{verb}\b|(?:\w+ ){{1,2}}{end}(?:\W+{opener})?\W*$)")


def _plain(name: str) -> str:
    return " ".join(re.findall(r"[^\W_]+", fold(name)))


def _without(names: Iterable[str], text: str) -> tuple[str, int]:
    """The text without these names, and their count. "Office" is not found in "office-2"."""
    plain, count = _plain(text), 0
    for name in sorted((each for each in names if each and each in plain), key=len, reverse=True):
        spelt = name.replace(" ", r"\W+")
        text, found = re.subn(rf"(?<![\w-]){spelt}s?(?![\w-])", _STAND_IN, text)
        count += found
    return text, count
