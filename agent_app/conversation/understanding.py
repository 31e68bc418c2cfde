"""The one way through a turn: read, decide, check, act."""

import asyncio
from collections.abc import Awaitable, Callable
from dataclasses import asdict, dataclass, field, replace

from agent_app.approvals.gate import Gate
from agent_app.conversation.big_model import REPEATS
from agent_app.conversation.briefing import Briefer, Briefing
from agent_app.conversation.calls import Calls, is_incomplete
from agent_app.conversation.checks import checked
from agent_app.conversation.commands import Commands, Understood
from agent_app.conversation.decision import (
    UNSURE,
    Candidate,
    Circumstances,
    Route,
    Source,
    Topic,
    decide,
    needs_topic,
)
from agent_app.conversation.dialogue.choices import CANNOT, buttons, call_of, menu, picked
from agent_app.conversation.dialogue.planner import Dialogue
from agent_app.conversation.dialogue.thread import Choice, Exchange, Offer
from agent_app.conversation.dialogue.words import has
from agent_app.conversation.doubt import Doubt, likeliest_look, other_choices
from agent_app.conversation.guesses import Guesser, is_question
from agent_app.conversation.household import is_household
from agent_app.conversation.lanes import Action, Lanes
from agent_app.conversation.meaning_model import MeaningModel
from agent_app.conversation.planner import Planner
from agent_app.conversation.readers import Readers
from agent_app.conversation.talk import Talk
from agent_app.conversation.turns import Turn
from agent_app.conversation.unanswered import model_note
from agent_app.errors import translated
from agent_app.events import Hub
from agent_app.intents.matcher import LONGEST_TEXT, Matcher
from agent_app.intents.meaning.catalogue import TALK
from agent_app.intents.meaning.interpreter import SMALL_TALK, Interpretation, Verdict
from agent_app.intents.selections import Site
from agent_app.intents.tokens import Kind, values
from agent_app.llm.experts import Expert, split_mark
from agent_app.memory.facts import Memory
from agent_app.routing.router import Router
from agent_app.storage.debug import DebugRecord
from fleet.base.messages import translate

# A model that answers this soon needs no choices meanwhile.
_QUICK_SECONDS = 10.0
# The rules doubt that such a turn requests a change.
_DOUBTED = frozenset({Verdict.NO_REQUEST, Verdict.PARTIAL})

Reply = str | Briefing | Action | Talk
"""An answer, or what a language model needs for one."""


