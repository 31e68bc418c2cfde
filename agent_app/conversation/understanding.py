"""The one way through a turn: read, decide, check, act."""

import asyncio
from collections.abc import Awaitable, Callable
from dataclasses import asdict, replace

from agent_app.approvals.gate import Gate
from agent_app.conversation.briefing import Briefer, Briefing
from agent_app.conversation.calls import Calls, is_incomplete
from agent_app.conversation.checks import checked
from agent_app.conversation.choices import CANNOT, buttons, call_of, menu, picked
from agent_app.conversation.commands import Commands, Understood
from agent_app.conversation.decision import (
    Candidate,
    Circumstances,
    Route,
    Source,
    Topic,
    decide,
    needs_topic,
)
from agent_app.conversation.dialogue.planner import Dialogue
from agent_app.conversation.dialogue.words import has
from agent_app.conversation.doubt import Doubt, other_choices
from agent_app.conversation.guesses import Guesser
from agent_app.conversation.meaning_model import MeaningModel
from agent_app.conversation.planner import Planner
from agent_app.conversation.readers import Readers
from agent_app.conversation.talk import Talk
from agent_app.conversation.thread import Choice, Exchange, Offer
from agent_app.conversation.turns import Turn
from agent_app.conversation.unanswered import model_note
from agent_app.errors import translated
from agent_app.events import Hub
from agent_app.intents.matcher import LONGEST_TEXT, Matcher
from agent_app.intents.meaning.catalogue import TALK
from agent_app.intents.meaning.interpreter import SMALL_TALK, Interpretation
from agent_app.intents.meaning.sentence import Kind, Site, values
from agent_app.llm.experts import Expert
from agent_app.memory.facts import Memory
from agent_app.routing.choose import split_mark
from agent_app.routing.router import Router
from agent_app.storage.debug import DebugRecord
from fleet.messages import translate

