"""Machines in the registry: add, find, and every change of state.

Only this file assigns a machine's state, and every change is recorded as an event.
"""

import ipaddress
from collections.abc import Mapping
from datetime import datetime

from sqlalchemy import func, select, update
from sqlalchemy.exc import IntegrityError
from sqlalchemy.orm import Session

from fleet.base.messages import localized
from fleet.base.names import check_name, did_you_mean, same_names
from fleet.machines import groups
from fleet.machines.readings.records import Health
from fleet.machines.records import FORMER_ADDRESSES, GrantKind, Machine
from fleet.machines.registry import events
from fleet.machines.registry.tables import EventRow, GrantRow, MachineRow, ProvisioningRow, TokenRow
from fleet.machines.states import (
    ACTIVE_PROVISIONING_STATES,
    UNMONITORED_STATES,
    MachineState,
    ProvisioningState,
    check_machine_transition,
)
from standalone.base.errors import InvalidRequest, NameTaken, UnknownMachine


def add(session: Session, name: str, *, now: datetime) -> Machine:
    """Add a machine that an operator approved by naming it.

    Raises InvalidName or NameTaken.
    """
    _check_new_name(session, name)
    row = MachineRow(name=name, state=MachineState.APPROVED, created_at=now, updated_at=now)
    try:
        with session.begin_nested():
            session.add(row)
    except IntegrityError as error:
        raise _name_taken(name) from error
    events.record(
        session, at=now, kind="added", message=f"{name} added and approved", machine_id=row.id
    )
    return Machine.model_validate(row)


def get(session: Session, reference: str) -> Machine:
    """Return a machine by id, or a non-retired machine by name. Raises UnknownMachine."""
    return Machine.model_validate(_row(session, reference))


def find(session: Session, said: str) -> Machine:
    """Look up a machine like `get`, but leniently: `lab1` and `LAB-01` also match lab-1.

    Use it only for reading; a change needs the exact name. Raises UnknownMachine.
    """
    try:
        return get(session, said)
    except UnknownMachine:
        same = same_names(said, _names(session))
        if len(same) != 1:
            raise
        return get(session, same[0])


def locked(session: Session, reference: str) -> MachineRow:
    """The machine's row, locked until the transaction ends.

    Raises UnknownMachine.
    """
    return _row(session, reference, lock=True)


def rename(session: Session, reference: str, name: str, *, now: datetime) -> Machine:
    """Rename a machine. Raises UnknownMachine, InvalidName, NameTaken."""
    row = _row(session, reference, lock=True)
    old = row.name
    if old == name:
        return Machine.model_validate(row)
    _check_new_name(session, name)
    try:
        with session.begin_nested():
            row.name, row.updated_at = name, now
    except IntegrityError as error:
        raise _name_taken(name) from error
    events.record(
        session,
        at=now,
        kind="renamed",
        message=f"{old} is called {name}",
        machine_id=row.id,
        data={"from": old, "to": name},
    )
    return Machine.model_validate(row)


def renames(session: Session) -> list[tuple[Machine, str, datetime]]:
    """List every rename as (current machine, former name, time)."""
    query = select(MachineRow, EventRow).join(EventRow, EventRow.machine_id == MachineRow.id)
    return [
        (Machine.model_validate(row), event.data["from"], event.at)
        for row, event in session.execute(query.where(EventRow.kind == "renamed"))
        if event.data
    ]


def readdress(session: Session, reference: str, address: str, *, now: datetime) -> Machine:
    """Change the address at which a machine is reached. Its host keys stay pinned.

    Raises UnknownMachine, or InvalidRequest for an invalid address.
    """
    try:
        plain = str(ipaddress.ip_address(address.strip()))
    except ValueError:
        raise localized(
            InvalidRequest, "state-address-invalid", address=repr(address[:80])
        ) from None
    row = _row(session, reference, lock=True)
    set_address(session, row, plain, now=now)
    return Machine.model_validate(row)


def set_address(session: Session, row: MachineRow, address: str, *, now: datetime) -> None:
    """Store a changed address, with the event that starts `follow-addresses`."""
    old = row.address
    if old != address:
        row.address, row.updated_at = address, now
        former = {*row.variables.get(FORMER_ADDRESSES, ()), old or address} - {address}
        row.variables = row.variables | {FORMER_ADDRESSES: sorted(former)}
        events.record(
            session,
            at=now,
            kind="readdressed",
            message=f"{row.name} has the address {address}",
            machine_id=row.id,
            data={"from": old, "to": address},
        )


