"""Decides whether Home Assistant gets a turn. It never gets a command for the fleet."""

import re
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace
from typing import Any

from agent_app.conversation.admission import is_talk
from agent_app.conversation.big_model import REPEATS
from agent_app.conversation.decision import GUESSING, Candidate, Source
from agent_app.conversation.dialogue.amendments import MARKERS
from agent_app.conversation.dialogue.thread import LIFETIME
from agent_app.conversation.dialogue.words import has, is_only, pattern, without
from agent_app.conversation.guesses import is_question
from agent_app.conversation.house.automations import is_trigger
from agent_app.conversation.house.names import Mention, has_order, is_order, mention_in
from agent_app.conversation.household import DISCARDING, KEYWORDS, has_word, is_household
from agent_app.conversation.household_reading import recollected
from agent_app.conversation.sentence import Sentence
from agent_app.intents.meaning.catalogue import NONE
from agent_app.intents.subjects import takes_text
from agent_app.intents.tokens import Kind
from agent_app.records import Role
from agent_app.reminders.names import kind_of
from agent_app.tools.recollection import RECALLED
from clients.home_assistant import Inventory
from fleet.base.messages import fold, word_pattern
from fleet.machines.selection import ALL

HOUSE = "house"
"""The intent of its answers. In their meta, it also has the names of the devices reached."""
ASKED = "house_asked"
"""In the meta of an answer: the sentence that waits for a yes."""
_MACHINES = r"(?!one\b)<nouns>|<plurals>|<articles> one"
_PRONOUN = "<things>|<plural_things>|<personal>"
_SWITCHING = frozenset({"power_off", "wake_machine", "start_service", "stop_service"})
# From this score of a fleet's intent, a turn that names no device stays here.
_LIKE_A_TASK = 0.1
# Home Assistant's sentences without a device or an area are short.
_MOST_WORDS = 5


@dataclass(frozen=True)
class Request:
    """A request for Home Assistant. `text` is the sentence to send.

    With `is_meant`, the speaker is told if Home Assistant is unreachable. With `is_order`, no other
    reader gets the turn, even if Home Assistant declines it. With `is_confirmed`, the speaker has
    agreed to what its wildcards take.
    """

    text: str
    is_meant: bool = False
    is_order: bool = False
    is_confirmed: bool = False


async def request_in(
    sentence: Sentence, candidates: Sequence[Candidate], inventory: Inventory
) -> Request | None:
    best = next((each for each in candidates if each.is_sure), None)
    may_yield = not best or _may_yield(best, sentence)
    if not (_is_a_persons(sentence) and (may_yield or may_be_a_duration(best, sentence))):
        return None
    text, site = sentence.text, sentence.site
    of_the_fleet = (*site.machines, *site.groups, *site.jobs)
    mention = mention_in((await sentence.named()).every, inventory, of_the_fleet)
    if has_word("climate", text) and await _means_the_air(sentence, is_read=best is not None):
        mention = replace(mention, has_device=True)
    if not (may_yield or mention.has_device) or await _is_about_the_fleet(sentence, mention):
        return None
    if not best and is_trigger(text, inventory.triggers):
        return Request(text, is_meant=True)
    if mention:
        return await _naming(sentence, mention, inventory, is_misread=best is not None)
    before = await _devices_before(sentence) if is_order(text) and has(_PRONOUN, text) else None
    if before is not None:
        return Request(_with_device(text, before), is_meant=True, is_order=True)
    return Request(text) if not best and await _is_far_from_the_fleet(sentence) else None


def may_be_a_duration(best: Candidate | None, sentence: Sentence) -> bool:
    """Whether an order was read as a timer without naming one: "lights on for 5 minutes"."""
    is_timer = bool(best and best.found and best.found.tool == "set_timer")
    words = re.findall(r"\w+", fold(sentence.text))
    return is_timer and is_order(sentence.text) and not any(map(kind_of, words))


async def asks_to_undo_it(sentence: Sentence) -> bool:
    """Whether a bare "undo" follows an answer for which the house has switched something."""
    is_bare = is_only("<undo>", sentence.text, beside=f"{MARKERS}|<regrets>")
    return is_bare and bool(await _devices_before(sentence))


async def awaiting_a_reply(sentence: Sentence) -> Request | None:
    """The request that the last answer has asked about, if the turn is a bare yes or no."""
    if not (sentence.intent in {"yes", "no"} and _is_a_persons(sentence)):
        return None
    text = (await _last_meta(sentence)).get(ASKED)
    return Request(text, is_meant=True, is_order=True, is_confirmed=True) if text else None


