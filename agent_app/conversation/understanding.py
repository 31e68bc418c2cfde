"""The one way through a turn: parse, read, check, decide, act, commit."""

from dataclasses import asdict, dataclass, field, replace

from agent_app.conversation.big_model import REPEATS
from agent_app.conversation.briefing import Briefer, Briefing
from agent_app.conversation.calls import Calls, is_incomplete
from agent_app.conversation.checks import checked, meaning_of
from agent_app.conversation.commit import Effects, Threads
from agent_app.conversation.decision import (
    UNASKED,
    Act,
    Ask,
    Candidate,
    Circumstances,
    Outcome,
    Source,
    Topic,
    UseTools,
    decide,
    is_for_the_stores,
    needs_topic,
    second_opinion,
)
from agent_app.conversation.dialogue.choices import CANNOT, buttons, menu, picked
from agent_app.conversation.dialogue.moves import Move
from agent_app.conversation.dialogue.thread import Choice, Exchange, Question, Thread
from agent_app.conversation.dialogue.words import has
from agent_app.conversation.doubt import (
    guesser_of,
    likeliest_look,
    other_choices,
    placed,
    question_for,
)
from agent_app.conversation.guesses import NOTE, Guesser, is_question
from agent_app.conversation.house.answers import answer_of_the_house, is_for_the_house
from agent_app.conversation.house.link import Link
from agent_app.conversation.household import KEYWORDS, has_word, is_household
from agent_app.conversation.household_reading import recollected
from agent_app.conversation.lanes import Action, Lanes
from agent_app.conversation.missed import chatted, kept_from_talk, missed_at_home, noted
from agent_app.conversation.parsing import parse
from agent_app.conversation.planner import Planner
from agent_app.conversation.readers import is_exact, read
from agent_app.conversation.sentence import Sentence, Sources
from agent_app.conversation.talk import OWN_COMPUTERS, Talk
from agent_app.conversation.topics import topic_of
from agent_app.conversation.turns import Turn
from agent_app.conversation.unanswered import model_note
from agent_app.errors import translated
from agent_app.events import Hub
from agent_app.intents.matcher import LONGEST_TEXT
from agent_app.intents.meaning.catalogue import TALK
from agent_app.intents.meaning.interpreter import SMALL_TALK, Verdict
from agent_app.intents.results import Match
from agent_app.intents.tokens import Kind, values
from agent_app.llm.experts import Expert, split_mark
from agent_app.routing.router import Router
from agent_app.storage.debug import DebugRecord
from agent_app.tools.recollection import UNKNOWN

# The rules doubt that such a turn requests a change.
_DOUBTED = frozenset({Verdict.NO_REQUEST, Verdict.PARTIAL})
# What to say of a request that the household's reader has missed, by the keyword of its hand-over.
_EXAMPLES = {"TIMER": "claim-reminder", "LIST": "claim-list"}
# After these keywords, the choices would be beside the point. MEMORY has one: to remember it.
_WITHOUT_CHOICES = frozenset(KEYWORDS.values()) - {"MEMORY"}
_NEEDING_A_MODEL = frozenset({"search_manual", "read_attachment"})

Reply = str | Briefing | Action | Talk
"""An answer, or what a language model needs for one."""


@dataclass(frozen=True)
class HandOver:
    """A model gave up a turn: the talk lane with a `keyword`, or the action lane by failing."""

    lane: Talk | Action
    keyword: str


@dataclass
class _Case:
    """The working state of one turn. `guesser` is set once its likeliest call has been sought."""

    sentence: Sentence
    now: Circumstances
    has_models: bool = True
    candidates: list[Candidate] = field(default_factory=list)
    effects: Effects = field(default_factory=Effects)
    guesser: Guesser | None = None

    @property
    def calls(self) -> Calls:
        return Calls(self.sentence, self.effects)

    @property
    def vetoed(self) -> Match | None:
        return next((c.call for c in reversed(self.candidates) if c.doubt == UNASKED), None)


