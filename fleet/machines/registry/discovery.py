"""Register PCs that boot from the network, identified by MAC and SMBIOS UUID together.

Anybody on the network can forge a boot request. So its fields are length-limited, sanitised and
only stored as data, and the number of unapproved PCs is limited.
"""

import re
from collections.abc import Sequence, Set
from datetime import datetime, timedelta
from typing import Annotated, Any, Literal

from pydantic import AfterValidator, BeforeValidator
from sqlalchemy import delete, func, insert, or_, select
from sqlalchemy.exc import IntegrityError
from sqlalchemy.orm import Session

from fleet.base.frozen import Frozen
from fleet.machines.records import Machine
from fleet.machines.registry import events
from fleet.machines.registry.identity import NO_UUID, is_same_pc
from fleet.machines.registry.tables import (
    EventRow,
    GrantRow,
    MachineRow,
    ProvisioningRow,
    TokenRow,
    new_id,
)
from fleet.machines.states import MachineState

MOST_DISCOVERED = 1000
MOST_NEW_IN_A_MINUTE = 500
# When the limit is reached, unapproved PCs that have not booted for this long are deleted.
FORGOTTEN_AFTER = timedelta(minutes=10)

_NOTE_EVERY = timedelta(seconds=60)
_MAC = re.compile(r"[0-9a-f]{2}(?::[0-9a-f]{2}){5}")
_UUID = re.compile(r"[0-9a-f]{8}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{12}")
_MULTICAST_BIT = 1
_TEXT_LENGTH = 80
# PCs without a UUID that boot through one shared network adapter have the same identity.
_TELL_APART = frozenset({"vendor", "product", "serial"})


def _canonical_mac(value: str) -> str:
    value = value.lower().replace("-", ":")
    if not _MAC.fullmatch(value) or int(value[:2], 16) & _MULTICAST_BIT:
        raise ValueError("not the MAC address of a network card")
    if value == "00:00:00:00:00:00":
        raise ValueError("no card has this MAC address")
    return value


def _canonical_uuid(value: str) -> str:
    value = value.lower() or NO_UUID
    if not _UUID.fullmatch(value):
        raise ValueError("not a UUID")
    return value


def _clean(value: object) -> str | None:
    """One short line of printable ASCII, or None if nothing is left."""
    text = "".join(c for c in str(value or "")[:400] if " " <= c <= "~")
    return text.strip()[:_TEXT_LENGTH].strip() or None


Identity = tuple[str, str]
Text = Annotated[str | None, BeforeValidator(_clean)]


class BootFacts(Frozen):
    """The data in a PC's boot script request.

    `mac` and `smbios_uuid` identify the PC, in lower case with colons and hyphens; a board that has
    no UUID has NO_UUID. Text fields come from the firmware and are made printable.
    """

    mac: Annotated[str, AfterValidator(_canonical_mac)]
    smbios_uuid: Annotated[str, AfterValidator(_canonical_uuid)]
    firmware: Literal["bios", "uefi"]
    architecture: Literal["x86_64", "i386", "arm64"]
    vendor: Text = None
    product: Text = None
    serial: Text = None

    @property
    def identity(self) -> Identity:
        """MAC and SMBIOS UUID."""
        return self.mac, self.smbios_uuid


def seen_together(
    session: Session, asked: Sequence[BootFacts], *, now: datetime
) -> list[Machine | None]:
    """Record that these PCs asked for a boot script, and return them. New ones become `discovered`.

    The result has None for a new PC if too many others already wait for approval. Each PC gets at
    most one event a minute, so that a boot loop does not fill the timeline. SQL statements are
    batched, because a whole classroom may boot at once.
    """
    found = _living(session, asked)
    for facts in asked:
        row = found.get(facts.identity)
        if row is not None:
            _note_boot(session, row, facts, now)
    known = {identity: Machine.model_validate(row) for identity, row in found.items()}
    strangers = {each.identity: each for each in asked if each.identity not in known}
    if strangers:
        known |= _discover(session, list(strangers.values()), now)
    return [known.get(facts.identity) for facts in asked]


def forget_unseen(session: Session, *, before: datetime) -> int:
    """Delete the unapproved PCs that have not booted since `before`; return how many.

    PCs that ever had a boot grant or an enrolment token are kept, with their history.
    """
    old = session.scalars(
        select(MachineRow.id)
        .where(MachineRow.state == MachineState.DISCOVERED, MachineRow.booted_at < before)
        .where(MachineRow.id.not_in(select(GrantRow.machine_id)))
        .where(MachineRow.id.not_in(select(TokenRow.machine_id)))
        .where(MachineRow.id.not_in(select(ProvisioningRow.machine_id)))
    ).all()
    for start in range(0, len(old), 500):
        some = old[start : start + 500]
        session.execute(delete(EventRow).where(EventRow.machine_id.in_(some)))
        session.execute(delete(MachineRow).where(MachineRow.id.in_(some)))
    return len(old)


def _living(session: Session, asked: Sequence[BootFacts]) -> dict[Identity, MachineRow]:
    rows = session.scalars(
        select(MachineRow).where(
            MachineRow.mac.in_({facts.mac for facts in asked}),
            MachineRow.smbios_uuid.is_not(None),
            MachineRow.state != MachineState.RETIRED,
        )
    )
    return {(str(row.mac), str(row.smbios_uuid)): row for row in rows}


