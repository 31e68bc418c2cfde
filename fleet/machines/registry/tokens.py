"""Enrolment tokens of machines: create, check, mark as used, revoke.

The registry stores only their SHA-256.
"""

import hashlib
import secrets
from dataclasses import dataclass
from datetime import datetime, timedelta

from sqlalchemy import bindparam, select, update
from sqlalchemy.orm import Session

from fleet.machines.records import Machine
from fleet.machines.registry.tables import TokenRow
from fleet.machines.states import MachineState
from standalone.base.errors import (
    HostKeysChanged,
    MusterError,
    TokenExpired,
    TokenRevoked,
    TokenSpent,
    TokenUnknown,
)

TOKEN_BYTES = 32
# Calls share transactions; building the query anew and flushing before each would triple its cost.
_TOKEN = (
    select(TokenRow)
    .where(TokenRow.digest == bindparam("digest"))
    .execution_options(autoflush=False)
)
# Locked, so that only one of two first calls binds its host keys. Readers must not lock: they could
# deadlock with a writer.
_TOKEN_TO_USE = _TOKEN.with_for_update()


# A PC that was installed may be switched off for months before it first starts by itself.
_AWAITED = frozenset({MachineState.INSTALLING, MachineState.INSTALLED})


@dataclass(frozen=True)
class TokenFacts:
    """Token state for `judge`. `is_awaited` (machine installing or installed) waives expiry."""

    machine_name: str
    expires_at: datetime
    spent_at: datetime | None
    revoked_at: datetime | None
    ssh_host_keys: tuple[str, ...] | None
    is_retired: bool = False
    is_awaited: bool = False


def digest(token: str) -> str:
    """SHA-256 in hex. Tokens are 256 random bits, so they need no salt and no slow hash."""
    return hashlib.sha256(token.encode()).hexdigest()


def mint(session: Session, machine: Machine, *, now: datetime, life: int) -> str:
    """Make a token for one enrolment within `life` seconds, and revoke the machine's earlier ones.

    Only the token's digest is stored.
    """
    session.execute(
        update(TokenRow)
        .where(TokenRow.machine_id == machine.id, TokenRow.revoked_at.is_(None))
        .values(revoked_at=now)
    )
    token = secrets.token_urlsafe(TOKEN_BYTES)
    session.add(
        TokenRow(
            machine_id=machine.id,
            digest=digest(token),
            created_at=now,
            expires_at=now + timedelta(seconds=life),
        )
    )
    # Queries for tokens do not flush.
    session.flush()
    return token


def judge(token: TokenFacts, host_keys: tuple[str, ...], now: datetime) -> MusterError | None:
    """Return the reason to refuse a call home with this token and host keys, or None. Pure."""
    if token.is_retired:
        # Another machine may have its name by now, and a new token would revoke that machine's.
        return TokenRevoked(
            f"{token.machine_name} was retired, so its token is no longer valid.",
            remedy="To enrol this machine as a new one: muster machine add NAME",
        )
    new_token = f"Make a new token on the control node: muster machine token {token.machine_name}"
    if token.revoked_at is not None:
        return TokenRevoked(
            f"The token of {token.machine_name} was revoked at {token.revoked_at:%F %T}Z.",
            remedy=new_token,
        )
    if token.spent_at is not None:
        return TokenSpent(
            f"This token is already used: {token.machine_name} became ready with it at "
            f"{token.spent_at:%F %T}Z.",
            remedy=f"No action is needed. To enrol the machine again: {new_token}",
        )
    if now >= token.expires_at and not token.is_awaited:
        return TokenExpired(
            f"The token of {token.machine_name} expired at {token.expires_at:%F %T}Z.",
            remedy=new_token,
        )
    if token.ssh_host_keys is not None and token.ssh_host_keys != host_keys:
        return HostKeysChanged(
            f"{token.machine_name} called home with other SSH host keys than it reported the "
            f"first time.",
            remedy=f"If you reinstalled the machine, enrol it with a new token: muster machine "
            f"token {token.machine_name}. If not, another machine has its token; a new token "
            f"revokes the old one.",
        )
    return None


def machine_of_token(session: Session, token: str, *, now: datetime) -> Machine:
    """Return the token's machine. Spent tokens are accepted, so it can read its provisioning.

    Raises TokenUnknown, TokenRevoked or TokenExpired.
    """
    row = token_row(session, token)
    facts = facts_of(row)
    refusal = judge(facts, facts.ssh_host_keys or (), now)
    if refusal is not None and not isinstance(refusal, TokenSpent):
        raise refusal
    return Machine.model_validate(row.machine)


def is_usable(session: Session, token: str, *, now: datetime) -> bool:
    """Whether a call home with this token would be accepted, whatever its host keys."""
    row = session.scalar(select(TokenRow).where(TokenRow.digest == digest(token)))
    if row is None:
        return False
    facts = facts_of(row)
    return judge(facts, facts.ssh_host_keys or (), now) is None


def spend_tokens(
    session: Session, machine_id: str, *, now: datetime, used_only: bool = False
) -> None:
    """Mark the tokens of a ready machine as spent, so that they accept no further call home.

    With `used_only`, a token that was never used stays valid for the machine's next installation.
    """
    query = select(TokenRow).where(TokenRow.machine_id == machine_id, TokenRow.spent_at.is_(None))
    for row in session.scalars(query):
        if row.ssh_host_keys or not used_only:
            row.spent_at = now


def token_row(session: Session, token: str, *, lock: bool = False) -> TokenRow:
    row = session.scalar(_TOKEN_TO_USE if lock else _TOKEN, {"digest": digest(token)})
    if row is None:
        raise TokenUnknown(
            "The token is missing or unknown.",
            remedy="Send the token of this machine as `Authorization: Bearer <token>`; "
            "`muster machine add NAME` makes one.",
        )
    return row


def facts_of(row: TokenRow) -> TokenFacts:
    keys = row.ssh_host_keys
    return TokenFacts(
        machine_name=row.machine.name,
        expires_at=row.expires_at,
        spent_at=row.spent_at,
        revoked_at=row.revoked_at,
        ssh_host_keys=None if keys is None else tuple(keys),
        is_retired=row.machine.state == MachineState.RETIRED,
        is_awaited=row.machine.state in _AWAITED,
    )
