"""Boot grants: permission for one boot of one machine, to install on one disk or to inspect.

A disk is wiped only under a grant: an operator issues the grant, and the machine claims it once
before expiry. Every function works in the caller's transaction and locks the machine's row first.
Only the digests of tokens are stored.
"""

import secrets
from collections.abc import Sequence
from dataclasses import dataclass, field
from datetime import datetime, timedelta

from sqlalchemy import ColumnElement, Text, and_, cast, func, or_, select
from sqlalchemy.orm import Session

from fleet.machines.records import DiskSelector, Grant, GrantKind, Machine
from fleet.machines.registry import events, grant_rules, identity, machines
from fleet.machines.registry.tables import GrantRow, MachineRow
from fleet.machines.registry.tokens import TOKEN_BYTES, digest
from fleet.machines.states import MachineState
from standalone.base.errors import GrantRefused, InvalidRequest, TokenUnknown

REPORT_LIFE = timedelta(days=1)
LONGEST_LIST = 50


@dataclass(frozen=True)
class Claim:
    """A newly claimed boot grant and its preseed download token, which is not stored."""

    grant: Grant
    machine: Machine
    fetch_token: str = field(repr=False)


def grant(
    session: Session,
    machine: Machine,
    kind: GrantKind,
    selector: DiskSelector | None,
    *,
    now: datetime,
    life: int,
    by: str,
) -> Grant:
    """Allow the machine one boot within `life` seconds, and revoke its earlier grants.

    An install grant approves the machine, names the disk that may be wiped, and ends the enrolment
    of its current system. Raises InvalidRequest (no disk named, a disk that the inspection did not
    see, a machine that never booted from the network, a PC that is in use as another machine),
    IllegalTransition.
    """
    row = machines.locked(session, machine.id)
    grant_rules.check_request(row, kind, selector)
    if kind is GrantKind.INSTALL:
        _check_unused(session, row)
    _revoke_open(session, row.id, now)
    if kind is GrantKind.INSTALL:
        machines.end_enrolment(session, row.id, now=now, reason="approved for a new installation")
        machines.move(
            session, row, MachineState.APPROVED, now=now, message=f"{row.name} approved by {by}"
        )
    made = GrantRow(
        machine=row,
        kind=kind,
        disk=None if selector is None else selector.model_dump(),
        created_at=now,
        created_by=by[:80],
        expires_at=now + timedelta(seconds=life),
    )
    session.add(made)
    session.flush()
    what = "inspect" if selector is None else f"install and wipe {selector.words}"
    warning = grant_rules.health_warning(selector, row.inspection) if selector else ""
    events.record(
        session,
        at=now,
        kind="grant",
        machine_id=row.id,
        data={"grant_id": made.id, "by": by},
        message=f"its next boot from the network may {what}, until {made.expires_at:%F %T}Z"
        f"{'; ' if warning else ''}{warning}",
    )
    return Grant.model_validate(made)


def live(session: Session, machine_id: str, *, now: datetime) -> Grant | None:
    """The grant that the machine's next boot may claim, or None."""
    row = session.scalar(select(GrantRow).where(_is_waiting(machine_id)))
    found = None if row is None else Grant.model_validate(row)
    return found if found is not None and grant_rules.is_live(found, now) else None


def waiting(session: Session, machine_ids: Sequence[str]) -> dict[str, Grant]:
    """Return each machine's unclaimed boot grant, if any, including expired grants."""
    rows = session.scalars(
        select(GrantRow).where(
            GrantRow.machine_id.in_(machine_ids),
            GrantRow.claimed_at.is_(None),
            GrantRow.revoked_at.is_(None),
        )
    )
    return {row.machine_id: Grant.model_validate(row) for row in rows}


def last_installed(session: Session, machine_ids: Sequence[str]) -> dict[str, str]:
    """Return the id of the boot grant of each machine's last completed installation."""
    rows = session.execute(
        select(GrantRow.machine_id, GrantRow.id)
        .where(GrantRow.machine_id.in_(machine_ids), GrantRow.outcome == "installed")
        .order_by(GrantRow.finished_at)
    )
    return {row.machine_id: row.id for row in rows}


def claim(
    session: Session, machine_id: str, *, now: datetime, peer: str, assets_version: str
) -> Claim | None:
    """Claim the machine's live boot grant for a request from `peer`; None without one.

    A grant can be claimed once. An install grant moves the machine to `installing`.
    `assets_version` is stored so that the preseed matches the booted version. Raises
    UnknownMachine.
    """
    row = machines.locked(session, machine_id)
    found = session.scalar(
        select(GrantRow)
        .where(_is_waiting(row.id))
        .with_for_update(of=GrantRow)
        .execution_options(populate_existing=True)
    )
    if found is None or not grant_rules.is_live(Grant.model_validate(found), now):
        return None
    if not grant_rules.state_allows(GrantKind(found.kind), MachineState(row.state)):
        return None
    fetch = secrets.token_urlsafe(TOKEN_BYTES)
    found.claimed_at, found.claimed_from, found.assets_version = now, peer, assets_version
    found.fetch_digest = digest(fetch)
    session.flush()
    _record_claim(session, row, found, peer, now)
    return Claim(Grant.model_validate(found), Machine.model_validate(row), fetch)


def report_row(session: Session, token: str, *, now: datetime) -> GrantRow:
    """Lock and return the boot grant for an installer's report token, even if finished.

    Raises TokenUnknown, or GrantRefused (revoked, or claimed too long ago).
    """
    row = by_digest(session, GrantRow.report_digest == digest(token))
    too_late = row.claimed_at is None or now - row.claimed_at > REPORT_LIFE
    if row.revoked_at is not None or too_late:
        raise GrantRefused(
            f"The boot grant of {row.machine.name} accepts no more reports.",
            remedy=f"To reinstall the machine: muster machine approve {row.machine.name}",
        )
    return row


