"""A machine's disks: use one for volumes and backups, or forget one that was removed."""

import hashlib
import re
import time
from collections.abc import Sequence
from dataclasses import dataclass
from typing import TYPE_CHECKING, Annotated

from catalogue.fact import Bytes, Code, Rows, State, fact, some
from catalogue.machines.previews.stored_data import repositories_on
from catalogue.operation import Change, Risk, Steps, operation, refusal
from catalogue.panel import Button, Panel
from catalogue.parameters import Arg
from clients.ssh.shell import Shell
from fleet.base.messages import Text
from fleet.base.sizes import size_text
from fleet.machines.data_disk import MOUNT, VARIABLE, holds
from standalone.base.errors import ConfigurationFailed
from standalone.base.remote_text import sanitize

if TYPE_CHECKING:
    from clients.ssh.data_disk import BlockDisk, Disks

DiskId = Annotated[
    str, Arg("Its serial number, or its last name.", "sdb", r"[^\x00-\x1f\x7f]{1,80}")
]
Serial = Annotated[
    str,
    Arg("The disk's serial number, from `muster look drives`.", "WD-WCC4N1234567", clean=str.strip),
]
Wipe = Annotated[bool, Arg("Format it. All that is on the disk is destroyed.")]
Seen = Annotated[
    str,
    Arg("Leave this out: it is filled in.", pattern=r"[0-9a-f]{16}-[0-9]{1,12}", internal=True),
]

_USABLE = {"ext3", "ext4", "xfs", "btrfs"}


@dataclass(frozen=True)
class Drive:
    """`state` is data, unused, or busy for one that is in use otherwise."""

    name: str
    serial: Code
    model: str
    size: Bytes
    contents: str
    state: State


@fact(
    Drive,
    tool="list_drives",
    panel=Panel(
        "disks",
        every=30,
        buttons=[
            Button("use_disk", {"serial": "serial"}, lambda x: x.state == "unused" and x.serial),
            Button("release_disk", {}, lambda row: row.state == "data"),
        ],
        tone=lambda row: "good" if row.state == "data" else "",
        main=["serial", "size", "state"],
    ),
)
def drives(shell: Shell) -> Rows:
    """The disks that are connected now, with their serial numbers and what is on them."""
    from clients.ssh import data_disk  # noqa: PLC0415 - slow

    def row(disk: BlockDisk) -> Drive:
        state = "data" if disk.is_data_disk else "unused" if disk.is_free else "busy"
        name = disk.path.removeprefix("/dev/")
        return Drive(name, disk.serial, disk.model, disk.size, disk.holds, state)

    return Rows([*map(row, data_disk.look(shell).disks)], _drives_summary)


def _drives_summary(machine: str, rows: Sequence[Drive]) -> Text:
    unused = [f"{x.serial or x.name} ({size_text(x.size)})" for x in rows if x.state == "unused"]
    return Text("drives-summary", machine=machine, count=len(unused), names=some(unused))


@operation("disk use", risk=Risk.DESTRUCTIVE, erases=lambda values: values["wipe"])
def use_disk(shell: Shell, serial: Serial, wipe: Wipe = False, seen: Seen = "") -> Steps:
    """Use a second disk for new volumes, and for the backups that the machine keeps.

    It is mounted at /srv/muster-disk, with its files unless you wipe it. The machine boots without
    it, and a reinstallation keeps it.
    """
    from clients.ssh import data_disk  # noqa: PLC0415 - slow

    found = data_disk.look(shell)
    disk = _chosen(shell.machine.name, found, serial)
    erases = wipe and not disk.is_data_disk
    uuid = "" if erases else _filesystem(disk)
    plan = Text(
        "disk-use-plan",
        how="erase" if erases else "same" if disk.is_data_disk else "keep",
        disk=", ".join(filter(None, (serial, sanitize(disk.model, 60), size_text(disk.size)))),
        holds=disk.holds or "none",
        mount=MOUNT,
        backups=size_text(found.backup_bytes) if found.backup_bytes else "none",
    )
    actor = yield Change(plan, seen=_approval(shell, disk, seen))
    if erases:
        if not seen:
            raise refusal("disk-not-approved", serial=serial, machine=actor.name)
        actor.save("disk-erased", f"erasing the disk {serial}, approved by {actor.requested_by}")
        uuid = actor.step(
            "format", lambda: data_disk.change(shell, "format", serial, disk.contents)
        )
    if not actor.step("mount", lambda: data_disk.change(shell, "mount", uuid))["is_mounted"]:
        raise ConfigurationFailed(f"The disk {serial} is not mounted at {MOUNT} afterwards.")
    actor.remember(VARIABLE, {"uuid": uuid, "serial": serial, "ids": list(disk.ids)})
    actor.step("move the backups", lambda: data_disk.change(shell, "backups"))
    return actor.result("disk-used", detail=serial)


