"""Find a dead PC's data disk, with its backups, among this computer's disks. Needs root."""

import json
import sys
from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from dataclasses import dataclass
from pathlib import Path
from tempfile import mkdtemp

from fleet.backups.repository import Repository
from fleet.machines import data_disk
from standalone.base.product import PRODUCT
from standalone.base.programs import captured, output_or_nothing, run_checked

_SCRIPT = PRODUCT / "roles/common/files/muster_data_disk.py"
# `norecovery` leaves even the journal alone: the disk may be anybody's.
_READ_ONLY = "ro,norecovery,nosuid,nodev,noexec"


@dataclass(frozen=True)
class Filesystem:
    device: str
    uuid: str
    is_mounted: bool = False


def candidates() -> list[Filesystem]:
    """The filesystems that could be a data disk: unused ones, and the present data disk."""
    columns = "--output=PATH,FSTYPE,UUID,MOUNTPOINT"
    listing = json.loads(output_or_nothing(["lsblk", "--json", "--list", columns]) or "{}")
    return [
        Filesystem(each["path"], each["uuid"], bool(each["mountpoint"]))
        for each in listing.get("blockdevices", ())
        if each["fstype"] in {"ext3", "ext4", "xfs", "btrfs"} and each["uuid"]
        if each["mountpoint"] in {None, data_disk.MOUNT}
    ]


@contextmanager
def holding(
    kit: Repository, filesystems: Sequence[Filesystem]
) -> Iterator[tuple[Filesystem, Repository, Path] | None]:
    """The first filesystem with one of the kit's repositories, that one, and its folder."""
    wanted = [each for each in (kit, *([kit.swapped()] if kit.second else ())) if each.sftp]
    for filesystem in filesystems if wanted else ():
        with _mounted(filesystem) as root:
            for each in wanted:
                inner = each.address.split(":", 2)[2].lstrip("/")
                folder = root / Path(data_disk.BACKUPS).name / inner
                if folder.resolve().is_relative_to(root) and (folder / "config").is_file():
                    yield filesystem, each, folder
                    return
    yield None


@contextmanager
def _mounted(filesystem: Filesystem) -> Iterator[Path]:
    """The folder stays empty if the filesystem cannot be mounted."""
    if filesystem.is_mounted:
        yield Path(data_disk.MOUNT)
        return
    folder = Path(mkdtemp(prefix="muster-disk-")).resolve()
    mount = ["mount", "-o", _READ_ONLY, filesystem.device, str(folder)]
    try:
        captured(mount)
        yield folder
    finally:
        captured(["umount", "--lazy", str(folder)])
        folder.rmdir()


def adopt(uuid: str) -> None:
    """Make it this computer's data disk, as `muster disk use` does. Raises SetupFailed."""
    for arguments in ("mount", uuid), ("backups",):
        command = [sys.executable, "-I", str(_SCRIPT), *arguments]
        run_checked(command, "The disk with the backups cannot be used", timeout=600)
