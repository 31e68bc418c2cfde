"""Apply the rules to a round of health checks, and store what they find."""

from collections.abc import Sequence
from dataclasses import replace

from sqlalchemy import select, update
from sqlalchemy.orm import Session

from fleet.base.sizes import size_text
from fleet.health import machine_status
from fleet.home.settings import Settings
from fleet.machines.limits import applying
from fleet.machines.readings.check import Check
from fleet.machines.readings.records import (
    Health,
)
from fleet.machines.records import Machine
from fleet.machines.registry import events, health_history, limits, machines, smart_history
from fleet.machines.registry.tables import MachineRow
from fleet.machines.states import UNMONITORED_STATES

# Each kernel keeps a slightly different share of the memory for itself.
_SAME_MEMORY = 0.02


def record_checks(
    session: Session, checks: Sequence[Check], settings: Settings, fleet: Sequence[Machine] = ()
) -> None:
    """Update health, history and timelines with these checks, which are in order of time.

    The groups of `fleet` decide which limits apply; by default they are the registry's.
    """
    query = select(MachineRow.id, MachineRow.name, MachineRow.stored_health).where(
        MachineRow.id.in_({check.machine_id for check in checks}),
        MachineRow.state.not_in(UNMONITORED_STATES),
    )
    rows = session.execute(query).all()
    names = {row.id: row.name for row in rows}
    healths = {row.id: row.stored_health or Health() for row in rows}
    chosen = limits.listing(session)
    known = {each.id: each for each in fleet or machines.listing(session)} if chosen else {}
    for key, stored in healths.items():
        own = applying(chosen, known[key]) if key in known else {}
        if own != stored.limits:
            healths[key] = stored.model_copy(update={"limits": own})
    samples = []
    for check in checks:
        if (before := healths.get(check.machine_id)) is None:
            continue
        name = names[check.machine_id]
        after = healths[check.machine_id] = machine_status.after_check(
            before, check, settings, name
        )
        # Only the merged readings have rates, and the ids of disks.
        merged = replace(check, readings=after.readings) if check.readings else check
        samples.append((merged, machine_status.seconds_on(before, check)))
        if (memory := after.readings.memory_bytes) and memory != before.readings.memory_bytes:
            _record_memory(session, check, memory)
        if after.status != before.status and {before.status, after.status} & {"offline", "off"}:
            words = {"off": "off on purpose", "unknown": "on, but refuses the login"}
            status = words.get(after.status, after.status)
            events.record(
                session,
                at=check.at,
                kind=after.status,
                message=f"{name} is {status}",
                machine_id=check.machine_id,
            )
    if samples:
        changes = [{"id": key, "stored_health": health} for key, health in healths.items()]
        session.execute(update(MachineRow), changes)
        health_history.add(session, samples)
        smart_history.add(session, [check for check, _ in samples])


def _record_memory(session: Session, check: Check, memory: int) -> None:
    """Follow added or removed memory, because a machine reports its hardware only once."""
    row = machines.locked(session, check.machine_id)
    known = row.hardware and row.hardware.memory_bytes
    if not (row.hardware and known) or abs(memory - known) <= _SAME_MEMORY * known:
        return
    row.hardware = row.hardware.model_copy(update={"memory_bytes": memory})
    message = f"{row.name} now has {size_text(memory)} of memory"
    events.record(session, at=check.at, kind="memory", message=message, machine_id=row.id)
