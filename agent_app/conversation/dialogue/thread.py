"""A conversation's topic: its last requests, their results, and the question that is open."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from datetime import UTC, datetime
from typing import Any

from agent_app.conversation.dialogue.steps import job_of, joined, machine_key, selection_of
from agent_app.conversation.dialogue.words import has
from agent_app.conversation.turns import Turn
from agent_app.intents.results import Ambiguity, Match, Plan, edited
from fleet.base.messages import has_message, translate
from fleet.machines.selection import ALL

_ABOUT_ALL = frozenset({"awake", "machines", "query_fleet"})
_EXCHANGES_KEPT = 12
# The look at a job, and its argument, for each look at a machine.
_OF_A_JOB = {
    "newest_backup": ("browse_backups", "application"),
    "read_journal": ("cluster_logs", "job"),
    **dict.fromkeys(("machine", "awake", "where"), ("cluster_jobs", "job")),
    **dict.fromkeys(("troubleshoot", "list_processes", "doctor"), ("troubleshoot", "target")),
}

INSTEAD = frozenset({"instead", "other"})
"""Intents that redirect the last command to a different machine, replacing its target."""
SAME = INSTEAD | {"meant"}
"""Intents that apply the last command to another machine."""


@dataclass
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
class Pending:
    """Steps that lack the argument `key`, which the last answer asked for."""

    steps: tuple[Match, ...]
    key: str
    choices: tuple[str, ...] = ()

    def question(self, language: str) -> str:
        own = f"dialogue-missing-{self.key}"
        return translate(own if has_message(own) else "dialogue-missing", language, name=self.key)


@dataclass(frozen=True)
class Choice:
    """A call offered to the user. If chosen, `example` (masked text, intent) is learned."""

    label: str
    match: Match
    example: tuple[str, str] | None = None


@dataclass(frozen=True)
class Offer:
    """The last `asides` choices stand under a model's guess, whose own question a yes answers."""

    choices: tuple[Choice, ...]
    at: datetime = field(default_factory=lambda: datetime.now(UTC))
    asides: int = 0


@dataclass
class Thread:
    """A conversation's language, last machine and exchanges, and open question with its choices."""

    language: str | None = None
    machine: str | None = None
    asked: Ambiguity | None = None
    exchanges: list[Exchange] = field(default_factory=list)
    pending: Pending | None = None
    offer: Offer | None = None
    is_talking: bool = False

    @property
    def is_vague(self) -> bool:
        """Whether the last look at machines left out a word that may have meant fewer of them."""
        about = [e for e in self.exchanges if e.is_vague or any(map(selection_of, e.steps))]
        return bool(about) and about[-1].is_vague

    @property
    def last(self) -> Exchange:
        return self.exchanges[-1] if self.exchanges else Exchange("", [])

    def begin(self, turn: Turn, call: Match, *, is_change: bool) -> None:
        """Record a call before it runs, so that a refused one can be corrected."""
        steps = [*Plan.of(call).steps]
        if (last := self.last).turn == turn.id and last.is_change == is_change:
            last.steps += steps
        else:
            self.exchanges.append(Exchange(turn.id, steps, is_change, turn.text))
            del self.exchanges[:-_EXCHANGES_KEPT]
        before = None if call.tool in _ABOUT_ALL else self.machine
        self.machine = steps[-1].arguments.get(machine_key(steps[-1])) or before

    def end(self, data: Mapping[str, Any]) -> None:
        """Record the result of the call that was begun last."""
        last = self.exchanges[-1]
        step, calls = last.steps[-1], [data["fix"]] if data.get("fix") else data.get("next", ())
        last.data = {
            key: data[key] for key in ("run", "approval", "change", "reminder") if key in data
        }
        last.has_result = True
        last.found = found_in(step, data, last.text)
        last.subject = ("job", job) if (job := job_of(step)) else None
        if subject := data.get("subject"):
            last.subject = kind, name = subject[0], subject[1]
            if kind in step.arguments:  # the result knows the real name: "samba" is smbd
                last.steps[-1] = edited(step, **{kind: name})
        last.next_steps = _grouped(calls, step.language)
        needing = tuple(each.arguments.get("machine", "") for each in last.next_steps)
        if last.subject and last.subject[0] == "job":
            self.machine = None
        elif last.found is not None:
            self.machine = last.found[0] if len(last.found) == 1 else None
        elif (subject or data.get("fix")) and len(needing) == 1 and needing[0]:
            last.found = tuple(needing[0].split(","))
            self.machine = None if last.found[1:] else last.found[0]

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

    def change_topic(self) -> None:
        """Forget the requests that a follow-up could repeat; keep the changes, to undo them."""
        self.pending = None
        if self.last.steps:
            self.exchanges.append(Exchange("", []))


def _grouped(calls: Sequence[Mapping[str, Any]], language: str) -> tuple[Match, ...]:
    """One step for all calls that differ only in their machine."""
    steps: dict[str, Match] = {}
    for call in calls:
        step = Match(intent="fix", language=language, **call)
        key = repr(edited(step, machine=None))
        names = [each.arguments.get("machine", "") for each in (steps.get(key, step), step)]
        steps[key] = edited(step, machine=joined(names))
    return tuple(steps.values())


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
