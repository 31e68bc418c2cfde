"""Who answers a turn: an exact match, a strong model, sure rules, a small model, or the owner."""

import asyncio
from collections.abc import Awaitable, Callable
from dataclasses import replace

from agent_app.approvals.gate import Gate
from agent_app.conversation.briefing import Briefer, Briefing
from agent_app.conversation.calls import Calls
from agent_app.conversation.choices import CANNOT, buttons, call_of, picked
from agent_app.conversation.commands import Commands, Understood
from agent_app.conversation.dialogue.planner import Dialogue
from agent_app.conversation.doubt import Doubt
from agent_app.conversation.meaning_model import MeaningModel
from agent_app.conversation.planner import Planner
from agent_app.conversation.rules import Rules
from agent_app.conversation.thread import Choice, Exchange, Offer
from agent_app.conversation.turns import Turn
from agent_app.conversation.unanswered import model_note
from agent_app.errors import translated
from agent_app.events import Hub
from agent_app.intents.matcher import LONGEST_TEXT, Matcher
from agent_app.intents.meaning.interpreter import Interpretation
from agent_app.intents.meaning.sentence import Site
from agent_app.intents.results import Match, Plan
from agent_app.memory.facts import Memory
from agent_app.routing.choose import split_mark
from agent_app.routing.router import Router
from fleet.messages import translate

# A model that answers this soon needs no choices meanwhile.
_QUICK_SECONDS = 1.0


class Understanding:
    """Interprets turns on the agent's loop; commands pass `Commands` and the approval gate."""

    def __init__(
        self,
        commands: Commands,
        matcher: Matcher,
        model: MeaningModel,
        memory: Memory,
        gate: Gate,
        router: Router,
        site: Callable[[], Awaitable[Site]],
        briefer: Briefer,
        dialogue: Dialogue,
        hub: Hub | None = None,
    ) -> None:
        self.commands = commands
        self.model = model
        self.calls = Calls(commands, matcher, model, gate, site)
        self._rules = Rules(self.calls, memory, dialogue)
        self._doubt = Doubt(self.calls, memory, briefer.api.status)
        self._router = router
        self._briefer = briefer
        self.planner = Planner(router)
        self._hub = hub
        self._early: dict[str, tuple[Turn, Offer]] = {}

    async def answer(self, turn: Turn, understood: Understood) -> str | Briefing:
        """Return the reply, or a briefing for the language model. Raises a tool's MusterError."""
        before, offer = self._early.pop(turn.conversation, (turn, None))
        if before.meta.get("interrupted"):
            self.commands.thread(turn.conversation).offer = offer
        if reply := await self.calls.answer_to_offer(turn, understood):
            return self._with_note(turn, reply)
        experts, speed = (
            self._router.experts_within(turn.reach),
            self._router.agent_speed(turn.reach),
        )
        if split_mark(turn.text, self._router.roster.experts())[0]:
            return await self._brief(turn, None)
        if speed == "quick" and not await self._rules.is_exact(turn, understood):
            meaning = await self.model.interpret(turn.text[:LONGEST_TEXT], await self.calls.site())
            return await self._brief(turn, meaning)
        meaning = await self._rules.answer(turn, understood)
        if isinstance(meaning, str):
            return meaning
        if speed == "slow":
            await self._ask_meanwhile(turn, understood, meaning)
        # Without the classifier, a small model calls tools too.
        able = [each.expert for each in experts if each.usable] or [each.expert for each in experts]
        if any(each.calls_tools if meaning else each.tools for each in able):
            return await self._brief(turn, meaning)
        return await self._guess(turn, understood, meaning)

    async def _guess(
        self, turn: Turn, understood: Understood, meaning: Interpretation | None
    ) -> str:
        """Ask a small model, if there is one, and else the owner."""
        # An unclear turn after a request may object to it, which only the owner can settle.
        if not self.planner.experts(turn.reach) or self.calls.last_approval(turn, understood):
            return await self._ask(turn, understood, meaning)
        thinking = asyncio.create_task(self.planner.read(await self._doubt.guess(turn, meaning)))
        try:
            if not (await asyncio.wait([thinking], timeout=_QUICK_SECONDS))[0]:
                await self._ask_meanwhile(turn, understood, meaning)
            found = await thinking
        finally:
            thinking.cancel()
        if isinstance(found, Choice):
            return await self._ask(turn, understood, meaning, found)
        if isinstance(found, Match) and not await self._rules.is_asked(turn, understood, found):
            turn.guess, found = found, None
        if isinstance(found, Match):
            found = await self.calls.carry_out(turn, understood, Plan.of(found))
        return found or await self._ask(turn, understood, meaning)

    async def without_model(self, turn: Turn, understood: Understood) -> str:
        """Answer a turn at which the strong model has failed."""
        found = await self._rules.answer(turn, understood)
        return found if isinstance(found, str) else await self._ask(turn, understood, found)

    async def _ask(
        self, turn: Turn, understood: Understood, meaning: Interpretation | None, *first: Choice
    ) -> str:
        """Let the owner choose. With nothing to show, say what Muster cannot do."""
        if withdrawn := await self._rules.take_back(turn, understood):
            understood = Understood(())
        text, choices = await self._doubt.answer(turn, understood, meaning, *first)
        if choices:
            self.calls.offer(turn, choices)
        if withdrawn:
            question = text if choices else translate("dialogue-instead", turn.language)
            return f"{withdrawn}\n{question}"
        # A pronoun must not reach past a turn that was not understood, unless a request waits.
        if not self.calls.last_approval(turn, understood):
            (thread := self.commands.thread(turn.conversation)).change_topic()
            thread.exchanges[-1:] = [Exchange("", [], text=turn.text[:LONGEST_TEXT])]
        intent = "idle" if understood.found and understood.found.intent in {"yes", "no"} else CANNOT
        text = text or await self.calls.run(turn, understood, call_of(turn, intent, None, {}))
        return self._with_note(turn, text or "")

    def _with_note(self, turn: Turn, reply: str) -> str:
        """Add to "I cannot" why no model helped."""
        note = model_note(
            self._router.experts_within(turn.reach), self._router.local, turn.language
        )
        if refusal := self._router.refusal(turn.reach):
            note = str(translated(refusal, turn.language))
        return f"{reply}\n\n{note}" if note and turn.meta.get("intent") == CANNOT else reply

    async def _ask_meanwhile(
        self, turn: Turn, understood: Understood, meaning: Interpretation | None
    ) -> None:
        """Show the choices while a model thinks. Picking one interrupts it."""
        # No model reads this text, so it taints only a copy of the turn.
        text, choices = await self._doubt.answer(replace(turn, meta={}), understood, meaning)
        if text and self._hub:
            shown = {"turn": turn.id, "text": text, "choices": buttons(choices)}
            self._hub.publish("choices", turn.conversation, **shown)
        if choices:
            language = self.calls.matcher.language(turn.language)
            turn.is_answered_by = lambda said: picked(said, choices, language) is not None
            self._early[turn.conversation] = (turn, Offer(tuple(choices)))

    async def _brief(self, turn: Turn, meaning: Interpretation | None) -> Briefing:
        thread = self.commands.thread(turn.conversation)
        thread.asked = None
        thread.change_topic()
        return await self._briefer.brief(turn, meaning)
