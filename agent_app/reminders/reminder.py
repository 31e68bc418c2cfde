"""A timer or reminder, and how it is worded. Pure."""

import re
from collections.abc import Sequence
from contextlib import suppress
from datetime import datetime, timedelta
from itertools import dropwhile
from typing import Literal

from babel.dates import format_date, format_skeleton

from agent_app.intents.normalize import phrase
from agent_app.markdown_text import literal
from agent_app.reminders.phrases import read
from agent_app.reminders.sentences import kind_of, listed
from agent_app.reminders.times import next_ring, read_time
from fleet.base.durations import exact_duration
from fleet.base.frozen import Frozen
from fleet.base.messages import fold, translate
from fleet.base.schedules import When, describe_when
from standalone.base.errors import InvalidRequest

Kind = Literal["timer", "reminder"]
OPERATORS = ""
"""The owner of what any operator's key has set."""
_LATE = timedelta(minutes=1)
_SOON = timedelta(hours=3)
_YEARLY = re.compile(r"(\d+) (\d+) (\d+) (\d+) \*")
_STEM = 4


class Ring(Frozen):
    """A ring that nobody has dismissed. It was due at `due_at`, and began `at`."""

    due_at: datetime
    at: datetime
    is_late: bool

    @classmethod
    def of(cls, due_at: datetime, at: datetime) -> Ring:
        return cls(due_at=due_at, at=at, is_late=at - due_at > _LATE)


class Reminder(Frozen):
    """`text` is a timer's name, and `seconds` its length. Without `due_at`, it rings no more.

    `conversation` and `language` are those in which it was set.
    """

    id: int
    kind: Kind
    text: str
    owner: str
    conversation: str
    language: str
    seconds: int | None = None
    due_at: datetime | None = None
    cron: str | None = None
    ring: Ring | None = None

    @property
    def schedule(self) -> When | None:
        return self.cron or self.due_at


def for_chat(reminder: Reminder) -> Reminder:
    """With a text that Markdown shows as it was written."""
    return reminder.model_copy(update={"text": literal(reminder.text)})


def title(reminder: Reminder, language: str) -> str:
    """What it is, as in "Timer “pasta” (9 minutes)"."""
    length = exact_duration(reminder.seconds or 0, language)
    text = reminder.text
    return translate(f"{reminder.kind}-title", language, named=bool(text), text=text, length=length)


def due(reminder: Reminder, now: datetime, language: str) -> str:
    """When it rings, as in "every day at 07:00"; empty if it rings no more."""
    if reminder.due_at is None:
        return ""
    first = moment(reminder.due_at, now, language)
    if reminder.cron is None:
        return first
    return translate("reminder-repeats", language, rule=_rule(reminder.cron, language), first=first)


def line(reminder: Reminder, now: datetime, language: str) -> str:
    """What it is, when it rings, and how long is left if that is soon."""
    what = title(reminder, language)
    if reminder.due_at is None or (reminder.ring and not reminder.cron):
        return translate("reminder-line-ringing", language, what=what)
    left, when = reminder.due_at - now, due(reminder, now, language)
    if reminder.kind == "reminder" and (reminder.cron or left > _SOON):
        return translate("reminder-line", language, what=what, when=when)
    if reminder.kind == "reminder" and left > _LATE:
        left = timedelta(minutes=round(left / timedelta(minutes=1)))
    rest = exact_duration(left.total_seconds(), language)
    return translate(f"{reminder.kind}-line-soon", language, what=what, when=when, left=rest)


def announcement(reminder: Reminder, now: datetime, language: str) -> str:
    """What a ringing one says. A late one also says when it was due."""
    length = exact_duration(reminder.seconds or 0, language)
    text = reminder.text
    said = translate(f"{reminder.kind}-rings", language, named=bool(text), text=text, length=length)
    if reminder.ring is None or not reminder.ring.is_late:
        return said
    when = moment(reminder.ring.due_at, now, language)
    return translate("reminder-late", language, said=said, when=when)


