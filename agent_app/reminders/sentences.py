"""Finds the time and the text in the words after "remind me". Pure.

The `is_` functions are the checks of `locales/<language>/reminders.sentences.yaml`.
"""

import re
from collections.abc import Iterator, Mapping, Sequence
from functools import cache
from itertools import dropwhile
from typing import Any

from agent_app.intents.normalize import phrase
from agent_app.intents.results import Match
from agent_app.reminders.phrases import Said, read, vocabulary
from fleet.base.messages import LANGUAGES, fold, word_list, word_pattern
from fleet.base.schedules import DAYS_AHEAD, WEEKDAYS

_LONGEST_TIME = 12
_LONGEST_NAME = 4
_PUNCTUATION = " ,;:.!?–—"
_OPENING = re.compile(rf"(?i)(?:{word_pattern('reminder-opening-words')}(?:[\s,:]+|$))+")
_AMENDING = re.compile(rf"(?i)(?:{word_pattern('reminder-amending-words')}[\s,:.]+)+")
_CLOSING = re.compile(rf"(?i)[\s,]+{word_pattern('reminder-closing-words')}$")


def split(text: str, when: str = "") -> tuple[str, str]:
    """The time and the text of a reminder. A complete `when` leaves the text alone.

    The time may stand anywhere, and its day apart: "tomorrow to call Anna at five". The rest of an
    unreadable time stays with it, so that "every other Monday at 9" is refused as a whole.
    """
    words = _CLOSING.sub("", text.strip(_PUNCTUATION)).split()
    if not when:
        when, words = _leading(words)
    if not when or ((said := read(when)) and not said.is_complete):
        when, words = _within(when, words)
    return when.strip(_PUNCTUATION), " ".join(_without_opening(words)).strip(_PUNCTUATION)


def whole_time(sentence: str, part: str, text: str = "") -> str:
    """The time of which a model has copied a `part`: "tomorrow at 8" for "8".

    A day that stands apart belongs to it, but nothing of the reminder's `text`.
    """
    rest = sentence if part in text else sentence.replace(text, " | " if text else "", 1)
    words = [word.strip(_PUNCTUATION) or word for word in rest.split()]
    spans = (words[at : at + n] for n in range(_LONGEST_TIME, 0, -1) for at in range(len(words)))
    own = (span for span in spans if f" {part} " in f" {' '.join(span)} " and "|" not in span)
    when = " ".join(next(filter(_time_in, own), [part]))
    if not (said := read(when)) or said.has_day or said.length:
        return when
    days = (word for word in words if _names_a_day(word))
    return next((f"{day} {when}" for day in days if read(f"{day} {when}")), when)


def _leading(words: list[str]) -> tuple[str, list[str]]:
    """The words before "to …", if they were meant as a time, and the rest."""
    ends = range(min(len(words), _LONGEST_TIME), 0, -1)
    end = next((at for at in ends if _time_in(words[:at])), 0)
    # "For tomorrow" is a time, but "an den Müll" and "about Monday's meeting" are none.
    if words and _OPENING.match(" ".join(words)):
        is_time_first = end and _is_listed(words[0], "purpose")
        return (" ".join(words[:end]), words[end:]) if is_time_first else ("", words)
    is_negated = words[1:] and _is_listed(words[0], "negating") and _is_listed(words[1], "joining")
    if is_negated or not (words and _is_time_word(words[0])):
        return "", words
    if not _OPENING.match(" ".join(words[end:])):
        joints = (at for at in range(end, len(words)) if _is_listed(words[at], "joining"))
        texts = (at for at in range(end, len(words)) if not _is_time_word(words[at]))
        is_cut = end < len(words) and _is_listed(words[end], "qualifier")
        end = next(joints, next(texts, len(words)) if is_cut else end)
    return " ".join(words[:end]), words[end:]


def _within(day: str, words: list[str]) -> tuple[str, list[str]]:
    """The last and longest time among the words that goes with the `day`, and the rest."""
    for end in range(len(words), 0, -1):
        for start in range(max(0, end - _LONGEST_TIME), end):
            if start and _is_listed(words[start], "occasion"):
                continue
            said = _time_in(words[start:end]) and read(" ".join([day, *words[start:end]]))
            if not said or (end < len(words) and not (said.is_complete and _tokens(words[start]))):
                continue
            first, last = _widened(words, start, end)
            rest = [*words[:first], *words[last:]]
            # "A table for Friday at 7" and "cook on Christmas Eve at 9" do not say when to ring.
            lacks_day = not (said.has_day or said.length) and any(map(_names_a_day, rest))
            if lacks_day or (start and _is_listed(words[start], "purpose")):
                return day, words
            return " ".join([day, *words[first:last]]).strip(), rest
    return day, words


def _widened(words: Sequence[str], start: int, end: int) -> tuple[int, int]:
    """A time's span with the words around it that change its meaning."""
    first, last = start, end
    while first and (
        _is_listed(words[first - 1], "qualifier") or (first < start and read(words[first - 1]))
    ):
        first -= 1
    is_open = last < len(words) and _is_listed(words[last], "qualifier")
    return first, len(words) if is_open else last


def _time_in(words: Sequence[str]) -> Said | None:
    """The time that these words of a sentence are. It cannot end in "at" or "an"."""
    said, last = read(" ".join(words)), _tokens(words[-1])
    is_unfinished = last[:1] in ([""], ["at"], ["and"]) or last == ["1", ""]  # "an"
    return said if said and not (said.is_bare or is_unfinished) else None


