"""Answers a turn by the cheapest means: template, classifier, manual or language model."""

import asyncio
import re
from collections.abc import Awaitable, Callable, Sequence
from dataclasses import dataclass, replace
from datetime import UTC, datetime, timedelta
from typing import Any

from agent_app.approvals.gate import Gate
from agent_app.approvals.policy import Verdict as PolicyVerdict
from agent_app.approvals.validation import validate_arguments
from agent_app.conversation.briefing import Briefer, Briefing
from agent_app.conversation.choices import Choice, label_of, picked
from agent_app.conversation.commands import Commands, Understood
from agent_app.conversation.meaning_model import MeaningModel
from agent_app.conversation.planner import Planner
from agent_app.conversation.small_model import SmallModels
from agent_app.conversation.turns import Turn
from agent_app.intents.matcher import LONGEST_TEXT, Matcher
from agent_app.intents.meaning.binding import Binding
from agent_app.intents.meaning.interpreter import Interpretation, Verdict
from agent_app.intents.meaning.sentence import Kind, Site, values
from agent_app.intents.results import Ambiguity, Match, Plan
from agent_app.memory.facts import Memory
from agent_app.models import Risk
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
    ) -> None:
        self.commands = commands
        self._matcher = matcher
        self.model = model
        self._memory = memory
        self._gate = gate
        self._router = router
        self._site = site
        self._briefer = briefer
        self._small_models = SmallModels(router)
        self._planner = Planner(router, memory)
        self._offers: dict[str, _Offer] = {}

    async def answer(self, turn: Turn, understood: Understood) -> str | Briefing:
        """Return the reply, or a briefing for the language model. Raises a tool's MusterError."""
        if reply := await self._answer_to_offer(turn, understood):
            return reply
        is_loose = understood.typed is None and await self._is_loose(turn, understood.found)
        if not is_loose and (reply := await self._run(turn, understood, understood.found)):
            return reply
        experts = [status.expert for status in self._router.experts()]
        meaning = None
        if (is_loose or not understood.is_command) and not split_mark(turn.text, experts)[0]:
            reply, meaning = await self._by_meaning(turn, understood)
        if is_loose:
            reply = reply or await self._run(turn, understood, understood.found)
        reply = reply or self._small_models.answer(turn, is_classified=meaning is not None)
        return reply or await self._briefer.brief(turn, meaning)

    async def carry_out(self, turn: Turn, understood: Understood, plan: Plan) -> str | None:
        """Answer a plan's questions, or request one approval for all steps if any is a change.

        Returns the reply; None if a step is left to a model. Raises a tool's MusterError.
        """
        if not any(map(self._is_change, plan.steps)):
            replies = [await self._run(turn, understood, step) for step in plan.steps]
            return "\n".join(filter(None, replies)) or None
        call = plan.as_call()
        if plan.is_inferred and await self._needs_no_approval(turn, call):
            # A policy allows changes that were asked for. This one is inferred.
            title = self._gate.tool(call.tool or "").title(call.arguments, turn.language)
            return self._offer(turn, "meaning-choose", [Choice(title, call)])
        return await self._run(turn, understood, call)

    def _is_change(self, step: Match) -> bool:
        tool = self._gate.tools.get(step.tool or "")
        return tool is not None and tool.risk(step.arguments) is not Risk.READ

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
        if meaning is not None and meaning.verdict is Verdict.SURE:
            reply = await self._act(turn, understood, meaning, site)
        elif meaning is not None and not understood.is_command:
            reply = await self._by_small_model(turn, understood, meaning, site)
            reply = reply or await self._ask(turn, meaning, site)
        if not (reply or understood.is_command or self._has_tool_model()):
            reply = await self._explain_error(turn, understood)
        return reply, meaning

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
        if chosen is None or (match := await _command(turn, chosen, site)) is None:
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
            return translate(key, language)
        match = await _command(turn, best, site)
        if match is None:
            return await self._ask(turn, meaning, site)
        if best.missing and understood.is_command:
            return None
        if best.missing - {"machine"}:
            return translate("meaning-incomplete", language, label=label_of(best, language))
        if best.missing:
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

    async def _ask(self, turn: Turn, meaning: Interpretation, site: Site) -> str | None:
        """Offer candidate commands, or explain why none ran. None leaves the turn unanswered."""
        verdict = meaning.verdict
        if self._has_tool_model() and verdict is not Verdict.UNSURE:
            return None
        if verdict is Verdict.PARTIAL:
            return translate("meaning-partial", turn.language, words=_quoted(turn, meaning.ignored))
        choices = [
            Choice(
                label_of(each, turn.language), match, each if verdict is Verdict.UNSURE else None
            )
            for each in meaning.options
            if (match := await _command(turn, each, site, is_choice=True))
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
            reply += "\n" + translate("meaning-ignored", turn.language, words=_quoted(turn, words))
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


async def _command(
    turn: Turn, binding: Binding, site: Site, *, is_choice: bool = False
) -> Match | None:
    """Build the tool call for a parsed intent; None if the tool cannot answer the sentence."""
    intent, arguments, text = binding.intent, binding.arguments, binding.slots["text"]
    if intent.name == "query":
        reading = read_question(text, site.machines, site.groups)
        if reading.arguments is None and not is_choice:
            return None
        ignored = {"ignored": list(reading.unknown)} if reading.unknown else {}
        selected = ",".join(values(binding.tokens, Kind.SELECTION))
        overview = {"machine": selected} if selected not in {"", ALL} else {}
        arguments = (reading.arguments or overview) | ignored
    elif intent.name == "troubleshoot":
        arguments = parse_complaint(text, site.machines)
        named = values(binding.tokens, Kind.JOB, Kind.SELECTION)
        if targets := [name for name in named if name in site.jobs or name in site.machines]:
            arguments |= {"target": targets[0]}
    elif intent.name == "manual" and is_choice and not await _is_in_manual(text):
        return None
    return _match(turn, intent.name, intent.action.tool, arguments)


async def _is_in_manual(text: str) -> bool:
    return bool(await asyncio.to_thread(lambda: manual().search(text, limit=1)))


def _match(turn: Turn, intent: str, tool: str | None, arguments: dict[str, Any]) -> Match:
    return Match(intent=intent, tool=tool, arguments=arguments, language=turn.language)


def _quoted(turn: Turn, words: Sequence[str]) -> str:
    return ", ".join(translate("quoted", turn.language, text=word) for word in words)
