"""Approve what a machine may do at its next network boot; the API and the CLI both use this."""

from datetime import UTC, datetime

from catalogue.requests import require_spare
from fleet.errors import IllegalTransition, InvalidRequest
from fleet.models import DiskSelector, Grant, GrantKind, InstallStatus, Machine
from fleet.registry import grants, installs, machines
from fleet.registry.database import Registry
from fleet.settings import Settings
from fleet.states import MachineState


def approve(registry: Registry, reference: str, *, name: str | None = None) -> Machine:
    """Approve a machine for enrolment, without permission to write to any disk.

    Raises UnknownMachine, InvalidName, NameTaken or IllegalTransition. A machine with a queued or
    running configuration job counts as an illegal transition, because the job could not continue.
    """
    now = datetime.now(UTC)
    with registry.write() as session:
        machine = machines.get(session, reference)
        if machines.has_active_job(session, machine.id):
            raise IllegalTransition(
                f"{machine.name} has called home and has an unfinished configuration job.",
                remedy=f"Wait for the job or cancel it: muster job list --machine {machine.name}",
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
    registry: Registry,
    settings: Settings,
    reference: str,
    disk: DiskSelector,
    *,
    wipe: bool,
    by: str,
    name: str | None = None,
    force: bool = False,
) -> Machine:
    """Let the machine's next network boot wipe `disk` and install Debian on it.

    Raises UnknownMachine, IllegalTransition, InvalidName or NameTaken. Raises InvalidRequest
    without `wipe`, for a disk that no inspection found, for a machine that never booted from the
    network, and without `force` for one that the cluster needs.
    """
    if not wipe:
        raise InvalidRequest(
            f"An installation erases everything on {disk.words}, and that was not confirmed.",
            remedy="Confirm it with --wipe on the command line, or `wipe`: true in the API.",
        )
    if not force:
        guard_departure(registry, settings, reference)
    now = datetime.now(UTC)
    with registry.write() as session:
        machine = machines.get(session, reference)
        if name is not None:
            machine = machines.rename(session, machine.id, name, now=now)
        grants.grant(
            session, machine, GrantKind.INSTALL, disk, now=now, life=settings.grant_life, by=by
        )
        return machines.get(session, machine.id)


def guard_departure(registry: Registry, settings: Settings, reference: str) -> None:
    """Raise InvalidRequest if the cluster cannot spare the machine."""
    with registry.read() as session:
        known, leaving = machines.listing(session), machines.get(session, reference)
    require_spare(settings, known, leaving)


def approve_inspection(registry: Registry, settings: Settings, reference: str, *, by: str) -> Grant:
    """Let the machine's next network boot report its hardware without writing to any disk.

    Raises UnknownMachine, IllegalTransition or InvalidRequest.
    """
    with registry.write() as session:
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


def revoke(registry: Registry, reference: str, *, by: str) -> list[Grant]:
    """Revoke the machine's open boot grants and return them. Raises UnknownMachine."""
    with registry.write() as session:
        return grants.revoke(session, reference, now=datetime.now(UTC), by=by)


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
    """Return the status of the machine's newest boot grant. Raises UnknownMachine."""
    with registry.read() as session:
        machine = machines.get(session, reference)
        newest = grants.newest(session, machine.id)
    return installs.status(machine, newest, now=now, after=settings.install_stale_after)
