"""Rules for one machine's memory, heat, clock and network, and the owner's limits. Pure.

A container shows its host's memory, sensors and kernel tables. Only the owner's limits apply there.
"""

from collections.abc import Iterator

from fleet.base.finding import Finding
from fleet.health.rule import Before, known, rule
from fleet.health.rules.machine import LONG_HOLD, Seen
from fleet.machines.readings.table import LIMITED

_MEMORY_HYSTERESIS = 3
_HEAT_HYSTERESIS = 5
_SHARE_HYSTERESIS = 0.05
_OOM_SECONDS = 3600
_CLOCK_SECONDS = 10
_TABLE_PERCENT = 75
# One burst of errors comes from plugging in a cable.
_BAD_WINDOWS = 2
_WITH_OWN_RULE = {"disk_used", "memory_used", "temperature"}


@rule("warning", hold=LONG_HOLD)
def memory_full(seen: Seen, before: Before) -> Iterator[Finding]:
    """Memory without caches is at its limit, or ran out in the last hour; until neither holds."""
    system = seen.system
    if system.oom_age is not None and system.oom_age < _OOM_SECONDS:
        yield Finding(values={"killed": "yes", "process": system.oom_victim or "?"})
    elif system.has_own_memory or "memory_used" in seen.health.limits:
        percent = known(seen.health.readings.memory_percent)
        if percent >= seen.limit("memory_used") - (_MEMORY_HYSTERESIS if before else 0):
            yield Finding(values={"killed": "no", "percent": round(percent)})


@rule("warning", hold=LONG_HOLD)
def overheating(seen: Seen, before: Before) -> Iterator[Finding]:
    """The temperature is at its limit; until it is more than 5 °C below it."""
    if not seen.system.is_container or "temperature" in seen.health.limits:
        celsius = known(seen.health.readings.temperature_celsius)
        if celsius >= seen.limit("temperature") - (_HEAT_HYSTERESIS if before else 0):
            yield Finding(values={"celsius": round(celsius)})


@rule("warning", hold=LONG_HOLD)
def over_limit(seen: Seen, before: Before) -> Iterator[Finding]:
    """Another reading, such as the load, is at your limit; until it is 5 % clear of it."""
    for name in sorted(seen.health.limits.keys() - _WITH_OWN_RULE):
        reading, limit = LIMITED[name], seen.limit(name)
        old = [each for each in before if each.subject == name]
        amount = seen.health.readings.amount(reading)
        if amount is None:
            yield from old
        elif reading.has_reached(amount, limit * (1 - _SHARE_HYSTERESIS * reading.sign * len(old))):
            yield Finding(subject=name, values={"amount": round(amount, 1), "limit": limit})


@rule("warning", hold=LONG_HOLD)
def clock_wrong(seen: Seen, before: Before) -> Iterator[Finding]:
    """The clock is 10 seconds off the control node's; until it is within 5."""
    offset = known(seen.system.clock_offset)
    if abs(offset) >= _CLOCK_SECONDS / (2 if before else 1):
        unit, size = next(
            (unit, size)
            for unit, size in (("days", 86_400), ("hours", 3600), ("minutes", 60), ("seconds", 1))
            if abs(offset) >= 2 * size
        )
        direction = "ahead" if offset > 0 else "behind"
        yield Finding(
            values={"amount": round(abs(offset) / size), "unit": unit, "direction": direction},
            fix=seen.fix("restart_service", service="systemd-timesyncd"),
        )


@rule("warning")
def network_errors(seen: Seen, _: Before) -> Iterator[Finding]:
    """A network interface keeps losing 1 % of its packets to errors; until it loses fewer."""
    for name, rate in seen.health.trends.links.items():
        if rate.bad_windows >= _BAD_WINDOWS:
            yield Finding(subject=name, values={"percent": rate.percent})


@rule("warning", hold=LONG_HOLD)
def kernel_table_full(seen: Seen, before: Before) -> Iterator[Finding]:
    """75 % of the file descriptors or conntrack entries are in use; until it is below 70 %."""
    known(seen.health.readings.load)
    for name, percent in () if seen.system.is_container else seen.system.tables.items():
        is_open = any(each.subject == name for each in before)
        if percent >= _TABLE_PERCENT - (100 * _SHARE_HYSTERESIS if is_open else 0):
            yield Finding(subject=name, values={"percent": percent})


RULES = (memory_full, overheating, over_limit, clock_wrong, network_errors, kernel_table_full)
