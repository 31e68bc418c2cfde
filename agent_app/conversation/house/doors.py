"""Decides whether a sentence could open the house. What is not known to be harmless could. Pure."""

import re
from collections.abc import Iterable

from agent_app.conversation.household import has_word
from clients.home_assistant import Inventory, Recognition

_HARMLESS = frozenset(
    {"light", "climate", "fan", "humidifier", "water_heater", "media_player", "vacuum"}
    | {"lawn_mower", "valve", "todo", "weather", "sensor", "binary_sensor", "person"}
)
_SWITCHES = frozenset({"switch", "input_boolean"})
_SHADES = frozenset({"awning", "blind", "curtain", "damper", "shade", "shutter"})
# These only ask, or are bound to one harmless domain.
_HARMLESS_INTENT = re.compile(
    r"Hass(Get|Light|Climate|Fan|Humidifier|Media|SetVolume|Vacuum|LawnMower)\w*"
)


def is_harmless(found: Recognition, inventory: Inventory) -> bool:
    """Nobody can tell what an automation or a sentence of the owner's own does."""
    if _HARMLESS_INTENT.fullmatch(found.intent):
        return True
    return bool(found.intent and found.targets) and not doors_among(found.targets, inventory)


def doors_among(entities: Iterable[str], inventory: Inventory) -> list[str]:
    return [each for each in entities if _may_open(each, inventory, frozenset())]


def _may_open(entity: str, inventory: Inventory, groups: frozenset[str]) -> bool:
    if entity.partition(".")[0] in _HARMLESS:
        return False
    if (device := inventory.devices.get(entity)) is None or entity in groups:
        return True
    if device.members:
        return any(_may_open(each, inventory, groups | {entity}) for each in device.members)
    if device.domain in _SWITCHES:  # many a gate is a relay, of which only the name tells
        names = " ".join([entity.replace("_", " "), *device.names])
        is_door = has_word("doors", names) or has_word("locks", names)
        return is_door and not has_word("lights", names)
    return not (device.domain == "cover" and device.kind in _SHADES)
