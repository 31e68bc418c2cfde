"""When a reminder rings. Pure; `now` is in the site's zone.

The next ring follows from the reminder's times, the clock and what has rung. A new zone keeps what
the wall clock showed, and a ring that lies in the future came from a wrong clock.
"""

from datetime import UTC, datetime, timedelta, tzinfo
from itertools import takewhile

from agent_app.reminders.reminder import Reminder, Ring, placed

CLOCK_SLACK = timedelta(hours=1)
"""A clock that goes back by less than this does not repeat a ring."""
_INSTANT = timedelta(microseconds=1)
_RECENT = timedelta(days=7)


def planned(reminder: Reminder, zone: tzinfo, now: datetime) -> Reminder:
    """A reminder that was stored under `zone`, with the next ring that holds now."""
    if str(zone) != str(now.tzinfo):
        reminder = _in_the_new_zone(reminder, zone, now)
    is_false = reminder.rung_until is not None and reminder.rung_until > now + CLOCK_SLACK
    if not is_false or reminder.is_message:
        return reminder
    # The ring stays on the page, because it may be the present clock that is wrong.
    early = reminder.ring.due_at if reminder.ring and reminder.ring.due_at > now else None
    coming = (reminder.due_at, reminder.ring_after(now) if reminder.series else early)
    return reminder.but(due_at=min(filter(None, coming), default=None))


def rung(reminder: Reminder, now: datetime) -> Reminder:
    """The reminder after what is due has begun to ring. Missed times ring once, for the latest.

    A missed time that has rung before stays silent: an undo or a wrong clock has brought it back.
    """
    if reminder.due_at is None or reminder.due_at > now:
        return reminder
    ring = Ring.of(_latest_due(reminder, reminder.due_at, now), now.astimezone(UTC))
    following = reminder.but(due_at=reminder.ring_after(now))
    if not ring.is_late:  # after a wrong clock, the moved rings are still to come
        coming = tuple(at for at in reminder.moved_to if placed(at, now) > now)
        following = following.but(moved_to=coming)
    elif reminder.rung_until and ring.due_at <= reminder.rung_until <= now:
        return following
    return following.but(ring=ring, rung_until=ring.at, owes_notice=True, owes_notification=True)


def _latest_due(reminder: Reminder, first: datetime, now: datetime) -> datetime:
    end = now.astimezone(UTC) + _INSTANT
    # Looking at the last days first spares counting years of hourly rings.
    recent = reminder.rings_between(now - _RECENT, end)
    return max(recent or reminder.rings_between(first.astimezone(now.tzinfo), end))


def _in_the_new_zone(reminder: Reminder, old: tzinfo, now: datetime) -> Reminder:
    """The local times that were over stay over, and all later ones are still to come."""
    if reminder.due_at is None:
        return reminder
    if (rule := reminder.series) is None:
        local = placed(_wall_clock(reminder.due_at, old), now)
        return reminder.but(due_at=local) if reminder.is_local else reminder
    over_until = since = min(now, reminder.due_at - _INSTANT).astimezone(now.tzinfo)
    shown = _wall_clock(over_until, old)
    if not rule.zone:
        local_times = (local for local, _ in rule.rings(since))
        rule = rule.skipping(takewhile(lambda local: local <= shown, local_times))
        since = min(since, shown.replace(tzinfo=now.tzinfo))
    moved_to = tuple(at for at in reminder.moved_to if at > (over_until if at.tzinfo else shown))
    # The instant of the last ring says nothing about the new zone's times.
    is_past = reminder.rung_until is not None and reminder.rung_until <= now
    series = reminder.but(
        rule=str(rule), moved_to=moved_to, rung_until=None if is_past else reminder.rung_until
    )
    return series.but(due_at=series.ring_after(since))


def _wall_clock(at: datetime, zone: tzinfo) -> datetime:
    return at.astimezone(zone).replace(tzinfo=None)
