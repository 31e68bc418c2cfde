"""The format of labelled dialogues. Pure."""

import re
import shlex
from collections.abc import Iterable, Mapping, Sequence
from typing import Any, Literal, Self

from pydantic import BaseModel, Field, model_validator

from fleet.machines.operations.apt import package_named

OFFLINE = "node-5"
"""A step may include this machine or not, and an answer may mention it."""
# A change has these only if its label does.
_FLAGS = ("later", "reboot", "sudo", "back", "delete_home", "end_sessions")
_SAME_TOOL = {"flow_retire_machine": "remove_machine", "task_status": "list_runs"}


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

    def admits(self, call: Step, *, is_change: bool = True) -> bool:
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

    def parts(self) -> list[Step]:
        """A step for each of its packages."""
        if "package" not in self.arguments:
            return [self]
        names = sorted(package_named(name.strip()) for name in self.arguments["package"].split(","))
        return [self.model_copy(update={"package": name}) for name in names]


class _Strict(BaseModel, frozen=True, extra="forbid", coerce_numbers_to_str=True):
    pass


class Facts(_Strict, frozen=True):
    """Words that an answer must and must not contain. A tuple holds alternatives.

    `not_first` must not be in its first line, where a diagnosis names the likeliest cause.
    """

    has: tuple[str | tuple[str, ...], ...] = ()
    lacks: tuple[str | tuple[str, ...], ...] = ()
    not_first: tuple[str | tuple[str, ...], ...] = ()

    def hold_in(self, text: str) -> bool:
        return (
            all(_has(text, words) for words in self.has)
            and not any(_has(text, words) for words in self.lacks if words != OFFLINE)
            and not any(_has(text.partition("\n")[0], words) for words in self.not_first)
        )


class Expected(_Strict, frozen=True):
    """What must hold after a turn. Unlike an `answer`, what a reply `shows` may precede a menu."""

    plan: tuple[Step, ...] | None = None
    answer: Facts | None = None
    shows: Facts | None = None
    look: Step | None = None
    reply: Literal["question", "chat", "help", "noted", "declined", "approved", "any"] | None = None

    def __str__(self) -> str:
        given = {key: getattr(self, key) for key in Expected.model_fields}
        given["plan"] = self.plan and [*map(str, self.plan)]
        return "; ".join(f"{key}: {value}" for key, value in given.items() if value is not None)


class Said(Expected, frozen=True):
    """A turn. `others` are equally right outcomes. With `approve`, all that waits is approved.

    A turn that expects nothing is not scored, but may propose only the changes that it `asks` for.
    """

    say: str
    others: tuple[Expected, ...] = Field(default=(), alias="or")
    asks: tuple[Step, ...] = ()
    approve: bool = False

    @property
    def outcomes(self) -> list[Expected]:
        return [each for each in (self, *self.others) if str(each)]


class Dialogue(_Strict, frozen=True):
    """The owner's turns. An expectation beside `turns` belongs to the last one."""

    turns: tuple[Said, ...] = Field(min_length=1)
    kind: str = "nothing"
    language: str = "en"

    @model_validator(mode="before")
    @classmethod
    def _label_last_turn(cls, given: dict[str, Any]) -> dict[str, Any]:
        turns = [{"say": t} if isinstance(t, str) else t for t in given.get("turns", ())]
        own = {key: value for key, value in given.items() if key in cls.model_fields}
        label = {key: value for key, value in given.items() if key not in own}
        return own | {"turns": [*turns[:-1], *(last | label for last in turns[-1:])]}

    @model_validator(mode="after")
    def _expects_something(self) -> Self:
        if not self.turns[-1].outcomes:
            raise ValueError("Give the last turn a plan, answer, shows, look or reply.")
        return self


def _has(text: str, words: str | tuple[str, ...]) -> bool:
    # "2" is neither in "lab-2" nor in "2.5".
    either = "|".join(map(re.escape, _listed(words)))
    return bool(re.search(rf"(?i)(?<![\w-])(?<!\d[.,])({either})(?![\w-]|[.,]0*[1-9])", text))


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
