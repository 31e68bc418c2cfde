"""Turns "ask the big model" into the last question, for the best model alone. Pure."""

import re
from collections.abc import Sequence
from dataclasses import dataclass
from functools import cache

from agent_app.conversation.dialogue.thread import Thread
from agent_app.conversation.household import CONFIRMING
from agent_app.llm.experts import GENERAL, Expert
from agent_app.records import Message, Role
from agent_app.routing.pace import Lane, is_able, size_of
from agent_app.stop_words import is_stop, words_in
from fleet.base.messages import Text, word_list

REPEATS = "repeats"
"""In the meta of an answer: the turn whose question it answers anew."""
_LONGEST = 100
_VERDICTS = frozenset({"yes", "no", "approve", "deny"})


@dataclass(frozen=True)
class Repeat:
    """The `question` to ask again, with its last `answer`, and the models to leave out."""

    question: Message
    answer: Message
    lesser: frozenset[str]


def asks_big_model(text: str) -> bool:
    """Whether a message says "ask the big model" and nothing else."""
    if len(text) > _LONGEST:
        return False
    fillers, pattern = _vocabulary()
    return bool(pattern.fullmatch(" ".join(w for w in words_in(text) if w not in fillers)))


def repeat(
    recent: Sequence[Message], thread: Thread, usable: Sequence[Expert], known: Sequence[Expert]
) -> Repeat | Text:
    """What to ask again, or else why not. The `known` models include those that are away."""
    if not (last := _last_question(recent)):
        return Text("big-model-no-question")
    question, answer = last
    if _has_acted(answer, thread):
        return Text("big-model-no-action")
    # These words do not say that the question may leave the house.
    seen_by = answer.meta.get("expert", "")
    if not (real := [e for e in known if _is_general(e) and (e.name == seen_by or not e.outside)]):
        return Text("big-model-none")
    most = max(map(size_of, real))
    big = {each.name: each for each in real if size_of(each) == most}
    if (own := big.get(seen_by)) and "error" not in answer.meta:
        key = "big-model-has-answered" if real[1:] else "big-model-only"
        return Text(key, model=title_of(own))
    if big.keys().isdisjoint(each.name for each in usable):
        return Text("big-model-away", model=title_of(next(iter(big.values()))))
    return Repeat(question, answer, frozenset(each.name for each in known) - big.keys())


def title_of(expert: Expert) -> str:
    return expert.model or expert.name


def _is_general(expert: Expert) -> bool:
    return GENERAL in expert.domains and is_able(expert, Lane.TALK)


def _last_question(recent: Sequence[Message]) -> tuple[Message, Message] | None:
    asked = {each.turn: each for each in recent if each.role is Role.USER}
    for answer in (each for each in reversed(recent) if each.role is Role.ASSISTANT):
        question = asked.get(answer.meta.get(REPEATS, answer.turn))
        if question and not (asks_big_model(question.text) or is_stop(question.text)):
            return question, answer
    return None


def _has_acted(answer: Message, thread: Thread) -> bool:
    return (
        "approval" in answer.meta
        or answer.meta.get("tool") in CONFIRMING
        or answer.meta.get("intent") in _VERDICTS
        or any(each.is_change for each in thread.exchanges if each.turn == answer.turn)
    )


@cache
def _vocabulary() -> tuple[frozenset[str], re.Pattern[str]]:
    def any_of(key: str) -> str:
        phrases = (" ".join(words_in(each)) for each in word_list(f"big-model-{key}"))
        return f"(?:{'|'.join(phrases)})"

    fillers = frozenset(w for each in word_list("big-model-fillers") for w in words_in(each))
    verb, model = any_of("verbs"), f"{any_of('sizes')} {any_of('nouns')}"
    return fillers, re.compile(f"{verb} {model}(?: {verb})?|{model} {verb}")
