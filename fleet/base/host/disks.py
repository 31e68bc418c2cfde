"""Find the disks that hold a folder, through partitions, LVM, RAID and encryption."""

import os
from contextlib import suppress
from pathlib import Path
from typing import Any

import psutil

_IN_MEMORY = frozenset({"tmpfs", "ramfs"})


def is_on_another_disk(folder: Path, other: Path) -> bool:
    """Whether `folder` would outlive the disks that hold `other`."""
    disks = _disks_of(folder.resolve())
    return bool(disks) and disks.isdisjoint(_disks_of(other.resolve()))


def mount_of_disk(path: Path) -> str:
    """The shortest mount point of the disk that holds the path, or would; "/" if unknown."""
    path = Path(os.path.realpath(path))
    folder = next(each for each in (path, *path.parents) if os.path.exists(each))
    with suppress(OSError):
        if is_on_another_disk(folder, Path("/")):
            disks, own = _disks_of(folder), _mount_of(folder).mountpoint
            mounts = [each.mountpoint for each in psutil.disk_partitions()]
            same = (x for x in mounts if os.path.isdir(x) and disks & _disks_of(Path(x)))
            return min([own, *same], key=len)
    return "/"


def whole_disks(device: Path) -> set[str]:
    """The names of the disks below a block device's folder in /sys."""
    device = device.resolve()
    if (device / "partition").exists():
        device = device.parent
    return {disk for below in device.glob("slaves/*") for disk in whole_disks(below)} or {
        device.name
    }


def _mount_of(folder: Path) -> Any:
    mounts = [m for m in psutil.disk_partitions(all=True) if folder.is_relative_to(m.mountpoint)]
    return max(reversed(mounts), key=lambda each: len(each.mountpoint))


def _disks_of(folder: Path) -> set[str]:
    number = folder.stat().st_dev
    mount = _mount_of(folder)
    # Btrfs has no device number of its own, and a network file system has no device.
    for device in (
        Path(f"/sys/dev/block/{os.major(number)}:{os.minor(number)}"),
        Path("/sys/class/block", Path(os.path.realpath(mount.device or "none")).name),
    ):
        if device.exists():
            return whole_disks(device)
    # ZFS names a dataset POOL/NAME.
    return set() if mount.fstype in _IN_MEMORY else {mount.device.lstrip("/").partition("/")[0]}
