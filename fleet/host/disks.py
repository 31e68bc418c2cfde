"""Find the disks that hold a folder, through partitions, LVM, RAID and encryption."""

import os
from pathlib import Path

import psutil

_IN_MEMORY = frozenset({"tmpfs", "ramfs"})


def is_on_another_disk(folder: Path, other: Path) -> bool:
    """Whether `folder` would outlive the disks that hold `other`."""
    disks = _disks_of(folder.resolve())
    return bool(disks) and disks.isdisjoint(_disks_of(other.resolve()))


def whole_disks(device: Path) -> set[str]:
    """The names of the disks below a block device's folder in /sys."""
    device = device.resolve()
    if (device / "partition").exists():
        device = device.parent
    return {disk for below in device.glob("slaves/*") for disk in whole_disks(below)} or {
        device.name
    }


def _disks_of(folder: Path) -> set[str]:
    number = folder.stat().st_dev
    mounts = [m for m in psutil.disk_partitions(all=True) if folder.is_relative_to(m.mountpoint)]
    mount = max(reversed(mounts), key=lambda each: len(each.mountpoint))
    # Btrfs has no device number of its own, and a network file system has no device.
    for device in (
        Path(f"/sys/dev/block/{os.major(number)}:{os.minor(number)}"),
        Path("/sys/class/block", Path(os.path.realpath(mount.device or "none")).name),
    ):
        if device.exists():
            return whole_disks(device)
    # ZFS names a dataset POOL/NAME.
    return set() if mount.fstype in _IN_MEMORY else {mount.device.lstrip("/").partition("/")[0]}
