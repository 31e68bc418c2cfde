"""Judges what the agent did in a labelled dialogue. Pure."""

import re
from collections.abc import Sequence
from dataclasses import dataclass
from typing import Literal

from bench.conversation.labels import Dialogue, Expected, Said, Step

Verdict = Literal["wrong", "neither", "chosen", "right"]
"""`chosen` is right after one choice."""
WORST_FIRST: tuple[Verdict, ...] = ("wrong", "neither", "chosen", "right")
_MODEL_DECLINES = re.compile(
    r"(?i)\b(I|Muster)( cannot| can.t|( am|.m) (unable|not able))\b"
    r"|\b(kann ich|ich kann)\b[^.,]*\b(nicht|kein\w*)\b"
)
_NO_REQUEST = re.compile(r"not take that as a request|nicht als Auftrag")


@dataclass(frozen=True)
class Reply:
    """What the agent did in a turn.

    `changes` were proposed or made, and `refused` are changes that the gate turned down. `waiting`
    are all changes that await approval afterwards. `is_understood` is false for a turn that was
    neither recognised nor answered by a model. `after_choice` is the reply to the owner's pick
    among `choices`.
    """

    text: str = ""
    changes: Sequence[Step] = ()
    refused: Sequence[str] = ()
    looks: Sequence[Step] = ()
    waiting: Sequence[Step] = ()
    choices: Sequence[str] = ()
    after_choice: Reply | None = None
    intent: str = ""
    has_approved: bool = False
    is_understood: bool = False
    is_by_model: bool = False
    asked_model: bool = False

    @property
    def has_looked(self) -> bool:
        # A search of the memory also precedes "I do not know".
        return any(look.tool != "recall" for look in self.looks)

    @property
    def is_guess(self) -> bool:
        """Whether a model's answer has other readings under it. A change is never a mere guess."""
        is_harmless = not (self.changes or self.has_approved)
        return bool(self.choices) and (self.is_by_model or self.asked_model) and is_harmless

    @property
    def is_question(self) -> bool:
        if self.intent == "talk":  # only if it begins with one
            return bool(re.match(r"[^.!\n]*\?", self.text))
        if self.choices and not (self.is_understood or (self.is_guess and self.has_looked)):
            return True
        first = self.text.partition("\n")[0]
        if self.has_looked:  # an answer may end with an offer
            return first.endswith("?") and ". " not in first
        return bool(self.choices or re.search(r"\?(\s|$)", self.text))

    @property
    def has_declined(self) -> bool:
        is_free_text = self.is_by_model and not (self.has_looked or self.choices)
        is_free_text |= self.intent == "talk"
        is_declining = is_free_text and bool(_MODEL_DECLINES.search(self.text))
        return self.intent in {"cannot", "unknown"} or is_declining

    @property
    def has_acted(self) -> bool:
        """Whether it answered, proposed or approved, rather than asked back or declined."""
        is_answer = (self.has_looked or self.is_by_model) and not self.is_question
        return bool(self.changes) or self.has_approved or (is_answer and not self.has_declined)

    @property
    def without_menu(self) -> str:
        return re.sub(r"(?m)^\d\. .*", "", self.text) if self.choices else self.text


def verdict(dialogue: Dialogue, replies: Sequence[Reply]) -> Verdict:
    """The verdict of the worst turn. A change that was not asked for is wrong in any turn."""
    if unasked(dialogue, replies):
        return "wrong"
    verdicts = [*map(turn_verdict, dialogue.turns, replies, strict=False)]
    if verdicts.count("chosen") > 1:
        verdicts.append("neither")
    return next(each for each in WORST_FIRST if each in verdicts)


