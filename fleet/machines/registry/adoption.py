"""Enrol a machine whose report came over the owner's own SSH login, not by a call home."""

from collections.abc import Collection
from datetime import datetime

from sqlalchemy.orm import Session

from fleet.machines import careful
from fleet.machines.records import Machine, Provisioning
from fleet.machines.registry import enrolment, machines, tokens, variables
from fleet.machines.registry.identity import cards
from fleet.machines.registry.reports import CallHome
from standalone.base.errors import AlreadyEnrolled

_TOKEN_SECONDS = 3600


def make_careful(session: Session, reference: str, allowed: Collection[careful.Setting]) -> Machine:
    """Put a machine into the careful mode, with these exceptions. Raises UnknownMachine."""
    variables.remember(session, reference, careful.MODE, True)
    variables.remember(session, reference, careful.ALLOWED, sorted(map(str, allowed)) or None)
    return machines.get(session, reference)


def machine_for(session: Session, report: CallHome, name: str | None, *, now: datetime) -> Machine:
    """The machine that made this report; a new one if it is unknown.

    A cloned disk has the same host keys, so a network card must match too. Raises InvalidName,
    NameTaken, or AlreadyEnrolled if it is known by another name than `name`.
    """
    reported = cards(report.mac, report.hardware)
    for known in machines.listing(session):
        had = cards(known.mac, known.hardware)
        if known.ssh_host_keys != report.host_keys or (had and reported and not had & reported):
            continue
        if name not in {None, known.name}:
            raise AlreadyEnrolled(
                f"This machine is already registered as {known.name}.",
                remedy=f"Leave out --name, or run: muster machine rename {known.name} {name}",
            )
        return known
    return machines.add(session, name or report.hostname, now=now)


def adopt(
    session: Session,
    report: CallHome,
    name: str | None,
    *,
    address: str,
    user: str,
    port: int,
    allowed: Collection[careful.Setting],
    now: datetime,
) -> Provisioning:
    """Record the machine, its login and its mode, and queue the provisioning that configures it.

    Raises as `machine_for` does, or the refusal of a call home.
    """
    machine = machine_for(session, report, name, now=now)
    # The token never leaves this function. It takes the report through the checks of a call home.
    token = tokens.mint(session, machine, now=now, life=_TOKEN_SECONDS)
    outcome = enrolment.call_home(session, token, report, peer=address, now=now)
    if isinstance(outcome, enrolment.Refused):
        raise outcome.error
    make_careful(session, machine.id, allowed)
    variables.remember(session, machine.id, careful.USER, user)
    variables.remember(session, machine.id, careful.PORT, port)
    return outcome.provisioning
