"""The household's readers in the pipeline: of its requests, and of questions to its stores."""

from agent_app.conversation.admission import may_be_an_errand, mood_of
from agent_app.conversation.big_model import REPEATS
from agent_app.conversation.calendar_reading import (
    asked_event,
    dates_of,
    read_only,
    timed_by_an_event,
)
from agent_app.conversation.checks import firm_command
from agent_app.conversation.decision import Candidate, Source
from agent_app.conversation.dialogue.moves import Move
from agent_app.conversation.dialogue.thread import LIFETIME
from agent_app.conversation.household import CLASSIFIED
from agent_app.conversation.sentence import Sentence, once
from agent_app.conversation.topics import topic_of
from agent_app.household.reading import Before, Reading
from agent_app.intents.results import Match, Plan
from agent_app.memory.wording import asks_when_last, asks_who_has
from agent_app.records import Role
from agent_app.tools.recollection import RECALLED, Answer


@once
async def read_household(sentence: Sentence) -> Candidate | None:
    """The calls that a turn asks for, or the question that must come before them."""
    turn, before = sentence.turn, await _before(sentence)
    if await _is_another_command(sentence, before):
        return None
    reading = await sentence.sources.household.read(
        turn.text,
        turn.language,
        before,
        requester=turn.requester,
        machines=sentence.site.machines,
    )
    if event := await asked_event(sentence, reading, before):
        return await _about_an_event(event.calls[0], sentence)
    reading = await timed_by_an_event(sentence, reading) or reading
    reading = await read_only(sentence, reading) or reading
    return await _candidate_of(reading, sentence) if reading else None


async def _candidate_of(reading: Reading, sentence: Sentence) -> Candidate | None:
    turn = sentence.turn
    if not reading.calls:
        return Candidate(Source.HOUSEHOLD, move=Move(text=reading.question))
    first, move = reading.calls[0], Move(Plan(steps=reading.calls), reading.question)
    is_look = first.tool in {"list_reminders", "agenda"} and not reading.calls[1:]
    if is_look and mood_of(turn.text) and not may_be_an_errand(turn.text):
        return None
    # A fact or a remark may tell when the dentist is, too.
    is_search = first.tool == "agenda" and "about" in first.arguments and not reading.calls[1:]
    is_past = is_look and asks_when_last(turn.text)
    stored = await recollected(sentence) if is_search or is_past else None
    if stored and (is_past or stored.meta["intent"] == RECALLED):
        return stored
    return Candidate(Source.HOUSEHOLD, first, move=move, meta={"tool": first.tool})


@once
async def recollected(sentence: Sentence) -> Candidate | None:
    """The stores' answer to a question about the household, which may be "I don't know"."""
    if REPEATS in sentence.turn.meta:  # the owner has asked for the big model
        return None
    answer = await sentence.sources.recollection.answer(sentence.text, sentence.turn.caller)
    return _as_candidate(answer, sentence) if answer else None


async def read_memory(sentence: Sentence) -> Candidate | None:
    """Read a turn that is so clearly about stored facts that it must precede guessing readers."""
    if await firm_command(sentence):
        return None
    if asks_who_has(sentence.text) and not (await topic_of(sentence)).has_fleet_words:
        return await recollected(sentence)
    answer = await sentence.sources.recollection.follow_up(sentence.text, sentence.turn.caller)
    return _as_candidate(answer, sentence) if answer else None


async def _about_an_event(call: Match, sentence: Sentence) -> Candidate:
    """Answer a question about an event, and add any stored fact that also answers it.

    The two can differ: the party in the calendar need not be on the birthday.
    """
    recollection, caller = sentence.sources.recollection, sentence.turn.caller
    is_search = {*call.arguments} == {"about"}
    if not is_search or not (told := await recollection.told_of(sentence.text, caller)):
        move = Move(Plan(steps=(call,)))
        return Candidate(Source.HOUSEHOLD, call, move=move, meta={"tool": call.tool})
    text = f"{await dates_of(sentence, call.arguments['about'])}\n\n{told}"
    meta = {"intent": RECALLED, "untrusted": True}
    return Candidate(Source.STORES, move=Move(text=text), meta=meta)


def _as_candidate(answer: Answer, sentence: Sentence) -> Candidate:
    text, intent, is_call = answer
    if is_call:
        return Candidate(Source.STORES, sentence.call(intent, intent, text=text))
    return Candidate(Source.STORES, move=Move(text=text), meta={"intent": intent})


async def _before(sentence: Sentence) -> Before:
    last = sentence.thread.last
    if sentence.turn.said_at - last.at > LIFETIME:
        return Before()
    told = await sentence.sources.told(sentence.turn.conversation)
    answer = next((each.text for each in told if each.role is Role.ASSISTANT), "")
    return Before(tuple(last.steps), last.has_result, last.data, answer)


async def _is_another_command(sentence: Sentence, before: Before) -> bool:
    """Whether a template claims the turn for another command.

    A yes or a number does not count while it may answer the household reader's question.
    """
    command = await firm_command(sentence)
    if not isinstance(command, Match) or command.tool in CLASSIFIED:
        return False
    # Any word fits a program's place, as in "remove eggs".
    program = command.arguments.get("package") or command.arguments.get("service")
    if program and not sentence.sources.matcher.machine_in(sentence.text, sentence.site.machines):
        return False
    return before.tool not in CLASSIFIED or bool(command.tool and before.is_done)
