"""Applies changes to a timer or reminder, returning a new one. Pure.

`now` is in the site's zone. A change that is not possible raises InvalidRequest.
"""

from collections.abc import Sequence
from datetime import UTC, datetime, timedelta

from agent_app.reminders.reminder import Reminder, as_local, placed
from fleet.base.messages import localized
from fleet.base.times.clocks import Hours
from fleet.base.times.doubts import ANSWER, TimeMissing
from fleet.base.times.placing import ISO, read_time
from fleet.base.times.reading import read, read_length
from fleet.base.times.rules import Rule
from standalone.base.errors import InvalidRequest

LONGEST_TIMER = timedelta(hours=24)
SHORTEST_GAP = timedelta(hours=1)


def timed(reminder: Reminder, words: str, now: datetime, ring: datetime | None = None) -> Reminder:
    """The reminder at the time that `words` give. Unspecified parts stay, and any ringing stops.

    A single time for a series moves only one ring: this `ring`, or else the next. If the series
    is ringing, that time is a snooze, and the next ring stays.
    """
    if reminder.kind == "timer":
        return _timer_timed(reminder, words, now).but(ring=None)
    said = read(words)
    is_snooze = reminder.ring is not None and ring is None
    counts_from_now = bool(said and said.length and (is_snooze or not said.is_added))
    if counts_from_now:
        old = None
    elif said and said.is_added:
        old = ring or reminder.due_at
    else:
        old = ring or reminder.series or reminder.due_at
    when = read_time(words, now, old, hours=Hours.MORNING if reminder.is_alarm else Hours.DAYTIME)
    if isinstance(when, Rule):
        if reminder.rings_several_times_a_day and said and said.has_clock and not said.repeats:
            raise localized(InvalidRequest, "reminder-several-times")
        return _repeating(reminder, when, now).but(ring=None)
    if reminder.series is None:
        return reminder.but(
            due_at=when.astimezone(UTC), is_local=_is_local(words, reminder), ring=None
        )
    if not is_snooze:
        reminder = skipped(reminder, now, [ring] if ring else [])
    at = when.astimezone(UTC) if counts_from_now else as_local(when, now)
    return _planned(reminder.but(moved_to=(*reminder.moved_to, at), ring=None), now)


def snoozed(reminder: Reminder, words: str, now: datetime) -> Reminder:
    """Like `timed`, but "until 8" does not change a series' regular time of day."""
    said = read(words)
    if reminder.series is None or said is None or said.length or said.repeats:
        return timed(reminder, words, now)
    when = read_time(words, now)
    return timed(reminder, when.isoformat() if isinstance(when, datetime) else words, now)


def skipped(reminder: Reminder, now: datetime, rings: Sequence[datetime] = ()) -> Reminder:
    """The series without these rings, or by default without its next ring."""
    if (rule := reminder.series) is None or reminder.due_at is None:
        raise localized(InvalidRequest, "reminder-no-series")
    rings = rings or [reminder.due_at]
    for ring in (each.astimezone(now.tzinfo) for each in rings):
        if rule.between(ring, ring + timedelta(seconds=1)):
            rule = rule.without(ring)
    moved_to = tuple(at for at in reminder.moved_to if placed(at, now) not in rings)
    changed = reminder.but(rule=str(rule), moved_to=moved_to)
    return _planned(changed, now) if reminder.due_at in rings else changed


def cancelled(reminder: Reminder, _now: datetime) -> Reminder:
    return reminder.but(due_at=None, seconds_left=None, ring=None)


def silenced(reminder: Reminder, _now: datetime) -> Reminder:
    return reminder.but(ring=None)


def paused(timer: Reminder, now: datetime) -> Reminder:
    if timer.is_paused:
        return timer
    if timer.kind != "timer" or timer.due_at is None or timer.due_at <= now:
        raise localized(InvalidRequest, "timer-not-running")
    return timer.but(due_at=None, seconds_left=max(1, _seconds(timer.due_at - now)))


def resumed(timer: Reminder, now: datetime) -> Reminder:
    if timer.seconds_left is None:
        raise localized(InvalidRequest, "timer-not-paused")
    left = timedelta(seconds=timer.seconds_left)
    return timer.but(due_at=now.astimezone(UTC) + left, seconds_left=None)


def _planned(series: Reminder, now: datetime) -> Reminder:
    return series.but(due_at=series.ring_after(now))


def _is_local(words: str, old: Reminder) -> bool:
    """Whether a single time follows the site's zone: it is no length, and names no zone."""
    if ISO.fullmatch(words := words.partition(ANSWER)[0].strip()):
        return datetime.fromisoformat(words.upper()).tzinfo is None
    if (said := read(words)) and said.is_added:
        return old.is_local
    return said is not None and not (said.zone or said.is_length)


def _repeating(reminder: Reminder, rule: Rule, now: datetime) -> Reminder:
    if rule.shortest_gap < SHORTEST_GAP:
        raise localized(InvalidRequest, "reminder-too-often")
    # A moved ring stands in for a skipped one, so it goes when that does.
    moved_to = reminder.moved_to if rule.skipped else ()
    return _planned(reminder.but(rule=str(rule), moved_to=moved_to), now)


def _timer_timed(timer: Reminder, words: str, now: datetime) -> Reminder:
    """The timer with a new or changed length. A paused timer stays paused."""
    said, start = read(words), now.astimezone(UTC)
    left = timer.due_at - now if timer.due_at else timedelta(seconds=timer.seconds_left or 0)
    if said and said.is_added and said.length and left:
        if left + said.length <= timedelta(0):
            raise localized(InvalidRequest, "timer-too-short")
        left, seconds = left + said.length, (timer.seconds or 0) + _seconds(said.length)
    else:
        left = _length(words, now)
        seconds = _seconds(left)
    if left > LONGEST_TIMER:
        raise localized(InvalidRequest, "timer-too-long")
    if timer.is_paused:
        return timer.but(seconds=seconds, seconds_left=_seconds(left))
    return timer.but(seconds=seconds, due_at=start + left)


def _length(words: str, now: datetime) -> timedelta:
    """How long a timer runs: "5:00" is five minutes, and "at 5 pm" the time until then."""
    said = read(words)
    length = said.length if said and said.length is not None else read_length(words)
    if length is not None and length > timedelta(0):
        return length
    if length is not None or (said and said.is_bare):  # "5" is no time of day here
        raise localized(TimeMissing, "timer-when")
    if isinstance(end := read_time(words, now), Rule):
        raise localized(InvalidRequest, "timer-too-long")
    return end.astimezone(UTC) - now


def _seconds(length: timedelta) -> int:
    return round(length.total_seconds())