def _chosen(machine: str, found: Disks, serial: str) -> BlockDisk:
    """The one disk with this serial number, if it can become the data disk."""
    matches = [each for each in found.disks if each.serial == serial]
    named = {"machine": machine, "serial": serial, "mount": MOUNT}
    if len(matches) != 1:
        raise refusal("disk-unknown", count=len(matches), **named)
    [disk] = matches
    if not (disk.is_data_disk or disk.is_free):
        raise refusal("disk-busy", mounts=sanitize(some(disk.mounts)) or "none", **named)
    if found.is_mounted and not disk.is_data_disk:
        raise refusal("disk-second", **named)
    if found.has_files:
        raise refusal("disk-would-hide", **named)
    if found.lacks:
        raise refusal("disk-needs-packages", packages=sanitize(" ".join(found.lacks)), **named)
    return disk


def _filesystem(disk: BlockDisk) -> str:
    """The UUID of its only filesystem that can hold volumes."""
    usable = [each.uuid or "" for each in disk.filesystems if each.type in _USABLE]
    if len(usable) != 1 or not re.fullmatch(r"[0-9a-f-]{36}", usable[0]):
        raise refusal("disk-needs-wipe", serial=disk.serial, holds=disk.holds or "none")
    return usable[0]


def _approval(shell: Shell, disk: BlockDisk, seen: str) -> str:
    """Names the machine, the disk, its contents and the time. Refuses a `seen` that is outdated."""
    subject = f"{shell.machine.id} {disk.serial} {disk.contents}"
    digest, now = hashlib.sha256(subject.encode()).hexdigest()[:16], int(time.time())
    if seen and not disk.is_data_disk:
        approved, _, at = seen.partition("-")
        if approved != digest or not 0 <= now - int(at) < shell.settings.grant_life:
            raise refusal("disk-not-approved", serial=disk.serial, machine=shell.machine.name)
    return seen or f"{digest}-{now}"


@operation("disk release")
def release_disk(shell: Shell) -> Steps:
    """Stop using the data disk. Its files stay on it, and an installation may erase it again."""
    from clients.ssh import data_disk  # noqa: PLC0415 - slow

    machine = shell.machine
    # If its system disk has died, the owner may want to install it on this one.
    found = None if machine.health.status in {"off", "offline"} else data_disk.look(shell)
    if not (machine.data_disk or (found and found.is_configured)):
        actor = yield Change(Text("disk-release-none"))
        return actor.result("disk-released")
    if found and found.is_mounted:
        _require_unused(shell)
    actor = yield Change(Text("disk-release-plan" if found else "disk-release-down"))
    if found:
        actor.step("unmount", lambda: data_disk.change(shell, "release"))
    actor.remember(VARIABLE, None)
    return actor.result("disk-released")


def _require_unused(shell: Shell) -> None:
    from fleet.cluster import volumes  # noqa: PLC0415 - slow

    name = shell.machine.name
    if held := [each.name for each in volumes.read(shell.settings).on(name) if holds(each.path)]:
        raise refusal("disk-has-volumes", machine=name, volumes=some(held))
    if any(holds(each.path) for each in repositories_on(shell.settings, shell.machine)):
        raise refusal("disk-has-backups", machine=name)


@operation("disk forget")
def forget_disk(shell: Shell, disk: DiskId) -> Steps:
    """Confirm that you removed a disk, so that it is no longer reported as gone."""
    from fleet.machines.readings.smart import absent_disk  # noqa: PLC0415 - slow

    if not absent_disk(shell.machine.health.readings.smart or (), disk):
        raise refusal("disk-not-gone", disk=disk, machine=shell.machine.name)
    actor = yield Change(Text("disk-forget-plan"))
    actor.run.records.forget_disk(shell.machine.id, disk)
    return actor.result("disk-forgotten", detail=disk)
