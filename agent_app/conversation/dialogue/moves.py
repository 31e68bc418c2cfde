"""Reads a turn as an answer, an undo, a follow-up or a new request, and resolves its steps."""

from collections.abc import Sequence
from dataclasses import dataclass, field, replace

from agent_app.approvals.gate import Gate
from agent_app.approvals.queue import ApprovalQueue
from agent_app.conversation.approval_answers import NOT_DONE, asked_in
from agent_app.conversation.dialogue.amendments import AGGREGATES, MARKERS
from agent_app.conversation.dialogue.causes import details, why
from agent_app.conversation.dialogue.clauses import ORDERING, Clauses
from agent_app.conversation.dialogue.context import Context
from agent_app.conversation.dialogue.reader import BLANK, Draft
from agent_app.conversation.dialogue.references import (
    HERE,
    REFERRING,
    THOSE,
    has_reference,
    unclear_condition,
)
from agent_app.conversation.dialogue.resolver import Resolver, Unresolved
from agent_app.conversation.dialogue.sentences import SentenceReader
from agent_app.conversation.dialogue.steps import QUERY, on, selection_of
from agent_app.conversation.dialogue.thread import Exchange, Question, Thread
from agent_app.conversation.dialogue.undo import UNDO, Undoer, undoing
from agent_app.conversation.dialogue.words import PUNCTUATION, form, has, is_only, pattern, without
from agent_app.conversation.turns import Turn
from agent_app.intents.results import Match, Plan, edited
from agent_app.intents.tokens import Kind
from agent_app.records import Approval, ApprovalState
from agent_app.tools.query.question import parse_question
from fleet.base.messages import join_and

_MOST_NAMED = 8
_OPENING = rf"^(?:(?:<regrets>(?=,)|{MARKERS})\b[\s,.!:–-]*)+"
_CLOSING = r"(?:<additions>|<closings>)(?! (?:of|the|\w+-\d+ (?:to|in)))"
_REJECTED_VERBS = (
    r"<negators> (?P<old>[^,]+)(?:,| <contrasts>)",
    r"<negators> (?P<old>[^,]+?)(?=[.!]?$)",
)
_CORRECTING = "<corrections>|<narrowing>|<rejections>"
_AROUND_AN_ORDER = "<then>|<interjections>|<padding>|<agreeing>|<narrowing>"


def is_go_ahead(text: str) -> bool:
    return is_only("<doing>", text, beside="<then>|<interjections>")


@dataclass(frozen=True)
class Move:
    """What to do for a turn: first withdraw an approval, then carry out `plan`, then say `text`.

    A plan that `is_guess` is offered as a choice. One that `is_vague` may cover more machines than
    were meant. `text` asks the `question`, or is about the approval that it `shows`.
    """

    plan: Plan | None = None
    text: str = ""
    withdraws: Approval | None = None
    is_guess: bool = False
    is_vague: bool = False
    question: Question = field(default_factory=Question)
    shows: Approval | None = None


