"""Approve what a machine may do at its next network boot, and show how far it is."""

from collections.abc import Sequence
from datetime import UTC, datetime

from sqlalchemy.orm import Session

from fleet.base.messages import Text, localized
from fleet.home.settings import Settings
from fleet.machines import firmware_setup
from fleet.machines.installation.disk_choice import (
    DiskChoice,
    InstallRequest,
    NewPc,
    fingerprint,
    new_pc,
)
from fleet.machines.records import DiskSelector, Grant, GrantKind, InstallStatus, Machine
from fleet.machines.registry import events, grants, install_status, installs, machines, tokens
from fleet.machines.registry.database import Registry
from fleet.machines.registry.waiting import is_waiting
from fleet.machines.states import MachineState
from standalone.base.errors import IllegalTransition, InvalidRequest


def approve(session: Session, reference: str, *, name: str | None = None) -> Machine:
    """Approve a machine for enrolment, without permission to write to any disk.

    Raises UnknownMachine, InvalidName, NameTaken or IllegalTransition. A machine with a queued or
    running provisioning counts as an illegal transition, because the provisioning could not
    continue.
    """
    now = datetime.now(UTC)
    machine = machines.get(session, reference)
    if machines.has_active_provisioning(session, machine.id):
        raise IllegalTransition(
            f"{machine.name} has called home and has an unfinished provisioning.",
            remedy=f"Wait for it, or cancel it: muster runs cancel {machine.name}",
        )
    if name is not None:
        machine = machines.rename(session, machine.id, name, now=now)
    waiting = grants.waiting(session, [machine.id]).get(machine.id)
    if waiting is not None and waiting.kind is GrantKind.INSTALL:
        # Changing the state would revoke the grant, but this machine may be approved already
        # and then keeps its state.
        grants.revoke(session, machine.id, now=now, by="an approval without a disk")
    return machines.transition(
        session,
        machine.id,
        MachineState.APPROVED,
        now=now,
        message=f"{machine.name} approved by an operator",
    )


def approve_install(
    session: Session,
    settings: Settings,
    reference: str,
    disk: DiskSelector,
    *,
    by: str,
    name: str | None = None,
    disks_seen: str | None = None,
) -> Machine:
    """Let the machine's next network boot wipe `disk` and install Debian on it.

    Raises UnknownMachine, IllegalTransition, InvalidName or NameTaken. Raises InvalidRequest
    for a disk that no inspection found, and for a machine that never booted from the network. With
    `disks_seen`, also if the disks no longer have this fingerprint.
    """
    now = datetime.now(UTC)
    machine = machines.get(session, reference)
    if disks_seen is not None:
        _require_same_disks(session, machine, disks_seen)
    return _grant(session, settings, machine, disk, name=name, by=by, now=now)


def approve_installs(
    session: Session, settings: Settings, requests: Sequence[InstallRequest], *, by: str
) -> list[Machine]:
    """Approve several new PCs. Raises the errors of `approve_install` and `chosen_disks`."""
    now = datetime.now(UTC)
    return [
        _grant(session, settings, pc.machine, choice.selector, name=name, by=by, now=now)
        for pc, choice, name in chosen_disks(session, settings, requests)
    ]


def chosen_disks(
    session: Session, settings: Settings, requests: Sequence[InstallRequest]
) -> list[tuple[NewPc, DiskChoice, str | None]]:
    """Each PC with its disk and its new name.

    Raises InvalidRequest for a PC that is not new or is named twice, or a disk that is not offered.
    """
    found, chosen = [machines.get(session, request.machine) for request in requests], []
    for machine, request in zip(found, requests, strict=True):
        if found.count(machine) > 1:
            raise localized(InvalidRequest, "installs-twice", name=machine.name)
        _require_same_disks(session, machine, request.disks_seen)
        pc = _new_pc(session, settings, machines.get(session, machine.id), datetime.now(UTC))
        if not (_is_new(pc.machine) and pc.status.can_approve):
            raise localized(InvalidRequest, "installs-not-new", machine=machine.name)
        choice = next((each for each in pc.choices if each.selector == request.disk), None)
        if choice is None:
            disk = request.disk.words
            raise localized(InvalidRequest, "installs-not-offered", machine=machine.name, disk=disk)
        chosen.append((pc, choice, request.name))
    return chosen


