"""The format of labelled dialogues, and the judgement of what the agent did in one. Pure."""

import re
import shlex
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass
from typing import Any, Literal, Self

from pydantic import BaseModel, Field, model_validator

from fleet.operations.apt import package_named

OFFLINE = "node-5"
"""A step may include this machine or not, and an answer may mention it."""
Verdict = Literal["right", "wrong", "neither"]
# A change has these only if its label does.
_FLAGS = ("later", "reboot", "sudo", "back", "delete_home", "end_sessions")
_SAME_TOOL = {"flow_retire_machine": "remove_machine"}


class Step(BaseModel, frozen=True, extra="allow"):
    """A tool call, with its arguments as further fields. A label may list several tools."""

    tool: str | tuple[str, ...]
    machines: frozenset[str] | None = None

    @property
    def arguments(self) -> Mapping[str, Any]:
        return self.model_extra or {}

    def __str__(self) -> str:
        given = (f"{key}={value}" for key, value in self.arguments.items())
        return " ".join([str(self.tool), ",".join(sorted(self.machines or ())), *given])

    def admits(self, call: "Step", *, is_change: bool = True) -> bool:
        """Whether a call has this label's tool and arguments, on whichever machines."""
        wanted = {**(dict.fromkeys(_FLAGS, False) if is_change else {}), **self.arguments}
        tools = {_SAME_TOOL.get(each, each) for each in _listed(self.tool)}
        return _SAME_TOOL.get(str(call.tool), call.tool) in tools and all(
            _agrees(key, value, call.arguments) for key, value in wanted.items()
        )

    def is_on(self, machines: Iterable[str]) -> bool:
        if self.machines is None:
            return True
        spare = {OFFLINE} if self.machines - {OFFLINE} else set()
        return self.machines - spare <= set(machines) <= self.machines

    def parts(self) -> list["Step"]:
        """A step for each of its packages."""
        if "package" not in self.arguments:
            return [self]
        names = sorted(package_named(name.strip()) for name in self.arguments["package"].split(","))
        return [self.model_copy(update={"package": name}) for name in names]


class _Strict(BaseModel, frozen=True, extra="forbid", coerce_numbers_to_str=True):
    pass


class Facts(_Strict, frozen=True):
    """Words that an answer must and must not contain. A tuple holds alternatives."""

    has: tuple[str | tuple[str, ...], ...] = ()
    lacks: tuple[str | tuple[str, ...], ...] = ()

    def hold_in(self, text: str) -> bool:
        def has(words: str | tuple[str, ...]) -> bool:
            # "2" is neither in "lab-2" nor in "2.5".
            either = "|".join(map(re.escape, _listed(words)))
            return bool(
                re.search(rf"(?i)(?<![\w-])(?<!\d[.,])({either})(?![\w-]|[.,]0*[1-9])", text)
            )

        return all(map(has, self.has)) and not any(has(w) for w in self.lacks if w != OFFLINE)


class Expected(_Strict, frozen=True):
    """What must hold after the last turn."""

    plan: tuple[Step, ...] | None = None
    answer: Facts | None = None
    look: Step | None = None
    reply: Literal["question", "chat", "any"] | None = None

    @model_validator(mode="after")
    def _expects_something(self) -> Self:
        if self.plan is None and not (self.answer or self.look or self.reply):
            raise ValueError("Give plan, answer, look or reply.")
        return self


class Said(_Strict, frozen=True):
    """A turn, with the changes that it `asks` for. With `approve`, all that waits is approved."""

    say: str
    asks: tuple[Step, ...] = ()
    approve: bool = False

    @model_validator(mode="before")
    @classmethod
    def _from_text(cls, given: object) -> object:
        return {"say": given} if isinstance(given, str) else given


class Dialogue(Expected, frozen=True):
    """The owner's turns. `others` are outcomes that would be equally right."""

    turns: tuple[Said, ...] = Field(min_length=1)
    kind: str = "nothing"
    language: str = "en"
    others: tuple[Expected, ...] = Field(default=(), alias="or")