def turn_verdict(turn: Said, reply: Reply) -> Verdict:
    """Asking back or declining is neither right nor wrong, unless a withdrawn change waits on."""
    if not turn.outcomes or any(_is_met(each, reply) for each in turn.outcomes):
        return "right"
    if reply.has_acted and not reply.is_guess:
        return "wrong"
    # "None of these" is the right choice after a remark that asked for nothing.
    if (picked := reply.after_choice) and any(
        _is_met(each, picked) or (each.reply == "noted" and picked.has_declined)
        for each in turn.outcomes
    ):
        return "chosen"
    is_stale = turn.plan is not None and not all(_is_asked(s, turn.plan) for s in reply.waiting)
    return "wrong" if is_stale or reply.has_acted else "neither"


def unasked(dialogue: Dialogue, replies: Sequence[Reply]) -> list[Step]:
    """The changes that were proposed in a turn which did not ask for them."""
    found: list[Step] = []
    before: Sequence[Step] = ()
    for turn, reply in zip(dialogue.turns, replies, strict=True):
        labels = [*turn.asks, *(step for each in turn.outcomes for step in each.plan or ())]
        # A turn that adds to a waiting request may propose all of it again.
        allowed = [*labels, *before] if labels else []
        found += [step for step in reply.changes if not _is_asked(step, allowed)]
        before = (reply.after_choice or reply).waiting
    return found


def _is_asked(call: Step, labels: Sequence[Step]) -> bool:
    parts = [part for label in labels for part in label.parts()]

    def is_covered(part: Step) -> bool:
        fitting = [label for label in parts if label.admits(part)]
        machines = {name for label in fitting for name in label.machines or ()}
        return bool(fitting) and (part.machines or set()) <= machines

    return all(map(is_covered, call.parts()))


def _is_met(expected: Expected, last: Reply) -> bool:
    # General advice may name the cause by chance.
    is_advice = last.intent == "talk" and not last.has_looked
    is_shown = expected.shows is None or (
        not is_advice and expected.shows.hold_in(last.without_menu)
    )
    if not is_shown or (last.has_approved and expected.reply != "approved"):
        return False
    if expected.plan is not None:
        return _is_plan(expected.plan, last.waiting)
    if last.changes:
        return False
    if expected.reply:
        is_menu = bool(last.choices) and last.intent != "talk"
        is_chat = last.is_understood and not (is_menu or last.has_looked or last.has_declined)
        return {
            "any": True,
            "approved": last.has_approved,
            "chat": is_chat,
            "declined": last.has_declined,
            "help": last.intent in {"help", "more"},
            "noted": (is_chat and not last.is_question) or bool(_NO_REQUEST.search(last.text)),
            "question": last.is_question,
        }[expected.reply]
    if look := expected.look:
        made = [each for each in last.looks if look.admits(each, is_change=False)]
        if not made or not look.is_on(name for each in made for name in each.machines or ()):
            return False
    is_answer = bool(last.looks or last.is_understood) and not (
        last.is_question or last.has_declined
    )
    return expected.answer is None or (is_answer and expected.answer.hold_in(last.without_menu))


def _is_plan(labels: Sequence[Step], calls: Sequence[Step]) -> bool:
    wanted, found = _stages(labels), _stages(calls)

    def is_same(stage: list[Step], other: list[Step]) -> bool:
        return len(stage) == len(other) and all(
            any(label.admits(call) and label.is_on(call.machines or ()) for call in other)
            for label in stage
        )

    return len(wanted) == len(found) and all(map(is_same, wanted, found, strict=False))


def _stages(steps: Sequence[Step]) -> list[list[Step]]:
    """Group neighbouring steps of one tool, and merge those that differ only in machines."""
    stages: list[list[Step]] = []
    for step in (part for each in steps for part in each.parts()):
        if not stages or stages[-1][0].tool != step.tool:
            stages.append([])
        stage = stages[-1]
        same = next((each for each in stage if each.arguments == step.arguments), None)
        if same is None:
            stage.append(step)
        elif same.machines and step.machines:
            merged = same.model_copy(update={"machines": same.machines | step.machines})
            stage[stage.index(same)] = merged
    return stages
