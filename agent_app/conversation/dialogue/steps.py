"""Reads and edits a step's machines and its main value. Pure."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from typing import Any

from agent_app.intents.formats import Action
from agent_app.intents.results import Match, edited
from agent_app.intents.slots import text_for
from catalogue.parameters import Parameter
from fleet.machines.selection import ALL

QUERY = "query_fleet"
_EVERY = frozenset({ALL, "machines"})
# Tools that are not in the catalogue, and take a list of machines.
_SELECTING = frozenset({QUERY, "troubleshoot"})
_JOB_TOOLS = ("_job", "_jobs", "_expert", "_logs")


def terms(selection: object) -> list[str]:
    """The names and groups of a selection, or the items of a list argument."""
    return [term for term in str(selection or "").split(",") if term]


def joined(*parts: Sequence[str]) -> str:
    return ",".join(dict.fromkeys(term for part in parts for term in part))


def machine_key(step: Match) -> str:
    return "target" if step.tool == "troubleshoot" else "machine"


def selection_of(step: Match) -> list[str]:
    """The step's machines as they were said; a query without any is about all."""
    found = terms(step.arguments.get(machine_key(step), ALL if step.tool == QUERY else ""))
    return [ALL] if _EVERY.intersection(found) else found


def job_of(step: Match) -> str | None:
    is_job = (step.tool or "").endswith(_JOB_TOOLS)
    given = step.arguments
    return given.get("job") or given.get("name") if is_job else given.get("application")


def on(step: Match, selection: Sequence[str], exclude: Sequence[str] = ()) -> Match:
    return edited(step, **{machine_key(step): joined(selection)}, exclude=joined(exclude))


@dataclass(frozen=True)
class Subject:
    """What a step is about besides machines. `kind` is package, service, job, user, …

    It has no `key` if a result brought it up, and not the owner.
    """

    kind: str
    key: str
    value: str


@dataclass(frozen=True)
class Abilities:
    """What each tool accepts, from the intents' actions."""

    actions: Mapping[str, Action]

    def takes_machine(self, step: Match) -> bool:
        return self.selects(step) or any("machine" in each.arguments for each in self._of(step))

    def selects(self, step: Match) -> bool:
        """Whether the tool takes several machines in one call."""
        return step.tool in _SELECTING or any(each.selects for each in self._of(step))

    def schedules(self, step: Match) -> bool:
        return any(each.schedules for each in self._of(step))

    def subjects(self, step: Match) -> list[Subject]:
        """The step's own text and number arguments, the main one first."""
        own = [*self._parameters(step)] or ["job", "name", "model", "value"]
        return [
            Subject("job" if job_of(step) and key in {"name", "job"} else key, key, str(value))
            for key in own
            if type(value := step.arguments.get(key)) in {str, int}
        ]

    def is_list(self, step: Match, key: str) -> bool:
        parameter = self._parameters(step).get(key)
        return parameter is not None and bool(parameter.arg.joined_as)

    def value(self, step: Match, key: str, said: Sequence[str]) -> Any:
        """The argument for these words; None if they do not fit the parameter."""
        parameter = self._parameters(step).get(key)
        if not said or (said[1:] and not self.is_list(step, key)):
            return None
        is_number = parameter.kind is int if parameter else type(step.arguments.get(key)) is int
        if is_number or said[0].isdecimal():
            return int(said[0]) if is_number and said[0].isdecimal() else None
        if parameter is None:
            return said[0].lower()
        items = [text_for(parameter, word) or "" for word in said]
        is_text = parameter.kind is str or self.is_list(step, key)
        return joined(items) if is_text and all(items) else None

    def merged(self, steps: Sequence[Match]) -> list[Match]:
        """Join neighbours that differ only in their machines or packages, or by an added flag."""
        result = [*steps[:1]]
        for step in steps[1:]:
            last = result[-1]
            old, new = last.arguments, step.arguments
            differing = [key for key in {*old, *new} if old.get(key) != new.get(key)]
            key = differing[0] if len(differing) == 1 and last.tool == step.tool else ""
            if key and self.is_list(step, key):
                result[-1] = edited(last, **{key: joined(terms(old.get(key)), terms(new.get(key)))})
            elif new.get(key) is True or (step.tool, new) == (last.tool, old):
                result[-1] = step  # "she needs sudo too"
            else:
                result.append(step)
        return result

    def _of(self, step: Match) -> list[Action]:
        return [each for each in self.actions.values() if each.tool == step.tool]

    def _parameters(self, step: Match) -> dict[str, Parameter]:
        return {key: slot.parameter for each in self._of(step) for key, slot in each.typed.items()}
