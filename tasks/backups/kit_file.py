"""Copy the recovery kit to a disk that outlives this computer's."""

import os
from pathlib import Path

from fleet.backups.repository import KIT, Repository, kit_text
from fleet.base.host.disks import is_on_another_disk
from fleet.home import privileges
from fleet.home.settings import Settings
from fleet.machines import data_disk
from standalone.base.atomic_files import atomic_replace
from standalone.base.errors import InvalidRequest

_REMEDY = "Name a folder on a USB stick or a network share."


def write_to(settings: Settings, kit: Repository, folder: Path) -> Path:
    """Write the kit into the folder, and return its file. Raises InvalidRequest."""
    try:
        with privileges.as_caller():
            _refuse_own_disk(settings, kit, folder)
            return _write(kit, folder / KIT)
    except OSError as error:
        cause = f"The recovery kit cannot be written to {folder}: {error.strerror}."
        raise InvalidRequest(cause, remedy=_REMEDY) from None


def _refuse_own_disk(settings: Settings, kit: Repository, folder: Path) -> None:
    """Refuse a folder on Muster's disk, or on one with backups.

    The kit would be lost with the former, and would open the backups to whoever takes the latter.
    """
    if not is_on_another_disk(folder, settings.home):
        cause = f"{folder} is not on another disk than Muster, so the kit would be lost with it."
        raise InvalidRequest(cause, remedy=_REMEDY)
    stores = [Path(data_disk.MOUNT), *(each.folder for each in kit.both if each.folder)]
    if any(os.path.exists(each) and not is_on_another_disk(folder, each) for each in stores):
        raise InvalidRequest(f"{folder} is on the disk with the backups.", remedy=_REMEDY)


def _write(kit: Repository, file: Path) -> Path:
    """Write the kit atomically, without the chmod of `atomic_write`, which FAT would refuse."""
    present = Repository.from_file(file)
    if file.exists() and not (present and present.password == kit.password):
        raise InvalidRequest(f"{file} may open other backups, so it is kept.", remedy=_REMEDY)
    (new := file.with_name(f".{KIT}.new")).unlink(missing_ok=True)
    with open(os.open(new, os.O_WRONLY | os.O_CREAT | os.O_EXCL, 0o600), "wb") as stream:
        stream.write(kit_text(kit).encode())
    atomic_replace(new, file)
    return file
