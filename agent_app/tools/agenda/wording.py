"""Events in words, for the chat and for the page. Pure."""

from collections.abc import Iterator, Sequence
from datetime import datetime, time, timedelta
from typing import NamedTuple

from agent_app.markdown_text import literal
from agent_app.reminders.answers import Answers
from agent_app.tools.agenda.search import has_word
from clients.calendars.records import Event
from fleet.base.times.periods import Period
from fleet.base.times.wording import describe_moment

_DAY, _TICK = timedelta(days=1), timedelta(seconds=1)
_MOST_FOUND = 3


class Entry(NamedTuple):
    """An event's part on one day, which begins `at` a time."""

    at: datetime
    hours: str
    event: Event


def entries(events: Sequence[Event], period: Period, answers: Answers) -> list[Entry]:
    """An entry for each day of each event within a period, in order."""
    found = [entry for each in events for entry in _parts(each, period, answers)]
    return sorted(found, key=lambda each: each.at)


def _parts(event: Event, period: Period, answers: Answers) -> Iterator[Entry]:
    first = max(event.start, period.start)
    last = max(first, min(event.end, period.end) - _TICK)
    for offset in range((last.date() - first.date()).days + 1):
        day = datetime.combine(first.date() + offset * _DAY, time.min, first.tzinfo)
        has_start, has_end = event.start >= day, event.end <= day + _DAY
        if event.start <= day and event.end >= day + _DAY:
            kind = "all-day"
        elif has_start and event.end - event.start < _DAY:
            kind = "moment" if event.start == event.end else "span"
        else:
            kind = "from" if has_start or not has_end else "until"
        clocks = {"start": f"{event.start:%H:%M}", "end": f"{event.end:%H:%M}"}
        yield Entry(max(day, event.start), answers.say(f"calendar-{kind}", **clocks), event)


def title(event: Event, answers: Answers) -> str:
    return event.title or answers.say("calendar-untitled")


def described(event: Event, answers: Answers) -> str:
    """An event's title and place, as Markdown."""
    return literal(title(event, answers) + (f" ({event.place})" if event.place else ""))


def dates(found: Sequence[Event], answers: Answers, question: str = "") -> str:
    """When the next few of these events are, or else when the last one was."""
    over = [each for each in found if each.end < answers.now]
    coming = [each for each in found if each.end >= answers.now]
    if over and (has_word(question, "past") or not coming):
        return answers.say("calendar-last", line=_dated(over[-1], answers))
    if not coming:
        return ""
    days = (coming[0].start.date() - answers.now.date()).days
    if days > 1 and has_word(question, "counting"):
        return answers.say("calendar-in-days", days=days, line=_dated(coming[0], answers))
    lines = [_dated(each, answers) for each in coming[:_MOST_FOUND]]
    heading = answers.say("calendar-found", is_cut=int(len(coming) > _MOST_FOUND))
    return ("\n- " if lines[1:] else " ").join([heading, *lines])


def _dated(event: Event, answers: Answers) -> str:
    start, end, now, language = event.start, event.end, answers.now, answers.language
    if event.is_all_day:
        first, last = answers.day(start), answers.day(max(start, end - _TICK))
    else:
        first = describe_moment(start, now, language)
        last = describe_moment(end, now, language) if end - start >= _DAY else f"{end:%H:%M}"
    is_single = first == last or start == end
    when = first if is_single else answers.say("calendar-dated", start=first, end=last)
    return f"{described(event, answers)}, {when}."
