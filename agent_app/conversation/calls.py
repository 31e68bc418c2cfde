"""Acts on a checked candidate: makes its calls, asks for what they lack, or offers them."""

import re
from collections.abc import Sequence
from contextlib import suppress
from dataclasses import dataclass, replace
from itertools import takewhile

from agent_app.approvals.policy import Verdict as PolicyVerdict
from agent_app.approvals.validation import validate_arguments
from agent_app.conversation.approval_answers import ApprovalAnswer, asked_in
from agent_app.conversation.commit import Effects, Made
from agent_app.conversation.decision import Candidate, Source
from agent_app.conversation.dialogue.choices import buttons, menu
from agent_app.conversation.dialogue.moves import Move
from agent_app.conversation.dialogue.planner import is_change
from agent_app.conversation.dialogue.reader import BLANK
from agent_app.conversation.dialogue.references import HERE
from agent_app.conversation.dialogue.thread import INSTEAD, SAME, Choice, Question
from agent_app.conversation.dialogue.words import has, pattern
from agent_app.conversation.parsing import matched
from agent_app.conversation.sentence import Sentence
from agent_app.conversation.turns import Turn
from agent_app.errors import UnknownTool
from agent_app.household.reading import CHANGES
from agent_app.intents.matcher import bind_arguments
from agent_app.intents.results import Ambiguity, Match, Plan, edited
from agent_app.memory.amendments import asks_for_memory
from agent_app.records import Approval
from catalogue.operation import Risk
from fleet.base.messages import has_message, localized, word_pattern
from standalone.base.errors import MusterError
from standalone.base.errors import Unreachable as MachineUnreachable

_ALL_OF_IT = r"(?<!\bat )(?<!after )(?:<both>|(?!<articles>)<heads>)(?: <glue>)*\W*$"
_YES = re.compile(rf"{word_pattern('words-agreement')}\b[\s,.!–-]+(?=\w)", re.IGNORECASE)