def revoke(session: Session, reference: str, *, now: datetime, by: str) -> list[Grant]:
    """Revoke the machine's open boot grants and return them, oldest first.

    A machine that is being installed becomes `failed`, but its installer runs on and writes to the
    disk until somebody switches the PC off. Raises UnknownMachine.
    """
    row = machines.locked(session, reference)
    revoked = _revoke_open(session, row.id, now)
    for each in revoked:
        events.record(
            session,
            at=now,
            kind="grant-revoked",
            machine_id=row.id,
            data={"grant_id": each.id},
            message=f"the grant to {each.kind} was revoked by {by}",
        )
    if row.state == MachineState.INSTALLING:
        machines.move(
            session,
            row,
            MachineState.FAILED,
            now=now,
            message="installation revoked",
            reason=f"its installation was revoked by {by}",
        )
    return [Grant.model_validate(each) for each in revoked]


def counts(session: Session, *, now: datetime) -> dict[str, int]:
    """Count the unclaimed boot grants, and the running installers and inspections."""
    still_open = select(func.count()).where(
        GrantRow.finished_at.is_(None), GrantRow.revoked_at.is_(None)
    )
    unclaimed = still_open.where(GrantRow.claimed_at.is_(None), GrantRow.expires_at > now)
    claimed = still_open.where(GrantRow.claimed_at.is_not(None))
    return {"waiting": session.scalar(unclaimed) or 0, "claimed": session.scalar(claimed) or 0}


def newest(session: Session, machine_id: str) -> Grant | None:
    """The machine's newest boot grant, in any state, or None."""
    found = history(session, machine_id, limit=1)
    return found[0] if found else None


def history(
    session: Session, machine_id: str, *, limit: int = LONGEST_LIST, offset: int = 0
) -> list[Grant]:
    """List the machine's boot grants, newest first, skipping the first `offset`.

    The open grant is always first, even if a clock change gave it an older timestamp.
    """
    rows = session.scalars(
        select(GrantRow)
        .where(GrantRow.machine_id == machine_id)
        .order_by(is_open().desc(), GrantRow.created_at.desc(), GrantRow.id)
        .offset(offset)
        .limit(limit)
    )
    return [Grant.model_validate(row) for row in rows]


def is_open() -> ColumnElement[bool]:
    """Return the SQL filter for boot grants that are neither revoked nor finished."""
    return and_(GrantRow.revoked_at.is_(None), GrantRow.finished_at.is_(None))


def _is_waiting(machine_id: str) -> ColumnElement[bool]:
    return and_(
        GrantRow.machine_id == machine_id,
        GrantRow.claimed_at.is_(None),
        GrantRow.revoked_at.is_(None),
    )


def _check_unused(session: Session, row: MachineRow) -> None:
    """Raise InvalidRequest if this PC is already in use under another machine name."""
    columns = (MachineRow.mac, cast(MachineRow.hardware, Text), cast(MachineRow.inspection, Text))
    is_seen = [column.contains(mac) for column in columns for mac in identity.cards_of(row)]
    others = session.scalars(
        select(MachineRow)
        .where(MachineRow.id != row.id, or_(*is_seen))
        .where(MachineRow.state.not_in((MachineState.DISCOVERED, MachineState.RETIRED)))
    )
    used = next((other for other in others if identity.is_same_pc(row, other)), None)
    if used is not None:
        raise InvalidRequest(
            f"{row.name} and {used.name} are the same PC: they share a network card. An "
            f"installation would erase {used.name}, which is {used.state}.",
            remedy=f"If it may be erased, retire it first: muster machine retire {used.name}",
        )


def _record_claim(
    session: Session, machine: MachineRow, found: GrantRow, peer: str, now: datetime
) -> None:
    data = {"grant_id": found.id, "peer": peer, "assets": found.assets_version}
    events.record(
        session,
        at=now,
        kind="grant-claimed",
        machine_id=machine.id,
        data=data,
        message=f"{machine.name} claimed its grant to {found.kind} from {peer}",
    )
    if found.kind == GrantKind.INSTALL:
        machines.move(
            session,
            machine,
            MachineState.INSTALLING,
            now=now,
            message=f"{machine.name} was given the installer",
        )


def by_digest(session: Session, is_wanted: ColumnElement[bool]) -> GrantRow:
    machine_id = session.scalar(select(GrantRow.machine_id).where(is_wanted))
    if machine_id is None:
        raise TokenUnknown(
            "The token is missing or unknown.",
            remedy="A machine receives this token in its installer seed after it has claimed a "
            "boot grant.",
        )
    # Lock the machine's row first, as everywhere in this file: another order could deadlock.
    machines.locked(session, machine_id)
    return session.scalars(
        select(GrantRow)
        .where(is_wanted)
        .with_for_update(of=GrantRow)
        .execution_options(populate_existing=True)
    ).one()


def _revoke_open(session: Session, machine_id: str, now: datetime) -> list[GrantRow]:
    rows = session.scalars(
        select(GrantRow)
        .where(
            GrantRow.machine_id == machine_id,
            GrantRow.finished_at.is_(None),
            GrantRow.revoked_at.is_(None),
        )
        .order_by(GrantRow.created_at)
        .with_for_update(of=GrantRow)
    ).all()
    for row in rows:
        row.revoked_at = now
    session.flush()
    return list(rows)
