"""Answers a turn by the cheapest means: template, classifier, manual or language model."""

import asyncio
import re
from collections.abc import Awaitable, Callable, Sequence
from dataclasses import dataclass, replace
from datetime import UTC, datetime, timedelta
from itertools import takewhile
from typing import Any

from agent_app.approvals.gate import Gate
from agent_app.approvals.policy import Verdict as PolicyVerdict
from agent_app.approvals.validation import validate_arguments
from agent_app.conversation.briefing import Briefer, Briefing
from agent_app.conversation.choices import (
    Choice,
    label_of,
    nearest_requests,
    picked,
    specific_label,
)
from agent_app.conversation.commands import Commands, Understood
from agent_app.conversation.dialogue.clauses import other_requests, unexplained
from agent_app.conversation.dialogue.gist import Gist
from agent_app.conversation.dialogue.moves import Move
from agent_app.conversation.dialogue.nicknames import is_note
from agent_app.conversation.dialogue.planner import Dialogue, is_change
from agent_app.conversation.dialogue.reader import BLANK
from agent_app.conversation.dialogue.references import AFTERTHOUGHT, HERE, restriction
from agent_app.conversation.dialogue.steps import edited, terms
from agent_app.conversation.dialogue.words import has, pattern
from agent_app.conversation.meaning_model import MeaningModel
from agent_app.conversation.planner import Planner
from agent_app.conversation.small_model import SmallModels
from agent_app.conversation.turns import Turn
from agent_app.intents.formats import slot_of
from agent_app.intents.matcher import LONGEST_TEXT, Matcher
from agent_app.intents.meaning.binding import Binding
from agent_app.intents.meaning.interpreter import SMALL_TALK, Interpretation, Verdict
from agent_app.intents.meaning.sentence import Kind, Site, values
from agent_app.intents.normalize import phrase
from agent_app.intents.results import Ambiguity, Match, Plan
from agent_app.memory.facts import Memory
from agent_app.models import Approval, Risk
from agent_app.routing.choose import split_mark
from agent_app.routing.router import Router
from agent_app.tools.manual.search import manual
from agent_app.tools.query.question import parse_question, read_question
from agent_app.tools.troubleshooting.question import parse_complaint
from catalogue.entries import is_like_ssh
from fleet.errors import MusterError
from fleet.messages import has_message, translate, word_pattern
from fleet.selection import ALL

_OFFER_LIFETIME = timedelta(minutes=10)
_OPEN = frozenset({Verdict.UNSURE, Verdict.UNKNOWN})
_ERROR_MESSAGE = re.compile(rf"\b{word_pattern('meaning-error-words')}\b", re.IGNORECASE)
_COMPLAINT = re.compile(rf"\b{word_pattern('meaning-complaint-words')}\b", re.IGNORECASE)


