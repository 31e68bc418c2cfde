"""Finds the timers and reminders that words such as "tomorrow's pill reminder" mean. Pure.

A name fits by whole words. They may be inflected, but are never a part of another word.
"""

import re
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from datetime import datetime, timedelta
from functools import cache
from itertools import combinations

from agent_app.intents.normalize import phrase
from agent_app.reminders.reminder import SOON, Reminder
from fleet.base.messages import fold, word_list
from fleet.base.times.clocks import Hours
from fleet.base.times.doubts import ANSWER, Doubts
from fleet.base.times.periods import fits, read_period
from fleet.base.times.placing import likely_moment
from fleet.base.times.reading import read

_NUMBER = re.compile(r"#(\d{1,15})\b")
_BETWEEN_WORDS = re.compile(r"[\s,;!?\"“”„]+|(?<!\d)-|-(?!\d)|['’]s\b")
_MOST_WORDS = 16
_SHORTEST_STEM = 2
_WEEK = timedelta(days=8)


@dataclass(frozen=True)
class Meant:
    """A timer or reminder. If the words name single `rings` of a series, only those are meant."""

    reminder: Reminder
    rings: tuple[datetime, ...] = ()


@cache
def listed(key: str) -> frozenset[str]:
    """A word list of all languages, folded."""
    return frozenset(map(fold, word_list(key)))


def is_listed(word: str, kind: str) -> bool:
    """Whether a word or phrase is one of the `reminder-KIND-words`."""
    return " ".join(phrase(word)) in listed(f"reminder-{kind}-words")


def has_listed(text: str, kind: str) -> bool:
    return not listed(f"reminder-{kind}-words").isdisjoint(phrase(text))


def kind_of(word: str) -> str | None:
    """What a folded word names, also as the end of a compound such as "Eiertimer"."""
    kinds = ("timer", "reminder")
    return next((kind for kind in kinds if word.endswith((*listed(f"{kind}-nouns"),))), None)


def asks_for_all(which: str) -> bool:
    """Whether the words mean every one that fits: "all pill reminders", "my timers"."""
    return has_listed(" ".join(phrase(which)[:2]), "all") or has_listed(which, "plural")


def named(which: str, known: Sequence[Reminder], now: datetime) -> list[Reminder]:
    """The reminders that match a description: "the pasta timer", "all reminders" or "at five".

    A number such as "#12" works too.
    """
    return [each.reminder for each in meant(which, known, now)]


def meant(which: str, known: Sequence[Reminder], now: datetime) -> list[Meant]:
    """Like `named`, with the single rings that a day or "next" picks from a series."""
    if numbers := {*map(int, _NUMBER.findall(which))}:
        known, which = [each for each in known if each.id in numbers], _NUMBER.sub(" ", which)
    name = name_in(which)
    pool = _of_the_kind(which, known, now, is_named=bool(name))
    if not name:
        return [*map(Meant, pool)]
    if exact := [each for each in pool if _telling([each.text]) == name]:
        return [*map(Meant, exact)]
    return _by_time(which, known, now) or _by_name(name, pool)


def surely_meant(which: str, known: Sequence[Reminder], now: datetime) -> list[Meant]:
    """Like `meant`, for a change. After midnight, raises TimeMissing until "tomorrow" is clear."""
    which, *answers = (each.strip() for each in which.split(ANSWER.strip()))
    times = (read(words) for words, _ in _times_among(_without_nouns(which)))
    if said := next((each for each in times if each and each.ahead), None):
        settled = Doubts(now, Hours.AS_WRITTEN, lambda _: True).settle(said, answers)
        if settled.ahead is None:  # the answer names a third day
            return []
        if settled.ahead != said.ahead:
            now = now.replace(hour=0, minute=0, second=0, microsecond=0) - timedelta(seconds=1)
    return meant(which, known, now)


def mentioning(words: str, known: Sequence[Reminder]) -> list[Reminder]:
    """The reminders whose text has any word of a name."""
    name = name_in(words)
    return [e for e in known if any(has_words(e.text, [word], e.language) for word in name)]


def name_in(which: str) -> list[str]:
    """The words that distinguish one timer or reminder from another, folded."""
    return _telling(_without_nouns(which))


def has_words(text: str, words: Sequence[str], language: str) -> bool:
    """Whether a text in a language has each of these folded words, perhaps with another ending."""
    own = phrase(text)
    return all(
        any(word in _stems(each, language) or each in _stems(word, language) for each in own)
        for word in words
    )


def _stems(word: str, language: str) -> set[str]:
    """The word, and the words of which it may be an inflected form."""
    endings = (item.split("=") for item in word_list("reminder-endings", language))
    stems = {word.removesuffix(end) + base for end, base in endings if word.endswith(end)}
    return {word} | {stem for stem in stems if len(stem) >= _SHORTEST_STEM}


def _without_nouns(which: str) -> list[str]:
    return [rest for word in _BETWEEN_WORDS.split(which) if (rest := _without_noun(word))]


def _without_noun(word: str) -> str:
    """Strip a noun such as "timer" from a word, as in "Eiertimer".

    An adjective such as "morgige" becomes the day that it stands for.
    """
    folded = fold(word).strip(".:")
    for adjective, day in (fold(item).split("=") for item in word_list("reminder-day-adjectives")):
        if folded.startswith(adjective):
            return day
    nouns = listed("timer-nouns") | listed("reminder-nouns")
    return min((folded.removesuffix(noun) for noun in nouns), key=len) if kind_of(folded) else word


