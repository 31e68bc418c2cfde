"""Rules for automatic sleep, wake-up and reboot of machines. No I/O."""

from collections import defaultdict
from collections.abc import Collection, Sequence, Set
from dataclasses import dataclass, field
from datetime import datetime, timedelta

from fleet.machines.cluster_label import CLIENT, LABEL
from fleet.machines.records import Machine
from fleet.machines.states import MachineState

# How long Nomad gets to place jobs on a woken machine before the next one is woken.
_PLACEMENT = timedelta(seconds=60)
_REBOOT_WINDOW = timedelta(hours=1)


def magic_packet(mac: str) -> bytes:
    """The Wake-on-LAN payload for a network card."""
    return b"\xff" * 6 + bytes.fromhex(mac.replace(":", "")) * 16


def may_sleep(machine: Machine) -> bool:
    """Whether the machine is a cluster client that can be woken and has nobody logged in."""
    return (
        machine.state is MachineState.READY
        and machine.labels.get(LABEL) == CLIENT
        and machine.labels.get("sleep") != "never"
        and machine.health.status == "online"
        and machine.health.readings.users == 0
        and _can_be_woken(machine)
    )


def is_switched_off(machine: Machine) -> bool:
    """Whether the machine was switched off on purpose and has not been seen booting since."""
    downtime = machine.health.downtime
    return downtime is not None and downtime.kind != "reboot"


def is_asleep(machine: Machine) -> bool:
    """Whether the machine was switched off for being idle, with no failed wake-up since."""
    downtime = machine.health.downtime
    return downtime is not None and downtime.kind == "asleep" and _can_be_woken(machine)


def sleepers(machines: Sequence[Machine]) -> list[Machine]:
    """The sleeping machines in the order to wake them: most memory first."""
    asleep = filter(is_asleep, machines)
    return sorted(asleep, key=lambda each: -(each.health.readings.memory_bytes or 0))


@dataclass
class SleepPlanner:
    """Tracks how long machines have been idle, and which waiting jobs do not fit on them.

    A job that kept waiting while a machine was idle does not wake that machine again. Otherwise a
    job that fits nowhere would keep the whole fleet on.
    """

    idle_since: dict[str, datetime] = field(default_factory=dict)
    unfit: dict[str, Set[str]] = field(default_factory=dict)

    def to_sleep(
        self,
        machines: Sequence[Machine],
        busy: Collection[str],
        waiting: Set[str],
        after: timedelta,
        now: datetime,
    ) -> list[Machine]:
        """Return the machines that have been idle for `after`, and reset their idle timers."""
        idle = [each for each in machines if may_sleep(each) and each.name not in busy]
        self.idle_since = {each.id: self.idle_since.get(each.id, now) for each in idle}
        due = [each for each in idle if now - self.idle_since[each.id] >= after]
        for machine in due:
            del self.idle_since[machine.id]
            self.unfit[machine.id] = waiting
        return due

    def to_wake(
        self, machines: Sequence[Machine], waiting: Set[str], now: datetime
    ) -> Machine | None:
        """The next machine to wake for the `waiting` Nomad jobs."""
        self.unfit = {machine: jobs & waiting for machine, jobs in self.unfit.items()}
        wakes = [each.health.wake for each in machines if not is_asleep(each)]
        if any(wake and wake.succeeded and abs(now - wake.at) < _PLACEMENT for wake in wakes):
            return None
        return next((m for m in sleepers(machines) if waiting - self.unfit.get(m.id, set())), None)


def due_reboots(machines: Sequence[Machine], now: datetime) -> dict[datetime, list[Machine]]:
    """Group machines due for an unattended reboot by scheduled time. `now` is in site time."""
    due = defaultdict[datetime, list[Machine]](list)
    for machine in machines:
        readings = machine.health.readings
        if machine.health.status == "online" and readings.reboot_required:
            start = _last_time(readings.auto_reboot_at or "", now)
            if start is not None and now - start < _REBOOT_WINDOW:
                due[start].append(machine)
    return dict(due)


def _last_time(time_of_day: str, now: datetime) -> datetime | None:
    hour = now.replace(minute=0, second=0, microsecond=0)
    if time_of_day == "now":  # unattended-upgrades' word for any time
        return hour
    try:
        clock = datetime.strptime(time_of_day, "%H:%M")
    except ValueError:
        return None
    today = hour.replace(hour=clock.hour, minute=clock.minute)
    return today if today <= now else today - timedelta(days=1)


def _can_be_woken(machine: Machine) -> bool:
    return machine.health.wake is not None and machine.health.wake.succeeded


def seems_powered(machine: Machine) -> bool:
    """Whether health checks suggest that a machine is running, even if a login just failed."""
    health = machine.health
    is_online = health.status == "online" and not is_switched_off(machine)
    return is_online or "connection refused" in (health.detail or "").lower()
