"""Runs what a turn was understood to ask for, or offers it as a choice."""

from collections.abc import Sequence
from dataclasses import dataclass, replace
from datetime import timedelta
from itertools import takewhile
from typing import Any

from agent_app.approvals.gate import Gate
from agent_app.approvals.policy import Verdict as PolicyVerdict
from agent_app.approvals.validation import validate_arguments
from agent_app.conversation.choices import (
    picked,
)
from agent_app.conversation.commands import Commands, Understood
from agent_app.conversation.dialogue.planner import is_change
from agent_app.conversation.dialogue.reader import BLANK
from agent_app.conversation.dialogue.steps import edited
from agent_app.conversation.dialogue.words import has, pattern
from agent_app.conversation.meaning_model import MeaningModel
from agent_app.conversation.thread import Choice, Offer
from agent_app.conversation.turns import Turn
from agent_app.intents.matcher import Matcher
from agent_app.intents.meaning.binding import Binding
from agent_app.intents.meaning.sentence import Kind, Site, values
from agent_app.intents.results import Ambiguity, Match, Plan
from agent_app.models import Approval, Risk
from agent_app.tools.query.question import read_question
from agent_app.tools.troubleshooting.question import parse_complaint
from fleet.errors import MusterError
from fleet.messages import has_message, translate
from fleet.selection import ALL

_OFFER_LIFETIME = timedelta(minutes=10)


@dataclass(frozen=True)
class Calls:
    """Every call passes `Commands` and the approval gate. Methods raise a tool's MusterError."""

    commands: Commands
    matcher: Matcher
    model: MeaningModel
    gate: Gate

    async def run(
        self, turn: Turn, understood: Understood, found: Match | Ambiguity | None
    ) -> str | None:
        if found is not None and has_message(key := f"meaning-reply-{found.intent}"):
            return translate(key, turn.language)
        if isinstance(found, Match) and (key := _vague(found, turn.text)):
            turn.meta["intent"] = found.intent
            thread = self.commands.thread(turn.conversation)
            return thread.ask_for([edited(found, **{key: BLANK})], key, turn.language)
        if turn.restriction and isinstance(found, Match) and is_change(self.gate, found):
            words = quoted(turn, [turn.restriction])
            return translate("meaning-partial", turn.language, words=words)
        reply = await self.commands.answer(turn, replace(understood, found=found))
        fix = turn.meta.pop("fix", None)
        if fix and (tool := self.gate.tools.get(fix["tool"])):
            match = call_of(turn, "fix", tool.name, fix["arguments"])
            self._keep_offer(turn, [Choice(tool.title(match.arguments, turn.language), match)])
        return reply

    async def carry_out(self, turn: Turn, understood: Understood, plan: Plan) -> str | None:
        """Answer a plan's questions, or request one approval for all steps if any is a change.

        Returns the reply; None if a step is left to a model. Raises a tool's MusterError.
        """
        questions = [*takewhile(lambda step: not is_change(self.gate, step), plan.steps)]
        replies = [await self.run(turn, understood, step) for step in questions]
        if rest := plan.steps[len(questions) :]:
            call = Plan(steps=rest).as_call()
            # A policy allows changes that were asked for. This one is inferred.
            if plan.is_inferred and await self.needs_no_approval(turn, call):
                replies.append(self.offer_call(turn, call))
            else:
                replies.append(await self.run(turn, understood, call))
        return "\n".join(filter(None, replies)) or None

    def offer_call(self, turn: Turn, call: Match) -> str:
        title = self.gate.tool(call.tool or "").title(call.arguments, turn.language)
        return self.offer(turn, "meaning-choose", [Choice(title, call)])

    def offer(self, turn: Turn, heading: str, choices: Sequence[Choice]) -> str:
        self._keep_offer(turn, choices)
        lines = [f"{number}. {choice.label}" for number, choice in enumerate(choices, 1)]
        return "\n".join([translate(heading, turn.language, count=len(choices)), *lines])

    def _keep_offer(self, turn: Turn, choices: Sequence[Choice]) -> None:
        if choices:
            self.commands.thread(turn.conversation).offer = Offer(tuple(choices))
            turn.meta["choices"] = [{"label": each.label, "say": each.label} for each in choices]

    async def answer_to_offer(self, turn: Turn, understood: Understood) -> str | None:
        """Run the offered command that the user picks. Offers expire after one turn."""
        thread = self.commands.thread(turn.conversation)
        offer, thread.offer = thread.offer, None
        if offer is None or not timedelta(0) <= turn.said_at - offer.at <= _OFFER_LIFETIME:
            return None
        choices, language = offer.choices, offer.choices[0].match.language
        choice = picked(turn.text, choices, self.matcher.language(language))
        # A yes or no answers the newest question, which may be an approval's.
        is_newest = all(approval.created_at < offer.at for approval in understood.waiting)
        intent = understood.found.intent if understood.found and is_newest else None
        if choice is None:
            if intent == "no":
                return translate("command-dropped", language)
            if intent != "yes":
                return None
            if len(choices) > 1:
                return self.offer(turn, "meaning-choose", choices)
            [choice] = choices
        turn.language = language
        if choice.example and turn.by_operator:
            await self.model.learn(*choice.example)
        return await self.run(turn, Understood(understood.waiting), choice.match)

    def last_approval(self, turn: Turn, understood: Understood) -> Approval | None:
        """The approval of the conversation's last request, if it still waits."""
        exchanges = self.commands.thread(turn.conversation).exchanges
        asked = exchanges[-1].data.get("approval") if exchanges else None
        return next((each for each in understood.waiting if each.id == asked), None)

    async def needs_no_approval(self, turn: Turn, match: Match) -> bool:
        """Whether the policy would let a call change something without asking."""
        gate = self.gate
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


