"""Answers a question about the household from what is stored, so that no model invents it."""

import re
from collections.abc import Sequence
from dataclasses import dataclass
from typing import NamedTuple

from agent_app.lists.store import Lists
from agent_app.markdown_text import literal
from agent_app.memory import follow_ups, quotes
from agent_app.memory.corrections import rivals
from agent_app.memory.facts import Memory
from agent_app.memory.quotes import Quote
from agent_app.memory.relevance import Question
from agent_app.memory.remarks import LastTurn, Remark
from agent_app.memory.rows import Remembered
from agent_app.memory.wording import (
    Asked,
    Scope,
    asks_for_a_detail,
    asks_when_last,
    completed,
    names_in,
    names_own_things,
    other_name,
    question_in,
    refers_back,
    statements_in,
    subject_in,
    with_subject,
    without_kinds,
)
from agent_app.records import Caller, Recalled
from agent_app.reminders.book import Reminders
from agent_app.reminders.reminder import for_chat, line
from agent_app.tools.memory import is_news, quoted_facts
from fleet.base.messages import translate
from fleet.home.keys import KeyRole

_NEAREST_FACTS = 20
RECALLED, UNKNOWN = "recall", "unknown"
_REMEMBER, _AMEND, _FORGET = "remember", "amend_memory", "forget"
_MEMORY_TURNS = frozenset({RECALLED, UNKNOWN, _REMEMBER, _AMEND, "recall_topic"})
# So many turns back, a pronoun finds its person.
_REACH = 3


class Answer(NamedTuple):
    """An answer from the stores. The `intent` is UNKNOWN if the text quotes nothing.

    If it `is_call`, the intent is a memory tool, which is to be called with the text.
    """

    text: str
    intent: str
    is_call: bool = False


@dataclass(frozen=True)
class Recollection:
    """Reads the facts, remarks, reminders and lists that the caller may read."""

    memory: Memory
    reminders: Reminders
    lists: Lists

    async def answer(self, text: str, caller: Caller) -> Answer | None:
        """The stored words, or "I don't know"; None if a model may answer."""
        last = await self.memory.remarks.last_turn(caller)
        said, text = (
            text,
            completed(text, last.said, was_recalled=last.intent in {RECALLED, UNKNOWN}),
        )
        if (asked := question_in(text)) is None:
            return (
                await self._change(said, last, caller) if caller.role is KeyRole.OPERATOR else None
            )
        if asked.scope is Scope.GENERAL:
            return None
        is_follow_up = last.intent in _MEMORY_TURNS and refers_back(said)
        subject = await self._subject(caller) if is_follow_up else ""
        text = with_subject(text, subject)
        told = await self._told(text, caller)
        stored = [*told, *await self._planned(caller)]
        names = names_in([text, *(each.text for each in stored)])
        names |= other_name(said) if text != said else set()
        asked = question_in(text, names) or asked
        if is_follow_up:
            asked = asked._replace(text=said, scope=Scope.HOUSEHOLD)
            # Another person's number is not hers.
            is_hers = Question(subject).names
            stored = [q for q in stored if last.shows(q.text) or is_hers(q.text)]
        answers, related = _sifted(asked, stored)
        if asks_when_last(text):  # a reminder is about the future
            answers, related = ([q for q in each if q in told] for each in (answers, related))
        if answers:
            return Answer(quotes.recalled(answers, caller.language), RECALLED)
        if asked.scope is not Scope.HOUSEHOLD:
            facts = await self.facts_near(text, caller) if names_own_things(text) else []
            if not (related := [quotes.of_fact(each.text, caller.language) for each in facts]):
                return None
        return Answer(quotes.unknown(related, caller.language), RECALLED if related else UNKNOWN)

    async def told_of(self, text: str, caller: Caller) -> str:
        """The facts and remarks that answer a question; "" if none does."""
        if (asked := question_in(text)) is None:
            return ""
        answers, _ = _sifted(asked, await self._told(text, caller))
        return quotes.recalled(answers, caller.language) if answers else ""

    async def follow_up(self, text: str, caller: Caller) -> Answer | None:
        """The call for a statement that clearly corrects, withdraws or supplies the last answer."""
        last = await self.memory.remarks.last_turn(caller)
        if (
            caller.role is not KeyRole.OPERATOR
            or last.intent not in _MEMORY_TURNS
            or question_in(text)
        ):
            return None
        answer = _about_the_shown(
            text, last, await quoted_facts(self.memory, last), caller.language
        )
        return answer if answer and answer.is_call else None

    async def facts_near(self, text: str, caller: Caller) -> list[Recalled]:
        """The facts that share telling words with a text, those with the most first."""
        if caller.role is not KeyRole.OPERATOR:
            return []
        question = Question(text)
        near = await self.memory.search(text, limit=_NEAREST_FACTS, kinds=["fact"])
        facts = [each for each in near if question.may_be_helped_by(each.text)]
        return sorted(facts, key=lambda each: -sum(question.shared(each.text).values()))

    async def _subject(self, caller: Caller) -> str:
        """The person that the last turns about memories were about; "" if there is none."""
        for skip in range(_REACH):
            turn = await self.memory.remarks.last_turn(caller, skip=skip)
            if turn.intent not in _MEMORY_TURNS:
                break
            answer = "" if turn.found_no_answer else turn.answer
            if subject := subject_in(turn.said) or subject_in(answer):
                return subject
            if not refers_back(turn.said):
                break
        return ""

    async def _change(self, text: str, last: LastTurn, caller: Caller) -> Answer | None:
        """What a statement adds to the facts, corrects or withdraws."""
        if last.intent in _MEMORY_TURNS:
            shown = await quoted_facts(self.memory, last)
            if answer := _about_the_shown(text, last, shown, caller.language):
                return answer
        is_changed = follow_ups.tells_a_change(text) and statements_in(text)
        if is_changed and await is_news(self.memory, text):
            return Answer(text, _AMEND, is_call=True)
        fact = follow_ups.added_fact(text) if last.intent in {_REMEMBER, _AMEND} else None
        fact = fact or follow_ups.fact_by_the_way(text)
        return Answer(fact, _REMEMBER, is_call=True) if fact else None

    async def _told(self, text: str, caller: Caller) -> list[Quote]:
        """The nearest facts, and the caller's own remarks."""
        language, zone, facts = caller.language, self.reminders.now().tzinfo, []
        if caller.role is KeyRole.OPERATOR:
            facts = await self.memory.search(text, limit=_NEAREST_FACTS)
        remarks = await self.memory.remarks.near(text, caller)
        remarks = [r for r in remarks if not any(_outdates(each, r) for each in facts)]
        return [
            *(quotes.of_fact(each.text, language) for each in facts),
            *(quotes.of_remark(each, zone, language) for each in remarks),
        ]

    async def _planned(self, caller: Caller) -> list[Quote]:
        """The reminders, and each item of the lists."""
        language, now = caller.language, self.reminders.now()
        reminders = await self.reminders.listing(caller.requester)
        found = [Quote(each.text, line(for_chat(each), now, language)) for each in reminders]
        if caller.is_of_the_house:
            for name, items in (await self.lists.all()).items():
                title = name.title(language)
                for item in items:
                    values = {"item": literal(item.text), "list": literal(title)}
                    key = "memory-ticked-off" if item.is_done else "memory-on-list"
                    found.append(Quote(f"{item.text} {title}", translate(key, language, **values)))
        return found