async def _naming(
    sentence: Sentence, mention: Mention, inventory: Inventory, *, is_misread: bool
) -> Request | None:
    """The request for a sentence that mentions a device or area; None if it is not for the house.

    A poem about the weather, or a note about the door's key, needs no house.
    """
    text = sentence.text
    is_general = not is_misread and is_talk(text, after="", is_likely=False)
    if is_question(text) and not has("^<requests>", text):
        stored = await recollected(sentence)
        is_noted = stored is not None and stored.meta.get("intent") == RECALLED
        return Request(text, is_meant=not is_noted and (mention.is_named or not is_general))
    if is_order(text) and (has(r"\d+", text) or not is_general):  # "20 percent" is no sum
        return Request(text, is_meant=True, is_order=True)
    times = (each.raw for each in await sentence.tokens() if each.kind is Kind.TIME)
    if has_order(text, times, inventory):
        return Request(text, is_meant=True, is_order=True)
    return Request(text) if not is_misread and await _is_no_task(sentence) else None


def _with_device(text: str, before: Sequence[str]) -> str:
    """Drop filler words, and replace "it" with the last device: Home Assistant knows neither."""
    text = without(word_pattern("house-fillers"), text)
    return pattern(_PRONOUN).sub(lambda _: before[0], text, count=1) if len(before) == 1 else text


def _is_a_persons(sentence: Sentence) -> bool:
    """Whether the turn is a short one by a member of the household, and free of secrets.

    A program's turn is tainted from its start, and a long turn may be a pasted file.
    """
    turn = sentence.turn
    is_own = turn.caller.is_of_the_house and not turn.tainted and sentence.is_short
    is_for_a_model = turn.reach.model or REPEATS in turn.meta
    return is_own and not (is_for_a_model or sentence.sources.gate.redact.holds_secret(turn.text))


def _may_yield(best: Candidate, sentence: Sentence) -> bool:
    """Whether a sure reading may have taken a device for a machine, a service or a reminder."""
    tool, last = best.found.tool if best.found else None, sentence.thread.last
    if tool in DISCARDING and KEYWORDS[tool] == "TIMER":
        is_an_answer = bool(last.steps) and not last.has_result
        return is_order(sentence.text) and not (is_an_answer or has_word("timer", sentence.text))
    if tool and (is_household(tool) or takes_text(tool)):
        return False
    if best.source in {Source.TEMPLATE, Source.LOOSE_TEMPLATE}:
        return tool in _SWITCHING or best.source is Source.LOOSE_TEMPLATE
    return best.source in {*GUESSING, Source.DIALOGUE, Source.PARSER}


async def _is_about_the_fleet(sentence: Sentence, mention: Mention) -> bool:
    """Whether anything of the fleet is left beside the house's names."""
    words = await sentence.words()
    tokens = words.tokens(mention.rest, sentence.site)
    if mention:  # "all the lights"
        tokens = tuple(each for each in tokens if each.value != ALL)
    return has(_MACHINES, mention.rest) or words.is_on_topic(tokens)


async def _means_the_air(sentence: Sentence, *, is_read: bool) -> bool:
    """Whether a word such as "temperature" or "fan" is about a room rather than a processor.

    Only the owner is expected to ask about processors.
    """
    if not sentence.turn.caller.is_owner:
        return True
    return is_order(sentence.text) and not is_read and await _is_no_task(sentence)


async def _is_far_from_the_fleet(sentence: Sentence) -> bool:
    """Whether a turn is terse, like "next track", and neither is nor continues a task.

    Any unknown turn of an operator may be a command for the fleet.
    """
    if sentence.turn.by_operator:
        return False
    thread, last = sentence.thread, sentence.thread.last
    is_recent = sentence.turn.said_at - last.at <= LIFETIME
    continues = is_recent and any(not is_household(step.tool) for step in last.steps)
    continues = continues or sentence.last_approval or thread.question.steps
    if continues or sentence.is_command or len(sentence.text.split()) > _MOST_WORDS:
        return False
    if (await sentence.words()).has_verb(await sentence.tokens()):
        return False
    meaning = await sentence.classified()
    return not meaning or (await _is_no_task(sentence) and meaning.ranking[1].score < _LIKE_A_TASK)


async def _is_no_task(sentence: Sentence) -> bool:
    meaning = await sentence.classified()
    return not meaning or meaning.ranking[0].intent.name == NONE


async def _devices_before(sentence: Sentence) -> Sequence[str] | None:
    """The devices that the last answer has reached; None unless it was the house's."""
    return (await _last_meta(sentence)).get(HOUSE)


async def _last_meta(sentence: Sentence) -> Mapping[str, Any]:
    """The meta of the last answer, if that is recent."""
    told = await sentence.sources.told(sentence.turn.conversation)
    last = next((each for each in told if each.role is Role.ASSISTANT), None)
    return last.meta if last and sentence.turn.said_at - last.at <= LIFETIME else {}
