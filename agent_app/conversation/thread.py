"""A conversation's topic: its last requests, their results, and the question that is open."""

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, field
from datetime import UTC, datetime
from typing import Any

from agent_app.conversation.dialogue.words import has
from agent_app.conversation.turns import Turn
from agent_app.intents.results import Ambiguity, Match, Plan
from fleet.messages import has_message, translate
from fleet.selection import ALL

_ABOUT_ALL = frozenset({"awake", "machines", "query_fleet"})
_EXCHANGES_KEPT = 12
_LONGEST_RESULT = 2_000

INSTEAD = frozenset({"instead", "other"})
"""Intents that redirect the last command to a different machine, replacing its target."""
SAME = INSTEAD | {"meant"}
"""Intents that apply the last command to another machine."""

Which = Callable[[Match, Sequence[str]], Ambiguity]
"""Builds the clarifying question that asks which machine a command is for."""


@dataclass
class Exchange:
    """A turn's steps, and its last result: the text, and in `data` the ids of what it started.

    `found` are the machines that an answer singled out, such as those with updates.
    `next_steps` are the changes that it suggests, such as updating them.
    """

    turn: str
    steps: list[Match]
    is_change: bool = False
    text: str = ""
    at: datetime = field(default_factory=lambda: datetime.now(UTC))
    data: Mapping[str, Any] = field(default_factory=dict)
    found: tuple[str, ...] | None = None
    next_steps: tuple[Match, ...] = ()
    result: str = ""
    has_result: bool = False
    is_withdrawn: bool = False


@dataclass(frozen=True)
class Pending:
    """Steps that lack the argument `key`, which the last answer asked for."""

    steps: tuple[Match, ...]
    key: str
    choices: tuple[str, ...] = ()


@dataclass(frozen=True)
class Choice:
    """A call offered to the user. If chosen, `example` (masked text, intent) is learned."""

    label: str
    match: Match
    example: tuple[str, str] | None = None


@dataclass(frozen=True)
class Offer:
    choices: tuple[Choice, ...]
    at: datetime = field(default_factory=lambda: datetime.now(UTC))


@dataclass
class Thread:
    """A conversation's language, last machine and command, and open question with its choices."""

    language: str | None = None
    machine: str | None = None
    command: Match | None = None
    asked: Ambiguity | None = None
    choices: tuple[str, ...] = ()
    exchanges: list[Exchange] = field(default_factory=list)
    pending: Pending | None = None
    offer: Offer | None = None

    def begin(self, turn: Turn, call: Match, *, is_change: bool) -> None:
        """Record a call before it runs, so that a refused one can be corrected."""
        steps = [*Plan.of(call).steps]
        last = self.exchanges[-1] if self.exchanges else None
        if last is not None and last.turn == turn.id and last.is_change == is_change:
            last.steps += steps
        else:
            self.exchanges.append(Exchange(turn.id, steps, is_change, turn.text))
            del self.exchanges[:-_EXCHANGES_KEPT]
        before = None if call.tool in _ABOUT_ALL else self.machine
        self.machine = steps[-1].arguments.get("machine") or before

    def end(self, data: Mapping[str, Any], text: str = "") -> None:
        """Record the result of the call that was begun last."""
        last = self.exchanges[-1]
        step, calls = last.steps[-1], [data["fix"]] if data.get("fix") else data.get("next", ())
        last.data = {key: data[key] for key in ("run", "approval", "change") if key in data}
        last.result, last.has_result = text[:_LONGEST_RESULT], True
        last.found = found_in(step, data, last.text)
        last.next_steps = tuple(Match(intent="fix", language=step.language, **c) for c in calls)
        if last.found is not None:
            self.machine = last.found[0] if len(last.found) == 1 else None

    def change_topic(self) -> None:
        """Forget the requests that a follow-up could repeat; keep the changes, to undo them."""
        self.command = self.pending = None
        if self.exchanges and self.exchanges[-1].steps:
            self.exchanges.append(Exchange("", []))

    def ask_for(self, steps: Sequence[Match], key: str, language: str) -> str:
        """Return the question for a missing argument, which the next turn can answer."""
        self.pending = Pending(tuple(steps), key)
        own = f"dialogue-missing-{key}"
        return translate(own if has_message(own) else "dialogue-missing", language, name=key)

    def ask(self, question: Ambiguity) -> str:
        """Record a question about a machine, so that the next turn can answer it."""
        self.asked = question if question.choices else None
        self.choices = question.choices
        if question.tool and question.slot == "machine":
            self.command = Match.model_validate(question.model_dump(include={*Match.model_fields}))
        return question.question

    def again(self, said: Match, names: Sequence[str], which: Which) -> Match | Ambiguity | None:
        """Repeat the last command (by default a status query) for another machine. Returns None if
        "the other one" cannot be resolved.
        """
        command = self.command or Match(
            intent="machine", tool="machine", arguments={}, language=said.language
        )
        command = command.model_copy(update={"language": said.language})
        meant = said.arguments.get("machine")
        if meant is None:
            pool = self.choices if self.machine in self.choices else names
            others = [name for name in pool if name != self.machine]
            if self.command is None or self.machine is None or not others:
                return None
            if len(others) > 1:
                return which(command, others)
            [meant] = others
        return command.model_copy(update={"arguments": {**command.arguments, "machine": meant}})


def found_in(step: Match, data: Mapping[str, Any], question: str = "") -> tuple[str, ...] | None:
    """The machines that a result singles out; None if it is about all that were asked about."""
    table, given = data.get("machines"), step.arguments
    if not isinstance(table, Mapping):
        return None
    if step.tool != "query_fleet":
        is_search = given.keys() & {"package", "service"} and has("<searches>", question)
        wanted = not has("<negations>", question)
        fitting = tuple(name for name, found in table.items() if holds(found) is wanted)
        return fitting if is_search and fitting else None
    if given.get("aggregate") in {"most", "least"}:
        name = given["attributes"][0]
        values = {m: row[name] for m, row in table.items() if row[name] is not None}
        ranked = sorted(values, key=values.__getitem__, reverse=given["aggregate"] == "most")
        best = [machine for machine in ranked if values[machine] == values[ranked[0]]]
        return tuple(ranked[: given["limit"]] if "limit" in given else best)
    is_yes_no = given.get("aggregate") in {"any", "all"} and given.get("machine", ALL) != ALL
    return tuple(table) if given.get("where") and not is_yes_no else None


def holds(found: Mapping[str, Any]) -> bool | None:
    """Whether a machine has a package or runs a service; None if it did not answer."""
    if "error" in found:
        return None
    states = {row.get("state") for row in found.get("rows", ())}
    return bool(found.get("version")) or bool(states & {"running", "active"})
