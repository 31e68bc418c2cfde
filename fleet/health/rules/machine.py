"""Rules for whether a machine answers. Like all rules of one machine, they follow each check. Pure.

Holds are a little shorter than a multiple of the checks' 10 seconds, so that no further check is
needed. While a finding is pending, each check takes new readings.
"""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from datetime import timedelta

from fleet.base.finding import Finding, Fix, id_of
from fleet.health.rule import Before, known, rule
from fleet.home.settings import Settings
from fleet.machines.readings.records import Health
from fleet.machines.readings.system import System
from fleet.machines.readings.table import LIMITED

SHORT_HOLD = 18
LONG_HOLD = 28
_NO_SYSTEM = System()
_ESSENTIAL = {
    "load": "loadavg",
    "memory_percent": "meminfo",
    "filesystems": "filesystem",
    "failed_units": "systemd",
}
_DAY = 86_400
# Updates are counted every 15 minutes, and the package lists are refreshed daily.
_TWO_COUNTS = 1_200
_OLDEST = {"updates": (2 * 3600, _TWO_COUNTS), "package_lists": (7 * _DAY, 2 * _DAY)}


@dataclass(frozen=True)
class Seen:
    """A machine after a check.

    `earlier` has all findings of the check before, and `found` those of this check so far.
    """

    name: str
    health: Health
    settings: Settings
    earlier: Sequence[Finding] = ()
    found: Sequence[Finding] = ()

    @property
    def system(self) -> System:
        return self.health.readings.system or _NO_SYSTEM

    def limit(self, reading: str) -> float:
        """Raises NoEvidence if the reading has neither a default nor a limit of the owner's."""
        return known(LIMITED[reading].limit(self.settings, self.health.limits))

    def fix(self, tool: str, **arguments: str) -> Fix:
        return Fix(tool=tool, arguments={"machine": self.name, **arguments})


@rule("critical")
def offline(seen: Seen, _: Before) -> Iterator[Finding]:
    """A machine has not answered for `offline_after`; until it answers or is off on purpose."""
    if seen.health.status == "offline":
        evidence = seen.health.detail or ""
        yield Finding(since=seen.health.since, evidence=evidence, fix=seen.fix("wake_machine"))


@rule("critical")
def ssh_login_failing(seen: Seen, before: Before) -> Iterator[Finding]:
    """A machine is on, but a new SSH login or sudo fails; until one succeeds."""
    health, refusal = seen.health, seen.health.refusal
    if refusal and refusal.is_lasting and not health.downtime and health.status != "offline":
        yield Finding(values={"reason": refusal.reason}, evidence=refusal.detail)
    elif refusal or health.failing_since:
        causes = (id_of("offline", seen.name),) if health.status == "offline" else ()
        yield from (each.model_copy(update={"causes": causes}) for each in before)


@rule("warning", hold=LONG_HOLD)
def readings_missing(seen: Seen, before: Before) -> Iterator[Finding]:
    """The node exporter or one of its collectors fails; until the readings are back."""
    readings, exporter = seen.health.readings, known(seen.system.exporter)
    has_reported = bool(before or seen.health.trends.usage)
    if exporter == "enabled" or (exporter == "disabled" and has_reported):
        failing = [name for field, name in _ESSENTIAL.items() if getattr(readings, field) is None]
        names = ", ".join([*failing, "textfile"] if seen.system.textfile_error else failing)
        if names:
            is_dead = len(failing) == len(_ESSENTIAL)
            yield Finding(
                values={"collectors": "all" if is_dead else names},
                fix=seen.fix("restart_service", service="muster-health.socket"),
            )


@rule("warning", hold=SHORT_HOLD)
def readings_stale(seen: Seen, before: Before) -> Iterator[Finding]:
    """The count of updates is two hours old, or the package lists a week; until they are new."""
    health, system = seen.health, seen.system
    known(health.readings.load)
    # A machine that was off or asleep needs time to catch up.
    running = timedelta(seconds=known(health.readings.uptime_seconds))
    if health.since and health.last_seen and health.since != health.first_seen:
        running = min(running, health.last_seen - health.since)
    ages = {"updates": system.update_count_age, "package_lists": system.package_lists_age}
    for subject, (oldest, catching_up) in _OLDEST.items():
        is_open = any(each.subject == subject for each in before)
        if (ages[subject] or 0) > oldest and (is_open or running.total_seconds() > catching_up):
            yield Finding(subject=subject)


@rule("warning", hold=_TWO_COUNTS)
def updates_unknown(seen: Seen, _: Before) -> Iterator[Finding]:
    """Counting the pending updates has failed for 20 minutes; until it succeeds."""
    known(seen.health.readings.load)
    if seen.system.update_count_age is not None and seen.health.readings.pending_updates is None:
        yield Finding()


@rule("warning", hold=LONG_HOLD)
def dpkg_interrupted(seen: Seen, _: Before) -> Iterator[Finding]:
    """A package is half installed and apt is not at work; until that is repaired."""
    if known(seen.system.is_dpkg_interrupted):
        yield Finding(fix=seen.fix("update_machine"))


@rule("critical", hold=LONG_HOLD)
def name_conflict(seen: Seen, _: Before) -> Iterator[Finding]:
    """Another device answers for an application's name; until the application has it back."""
    for name, address in known(seen.health.readings.system).name_conflicts.items():
        yield Finding(subject=name, values={"address": address})


RULES = (
    offline,
    ssh_login_failing,
    readings_missing,
    readings_stale,
    updates_unknown,
    dpkg_interrupted,
    name_conflict,
)
