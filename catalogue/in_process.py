"""Perform an operation on Muster's own state: look again, ask the guard, and act."""

from collections.abc import Collection
from typing import cast

from catalogue import guard
from catalogue.operation import Operation, StateSteps, Values, finish, refusal
from catalogue.requests import assess
from catalogue.state import Record, State, StateActor
from fleet.cluster import inventory
from fleet.machines.operations.results import MachineResult
from fleet.machines.records import Machine
from fleet.machines.registry import events, machines
from standalone.base.errors import MusterError


def change(
    operation: Operation,
    values: Values,
    accepted: Collection[str],
    state: State,
    actor: StateActor,
    machine: Machine | None = None,
) -> MachineResult:
    """Change the state, or one machine's record. Raises MusterError."""
    steps = cast("StateSteps", operation.steps(Record(machine) if machine else state, **values))
    found = next(steps)
    if any(values[name] != value for name, value in found.pins.items()):
        raise refusal("change-outdated")
    expected = operation.disturbs(values)
    if disturbances := found.disturbances(expected, machine.name if machine else ""):
        guard.enforce(assess(state.settings, state.fleet, disturbances).losses, accepted)
    return finish(steps, actor)


def change_record(
    operation: Operation,
    values: Values,
    accepted: Collection[str],
    state: State,
    actor: StateActor,
    machine: Machine,
) -> MachineResult:
    """Like `change`, with a failure as the result, and the event that a flow would leave."""
    data: dict[str, object] = {"operation": operation.name, "requested_by": actor.requested_by}
    try:
        result = change(operation, values, accepted, state, actor, machine)
        data |= {"sets": operation.sets.format_map(values), "due": actor.now.timestamp()}
    except MusterError as error:
        result = MachineResult(
            machine=machine.name, status="failed", outcome="failed", detail=str(error)
        )
    with state.registry.write() as session:
        events.record(
            session,
            at=actor.now,
            kind="operation-finished",
            message=result.sentence(),
            machine_id=machine.id,
            data=data | {"result": result.model_dump()},
        )
    return result


def refresh_inventory(state: State) -> None:
    """Let Ansible by hand see what has changed since `state` was read."""

    def read() -> list[Machine]:
        with state.registry.read() as session:
            return machines.listing(session)

    def listed(fleet: list[Machine]) -> list[object]:
        return [(m.name, m.address, m.labels, m.variables) for m in fleet if m.can_be_managed]

    if listed(read()) != listed(state.fleet):
        inventory.refresh(state.settings, read)
