"""Finds the time and the text in the words after "remind me". Pure."""

import re
from itertools import dropwhile
from typing import NamedTuple

from agent_app.reminders.names import is_listed, listed
from fleet.base.messages import fold, word_pattern
from fleet.base.times.finding import Found, find

_PUNCTUATION = " ,;:.!?–—"
_CLOSING = re.compile(rf"(?i)[\s,]+{word_pattern('reminder-closing-words')}$")
_SEAM = " | "
_QUOTED = re.compile(r'["“„]([^"“”„]*)["”“]')


class Request(NamedTuple):
    """The words for the time, and the text. `unused` words of the text look like a time."""

    when: str
    text: str
    unused: tuple[str, ...] = ()


def split(text: str, when: str = "", language: str = "") -> Request:
    """The time and the text of a reminder. The parts of the time may stand anywhere in `text`.

    They join `when` if together they are one time. Otherwise they stay, and are `unused`.
    """
    text = bare(text)
    alone = find(text, language)
    if not when:
        return _in_one_piece(alone)
    if not (alone.when or alone.unused):
        return Request(when, _as_text(text))
    both = find(f"{when}{_SEAM}{text}", language)
    unread, _, rest = both.rest.partition(_SEAM.strip())
    if unread.strip():
        return Request(when, _as_text(text), tuple(e for e in (alone.when, *alone.unused) if e))
    return Request(both.when, _as_text(rest), both.unused)


def timer_name(text: str) -> str:
    """A name without its article and without the noun: "a pasta", "einen Eiertimer"."""
    words = re.sub(r"(?i)-?timer$", "", text.strip()).split()
    return " ".join(dropwhile(lambda word: fold(word) in listed("reminder-vague-words"), words))


def bare(text: str) -> str:
    """The text without outer punctuation or a closing "please"."""
    return _CLOSING.sub("", text.strip(_PUNCTUATION))


def _in_one_piece(found: Found) -> Request:
    """Split a request whose time is in one piece.

    Words between a leading time and "to …" may qualify the time: "at 8 on gym days to pack".
    """
    head, tail = _before_the_joint(found.rest)
    is_meant_as_time = head and (
        is_listed(head.split()[0], "qualifier") or any(each in head for each in found.unused)
    )
    if is_meant_as_time:
        return Request(f"{found.when} {head}".strip(), _as_text(tail))
    follows_the_time = head and found.spans and found.spans[0][0] == 0
    unused = (head, *found.unused) if follows_the_time else found.unused
    return Request(found.when, _as_text(found.rest), unused)


def _before_the_joint(text: str) -> tuple[str, str]:
    """The words before "to" or "that", and the rest. None come before "not to" or "about"."""
    words = text.split()
    at = next((at for at, word in enumerate(words) if is_listed(word, "joining")), 0)
    is_text = at and (is_listed(words[0], "opening") or is_listed(words[at - 1], "negating"))
    if is_text or any(mark in "".join(words[:at]) for mark in '"“„'):
        at = 0
    return " ".join(words[:at]), " ".join(words[at:])


def _as_text(words: str) -> str:
    text = " ".join(_without_opening(words.strip(_PUNCTUATION).split())).strip(_PUNCTUATION)
    return quoted[1] if (quoted := _QUOTED.fullmatch(text)) else text


def _is_inflected(word: str) -> bool:
    """Whether a word may be an article or an adjective."""
    return word.islower() and word.endswith((*listed("reminder-case-endings"),))


def _without_opening(words: list[str]) -> list[str]:
    """Drop the opening words of a reminder's text.

    German keeps "an" before an article, whose case depends on it.
    """
    rest = [*dropwhile(lambda w: is_listed(w, "opening") and not is_listed(w, "kept"), words)]
    is_idle = rest[1:] and is_listed(rest[0], "governing") and not _is_inflected(rest[1])
    return rest[1:] if is_idle else rest
