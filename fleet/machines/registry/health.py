"""Health, planned downtime and remembered packages in the registry.

Functions that take a machine's name or id raise UnknownMachine.
"""

import re
from collections.abc import Collection, Iterable
from datetime import datetime, timedelta

from sqlalchemy import select
from sqlalchemy.orm import Session

from fleet.home.configuration import choices
from fleet.home.settings import Settings
from fleet.machines.readings.energy import WATTS_LABEL, energy, watts
from fleet.machines.readings.records import (
    Downtime,
    DowntimeKind,
    Energy,
    Health,
    MachineHealth,
    Wake,
    Watched,
)
from fleet.machines.readings.smart import absent_disk
from fleet.machines.registry import health_history, machines
from fleet.machines.registry.tables import MachineRow
from fleet.machines.states import UNMONITORED_STATES, MachineState
from standalone.base.errors import InvalidRequest

# A machine that a flow saw waking counts as online for this long without a check.
_WAKE_VALID = timedelta(minutes=1)


def watched(session: Session) -> list[Watched]:
    """All machines that are not retired, by name, with their health as it was stored."""
    row = MachineRow
    query = select(row.id, row.name, row.state, row.ready_at, row.labels, row.stored_health)
    rows = session.execute(query.where(row.state != MachineState.RETIRED).order_by(row.name))
    return [
        Watched(key, name, MachineState(state), ready_at, labels, stored or Health())
        for key, name, state, ready_at, labels, stored in rows
    ]


def total_energy(
    session: Session, settings: Settings, fleet: Iterable[Watched], now: datetime
) -> Energy | None:
    """The sum of the machines' hours and energy, with their mean power."""
    total = health_history.total_seconds_on(session, now)
    if not total:
        return energy(total, {}, settings.machine_watts)
    measured = {each.id: each.labels for each in fleet if WATTS_LABEL in each.labels}
    seconds = health_history.seconds_on(session, now, measured)
    usual = settings.machine_watts
    extra = sum(on * (watts(measured[key], usual) - usual) for key, on in seconds.items())
    return energy(total, {}, usual + extra / total)


def overview(
    session: Session,
    settings: Settings,
    *,
    now: datetime,
    sparklines: bool = False,
    only: Collection[str] | None = None,
) -> list[MachineHealth]:
    """Health and energy of the machines that are not retired, by name, or `only` of these ids."""
    seconds = health_history.seconds_on(session, now, only)
    lines = health_history.sparklines(session, now) if sparklines else {}
    return [
        MachineHealth(
            id=machine.id,
            name=machine.name,
            state=machine.state,
            address=machine.address,
            labels=machine.labels,
            groups=machine.groups,
            health=machine.health,
            energy=energy(seconds.get(machine.id), machine.labels, settings.machine_watts),
            sparklines=lines.get(machine.id),
        )
        for machine in (
            machines.listing(session)
            if only is None
            else [machines.get(session, each) for each in only]
        )
    ]


def addresses_of_machines_older_than(session: Session, moment: datetime) -> list[str]:
    """The addresses of the configured machines that were added before `moment`."""
    found = select(MachineRow.address).where(
        MachineRow.created_at < moment,
        MachineRow.ready_at.is_not(None),
        MachineRow.state.not_in(UNMONITORED_STATES),
    )
    return [address for address in session.scalars(found) if address]


def plan_downtime(
    session: Session,
    reference: str,
    kind: DowntimeKind,
    *,
    by: str,
    now: datetime,
    seconds: float = 900,
) -> None:
    """Record planned downtime, so that the machine counts as off on purpose.

    Within `seconds`, a reboot must finish and a power-off (open-ended) must begin.
    """
    downtime = Downtime(kind=kind, by=by, at=now, until=now + timedelta(seconds=seconds))
    _change(machines.locked(session, reference), downtime=downtime)


def end_downtime(session: Session, reference: str, *, now: datetime) -> None:
    """End planned downtime: the machine is expected to be reachable from `now` on."""
    row = machines.locked(session, reference)
    _change(row, downtime=None, failing_since=row.health.failing_since and now)


def record_unit_restart(session: Session, reference: str, unit: str, *, now: datetime) -> None:
    """Record that Muster has restarted a failed unit."""
    row = machines.locked(session, reference)
    _change(row, restarted_units=(row.stored_health or Health()).restarted_units | {unit: now})


def record_wake(
    session: Session,
    reference: str,
    *,
    succeeded: bool,
    now: datetime,
    seconds: float | None = None,
) -> None:
    """Record the outcome of a wake-up attempt; success marks the machine online."""
    row = machines.locked(session, reference)
    _change(row, wake=Wake(at=now, succeeded=succeeded, seconds=seconds))
    if succeeded:
        _change(
            row,
            status="online",
            since=now,
            last_seen=now,
            failing_since=None,
            valid_until=now + _WAKE_VALID,
            detail=None,
            downtime=None,
            problems=tuple(each for each in row.health.problems if each.kind != "offline"),
        )


def forget_disk(session: Session, reference: str, name: str) -> None:
    """Stop expecting a disk that is gone, by its id or device. Raises InvalidRequest."""
    row = machines.locked(session, reference)
    disks = row.health.readings.smart or ()
    if not (named := absent_disk(disks, name)):
        gone = ", ".join(each.key for each in disks if each.state == "gone")
        hint = f"Name one of these: {gone}." if gone else "Remove it first, then wait a minute."
        raise InvalidRequest(f"{row.name} has no missing disk with the id {name[:80]!r}. {hint}")
    smart = tuple(each for each in disks if each is not named)
    _change(
        row,
        readings=row.health.readings.model_copy(update={"smart": smart}),
        problems=tuple(each for each in row.health.problems if each.subject != named.key),
    )


def remember_packages(session: Session, reference: str, names: Iterable[str]) -> None:
    """Have the role `common` keep these packages installed. Raises InvalidRequest."""
    checked = tuple(names)
    try:
        choices.packages([re.sub(r":[a-z0-9]+\Z", "", name) for name in checked])
    except ValueError as error:
        raise InvalidRequest(f"Packages {error}") from None
    row = machines.locked(session, reference)
    row.packages = sorted({*row.packages, *checked})


def forget_packages(session: Session, reference: str, names: Iterable[str]) -> None:
    """Undo `remember_packages`."""
    row = machines.locked(session, reference)
    row.packages = sorted(set(row.packages) - set(names))


def _change(row: MachineRow, **changes: object) -> None:
    row.stored_health = (row.stored_health or Health()).model_copy(update=changes)
