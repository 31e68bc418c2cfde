"""The requests of the two lanes: talk without tools, and action with a list that never changes.

Each lane has a fixed prompt and a history of its own, so its server can keep it cached.
"""

import asyncio
from collections.abc import Sequence
from dataclasses import dataclass
from typing import Any

from babel.dates import format_date

from agent_app.approvals.gate import Gate
from agent_app.conversation.big_model import REPEATS
from agent_app.conversation.dialogue.words import has, without
from agent_app.conversation.household import CONFIRMING
from agent_app.conversation.lane_history import (
    ACTION_LANE,
    Asked,
    Entry,
    Pair,
    action_history,
    as_messages,
    shortened,
    talk_history,
)
from agent_app.conversation.talk import TALK_PREFIX, Talk
from agent_app.conversation.turns import Turn
from agent_app.intents.matcher import Matcher
from agent_app.intents.meaning.catalogue import TALK
from agent_app.intents.normalize import phrase
from agent_app.memory.conversation import ConversationLog
from agent_app.memory.facts import Memory
from agent_app.records import Message, Recalled, Role
from agent_app.tools.manual.search import concepts, manual
from fleet.base.plain_text import one_line
from fleet.home.settings import Settings
from standalone.base.errors import MusterError

_RECENT_MESSAGES = 400
_LONGEST_NOTE, _LONGEST_QUOTE = 1_000, 150
_COMMON_SHARE = 0.2
_RELATIVE_CLAUSE = r"<indefinite>( \w+){1,2} that(?= \w)"

Messages = list[dict[str, Any]]


@dataclass(frozen=True)
class Action:
    """The decision to ask a tool-calling model in its action lane, with notes on the fleet."""

    standing: Sequence[str]


