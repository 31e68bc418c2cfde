"""One-time preseed downloads, authorised by the token of a claimed boot grant."""

import secrets
from dataclasses import dataclass, field
from datetime import datetime

from sqlalchemy import select
from sqlalchemy.orm import Session

from fleet.machines.records import Grant, GrantKind, Machine
from fleet.machines.registry import events, grant_rules
from fleet.machines.registry.enrolment import Refused
from fleet.machines.registry.grants import by_digest
from fleet.machines.registry.tables import EventRow, GrantRow
from fleet.machines.registry.tokens import TOKEN_BYTES, digest, mint
from standalone.base.errors import GrantRefused


@dataclass(frozen=True)
class Fetched:
    """A boot grant whose preseed is being sent, with the tokens found only in that preseed.

    `call_home_token` is for the installed machine's enrolment. It is empty for an inspection.
    """

    grant: Grant
    machine: Machine
    report_token: str = field(repr=False)
    call_home_token: str = field(repr=False)


def redeem_fetch(
    session: Session, token: str, *, now: datetime, peer: str, token_life: int
) -> Fetched | Refused:
    """Authorise one preseed download, only from the address that claimed the boot grant.

    Creates the preseed's tokens: one for reports, and for an installation one to call home within
    `token_life` seconds. Refuses a fetch that is late, repeated, from another address, or whose
    grant was revoked; the caller commits even after a refusal. Raises TokenUnknown.
    """
    row = by_digest(session, GrantRow.fetch_digest == digest(token))
    problem = grant_rules.why_no_seed(Grant.model_validate(row), now, peer)
    if problem:
        return _refuse_seed(session, row, problem, peer, now)
    report = secrets.token_urlsafe(TOKEN_BYTES)
    row.fetched_at, row.fetched_from, row.report_digest = now, peer, digest(report)
    session.flush()
    machine = Machine.model_validate(row.machine)
    call_home = ""
    if row.kind == GrantKind.INSTALL:
        call_home = mint(session, machine, now=now, life=token_life)
    events.record(
        session,
        at=now,
        kind="seed-fetched",
        machine_id=machine.id,
        data={"grant_id": row.id},
        message=f"{peer} fetched the seed to {row.kind}",
    )
    return Fetched(Grant.model_validate(row), machine, report, call_home)


def _refuse_seed(
    session: Session, row: GrantRow, problem: str, peer: str, now: datetime
) -> Refused:
    """Refuse a preseed download. Only the first refusal is recorded, so a boot loop cannot flood
    the timeline.
    """
    name = row.machine.name
    told = session.scalar(
        select(EventRow.id)
        .where(EventRow.machine_id == row.machine_id, EventRow.kind == "seed-refused")
        .where(EventRow.at >= (row.claimed_at or now))
        .limit(1)
    )
    if told is None:
        events.record(
            session,
            at=now,
            kind="seed-refused",
            machine_id=row.machine_id,
            message=f"{peer} asked for the seed of {name}: {problem}",
            data={"grant_id": row.id},
        )
    return Refused(
        GrantRefused(
            f"The request for the installer seed of {name} was refused: {problem}.",
            remedy=f"To install the machine: muster machine approve {name}",
        )
    )
