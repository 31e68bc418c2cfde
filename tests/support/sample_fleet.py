"""Invented machines with a day of readings. They have no address, so nothing contacts them."""

import math
import random
import uuid
from collections.abc import Sequence
from datetime import UTC, datetime, timedelta
from typing import Any

from sqlalchemy import insert, select
from sqlalchemy.orm import Session

from fleet.health.stored.checks import record_checks
from fleet.home.settings import Settings
from fleet.machines.hardware import Disk, Hardware, Nic, Partition
from fleet.machines.readings.check import Check
from fleet.machines.readings.exporter import Filesystem
from fleet.machines.readings.smart import SmartDisk
from fleet.machines.readings.table import Readings
from fleet.machines.registry import events
from fleet.machines.registry.tables import HEALTH_SAMPLES, MachineRow, new_id
from fleet.machines.states import MachineState

GB = 10**9
HARDWARE = Hardware(
    vendor="Dell",
    product="OptiPlex 7020",
    cpu_model="Intel Core i5-4590",
    cores=4,
    memory_bytes=8 << 30,
    firmware="uefi",
    nics=(Nic(name="eno1", speed_mbit=1000),),
    disks=(
        Disk(
            name="sda",
            model="Samsung SSD 860",
            serial="SSD-0001",
            size_bytes=250 * GB,
            rotational=False,
            health="passed",
            partitions=(
                Partition(size_bytes=GB // 2, filesystem="vfat", label="EFI"),
                Partition(size_bytes=200 * GB, filesystem="ntfs", label="Windows"),
            ),
        ),
        Disk(
            name="sdb",
            model="WDC WD10EZEX",
            serial="HDD-0002",
            size_bytes=1000 * GB,
            rotational=True,
            health="passed",
            partitions=(Partition(size_bytes=1000 * GB, filesystem="ntfs", label="Photos"),),
        ),
    ),
)
SSD = SmartDisk(
    device="sda",
    health="passed",
    serial="SSD-0001",
    model="Samsung SSD 860",
    external=False,
    sectors=250 * GB // 512,
    reallocated=0,
    errors=0,
    celsius=34,
)


def _add(session: Session, name: str, state: MachineState, **columns: Any) -> str:
    at = datetime.now(UTC) - timedelta(days=2)
    row = MachineRow(name=name, state=state, created_at=at, updated_at=at, **columns)
    session.add(row)
    session.flush()
    for kind in dict.fromkeys(("discovered", state.value)):
        events.record(session, at=at, kind=kind, message=f"{name} is {kind}", machine_id=row.id)
    return row.id


def add_new_pc(session: Session, name: str, hardware: Hardware = HARDWARE, **columns: Any) -> None:
    """Add a PC that has booted from the network and was inspected."""
    now, identity = datetime.now(UTC), uuid.uuid4()
    _add(
        session,
        name,
        MachineState.DISCOVERED,
        mac=f"02:{identity.bytes[:5].hex(':')}",
        smbios_uuid=str(identity),
        product=hardware.product,
        firmware="uefi",
        architecture="x86_64",
        booted_at=now,
        inspected_at=now,
        inspection=hardware,
        **columns,
    )


def add_machine(
    session: Session,
    settings: Settings,
    name: str,
    *,
    hours: int | None = 24,
    offline: bool = False,
    hardware: Hardware = HARDWARE,
    **readings: Any,
) -> None:
    """Add a ready machine; the part of its name before a hyphen is its group.

    With `hours=None` it has never been checked.
    """
    now, chance = datetime.now(UTC), random.Random(name)
    labels = {name.partition("-")[0]: ""}
    machine = _add(
        session, name, MachineState.READY, ready_at=now, hardware=hardware, labels=labels
    )
    if hours is None:
        return
    busy, disk = chance.uniform(0.2, 0.9), readings.pop("disk_percent", chance.uniform(12, 60))
    root = Filesystem(
        mount="/", size_bytes=250 * GB, free_bytes=int(2.5 * GB * (100 - disk)), used_percent=disk
    )
    constant = Readings(
        cores=4,
        disk_percent=disk,
        filesystems=(root,),
        smart=(SSD,),
        os="Debian GNU/Linux 13 (trixie)",
        kernel="6.12.48+deb13-amd64",
        uptime_seconds=172_800,
        pending_updates=3,
        failed_units=(),
    )
    checks = []
    for minutes in range(hours * 60, -1, -5):
        at = now - timedelta(minutes=minutes)
        load = busy * (0.6 + 0.3 * math.sin(minutes / 90 + 9 * busy) + chance.uniform(-0.25, 0.25))
        varying = {
            "at": at,
            "load": 4 * load,
            "cpu_percent": 85 * load,
            "network_in_rate": 3e6 * load**3,
            "network_out_rate": 4e5 * load,
            "disk_read_rate": 2e6 * load**4,
            "disk_write_rate": 9e5 * load,
            "memory_percent": 15 + 55 * busy + 12 * load,
            "temperature_celsius": 34 + 35 * load,
        }
        if offline and minutes < 20:
            checks.append(Check(machine, at, error="Connection timed out"))
        else:
            checks.append(
                Check(machine, at, readings=constant.model_copy(update=varying | readings))
            )
    # No monitor runs, so the last check has to stay valid.
    record_checks(session, checks, settings.model_copy(update={"health_every": 86_400}))


def copy_machines(session: Session, names: Sequence[str]) -> None:
    """Add copies of the machines that there are, with their history. This is much quicker."""
    table, samples = MachineRow.metadata.tables["machines"], HEALTH_SAMPLES.c
    originals = session.execute(select(table)).mappings().all()
    for number, original in enumerate(originals):
        own = names[number :: len(originals)]
        session.execute(insert(table), [{**original, "id": new_id(), "name": name} for name in own])
        columns = [table.c.id if each is samples.machine_id else each for each in samples]
        history = (
            select(*columns)
            .join_from(HEALTH_SAMPLES, table, table.c.name.in_(own))
            .where(samples.machine_id == original["id"])
        )
        session.execute(insert(HEALTH_SAMPLES).from_select(samples.keys(), history))
