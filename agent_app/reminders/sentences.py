"""Reads sentences about timers and reminders. Pure.

The `is_` functions are the checks of `locales/<language>/reminders.sentences.yaml`.
"""

import re
from collections.abc import Mapping
from typing import Any

from agent_app.intents.normalize import phrase
from agent_app.intents.results import Match
from agent_app.reminders.names import is_listed, kind_of, listed
from agent_app.reminders.questions import Question, as_length
from agent_app.reminders.request import bare, split
from fleet.base.messages import word_pattern
from fleet.base.times.finding import find
from fleet.base.times.reading import read

_LONGEST_NAME = 4
_OPENING = re.compile(rf"(?i)(?:{word_pattern('reminder-opening-words')}(?:[\s,:]+|$))+")
_AMENDING = re.compile(rf"(?i)(?:{word_pattern('reminder-amending-words')}[\s,:.]+)+")


def whole_time(sentence: str, part: str, text: str = "") -> str:
    """The time of which a model has copied a `part`: "tomorrow at 8" for "8".

    A day that stands apart belongs to it, but nothing of the reminder's `text`.
    """
    rest = sentence if part in text else sentence.replace(text, " | " if text else "", 1)
    when = find(rest).when
    return when if {*phrase(part)} <= {*phrase(when)} else part


def is_time(text: str, _language: str = "") -> bool:
    """Whether a text is a time, a day or a duration."""
    return read(text) is not None


def is_length(text: str, _language: str = "") -> bool:
    """Whether a text is a duration."""
    return (said := read(text)) is not None and said.length is not None


def is_request(text: str, _language: str = "") -> bool:
    """Whether words ask for a reminder, unlike "remind me what a VLAN is" or "of the address"."""
    first, when = text.split(maxsplit=1)[0], split(text).when
    if is_listed(first, "question"):
        return False
    if is_listed(first, "recalling"):
        return bool(when)
    return bool(when or _OPENING.match(text)) or is_listed(first, "qualifier")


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


def answer_to(last: Mapping[str, Any], text: str, language: str) -> Match | None:
    """The call for a turn that answers a question ("at five", "the pasta one", "yes"), or that
    corrects what was just stored ("no, make it six"). `last` is that result's `data["reminder"]`.
    """
    said = bare(text)
    opening = _AMENDING.match(said)
    rest = said[opening.end() :] if opening else said
    if "pending" in last:
        question = Question.model_validate(last["pending"])
        given = question.agreement_in(text) or question.answer_in(rest)
        return _call(question.tool, question.arguments | given, language) if given else None
    if "id" not in last:
        return None
    # After one ring of a series was moved, the turn is about that ring.
    which = f"#{last['id']} {last.get('moved', '')}".strip()
    if is_listed(rest, "cancelling") and "?" not in text:
        return _call("cancel_reminder", {"which": which}, language)
    time = as_length(rest) if last["kind"] == "timer" else rest
    if (parts := read(time)) and (opening or parts.is_added):
        return _call("change_reminder", {"which": which, "when": time}, language)
    return None


def _call(tool: str, arguments: dict[str, Any], language: str) -> Match:
    return Match(intent=tool, tool=tool, arguments=arguments, language=language)