def _discover(
    session: Session, strangers: Sequence[BootFacts], now: datetime
) -> dict[Identity, Machine]:
    """Register the new PCs, up to the limit."""
    admitted = strangers[: _room(session, len(strangers), now)]
    if not admitted:
        return {}
    try:
        with session.begin_nested():
            return _register(session, admitted, now)
    except IntegrityError:
        # Another process has just registered one of these PCs, or used one of the names.
        again = _living(session, admitted)
        return {identity: Machine.model_validate(row) for identity, row in again.items()}


def _register(
    session: Session, admitted: Sequence[BootFacts], now: datetime
) -> dict[Identity, Machine]:
    taken, known = _names_in_use(session), _in_use(session, admitted)
    at = {"created_at": now, "updated_at": now, "booted_at": now}
    made: dict[Identity, dict[str, Any]] = {}
    told: list[dict[str, Any]] = []
    for facts in admitted:
        name, said = _free_name(facts.mac, taken), facts.model_dump()
        taken.add(name)
        values = {
            "id": new_id(),
            "name": name,
            "state": str(MachineState.DISCOVERED),
            "reason": _same_as(facts, known),
        }
        made[facts.identity] = values | at | said
        told.append(
            {
                "at": now,
                "kind": values["state"],
                "machine_id": values["id"],
                "data": said,
                "message": f"{name} booted from the network for the first time",
            }
        )
    # Insert without ORM objects, which are slower, because a classroom of PCs may be waiting.
    tables = MachineRow.metadata.tables
    session.execute(insert(tables[MachineRow.__tablename__]), list(made.values()))
    session.execute(insert(tables[EventRow.__tablename__]), told)
    unset = dict.fromkeys(("address", "boot_id", "ssh_host_keys", "hardware", "ready_at"))
    return {identity: Machine.model_validate(unset | values) for identity, values in made.items()}


def _room(session: Session, wanted: int, now: datetime) -> int:
    """Return how many more unapproved PCs the total and per-minute limits allow."""
    discovered = select(func.count()).where(MachineRow.state == MachineState.DISCOVERED)
    recent = discovered.where(MachineRow.created_at > now - timedelta(minutes=1))
    in_this_minute = MOST_NEW_IN_A_MINUTE - (session.scalar(recent) or 0)
    room = MOST_DISCOVERED - (session.scalar(discovered) or 0)
    if room < wanted and in_this_minute > 0:
        room += forget_unseen(session, before=now - FORGOTTEN_AFTER)
    return max(0, min(room, in_this_minute))


def _in_use(session: Session, asked: Sequence[BootFacts]) -> Sequence[MachineRow]:
    """Return the approved, non-retired machines that share a MAC or UUID with these PCs."""
    uuids = {facts.smbios_uuid for facts in asked} - {NO_UUID}
    return session.scalars(
        select(MachineRow)
        .where(
            or_(
                MachineRow.smbios_uuid.in_(uuids),
                MachineRow.mac.in_({facts.mac for facts in asked}),
            )
        )
        .where(MachineRow.state.not_in((MachineState.DISCOVERED, MachineState.RETIRED)))
    ).all()


def _same_as(facts: BootFacts, known: Sequence[MachineRow]) -> str | None:
    """A hint for the owner if a newly discovered PC is already registered under another name."""
    new = MachineRow(mac=facts.mac, smbios_uuid=facts.smbios_uuid)
    same = next((row for row in known if is_same_pc(new, row)), None)
    return None if same is None else f"it is {same.name}, which booted another way"


def _names_in_use(session: Session) -> set[str]:
    return set(
        session.scalars(
            select(MachineRow.name)
            .where(MachineRow.name.like("pc-%"))
            .where(MachineRow.state != MachineState.RETIRED)
        )
    )


def _free_name(mac: str, taken: Set[str]) -> str:
    base = "pc-" + mac.replace(":", "")[-6:]
    number = 1
    while (name := base if number == 1 else f"{base}-{number}") in taken:
        number += 1
    return name


def _note_boot(session: Session, row: MachineRow, facts: BootFacts, now: datetime) -> None:
    changed = {
        name: value
        for name, value in facts.model_dump().items()
        if value is not None and getattr(row, name) != value
    }
    if any(getattr(row, name) is not None for name in _TELL_APART & changed.keys()):
        _revoke_waiting(session, row, now)
    for name, value in changed.items():
        setattr(row, name, value)
    # A clock that was set back must not silence the timeline until it has caught up.
    if row.booted_at is not None and abs(now - row.booted_at) < _NOTE_EVERY:
        return
    row.booted_at = now
    if row.state != MachineState.DISCOVERED:
        events.record(
            session,
            at=now,
            kind="network-boot",
            machine_id=row.id,
            message=f"{row.name} asked what to boot",
            data=changed or None,
        )


def _revoke_waiting(session: Session, row: MachineRow, now: datetime) -> None:
    """Revoke the unclaimed boot grant, meant for another PC with the same MAC and UUID."""
    grant = session.scalar(
        select(GrantRow).where(
            GrantRow.machine_id == row.id,
            GrantRow.claimed_at.is_(None),
            GrantRow.revoked_at.is_(None),
        )
    )
    if grant is None:
        return
    grant.revoked_at = now
    events.record(
        session,
        at=now,
        kind="grant-revoked",
        machine_id=row.id,
        data={"grant_id": grant.id},
        message=f"the grant to {grant.kind} was revoked: a PC of another make or serial has the "
        "MAC and UUID of this one; approve it anew, by its disk's serial",
    )
