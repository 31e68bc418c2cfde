"""Groups of machines, to select them by one name."""

from collections.abc import Mapping, Sequence
from typing import TYPE_CHECKING, Annotated

from catalogue.operation import Change, StateSteps, Values, operation, refusal
from catalogue.parameters import Arg
from catalogue.state import Record, StateActor
from fleet.base.messages import Text
from fleet.base.names import RESERVED_NAMES

if TYPE_CHECKING:
    from fleet.machines.records import Machine

Group = Annotated[
    str,
    Arg(
        "The group's name.",
        example="classroom",
        pattern="[a-z][a-z0-9_]{0,30}",
        rule="Use up to 31 letters, digits, _ and -, and begin with a letter.",
        clean=lambda name: name.lower().replace("-", "_"),
    ),
]

# These labels make a machine a member of the cluster.
_CLUSTER = {"cluster", "cluster_server", "cluster_client"}


def _is_no_machine(values: Values, fleet: Sequence[Machine]) -> None:
    if any(each.name.replace("-", "_") == values["group"] for each in fleet):
        raise refusal("group-is-machine", group=values["group"])


# A group decides which plays and variables a machine gets, so not every key may change it.
@operation(
    "group add",
    sets="group {group}",
    check=_is_no_machine,
    inverse="remove_from_group",
    is_harmless=True,
    can_wait=True,
    needs_own_key=True,
)
def add_to_group(record: Record, group: Group) -> StateSteps:
    """Put machines into a group, which is created if needed. They may be switched off."""
    machine = record.machine
    is_in = bool(_labels_for(group, machine))
    if not is_in and (value := machine.labels.get(group)):
        raise refusal("group-has-value", label=f"{group}={value}", machine=machine.name)
    actor = yield Change(Text("group-plan-in" if is_in else "group-plan-add"))
    if is_in:
        return actor.result(record.machine.name, "group-already-in", detail=group)
    _label(actor, record, {group: ""})
    return actor.result(record.machine.name, "group-added", detail=group, undo={})


@operation(
    "group remove",
    sets="group {group}",
    inverse="add_to_group",
    is_harmless=True,
    can_wait=True,
    needs_own_key=True,
)
def remove_from_group(record: Record, group: Group) -> StateSteps:
    """Take machines out of a group. They may be switched off."""
    labels = _labels_for(group, record.machine)
    if group in record.machine.model_copy(update={"labels": {}}).groups and not labels:
        raise refusal("group-not-a-label", group=group, machine=record.machine.name)
    actor = yield Change(Text("group-plan-remove" if labels else "group-plan-out"))
    if not labels:
        return actor.result(record.machine.name, "group-not-in", detail=group)
    _label(actor, record, dict.fromkeys(labels))
    return actor.result(record.machine.name, "group-removed", detail=group, undo={})


def _label(actor: StateActor, record: Record, changes: Mapping[str, str | None]) -> None:
    from fleet.machines.registry import machines  # noqa: PLC0415 - slow

    with actor.registry.write() as session:
        machines.label(session, record.machine.id, changes, now=actor.now)


def _labels_for(group: str, machine: Machine) -> list[str]:
    """The keys of the labels that put the machine into the group."""
    from fleet.machines.groups import group_of  # noqa: PLC0415 - slow

    if group in RESERVED_NAMES | _CLUSTER:
        raise refusal("group-reserved", group=group)
    return [key for key, value in machine.labels.items() if group_of(key, value) == group]
