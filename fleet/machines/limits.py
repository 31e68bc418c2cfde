"""The owner's limits for readings, and which of them apply to a machine. Pure."""

from collections.abc import Collection, Iterable
from typing import Literal

from fleet.base.frozen import Frozen
from fleet.base.messages import Text, localized
from fleet.machines.readings.table import LIMITED, Reading
from fleet.machines.records import Machine
from standalone.base.errors import InvalidRequest

ALL = "all"
Scope = Literal["all", "group", "machine"]
_ALIASES = {"disk": "disk_used", "memory": "memory_used", "temp": "temperature"}
_HIGHEST = {"percent": 100, "celsius": 120}
_HIGHEST_COUNT = 100_000


class Limit(Frozen):
    """From `value` on, a `reading` needs the owner. `target` is a machine, a group or "all"."""

    reading: str
    value: float
    scope: Scope
    target: str
    by: str


def reading_named(name: str) -> Reading:
    """The reading with this name, which can have a limit. Raises InvalidRequest."""
    key = name.strip().lower().replace("-", "_")
    if reading := LIMITED.get(_ALIASES.get(key, key)):
        return reading
    raise localized(
        InvalidRequest, "limit-unknown-reading", name=repr(name[:80]), readings=", ".join(LIMITED)
    )


def new_limit(name: str, value: float, target: str, fleet: Collection[Machine], by: str) -> Limit:
    """Validate a limit. Raises InvalidRequest."""
    reading = reading_named(name)
    highest = _HIGHEST.get(reading.unit, _HIGHEST_COUNT)
    if not 0 < value <= highest:
        label = Text("query-label", attribute=reading.name)
        raise localized(InvalidRequest, "limit-out-of-range", reading=label, highest=highest)
    scope: Scope
    if target == ALL:
        scope = "all"
    elif any(target == each.name for each in fleet):
        scope = "machine"
    elif any(target in each.groups for each in fleet):
        scope = "group"
    else:
        raise localized(InvalidRequest, "limit-unknown-target", target=repr(target[:80]))
    return Limit(reading=reading.name, value=value, scope=scope, target=target, by=by)


def applying(limits: Iterable[Limit], machine: Machine) -> dict[str, float]:
    """By reading: the machine's own limit, else the strictest of its groups', else the fleet's."""
    targets = {"machine": (machine.name,), "group": machine.groups, "all": (ALL,)}
    own = [each for each in limits if each.target in targets[each.scope]]
    own.sort(key=lambda e: ([*targets].index(e.scope), LIMITED[e.reading].sign * e.value))
    return {each.reading: each.value for each in reversed(own)}
