"""Enrol a machine when it calls home.

`tokens.judge` accepts or refuses the call. `call_home` writes the machine, event and provisioning
of an accepted call in the caller's transaction.
"""

from dataclasses import dataclass
from datetime import datetime, timedelta

from sqlalchemy import Text, bindparam, cast, select
from sqlalchemy.orm import Session

from fleet.machines import careful
from fleet.machines.records import Machine, Provisioning
from fleet.machines.registry import events, machines
from fleet.machines.registry.identity import cards
from fleet.machines.registry.reports import CallHome
from fleet.machines.registry.tables import EventRow, MachineRow, ProvisioningRow, TokenRow, new_id
from fleet.machines.registry.tokens import facts_of, judge, token_row
from fleet.machines.states import ACTIVE_PROVISIONING_STATES, MachineState, ProvisioningState
from standalone.base.errors import AlreadyEnrolled, MusterError, TokenCopied, TokenSpent

HANDLE_CALL_HOME = "handle-call-home"
_TELL_EVERY = timedelta(hours=1)
# Events for one refusal within that time, from all addresses together.
_MOST_TOLD = 10
# Calls share transactions; flushing before each query would cost a third of the time.
_PROVISIONING_OF_BOOT = (
    select(ProvisioningRow)
    .where(
        ProvisioningRow.machine_id == bindparam("machine_id"),
        ProvisioningRow.kind == HANDLE_CALL_HOME,
        ProvisioningRow.boot_id == bindparam("boot_id"),
    )
    .execution_options(autoflush=False)
)
# Many machines may report one MAC, so the database also compares a host key.
_OF_CARD_AND_KEY = (
    select(MachineRow)
    .where(
        MachineRow.mac == bindparam("mac"),
        MachineRow.id != bindparam("but"),
        MachineRow.state != MachineState.RETIRED,
        cast(MachineRow.ssh_host_keys, Text).contains(bindparam("key")),
    )
    .execution_options(autoflush=False)
)


@dataclass(frozen=True)
class Accepted:
    """An accepted call home. `provisioning` is new unless this boot has called before."""

    provisioning: Provisioning
    new: bool


@dataclass(frozen=True)
class Refused:
    """A refused call home. The caller must still commit the event that records the refusal."""

    error: MusterError


def call_home(
    session: Session, token: str, report: CallHome, *, peer: str, now: datetime
) -> Accepted | Refused:
    """Process a call home from address `peer`, authenticated by `token`.

    Repeated calls from one boot get the same provisioning, until a new token starts another
    enrolment. A changed address is saved. The caller must commit even if the call is refused.
    Raises TokenUnknown without writing anything.
    """
    row = token_row(session, token, lock=True)
    machine = row.machine
    refusal = judge(facts_of(row), report.host_keys, now)
    if row.ssh_host_keys is not None:
        refusal = _judge_hardware(session, machine, report, refusal)
    elif refusal is None:
        refusal = _judge_name(session, machine, report)
    if refusal is not None:
        _record_refusal(session, machine, refusal, peer, now)
        return Refused(refusal)
    provisioning = _provisioning_of_boot(session, machine, report.boot_id)
    is_known = row.ssh_host_keys is not None
    if provisioning is not None and is_known and machine.address == peer:
        return Accepted(Provisioning.model_validate(provisioning), new=False)
    if is_known:
        _record_other_hardware(session, machine, report, now)
    if machine.ready_at is not None:  # other machines may hold its old address
        machines.set_address(session, machine, peer, now=now)
    _note_report(row, report, peer, now)
    if provisioning is not None and (is_known or provisioning.state in ACTIVE_PROVISIONING_STATES):
        _record_call(session, machine, provisioning, report, peer, now)
        return Accepted(Provisioning.model_validate(provisioning), new=False)
    if provisioning is not None:
        # Enrolled again without a reboot: this boot now belongs to the new provisioning.
        provisioning.boot_id = None
        session.flush()
    provisioning = _queue_provisioning(session, machine, report.boot_id, now)
    _record_call(session, machine, provisioning, report, peer, now)
    # A machine that is being configured keeps its state; the new provisioning waits for its lock.
    if machine.state != MachineState.CONFIGURING:
        machines.move(
            session,
            machine,
            MachineState.CALLED_HOME,
            now=now,
            message=f"{machine.name} waits to be configured",
            provisioning_id=provisioning.id,
        )
    return Accepted(Provisioning.model_validate(provisioning), new=True)


def _provisioning_of_boot(
    session: Session, machine: MachineRow, boot_id: str
) -> ProvisioningRow | None:
    query = _PROVISIONING_OF_BOOT
    if machine.boot_id == boot_id:
        # Its first call may be in this transaction, and not flushed yet.
        query = query.execution_options(autoflush=True)
    return session.scalar(query, {"machine_id": machine.id, "boot_id": boot_id})


def _queue_provisioning(
    session: Session, machine: MachineRow, boot_id: str, now: datetime
) -> ProvisioningRow:
    provisioning = ProvisioningRow(
        id=new_id(),
        machine_id=machine.id,
        machine=machine,
        kind=HANDLE_CALL_HOME,
        state=ProvisioningState.QUEUED,
        boot_id=boot_id,
        attempts=0,
        created_at=now,
    )
    session.add(provisioning)
    return provisioning


