"""What the operations on Muster's own state share. Importing this is cheap."""

from collections.abc import Callable
from dataclasses import replace
from functools import partial
from typing import TYPE_CHECKING, Annotated, Any

from catalogue.operation import Change, StateSteps, operation, refusal
from catalogue.parameters import Arg
from catalogue.state import State, StateActor

if TYPE_CHECKING:
    from sqlalchemy.orm import Session

    from fleet.machines.records import Machine

adapted = partial(operation, has_adapter=True, has_tool=False, needs_fleet=False)
"""Declares an operation whose command, route and tool are written by hand."""
Write = Callable[["Session", StateActor], Any]
LINE = {"type": "string", "maxLength": 4096, "pattern": r"^[^\x00-\x1f]*$"}
LINES = {"type": "array", "items": LINE, "maxItems": 1000}


def line(help: str) -> Arg:  # noqa: A002
    """A text that the registry's own rules check, with their clearer errors."""
    return Arg(help, schema=LINE)


Reference = Annotated[str, line("The machine's name or id.")]


def machine_of(state: State, reference: str, pinned_id: str) -> Machine:
    """Raises UnknownMachine, or InvalidRequest if the pinned machine has another name now."""
    from fleet.machines.registry import machines  # noqa: PLC0415 - slow

    with state.registry.read() as session:
        found = machines.get(session, pinned_id or reference)
    if reference not in {found.id, found.name}:
        raise refusal("operation-name-reused", machines=reference[:200])
    return found


def rehearse(state: State, write: Write) -> Any:
    """Try a write and roll it back, so that a preview has the refusals of the real one."""
    with state.registry.write() as session:
        value = write(session, StateActor(state.registry, "a preview"))
        session.rollback()
    return value


def written(
    state: State, change: Change, write: Write, machine: Machine | None = None, outcome: str = ""
) -> StateSteps:
    """The steps of a change that is one transaction. What `write` returns goes to the adapter."""
    rehearse(state, write)
    pins = {"machine": machine.name, "machine_id": machine.id} if machine else {}
    actor = yield replace(change, pins={**change.pins, **pins})
    with actor.registry.write() as session:
        actor.value = write(session, actor)
    return actor.result(machine.name if machine else "Muster", outcome or "state-changed")
