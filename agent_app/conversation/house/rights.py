"""Decides what rooms and household keys reach: lights, media, readings and ticked devices. Pure."""

from collections.abc import Collection, Iterator

from clients.home_assistant import Device, Inventory, Recognition

_READINGS = frozenset({"sensor", "binary_sensor", "weather", "person", "sun", "zone"})
_OPEN = frozenset({"light", "media_player"}) | _READINGS
# These do nothing but switch their members.
_COLLECTIONS = frozenset({"scene", "group"})
# By the start of an intent's name. Its recognition lists all devices of an area, or none at all.
_DOMAINS = {
    "HassLight": {"light"},
    "HassMedia": {"media_player"},
    "HassSetVolume": {"media_player"},
    "HassClimate": {"climate"},
    "HassFan": {"fan"},
    "HassHumidifier": {"humidifier"},
    "HassLawnMower": {"lawn_mower"},
    "HassVacuum": {"vacuum"},
}
# Its area is the one to clean, so the vacuum cleaner may be anywhere.
_CLEANING = "HassVacuumCleanArea"


def tickable(inventory: Inventory) -> dict[str, str]:
    """The names of all that needs a tick, by id. An automation's id is its sentence."""
    exposed = [each.id for each in inventory.devices.values() if each.is_exposed]
    devices = {each.id: each.name for each in _needing_ticks(exposed, inventory)}
    return devices | {each: each for each in inventory.triggers}


def needs_no_tick(found: Recognition) -> bool:
    """Whether a sentence only reads, or can reach nothing but lights and media."""
    domains = _domains_of(found.intent) or {Device(id=each).domain for each in found.targets}
    return found.is_reading or bool(found.intent and domains and domains <= _OPEN)


def unticked(found: Recognition, inventory: Inventory, ticked: Collection[str]) -> list[str] | None:
    """The names of the unticked devices that an order could reach; None if its reach is unknown."""
    reached = list(found.targets)
    if domains := _domains_of(found.intent):
        shown = [each for each in reached if Device(id=each).domain in domains]
        every = [d.id for d in inventory.devices.values() if d.is_exposed and d.domain in domains]
        reached = shown if shown and found.intent != _CLEANING else every
    if not (found.intent and reached):
        return None
    return [each.name for each in _needing_ticks(reached, inventory) if each.id not in ticked]


def _domains_of(intent: str) -> set[str]:
    return next((found for start, found in _DOMAINS.items() if intent.startswith(start)), set())


def _needing_ticks(entities: Collection[str], inventory: Inventory) -> Iterator[Device]:
    """Those that need a tick among these devices and, at any depth, their members."""
    reached = [*entities]
    for entity in reached:
        device = inventory.devices.get(entity) or Device(id=entity)
        reached.extend(each for each in device.members if each not in reached)
        if not (device.domain in _OPEN or (device.members and device.domain in _COLLECTIONS)):
            yield device