def _names_a_day(word: str) -> bool:
    is_day = any(token.partition(" ")[0] in {*WEEKDAYS, *DAYS_AHEAD} for token in _tokens(word))
    is_short = not word[3:]  # "sun" and "sat" are other words, too
    return (is_day and not is_short) or _is_listed(word, "holiday")


def _without_opening(words: list[str]) -> Iterator[str]:
    """German keeps its "an", which the case of the following words depends on."""
    return dropwhile(lambda w: _is_listed(w, "opening") and not _is_listed(w, "kept"), words)


def _tokens(word: str) -> list[str]:
    folded = fold(word).strip(_PUNCTUATION)
    return [known[folded] for code in LANGUAGES if folded in (known := vocabulary(code))]


def _is_time_word(word: str) -> bool:
    return word[0].isdigit() or _is_listed(word, "qualifier") or bool(_tokens(word))


def _is_listed(word: str, kind: str) -> bool:
    return fold(word).strip(_PUNCTUATION) in listed(f"reminder-{kind}-words")


@cache
def listed(key: str) -> frozenset[str]:
    """A word list of all languages, folded."""
    return frozenset(map(fold, word_list(key)))


def timer_name(text: str) -> str:
    """A name without its article and without the noun: "a pasta", "einen Eiertimer"."""
    words = re.sub(r"(?i)-?timer$", "", text.strip()).split()
    return " ".join(dropwhile(lambda word: fold(word) in listed("reminder-vague-words"), words))


def is_time(text: str, _language: str = "") -> bool:
    """Whether a text is a time, a day or a duration."""
    return read(text) is not None


def is_length(text: str, _language: str = "") -> bool:
    """Whether a text is a duration."""
    return (said := read(text)) is not None and said.length is not None


def is_request(text: str, _language: str = "") -> bool:
    """Whether words ask for a reminder, unlike "remind me what a VLAN is" or "of the address"."""
    first, (when, _) = text.split(maxsplit=1)[0], split(text)
    if _is_listed(first, "question"):
        return False
    if _is_listed(first, "recalling"):
        return bool(when)
    return bool(when or _OPENING.match(text)) or _is_listed(first, "qualifier")


def is_name(text: str, _language: str = "") -> bool:
    """Whether words can be a timer's name, unlike "cancel the" or "a systemd"."""
    words = [word for word in phrase(text) if word not in listed("reminder-vague-words")]
    is_other = not listed("reminder-foreign-words").isdisjoint(phrase(text)) or "timer" in words
    is_other |= bool(words) and is_length(f"{words[-1]} an hour")  # "for half | an hour"
    return 0 < len(words) <= _LONGEST_NAME and not is_other and not is_length(" ".join(words[-2:]))


def is_which(text: str, _language: str = "") -> bool:
    """Whether words name timers or reminders: "the pasta timer", "my reminder to call Anna"."""
    words = phrase(text)
    if not listed("reminder-alarm-words").isdisjoint(words) and re.search(r"[a-z]-\d", text):
        return False  # a machine's warning
    at = next((at for at, word in enumerate(words) if kind_of(word)), None)
    if at is None or re.search(r"\w\.timer\b", text):  # a unit of systemd
        return False
    before = [word for word in words[:at] if word not in listed("reminder-vague-words")]
    if len(before) > _LONGEST_NAME or not listed("reminder-foreign-words").isdisjoint(before):
        return False
    rest = words[at + 1 :]
    if not rest or (kind_of(rest[-1]) and not rest[2:]) or is_time(" ".join(rest)):
        return True
    is_bare_name = len(rest) == 1 and text.rsplit(maxsplit=1)[-1].istitle()  # "Erinnerung Zahnarzt"
    return is_bare_name or (rest[0] in listed("reminder-about-words") and len(rest) > 1)


def kind_of(word: str) -> str | None:
    """What a folded word names, also as the end of a compound such as "Eiertimer"."""
    kinds = ("timer", "reminder")
    return next((kind for kind in kinds if word.endswith((*listed(f"{kind}-nouns"),))), None)


def answer_to(last: Mapping[str, Any], text: str, language: str) -> Match | None:
    """The call for a time that follows a reminder's question or confirmation: "at five", "no,
    make it six". `last` is the `data["reminder"]` of that result.
    """
    said = _CLOSING.sub("", text.strip(_PUNCTUATION))
    said = said[opening.end() :] if (opening := _AMENDING.match(said)) else said
    if "id" in last and fold(said) in listed("reminder-undoing-words"):
        tool, which = "cancel_reminder", {"which": f"#{last['id']}"}
        return Match(intent=tool, tool=tool, arguments=which, language=language)
    if not last or not (time := read(said)):
        return None
    # For a timer, "make it 12" means minutes.
    unit = " minutes" if last["kind"] == "timer" and time.is_bare and not time.length else ""
    if "id" in last:
        if not (opening or time.is_added):
            return None
        tool, arguments = "change_reminder", {"which": f"#{last['id']}", "when": said + unit}
    elif last["kind"] == "timer":
        tool, arguments = "set_timer", {"duration": said + unit, "name": last["text"]}
    else:
        whole = f"{last['when']} {said}"
        tool = "set_reminder"
        arguments = {"when": whole.strip() if read(whole) else said, "text": last["text"]}
    return Match(intent=tool, tool=tool, arguments=arguments, language=language)
