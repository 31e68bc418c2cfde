"""Lets Home Assistant answer a turn. This is no tool, so that no model can send it a text."""

import re
from collections.abc import Sequence

from agent_app.conversation.decision import Candidate
from agent_app.conversation.dialogue.choices import CANNOT
from agent_app.conversation.dialogue.words import has
from agent_app.conversation.house.automations import started_by
from agent_app.conversation.house.link import Link
from agent_app.conversation.house.names import area_of, is_order
from agent_app.conversation.house.rights import needs_no_tick, unticked
from agent_app.conversation.house.selection import (
    ASKED,
    HOUSE,
    Request,
    asks_to_undo_it,
    awaiting_a_reply,
    may_be_a_duration,
    request_in,
)
from agent_app.conversation.household import has_word
from agent_app.conversation.readers import read
from agent_app.conversation.sentence import Sentence
from agent_app.conversation.turns import Turn
from agent_app.errors import translated
from agent_app.markdown_text import literal
from agent_app.records import Origin
from clients.home_assistant import HomeAssistant, Inventory, Recognition, Response
from fleet.base.messages import LANGUAGES, join_and, word_pattern
from fleet.base.plain_text import one_line
from standalone.base.errors import MusterError

# A turn that others may answer waits only briefly.
_BRIEF_SECONDS, _FULL_SECONDS = 1.0, 5.0
_LONGEST_ANSWER = 1_000
# Muster keeps these itself. Home Assistant would keep a second list, or ring nowhere.
_MUSTERS_OWN = re.compile(r"List|Nevermind|Respond|Broadcast|GetCurrent")


async def is_for_the_house(link: Link, sentence: Sentence) -> bool:
    """Whether a turn is an order that only the house will get. Sends nothing."""
    if not link.is_connected():
        return False
    request = await request_in(sentence, await read(sentence), link.inventory)
    return bool(request and request.is_order)


async def answer_of_the_house(
    link: Link, sentence: Sentence, candidates: Sequence[Candidate]
) -> str | None:
    """None if the turn is not for the house, or the house declines it."""
    turn = sentence.turn
    if not link.is_connected():
        return await _how_to_connect(sentence, candidates)
    if await asks_to_undo_it(sentence):  # others would undo an older change
        turn.meta["intent"] = HOUSE
        return turn.translate("house-no-undo")
    request = await awaiting_a_reply(sentence)
    if request and sentence.intent == "no":
        turn.meta["intent"] = HOUSE
        return turn.translate("house-left")
    request = request or await request_in(sentence, candidates, link.inventory)
    if not request or (link.is_away and not request.is_meant):
        return None
    try:
        reply = await _answer(link, request, turn)
    except MusterError as error:
        reply = str(translated(error, turn.language)) if request.is_meant else None
    if reply:
        turn.meta = {HOUSE: []} | turn.meta | {"intent": HOUSE}
    return reply and sentence.sources.gate.redact(reply)


async def _how_to_connect(sentence: Sentence, candidates: Sequence[Candidate]) -> str | None:
    """Explain how to connect Home Assistant, if an order to switch a light went unhandled."""
    turn, text = sentence.turn, sentence.text
    is_switching = has_word("lights", text) and has(word_pattern("house-endings"), text)
    is_handled = any(each.is_sure and not may_be_a_duration(each, sentence) for each in candidates)
    if is_handled or not (is_switching and is_order(text)):
        return None
    request = await request_in(sentence, candidates, Inventory(devices={}))
    if not (request and request.is_order):
        return None
    turn.meta["intent"] = CANNOT
    return turn.translate("house-not-connected")