@dataclass(frozen=True)
class _Offer:
    choices: Sequence[Choice]
    at: datetime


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
        self._matcher = matcher
        self.model = model
        self._memory = memory
        self._gate = gate
        self._router = router
        self._site = site
        self._briefer = briefer
        self._dialogue = dialogue
        self._small_models = SmallModels(router)
        self._planner = Planner(router, memory)
        self._offers: dict[str, _Offer] = {}

    async def answer(self, turn: Turn, understood: Understood) -> str | Briefing:
        """Return the reply, or a briefing for the language model. Raises a tool's MusterError."""
        if reply := await self._answer_to_offer(turn, understood):
            return reply
        is_loose = understood.typed is None and await self._is_loose(turn, understood.found)
        experts = [status.expert for status in self._router.experts()]
        is_for_expert = bool(split_mark(turn.text, experts)[0])
        if not (is_for_expert or understood.typed or len(turn.text) > LONGEST_TEXT):
            if AFTERTHOUGHT.search(turn.text):
                turn.restriction = restriction(turn.text, await self._site())
            found = None if is_loose else understood.found
            # The templates take "when you can" for a time.
            is_chatty = found is None or has("<when_free>", turn.text)
            if is_chatty and (reply := await self._by_gist(turn, understood)):
                return reply
            by_meaning = found is None and not self._has_tool_model()
            if reply := await self._in_dialogue(turn, understood, found, by_meaning=by_meaning):
                return reply
        if not is_loose and (reply := await self._run(turn, understood, understood.found)):
            return reply
        meaning = None
        if (is_loose or not understood.is_command) and not is_for_expert:
            reply, meaning = await self._by_meaning(turn, understood)
        if is_loose:
            reply = reply or await self._run(turn, understood, understood.found)
        reply = reply or await self._take_back(turn, understood)
        reply = reply or await self._not_understood(turn, meaning)
        if not reply or (meaning is not None and meaning.verdict is Verdict.NO_REQUEST):
            self.commands.thread(turn.conversation).change_topic()
        return reply or await self._briefer.brief(turn, meaning)

    async def carry_out(self, turn: Turn, understood: Understood, plan: Plan) -> str | None:
        """Answer a plan's questions, or request one approval for all steps if any is a change.

        Returns the reply; None if a step is left to a model. Raises a tool's MusterError.
        """
        questions = [*takewhile(lambda step: not is_change(self._gate, step), plan.steps)]
        replies = [await self._run(turn, understood, step) for step in questions]
        if rest := plan.steps[len(questions) :]:
            call = Plan(steps=rest).as_call()
            # A policy allows changes that were asked for. This one is inferred.
            if plan.is_inferred and await self._needs_no_approval(turn, call):
                replies.append(self._offer_call(turn, call))
            else:
                replies.append(await self._run(turn, understood, call))
        return "\n".join(filter(None, replies)) or None

    async def _in_dialogue(
        self,
        turn: Turn,
        understood: Understood,
        found: Match | Ambiguity | None,
        *,
        by_meaning: bool = False,
    ) -> str | None:
        """Answer several requests, or a turn that refers to earlier ones."""
        if self._dialogue is None:
            return None
        thread = self.commands.thread(turn.conversation)
        move = await self._dialogue.move(
            turn, thread, found, self._site, understood.waiting, by_meaning=by_meaning
        )
        if move is None:
            return None
        thread.asked, turn.meta["intent"] = None, "dialogue"
        # Withdraw first: the old request must not wait on if the new one is refused.
        replies = [move.withdraws and await self.commands.withdraw(turn, move.withdraws)]
        waiting = [each for each in understood.waiting if each is not move.withdraws]
        try:
            replies.append(await self._make(turn, Understood(waiting), move))
        except MusterError as error:
            replies.append(str(error))
        return "\n".join(filter(None, [*replies, move.text]))

    async def _by_gist(self, turn: Turn, understood: Understood) -> str | None:
        """Answer a note, or a request that is clear without the chatter around it."""
        # "Yes, restart it" answers an approval.
        if self._dialogue is None or (understood.waiting and has("^<agreeing>", turn.text)):
            return None
        site, thread = await self._site(), self.commands.thread(turn.conversation)
        if turn.by_operator and is_note(turn.text, site.machines):
            note = _match(turn, "remember", "remember", {"text": turn.text})
            return await self._run(turn, understood, note)
        steps = thread.exchanges[-1].steps if self._last_approval(turn, understood) else ()
        request = [term for step in steps for v in step.arguments.values() for term in terms(v)]
        gist = Gist(await self.model.interpreter(), site, turn.language, request)
        readings = gist.readings(await self._dialogue.with_names(turn, site))
        for text in dict.fromkeys(readings):
            if phrase(text) == phrase(turn.text):
                continue
            short, before = replace(turn, text=text), (thread.pending, thread.machine)
            try:
                if reply := await self._if_clear(short, site):
                    return reply
            finally:
                turn.tainted, thread.language = short.tainted, turn.language
            thread.pending, thread.machine = before
        return None

    async def _if_clear(self, turn: Turn, site: Site) -> str | None:
        """Answer a shortened turn if all of it is understood. It never approves anything."""
        language = turn.language
        understood = replace(await self.commands.understand(turn), typed=None)
        turn.language = language
        found = None if await self._is_loose(turn, understood.found) else understood.found
        if reply := await self._in_dialogue(turn, understood, found):
            return reply
        if isinstance(found, Match) and found.tool and found.intent not in {"named", "remember"}:
            return await self.carry_out(turn, understood, Plan(steps=(found,), is_inferred=True))
        if understood.found is not None:
            return None
        if query := parse_question(turn.text, site.machines, site.groups):
            return await self._run(turn, understood, _match(turn, "query", "query_fleet", query))
        about = self.commands.thread(turn.conversation).machine
        meaning = await self.model.interpret(turn.text, site, about)
        if meaning is None or meaning.verdict is not Verdict.SURE or meaning.ignored:
            return None
        needs_every_word = meaning.options[0].intent.name in {*SMALL_TALK, "troubleshoot", "manual"}
        return None if needs_every_word else await self._act(turn, understood, meaning, site)

    def _last_approval(self, turn: Turn, understood: Understood) -> Approval | None:
        """The approval of the conversation's last request, if it still waits."""
        exchanges = self.commands.thread(turn.conversation).exchanges
        asked = exchanges[-1].data.get("approval") if exchanges else None
        return next((each for each in understood.waiting if each.id == asked), None)

    async def _take_back(self, turn: Turn, understood: Understood) -> str | None:
        """Withdraw the last request after a correction that is not understood, and ask."""
        approval = self._last_approval(turn, understood)
        objects = has("^(?:<interjections>\\W+)*<objections>|<replacing>", turn.text)
        objects &= not has("^<question_words>", turn.text)
        if approval is None or not objects or self._has_tool_model():
            return None
        withdrawn = await self.commands.withdraw(turn, approval)
        return f"{withdrawn}\n{translate('dialogue-instead', turn.language)}"

    async def _not_understood(self, turn: Turn, meaning: Interpretation | None) -> str | None:
        """Say so in one line with the nearest requests; None if a model is to answer."""
        nearest = []
        if meaning is not None:
            words, machines = await self.model.interpreter(), (await self._site()).machines
            nearest = nearest_requests(turn, meaning, self._matcher, words, machines)
        return self._small_models.answer(turn, is_classified=meaning is not None, nearest=nearest)

    async def _make(self, turn: Turn, understood: Understood, move: Move) -> str | None:
        if move.plan is None:
            return None
        if move.is_guess:
            return self._offer_call(turn, move.plan.as_call())
        return await self.carry_out(turn, understood, move.plan)

    def _offer_call(self, turn: Turn, call: Match) -> str:
        title = self._gate.tool(call.tool or "").title(call.arguments, turn.language)
        return self._offer(turn, "meaning-choose", [Choice(title, call)])

    async def _is_loose(self, turn: Turn, found: Match | Ambiguity | None) -> bool:
        """Whether a template matched, but would give no useful answer."""
        if found is None:
            return False
        if isinstance(found, Ambiguity):
            return found.unknown and not re.fullmatch(r"\w+-\d+", found.said)
        if found.intent == "recall":
            topic = found.arguments["text"]
            return not (turn.by_operator and await self._memory.recall(topic, limit=1))
        if found.intent.endswith(("_job", "_logs")):
            job = found.arguments.get("job") or found.arguments.get("name")
            if job not in (await self._site()).jobs:
                return True
        if found.intent in {"restart", "update"} and turn.text.rstrip().endswith("?"):
            # "lab-1 needs a reboot?" asks for a fact.
            return turn.text.lower().startswith(str(found.arguments.get("machine")))
        is_status = found.intent in {"machine", "processes", "uptime", "cluster_job"}
        is_forbidden = is_like_ssh(found.tool or "") and not turn.by_operator
        return is_forbidden or (is_status and bool(_COMPLAINT.search(turn.text)))

    async def _by_meaning(
        self, turn: Turn, understood: Understood
    ) -> tuple[str | None, Interpretation | None]:
        site, meaning, reply = await self._site(), None, None
        if len(turn.text) <= LONGEST_TEXT:
            query = parse_question(turn.text, site.machines, site.groups)
            if query is not None and site.machines:
                match = _match(turn, "query", "query_fleet", query)
                return await self._run(turn, understood, match), None
            about = self.commands.thread(turn.conversation).machine
            meaning = await self.model.interpret(turn.text, site, about)
        if meaning is not None and self._is_no_small_talk(turn, understood, meaning):
            meaning = Interpretation(Verdict.UNKNOWN)
        if meaning is not None and meaning.verdict is Verdict.SURE:
            reply = await self._act(turn, understood, meaning, site)
        elif meaning is not None and not understood.is_command:
            reply = await self._by_small_model(turn, understood, meaning, site)
            reply = reply or await self._take_back(turn, understood)
            if not (reply or self._has_tool_model()) and await self._is_lookup(turn, meaning, site):
                reply = await self._run(turn, understood, _query(turn, turn.text, site))
            reply = reply or await self._ask(turn, meaning, site)
        if not (reply or understood.is_command or self._has_tool_model()):
            reply = await self._explain_error(turn, understood)
        return reply, meaning

    async def _is_lookup(self, turn: Turn, meaning: Interpretation, site: Site) -> bool:
        """Whether an unclear turn asks for a named machine's data, and for nothing likelier."""
        words = await self.model.interpreter()
        tokens = words.tokens(turn.text, site)
        asked = read_question(turn.text, site.machines, site.groups).arguments or {}
        is_likeliest = all(each.intent.name == "query" for each in meaning.options[:1])
        is_plain = not (words.names_a_change(tokens) or values(tokens, Kind.SOFTWARE, Kind.JOB))
        is_asking = "?" in turn.text or has("^<question_words>|<inquiries>", turn.text)
        is_specific = asked.keys() >= {"machine", "attributes"} and not has("<why>", turn.text)
        return meaning.verdict in _OPEN and is_likeliest and is_plain and is_asking and is_specific

    def _is_no_small_talk(
        self, turn: Turn, understood: Understood, meaning: Interpretation
    ) -> bool:
        """Whether apparent small talk is for a model, or objects to a request: "sorry, not so"."""
        names = {each.intent.name for each in meaning.options} & SMALL_TALK
        may_object = names - {"thanks"} and self._last_approval(turn, understood)
        return bool(names and (may_object or self._has_tool_model()))

    async def _by_small_model(
        self, turn: Turn, understood: Understood, meaning: Interpretation, site: Site
    ) -> str | None:
        """Let a small model choose among unsure readings, or answer an off-topic question."""
        if not (self._planner.is_in_charge and meaning.verdict in _OPEN):
            return None
        about = self.commands.thread(turn.conversation).machine
        readings = await self.model.readings(turn.text, site, about)
        if readings is None:
            return await self._planner.answer(turn) if meaning.verdict is Verdict.UNKNOWN else None
        chosen = await self._planner.choose(turn, readings)
        if chosen is None or (match := _command(turn, chosen, site)) is None:
            return None
        return await self.carry_out(turn, understood, Plan(steps=(match,), is_inferred=True))

    async def _explain_error(self, turn: Turn, understood: Understood) -> str | None:
        """Return the manual passage that explains a pasted error message, if any."""
        if not _ERROR_MESSAGE.search(turn.text) or not await _is_in_manual(turn.text):
            return None
        match = _match(turn, "manual", "search_manual", {"question": turn.text})
        return await self._run(turn, understood, match)

    async def _act(
        self, turn: Turn, understood: Understood, meaning: Interpretation, site: Site
    ) -> str | None:
        [best], language = meaning.options, turn.language
        if has_message(key := f"meaning-reply-{best.intent.name}"):
            turn.meta["intent"] = best.intent.name
            return translate(key, language)
        match = _command(turn, best, site)
        if match is None:
            return await self._ask(turn, meaning, site)
        if best.missing and understood.is_command:
            return None
        if missing := sorted(best.missing - {"machine"}):
            turn.meta["intent"] = match.intent
            return self._ask_for(turn, match, best, missing[0])
        if best.intent.is_change:
            selection = best.slots.get("machine")
            is_for_all = selection == ALL or (
                selection in site.groups and has("<restrictions>|(?!<plurals>)<nouns>", turn.text)
            )
            ignored = other_requests(turn.text, best, await self.model.interpreter())
            ignored = ignored or unexplained(turn.text, meaning.ignored, is_for_all=is_for_all)
            if best.intent.action.includes:  # its second verb may come from the remark
                ignored = meaning.ignored
            if ignored:
                return self._hold_back(turn, match, best, ignored)
            meaning = replace(meaning, ignored=())
        return await self._call(turn, understood, match, meaning, site)

    def _hold_back(self, turn: Turn, match: Match, binding: Binding, ignored: Sequence[str]) -> str:
        """Name the words that may restrict a change, and offer the change without them."""
        words, language = _quoted(turn, ignored), turn.language
        if binding.missing:
            return translate("meaning-partial", language, words=words)
        offer = self._offer(turn, "meaning-choose", [Choice(label_of(binding, language), match)])
        return f"{translate('dialogue-unknown-words', language, words=words)} {offer}"

    async def _call(
        self, turn: Turn, understood: Understood, match: Match, meaning: Interpretation, site: Site
    ) -> str | None:
        [best], language = meaning.options, turn.language
        about = self.commands.thread(turn.conversation).machine
        if best.missing and about in site.machines and not best.intent.is_change:
            reply = await self._run(turn, understood, edited(match, machine=about))
        elif best.missing:
            reply = await self._run(turn, understood, self._matcher.which(match, site.machines))
            if reply and best.intent.is_change:
                reply = f"{label_of(best, language)}\n{reply}"
        elif best.intent.is_change and await self._needs_no_approval(turn, match):
            # A policy allows changes that were asked for. This one is inferred.
            reply = self._offer(turn, "meaning-choose", [Choice(label_of(best, language), match)])
        else:
            reply = await self._run(turn, understood, match)
        if reply and meaning.ignored:
            reply += "\n" + translate(
                "meaning-ignored", language, words=_quoted(turn, meaning.ignored)
            )
        return reply

    def _ask_for(self, turn: Turn, match: Match, binding: Binding, slot: str) -> str:
        """Ask for the value of a slot; the next turn completes the command."""
        arguments = binding.intent.action.arguments
        key = next(name for name, value in arguments.items() if slot_of(value) == slot)
        blanks = {key: BLANK} | ({"machine": HERE} if "machine" in binding.missing else {})
        thread = self.commands.thread(turn.conversation)
        return thread.ask_for([edited(match, **blanks)], key, turn.language)

    async def _ask(self, turn: Turn, meaning: Interpretation, site: Site) -> str | None:
        """Offer candidate commands, or explain why none ran. None leaves the turn unanswered."""
        verdict = meaning.verdict
        if self._has_tool_model() and verdict is not Verdict.UNSURE:
            return None
        if verdict is Verdict.PARTIAL:
            return translate("meaning-partial", turn.language, words=_quoted(turn, meaning.ignored))
        choices = [
            Choice(label, match, each if verdict is Verdict.UNSURE else None)
            for each in meaning.options
            if (match := _command(turn, each, site))
            and (label := await specific_label(each, match, site))
        ]
        if verdict is Verdict.NO_REQUEST:
            return self._offer(turn, "meaning-no-request", choices)
        if verdict is Verdict.SEVERAL:
            return self._offer(turn, "meaning-several", choices)
        reply = self._offer(turn, "meaning-choose", choices) if choices else None
        words = sorted(
            {w for each in meaning.options if each.intent.is_change for w in each.unknown}
        )
        if reply and words:
            unknown = translate("dialogue-unknown-words", turn.language, words=_quoted(turn, words))
            reply = f"{unknown} {reply}"
        return reply

    def _offer(self, turn: Turn, heading: str, choices: Sequence[Choice]) -> str:
        self._keep_offer(turn, choices)
        lines = [f"{number}. {choice.label}" for number, choice in enumerate(choices, 1)]
        return "\n".join([translate(heading, turn.language, count=len(choices)), *lines])

    def _keep_offer(self, turn: Turn, choices: Sequence[Choice]) -> None:
        if choices:
            self._offers[turn.conversation] = _Offer(choices, datetime.now(UTC))
            turn.meta["choices"] = [{"label": each.label, "say": each.label} for each in choices]

    async def _answer_to_offer(self, turn: Turn, understood: Understood) -> str | None:
        """Run the offered command that the user picks. Offers expire after one turn."""
        offer = self._offers.pop(turn.conversation, None)
        if offer is None or not timedelta(0) <= turn.said_at - offer.at <= _OFFER_LIFETIME:
            return None
        choices, language = offer.choices, offer.choices[0].match.language
        choice = picked(turn.text, choices, self._matcher.language(language))
        # A yes or no answers the newest question, which may be an approval's.
        is_newest = all(approval.created_at < offer.at for approval in understood.waiting)
        intent = understood.found.intent if understood.found and is_newest else None
        if choice is None:
            if intent == "no":
                return translate("command-dropped", language)
            if intent != "yes":
                return None
            if len(choices) > 1:
                return self._offer(turn, "meaning-choose", choices)
            [choice] = choices
        turn.language = language
        example = choice.example if turn.by_operator else None
        if example and example.unknown and example.slots.get("machine") == ALL:
            example = None  # the unknown word may narrow "all", so keep asking
        if example and not self._gate.redact.holds_secret(example.slots["text"]):
            await self.model.learn(example)
        return await self._run(turn, Understood(understood.waiting), choice.match)

    async def _run(
        self, turn: Turn, understood: Understood, found: Match | Ambiguity | None
    ) -> str | None:
        if found is not None and has_message(key := f"meaning-reply-{found.intent}"):
            return translate(key, turn.language)
        if isinstance(found, Match) and (key := _vague(found, turn.text)):
            turn.meta["intent"] = found.intent
            thread = self.commands.thread(turn.conversation)
            return thread.ask_for([edited(found, **{key: BLANK})], key, turn.language)
        if turn.restriction and isinstance(found, Match) and is_change(self._gate, found):
            words = _quoted(turn, [turn.restriction])
            return translate("meaning-partial", turn.language, words=words)
        reply = await self.commands.answer(turn, replace(understood, found=found))
        fix = turn.meta.pop("fix", None)
        if fix and (tool := self._gate.tools.get(fix["tool"])):
            match = _match(turn, "fix", tool.name, fix["arguments"])
            self._keep_offer(turn, [Choice(tool.title(match.arguments, turn.language), match)])
        return reply

    async def _needs_no_approval(self, turn: Turn, match: Match) -> bool:
        """Whether the policy would let a call change something without asking."""
        gate = self._gate
        if not turn.by_operator:
            return False
        try:
            tool = gate.tool(match.tool or "")
            given = await gate.settled(tool, validate_arguments(tool, match.arguments))
        except MusterError:
            return False  # the call itself reports it
        risk = tool.risk(given)
        verdict = gate.judged(tool, given, risk, turn.caller).verdict
        return risk is not Risk.READ and verdict is PolicyVerdict.ALLOW

    def _has_tool_model(self) -> bool:
        return any(each.usable and each.expert.calls_tools for each in self._router.experts())


