"""Decides whether a small model may answer a turn. It needs evidence that the turn is talk. Pure.

Given an order or a question about the household, such a model echoes it, confirms it or invents
the answer. The patterns are in `admission.yaml`.
"""

import re
from functools import cache
from pathlib import Path

import yaml

from agent_app.conversation.dialogue.gist import is_statement
from agent_app.memory.wording import Scope, names_own_things, question_in, subject_in
from fleet.base.messages import fold

_CLAUSE_END = re.compile(r"[,;:.!?]+(?:\s+|$)|\s[–—-]\s|\s(?:so|also)\s(?=\w+ \w+ \w)|\n")
_POLITE = re.compile(r"(?:can|could|would|will) you\b|(?:kannst|koenntest|wuerdest) du\b")
_MOODS = ("weary", "glad", "musing")
_SHORTEST_QUESTION = 3


def is_talk(text: str, *, after: str, is_likely: bool) -> bool:
    """Whether a turn asks for knowledge or writing, is small talk, or continues such talk.

    `after` is the kind of the previous answer: "talk", one of Muster's own, or "" for none.
    `is_likely` says whether the classifier takes the turn for talk.
    """
    is_kept, is_errand, is_dated = _has("kept", text), _is_errand(text), _has("time", text)
    if _has("wish", text) or _has("foreign", text):
        return not (is_kept and (is_errand or is_dated))
    asked = question_in(text)
    if (is_errand and (is_kept or is_dated)) or (asked and asked.scope is Scope.HOUSEHOLD):
        return False
    if _has("works", text) and not (is_kept or _has("order", text)):
        return True
    if asked and not (_POLITE.match(fold(asked.text)) and is_errand):
        return _is_general(text, asked.scope, after, is_kept=is_kept)
    return not (is_kept or is_dated) and _is_small_talk(text, after, is_likely=is_likely)


def mood_of(text: str) -> str:
    """The mood of a remark that asks for nothing: "weary", "glad" or "musing"; else ""."""
    if question_in(text) or _is_errand(text) or _has("wish", text) or _has("complaint", text):
        return ""
    mood = next((each for each in _MOODS if _has(each, text)), "")
    return "" if _has("time", text) and re.search(r"\d", text) else mood


def may_be_an_errand(text: str) -> bool:
    """Whether a statement may want something done, so that a friendly word would mislead."""
    return _is_errand(text) or _has("time", text) or _has("kept", text)


def is_personal(question: str) -> bool:
    """Whether a question names a person, or something of the speaker's."""
    return bool(subject_in(question)) or _has("possessive", question)


def _is_general(question: str, scope: Scope, after: str, *, is_kept: bool) -> bool:
    is_dated = _has("time", question)
    if scope is Scope.GENERAL:
        return not (is_kept and (is_dated or is_personal(question) or after == "household"))
    if after == "talk":
        return not (is_kept and (is_dated or is_personal(question)))
    if is_dated or is_personal(question) or (is_kept and after):
        return False
    is_whole = len(question.split()) >= _SHORTEST_QUESTION and not _has("leaning", question)
    is_worded = question_in(question.rstrip("?! ")) is not None
    return not after or (is_whole and is_worded)


def _is_small_talk(text: str, after: str, *, is_likely: bool) -> bool:
    """Whether a turn that asks no question is small talk.

    After talk, an order can count too, since it may be about the model's text: "make it shorter".
    """
    if after == "talk":
        return not (_has("errand", text) or (_has("order", text) and names_own_things(text)))
    if _is_errand(text) or subject_in(text):
        return False
    is_fitting = _has("complaint", text) or (is_likely and not is_statement(text))
    return _has("sociable", text) or (is_fitting and not after)


def _is_errand(text: str) -> bool:
    return _has("order", text) or _has("errand", text)


def _has(kind: str, text: str) -> bool:
    return any(_patterns()[kind].search(clause) for clause in _clauses(text))


def _clauses(text: str) -> list[str]:
    opening = re.compile(rf"^(?:{_patterns()['opening'].pattern} )+")
    parts = _CLAUSE_END.split(re.sub("['’]", "", fold(text)))
    return [opening.sub("", part.strip()) for part in parts]


@cache
def _patterns() -> dict[str, re.Pattern[str]]:
    """The first call blocks."""
    kinds = yaml.safe_load(Path(__file__).with_suffix(".yaml").read_bytes())
    return {kind: re.compile(rf"\b(?:{'|'.join(lines)})\b") for kind, lines in kinds.items()}
