"""A plan: several steps that are approved together and run in order. Pure."""

from collections.abc import Mapping, Sequence
from fnmatch import fnmatchcase
from functools import reduce
from typing import TYPE_CHECKING, Any

from catalogue.operation import Operation
from fleet.base.messages import translate

if TYPE_CHECKING:
    from fleet.machines.operations.results import MachineResult

PLAN_TOOL = "run_plan"
PLAN_FLOW = "run-plan"

Step = dict[str, Any]
"""`{"tool": NAME, "arguments": {...}}`. In the flow's parameters, `is_read` marks a step that the
agent answers before or after the run.
"""


def is_plan(arguments: Mapping[str, Any]) -> bool:
    """Whether a call's arguments hold a plan's settled steps."""
    steps = arguments.get("steps")
    if not (steps and isinstance(steps, list)):
        return False
    return all(isinstance(each, dict) and each.keys() == {"tool", "arguments"} for each in steps)


def results_of(number: int, results: Sequence[MachineResult]) -> list[MachineResult]:
    """The results of one step, counted from 1."""
    return [each for each in results if each.step == number]


def may_enable(earlier: Operation, later: Operation) -> bool:
    """Whether a step that cannot work now may work after an earlier step on the same machine."""
    if later.is_broken or earlier.in_process:
        return False
    is_other_on_cluster = earlier.on_cluster and later.on_cluster and earlier.name != later.name
    is_declared = any(fnmatchcase(later.command, each) for each in earlier.enables)
    return earlier.is_own or is_other_on_cluster or is_declared


def is_done(step: Mapping[str, Any], results: Sequence[MachineResult]) -> bool:
    """Whether a step's results show that it has ended on all of its machines without a failure."""
    machines = step["arguments"].get("machine", "").split(",")
    return len(results) >= len(machines) and all(each.status != "failed" for each in results)


def in_sequence(titles: Sequence[str], language: str) -> str:
    """Join the steps' titles: "Install nginx on lab-1, then reboot lab-1"."""

    def join(first: str, then: str) -> str:
        if translate("plan-then-case", language) == "lower":
            then = then[:1].lower() + then[1:]
        return translate("plan-then", language, first=first, then=then)

    return reduce(join, titles)
