"""Reads a turn as the answer to the choices that were offered."""

import re
from datetime import datetime, timedelta

from agent_app.conversation.decision import Candidate, Source
from agent_app.conversation.dialogue.choices import CANNOT, WITHDRAW, picked
from agent_app.conversation.dialogue.moves import Move
from agent_app.conversation.dialogue.thread import Choice, Question
from agent_app.conversation.dialogue.words import has
from agent_app.conversation.household import is_household
from agent_app.conversation.sentence import Sentence, once
from agent_app.intents.normalize import phrase
from fleet.base.messages import translate

_OFFER_LIFETIME = timedelta(minutes=10)
_LONGEST_YES = 8
_QUALIFYING = (
    "<restrictions>|<narrowing>|<negators>|<negations>|<rejections>|<contrasts>|<conditionals>"
    "|<joints>|<additions>|<doubts>|<keeping>|<leaving>"
)


@once
async def read_choice(sentence: Sentence) -> Candidate | None:
    """The offered call that the owner picks, by its number or label, or with a yes."""
    offer = sentence.thread.question
    if not (offer.at and timedelta(0) <= sentence.turn.said_at - offer.at <= _OFFER_LIFETIME):
        return None
    language = offer.choices[0].match.language
    if choice := picked(sentence.text, offer.choices, sentence.sources.matcher.language(language)):
        return _picked(choice, sentence)
    is_verdict = sentence.intent in {"yes", "no"} or _is_longer_yes(sentence)
    return _confirmed(sentence, offer.at, language) if is_verdict else None


def _is_longer_yes(sentence: Sentence) -> bool:
    """Whether the turn is a longer yes to the household's question, such as "yes, all of them".

    A yes that restricts the request does not count.
    """
    first, *others = sentence.thread.question.choices
    if others or not is_household(first.match.tool) or sentence.command:
        return False
    is_plain = not (has(_QUALIFYING, sentence.text) or re.search(r"[?\d]", sentence.text))
    return (
        is_plain and has("^<agreeing>", sentence.text) and not phrase(sentence.text)[_LONGEST_YES:]
    )


def _confirmed(sentence: Sentence, offered_at: datetime, language: str) -> Candidate | None:
    """Apply a yes or no to the offered choices; None if an approval is the newer question."""
    offer, waiting = sentence.thread.question, sentence.waiting
    offered = offer.choices[: len(offer.choices) - offer.asides]
    choices = offered if offered or waiting else offer.choices
    is_newest = all(approval.created_at < offered_at for approval in waiting)
    if not (is_newest and choices) or any(each.match.intent == WITHDRAW for each in choices):
        return None
    if sentence.intent == "no":
        return Candidate(Source.CHOICE, move=Move(text=translate("command-dropped", language)))
    choice, *others = (each for each in choices if each.match.intent != CANNOT)
    if others:
        return Candidate(Source.CHOICE, move=Move(question=Question.offering(choices)))
    return _picked(choice, sentence)


def _picked(choice: Choice, sentence: Sentence) -> Candidate | None:
    approval = sentence.last_approval
    if choice.match.intent == WITHDRAW:
        return Candidate(Source.CHOICE, move=Move(withdraws=approval)) if approval else None
    # Another choice replaces what the model guessed.
    move = Move(withdraws=approval if sentence.thread.question.asides else None)
    return Candidate(Source.CHOICE, choice.match, move=move, example=choice.example)