@dataclass(frozen=True)
class Calls:
    """The calls of one turn, which all pass the approval gate. What they do is noted in `effects`.

    Methods raise a tool's MusterError. They return None where another reader or a model must
    answer, as for a stray "yes".
    """

    sentence: Sentence
    effects: Effects

    @property
    def turn(self) -> Turn:
        return self.sentence.turn

    async def act(self, candidate: Candidate) -> str | None:
        turn, sentence, call = self.turn, self.sentence, candidate.call
        if candidate.source is Source.CHOICE and call:
            turn.language = call.language
            sentence = replace(sentence, typed=None, instead=False)
        if candidate.source is Source.HOUSEHOLD:
            return await self._at_home(candidate.move, is_missed="intent" in candidate.meta)
        if candidate.example and turn.by_operator:
            await sentence.sources.model.learn(*candidate.example)
        if candidate.is_exact and candidate.move == Move():
            unclear = candidate.found if isinstance(candidate.found, Ambiguity) else None
            return await replace(self, sentence=sentence)._exactly(unclear or call)
        if call or candidate.source is not Source.CHOICE:
            turn.meta["intent"] = "dialogue"
        read = replace(turn, text=candidate.variant) if candidate.variant else turn
        reply = await replace(self, sentence=replace(sentence, turn=read))._move(candidate)
        turn.tainted |= read.tainted
        return reply

    async def _at_home(self, move: Move, *, is_missed: bool) -> str | None:
        """Make the household's calls in order, stopping at the first failure.

        With a question, none is made: the calls stay in the thread without a result, for the answer
        to complete. A turn that `is_missed` keeps the last request, so that the owner can try
        again.
        """
        turn, calls = self.turn, move.plan.steps if move.plan else ()
        turn.meta["intent"] = calls[0].tool if calls else "dialogue"
        if move.question.choices:
            offered = self.offer(move.question.choices)
            return move.text or offered
        if move.text:
            self.effects.made += [Made(call, turn.text) for call in calls]
            self.effects.changes_topic = not calls and not is_missed
            return move.text
        replies = []
        for at, call in enumerate(calls, 1):
            try:
                replies.append(await self._with_tool(call))
            except MusterError as error:
                replies.append(str(error))
            if calls[at:] and not self.effects.made[-1].is_ok:
                replies.append(turn.translate("dialogue-rest-undone"))
                break
        return "\n".join(filter(None, replies)) or None

    async def _exactly(self, found: Match | Ambiguity | None) -> str | None:
        """Run an exactly matched command, which may be the answer to the last question."""
        sentence, asked = self.sentence, self.sentence.thread.question
        if sentence.typed and (reply := await (await self._approvals()).by_name(sentence.typed)):
            return reply
        if found and asked.text and asked.names:
            if found.intent == "no":
                self.turn.meta["intent"] = found.intent
                return self.turn.translate("command-dropped")
            if found.intent == "yes" and asked.key != "number":  # a bare yes selects nothing
                self.turn.meta["intent"], self.effects.question = found.intent, asked
                return asked.text
        reply = await self.run(found) if found else None
        replaced = (await self._approvals()).requested if reply and sentence.instead else None
        denials = [await self.withdraw(each) for each in sentence.waiting if each.id == replaced]
        return reply and "\n".join([*denials, reply])

    async def _move(self, candidate: Candidate) -> str | None:
        sentence, call, move = self.sentence, candidate.call, candidate.move
        self.effects.question, self.effects.is_vague = move.question, move.is_vague
        self.turn.meta |= {"approval": move.shows.id} if move.shows else {}
        # Withdraw first: the old request must not wait on if the new one is refused.
        taken = [move.withdraws] if move.withdraws else []
        if taken and not call and has(_ALL_OF_IT, sentence.text):
            taken = asked_in(self.turn.conversation, sentence.waiting)
        replies: list[str | None] = [await self.withdraw(each) for each in taken]
        waiting = [each for each in sentence.waiting if each not in taken]
        rest = replace(self, sentence=replace(sentence, waiting=waiting))
        try:
            if move.question.choices:
                replies.append(self.offer(move.question.choices))
            elif call and move.is_guess:
                replies.append(self._offer_call(call))
            elif call and is_incomplete(call):
                replies += [candidate.label, await rest.run(call)]
            elif call:
                replies.append(await rest._carry_out(Plan.of(call)))
        except MusterError as error:
            replies.append(str(error))
        return "\n".join(filter(None, (*replies, move.text))) or None

    async def _carry_out(self, plan: Plan) -> str | None:
        """Answer a plan's questions, or request one approval for all steps if any is a change."""
        gate = self.sentence.sources.gate
        questions = [*takewhile(lambda step: not is_change(gate, step), plan.steps)]
        replies = [await self.run(step) for step in questions]
        if rest := plan.steps[len(questions) :]:
            call = Plan(steps=rest).as_call()
            # A policy allows changes that were asked for. This one is inferred.
            is_allowed = await self._needs_no_approval(call)
            replies.append(self._offer_call(call) if is_allowed else await self.run(call))
        return "\n".join(filter(None, replies)) or None

    async def run(self, found: Match | Ambiguity) -> str | None:
        """Make a call, or ask for what it lacks."""
        turn = self.turn
        if has_message(f"meaning-reply-{found.intent}"):
            turn.meta["intent"] = found.intent
            return turn.translate(f"meaning-reply-{found.intent}")
        if isinstance(found, Ambiguity):
            return await self._answer(found)
        is_update = any(step.tool == "update_machine" for step in Plan.of(found).steps)
        lacks_machine = found.arguments.get("machine") == HERE
        if is_update and has("<security>", turn.text):
            reply = await self._which(found) if lacks_machine else self._offer_call(found)
            return f"{turn.translate('dialogue-all-updates')} {reply}"
        if key := _lacking(found, turn.text):
            turn.meta["intent"] = found.intent
            self.effects.question = Question((edited(found, **{key: BLANK}),), key)
            return self.effects.question.for_the_value(turn.language)
        return await (self._which(found) if lacks_machine else self._answer(found))

    async def _which(self, call: Match) -> str | None:
        matcher, machines = self.sentence.sources.matcher, self.sentence.site.machines
        return await self._answer(matcher.which(edited(call, machine=None), machines))

    async def _answer(self, found: Match | Ambiguity) -> str | None:
        turn, waiting = self.turn, self.sentence.waiting
        if again := repeated(self.sentence, found)[1]:
            # "Yes, restart it" approves the request. A plain repetition shows it again.
            is_agreed = _YES.match(turn.text)
            turn.meta |= {} if is_agreed else {"again": True}
            found, waiting = self.sentence.call("yes" if is_agreed else "approvals", None), again
        if await self._is_for_a_model(found):
            return None
        turn.meta["intent"] = found.intent
        match self._settled(found):
            case Match(tool=None) as own:
                said = await self._without_tool(own, waiting)
            case Match() as call:
                said = await self._with_tool(call)
            case Ambiguity() | None as unclear:
                said = unclear
        if isinstance(said, Ambiguity):
            self.effects.question = Question.about(said)
            return said.question
        return said

    async def _is_for_a_model(self, found: Match | Ambiguity) -> bool:
        """Whether a bare machine name or "no, lab-2" replies to the model's last message."""
        if found.intent not in {"named", *INSTEAD}:
            return False
        reply = await self._approvals()
        is_asked = reply.last is not None and reply.last.text.rstrip().endswith("?")
        return (is_asked or found.intent in INSTEAD) and reply.answers_a_model

    def _settled(self, found: Match | Ambiguity) -> Match | Ambiguity | None:
        """Supply an implied machine. A follow-up with nothing to repeat asks for the status."""
        thread, machines = self.sentence.thread, self.sentence.site.machines
        if found.intent == "named" and thread.question.text and thread.question.key == "number":
            intent = thread.question.steps[0].intent  # the machine says which approval is meant
            return found.model_copy(update={"intent": intent, "tool": None})
        if isinstance(found, Match):
            if found.intent not in SAME:
                return found
            return found.model_copy(update={"tool": "machine"}) if found.arguments else None
        if found.tool and not found.said and not is_change(self.sentence.sources.gate, found.step):
            return thread.completed(found.step, machines, is_change=False) or found
        if not found.tool or not found.said or machines:
            return found
        # No machine is known, perhaps because the API is unreachable. The tool's error says which.
        return edited(found.step, **{found.slot: found.said})

    async def _with_tool(self, match: Match) -> str | None:
        turn, gate, matcher = self.turn, self.sentence.sources.gate, self.sentence.sources.matcher
        noted = matcher.machine_in(match.arguments.get("text", ""), self.sentence.site.machines)
        machine = match.arguments.get("machine") or noted
        self.effects.made.append(made := Made(match, turn.text, is_change(gate, match), machine))
        texts, actions = [await self._call(match.tool or "", made)], matcher.actions
        for name in actions[match.intent].also if match.intent in actions else ():
            with suppress(MusterError):  # such as a fleet without a cluster
                given = bind_arguments(actions[name], match.arguments)
                result = await gate.call(actions[name].tool or "", given, turn.caller)
                if any(result.data.values()):
                    texts.append(result.text)
                turn.tainted |= result.untrusted
        return "\n".join(filter(None, texts)) or None

    async def _call(self, tool: str, made: Made) -> str | None:
        """Call a tool through the gate.

        None leaves a turn that the tool cannot answer to a model.
        """
        turn, sources, arguments = self.turn, self.sentence.sources, made.call.arguments
        if tool == "recall" and not turn.by_operator and sources.model_answers():
            return None
        try:
            result = await sources.gate.call(tool, arguments, turn.caller)
        except UnknownTool as error:  # its message lists the tools' names, for models
            raise localized(UnknownTool, "call-unavailable") from error
        except MachineUnreachable as error:
            turn.meta["details"] = str(error)
            return turn.translate("command-unreachable", machine=arguments.get("machine", "?"))
        finally:
            turn.tainted = sources.gate.is_tainted(turn.caller)
        made.data = data = result.data
        made.is_ok = result.ok
        is_unknown = tool == "recall" and data.get("memories") == [] and not data.get("remarks")
        is_unfit = data.get("unfit") or (is_unknown and not asks_for_memory(turn.text))
        # A model would store what the tool has refused, in other words.
        if is_unfit and tool not in CHANGES and sources.model_answers():
            return None
        turn.meta |= {"link": result.link} if result.link else {}
        turn.meta |= {"details": result.details} if result.details else {}
        turn.meta |= {"approval": data["approval"]} if "approval" in data else {}
        if (fix := data.get("fix")) and fix["tool"] in sources.gate.tools:
            call = self.sentence.call("fix", fix["tool"], **fix["arguments"])
            self._offer_call(call, data.get("fix_label", ""))
        return result.text

    async def _without_tool(
        self, match: Match, waiting: Sequence[Approval]
    ) -> str | Ambiguity | None:
        """Answer small talk, a request for help or details, or a turn about approvals."""
        sentence, named = self.sentence, match.arguments.get("machine")
        self.effects.made.append(Made(match, sentence.text, machine=named))
        language = sentence.sources.matcher.language(sentence.language)
        if match.intent in {"help", "more"} and not self.turn.sees_fleet:
            return self.turn.translate("people-help")
        if match.intent == "more":
            return language.help
        machine = named or sentence.thread.machine
        if fixed := language.wordings[match.intent].fixed_reply(sentence.site.machines, machine):
            return fixed
        reply = await self._approvals()
        if match.intent != "details":
            return await reply.answer(match, waiting)
        if shown := next(filter(None, (each.meta.get("details") for each in reply.told)), None):
            return f"```\n{shown.replace('```', '´´´')}\n```"  # it must not close the code block
        return self.turn.translate("command-no-details")

    async def withdraw(self, approval: Approval) -> str:
        """Deny an approval that the owner has corrected or taken back; return the reply."""
        self.effects.withdrawn.add(approval.id)
        return await (await self._approvals()).deny(approval)

    async def _approvals(self) -> ApprovalAnswer:
        sources = self.sentence.sources
        if self.effects.shown is None:
            self.effects.shown = [*self.sentence.thread.shown]
        told = await sources.told(self.turn.conversation)
        return ApprovalAnswer(sources.approval_queue, self.turn, told, self.effects.shown)

    def offer(self, choices: Sequence[Choice]) -> str:
        """Keep choices for the next turn to pick from, and return their menu."""
        turn = self.turn
        choices = choices[:1] if turn.is_by_ear else choices
        self.effects.question, turn.meta["choices"] = Question.offering(choices), buttons(choices)
        return menu(choices, turn.language, by_ear=turn.is_by_ear)

    def offer_aside(self, others: Sequence[Choice]) -> str:
        """Add choices to the answer's own question, if it has one, and return their short menu."""
        turn, asked = self.turn, self.effects.question
        if turn.is_by_ear:
            return ""
        offer = Question.offering([*asked.choices, *others])
        self.effects.question = replace(
            asked, choices=offer.choices, asides=len(others), at=offer.at
        )
        turn.meta["choices"] = buttons(offer.choices)
        return menu(offer.choices, turn.language, "meaning-otherwise")

    def _offer_call(self, call: Match, label: str = "") -> str:
        tool = self.sentence.sources.gate.tool(call.tool or "")
        return self.offer([Choice(label or tool.title(call.arguments, self.turn.language), call)])

    async def _needs_no_approval(self, match: Match) -> bool:
        """Whether the policy would let a call change something without asking."""
        turn, gate = self.turn, self.sentence.sources.gate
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