def addresses(session: Session) -> dict[str, str | None]:
    """Each machine's address, by its id."""
    rows = session.execute(select(MachineRow.id, MachineRow.address))
    return {row.id: row.address for row in rows}


def label(
    session: Session, reference: str, changes: Mapping[str, str | None], *, now: datetime
) -> Machine:
    """Set labels of a machine; None removes one.

    Raises UnknownMachine, or InvalidRequest as `groups.changed` does.
    """
    row = _row(session, reference, lock=True)
    after = groups.changed(row.labels, changes, _names(session))
    if after != row.labels:
        row.labels = after  # `updated_at` stays: `machine list` shows the age of the state
        told = ", ".join(f"{key}={value}".rstrip("=") for key, value in sorted(after.items()))
        events.record(
            session,
            at=now,
            kind="labelled",
            message=f"{row.name} is labelled {told}" if told else f"{row.name} has no label now",
            machine_id=row.id,
            data={"labels": after},
        )
    return Machine.model_validate(row)


def once_ready(session: Session) -> list[tuple[str, str | None, dict[str, str]]]:
    """The name, address and labels of each machine that has been ready, and is not retired."""
    query = select(MachineRow.name, MachineRow.address, MachineRow.labels).where(
        MachineRow.ready_at.is_not(None), MachineRow.state != MachineState.RETIRED
    )
    return [(name, address, labels) for name, address, labels in session.execute(query)]


def listing(
    session: Session,
    *,
    retired: bool = False,
    state: MachineState | None = None,
    label: str | None = None,
    after: str | None = None,
    limit: int | None = None,
) -> list[Machine]:
    """List machines by name; retired ones only if `retired` is set.

    `label` is KEY or KEY=VALUE. `after` is the pagination cursor, a machine id or name. Raises
    UnknownMachine.
    """
    query = select(MachineRow).order_by(MachineRow.name, MachineRow.id).limit(limit)
    if after is not None:
        last = _row(session, after)
        namesake = (MachineRow.name == last.name) & (MachineRow.id > last.id)
        query = query.where((MachineRow.name > last.name) | namesake)
    if label is not None:
        key, has_value, value = label.partition("=")
        stored = MachineRow.labels[key].as_string()
        query = query.where(stored == value if has_value else stored.is_not(None))
    if state is not None:
        query = query.where(MachineRow.state == state)
    elif not retired:
        query = query.where(MachineRow.state != MachineState.RETIRED)
    return [Machine.model_validate(row) for row in session.scalars(query)]


def never_ready(session: Session) -> list[Machine]:
    """The PCs that have booted from the stick or the network and have never been ready, by name."""
    row = MachineRow
    query = select(row).where(
        row.booted_at.is_not(None), row.ready_at.is_(None), row.state != MachineState.RETIRED
    )
    return [Machine.model_validate(e) for e in session.scalars(query.order_by(row.name, row.id))]


def counts(session: Session) -> dict[str, int]:
    """How many machines are in each state."""
    tally = {str(state): 0 for state in MachineState}
    found = session.execute(select(MachineRow.state, func.count()).group_by(MachineRow.state))
    return tally | {state: count for state, count in found}  # noqa: C416 - rows are no mapping


def transition(
    session: Session,
    machine_id: str,
    new: MachineState,
    *,
    now: datetime,
    message: str,
    reason: str | None = None,
    provisioning_id: str | None = None,
) -> Machine:
    """Move a machine to state `new` and record it. Nothing happens if it is in that state.

    `machine show` prints `reason`. Raises UnknownMachine, IllegalTransition.
    """
    row = _row(session, machine_id, lock=True)
    move(
        session, row, new, now=now, message=message, reason=reason, provisioning_id=provisioning_id
    )
    return Machine.model_validate(row)


def move(
    session: Session,
    row: MachineRow,
    new: MachineState,
    *,
    now: datetime,
    message: str,
    reason: str | None = None,
    provisioning_id: str | None = None,
) -> None:
    """Change the state like `transition`, for a row already locked in this transaction."""
    old = MachineState(row.state)
    if old is new:
        return
    check_machine_transition(row.name, old, new)
    _settle_grants(session, row, new, now)
    row.state = new
    row.reason = reason
    row.updated_at = now
    if new is MachineState.READY:
        row.ready_at = now
    if new in UNMONITORED_STATES:
        row.stored_health = Health(wake=row.health.wake)
    events.record(
        session,
        at=now,
        kind=new,
        message=message,
        machine_id=row.id,
        provisioning_id=provisioning_id,
        data={"from": old, "to": new},
    )