class Understanding:
    """Answers turns on the agent's loop. Methods raise a tool's MusterError."""

    def __init__(
        self,
        sources: Sources,
        threads: Threads,
        router: Router,
        briefer: Briefer,
        hub: Hub | None = None,
        debug: DebugRecord | None = None,
    ) -> None:
        self.sources, self.threads, self.model = sources, threads, sources.model
        self.planner, self.house = Planner(router), Link(router.settings)
        self.lanes = Lanes(
            briefer.log, sources.memory, sources.gate, sources.matcher, router.settings
        )
        self._router, self._briefer, self._hub, self._debug = router, briefer, hub, debug
        self._newest: dict[str, Turn] = {}
        self._early: dict[str, tuple[Turn, Question]] = {}

    async def parse(self, turn: Turn) -> Sentence:
        return await parse(turn, self.threads[turn.conversation], self.sources)

    async def is_command(self, turn: Turn) -> bool:
        """Whether a turn needs neither a model, nor the answer that an older turn still awaits."""
        sentence = await self.parse(replace(turn, meta={}))
        newest = self._newest.get(turn.conversation)
        if newest and not newest.answered.is_set():
            # A pronoun, a follow-up or a yes would be about that answer.
            if has("<things>|<plural_things>", turn.text):
                return False
            sentence = await parse(sentence.turn, Thread(sentence.language), self.sources)
            sentence = replace(sentence, waiting=(), typed=None)
        if turn.reach.model:
            return False
        return await _is_for_a_tool(sentence) or await is_for_the_house(self.house, sentence)

    async def answer(self, sentence: Sentence) -> Reply:
        turn = self._newest[sentence.turn.conversation] = sentence.turn
        sentence = self._after_early_choices(sentence)
        case = _Case(sentence, self._circumstances(sentence))
        if split_mark(turn.text, self._router.roster.experts())[0]:
            self._commit(sentence, Effects(changes_topic=True))
            return await self._briefer.brief(turn)
        # A quick strong model reads free wording better. A guest gets only what the rules leave.
        is_quick = not case.now.talks and self._router.agent_speed(turn.reach) == "quick"
        if REPEATS not in turn.meta and (not is_quick or turn.guest or await is_exact(sentence)):
            case.candidates = await read(sentence)
        if reply := await answer_of_the_house(self.house, sentence, case.candidates):
            self._record(case, outcome="Act", reason="it is for the house")
            self._commit(sentence, Effects(changes_topic=True))
            return reply
        if any(each.source is Source.CHOICE for each in case.candidates):
            case.now = replace(case.now, follows_talk=False)
        return await self._settle(case)

    async def answer_anew(self, sentence: Sentence, left: HandOver) -> Reply:
        """Answer a turn that a model has handed over, as if that model had never seen it."""
        sentence = sentence.answering(Question())
        if isinstance(left.lane, Action):
            return await self.answer(sentence)
        case = _Case(sentence, replace(self._circumstances(sentence), keyword=left.keyword))
        if left.lane.from_manual:
            lookup = sentence.call("manual", "search_manual", question=sentence.text)
            case.candidates, case.now = [Candidate(Source.LITERAL, lookup)], Circumstances()
        elif case.now.plans and left.keyword in _EXAMPLES and has_word(left.keyword, sentence.text):
            advice = Move(text=sentence.turn.translate(_EXAMPLES[left.keyword]))
            case.candidates = [Candidate(Source.HOUSEHOLD, move=advice, meta={"intent": CANNOT})]
        return await self._settle(case)

    async def without_model(self, sentence: Sentence) -> str:
        """Answer a turn at which the model has failed."""
        sentence = sentence.answering(Question())
        now = Circumstances(request_waits=bool(sentence.last_approval))
        case = _Case(sentence, now, has_models=False, candidates=await read(sentence))
        return str(await self._settle(case))

    async def resumed(self, turn: Turn) -> Action | None:
        """The action lane for a turn that continues a task; None for a model without lanes."""
        has_lane = self.planner.can_talk(turn.reach) and self._router.agent_speed(turn.reach)
        return Action(await self._briefer.outline(turn)) if has_lane else None

    def _after_early_choices(self, sentence: Sentence) -> Sentence:
        """Keep the choices open that were shown during a model's turn, if that was interrupted."""
        conversation = sentence.turn.conversation
        before, shown = self._early.get(conversation, (sentence.turn, Question()))
        if not before.answered.is_set():
            return sentence
        del self._early[conversation]
        return sentence.answering(shown) if before.meta.get("interrupted") else sentence

    def _circumstances(self, sentence: Sentence) -> Circumstances:
        turn = sentence.turn
        is_reply = sentence.intent in {"yes", "no", "approve", "deny"}
        is_verdict = sentence.typed or (is_reply and sentence.waiting)
        plans = bool(self.planner.experts(turn.reach))
        return Circumstances(
            calls_tools=not plans and any(each.calls_tools for each in self._experts(turn)),
            plans=plans and not is_reply,
            talks=self.planner.can_talk(turn.reach),
            follows_talk=sentence.thread.is_talking and not is_verdict,
            follows_fleet=any(not is_household(step.tool) for step in sentence.thread.last.steps),
            request_waits=bool(sentence.last_approval),
            is_question=is_question(turn.text),
        )

    def _experts(self, turn: Turn) -> list[Expert]:
        known = self._router.experts_within(turn.reach)
        return [each.expert for each in known if each.usable] or [each.expert for each in known]

    async def _settle(self, case: _Case) -> Reply:
        """Decide, act and commit. If a call has nothing to answer, decide again without it."""
        try:
            while True:
                match await self._decide(case):
                    case Act(best):
                        if reply := await self._act(case, best):
                            return reply
                        at = case.candidates.index(best)
                        case.candidates[at] = replace(best, doubt="no answer")
                    case Ask(is_talk):
                        return await (self._decline(case) if is_talk else self._ask(case))
                    case Talk() as talk:
                        return await self._talk(case, talk)
                    case UseTools(is_talk):
                        return await self._use_tools(case, is_talk=is_talk)
        finally:
            self._commit(case.sentence, case.effects)

    def _commit(self, sentence: Sentence, effects: Effects) -> None:
        self.threads.commit(sentence.turn, effects, sentence.thread)

    async def _decide(self, case: _Case) -> Outcome:
        sentence, candidates, topic = case.sentence, case.candidates, Topic()
        if needs_topic(candidates, case.now):
            topic = await topic_of(sentence)
            # Without the classifier, a small model calls tools too.
            if case.has_models and await sentence.classified() is None:
                steps_in = any(each.tools for each in self._experts(sentence.turn))
                case.now = replace(case.now, calls_tools=case.now.calls_tools or steps_in)
        while True:
            is_open = is_for_the_stores(candidates, topic, case.now)
            if is_open and (stored := await recollected(sentence)):
                self._record(case, outcome="Act", reason="it asks about the household")
                return Act(stored)
            if outcome := await self._instead_of_talk(case, topic):
                self._record(
                    case, outcome=type(outcome).__name__, reason="it is near the household"
                )
                return outcome
            if not (source := second_opinion(candidates, topic, case.now)):
                break
            candidates.append(await checked(await self._opinion(case, source), sentence))
        outcome, reason = decide(candidates, topic, case.now)
        if _is_for_a_small_model(case, outcome) and (own := await kept_from_talk(sentence, topic)):
            outcome, reason = Act(own), "nothing shows that it is talk"
        self._record(case, outcome=type(outcome).__name__, reason=reason, **asdict(topic))
        return outcome

    async def _instead_of_talk(self, case: _Case, topic: Topic) -> Outcome | None:
        """Replace the usual outcome for an unsure turn, if it needs that.

        A turn about the household must not go to talk, nor a plain statement to the fleet's menu.
        """
        sentence, now = case.sentence, case.now
        if any(each.is_sure for each in case.candidates) or REPEATS in sentence.turn.meta:
            return None
        if now.calls_tools:
            is_near = now.talks and not now.keyword and await missed_at_home(sentence, topic)
            return UseTools(is_talk=True) if is_near else None
        answer = None
        if not now.keyword:
            answer = await chatted(sentence, topic) or await missed_at_home(sentence, topic)
        is_fresh = not (now.talks or now.follows_fleet or now.request_waits)
        if not answer and (is_fresh or (now.keyword == "MEMORY" and not has(NOTE, sentence.text))):
            answer = await noted(sentence)
        return Act(answer) if answer else None

    def _record(self, case: _Case, **decision: object) -> None:
        if self._debug and self._debug.enabled:
            shown = [
                f"{c.source}: {c.found or c.move.text}; score {c.score}; doubt: {c.doubt or None}"
                for c in case.candidates
            ]
            self._debug.record("decision", turn=case.sentence.turn.id, candidates=shown, **decision)

    async def _opinion(self, case: _Case, source: Source) -> Candidate:
        if source is Source.MODEL:
            written = await self.planner.read(case.sentence, case.now.keyword)
            return written or Candidate(source, doubt="no call")
        case.guesser = await guesser_of(case.sentence, case.vetoed)
        is_own = case.now.keyword == OWN_COMPUTERS
        look = likeliest_look(case.guesser, is_question=case.now.is_question, is_handed_over=is_own)
        return Candidate(source, look, "" if look else "no look is likely")

    async def _act(self, case: _Case, best: Candidate) -> str | None:
        turn, call = case.sentence.turn, best.call
        if not (reply := await case.calls.act(best)):
            turn.meta.pop("intent", None)
            return None
        tool = call and call.tool
        turn.meta |= {**best.meta, "tool": tool} if is_household(tool) else best.meta
        is_aside = is_household(tool) or best.source is Source.HOUSEHOLD
        is_aside |= turn.meta.get("intent") in SMALL_TALK
        case.effects.is_talking = case.now.follows_talk and is_aside
        reply = reply if best.source is Source.HOUSEHOLD else self._with_note(turn, reply)
        others = await _other_choices(case, best)
        return f"{reply}\n\n{case.calls.offer_aside(others)}" if others else reply

    async def _talk(self, case: _Case, talk: Talk) -> Talk:
        case.effects.changes_topic = case.effects.is_talking = True
        # If it is talk only for want of anything better, what else it may mean stays below.
        is_unsure = talk.is_final and not any(each.is_sure for each in case.candidates)
        if is_unsure and case.now.keyword not in _WITHOUT_CHOICES:
            guesser = case.guesser or await guesser_of(case.sentence, case.vetoed)
            others = other_choices(await placed(case.sentence, guesser), None)
            if others := [
                c for c in others if not (talk.from_manual and c.match.intent == "manual")
            ]:
                case.sentence.turn.meta["aside"] = case.calls.offer_aside(others)
        return talk

    async def _use_tools(self, case: _Case, *, is_talk: bool) -> Briefing | Action:
        sentence, turn = case.sentence, case.sentence.turn
        if not is_talk and self._router.agent_speed(turn.reach) == "slow":
            guesser = await guesser_of(sentence, case.vetoed)
            self._ask_meanwhile(sentence, await placed(sentence, guesser))
        case.effects.changes_topic = True
        meaning = await meaning_of(sentence)
        turn.doubted = meaning is not None and meaning.verdict in _DOUBTED
        briefer = self._briefer
        return Action(await briefer.outline(turn)) if case.now.talks else await briefer.brief(turn)

    async def _decline(self, case: _Case) -> str:
        """Answer talk without a model: from a stored memory, or else say that a model is needed."""
        turn, guesser = case.sentence.turn, await guesser_of(case.sentence, case.vetoed)
        if guesser.is_recalled:
            return await self._ask(case)
        case.effects.changes_topic, turn.meta["intent"] = True, CANNOT
        return self._note(turn) or turn.translate("doubt-needs-model")

    async def _ask(self, case: _Case) -> str:
        """Let the owner choose. With nothing to show, say what Muster cannot do."""
        sentence, turn = case.sentence, case.sentence.turn
        guesser, withdrawn = await placed(sentence, await guesser_of(sentence, case.vetoed)), ""
        if sentence.last_approval and _objects(sentence.text):
            withdrawn = await case.calls.withdraw(sentence.last_approval)
            sentence = replace(sentence, waiting=(), command=None)
        text, choices = question_for(sentence, guesser)
        if choices:
            case.calls.offer(choices)
        if withdrawn:
            return f"{withdrawn}\n{text if choices else turn.translate('dialogue-instead')}"
        # A pronoun must not reach past a turn that was not understood, unless a request waits.
        if not sentence.last_approval:
            case.effects.unclear = await _as_unclear(sentence)
        return self._with_note(turn, text) if text else await self._cannot(sentence)

    async def _cannot(self, sentence: Sentence) -> str:
        turn, meaning = sentence.turn, await sentence.classified()
        intent = turn.meta["intent"] = "idle" if sentence.intent in {"yes", "no"} else CANNOT
        is_talk = intent == CANNOT and meaning and meaning.ranking[0].topic == TALK
        if is_talk and (note := self._note(turn)):
            return note
        return self._with_note(turn, turn.translate(f"meaning-reply-{intent}"))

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

    def _ask_meanwhile(self, sentence: Sentence, guesser: Guesser) -> None:
        """Show the choices while a model thinks. Picking one interrupts it."""
        turn = sentence.turn
        _, choices = question_for(replace(sentence, turn=replace(turn, meta={})), guesser)
        if not choices:
            return
        if self._hub:
            text = menu(choices, turn.language)
            shown = {"turn": turn.id, "text": text, "choices": buttons(choices)}
            self._hub.publish("choices", turn.conversation, **shown)
        language = self.sources.matcher.language(turn.language)
        turn.is_answered_by = lambda said: picked(said, choices, language) is not None
        self._early[turn.conversation] = (turn, Question.offering(choices))