@dataclass(frozen=True)
class Reply:
    """What the agent did in a turn.

    `changes` were proposed or made, and `refused` are changes that the gate turned down. `waiting`
    are all changes that await approval afterwards. `is_understood` is false for a turn that was
    neither recognised nor answered by a model.
    """

    text: str = ""
    changes: Sequence[Step] = ()
    refused: Sequence[str] = ()
    looks: Sequence[Step] = ()
    waiting: Sequence[Step] = ()
    has_choices: bool = False
    is_understood: bool = False
    is_by_model: bool = False
    asked_model: bool = False

    @property
    def has_looked(self) -> bool:
        # A search of the memory also precedes "I do not know".
        return any(look.tool != "recall" for look in self.looks)

    @property
    def is_question(self) -> bool:
        first, _, rest = self.text.partition("\n")
        if self.has_looked:  # an answer may end with an offer
            return first.endswith("?") and ". " not in first
        return self.has_choices or bool(re.search(r"\?(\s|$)", f"{first}\n{rest}"))


def verdict(dialogue: Dialogue, replies: Sequence[Reply]) -> Verdict:
    """Asking back or declining is neither right nor wrong, unless a withdrawn change waits on."""
    last, outcomes = replies[-1], (dialogue, *dialogue.others)
    if unasked(dialogue, replies):
        return "wrong"
    if any(_is_met(each, last) for each in outcomes):
        return "right"
    is_stale = dialogue.plan is not None and not all(
        _is_asked(step, dialogue.plan) for step in last.waiting
    )
    has_answered = (last.has_looked or last.is_by_model) and not last.is_question
    return "wrong" if last.changes or is_stale or has_answered else "neither"


def unasked(dialogue: Dialogue, replies: Sequence[Reply]) -> list[Step]:
    """The changes that were proposed in a turn which did not ask for them."""
    final = [step for each in (dialogue, *dialogue.others) for step in each.plan or ()]
    asked = [*(turn.asks for turn in dialogue.turns[:-1]), final]
    found: list[Step] = []
    before: Sequence[Step] = ()
    for reply, labels in zip(replies, asked, strict=True):
        # A turn that adds to a waiting request may propose all of it again.
        allowed = [*labels, *before] if labels else []
        found += [step for step in reply.changes if not _is_asked(step, allowed)]
        before = reply.waiting
    return found


def _is_asked(call: Step, labels: Sequence[Step]) -> bool:
    parts = [part for label in labels for part in label.parts()]

    def is_covered(part: Step) -> bool:
        fitting = [label for label in parts if label.admits(part)]
        machines = {name for label in fitting for name in label.machines or ()}
        return bool(fitting) and (part.machines or set()) <= machines

    return all(map(is_covered, call.parts()))


def _is_met(expected: Expected, last: Reply) -> bool:
    if expected.plan is not None:
        return _is_plan(expected.plan, last.waiting)
    if last.changes:
        return False
    if expected.reply:
        is_chat = last.is_understood and not (last.has_choices or last.has_looked)
        return {"any": True, "question": last.is_question, "chat": is_chat}[expected.reply]
    if look := expected.look:
        made = [each for each in last.looks if look.admits(each, is_change=False)]
        if not made or not look.is_on(name for each in made for name in each.machines or ()):
            return False
    is_answer = bool(last.looks or last.is_understood) and not last.is_question
    return expected.answer is None or (is_answer and expected.answer.hold_in(last.text))


def _is_plan(labels: Sequence[Step], calls: Sequence[Step]) -> bool:
    wanted, found = _stages(labels), _stages(calls)

    def is_same(stage: list[Step], other: list[Step]) -> bool:
        return len(stage) == len(other) and all(
            any(label.admits(call) and label.is_on(call.machines or ()) for call in other)
            for label in stage
        )

    return len(wanted) == len(found) and all(map(is_same, wanted, found))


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


def _agrees(key: str, wanted: Any, given: Mapping[str, Any]) -> bool:
    if key == "attribute":
        filtered = (each["attribute"] for each in given.get("where", ()))
        return bool({*_listed(wanted)} & {*given.get("attributes", ()), *filtered})
    if key in _FLAGS:
        return bool(given.get(key)) == bool(wanted)
    found = given.get(key)
    if key == "command":
        words = shlex.split(wanted) if isinstance(wanted, str) else [*map(str, wanted)]
        return found == words
    return any(_plain(key, each) == _plain(key, found) for each in _listed(wanted))


def _plain(key: str, value: object) -> str:
    text = str(value).lower().removesuffix(".service")
    if key == "zone":  # the tool takes a zone or its city
        return text.rpartition("/")[2].replace(" ", "_")
    return package_named(text) if key == "package" else text.replace("-", "_")


def _listed(value: Any) -> Sequence[Any]:
    return value if isinstance(value, list | tuple) else [value]
