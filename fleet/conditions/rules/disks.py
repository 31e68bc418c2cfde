"""Rules for one machine's disks. Pure."""

from collections.abc import Iterator

from fleet.conditions.finding import Finding
from fleet.conditions.rule import Before, known, rule
from fleet.conditions.rules.machine import Seen


@rule("critical")
def disk_failing(seen: Seen, _: Before) -> Iterator[Finding]:
    for disk in known(seen.health.readings.smart):
        if disk.health == "failing":
            yield Finding(subject=disk.device)


RULES = (disk_failing,)