def _about_the_shown(
    text: str, last: LastTurn, shown: Sequence[Remembered], language: str
) -> Answer | None:
    """What a statement does to the facts that the last answer has `shown`, or lacked. Pure."""
    if (reason := follow_ups.reason_to_forget(text)) is not None:
        meant = [each for each in shown if follow_ups.is_about(reason, each.text)]
        if len(meant) == 1:
            return Answer(f"#{meant[0].id}", _FORGET, is_call=True)
        return Answer(translate("memory-not-forgotten", language), _FORGET)
    if not follow_ups.tells_a_change(text):
        is_answer = last.found_no_answer and follow_ups.is_bare_answer(text)
        return Answer(text, _REMEMBER, is_call=True) if is_answer else None
    changes = (follow_ups.updated, follow_ups.superseded)
    if any(change(each.text, text) for each in shown for change in changes):
        return Answer(text, _AMEND, is_call=True)
    refusal = Answer(translate("memory-not-amended", language), _AMEND)
    return refusal if follow_ups.leans_back(text) else None


def _outdates(fact: Recalled, remark: Remark) -> bool:
    return fact.at > remark.at and rivals(fact.text, remark.text)


def _sifted(asked: Asked, stored: Sequence[Quote]) -> tuple[list[Quote], list[Quote]]:
    """What answers a question, and what only shares a word with it. Pure.

    Both are about the people that it names: Leo's shoe size is not Mia's.
    """
    question = Question(without_kinds(follow_ups.without_now(asked.text)))
    if asked.scope is Scope.OPEN:  # a passing remark must not stand in for the world's knowledge
        return [q for q in stored if not q.is_remark and question.is_covered_by(q.text)], []
    people = [*map(Question, asked.people)]
    about = [q for q in stored if not people or any(each.names(q.text) for each in people)]
    answers = [
        each
        for each in about
        if question.is_answered_by(each.text, 0) or question.is_met_by(each.text)
    ]
    if asks_for_a_detail(asked.text):  # who she is says nothing of her birthday
        words = (word for word in asked.text.split() if word not in asked.people)
        detail = Question(" ".join(words))
        answers = [each for each in answers if detail.touches(each.text) or not people]
        return answers, [each for each in about if detail.is_mentioned_in(each.text)]
    # A name alone does not make the reason for an old command worth quoting.
    others = Question(" ".join(w for w in re.findall(r"\w+", asked.text) if w not in asked.people))
    about = [each for each in about if not each.is_reason or others.touches(each.text)]
    return answers, [each for each in about if people or question.is_mentioned_in(each.text)]