def retire(session: Session, reference: str, *, now: datetime) -> Machine:
    """Retire a machine: revoke its tokens and boot grants, and cancel its queued provisionings.

    Raises UnknownMachine, IllegalTransition (already retired).
    """
    row = _row(session, reference, lock=True)
    check_machine_transition(row.name, MachineState(row.state), MachineState.RETIRED)
    end_enrolment(session, row.id, now=now, reason="the machine was retired")
    return transition(session, row.id, MachineState.RETIRED, now=now, message=f"{row.name} retired")


def end_enrolment(session: Session, machine_id: str, *, now: datetime, reason: str) -> None:
    """Revoke the machine's tokens, and cancel its provisionings not yet submitted to Prefect."""
    session.execute(
        update(TokenRow)
        .where(TokenRow.machine_id == machine_id, TokenRow.revoked_at.is_(None))
        .values(revoked_at=now)
    )
    session.execute(
        update(ProvisioningRow)
        .where(
            ProvisioningRow.machine_id == machine_id,
            ProvisioningRow.state == ProvisioningState.QUEUED,
        )
        .values(state=ProvisioningState.CANCELLED, finished_at=now, error=reason)
    )


def has_active_provisioning(session: Session, machine_id: str) -> bool:
    query = select(ProvisioningRow.id).where(
        ProvisioningRow.machine_id == machine_id,
        ProvisioningRow.state.in_(ACTIVE_PROVISIONING_STATES),
    )
    return session.scalar(query.limit(1)) is not None


def _settle_grants(session: Session, row: MachineRow, new: MachineState, now: datetime) -> None:
    """Revoke the boot grants that are invalid in the machine's new state.

    An install grant is pending while the machine is `approved`, and in use while `installing`. In
    any other state the grant is revoked, so that a later approval cannot reactivate it.
    """
    # Only machines that booted from the network have grants.
    if row.smbios_uuid is None or new in {MachineState.INSTALLING, MachineState.INSTALLED}:
        return
    still_open = (
        update(GrantRow)
        .where(GrantRow.machine_id == row.id)
        .where(GrantRow.finished_at.is_(None), GrantRow.revoked_at.is_(None))
    )
    if new is not MachineState.RETIRED:
        still_open = still_open.where(GrantRow.kind == GrantKind.INSTALL)
    if (row.state, new) == (MachineState.INSTALLING, MachineState.CALLED_HOME):
        # The installer's last report was lost, but the installed system has called home.
        session.execute(
            still_open.where(GrantRow.claimed_at.is_not(None)).values(
                finished_at=now, outcome="installed"
            )
        )
    session.execute(still_open.values(revoked_at=now))


def _check_new_name(session: Session, name: str) -> None:
    """Raise InvalidName, or NameTaken if the name equals a machine id or a group name.

    Otherwise a lookup by id or an Ansible limit could select the wrong machine.
    """
    if session.get(MachineRow, check_name(name)) is not None:
        raise NameTaken(f"{name} is the id of a machine.", remedy="Choose another machine name.")
    if name in groups.FROM_HARDWARE or name in _labelled_groups(session):
        raise NameTaken(f"{name} is a group of machines.", remedy="Choose another machine name.")


def _labelled_groups(session: Session) -> set[str]:
    living = select(MachineRow.labels).where(MachineRow.state != MachineState.RETIRED)
    return {groups.group_of(*pair) for labels in session.scalars(living) for pair in labels.items()}


def _name_taken(name: str) -> NameTaken:
    return NameTaken(
        f"A machine called {name} exists.",
        remedy=f"Choose another name, or retire the existing machine first: muster machine retire "
        f"{name}",
    )


def _row(session: Session, reference: str, *, lock: bool = False) -> MachineRow:
    by_name = (MachineRow.name == reference) & (MachineRow.state != MachineState.RETIRED)
    query = select(MachineRow).where((MachineRow.id == reference) | by_name)
    if lock:
        # Read again: the row may have changed while this transaction waited for the lock.
        query = query.with_for_update().execution_options(populate_existing=True)
    row = session.scalar(query)
    if row is None:
        meant = did_you_mean(reference, _names(session))
        raise UnknownMachine(
            f"There is no machine {reference[:80]!r}.", remedy=meant or "See: muster machine list"
        )
    return row


def _names(session: Session) -> list[str]:
    """Return the names of all non-retired machines."""
    living = MachineRow.state != MachineState.RETIRED
    return list(session.scalars(select(MachineRow.name).where(living).order_by(MachineRow.name)))
