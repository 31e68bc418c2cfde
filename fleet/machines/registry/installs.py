"""Store the reports of installers and inspections.

Reports need the token of a claimed boot grant. `judge` decides whether a report starts a new phase,
so that each phase is in the machine's timeline only once.
"""

from collections.abc import Iterable
from datetime import datetime, timedelta
from enum import StrEnum

from sqlalchemy import func, select
from sqlalchemy.orm import Session

from fleet.machines import data_disk
from fleet.machines.hardware import Hardware
from fleet.machines.records import Grant, GrantKind, Machine
from fleet.machines.registry import events, grant_rules, grants, machines
from fleet.machines.registry.tables import GrantRow, MachineRow
from fleet.machines.states import MachineState
from standalone.base.errors import GrantRefused, InvalidRequest
from standalone.base.remote_text import sanitize

_HEARD_EVERY = timedelta(seconds=15)


class Phase(StrEnum):
    """The phases of an installation or inspection, in order. The last three are terminal."""

    STARTED = "started"
    DISK_CHOSEN = "disk-chosen"
    PARTITIONED = "partitioned"
    BASE_INSTALLED = "base-installed"
    FINISHED = "finished"
    ABORTED = "aborted"
    INSPECTED = "inspected"


_ORDER = {phase: number for number, phase in enumerate(Phase)}
_OUTCOMES = {Phase.FINISHED: "installed", Phase.ABORTED: "aborted", Phase.INSPECTED: "inspected"}
_OF_INSPECTION = frozenset({Phase.STARTED, Phase.ABORTED, Phase.INSPECTED})


def judge(grant: Grant, new: Phase) -> bool:
    """Whether a reported phase advances the installation. Pure.

    False for a repeated or earlier phase, and after a terminal phase. Raises InvalidRequest for a
    phase that this kind of boot grant does not have.
    """
    fits = new in _OF_INSPECTION if grant.kind is GrantKind.INSPECT else new is not Phase.INSPECTED
    if not fits:
        raise InvalidRequest(f"A boot grant of kind {grant.kind} has no phase {new}.")
    if grant.finished_at is not None:
        return False
    return grant.phase is None or _ORDER[new] > _ORDER[Phase(grant.phase)]


def report(session: Session, token: str, phase: Phase, message: str, *, now: datetime) -> Grant:
    """Record a progress report, authenticated by a report token. `message` is untrusted.

    `finished` makes the machine `installed`, `aborted` makes it `failed`. Raises TokenUnknown,
    InvalidRequest, or GrantRefused (the boot grant accepts no more reports, or a disk is chosen
    after the grant ended), without writing anything.
    """
    row = grants.report_row(session, token, now=now)
    message = sanitize(message)
    news = judge(Grant.model_validate(row), phase)
    if phase is Phase.DISK_CHOSEN and row.finished_at is not None:
        # The installer writes to the disk once this report is accepted.
        raise GrantRefused(
            f"The boot grant of {row.machine.name} has ended ({row.outcome}): no disk may be "
            f"written.",
            remedy=f"To reinstall the machine: muster machine approve {row.machine.name}",
        )
    row.last_report_at = now
    if news:
        _take(session, row, phase, message, now)
    session.flush()
    return Grant.model_validate(row)


def take_inspection(session: Session, token: str, found: Hardware, *, now: datetime) -> Grant:
    """Store what an inspection found, and end its boot grant.

    Raises TokenUnknown, GrantRefused, or InvalidRequest if the token is for an install grant.
    """
    row = grants.report_row(session, token, now=now)
    if row.kind != GrantKind.INSPECT:
        raise InvalidRequest("This boot grant is for an installation, not for an inspection.")
    machine = row.machine
    # A repeated report changes nothing. The grant shows it; the clock may have been set back.
    if row.finished_at is None:
        machine.inspection, machine.inspected_at, machine.updated_at = found, now, now
    row.last_report_at = now
    if judge(Grant.model_validate(row), Phase.INSPECTED):
        _take(session, row, Phase.INSPECTED, f"{len(found.disks)} disks seen", now)
    session.flush()
    return Grant.model_validate(row)


def inspection_of(session: Session, reference: str) -> Hardware | None:
    """What the machine's last inspection found, or None. Raises UnknownMachine."""
    row = session.get(MachineRow, machines.get(session, reference).id)
    return None if row is None else data_disk.protected(row.inspection, row.variables)


def shown_state(machine: Machine, grant: Grant | None, *, now: datetime, after: float) -> str:
    """The machine's state as commands print it: `installing (stale)` if its installer is silent."""
    stale = grant is not None and grant_rules.is_stale(grant, now=now, after=after)
    if machine.state is MachineState.INSTALLING and stale:
        return f"{machine.state} (stale)"
    return str(machine.state)


def newest_grants(session: Session, machine_ids: list[str]) -> dict[str, Grant]:
    """Return each machine's newest boot grant, omitting machines without one."""
    rows = session.scalars(
        select(GrantRow)
        .where(GrantRow.machine_id.in_(machine_ids))
        .order_by(grants.is_open(), GrantRow.created_at)
    )
    return {row.machine_id: Grant.model_validate(row) for row in rows}


def installing_from(session: Session, address: str) -> Grant | None:
    """Return the newest unfinished boot grant whose preseed was fetched from `address`."""
    row = session.scalar(
        select(GrantRow)
        .where(
            GrantRow.fetched_from == address,
            GrantRow.finished_at.is_(None),
            GrantRow.revoked_at.is_(None),
        )
        .order_by(GrantRow.fetched_at.desc())
        .limit(1)
    )
    return None if row is None else Grant.model_validate(row)


def heard(session: Session, grant_id: str, line: str, *, now: datetime) -> None:
    """Store the installer's latest log line (untrusted). Writes are rate-limited."""
    row = session.get(GrantRow, grant_id)
    if row is None or row.finished_at is not None:
        return
    if row.last_report_at is None or abs(now - row.last_report_at) >= _HEARD_EVERY:
        row.last_report_at, row.last_line = now, sanitize(line)


def _take(session: Session, row: GrantRow, phase: Phase, message: str, now: datetime) -> None:
    row.phase = phase
    if phase in _OUTCOMES:
        row.finished_at, row.outcome = now, _OUTCOMES[phase]
    session.flush()
    events.record(
        session,
        at=now,
        kind=f"installer-{phase}",
        machine_id=row.machine_id,
        message=message or phase,
        data={"grant_id": row.id},
    )
    if row.machine.state != MachineState.INSTALLING or row.kind != GrantKind.INSTALL:
        return
    if phase is Phase.FINISHED:
        machines.move(
            session,
            row.machine,
            MachineState.INSTALLED,
            now=now,
            message=f"{row.machine.name} is installed and boots its own disk",
        )
    elif phase is Phase.ABORTED:
        machines.move(
            session,
            row.machine,
            MachineState.FAILED,
            now=now,
            message="the installer gave up",
            reason=f"the installer gave up: {message}" if message else "the installer gave up",
        )


def last_entered(session: Session, states: Iterable[MachineState]) -> dict[MachineState, datetime]:
    """For each of these states that has machines, when the latest of them entered it."""
    newest = select(MachineRow.state, func.max(MachineRow.updated_at))
    query = newest.where(MachineRow.state.in_(list(states))).group_by(MachineRow.state)
    return {MachineState(state): at for state, at in session.execute(query)}
