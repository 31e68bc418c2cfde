"""Answers a turn about the household that its readers have missed, since talk would invent it."""

import re
from collections.abc import Sequence

from agent_app.conversation.admission import is_personal, is_talk, may_be_an_errand, mood_of
from agent_app.conversation.decision import Candidate, Source, Topic
from agent_app.conversation.dialogue.choices import CANNOT
from agent_app.conversation.dialogue.gist import is_statement
from agent_app.conversation.dialogue.moves import Move
from agent_app.conversation.dialogue.thread import LIFETIME, Choice, Question
from agent_app.conversation.dialogue.undo import UNDO
from agent_app.conversation.dialogue.words import has, pattern
from agent_app.conversation.guesses import is_question
from agent_app.conversation.household import CLASSIFIED, KEYWORDS, has_word
from agent_app.conversation.sentence import Sentence, once
from agent_app.intents.meaning.catalogue import NONE
from agent_app.intents.normalize import phrase
from agent_app.intents.results import Plan
from agent_app.markdown_text import literal
from agent_app.memory.wording import (
    Scope,
    asks_to_forget,
    is_about_the_household,
    names_in,
    names_own_things,
    question_in,
    statements_in,
)
from agent_app.records import Role
from agent_app.reminders.reminder import for_chat, line
from agent_app.tools.recollection import RECALLED, UNKNOWN
from fleet.base.messages import fold

# In an answer's meta: the next turn is about the household too.
_MISSED = "missed"
_SHORTEST_PART, _MOST_LINES = 4, 3
# From this score of a fleet's intent, a statement may be a complaint.
_COMPLAINT = 0.25


async def missed_at_home(sentence: Sentence, topic: Topic) -> Candidate | None:
    """Muster's own reply to a turn that no reader is sure of; None if others may answer."""
    is_free = sentence.is_short and not (topic.names_fleet or sentence.last_approval)
    if is_free and asks_to_forget(sentence.text):
        return await _offer_to_forget(sentence, topic)
    return await _missed(sentence, topic)


async def chatted(sentence: Sentence, topic: Topic) -> Candidate | None:
    """A friendly reply to a remark that asks for nothing; None if a model should answer it."""
    text = sentence.text
    if topic.names_fleet or sentence.last_approval or not sentence.is_short:
        return None
    mood, after = mood_of(text), await _subject_before(sentence)
    if not mood or asks_to_forget(text) or (topic.has_fleet_words and mood != "musing"):
        return None
    is_for_a_model = sentence.sources.model_answers() and is_talk(
        text, after=after, is_likely=False
    )
    return None if is_for_a_model else _friendly(sentence, mood)


async def kept_from_talk(sentence: Sentence, topic: Topic) -> Candidate | None:
    """Muster's own reply in place of a small model's; None if the turn is evidently talk."""
    turn, text = sentence.turn, sentence.text
    if await _is_talk(sentence, topic):
        return None
    if asked := question_in(text):
        is_unknown = is_personal(text) or asked.scope is Scope.HOUSEHOLD
        if is_unknown and not has("<requests>", text):
            move = Move(text=turn.translate("memory-unknown"))
            return Candidate(Source.STORES, move=move, meta={"intent": UNKNOWN})
    return await _to_a_statement(sentence) or _saying(turn.translate("missed-request"))


async def _is_talk(sentence: Sentence, topic: Topic) -> bool:
    if not sentence.is_short:
        return True
    after = await _subject_before(sentence)
    return is_talk(sentence.text, after=after, is_likely=topic.is_clearly_talk)


async def _to_a_statement(sentence: Sentence) -> Candidate | None:
    text = sentence.text
    if is_about_the_household(text) and (note := await noted(sentence)):
        return note
    is_idle = is_statement(text) and not (question_in(text) or may_be_an_errand(text))
    return _friendly(sentence, "musing") if is_idle else None


def _friendly(sentence: Sentence, mood: str) -> Candidate:
    move = Move(text=sentence.turn.translate("missed-chat", mood=mood))
    return Candidate(Source.HOUSEHOLD, move=move, meta={"intent": "chat", _MISSED: True})


async def _missed(sentence: Sentence, topic: Topic) -> Candidate | None:
    turn, text = sentence.turn, sentence.text
    if topic.is_for_the_fleet or sentence.last_approval or not sentence.is_short:
        return None
    if has_word("clock", text) and not topic.has_fleet_words:
        return _saying(turn.translate("missed-clock"))
    if (asked := question_in(text)) and asked.scope is Scope.GENERAL:
        return None
    before = await _subject_before(sentence)
    is_open = before == "household" or not topic.has_fleet_words
    if is_open and await _asks_to_undo(sentence):
        move = Move(Plan(steps=(sentence.call(UNDO, UNDO, ask=True),)))
        return Candidate(Source.HOUSEHOLD, move=move, meta={_MISSED: True})
    if is_open and (lines := await _named_things(sentence)):
        return _saying("\n- ".join([turn.translate("missed-things"), *lines[:_MOST_LINES]]))
    is_near = is_open and before in {"household", "memory"} and not await _is_talk(sentence, topic)
    is_told = names_in([text]) and not sentence.thread.is_talking
    is_told = is_told or await _touches_a_fact(sentence)
    answer = await noted(sentence) if is_told else None
    answer = answer or (await kept_from_talk(sentence, topic) if is_near else None)
    is_missed = is_open and _asks_about_somebody(text)
    return answer or (_saying(turn.translate("missed-request")) if is_missed else None)