@dataclass
class _Case:
    """A turn, with what is known about it so far. `guesser` exists once a model has guessed."""

    turn: Turn
    understood: Understood
    readers: Readers
    now: Circumstances
    topic: Topic = field(default_factory=Topic)
    meaning: Interpretation | None = None
    guesser: Guesser | None = None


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
        debug: DebugRecord | None = None,
    ) -> None:
        self.commands = commands
        self.model = model
        self.calls = Calls(commands, matcher, model, gate, site)
        self._memory, self._dialogue, self._debug = memory, dialogue, debug
        self._doubt = Doubt(self.calls, memory, briefer.api.status)
        self._router = router
        self._briefer = briefer
        self.planner = Planner(router)
        self.lanes = Lanes(briefer.log, memory, gate, matcher, router.settings)
        self._hub = hub
        self._early: dict[str, tuple[Turn, Offer]] = {}

    async def answer(self, turn: Turn, understood: Understood) -> Reply:
        """Raises a tool's MusterError."""
        thread, router = self.commands.thread(turn.conversation), self._router
        before, offer = self._early.pop(turn.conversation, (turn, None))
        if before.meta.get("interrupted"):
            thread.offer = offer
        is_repeated = REPEATS in turn.meta
        choice = None if is_repeated else await self.calls.answer_to_offer(turn, understood)
        if isinstance(choice, str):
            return choice
        if split_mark(turn.text, router.roster.experts())[0]:
            return await self._brief(turn, None, in_lane=False)
        readers, talks = await self._readers(turn), self.planner.can_talk(turn.reach)
        is_quick = not talks and router.agent_speed(turn.reach) == "quick"
        if choice:
            understood, candidates = Understood(understood.waiting), [choice]
        elif is_repeated or (is_quick and not await readers.is_exact(turn, understood)):
            candidates = []  # a quick strong model reads free wording better
        else:
            candidates = await readers.read(turn, understood)
        is_reply = understood.found and understood.found.intent in {"yes", "no", "approve", "deny"}
        is_verdict = understood.typed or (is_reply and understood.waiting)
        plans = bool(self.planner.experts(turn.reach))
        now = Circumstances(
            calls_tools=not plans and any(each.calls_tools for each in self._experts(turn)),
            plans=plans and not is_reply,
            talks=talks,
            follows_talk=thread.is_talking and not (choice or is_verdict),
            request_waits=bool(self.calls.last_approval(turn, understood)),
            is_question=is_question(turn.text),
        )
        return await self._settle(_Case(turn, understood, readers, now), candidates)

    async def resumed(self, turn: Turn) -> Action | None:
        """The action lane for a turn that continues a task; None for a model without lanes."""
        has_lane = self.planner.can_talk(turn.reach) and self._router.agent_speed(turn.reach)
        return Action(await self._briefer.outline()) if has_lane else None

    async def without_model(self, turn: Turn, understood: Understood) -> str:
        """Answer a turn at which the model has failed."""
        readers = await self._readers(turn)
        now = Circumstances(request_waits=bool(self.calls.last_approval(turn, understood)))
        candidates = await readers.read(turn, understood)
        reply = await self._settle(_Case(turn, understood, readers, now), candidates)
        return reply if isinstance(reply, str) else await self._ask(turn, understood, None)

    async def _settle(self, case: _Case, candidates: list[Candidate]) -> Reply:
        """Decide, check and act. A failed check, or the model's reading, is decided on again."""
        turn, understood, readers = case.turn, case.understood, case.readers
        readers.thread.is_talking = False
        while True:
            if needs_topic(candidates, case.now):
                case.topic = await readers.topic(turn, understood)
                case.meaning = await readers.meaning(turn, understood)
                # Without the classifier, a small model calls tools too.
                steps_in = case.meaning is None and any(e.tools for e in self._experts(turn))
                case.now = replace(case.now, calls_tools=case.now.calls_tools or steps_in)
            route, reason, best = decide(candidates, case.topic, case.now)
            self._record(turn, candidates, route=route, reason=reason, **asdict(case.topic))
            if route is Route.SMALL_MODEL:
                candidates.append(await self._read_by_model(case))
            elif route is Route.ACT and best:
                reply, doubt = await self._act(case, best)
                if reply:
                    return reply
                candidates[candidates.index(best)] = replace(best, doubt=doubt)
            else:
                readers.thread.asked = readers.thread.pending = None
                return await self._without_call(case, route, best)

    async def _act(self, case: _Case, best: Candidate) -> tuple[str, str]:
        """Check a candidate and act on it. Returns the reply, or else why there is none."""
        turn, tool = case.turn, best.call and best.call.tool
        sound = await checked(best, turn, case.understood, self.calls, self._dialogue)
        if sound.doubt:
            turn.guess = best.call
        elif reply := await self.calls.act(turn, case.understood, sound):
            turn.meta |= {**sound.meta, "tool": tool} if is_household(tool) else sound.meta
            is_aside = is_household(tool) or turn.meta.get("intent") in SMALL_TALK
            case.readers.thread.is_talking = case.now.follows_talk and is_aside
            guesser = None if is_household(tool) else case.guesser
            return self._with_others(turn, self._with_note(turn, reply), sound, guesser), ""
        turn.meta.pop("intent", None)
        return "", sound.doubt or "no answer"

    async def _without_call(self, case: _Case, route: Route, best: Candidate | None) -> Reply:
        """Answer a turn for which no candidate is sure: by a model, a likely look or a question."""
        turn, understood, meaning = case.turn, case.understood, case.meaning
        if route is Route.STRONG_MODEL:
            if self._router.agent_speed(turn.reach) == "slow":
                await self._ask_meanwhile(turn, understood, meaning)
            return await self._brief(turn, meaning, in_lane=case.now.talks)
        guess = best.call if best and best.call and best.call.tool else None
        if guess and is_household(guess.tool) and best and best.doubt != UNSURE:
            guess = None  # improbable, or its tool could not use the words
        first = [case.guesser.choice_of(guess)] if case.guesser and guess else []
        if route in {Route.TALK, Route.MANUAL}:
            talk = Talk(route is Route.MANUAL, case.topic.stands_alone)
            talk = best.found if best and isinstance(best.found, Talk) else talk
            return self._talk(case, talk, *first) if case.now.talks else await self._no_lane(case)
        if route is Route.LIKELIEST:
            case.guesser = case.guesser or await self._doubt.guess(turn, meaning)
            look = likeliest_look(case.guesser, guess, is_question=case.now.is_question)
            if look and (reply := (await self._act(case, Candidate(Source.MODEL, look)))[0]):
                return reply
            if case.now.is_question and not case.topic.names_fleet:
                return self._talk(case, Talk(from_manual=True), *first)
        turn.meta |= best.meta if best and first else {}
        return await self._ask(turn, understood, meaning, *first)

    def _record(self, turn: Turn, candidates: list[Candidate], **decision: object) -> None:
        if self._debug and self._debug.enabled:
            shown = [
                f"{c.source}: {c.found or c.move.text}; score {c.score}; doubt: {c.doubt or None}"
                for c in candidates
            ]
            self._debug.record("decision", turn=turn.id, candidates=shown, **decision)

    async def _readers(self, turn: Turn) -> Readers:
        thread = self.commands.thread(turn.conversation)
        return Readers(self.calls, self._memory, self._dialogue, await self.calls.site(), thread)

    def _experts(self, turn: Turn) -> list[Expert]:
        known = self._router.experts_within(turn.reach)
        return [each.expert for each in known if each.usable] or [each.expert for each in known]

    async def _read_by_model(self, case: _Case) -> Candidate:
        guesser = case.guesser = await self._doubt.guess(case.turn, case.meaning)
        guesser.thread.is_talking = case.now.follows_talk  # a copy
        reading = self.planner.read(guesser, case.now.keyword)
        thinking = asyncio.create_task(reading)
        try:
            if not (await asyncio.wait([thinking], timeout=_QUICK_SECONDS))[0]:
                await self._ask_meanwhile(case.turn, case.understood, guesser.meaning)
            said = await thinking
        finally:
            thinking.cancel()
        if said is None:
            return Candidate(Source.MODEL, doubt="no answer")
        found, doubt = (
            (said.found.match, UNSURE) if isinstance(said.found, Choice) else (said.found, "")
        )
        return Candidate(Source.MODEL, found, doubt, said.probability, meta=said.meta)

    def _with_others(
        self, turn: Turn, reply: str, taken: Candidate, guesser: Guesser | None
    ) -> str:
        """Keep the other choices under a model's guess, unless the reply asks for a value."""
        is_whole = taken.call and not is_incomplete(taken.call)
        others = other_choices(guesser, taken.call) if guesser and taken.call and is_whole else ()
        return f"{reply}\n\n{self.calls.offer_aside(turn, others)}" if others else reply

    def _talk(self, case: _Case, talk: Talk, *first: Choice) -> Talk:
        """Change the topic to talk. A hand-over changes it back."""
        turn, thread = case.turn, case.readers.thread
        before = replace(thread, exchanges=[*thread.exchanges])
        # The model has not chosen talk, so what else the turn may mean stays below the answer.
        if case.guesser and not talk.is_final:
            others = other_choices(case.guesser, None, *first)
            turn.meta |= {"aside": self.calls.offer_aside(turn, others)} if others else {}
        is_final = talk.from_manual or case.guesser is not None

        async def hand_over(keyword: str) -> Reply:
            vars(thread).update(vars(before))
            if talk.from_manual:
                lookup = call_of(turn, "manual", "search_manual", {"question": turn.text})
                return await self.calls.run(turn, case.understood, lookup) or ""
            case.now = replace(case.now, keyword=keyword)
            return await self._settle(case, [])

        thread.change_topic()
        thread.is_talking, thread.machine = True, None
        can_leave = talk.from_manual or not is_final
        return replace(talk, is_final=is_final, hand_over=hand_over if can_leave else None)

    async def _no_lane(self, case: _Case) -> Reply:
        """Answer talk without a talk lane: by a strong model, or else only from a memory."""
        turn, meaning = case.turn, case.meaning
        if case.now.calls_tools:
            return await self._brief(turn, meaning, in_lane=False)
        if (await self._doubt.guess(turn, meaning)).is_recalled:
            return await self._ask(turn, Understood(()), meaning)
        case.readers.thread.change_topic()
        turn.meta["intent"] = CANNOT
        return self._note(turn) or turn.translate("doubt-needs-model")

    async def _ask(
        self, turn: Turn, understood: Understood, meaning: Interpretation | None, *first: Choice
    ) -> str:
        """Let the owner choose. With nothing to show, say what Muster cannot do."""
        approval, withdrawn = self.calls.last_approval(turn, understood), ""
        objects = has("^(?:<interjections>\\W+)*<objections>|<replacing>", turn.text)
        if approval and objects and not has("^<question_words>", turn.text):
            withdrawn, understood = await self.commands.withdraw(turn, approval), Understood(())
        text, choices = await self._doubt.answer(turn, understood, meaning, *first)
        if choices:
            self.calls.offer(turn, choices)
        if withdrawn:
            question = text if choices else translate("dialogue-instead", turn.language)
            return f"{withdrawn}\n{question}"
        # A pronoun must not reach past a turn that was not understood, unless a request waits.
        if not self.calls.last_approval(turn, understood):
            (thread := self.commands.thread(turn.conversation)).change_topic()
            said, words = turn.text[:LONGEST_TEXT], await self.model.interpreter()
            thread.exchanges[-1:] = [Exchange("", [], text=said)]
            tokens = words.tokens(said, await self.calls.site())
            if (jobs := values(tokens, Kind.JOB)) and not values(tokens, Kind.SELECTION):
                thread.last.subject, thread.machine = ("job", jobs[0]), None
        intent = "idle" if understood.found and understood.found.intent in {"yes", "no"} else CANNOT
        is_talk = intent == CANNOT and meaning and meaning.ranking[0].topic == TALK
        if is_talk and not text and (note := self._note(turn)):
            turn.meta["intent"] = CANNOT
            return note
        text = text or await self.calls.run(turn, understood, call_of(turn, intent, None, {}))
        return self._with_note(turn, text or "")

    def _with_note(self, turn: Turn, reply: str) -> str:
        """Add to "I cannot" why no model helped."""
        note = self._note(turn) if turn.meta.get("intent") == CANNOT else ""
        return f"{reply}\n\n{note}" if note else reply

    def _note(self, turn: Turn) -> str:
        if refusal := self._router.refusal(turn.reach):
            return str(translated(refusal, turn.language))
        return model_note(
            self._router.experts_within(turn.reach), self._router.local, turn.language
        )

    async def _ask_meanwhile(
        self, turn: Turn, understood: Understood, meaning: Interpretation | None
    ) -> None:
        """Show the choices while a model thinks. Picking one interrupts it."""
        _, choices = await self._doubt.answer(replace(turn, meta={}), understood, meaning)
        if choices and self._hub:
            text = menu(choices, turn.language)
            shown = {"turn": turn.id, "text": text, "choices": buttons(choices)}
            self._hub.publish("choices", turn.conversation, **shown)
        if choices:
            language = self.calls.matcher.language(turn.language)
            turn.is_answered_by = lambda said: picked(said, choices, language) is not None
            self._early[turn.conversation] = (turn, Offer(tuple(choices)))

    async def _brief(
        self, turn: Turn, meaning: Interpretation | None, *, in_lane: bool
    ) -> Briefing | Action:
        thread = self.commands.thread(turn.conversation)
        thread.asked = None
        thread.change_topic()
        turn.doubted = meaning is not None and meaning.verdict in _DOUBTED
        briefer = self._briefer
        return Action(await briefer.outline()) if in_lane else await briefer.brief(turn)