# A model that answers this soon needs no choices meanwhile.
_QUICK_SECONDS = 10.0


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
        self._hub = hub
        self._early: dict[str, tuple[Turn, Offer]] = {}

    async def answer(self, turn: Turn, understood: Understood) -> str | Briefing | Talk:
        """Return the reply, or what a language model needs for one. Raises a tool's MusterError."""
        thread, router = self.commands.thread(turn.conversation), self._router
        before, offer = self._early.pop(turn.conversation, (turn, None))
        if before.meta.get("interrupted"):
            thread.offer = offer
        choice = await self.calls.answer_to_offer(turn, understood)
        if isinstance(choice, str):
            return choice
        if split_mark(turn.text, router.roster.experts())[0]:
            return await self._brief(turn, None)
        readers, is_quick = await self._readers(turn), router.agent_speed(turn.reach) == "quick"
        if choice:
            understood, candidates = Understood(understood.waiting), [choice]
        elif is_quick and not await readers.is_exact(turn, understood):
            candidates = []  # a quick strong model reads free wording better
        else:
            candidates = await readers.read(turn, understood)
        is_reply = understood.found and understood.found.intent in {"yes", "no", "approve", "deny"}
        is_verdict = understood.typed or (is_reply and understood.waiting)
        now = Circumstances(
            calls_tools=any(each.calls_tools for each in self._experts(turn)),
            plans=bool(self.planner.experts(turn.reach)) and not is_reply,
            talks=self.planner.can_talk(turn.reach) and not router.agent_speed(turn.reach),
            follows_talk=thread.is_talking and not (choice or is_verdict),
            request_waits=bool(self.calls.last_approval(turn, understood)),
        )
        thread.is_talking = False
        reply = await self._settle(turn, understood, readers, candidates, now)
        thread.is_talking |= now.follows_talk and turn.meta.get("intent") in {
            *SMALL_TALK,
            "calculate",
        }
        return reply

    async def without_model(self, turn: Turn, understood: Understood) -> str:
        """Answer a turn at which the model has failed."""
        readers = await self._readers(turn)
        now = Circumstances(request_waits=bool(self.calls.last_approval(turn, understood)))
        candidates = await readers.read(turn, understood)
        reply = await self._settle(turn, understood, readers, candidates, now)
        return reply if isinstance(reply, str) else await self._ask(turn, understood, None)

    async def _settle(
        self,
        turn: Turn,
        understood: Understood,
        readers: Readers,
        candidates: list[Candidate],
        now: Circumstances,
    ) -> str | Briefing | Talk:
        """Decide, check and act. A failed check, or the model's reading, is decided on again."""
        guesser = None
        while True:
            topic, meaning = Topic(), None
            if needs_topic(candidates, now):
                topic = await readers.topic(turn, understood)
                meaning = await readers.meaning(turn, understood)
                # Without the classifier, a small model calls tools too.
                steps_in = meaning is None and any(each.tools for each in self._experts(turn))
                now = replace(now, calls_tools=now.calls_tools or steps_in)
            route, reason, best = decide(candidates, topic, now)
            self._record(turn, candidates, route=route, reason=reason, **asdict(topic))
            if route is Route.SMALL_MODEL:
                guesser = await self._doubt.guess(turn, meaning)
                guesser.thread.is_talking = now.follows_talk  # a copy
                candidates.append(await self._read_by_model(understood, guesser))
            elif route is Route.ACT and best:
                sound = await checked(best, turn, understood, self.calls, self._dialogue)
                if sound.doubt:
                    turn.guess = best.call
                elif reply := await self.calls.act(turn, understood, sound):
                    turn.meta |= sound.meta
                    return self._with_others(turn, self._with_note(turn, reply), sound, guesser)
                turn.meta.pop("intent", None)
                candidates[candidates.index(best)] = replace(best, doubt=sound.doubt or "no answer")
            else:
                break
        readers.thread.asked = readers.thread.pending = None
        if route in {Route.TALK, Route.MANUAL}:
            talk = Talk(route is Route.MANUAL, stands_alone=topic.stands_alone)
            talk = best.found if best and isinstance(best.found, Talk) else talk
            return await self._talk(turn, meaning, now, talk)
        if route is Route.STRONG_MODEL:
            if self._router.agent_speed(turn.reach) == "slow":
                await self._ask_meanwhile(turn, understood, meaning)
            return await self._brief(turn, meaning)
        first = (
            [guesser.choice_of(best.call)]
            if guesser and best and best.call and best.call.tool
            else []
        )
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

    async def _read_by_model(self, understood: Understood, guesser: Guesser) -> Candidate:
        thinking = asyncio.create_task(self.planner.read(guesser))
        try:
            if not (await asyncio.wait([thinking], timeout=_QUICK_SECONDS))[0]:
                await self._ask_meanwhile(guesser.turn, understood, guesser.meaning)
            said = await thinking
        finally:
            thinking.cancel()
        if said is None:
            return Candidate(Source.MODEL, doubt="no answer")
        found, doubt = (
            (said.found.match, "unsure") if isinstance(said.found, Choice) else (said.found, "")
        )
        return Candidate(Source.MODEL, found, doubt, said.probability, meta=said.meta)

    def _with_others(
        self, turn: Turn, reply: str, taken: Candidate, guesser: Guesser | None
    ) -> str:
        """Keep the other choices under a model's guess, unless the reply asks for a value."""
        is_whole = taken.call and not is_incomplete(taken.call)
        others = other_choices(guesser, taken.call) if guesser and taken.call and is_whole else ()
        return f"{reply}\n\n{self.calls.offer_aside(turn, others)}" if others else reply

    async def _talk(
        self, turn: Turn, meaning: Interpretation | None, now: Circumstances, talk: Talk
    ) -> str | Briefing | Talk:
        """Leave a turn to the conversation. Without a model, only a memory can answer it."""
        thread = self.commands.thread(turn.conversation)
        if now.calls_tools and not now.talks:
            return await self._brief(turn, meaning)
        if not now.talks and (await self._doubt.guess(turn, meaning)).is_recalled:
            return await self._ask(turn, Understood(()), meaning)
        thread.change_topic()
        if now.talks:
            thread.is_talking, thread.machine = True, None
            return talk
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

    async def _brief(self, turn: Turn, meaning: Interpretation | None) -> Briefing:
        thread = self.commands.thread(turn.conversation)
        thread.asked = None
        thread.change_topic()
        return await self._briefer.brief(turn, meaning)
