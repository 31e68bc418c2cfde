"""Finds the events that words such as "my next dentist appointment" name. Pure."""

import re
from collections.abc import Iterable
from functools import cache
from itertools import pairwise

from agent_app.memory.relevance import Question
from agent_app.tools.agenda.diary import Diary
from clients.calendars.records import FUTURE, Event
from fleet.base.messages import fold, word_list
from fleet.base.times.periods import Period

_WORD = re.compile(r"[^\W_]+")
_GAP = re.compile(r" (?:…|\.{3}) ")
_MOST_WORDS = 8


def events_named(words: str, diary: Diary) -> list[Event]:
    """The events whose title has every significant word in some form or language, by start."""
    if asks_for_the_next(words):
        coming = diary.within(Period(diary.now, diary.now + FUTURE))
        return [each for each in coming if each.start >= diary.now]
    if not 0 < len(name := _telling(words)) <= _MOST_WORDS:
        return []
    events = [*diary.events()]
    titles = _fitting(name, {each.title for each in events})
    placed = {each.placed(diary.now.tzinfo) for each in events if each.title in titles}
    return sorted(placed, key=lambda each: (each.start, each.title))


def asks_for_the_next(text: str) -> bool:
    """Whether a text asks for "my next appointment" without naming one."""
    pairs = pairwise(_WORD.findall(fold(text)))
    is_next = any(one in _listed("next") and noun in _listed("events") for one, noun in pairs)
    return is_next and not names_something(text)


def asks_for_more(text: str) -> bool:
    """Whether a text asks where or when, and names nothing: "and where is that?"."""
    is_bare = {*_WORD.findall(fold(text))} <= _idle() - _listed("past") - _listed("next")
    return is_bare and (has_word(text, "where") or has_word(text, "when"))


def names_something(text: str) -> bool:
    """Whether a text has a word that could be in a title, unlike "do I have appointments"."""
    return not {*_telling(text)} <= _listed("events")


def has_word(text: str, kind: str) -> bool:
    """Whether a text has one of the `calendar-words-KIND`, in which "…" stands for any words."""
    said = f" {' '.join(_WORD.findall(fold(text)))} "
    return any(all(f" {part} " in said for part in _GAP.split(each)) for each in _listed(kind))


def _fitting(name: Iterable[str], titles: set[str]) -> set[str]:
    for word in name:
        asked = Question(word)
        titles = {t for t in titles if asked.shared(t) or asked.is_met_by(t) or asked.names(t)}
    return titles


def _telling(text: str) -> list[str]:
    """The significant words of a text.

    A noun such as "meeting" counts only if there is no other.
    """
    words = [word for word in _WORD.findall(fold(text)) if word not in _idle()]
    bare = [min(word.removesuffix(e) for e in _listed("events")) for word in words]  # the shortest
    specific, general = ([w for w in each if w and Question(w).has(w)] for each in (bare, words))
    return specific or general


@cache
def _idle() -> frozenset[str]:
    kinds = ("idle", "when", "where", "counting", "changing", "past", "next")
    return frozenset(_WORD.findall(" ".join(each for kind in kinds for each in _listed(kind))))


@cache
def _listed(kind: str) -> frozenset[str]:
    return frozenset(map(fold, word_list(f"calendar-words-{kind}")))
