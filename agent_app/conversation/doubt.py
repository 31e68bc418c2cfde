"""The one answer to every turn that nothing is sure of."""

import asyncio
import re
from collections.abc import Awaitable, Callable
from dataclasses import dataclass

from agent_app.conversation.calls import Calls, call_of, command_of, query_of, quoted
from agent_app.conversation.choices import (
    nearest_requests,
    specific_label,
)
from agent_app.conversation.commands import Understood
from agent_app.conversation.dialogue.words import has
from agent_app.conversation.small_model import SmallModels
from agent_app.conversation.thread import Choice
from agent_app.conversation.turns import Turn
from agent_app.intents.meaning.binding import Binding
from agent_app.intents.meaning.interpreter import Interpretation, Verdict
from agent_app.intents.meaning.sentence import Kind, Site, values
from agent_app.tools.manual.search import manual
from agent_app.tools.query.question import read_question
from fleet.messages import translate, word_pattern
from fleet.selection import ALL

_OPEN = frozenset({Verdict.UNSURE, Verdict.UNKNOWN})
_ERROR_MESSAGE = re.compile(rf"\b{word_pattern('meaning-error-words')}\b", re.IGNORECASE)


@dataclass(frozen=True)
class Doubt:
    calls: Calls
    site: Callable[[], Awaitable[Site]]
    small_models: SmallModels

    async def answer(
        self, turn: Turn, understood: Understood, meaning: Interpretation | None
    ) -> str | None:
        reply, site = await self._take_back(turn, understood), await self.site()
        if not reply and meaning is not None:
            if await self._is_lookup(turn, meaning, site):
                reply = await self.calls.run(turn, understood, query_of(turn, turn.text, site))
            reply = reply or await self._ask(turn, meaning, site)
        reply = reply or await self._explain_error(turn, understood)
        reply = reply or await self._not_understood(turn, meaning)
        if not reply or (meaning is not None and meaning.verdict is Verdict.NO_REQUEST):
            self.calls.commands.thread(turn.conversation).change_topic()
        return reply

    async def _example(self, reading: Binding) -> tuple[str, str] | None:
        # An unknown word may narrow "all", so keep asking.
        if reading.unknown and reading.slots.get("machine") == ALL:
            return None
        if self.calls.gate.redact.holds_secret(reading.slots["text"]):
            return None
        return (await self.calls.model.interpreter()).masked(reading.tokens), reading.intent.name

    async def _take_back(self, turn: Turn, understood: Understood) -> str | None:
        """Withdraw the last request after a correction that is not understood, and ask."""
        approval = self.calls.last_approval(turn, understood)
        objects = has("^(?:<interjections>\\W+)*<objections>|<replacing>", turn.text)
        objects &= not has("^<question_words>", turn.text)
        if approval is None or not objects:
            return None
        withdrawn = await self.calls.commands.withdraw(turn, approval)
        return f"{withdrawn}\n{translate('dialogue-instead', turn.language)}"

    async def _not_understood(self, turn: Turn, meaning: Interpretation | None) -> str | None:
        """Say so in one line with the nearest requests; None if a model is to answer."""
        nearest = []
        if meaning is not None:
            words, machines = await self.calls.model.interpreter(), (await self.site()).machines
            nearest = nearest_requests(turn, meaning, self.calls.matcher, words, machines)
        return self.small_models.answer(turn, is_classified=meaning is not None, nearest=nearest)

    async def _is_lookup(self, turn: Turn, meaning: Interpretation, site: Site) -> bool:
        """Whether an unclear turn asks for a named machine's data, and for nothing likelier."""
        words = await self.calls.model.interpreter()
        tokens = words.tokens(turn.text, site)
        asked = read_question(turn.text, site.machines, site.groups).arguments or {}
        is_likeliest = all(each.intent.name == "query" for each in meaning.options[:1])
        is_plain = not (words.names_a_change(tokens) or values(tokens, Kind.SOFTWARE, Kind.JOB))
        is_asking = "?" in turn.text or has("^<question_words>|<inquiries>", turn.text)
        is_specific = asked.keys() >= {"machine", "attributes"} and not has("<why>", turn.text)
        return meaning.verdict in _OPEN and is_likeliest and is_plain and is_asking and is_specific

    async def _explain_error(self, turn: Turn, understood: Understood) -> str | None:
        """Return the manual passage that explains a pasted error message, if any."""
        if not _ERROR_MESSAGE.search(turn.text) or not await _is_in_manual(turn.text):
            return None
        match = call_of(turn, "manual", "search_manual", {"question": turn.text})
        return await self.calls.run(turn, understood, match)

    async def _ask(self, turn: Turn, meaning: Interpretation, site: Site) -> str | None:
        """Offer candidate commands, or explain why none ran. None leaves the turn unanswered."""
        verdict = meaning.verdict
        if verdict is Verdict.PARTIAL:
            return translate("meaning-partial", turn.language, words=quoted(turn, meaning.ignored))
        choices = [
            Choice(label, match, await self._example(each) if verdict is Verdict.UNSURE else None)
            for each in meaning.options
            if (match := command_of(turn, each, site))
            and (label := await specific_label(each, match, site))
        ]
        if verdict is Verdict.NO_REQUEST:
            return self.calls.offer(turn, "meaning-no-request", choices)
        if verdict is Verdict.SEVERAL:
            return self.calls.offer(turn, "meaning-several", choices)
        reply = self.calls.offer(turn, "meaning-choose", choices) if choices else None
        words = sorted(
            {w for each in meaning.options if each.intent.is_change for w in each.unknown}
        )
        if reply and words:
            unknown = translate("dialogue-unknown-words", turn.language, words=quoted(turn, words))
            reply = f"{unknown} {reply}"
        return reply


async def _is_in_manual(text: str) -> bool:
    return bool(await asyncio.to_thread(lambda: manual().search(text, limit=1)))