def _is_for_a_small_model(case: _Case, outcome: Outcome) -> bool:
    """Whether a model without tools would get a turn for the first time, and answer it freely."""
    is_free = isinstance(outcome, Talk) and not outcome.from_manual
    is_new = not (case.now.keyword or REPEATS in case.sentence.turn.meta)
    return is_free and is_new and not case.now.calls_tools


async def _is_for_a_tool(sentence: Sentence) -> bool:
    """Whether a sure reader would call a tool that needs no model, or answer our question."""
    best = next((each for each in await read(sentence) if each.is_sure), None)
    if best is None:
        return False
    if best.found and best.found.tool:
        return best.found.tool not in _NEEDING_A_MODEL and best.found.intent != "named"
    is_answer = sentence.thread.question.steps or sentence.last_approval
    return bool(is_answer or best.move.question.steps) or best.source is Source.CHOICE


async def _other_choices(case: _Case, taken: Candidate) -> list[Choice]:
    """The alternatives to offer below "I don't know", or below a guess that asks for no value."""
    if taken.meta.get("intent") == UNKNOWN:  # "are my photos safe?" may ask about the backups
        guesser = await guesser_of(case.sentence)
        return other_choices(await placed(case.sentence, guesser, is_unknown=True), None)
    if case.guesser and taken.call and not is_incomplete(taken.call):
        return other_choices(case.guesser, taken.call)
    return []


def _objects(text: str) -> bool:
    """Whether a turn objects to the request that waits."""
    objects = has("^(?:<interjections>\\W+)*<objections>|<replacing>", text)
    return objects and not has("^<question_words>", text)


async def _as_unclear(sentence: Sentence) -> Exchange:
    """The exchange for an unclear turn: no steps, and any job that it names as its subject."""
    tokens = await sentence.tokens()
    jobs = [] if values(tokens, Kind.SELECTION) else values(tokens, Kind.JOB)
    subject = ("job", jobs[0]) if jobs else None
    return Exchange("", [], text=sentence.text[:LONGEST_TEXT], subject=subject)
