"""Which disk holds a path or a repository, and which repositories are still there.

A disk is named by its mount point, and the system's by "/". None stands for Muster's own computer.
"""

import os
import re
from collections.abc import Sequence
from contextlib import closing
from pathlib import Path, PurePosixPath

from fleet.backups import local, replacement
from fleet.backups.repository import Repository, is_local, is_on, is_this_computer
from fleet.base.host.disks import mount_of_disk
from fleet.home import control_node
from fleet.home.settings import Settings
from fleet.machines import data_disk
from fleet.machines.readings.exporter import Filesystem
from fleet.machines.records import Machine

SYSTEM = "/"
_WHOLE_DISK = re.compile(r"/dev/((?:[shv]|xv)d[a-z]+|nvme\d+n\d+|mmcblk\d+)p?\d*")
_LOST_MOUNT = frozenset({"filesystem_missing", "filesystem_unusable"})


def is_own(machine: Machine | None) -> bool:
    """Whether the machine holds Muster's home."""
    return machine is None or is_this_computer(machine)


def disk_of(machine: Machine | None, path: str) -> str:
    """The disk of a path. A Docker volume, which has only a name, is on the system's."""
    if not path.startswith("/"):
        return SYSTEM
    if data_disk.holds(path):
        return data_disk.MOUNT
    if machine is None or is_this_computer(machine):
        return mount_of_disk(Path(path))
    return _by_readings(machine.health.readings.filesystems or (), path)


def _by_readings(filesystems: Sequence[Filesystem], path: str) -> str:
    """The disk of a path, by a machine's reported file systems. Pure.

    Readings do not show the disks below LVM or RAID, so those count as the system disk.
    """
    disks = {x.mount: found[1] for x in filesystems if (found := _WHOLE_DISK.fullmatch(x.device))}
    around = (x.mount for x in filesystems if PurePosixPath(path).is_relative_to(x.mount))
    mount = max(around, key=len, default=SYSTEM)
    if not {mount, SYSTEM} <= disks.keys():
        return SYSTEM
    return min((each for each, disk in disks.items() if disk == disks[mount]), key=len)


def is_held_by(repository: Repository, machine: Machine | None) -> bool:
    return is_on(repository, machine) if machine else is_local(repository)


def disk_of_repository(repository: Repository, machine: Machine | None) -> str | None:
    """The disk that holds a repository; None if it is behind a server that the owner runs."""
    if repository.folder:
        return disk_of(machine, str(repository.folder))
    if repository.sftp:
        return data_disk.MOUNT if machine and machine.data_disk else SYSTEM
    return None


def dies_with(repository: Repository, machine: Machine | None, disk: str) -> bool:
    """Whether the repository is, or may be, on this disk of this machine."""
    if not is_held_by(repository, machine):
        return False
    return disk_of_repository(repository, machine) in {disk, None}


def is_there(settings: Settings, repository: Repository, fleet: Sequence[Machine]) -> bool:
    """Whether a repository still exists: its machine is alive, and its disk is present."""
    if repository.is_own and control_node.addresses() and not local.is_standard():
        return True  # the agent cannot see it while it is a job
    if repository.folder:
        return os.path.exists(repository.folder)
    keepers = [each for each in fleet if is_on(repository, each)]
    if repository.sftp and any(map(_lacks_data_disk, keepers)):
        return False
    return not (keepers and all(_is_dead(settings, each) for each in keepers))


def known_fleet(settings: Settings) -> list[Machine]:
    """The machines in use, for a caller that has only one. Creates no registry."""
    from sqlalchemy import make_url  # noqa: PLC0415 - slow

    from fleet.machines.registry import machines  # noqa: PLC0415
    from fleet.machines.registry.database import open_registry  # noqa: PLC0415

    url = make_url(settings.registry_url)
    if url.get_backend_name() == "sqlite" and not os.path.exists(url.database or ""):
        return []
    with closing(open_registry(settings.registry_url)) as registry, registry.read() as session:
        return machines.listing(session)


def _is_dead(settings: Settings, machine: Machine) -> bool:
    """Whether a machine is dead. One that Muster has switched off is not.

    Without recent health checks, the last one counts.
    """
    health = machine.health
    if health.status == "online":
        return False
    was_failing = health.failing_since and not (health.refusal or health.downtime)
    if health.status == "offline" or was_failing:
        return True
    return replacement.aftermath(settings, [machine]) is not None


def _lacks_data_disk(machine: Machine) -> bool:
    lost = (each.subject for each in machine.health.problems if each.kind in _LOST_MOUNT)
    return bool(machine.data_disk) and data_disk.MOUNT in lost
