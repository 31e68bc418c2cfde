"""Runs what a turn was understood to ask for, or offers it as a choice."""

from collections.abc import Awaitable, Callable, Sequence
from dataclasses import dataclass, replace
from datetime import timedelta
from itertools import takewhile

from agent_app.approvals.gate import Gate
from agent_app.approvals.policy import Verdict as PolicyVerdict
from agent_app.approvals.validation import validate_arguments
from agent_app.conversation.approval_answers import asked_in
from agent_app.conversation.commands import Commands, Understood
from agent_app.conversation.decision import Candidate, Source
from agent_app.conversation.dialogue.choices import CANNOT, WITHDRAW, buttons, call_of, menu, picked
from agent_app.conversation.dialogue.moves import Move
from agent_app.conversation.dialogue.planner import is_change
from agent_app.conversation.dialogue.reader import BLANK
from agent_app.conversation.dialogue.references import HERE
from agent_app.conversation.dialogue.thread import Choice, Offer, Pending
from agent_app.conversation.dialogue.words import has, pattern
from agent_app.conversation.meaning_model import MeaningModel
from agent_app.conversation.turns import Turn
from agent_app.intents.matcher import Matcher
from agent_app.intents.results import Ambiguity, Match, Plan, edited
from agent_app.intents.selections import Site
from agent_app.records import Approval
from catalogue.operation import Risk
from fleet.base.messages import has_message, translate
from standalone.base.errors import MusterError

_OFFER_LIFETIME = timedelta(minutes=10)
_ALL_OF_IT = r"(?<!\bat )(?<!after )(?:<both>|(?!<articles>)<heads>)(?: <glue>)*\W*$"


