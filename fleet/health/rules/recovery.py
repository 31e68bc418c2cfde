"""Rules for what a PC has recovered from by itself, and for its batteries. Pure.

The PC records its incidents: roles/common/files/muster_rescue/. Each one is a finding of its own,
so that each is notified, and its day counts from when Muster first saw it.
"""

from collections.abc import Iterator

from fleet.base.finding import Finding
from fleet.health.rule import Before, known, rule
from fleet.health.rules.machine import LONG_HOLD, Seen

_DAY = 86_400


def _incidents(seen: Seen, kind: str) -> Iterator[Finding]:
    now = known(seen.health.readings.at).timestamp()
    for name, each in known(seen.health.readings.system).incidents.items():
        if each.kind == kind and now - seen.health.trends.incidents.get(name, now) < _DAY:
            values = {"cause": each.cause, "detail": each.detail}
            yield Finding(subject=name, values=values, evidence=each.evidence)


@rule("warning")
def unplanned_restart(seen: Seen, _: Before) -> Iterator[Finding]:
    """A PC has started without having been shut down; for a day."""
    return _incidents(seen, "unplanned_restart")


@rule("warning")
def filesystem_repaired(seen: Seen, _: Before) -> Iterator[Finding]:
    """A PC has repaired a damaged filesystem while it started; for a day."""
    return _incidents(seen, "filesystem_repaired")


@rule("warning")
def network_card_changed(seen: Seen, _: Before) -> Iterator[Finding]:
    """A PC uses another network card, or the same one in another slot; for a day."""
    return _incidents(seen, "network_card_changed")


@rule("warning")
def network_card_hung(seen: Seen, _: Before) -> Iterator[Finding]:
    """A PC has reset an e1000e network card that hung; for a day."""
    return _incidents(seen, "network_card_hung")


@rule("warning")
def kernel_fallback(seen: Seen, _: Before) -> Iterator[Finding]:
    """A new kernel has failed its trial; until the PC starts with a new one, or without that."""
    for release, cause in known(seen.health.readings.system).failed_kernels.items():
        yield Finding(subject=release, values={"cause": cause})


@rule("warning")
def cmos_battery_dead(seen: Seen, _: Before) -> Iterator[Finding]:
    """A PC's hardware clock was two days behind at boot; until it is right at a boot."""
    if (lag := known(seen.system.boot_clock_lag)) >= 2 * _DAY:
        yield Finding(values={"days": round(lag / _DAY)})


@rule("warning", hold=LONG_HOLD)
def on_battery(seen: Seen, _: Before) -> Iterator[Finding]:
    """A laptop has no mains power; until it has."""
    known(seen.health.readings.load)
    if seen.system.is_on_battery and not seen.system.is_container:
        percent = seen.health.readings.battery_percent
        yield Finding(values={"percent": "unknown" if percent is None else round(percent)})


RULES = (
    unplanned_restart,
    filesystem_repaired,
    network_card_changed,
    network_card_hung,
    kernel_fallback,
    cmos_battery_dead,
    on_battery,
)