def moment(at: datetime, now: datetime, language: str) -> str:
    """A time in the zone of `now`, as in "tomorrow at 07:30"."""
    at = at.astimezone(now.tzinfo)
    days, clock = (at.date() - now.date()).days, f"{at:%H:%M}"
    day = format_date(at, "full", translate("when-locale", language))
    which = {0: "today", 1: "tomorrow"}.get(days, "other")
    return translate("reminder-moment", language, which=which, day=day, time=clock)


def _rule(cron: str, language: str) -> str:
    if not (yearly := _YEARLY.fullmatch(cron)):
        return describe_when(cron, language)
    minute, hour, day, month = map(int, yearly.groups())
    at = datetime(2000, month, day, hour, minute)  # a leap year, for the names
    named = format_skeleton("MMMMd", at, locale=translate("when-locale", language))
    return translate("reminder-yearly", language, day=named, time=f"{at:%H:%M}")


def asks_for_all(which: str) -> bool:
    return not listed("reminder-all-words").isdisjoint(phrase(which)[:2])


def named(which: str, known: Sequence[Reminder], now: datetime) -> list[Reminder]:
    """Those that a description fits: "the pasta timer", "all reminders", "at five" or "#12"."""
    if number := re.fullmatch(r"#(\d{1,15})", which.strip()):
        return [each for each in known if each.id == int(number[1])]
    ignored = listed("reminder-vague-words") | listed("reminder-all-words") | {""}
    said = [word for word in map(_without_noun, phrase(which)) if word not in ignored]
    pool = _of_the_kind(which, known, now, is_named=bool(said))
    picks = {
        "last": sorted(pool, key=lambda each: each.id)[-1:],
        "next": pool[:1],
        "ringing": [each for each in pool if each.ring],
    }
    for kind, picked in picks.items():
        if len(said) == 1 and said[0] in listed(f"reminder-{kind}-words"):
            return picked
    if by_text := [each for each in pool if all(_has(each.text, word) for word in said)]:
        return [each for each in by_text if said and [*phrase(each.text)] == said] or by_text
    words = [word for word in re.split(r"\s+|-|['’]s\b", which) if not kind_of(fold(word))]
    time = " ".join(dropwhile(lambda word: fold(word) in ignored, words))
    return [each for each in pool if is_at(each, time, now)]


def _of_the_kind(
    which: str, known: Sequence[Reminder], now: datetime, *, is_named: bool
) -> list[Reminder]:
    """Those that its noun may mean. Whatever rings is "the timer" as well as "the alarm"."""
    words = phrase(which)
    kinds = {*filter(None, map(kind_of, words))}
    pool = [each for each in known if each.kind in kinds or not kinds]
    if not (is_named or listed("reminder-alarm-words").isdisjoint(words)):
        pool = [each for each in pool if not each.text]
    if asks_for_all(which):
        return pool
    # "Remind me in 9 minutes" is a timer in all but name.
    soon = [e for e in known if not (e.text or e.cron) and e.due_at and e.due_at - now < _SOON]
    return [each for each in known if each.ring or each in (pool or soon)]


def _without_noun(word: str) -> str:
    nouns = listed("timer-nouns") | listed("reminder-nouns")
    return min((word.removesuffix(noun) for noun in nouns), key=len)


def _has(text: str, word: str) -> bool:
    """Whether a text has a word, perhaps with another ending or inside a compound."""
    stem = word[: max(_STEM, len(word) - 2)]
    return any(own == word or (len(word) >= _STEM and stem in own) for own in phrase(text))


def is_at(reminder: Reminder, text: str, now: datetime) -> bool:
    """Whether a text names a timer's length, or the day or the time of the next ring."""
    if (said := read(text)) is None or reminder.due_at is None:
        return False
    if said.length is not None:
        return said.length.total_seconds() == reminder.seconds
    with suppress(InvalidRequest):
        return next_ring(read_time(text, now, reminder.due_at), now) == reminder.due_at
    return False