@dataclass
class Mover:
    """Finds one turn's move. `waiting` are the approvals that the speaker may decide on."""

    gate: Gate
    approval_queue: ApprovalQueue
    undoer: Undoer
    turn: Turn
    thread: Thread
    reader: SentenceReader
    context: Context
    waiting: Sequence[Approval]

    @property
    def last(self) -> Exchange | None:
        return next((each for each in self.context.exchanges[:1] if each.steps), None)

    @property
    def approval(self) -> Approval | None:
        """The approval of the last request, if it still waits."""
        asked = self.last.data.get("approval") if self.last else None
        return next((each for each in self.waiting if each.id == asked), None)

    async def move(self, text: str, pending: Question | None) -> Move | None:
        if pending and (move := await self._answer(pending, text)):
            return move
        if is_only("<undo>", text, beside=f"{MARKERS}|<regrets>"):
            return await self._undo()
        rest = without(f"<rejections>|{MARKERS}", text)  # "skip the first one", "not lab-1"
        is_rejection = has("<rejections> .+", text)
        old = asked_in(self.turn.conversation, self.waiting)[:-1] if is_rejection else []
        old = [each for each in old if has("^<first>$", rest) or rest in each.arguments.values()]
        is_dropped = is_only("<cancellations>", text, beside=f"{MARKERS}|<regrets>")
        if self.approval and (old or is_dropped):
            return Move(withdraws=old[0] if old else self.approval)
        if self.approval and has(r"(?:<quantifiers>|<needs>) <things>\W*$", text):
            return None  # only its meaning tells whether "we need it" takes the request back
        if (move := await self.next_step(text)) or is_go_ahead(text):
            return move
        return self._inquiry(text) or await self._follow_up(text) or await self._request(text)

    async def next_step(self, text: str) -> Move | None:
        """Read "do that", also "tomorrow" or "on lab-2", as the change that a result suggested."""
        if self.last is None or not self.last.next_steps:
            return None
        reader, draft = self.reader, Draft(self.last.next_steps, text)
        tokens = reader.words.tokens(without(_AROUND_AN_ORDER, text), reader.site)
        words = [t for t in tokens if t.kind in {Kind.WORD, Kind.COMMA} or has("<every>", t.raw)]
        said = " ".join(token.raw for token in words)
        verb = without(f"<prepositions>|<every>|{REFERRING}", said)
        found = reader.matcher.match(verb, machines=()) if has("^<light_verbs>", verb) else None
        is_go = is_only("<doing>|<light_verbs> (?:<both>|<every>)", said, beside="<prepositions>")
        if not (is_go or (found and found.intent == "yes")):
            return None
        if rest := [token.raw for token in tokens if token not in words]:
            draft = reader.amendment(" ".join(rest), draft.steps)
        needing = {name for step in self.last.next_steps for name in self.context.names(step)}
        # For another machine, "do that" repeats the question.
        if not (draft and draft.steps and {*self.context.names(draft.steps[0])} <= needing):
            return None
        return await self._planned([replace(draft, is_guess=bool(draft.steps[1:]))])

    def _inquiry(self, text: str) -> Move | None:
        """Answer "why?" and "which ones?"."""
        step = None
        if self.last and is_only("<why>", text, beside=MARKERS):
            if self.approval:
                return Move(text=self.turn.translate("dialogue-why-approval"), shows=self.approval)
            step = why(self.last, self.context, self.reader.abilities)
        elif self.last and is_only("<details>", text, beside=MARKERS):
            step = details(self.last, self.context)
        return Move(Plan(steps=(step,))) if step else None

    async def _answer(self, pending: Question, text: str) -> Move | None:
        """Complete the request that the last answer asked about."""
        if is_only("<cancellations>", text, beside=MARKERS):
            return Move(text=self.turn.translate("command-dropped"))
        if pending.key == "machine":
            draft = self._chosen(pending, text)
        else:
            draft = self.reader.value(text, pending.steps, pending.key)
        if draft is None and any(BLANK in step.arguments.values() for step in pending.steps):
            # Of a value and a machine, the answer may give the other one, or both.
            draft = self.reader.amendment(text, pending.steps)
            is_answer = draft and draft.steps and draft.steps[0].tool == pending.steps[0].tool
            draft = replace(draft, is_guess=False) if draft and is_answer else None
        return await self._planned([draft]) if draft else None

    def _chosen(self, pending: Question, text: str) -> Draft | None:
        """Read the answer to "which machine?". "Both" and "the second" refer to the choices."""
        probe = Match(intent="", tool=QUERY, arguments={}, language=self.turn.language)
        draft = self.reader.amendment(text, [on(probe, [HERE])])
        if draft is None or not draft.steps or HERE in selection_of(draft.steps[0]):
            return None
        chosen = draft.steps[0].arguments
        if chosen.keys() - {"machine", "exclude"}:
            return None
        asked = Exchange("", [on(probe, pending.names)])
        self.context = replace(self.context, exchanges=[asked], mentioned=None)
        steps = [
            edited(step, **chosen) if {THOSE, HERE} & {*selection_of(step)} else step
            for step in pending.steps
        ]
        return replace(draft, steps=tuple(steps))

    async def _follow_up(self, text: str) -> Move | None:
        """Amend or repeat the last request."""
        if self.last is None:
            return None
        amend = self._after_change if self.last.is_change else self._after_question
        return await amend(self.last, text)

    async def _after_change(self, last: Exchange, text: str) -> Move | None:
        is_open = bool(self.approval) or last.is_withdrawn or not last.has_result
        adds, corrects = has("<additions>|<adders>", text), has(_CORRECTING, text)
        repeats = adds or has("<repeats>", text)
        if not (is_open or corrects or repeats or has("^<prepositions>", text)):
            return None
        replaces = is_open and (corrects or not repeats)
        draft = self._with_sudo(last, text) if is_open else None
        replaces |= draft is not None
        draft = draft or self.reader.amendment(text, last.steps, extends=replaces and adds)
        if draft is None or draft.steps == tuple(last.steps):
            return None
        if not draft.steps:
            return Move(withdraws=self.approval) if self.approval else None
        if not self.reader.is_change(draft.steps[-1]):
            return await self._after_question(last, text)
        # "Not lab-2" cannot take back what has run, and must not repeat it on the others.
        is_too_late = not replaces and has("<rejections>", text) and not repeats
        if is_too_late or (draft.is_guess and not (corrects or repeats)):
            return None
        return await self._planned([draft], replaces=replaces, is_same=True)

    def _with_sudo(self, last: Exchange, text: str) -> Draft | None:
        """Read "with sudo" as the end of the last sentence."""
        is_user = [step.tool for step in last.steps] == ["add_user"]
        said = without("<additions>", text)
        if is_user and is_only("<admin>", said, beside=f"{MARKERS}|<glue>|<wishes>"):
            return Draft((edited(last.steps[0], sudo=True),), text)
        return None

    async def _after_question(self, last: Exchange, text: str) -> Move | None:
        draft, site = self.reader.amendment(text, last.steps), self.reader.site
        if draft is None or not draft.steps or has("<adders> (?:<things>|<personal>)", text):
            return None
        is_bare = not has(f"{_CORRECTING}|<additions>|<repeats>", text)
        own = parse_question(text, site.machines, site.groups) or {}
        is_own = bool(own.keys() - {"attributes"}) and (
            own.get("aggregate") != "total" or has("<total>", text)
        )
        is_own &= not (draft.reference or has("<comparatives>", text))
        if draft.steps == tuple(last.steps) and not (draft.reference or has("<repeats>", text)):
            return None
        if is_bare and (is_own or draft.is_guess):
            return None
        if not self.reader.matcher.machine_in(text, site.machines):
            draft = self._compared(draft, text)
        return await self._planned([draft], is_same=True)

    def _compared(self, draft: Draft, text: str) -> Draft:
        """Rank the machines that were spoken of, where the last question was about only one."""
        step = draft.steps[0]
        is_compared = step.arguments.get("aggregate") in AGGREGATES and not draft.steps[1:]
        if not is_compared or self.context.names(step)[1:] or THOSE in selection_of(step):
            return draft
        pool = self.context.pool if has("<comparatives>", text) else self.context.series
        return replace(draft, steps=(on(step, pool if pool[1:] else self.context.fleet),))

    async def _request(self, text: str) -> Move | None:
        """Read a sentence that has a verb: several requests, or one with a reference."""
        before = self.last.steps if self.last else []
        text = await self._without_old_verb(text, before) if self.approval else text
        opening = hit[0] if (hit := pattern(_OPENING).match(text)) else ""
        body = text.removeprefix(opening)
        # In "remove vlc and install mpv instead", the word is about the first clause.
        closing = pattern(_CLOSING).finditer(text) if len(Clauses.of(body)) == 1 else ()
        markers = " ".join([opening, *(each[0] for each in closing)])
        request = without(_CLOSING, body)
        corrects = bool(before) and has("<corrections>", markers)
        is_plain = request == self.turn.text.strip(" .!?") and len(Clauses.of(request)) == 1
        is_plain &= not has(ORDERING, request)
        drafts = self.reader.incomplete(request)
        drafts = [drafts] if drafts else None
        if drafts is None and (not is_plain or has_reference(request, self.reader.site)):
            drafts = await self.reader.sentence(request, before)
        if drafts is None and (unclear := unclear_condition(request)):
            reader = replace(self.reader, named=unclear[1])
            drafts = await reader.sentence(unclear[0], before)
            drafts = drafts if drafts and self.reader.is_change(drafts[-1].steps[-1]) else None
        if not drafts or (not drafts[1:] and self._adds_nothing(drafts[0])):
            return None
        is_change = any(self.reader.is_change(step) for each in drafts for step in each.steps)
        is_same = before and before[-1].tool == drafts[0].steps[0].tool
        corrects |= bool(is_same) and has("<narrowing>", markers)
        if corrects and is_change and not has("<now>", text):
            drafts = [self._at_the_same_time(each, before[-1]) for each in drafts]
        continues = has("<additions>|<corrections>|<repeats>", markers)
        if self.approval and is_change and not corrects and has("<sequels>", text):
            # "And reboot it afterwards" must not run before what still waits.
            drafts, corrects = [Draft(tuple(before), ""), *drafts], True
        return await self._planned(drafts, replaces=corrects and is_change, is_same=continues)

    def _adds_nothing(self, draft: Draft) -> bool:
        """Whether a draft is just the whole sentence as one request, with nothing put in."""
        given = [value for step in draft.steps for value in step.arguments.values()]
        is_completed = draft.reference or draft.is_amendment or HERE in given or BLANK in given
        is_whole = draft.text == self.turn.text.strip(PUNCTUATION) and not draft.steps[1:]
        return is_whole and not is_completed and not (self.last and has(REFERRING, draft.text))

    async def _without_old_verb(self, text: str, before: Sequence[Match]) -> str:
        """Read "don't stop it, restart it" and "remove, not install" as corrections."""
        instead, it = (form(name, self.turn.language) for name in ("instead", "it"))
        same = {HERE, THOSE, *self.context.focus}
        for expression in _REJECTED_VERBS:
            if not (hit := pattern(expression).search(text)):
                continue
            for said in (hit["old"], f"{hit['old']} {it}", f"{HERE} {hit['old']}"):
                draft = await self.reader.clause(said, before, by_meaning=False)
                step = draft and draft.steps[0]
                if step and step.tool == before[-1].tool and {*selection_of(step)} <= same:
                    return f"{instead}, {text[: hit.start()]} {text[hit.end() :]}".strip()
        return text

    def _at_the_same_time(self, draft: Draft, corrected: Match) -> Draft:
        when, can_wait = corrected.arguments.get("when"), self.reader.abilities.schedules
        untimed = [step for step in draft.steps if can_wait(step) and "when" not in step.arguments]
        steps = (edited(step, when=when) if step in untimed else step for step in draft.steps)
        return replace(draft, steps=tuple(steps))

    async def _planned(
        self, drafts: Sequence[Draft], *, replaces: bool = False, is_same: bool = False
    ) -> Move:
        """Resolve the drafts' machines, and ask for what is missing."""
        turn, first = self.turn, drafts[0]
        is_it = not drafts[1:] and (first.reference is None or first.reference.kind == "one")
        look = self.thread.of_the_job(first.steps[0]) if is_it else None
        if look and {*selection_of(first.steps[0])} <= {HERE, THOSE, *look.arguments.values()}:
            return Move(Plan(steps=(look,)))
        withdraws = self.approval if replaces else None
        resolver = Resolver(
            self.context,
            self.reader.abilities,
            lambda tool, arguments: self.gate.call(tool, dict(arguments), turn.caller),
            self.reader.is_change,
            turn.language,
            continues=is_same,
        )
        try:
            steps = await resolver.steps(drafts)
        except Unresolved as question:
            return replace(self._ask_machine(question), withdraws=withdraws)
        blanks = (k for step in steps for k, v in step.arguments.items() if v in (BLANK, [BLANK]))
        if key := next(blanks, None):
            asked = Question(tuple(steps), key)
            text = asked.for_the_value(turn.language)
            return Move(text=text, withdraws=withdraws, question=asked)
        if replaces and self.last and steps == self.last.steps and withdraws:
            withdraws = None
        if (timed := self._timed(steps, drafts)) is None:
            return Move(text=self.turn.translate("dialogue-times"), withdraws=withdraws)
        steps = [step.model_copy(update={"language": turn.language}) for step in timed]
        is_guess = any(each.is_guess for each in drafts) and any(map(self.reader.is_change, steps))
        return Move(Plan(steps=tuple(steps)), " ".join(resolver.notes), withdraws, is_guess)

    def _timed(self, steps: Sequence[Match], drafts: Sequence[Draft]) -> list[Match] | None:
        """Give all steps the sentence's one time; None if it has several, as a plan runs once."""
        times = {step.arguments["when"] for step in steps if "when" in step.arguments}
        if not times or not steps[1:]:
            return [*steps]
        can_wait = all(map(self.reader.abilities.schedules, steps))
        is_now = any(has("<now>", each.text) for each in drafts[drafts[0].is_amendment :])
        if len(times) > 1 or is_now or not can_wait:
            return None
        return [edited(step, when=next(iter(times))) for step in steps]

    def _ask_machine(self, question: Unresolved) -> Move:
        text, asked = str(question), Question(question.steps, "machine", question.choices)
        if 0 < len(question.choices) <= _MOST_NAMED:
            names = join_and(question.choices, self.turn.language)
            text += f" {self.turn.translate('dialogue-choices', machines=names)}"
        return Move(text=text, question=asked if asked.names and asked.steps else Question())

    async def _undo(self) -> Move:
        """Undo the latest change, to the household or, in this conversation, to the fleet."""
        last = next((each for each in self.context.exchanges if each.is_change), None)
        if await self.undoer.is_at_home(self.turn.caller, last):
            step = Match(intent=UNDO, tool=UNDO, arguments={}, language=self.turn.language)
            return Move(Plan(steps=(step,)))
        if last is None or not last.has_result:
            return Move(text=self.turn.translate("dialogue-nothing-to-undo"))
        call = Plan(steps=tuple(last.steps)).as_call()
        tool, arguments = call.tool or "", call.arguments
        if asked := last.data.get("approval"):
            approval = await self.approval_queue.get(asked)
            # Only those who may decide on an approval have it in `waiting`.
            if waits := next((each for each in self.waiting if each.id == asked), None):
                return Move(withdraws=waits)
            if approval.state in {ApprovalState.OPEN, *NOT_DONE}:
                return Move(text=self.turn.translate("dialogue-nothing-to-undo"))
            arguments = approval.arguments
        found = await undoing(tool, arguments, last, self.undoer)
        if not found:
            what = self.gate.tool(tool).title(arguments, self.turn.language)
            return Move(text=self.turn.translate("dialogue-no-inverse", what=what))
        steps = [Match(intent="undo", language=self.turn.language, **each) for each in found]
        return Move(Plan(steps=tuple(steps)))
