"""Who answers a turn: an exact match, a strong model, sure rules, a small model, or the owner."""

from collections.abc import Awaitable, Callable

from agent_app.approvals.gate import Gate
from agent_app.conversation.briefing import Briefer, Briefing
from agent_app.conversation.calls import Calls
from agent_app.conversation.commands import Commands, Understood
from agent_app.conversation.dialogue.planner import Dialogue
from agent_app.conversation.doubt import Doubt
from agent_app.conversation.meaning_model import MeaningModel
from agent_app.conversation.planner import Planner
from agent_app.conversation.rules import Rules
from agent_app.conversation.small_model import SmallModels
from agent_app.conversation.thread import Choice
from agent_app.conversation.turns import Turn
from agent_app.intents.matcher import Matcher
from agent_app.intents.meaning.interpreter import Interpretation
from agent_app.intents.meaning.sentence import Site
from agent_app.intents.results import Match, Plan
from agent_app.memory.facts import Memory
from agent_app.routing.choose import split_mark
from agent_app.routing.router import Router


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
        dialogue: Dialogue | None = None,
    ) -> None:
        self.commands = commands
        self.model = model
        self.calls = Calls(commands, matcher, model, gate)
        self._rules = Rules(self.calls, memory, site, dialogue)
        self._doubt = Doubt(self.calls, site, SmallModels(router))
        self._router = router
        self._site = site
        self._briefer = briefer
        self.planner = Planner(router, model, briefer.status)

    async def answer(self, turn: Turn, understood: Understood) -> str | Briefing:
        """Return the reply, or a briefing for the language model. Raises a tool's MusterError."""
        if reply := await self.calls.answer_to_offer(turn, understood):
            return reply
        if split_mark(turn.text, [status.expert for status in self._router.experts()])[0]:
            return await self._brief(turn, None)
        if self._is_strong_model_first() and not await self._rules.is_exact(turn, understood):
            return await self._brief(
                turn, await self.model.interpret(turn.text, await self._site())
            )
        meaning = await self._rules.answer(turn, understood)
        if isinstance(meaning, str):
            return meaning
        if self._has_strong_model():
            return await self._brief(turn, meaning)
        thread = self.commands.thread(turn.conversation)
        reply = await self.planner.read(turn, meaning, thread, await self._site())
        if isinstance(reply, Choice):
            reply = self.calls.offer(turn, "meaning-choose", [reply])
        elif isinstance(reply, Match) and reply.intent == "cannot":
            turn.meta["intent"], reply = reply.intent, None
        elif isinstance(reply, Match):
            reply = await self.calls.carry_out(
                turn, understood, Plan(steps=(reply,), is_inferred=True)
            )
        reply = reply or await self._doubt.answer(turn, understood, meaning)
        return reply or await self._brief(turn, meaning)

    def _has_strong_model(self) -> bool:
        return any(each.usable and each.expert.calls_tools for each in self._router.experts())

    def _is_strong_model_first(self) -> bool:
        """Whether a strong model is fast enough to come before the rules' sure readings."""
        return False

    async def _brief(self, turn: Turn, meaning: Interpretation | None) -> Briefing:
        thread = self.commands.thread(turn.conversation)
        thread.asked = None
        thread.change_topic()
        return await self._briefer.brief(turn, meaning)
