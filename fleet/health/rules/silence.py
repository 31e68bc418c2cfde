"""Findings for a monitor that has stopped, because silence is not health. Pure."""

from collections.abc import Iterator, Mapping, Sequence
from datetime import datetime, timedelta

from fleet.base.finding import Finding
from fleet.machines.readings.records import Watched
from fleet.machines.states import MachineState

_KIND = "unknown"
# A first check takes up to this long, after Muster's start or a machine's setup.
_FIRST_CHECK = timedelta(seconds=45)


def unwatched(
    fleet: Sequence[Watched],
    valid_until: Mapping[str, datetime],
    started_at: datetime | None,
    now: datetime,
) -> Iterator[Finding]:
    """`valid_until` is by watch. `started_at` is when the monitor started; None if it is down."""
    ready = [each for each in fleet if each.state is MachineState.READY]
    if started_at is None:
        if ready:
            since = max((m.health.last_seen for m in ready if m.health.last_seen), default=None)
            yield Finding(kind=_KIND, subject="stopped", severity="critical", since=since)
        return
    if now - started_at < _FIRST_CHECK:
        return
    if unknown := [
        each
        for each in ready
        if not (each.health.valid_until and now <= each.health.valid_until)
        and not (each.ready_at and now - each.ready_at < _FIRST_CHECK)
    ]:
        since = min((m.health.valid_until for m in unknown if m.health.valid_until), default=None)
        yield Finding(kind=_KIND, severity="critical", values={"count": len(unknown)}, since=since)
    for watch, until in valid_until.items():
        if until < now:
            yield Finding(kind=_KIND, subject=watch, severity="critical", since=until)
