"""Machines' records in the registry."""
# ruff: noqa: PLC0415 - the registry is slow to import

from typing import TYPE_CHECKING, Annotated

from catalogue.operation import Change, Risk, StateSteps, refusal
from catalogue.own_state import LINES, Reference, adapted, line, machine_of, written
from catalogue.parameters import Arg, Pinned
from catalogue.state import State, StateActor
from clients.ssh.shell import Shell
from fleet.base.messages import Text
from fleet.machines.careful import Setting
from standalone.base.errors import MusterError

if TYPE_CHECKING:
    from sqlalchemy.orm import Session

    from fleet.machines.records import Machine

_SETTINGS = LINES | {"items": {"enum": [each.value for each in Setting]}}


@adapted("machine retire", risk=Risk.DESTRUCTIVE, needs_fleet=True)
def remove_machine(state: State, machine: Reference, machine_id: Pinned = "") -> StateSteps:
    """Revoke a machine's tokens and free its name, without a drain. Its disk is not touched."""
    from catalogue.machines.previews.leaving import retirement, retirement_preview
    from fleet.machines.registry import machines

    found = machine_of(state, machine, machine_id)
    return written(
        state,
        Change(
            retirement_preview(state.settings, found, drains=False),
            retirement(state.settings, found),
        ),
        lambda session, actor: machines.retire(session, found.id, now=actor.now),
        found,
    )


@adapted("machine add")
def add_machine(
    state: State,
    name: Annotated[str, line("Its name.")],
    careful: Annotated[bool, Arg("Keep its settings.")] = True,
    allow: Annotated[list[str] | None, Arg("Exceptions to that.", schema=_SETTINGS)] = None,
    no_cluster: Annotated[bool, Arg("Keep it out of the cluster.")] = False,
) -> StateSteps:
    """Add a machine that runs Debian already, with a token for its enrolment."""
    from fleet.machines.groups import NO_CLUSTER
    from fleet.machines.registry import adoption, approval, machines

    def write(session: Session, actor: StateActor) -> tuple[Machine, str]:
        added = machines.add(session, name, now=actor.now)
        if careful or allow:
            adoption.make_careful(session, added.id, [*map(Setting, allow or ())])
        if no_cluster:
            machines.label(session, added.id, {NO_CLUSTER: ""}, now=actor.now)
        return approval.new_token(session, state.settings, added.id)

    return written(state, Change(Text("state-plan-add")), write)


@adapted("machine token")
def renew_token(state: State, machine: Reference, machine_id: Pinned = "") -> StateSteps:
    """Create a new enrolment token for a machine, and revoke its earlier ones."""
    from fleet.machines.registry import approval

    found = machine_of(state, machine, machine_id)
    return written(
        state,
        Change(Text("state-plan-token")),
        lambda session, _: approval.new_token(session, state.settings, found.id),
        found,
    )


# Local, because a label can make a machine a server of the cluster.
@adapted("machine label", is_local=True, needs_fleet=True)
def label_machine(
    state: State,
    machine: Reference,
    labels: Annotated[list[str], Arg("KEY, KEY=VALUE or KEY-.", schema=LINES)],
    machine_id: Pinned = "",
) -> StateSteps:
    """Set or remove a machine's labels."""
    from fleet.machines.groups import parse_changes
    from fleet.machines.registry import machines

    changes, found = parse_changes(labels), machine_of(state, machine, machine_id)
    return written(
        state,
        Change(Text("state-plan-label")),
        lambda session, actor: machines.label(session, found.id, changes, now=actor.now),
        found,
    )


@adapted("machine rename", needs_fleet=True)
def rename_machine(
    state: State,
    machine: Reference,
    name: Annotated[str, line("Its new name.")],
    machine_id: Pinned = "",
) -> StateSteps:
    """Rename a machine that is not a member of the cluster."""
    from fleet.machines.cluster_label import LABEL
    from fleet.machines.registry import machines

    found = machine_of(state, machine, machine_id)

    def write(session: Session, actor: StateActor) -> tuple[Machine, Machine]:
        if LABEL in machines.get(session, found.id).labels:
            raise refusal("state-member-keeps-name", machine=found.name, name=name)
        return found, machines.rename(session, found.id, name, now=actor.now)

    return written(state, Change(Text("state-plan-rename")), write, found)


@adapted("machine address", needs_fleet=True, has_tool=True, by_hand=True, needs_own_key=True)
def set_address(
    state: State,
    machine: Reference,
    address: Annotated[str, line("Its new IP address.")],
    machine_id: Pinned = "",
) -> StateSteps:
    """Change the address at which Muster reaches a machine. Its host keys stay pinned."""
    from fleet.machines.registry import machines

    found = machine_of(state, machine, machine_id)
    result = yield from written(
        state,
        Change(Text("state-plan-address", old=found.address or "-")),
        lambda session, actor: machines.readdress(session, found.id, address, now=actor.now),
        found,
        "address-set",
    )
    # The address stays in any case: the machine may be off, or about to move.
    moved, notes = machine_of(state, found.id, ""), {}
    if moved.can_be_managed:
        try:
            Shell(state.settings, moved).run(["true"], as_root=False)
            notes = {"address-answers": moved.address}
        except MusterError as error:
            notes = {"address-fails": error.detail}
    return result.model_copy(update={"notes": notes})


@adapted("machine downtime", has_tool=True, is_harmless=True, needs_own_key=True)
def plan_downtime(
    state: State,
    machine: Reference,
    end: Annotated[bool, Arg("Expect it to answer again.")] = False,
    machine_id: Pinned = "",
) -> StateSteps:
    """Record planned downtime, so that nobody is notified."""
    from fleet.machines.registry import health, machines

    found = machine_of(state, machine, machine_id)

    def write(session: Session, actor: StateActor) -> Machine:
        if end:
            health.end_downtime(session, found.id, now=actor.now)
        else:
            health.plan_downtime(session, found.id, "off", by=actor.requested_by, now=actor.now)
        return machines.get(session, found.id)

    outcome = "downtime-ended" if end else "downtime-planned"
    preview = Text(f"result-{outcome}", machine=found.name)
    return written(state, Change(preview), write, found, outcome)


@adapted("machine forget-disk", is_local=True)
def forget_removed_disk(
    state: State,
    machine: Reference,
    disk: Annotated[str, line("Its serial number, or its last name.")],
    machine_id: Pinned = "",
) -> StateSteps:
    """Like `disk forget`, for one machine, and also while Prefect is down."""
    from fleet.machines.registry import health, machines

    found = machine_of(state, machine, machine_id)

    def write(session: Session, _: StateActor) -> Machine:
        health.forget_disk(session, found.id, disk)
        return machines.get(session, found.id)

    return written(state, Change(Text("disk-forget-plan")), write, found)