def _note_report(row: TokenRow, report: CallHome, peer: str, now: datetime) -> None:
    machine = row.machine
    if row.ssh_host_keys is None:
        # Its life begins anew: the machine also needs it while it is configured.
        row.expires_at = max(row.expires_at, now + (row.expires_at - row.created_at))
    if machine.state in {MachineState.INSTALLING, MachineState.INSTALLED}:
        # The owner's settings and accounts went with the old system.
        machine.variables = careful.without(machine.variables)
    if report.careful:
        machine.variables = machine.variables | {careful.MODE: True}
    row.ssh_host_keys = list(report.host_keys)
    machine.ssh_host_keys = list(report.host_keys)
    machine.address = peer
    machine.boot_id = report.boot_id
    if machine.smbios_uuid is None:
        # A PC that booted from the network keeps the MAC address it booted with.
        machine.mac = report.mac or machine.mac
    machine.hardware = report.hardware or machine.hardware
    machine.updated_at = now


def _record_call(
    session: Session,
    machine: MachineRow,
    provisioning: ProvisioningRow,
    report: CallHome,
    peer: str,
    now: datetime,
) -> None:
    claims = {
        "address": report.address if report.address not in (None, peer) else None,
        "hostname": report.hostname if report.hostname != machine.name else None,
    }
    data = {"peer": peer, "boot_id": report.boot_id}
    data |= {f"claimed_{name}": value for name, value in claims.items() if value is not None}
    events.record(
        session,
        at=now,
        kind="call-home",
        message=f"{machine.name} called home from {peer}",
        machine_id=machine.id,
        provisioning_id=provisioning.id,
        data=data,
    )


def _judge_name(session: Session, machine: MachineRow, report: CallHome) -> MusterError | None:
    """Return a refusal for a first call home if the PC is managed under another name.

    Otherwise the PC would be configured alternately as two machines. Host keys and MAC must both
    match, because a cloned disk has the same host keys.
    """
    wanted = {"mac": report.mac, "but": machine.id, "key": report.host_keys[0]}
    for other in session.scalars(_OF_CARD_AND_KEY, wanted):
        is_same = other.ssh_host_keys == list(report.host_keys)
        if is_same and Machine.model_validate(other).can_be_managed:
            return AlreadyEnrolled(
                f"The PC that calls home as {machine.name} is already registered as {other.name}.",
                remedy=f"To enrol the PC under the new name: muster machine retire {other.name}; "
                f"the PC then calls home again by itself. To keep it as {other.name}: muster "
                f"machine retire {machine.name}",
            )
    return None


def _judge_hardware(
    session: Session, machine: MachineRow, report: CallHome, refusal: MusterError | None
) -> MusterError | None:
    """Refuse a call home from a cloned disk on another PC, unless `refusal` is already set.

    While the original is being configured, a clone must not replace its address. Afterwards, a
    clone must not be reported as ready.
    """
    before, after = _other_cards(machine, report)
    is_spent = isinstance(refusal, TokenSpent)
    if not before or not (is_spent or refusal is None):
        return refusal
    if not is_spent and not machines.has_active_provisioning(session, machine.id):
        return None  # a disk that was moved looks the same, and its first PC is gone
    return TokenCopied(
        f"Another PC, with the network card {min(after)}, is calling home with the token of "
        f"{machine.name}. It may have a copied disk.",
        remedy=f"Enrol that PC as a separate machine: muster machine add NAME. If the disk was "
        f"moved to that PC, create a new token: muster machine token {machine.name}",
    )


def _other_cards(machine: MachineRow, report: CallHome) -> tuple[frozenset[str], frozenset[str]]:
    """Return the machine's old and new MAC addresses; both empty unless all have changed."""
    before = cards(machine.mac, machine.hardware)
    after = cards(report.mac, report.hardware)
    if not before or not after or before & after:
        return frozenset(), frozenset()
    return before, after


def _record_other_hardware(
    session: Session, machine: MachineRow, report: CallHome, now: datetime
) -> None:
    """Record that all of the machine's network cards have changed.

    The machine's disk was either copied or moved to another PC. The token and host keys are the
    same in both cases, so an operator must decide.
    """
    before, after = _other_cards(machine, report)
    if not before:
        return
    events.record(
        session,
        at=now,
        kind="other-hardware",
        machine_id=machine.id,
        message=f"{machine.name} calls from other hardware, with the network card {min(after)} "
        f"after {min(before)}. If its disk was copied, only one of both PCs is configured: enrol "
        "the other as a machine of its own (muster machine add NAME).",
        data={"before": sorted(before), "after": sorted(after)},
    )


def _record_refusal(
    session: Session, machine: MachineRow, refusal: MusterError, peer: str, now: datetime
) -> None:
    """Record a refused call home, at most once an hour per address.

    A machine with an old token retries forever; more events would push older ones out of its
    timeline.
    """
    told = session.scalars(
        select(EventRow.data)
        .where(EventRow.machine_id == machine.id, EventRow.kind == "call-home-refused")
        .where(EventRow.message == str(refusal), EventRow.at.between(now - _TELL_EVERY, now))
        .limit(_MOST_TOLD)
    ).all()
    if len(told) == _MOST_TOLD or peer in [(data or {}).get("peer") for data in told]:
        return
    events.record(
        session,
        at=now,
        kind="call-home-refused",
        message=str(refusal),
        machine_id=machine.id,
        data={"peer": peer, "why": refusal.slug},
    )