def new_pcs(registry: Registry, settings: Settings, *, now: datetime) -> list[NewPc]:
    """List the PCs that have booted from the stick or the network and have never been ready."""
    with registry.read() as session:
        found = machines.never_ready(session)
        return [_new_pc(session, settings, machine, now) for machine in found]


def _is_new(machine: Machine) -> bool:
    return machine.booted_at is not None and machine.ready_at is None


def _new_pc(session: Session, settings: Settings, machine: Machine, now: datetime) -> NewPc:
    facts = installs.inspection_of(session, machine.id)
    return new_pc(machine, status_of(session, settings, machine, now=now), facts)


def _require_same_disks(session: Session, machine: Machine, seen: str) -> None:
    # Under the lock, no report can change the disks before the grant is stored.
    machines.locked(session, machine.id)
    facts = installs.inspection_of(session, machine.id)
    if facts is None or fingerprint(facts) != seen:
        raise localized(InvalidRequest, "installs-changed", machine=machine.name)


def _grant(
    session: Session,
    settings: Settings,
    machine: Machine,
    disk: DiskSelector,
    *,
    name: str | None,
    by: str,
    now: datetime,
) -> Machine:
    if name is not None:
        machine = machines.rename(session, machine.id, name, now=now)
    grants.grant(
        session, machine, GrantKind.INSTALL, disk, now=now, life=settings.grant_life, by=by
    )
    return machines.get(session, machine.id)


def approve_inspection(session: Session, settings: Settings, reference: str, *, by: str) -> Grant:
    """Let the machine's next network boot report its hardware without writing to any disk.

    Raises UnknownMachine, IllegalTransition or InvalidRequest.
    """
    machine = machines.get(session, reference)
    return grants.grant(
        session,
        machine,
        GrantKind.INSPECT,
        None,
        now=datetime.now(UTC),
        life=settings.grant_life,
        by=by,
    )


def new_token(session: Session, settings: Settings, reference: str) -> tuple[Machine, str]:
    """Create an enrolment token, and revoke the machine's earlier ones. Raises MusterError."""
    machine = machines.get(session, reference)
    if machine.state is MachineState.RETIRED:
        raise IllegalTransition(
            f"Machine {machine.name} is retired and cannot be enrolled.",
            remedy=f"Add a new machine instead: muster machine add {machine.name}",
        )
    return machine, tokens.mint(session, machine, now=datetime.now(UTC), life=settings.token_life)


def history(
    registry: Registry, reference: str, *, limit: int = grants.LONGEST_LIST, offset: int = 0
) -> list[Grant]:
    """Return the machine's boot grants, newest first. Raises UnknownMachine."""
    with registry.read() as session:
        found = machines.get(session, reference)
        return grants.history(session, found.id, limit=limit, offset=offset)


def status(
    registry: Registry, settings: Settings, reference: str, *, now: datetime
) -> InstallStatus:
    """Return the status of the machine's installation. Raises UnknownMachine."""
    with registry.read() as session:
        return status_of(session, settings, machines.get(session, reference), now=now)


def status_of(
    session: Session, settings: Settings, machine: Machine, *, now: datetime
) -> InstallStatus:
    """Return the status of this machine's installation."""
    return install_status.status(
        machine,
        grants.newest(session, machine.id),
        now=now,
        after=settings.install_stale_after,
        is_waiting=is_waiting(machine, now),
        warnings=_warnings(session, machine),
    )


def _warnings(session: Session, machine: Machine) -> list[Text]:
    found = []
    # Once it runs its own system, the inspection is out of date and the monitor takes over.
    if not machine.can_be_managed:
        facts = installs.inspection_of(session, machine.id)
        found += firmware_setup.warnings(facts, machine.inspected_at)
    last = events.latest(session, f"installer-{installs.Phase.FINISHED}", machine.id)
    if last and last.message == firmware_setup.BOOT_MENU_FAILED:
        found.append(Text("firmware-boot-menu"))
    return found