@dataclass(frozen=True)
class Calls:
    """Every call passes `Commands` and the approval gate. Methods raise a tool's MusterError."""

    commands: Commands
    matcher: Matcher
    model: MeaningModel
    gate: Gate
    site: Callable[[], Awaitable[Site]]

    async def act(self, turn: Turn, understood: Understood, candidate: Candidate) -> str | None:
        """Act on a checked candidate; None if it has nothing to answer, such as a stray "yes"."""
        thread, move = self.commands.thread(turn.conversation), candidate.move
        thread.pending, before = move.pending, thread.last
        turn.meta |= {"approval": move.shows.id} if move.shows else {}
        if candidate.is_exact and not move.withdraws:
            found = candidate.found if isinstance(candidate.found, Ambiguity) else candidate.call
            return await self.run(turn, understood, found)
        thread.asked, turn.meta["intent"] = None, "dialogue"
        read = replace(turn, text=candidate.gist) if candidate.gist else turn
        # Withdraw first: the old request must not wait on if the new one is refused.
        call, taken = candidate.call, [move.withdraws] if move.withdraws else []
        if taken and not call and has(_ALL_OF_IT, read.text):
            taken = asked_in(turn.conversation, understood.waiting)
        replies: list[str | None] = [await self.commands.withdraw(turn, each) for each in taken]
        rest = Understood([each for each in understood.waiting if each not in taken])
        try:
            if call and move.is_guess:
                replies.append(self.offer_call(turn, call))
            elif call and is_incomplete(call):
                replies += [candidate.label, await self.run(read, rest, call)]
            elif call:
                replies.append(await self._carry_out(read, rest, Plan.of(call)))
        except MusterError as error:
            replies.append(str(error))
        turn.tainted |= read.tainted
        thread.last.is_vague |= move.is_vague and thread.last is not before
        return "\n".join(filter(None, (*replies, move.text))) or None

    async def run(
        self, turn: Turn, understood: Understood, found: Match | Ambiguity | None
    ) -> str | None:
        """Make a call, or ask for what it lacks."""
        if found is not None and has_message(f"meaning-reply-{found.intent}"):
            turn.meta["intent"] = found.intent
            return turn.translate(f"meaning-reply-{found.intent}")
        if isinstance(found, Match):
            is_update = any(step.tool == "update_machine" for step in Plan.of(found).steps)
            if is_update and has("<security>", turn.text):
                note = turn.translate("dialogue-all-updates")
                if found.arguments.get("machine") == HERE:
                    return f"{note} {await self.run(replace(turn, text=''), understood, found)}"
                return f"{note} {self.offer_call(turn, found)}"
            if key := _lacking(found, turn.text):
                turn.meta["intent"] = found.intent
                thread = self.commands.thread(turn.conversation)
                thread.pending = Pending((edited(found, **{key: BLANK}),), key)
                return thread.pending.question(turn.language)
            if found.arguments.get("machine") == HERE:
                machines = (await self.site()).machines
                found = self.matcher.which(edited(found, machine=None), machines)
        reply = await self.commands.answer(turn, replace(understood, found=found))
        fix = turn.meta.pop("fix", None)
        if fix and fix["tool"] in self.gate.tools:
            self.offer_call(turn, call_of(turn, "fix", fix["tool"], fix["arguments"]))
        return reply

    async def _carry_out(self, turn: Turn, understood: Understood, plan: Plan) -> str | None:
        """Answer a plan's questions, or request one approval for all steps if any is a change.

        Returns the reply; None if a step is left to a model.
        """
        questions = [*takewhile(lambda step: not is_change(self.gate, step), plan.steps)]
        replies = [await self.run(turn, understood, step) for step in questions]
        if rest := plan.steps[len(questions) :]:
            call = Plan(steps=rest).as_call()
            # A policy allows changes that were asked for. This one is inferred.
            if await self.needs_no_approval(turn, call):
                replies.append(self.offer_call(turn, call))
            else:
                replies.append(await self.run(turn, understood, call))
        return "\n".join(filter(None, replies)) or None

    def offer_call(self, turn: Turn, call: Match) -> str:
        title = self.gate.tool(call.tool or "").title(call.arguments, turn.language)
        return self.offer(turn, [Choice(title, call)])

    def offer(self, turn: Turn, choices: Sequence[Choice]) -> str:
        """Keep choices for the next turn to pick from, and return their menu."""
        choices = choices[:1] if turn.is_by_ear else choices
        self.commands.thread(turn.conversation).offer = Offer(tuple(choices))
        turn.meta["choices"] = buttons(choices)
        return menu(choices, turn.language, by_ear=turn.is_by_ear)

    def offer_aside(self, turn: Turn, others: Sequence[Choice]) -> str:
        """Add choices to those of the answer, if it has any, and return their short menu."""
        if turn.is_by_ear:
            return ""
        thread = self.commands.thread(turn.conversation)
        choices = (*(thread.offer.choices if thread.offer else ()), *others)
        thread.offer, turn.meta["choices"] = Offer(choices, asides=len(others)), buttons(choices)
        return menu(choices, turn.language, "meaning-otherwise")

    async def answer_to_offer(self, turn: Turn, understood: Understood) -> str | Candidate | None:
        """The offered call that the user picks, or a reply. Offers expire after one turn."""
        thread = self.commands.thread(turn.conversation)
        offer, thread.offer = thread.offer, None
        if offer is None or not timedelta(0) <= turn.said_at - offer.at <= _OFFER_LIFETIME:
            return None
        choices, language = offer.choices, offer.choices[0].match.language
        choice = picked(turn.text, choices, self.matcher.language(language))
        # A yes or no answers the newest question, which may be an approval's.
        is_newest = all(approval.created_at < offer.at for approval in understood.waiting)
        intent = understood.found.intent if understood.found and is_newest else None
        offered = choices[: len(choices) - offer.asides]
        if offered or understood.waiting:
            choices = offered
        if choice is None and (not choices or any(c.match.intent == WITHDRAW for c in choices)):
            return None  # a bare yes or no shows the waiting request again
        if choice is None:
            if intent != "yes":
                return translate("command-dropped", language) if intent == "no" else None
            choice, *others = (each for each in choices if each.match.intent != CANNOT)
            if others:
                return self.offer(turn, choices)
        turn.language = thread.language = language
        approval = self.last_approval(turn, understood)
        if choice.match.intent == WITHDRAW:
            return await self.commands.withdraw(turn, approval) if approval else None
        if choice.example and turn.by_operator:
            await self.model.learn(*choice.example)
        # Another choice replaces what the model guessed.
        return Candidate(
            Source.CHOICE, choice.match, move=Move(withdraws=approval if offer.asides else None)
        )

    def last_approval(self, turn: Turn, understood: Understood) -> Approval | None:
        """The approval of the conversation's last request, if it still waits."""
        asked = self.commands.thread(turn.conversation).last.data.get("approval")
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


def is_incomplete(call: Match) -> bool:
    return any(value in (HERE, BLANK) for value in call.arguments.values())


def _lacking(step: Match, text: str) -> str | None:
    """The argument that is blank, or no name unless quoted: "put lab-3 in a different group"."""
    names = ("name", "group", "user", "package") if has("<vague>", text) else ()
    vague = [key for key in names if pattern("<vague>").fullmatch(str(step.arguments.get(key)))]
    return next((k for k, value in step.arguments.items() if value == BLANK or k in vague), None)