async def _answer(link: Link, request: Request, turn: Turn) -> str | None:
    """Send the request to Home Assistant, and return its answer; None if it is declined.

    Only a sentence that it has matched is sent: at any other it guesses, and drops the words that
    it does not know. Raises MusterError only if nothing has been done.
    """
    is_patient = request.is_meant and not link.is_away
    async with link.session(_FULL_SECONDS if is_patient else _BRIEF_SECONDS) as house:
        if not link.inventory.devices:
            link.inventory = await house.inventory()
        area = area_of(turn.caller.room, link.inventory)
        device = area.device if area else None
        language, found = await _recognised(house, request, turn.language, device)
        if not found.is_match or "Timer" in found.intent:  # "… in ten minutes" is a timer there
            return _not_understood(request, turn)
        if _MUSTERS_OWN.search(found.intent):
            return None
        if not (_is_typed_by_the_owner(turn) or needs_no_tick(found)):
            link.inventory = await house.inventory()  # a group may have a new member
            if refusal := _refusal(found, request, link, turn):
                return refusal
    if not request.is_confirmed and (unread := _unread(found, request, link.inventory)):
        return _question(request, unread, turn)
    return await _sent(link, request, turn, language, device)


async def _sent(
    link: Link, request: Request, turn: Turn, language: str, device: str | None
) -> str | None:
    try:
        async with link.session(_FULL_SECONDS) as house:
            response = await house.process(request.text, language, device)
    except MusterError:
        return turn.translate("house-unknown")
    return None if response.is_declined and not request.is_meant else _worded(response, turn)


async def _recognised(
    house: HomeAssistant, request: Request, language: str, device: str | None
) -> tuple[str, Recognition]:
    """Recognise the request, and return the language that matched with the result.

    An order is tried in the other languages too: "lights off" is too short to show its language.
    """
    found = await house.recognise(request.text, language, device)
    for other in LANGUAGES if request.is_order and not found.is_match else ():
        if other != language:
            second = await house.recognise(request.text, other, device)
            if second.is_match:
                return other, second
    return language, found


def _is_typed_by_the_owner(turn: Turn) -> bool:
    """Speech is not trusted: it could come from a television."""
    return turn.caller.is_owner and turn.origin is not Origin.VOICE


def _refusal(found: Recognition, request: Request, link: Link, turn: Turn) -> str | None:
    """Why a room or a household key may not give this order; None if all of it is ticked."""
    ticked = link.connection.allowed if link.connection else ()
    if found.trigger in link.inventory.triggers:
        # Home Assistant names one automation, but runs all that match.
        started = {found.trigger, *started_by(request.text, link.inventory.triggers)}
        return None if started.issubset(ticked) else turn.translate("house-no-automation")
    if (missing := unticked(found, link.inventory, ticked)) is None:
        return turn.translate("house-no-device" if found.intent else "house-owners-sentence")
    return turn.translate("house-not-ticked", names=_listed(missing, turn)) if missing else None


def _unread(found: Recognition, request: Request, inventory: Inventory) -> Sequence[str]:
    """The words that an order's wildcards take. They could hold a time or a condition."""
    if not found.trigger:
        return () if found.is_reading else found.unread
    taken = started_by(request.text, dict.fromkeys([found.trigger, *inventory.triggers]))
    if found.trigger not in taken and "{" in found.trigger:
        return [request.text]
    return [*dict.fromkeys(words for each in taken.values() for words in each)]


def _question(request: Request, unread: Sequence[str], turn: Turn) -> str:
    turn.meta[ASKED] = request.text
    quoted = [turn.translate("house-quoted", words=each) for each in unread]
    return turn.translate("house-ask", words=_listed(quoted, turn))


def _listed(names: Sequence[str], turn: Turn) -> str:
    turn.tainted = True
    return literal(one_line(join_and(names, turn.language), _LONGEST_ANSWER))


def _not_understood(request: Request, turn: Turn) -> str | None:
    return turn.translate("house-not-understood") if request.is_order else None


def _worded(response: Response, turn: Turn) -> str:
    turn.tainted, turn.meta[HOUSE] = True, [*response.reached]
    text = one_line(response.speech, _LONGEST_ANSWER) or turn.translate("house-taken")
    text += "" if text.endswith((".", "!", "?")) else "."
    if response.failed:
        names = one_line(join_and(response.failed, turn.language), _LONGEST_ANSWER)
        text += f" {turn.translate('house-failed', names=names)}"
    return literal(text)
