"""The steps that undo a call of an operation or of a plan. Pure."""

from collections.abc import Mapping, Sequence
from typing import TYPE_CHECKING, Any

from catalogue.entries import operation_of_tool
from catalogue.operation import Operation
from catalogue.plans import PLAN_TOOL, Step, results_of

if TYPE_CHECKING:
    from fleet.machines.operations.results import MachineResult


def inverse_steps(
    tool: str, arguments: Mapping[str, Any], results: Sequence[MachineResult] | None = None
) -> list[Step]:
    """The steps that undo a call, the last change first; empty if nothing can be undone.

    With its run's `results`, they undo only what changed, and only where it changed. Without, they
    assume that the call changes all that it names.
    """
    if tool == PLAN_TOOL:
        return [
            inverse
            for number, step in reversed(list(enumerate(arguments["steps"], 1)))
            for inverse in inverse_steps(
                step["tool"],
                step.get("arguments", {}),
                results and results_of(number, results),
            )
        ]
    operation = operation_of_tool(tool)
    if operation is None or not operation.inverse:
        return []
    same = {p.tool_name: arguments.get(p.tool_name) for p in operation.public if p.is_required}
    if results is None:
        changes = _assumed(operation, arguments)
    else:
        undos = [each.undo for each in results if each.undo is not None]
        changes = [
            undo | {"machine": ",".join(each.machine for each in results if each.undo == undo)}
            for position, undo in enumerate(undos)
            if undo not in undos[:position]
        ]
    if operation.on_cluster:  # its result names a job, or the machine that `same` has
        changes = [{k: v for k, v in each.items() if k != "machine"} for each in changes]
    return [{"tool": operation.inverse, "arguments": same | each} for each in changes]


def _assumed(operation: Operation, arguments: Mapping[str, Any]) -> list[dict[str, Any]]:
    where = {key: arguments[key] for key in ("machine", "exclude") if key in arguments}
    if operation.inverse != operation.tool:
        return [where]
    # It is its own inverse. A switch can be flipped, but only a result has any other earlier value.
    flipped = {p.name: not arguments.get(p.name) for p in operation.public if p.kind is bool}
    return [where | flipped] if flipped else []
