"""Rules for one machine. They run after each of its health checks. Pure."""

from collections.abc import Iterator
from dataclasses import dataclass

from fleet.conditions.finding import Finding, Fix
from fleet.conditions.rule import Before, known, rule
from fleet.health.models import Health
from fleet.settings import Settings

# A full disk must drop this many points below the limit, or one near it would flap.
_DISK_HYSTERESIS = 2


@dataclass(frozen=True)
class Seen:
    """A machine after a check."""

    name: str
    health: Health
    settings: Settings


@rule("critical")
def offline(seen: Seen, _: Before) -> Iterator[Finding]:
    if seen.health.status == "offline":
        fix = Fix(tool="wake_machine", arguments={"machine": seen.name})
        yield Finding(since=seen.health.since, evidence=seen.health.detail or "", fix=fix)


@rule("warning")
def disk_full(seen: Seen, before: Before) -> Iterator[Finding]:
    full = {each.subject for each in before}
    for each in known(seen.health.readings.filesystems):
        limit = seen.health.limits.get("disk_used", seen.settings.disk_full_percent)
        limit -= _DISK_HYSTERESIS * (each.mount in full)
        if each.used_percent >= limit:
            fix = Fix(tool="free_disk_space", arguments={"machine": seen.name})
            yield Finding(subject=each.mount, values={"percent": round(each.used_percent)}, fix=fix)


RULES = (offline, disk_full)
