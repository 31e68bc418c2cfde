"""Decides whether a sentence could open the house. What is not known to be harmless could. Pure."""

import re
from collections.abc import Iterable

from agent_app.conversation.household import has_word
from clients.home_assistant import Device, Inventory, Recognition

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
    """Whether a recognised sentence is known to open no door.

    Automations and custom sentences never are, since their effect is unknown.
    """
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
    if device.domain in _SWITCHES:
        return not _is_harmless_switch(device)
    return not (device.domain == "cover" and device.kind in _SHADES)


def _is_harmless_switch(switch: Device) -> bool:
    """Whether a switch's name or class shows that it controls a light or an appliance.

    An unclear switch is not harmless, because many gates are relays with names like "Switch 2".
    """
    names = " ".join([switch.id.replace("_", " "), *switch.names])
    if has_word("lights", names):
        return True
    is_appliance = switch.kind == "outlet" or has_word("devices", names) or has_word("plugs", names)
    return is_appliance and not (has_word("doors", names) or has_word("locks", names))