@dataclass(frozen=True)
class Lanes:
    """Makes the messages that follow a lane's system prompt, and keeps their notes in the turn."""

    log: ConversationLog
    memory: Memory
    gate: Gate
    matcher: Matcher
    settings: Settings

    async def unfinished(self, turn: Turn) -> Messages:
        """The whole start of the talk lane's request for a text that is still being typed."""
        history = talk_history(_pairs(await self._recent(turn)), turn.said_at)
        asked = Asked(turn.text, [self._today(turn)])
        return [*TALK_PREFIX, *as_messages(history, asked)]

    async def talk(self, turn: Turn, talk: Talk, memories: Sequence[Recalled]) -> Messages:
        earlier = _pairs(await self._recent(turn))
        history = talk_history(earlier, turn.said_at)
        notes = [turn.translate("talk-memory", text=m.text) for m in memories if m.kind == "fact"]
        if earlier and not earlier[-1].is_talk and _may_refer_to(earlier[-1], turn.text, talk):
            notes.append(_before(turn, earlier[-1], _LONGEST_NOTE))
        notes += await self._from_manual(turn, talk)
        if self._has_other_language(turn, history, memories):
            notes.append(turn.translate("talk-language"))
        if talk.is_final and not talk.from_manual:
            notes.append(turn.translate("talk-final"))
        notes = [one_line(each, _LONGEST_NOTE) for each in notes]
        turn.meta["intent"], turn.may_hand_over = TALK, not talk.is_final
        turn.tainted |= any(each.answer.meta.get("untrusted") for each in earlier[-1:])
        return [*TALK_PREFIX[1:], *as_messages(history, self._asked(turn, turn.text, (), notes))]

    async def action(
        self, turn: Turn, action: Action, notes: Sequence[str], text: str = ""
    ) -> Messages:
        """`text` stands in for the turn's sentence."""
        recent = await self._recent(turn)
        earlier, news = _pairs(recent), []
        if earlier and not earlier[-1].is_action:
            news.append(_before(turn, earlier[-1], _LONGEST_QUOTE))
        answered = earlier[-1].answer.id if earlier else 0
        told = [each for each in recent if each.role is Role.NOTICE and each.id > answered]
        news += [f"You then reported: {shortened(m.text, _LONGEST_QUOTE)}" for m in told[-1:]]
        turn.meta["lane"] = ACTION_LANE
        news = [one_line(each, _LONGEST_NOTE) for each in news]
        asked = self._asked(turn, text or turn.text, action.standing, [*news, *notes])
        return as_messages(action_history(earlier, turn.said_at), asked)

    async def _recent(self, turn: Turn) -> Sequence[Message]:
        """The latest messages, without the answers made from a memory that is now forgotten.

        A model would copy an earlier answer to a repeated question, so those are left out too.
        """
        recent = await self.log.messages(turn.conversation, limit=_RECENT_MESSAGES)
        newest = {m.meta[REPEATS]: m.turn for m in recent if REPEATS in m.meta}
        newest |= {turn.meta[REPEATS]: turn.id} if REPEATS in turn.meta else {}
        recent = [
            each
            for each in recent
            if each.role is not Role.ASSISTANT
            or newest.get(_asked_in(each), each.turn) == each.turn
        ]
        gone = set()
        for number in {number for each in recent for number in _recalled(each)}:
            try:
                await self.memory.get(number)
            except MusterError:
                gone.add(number)
        return [each for each in recent if gone.isdisjoint(_recalled(each))]

    def _asked(self, turn: Turn, text: str, standing: Sequence[str], notes: Sequence[str]) -> Asked:
        standing = [self._today(turn), *standing]
        turn.meta |= {"standing": standing, "notes": [*notes]}
        return Asked(text, standing, notes)

    def _today(self, turn: Turn) -> str:
        today = turn.said_at.astimezone(self.settings.zone)
        return f"Today is {format_date(today, 'EEEE, d MMMM y', locale='en')}."

    def _has_other_language(
        self, turn: Turn, history: Sequence[Entry], memories: Sequence[Recalled]
    ) -> bool:
        """Whether its last sentence, or a memory, may lead the model into another language."""
        answers = (each.answer for each in reversed(history) if each.answer.count(" ") > 1)
        last = next(answers, TALK_PREFIX[-1]["content"])
        is_mixed = any(self.matcher.language_of(each.text) != turn.language for each in memories)
        is_mixed |= not self._is_in_language(last, turn)
        return is_mixed and self._is_in_language(turn.text, turn)

    def _is_in_language(self, text: str, turn: Turn) -> bool:
        """Whether a text is evidently in the turn's language, which is only a guess for French."""
        words = phrase(text[:_LONGEST_NOTE])
        common = self.matcher.language(turn.language).common_words
        is_common = sum(word in common for word in words) > _COMMON_SHARE * len(words)
        return is_common and self.matcher.language_of(text) == turn.language

    async def _from_manual(self, turn: Turn, talk: Talk) -> list[str]:
        """What the manual says about the programs that a turn names, and about its question."""
        texts = await asyncio.to_thread(lambda: manual().programs_in(turn.text))
        if not talk.from_manual:
            return texts
        found = await self.gate.call("search_manual", {"question": turn.text}, turn.caller)
        if not (texts := texts + [each["text"] for each in found.data["passages"]]):
            return []
        turn.meta |= {"link": found.link, "details": found.whole}
        return [turn.translate("talk-manual", text=" ".join(dict.fromkeys(texts)))]


def _recalled(message: Message) -> list[int]:
    return [each["id"] for each in message.meta.get("recalled", ())]


def _asked_in(answer: Message) -> str:
    return answer.meta.get(REPEATS, answer.turn)


def _pairs(recent: Sequence[Message]) -> list[Pair]:
    """The answered turns, oldest first."""
    asked = {each.turn: each for each in recent if each.role is Role.USER}
    answers = [m for m in recent if m.role is Role.ASSISTANT and m.text and _asked_in(m) in asked]
    answers.sort(key=lambda m: asked.get(m.turn, m).id)  # a command may have overtaken a turn
    return [Pair(asked[_asked_in(each)], each) for each in answers]


def _before(turn: Turn, last: Pair, most: int) -> str:
    question, answer = shortened(last.question.text, most // 2), shortened(last.said, most)
    return turn.translate("talk-before", question=question, answer=answer)


def _may_refer_to(last: Pair, text: str, talk: Talk) -> bool:
    """The last command and its answer take seconds to read, so they need evidence."""
    if last.answer.meta.get("tool") in CONFIRMING or last.keyword in {"TIMER", "LIST"}:
        return False  # the history has the request, and a model would misquote a plan or a list
    is_short = len(concepts(text[:_LONGEST_NOTE])) <= 1 and not last.keyword
    is_unclear = is_short or (talk.is_final and not talk.from_manual)
    has_pronoun = has("<things>|<plural_things>", without(_RELATIVE_CLAUSE, text))
    return (is_unclear and not talk.stands_alone) or has_pronoun
