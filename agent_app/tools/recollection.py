"""Answers a question about the household from what is stored, so that no model invents it."""

from collections.abc import Sequence
from dataclasses import dataclass
from typing import NamedTuple

from agent_app.lists.store import Lists
from agent_app.markdown_text import literal
from agent_app.memory import quotes
from agent_app.memory.facts import Memory
from agent_app.memory.quotes import Quote
from agent_app.memory.relevance import Question
from agent_app.memory.wording import Asked, Scope, completed, names_in, question_in
from agent_app.records import Caller
from agent_app.reminders.book import Reminders, owner_of
from agent_app.reminders.reminder import for_chat, line
from fleet.base.messages import translate
from fleet.home.keys import KeyRole

_NEAREST_FACTS = 20
RECALLED, UNKNOWN = "recall", "unknown"


class Answer(NamedTuple):
    """The `intent` is UNKNOWN if the text quotes nothing."""

    text: str
    intent: str


@dataclass(frozen=True)
class Recollection:
    """Reads the facts, remarks, reminders and lists that the caller may read."""

    memory: Memory
    reminders: Reminders
    lists: Lists

    async def answer(self, text: str, caller: Caller) -> Answer | None:
        """The stored words, or "I don't know"; None if a model may answer."""
        last = await self.memory.remarks.last_turn(caller)
        text = completed(text, last.said, was_recalled=last.intent in {RECALLED, UNKNOWN})
        asked = question_in(text)
        if asked is None or asked.scope is Scope.GENERAL:
            return None
        stored = [*await self._told(asked.text, caller), *await self._planned(caller)]
        asked = question_in(text, names_in(each.text for each in stored)) or asked
        answers, related = _sifted(asked, stored)
        if answers:
            return Answer(quotes.recalled(answers, caller.language), RECALLED)
        if asked.scope is not Scope.HOUSEHOLD:
            return None
        return Answer(quotes.unknown(related, caller.language), RECALLED if related else UNKNOWN)

    async def _told(self, text: str, caller: Caller) -> list[Quote]:
        """The nearest facts, and the caller's own remarks."""
        language, zone, facts = caller.language, self.reminders.now().tzinfo, []
        if caller.role is KeyRole.OPERATOR:
            facts = await self.memory.search(text, limit=_NEAREST_FACTS)
        remarks = await self.memory.remarks.near(text, caller)
        return [
            *(quotes.of_fact(each.text, language) for each in facts),
            *(quotes.of_remark(each, zone, language) for each in remarks),
        ]

    async def _planned(self, caller: Caller) -> list[Quote]:
        """The reminders, and each item of the lists."""
        language, now = caller.language, self.reminders.now()
        reminders = await self.reminders.listing(owner_of(caller.role, caller.requester))
        found = [Quote(each.text, line(for_chat(each), now, language)) for each in reminders]
        if caller.role is KeyRole.OPERATOR or caller.room:
            for name, items in (await self.lists.all()).items():
                title = name.title(language)
                for item in items:
                    values = {"item": literal(item.text), "list": literal(title)}
                    key = "memory-ticked-off" if item.is_done else "memory-on-list"
                    found.append(Quote(f"{item.text} {title}", translate(key, language, **values)))
        return found


def _sifted(asked: Asked, stored: Sequence[Quote]) -> tuple[list[Quote], list[Quote]]:
    """What answers a question, and what only shares a word with it. Pure.

    Both are about the people that it names: Leo's shoe size is not Mia's.
    """
    question = Question(asked.text)
    if asked.scope is Scope.OPEN:  # a passing remark must not stand in for the world's knowledge
        return [q for q in stored if not q.is_remark and question.is_covered_by(q.text)], []
    people = [*map(Question, asked.people)]
    about = [q for q in stored if not people or any(each.names(q.text) for each in people)]
    answers = [each for each in about if question.is_answered_by(each.text, 0)]
    return answers, [each for each in about if people or question.is_mentioned_in(each.text)]