def _telling(words: Sequence[str]) -> list[str]:
    """The words that identify a timer or reminder, folded."""
    ignored = listed("reminder-vague-words") | listed("reminder-all-words")
    return [word for word in phrase(" ".join(words)) if word not in ignored]


def _of_the_kind(
    which: str, known: Sequence[Reminder], now: datetime, *, is_named: bool
) -> list[Reminder]:
    """The timers or reminders of the kind that `which` names; other kinds only if there is none."""
    kinds = {*filter(None, map(kind_of, phrase(which)))}
    pool = [each for each in known if each.kind in kinds or not kinds]
    means_alarm = has_listed(which, "alarm")
    if means_alarm and not is_named:
        # With "timers and alarms", the timers stay.
        pool = [each for each in pool if each.is_alarm or not each.text or each.kind == "timer"]
    if asks_for_all(which):
        return pool
    # "Remind me in 9 minutes" is a timer in all but name, and whatever rings is "the alarm".
    soon = [e for e in known if not (e.text or e.rule) and e.due_at and e.due_at - now < SOON]
    ringing = [each for each in known if each.ring and (means_alarm or not pool)]
    return [each for each in known if each in ringing or each in (pool or soon)]


def _by_name(name: Sequence[str], pool: Sequence[Reminder]) -> list[Meant]:
    """The reminders whose text has the words. "Last", "next" or "ringing" picks among them."""

    def having(words: Sequence[str]) -> list[Reminder]:
        fitting = [e for e in pool if has_words(f"{e.text} {e.recipient}", words, e.language)]
        return [each for each in fitting if {*words} <= {*phrase(each.text)}] or fitting

    first, rest = name[0], having(name[1:])
    if first in listed("reminder-next-words") and (due := [each for each in rest if each.due_at]):
        return [next_of(min(due, key=lambda each: each.due_at or datetime.max))]
    if first in listed("reminder-ringing-words") and not name[1:]:
        return [Meant(each) for each in rest if each.ring]
    if first in listed("reminder-last-words") and rest and not (name[1:] and having(name)):
        return [Meant(max(rest, key=lambda each: each.id))]
    # "For tomorrow" never means a whole series, even one whose text has that word.
    has_day = any(map(_is_a_day, name))
    return [Meant(each) for each in having(name) if not (each.rule and has_day)]


def next_of(reminder: Reminder) -> Meant:
    """Select a series' next ring, or the whole reminder if it rings only once."""
    return Meant(reminder, (reminder.due_at,) if reminder.rule and reminder.due_at else ())


def _by_time(which: str, known: Sequence[Reminder], now: datetime) -> list[Meant]:
    """The reminders that ring at a time among the words, and whose text has the other words."""
    for time, name in _times_among(_without_nouns(which)):
        pool = _of_the_kind(which, known, now, is_named=bool(name))
        pool = [each for each in pool if has_words(each.text, name, each.language)]
        found = [Meant(each) for each in pool if _has_length(each, time)] or [
            Meant(each, rings if _picks_rings(time, each) else ())
            for each in pool
            if (rings := rings_at(each, time, now))
        ]
        if found:
            return found
    return []


def _times_among(words: Sequence[str]) -> Iterator[tuple[str, list[str]]]:
    """Each way to read some words as a time, and the others as a name. The longest comes first.

    The time is a stretch of words, or lies around the name: "tomorrow's pills at 7".
    """
    stretches = combinations(range(len(words) + 1), 2) if len(words) <= _MOST_WORDS else ()
    splits = [(words[a:b], [*words[:a], *words[b:]]) for a, b in stretches]
    splits += [(around, inner) for inner, around in splits if around]
    for time_words, name in sorted(splits, key=lambda split: -len(split[0])):
        if _telling(time_words) and read(time := " ".join(time_words)):
            yield time, _telling(name)


def _picks_rings(time: str, reminder: Reminder) -> bool:
    """Whether a time names single rings of a series, rather than the series."""
    if (said := read(time)) is None or said.repeats or reminder.series is None:
        return False
    is_of_one_clock = said.has_clock and not said.has_day
    return not is_of_one_clock or reminder.rings_several_times_a_day


def _is_a_day(word: str) -> bool:
    return (said := read(word)) is not None and said.has_day and not said.repeats


def _has_length(reminder: Reminder, time: str) -> bool:
    said = read(time)
    return bool(said and said.length and said.length.total_seconds() == reminder.seconds)


def rings_at(reminder: Reminder, time: str, now: datetime) -> tuple[datetime, ...]:
    """The coming rings that a day, a period or a time names."""
    said = read(time)
    if reminder.due_at is None or (said and said.repeats and not reminder.rule):
        return ()
    if not (said and said.repeats) and (period := read_period(time, now)):
        return (*reminder.rings_between(max(period.start, now), period.end),)
    if said is None or said.length is not None:
        return ()
    near = reminder.rings_between(now, now + _WEEK)
    if far := likely_moment(time, now):  # a date may be further away
        near += reminder.rings_between(far - timedelta(days=1), far + timedelta(days=1))
    fitting = (ring for ring in sorted({reminder.due_at, *near}) if fits(time, ring, now))
    return (first,) if (first := next(fitting, None)) else ()
