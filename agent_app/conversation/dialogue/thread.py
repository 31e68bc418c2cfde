"""A conversation's topic: its last requests, their results, and the question that is open."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from datetime import UTC, datetime, timedelta
from typing import Any

from agent_app.conversation.dialogue.steps import selection_of
from agent_app.conversation.dialogue.words import has
from agent_app.intents.results import Ambiguity, Match, edited
from fleet.base.messages import has_message, translate
from fleet.machines.selection import ALL

# The look at a job, and its argument, for each look at a machine.
_OF_A_JOB = {
    "newest_backup": ("browse_backups", "application"),
    "read_journal": ("cluster_logs", "job"),
    **dict.fromkeys(("machine", "awake", "where"), ("cluster_jobs", "job")),
    **dict.fromkeys(("troubleshoot", "list_processes", "doctor"), ("troubleshoot", "target")),
}

LIFETIME = timedelta(minutes=30)
"""For so long, a turn can refer to an exchange."""
INSTEAD = frozenset({"instead", "other"})
"""Intents that redirect the last command to a different machine, replacing its target."""
SAME = INSTEAD | {"meant"}
"""Intents that apply the last command to another machine."""


@dataclass(frozen=True)
class Exchange:
    """A turn's steps, and in `data` the ids of what its last call started.

    `found` are the machines that an answer singled out, such as those with updates.
    `next_steps` are the changes that it suggests, such as updating them.
    `subject` is the kind and name of its job, service or user.
    """

    turn: str
    steps: list[Match]
    is_change: bool = False
    text: str = ""
    at: datetime = field(default_factory=lambda: datetime.now(UTC))
    data: Mapping[str, Any] = field(default_factory=dict)
    found: tuple[str, ...] | None = None
    subject: tuple[str, str] | None = None
    next_steps: tuple[Match, ...] = ()
    has_result: bool = False
    is_withdrawn: bool = False
    is_vague: bool = False


@dataclass(frozen=True)
class Choice:
    """A call offered to the user. If chosen, `example` (masked text, intent) is learned."""

    label: str
    match: Match
    example: tuple[str, str] | None = None


@dataclass(frozen=True)
class Question:
    """What an answer has asked, which only the next turn can answer. By default, nothing.

    It asks for the argument `key` that the `steps` lack, which may be one of the `names`. If a
    template matched all but that argument, the question keeps its `text`.

    Or it offers `choices`, made `at` a time. The last `asides` of them stand under a model's guess,
    whose own question a yes answers.
    """

    steps: tuple[Match, ...] = ()
    key: str = ""
    names: tuple[str, ...] = ()
    text: str = ""
    choices: tuple[Choice, ...] = ()
    asides: int = 0
    at: datetime | None = None

    @classmethod
    def about(cls, unclear: Ambiguity) -> Question:
        return cls((unclear.step,), unclear.slot, unclear.choices, unclear.question)

    @classmethod
    def offering(cls, choices: Sequence[Choice]) -> Question:
        return cls(choices=tuple(choices), at=datetime.now(UTC))

    @property
    def is_for_the_dialogue(self) -> bool:
        """Whether the dialogue rules read its answer, and no template."""
        return bool(self.steps) and not self.text

    def for_the_value(self, language: str) -> str:
        own = f"dialogue-missing-{self.key}"
        return translate(own if has_message(own) else "dialogue-missing", language, name=self.key)


@dataclass(frozen=True)
class Thread:
    """A conversation's language, last machine, exchanges and open question, after the `turn`.

    `shown` are the ids of the approvals that were last listed. `commit.py` makes the next thread.
    """

    language: str | None = None
    machine: str | None = None
    exchanges: tuple[Exchange, ...] = ()
    question: Question = Question()
    is_talking: bool = False
    shown: tuple[str, ...] = ()
    turn: str = ""

    @property
    def is_vague(self) -> bool:
        """Whether the last look at machines left out a word that may have meant fewer of them."""
        about = [e for e in self.exchanges if e.is_vague or any(map(selection_of, e.steps))]
        return bool(about) and about[-1].is_vague

    @property
    def last(self) -> Exchange:
        return self.exchanges[-1] if self.exchanges else Exchange("", [])

    def of_the_job(self, step: Match) -> Match | None:
        """The same look at the job, for one at a machine, while a job is the subject."""
        kind, job = self.last.subject or ("", "")
        tool, key = _OF_A_JOB.get(step.tool or "", ("", ""))
        look = Match(intent=tool, tool=tool, arguments={key: job}, language=step.language)
        is_meant = kind == "job" and step.arguments.get("unit", job) == job and not self.machine
        return look if tool and is_meant else None

    def completed(self, step: Match, names: Sequence[str], *, is_change: bool) -> Match | None:
        """A step that names no machine, with the one that it implies; None if that is unclear."""
        has_value = bool(step.arguments.keys() & {"service", "package", "user"})
        if self.machine in names and (has_value or not is_change):
            return edited(step, machine=self.machine)
        return edited(step, machine=ALL) if has_value and not is_change else self.of_the_job(step)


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