def command_of(turn: Turn, binding: Binding, site: Site) -> Match | None:
    """Build the tool call for a parsed intent; None if the tool cannot answer the sentence."""
    intent, arguments, text = binding.intent, binding.arguments, binding.slots["text"]
    if intent.name == "query":
        return query_of(turn, text, site, ",".join(values(binding.tokens, Kind.SELECTION)))
    if intent.name == "troubleshoot":
        arguments = parse_complaint(text, site.machines)
        named = values(binding.tokens, Kind.JOB, Kind.SELECTION)
        if targets := [name for name in named if name in site.jobs or name in site.machines]:
            arguments |= {"target": targets[0]}
    return call_of(turn, intent.name, intent.action.tool, arguments)


def query_of(turn: Turn, text: str, site: Site, selected: str = "") -> Match | None:
    """The query for a question, with the words that it leaves out. None if they state a wish."""
    reading = read_question(text, site.machines, site.groups)
    is_wish = has("<obligations>", " ".join(reading.unknown)) and "?" not in text
    if reading.arguments is None or (is_wish and not has("<question_words>", text)):
        return None
    ignored = {"ignored": list(reading.unknown)} if reading.unknown else {}
    overview = {"machine": selected} if selected not in {"", ALL} else {}
    return call_of(turn, "query", "query_fleet", (reading.arguments or overview) | ignored)


def _vague(step: Match, text: str) -> str | None:
    """The argument that is no name, unless quoted: "put lab-3 in a different group"."""
    names = {key: str(step.arguments.get(key)) for key in ("name", "group", "user", "package")}
    vague = (key for key, name in names.items() if pattern("<vague>").fullmatch(name))
    return next(vague, None) if has("<vague>", text) else None


def call_of(turn: Turn, intent: str, tool: str | None, arguments: dict[str, Any]) -> Match:
    return Match(intent=intent, tool=tool, arguments=arguments, language=turn.language)


def quoted(turn: Turn, words: Sequence[str]) -> str:
    return ", ".join(translate("quoted", turn.language, text=word) for word in words)