def _command(turn: Turn, binding: Binding, site: Site) -> Match | None:
    """Build the tool call for a parsed intent; None if the tool cannot answer the sentence."""
    intent, arguments, text = binding.intent, binding.arguments, binding.slots["text"]
    if intent.name == "query":
        return _query(turn, text, site, ",".join(values(binding.tokens, Kind.SELECTION)))
    if intent.name == "troubleshoot":
        arguments = parse_complaint(text, site.machines)
        named = values(binding.tokens, Kind.JOB, Kind.SELECTION)
        if targets := [name for name in named if name in site.jobs or name in site.machines]:
            arguments |= {"target": targets[0]}
    return _match(turn, intent.name, intent.action.tool, arguments)


def _query(turn: Turn, text: str, site: Site, selected: str = "") -> Match | None:
    """The query for a question, with the words that it leaves out. None if they state a wish."""
    reading = read_question(text, site.machines, site.groups)
    is_wish = has("<obligations>", " ".join(reading.unknown)) and "?" not in text
    if reading.arguments is None or (is_wish and not has("<question_words>", text)):
        return None
    ignored = {"ignored": list(reading.unknown)} if reading.unknown else {}
    overview = {"machine": selected} if selected not in {"", ALL} else {}
    return _match(turn, "query", "query_fleet", (reading.arguments or overview) | ignored)


def _vague(step: Match, text: str) -> str | None:
    """The argument that is no name, unless quoted: "put lab-3 in a different group"."""
    names = {key: str(step.arguments.get(key)) for key in ("name", "group", "user", "package")}
    vague = (key for key, name in names.items() if pattern("<vague>").fullmatch(name))
    return next(vague, None) if has("<vague>", text) else None


async def _is_in_manual(text: str) -> bool:
    return bool(await asyncio.to_thread(lambda: manual().search(text, limit=1)))


def _match(turn: Turn, intent: str, tool: str | None, arguments: dict[str, Any]) -> Match:
    return Match(intent=intent, tool=tool, arguments=arguments, language=turn.language)


def _quoted(turn: Turn, words: Sequence[str]) -> str:
    return ", ".join(translate("quoted", turn.language, text=word) for word in words)
