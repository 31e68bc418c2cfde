"""The day's plan: every ring in a period. Pure."""

from collections.abc import Sequence
from datetime import datetime, timedelta
from typing import NamedTuple

from agent_app.reminders.reminder import Reminder
from fleet.base.times.periods import Period, read_period
from fleet.base.times.placing import likely_moment


class Occurrence(NamedTuple):
    """One ring, in the site's zone."""

    at: datetime
    reminder: Reminder


def period_in(words: str, now: datetime) -> Period | None:
    """The period that words name, by default today. A time of day stands for the hour from then."""
    if period := read_period(words or "today", now):
        return period
    start = likely_moment(words, now)
    return Period(start, start + timedelta(hours=1)) if start else None


def occurrences(known: Sequence[Reminder], period: Period, now: datetime) -> list[Occurrence]:
    """What is still to come in a period, in order, and what rang in it and was not dismissed."""
    start = max(period.start, now)
    coming = [(at, each) for each in known for at in each.rings_between(start, period.end)]
    ringing = [
        (each.ring.due_at, each)
        for each in known
        if each.ring and not each.is_message and period.start <= each.ring.due_at < period.end
    ]
    found = sorted([*ringing, *coming], key=lambda pair: pair[0])
    return [Occurrence(at.astimezone(now.tzinfo), each) for at, each in found]