async def _offer_to_forget(sentence: Sentence, topic: Topic) -> Candidate | None:
    """The wording is loose, so the owner confirms which fact is meant."""
    turn = sentence.turn
    if not (facts := await sentence.sources.recollection.facts_near(turn.text, turn.caller)):
        return None if topic.has_fleet_words else _saying(turn.translate("memory-not-forgotten"))
    label = turn.translate("missed-forget", text=facts[0].text)
    choice = Choice(label, sentence.call("forget", "forget", text=f"#{facts[0].id}"))
    move = Move(question=Question.offering([choice]))
    return Candidate(Source.HOUSEHOLD, move=move, meta={_MISSED: True})


async def _touches_a_fact(sentence: Sentence) -> bool:
    text, stores = sentence.text, sentence.sources.recollection
    return names_own_things(text) and bool(await stores.facts_near(text, sentence.turn.caller))


async def noted(sentence: Sentence) -> Candidate | None:
    """The short answer to a plain statement, which stays in the conversation as a remark."""
    if not sentence.is_short or is_question(sentence.text):
        return None
    turn, text, meaning = sentence.turn, sentence.text, await sentence.classified()
    is_told = statements_in(text) and all(each.is_statement for each in await sentence.clauses())
    if not (meaning and is_told and turn.by_operator) or has("<requests>|<inquiries>", text):
        return None
    best, second, *_ = meaning.ranking
    is_other = best.intent.name == NONE and second.score < _COMPLAINT
    is_other = is_other and not (await sentence.words()).is_on_topic(await sentence.tokens())
    if not is_other:
        return None
    label = turn.translate("doubt-choice", intent="remember")
    offer = Question.offering([Choice(label, sentence.call("remember", "remember", text=text))])
    move = Move(text=turn.translate("missed-remark"), question=offer)
    return Candidate(Source.HOUSEHOLD, move=move, meta={"intent": "noted"})


def _saying(text: str) -> Candidate:
    meta = {"intent": CANNOT, _MISSED: True}
    return Candidate(Source.HOUSEHOLD, move=Move(text=text), meta=meta)


@once
async def _subject_before(sentence: Sentence) -> str:
    """The kind of the last answer: "household", "memory", a model's "talk", or "" for others."""
    told = await sentence.sources.told(sentence.turn.conversation)
    last = next((each for each in told if each.role is Role.ASSISTANT), None)
    if last is None or sentence.turn.said_at - last.at > LIFETIME:
        return ""
    keyword = KEYWORDS.get(last.meta.get("tool", ""))
    if sentence.thread.is_talking and "model" in last.meta and not keyword:
        return "talk"
    if last.meta.get("tool") in CLASSIFIED:
        return "household"
    is_memory = keyword == "MEMORY" or last.meta.get("intent") in {RECALLED, UNKNOWN, "noted"}
    return "memory" if is_memory or _MISSED in last.meta else ""


async def _asks_to_undo(sentence: Sentence) -> bool:
    if not has_word("undo", sentence.text) or is_question(sentence.text):
        return False
    return await sentence.sources.dialogue.undoer.is_at_home(sentence.turn.caller)


async def _named_things(sentence: Sentence) -> Sequence[str]:
    """The timers, reminders and items that a turn calls "the chicken", or "der Teig"."""
    turn, stores = sentence.turn, sentence.sources.recollection
    nouns = [fold(hit["noun"]) for hit in pattern(r"<articles> (?P<noun>\w+)").finditer(turn.text)]
    if not (nouns := [each for each in nouns if each[_SHORTEST_PART - 1 :]]):
        return ()

    def is_named(text: str) -> bool:
        return any(word.endswith((*nouns,)) for word in phrase(text))

    now, own = stores.reminders.now(), turn.requester
    reminders = [each for each in await stores.reminders.listing(own) if is_named(each.text)]
    lists = await stores.lists.all() if turn.caller.is_of_the_house else {}
    items = [
        turn.translate("memory-on-list", item=literal(i.text), list=literal(n.title(turn.language)))
        for n, listed in lists.items()
        for i in listed
        if is_named(i.text) and not i.is_done and not is_question(turn.text)
    ]
    return [*(line(for_chat(each), now, turn.language) for each in reminders), *items]


def _asks_about_somebody(text: str) -> bool:
    """Whether a turn names a person, and then asks about them: "for Noah, what size is he"."""
    *before, last = re.split(r"[,.;]\s", text)
    return bool(names_in(before)) and has("^<question_words>.* (?:he|she|er|sie)", last)