def repeated(
    sentence: Sentence, found: Match | Ambiguity | None
) -> tuple[Match | None, Sequence[Approval]]:
    """The command `found`, or else the one after a yes, and the open approvals that it repeats."""
    here, agreed = asked_in(sentence.turn.conversation, sentence.waiting), _YES.match(sentence.text)
    if here and found is None and agreed:
        found = matched(sentence, sentence.text[agreed.end() :])
    if not isinstance(found, Match):
        return None, ()
    return found, [
        asked
        for asked in here
        if found.tool == asked.tool
        and found.arguments.items() <= asked.arguments.items()
        # "Restart lab-1" is a new request while "restart lab-1 tonight" waits.
        and (agreed or not {"when", "reboot"} & (asked.arguments.keys() - found.arguments))
    ]


def is_incomplete(call: Match) -> bool:
    return any(value in (HERE, BLANK) for value in call.arguments.values())


def _lacking(step: Match, text: str) -> str | None:
    """The argument that is blank, or no name unless quoted: "put lab-3 in a different group"."""
    names = ("name", "group", "user", "package") if has("<vague>", text) else ()
    vague = [key for key in names if pattern("<vague>").fullmatch(str(step.arguments.get(key)))]
    return next((k for k, value in step.arguments.items() if value == BLANK or k in vague), None)
