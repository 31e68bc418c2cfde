"""The local repository, which Muster keeps on its own computer without being asked.

Alone, it undoes deletions, but dies with its disk. Beside a place that the owner has chosen, it is
the second repository.
"""

import os
import shutil
from contextlib import suppress
from pathlib import Path

from fleet.backups.repository import KIT, Repository, is_configured, repository_of
from fleet.home import control_node
from fleet.home.settings import Settings
from standalone.base.errors import BackupFailed
from standalone.base.product import users_folder

_PREFIX = "local-"
_MAX_SPARE = 5 * 2**30


def is_standard() -> bool:
    """Whether this computer comes with a folder for the local repository, like a control node."""
    return os.path.isdir(control_node.BACKUPS)


def folder_of(home_id: str) -> Path:
    """The local repository's folder.

    It is outside the home, so that it survives the home's loss.
    """
    usual = users_folder(os.environ, "XDG_DATA_HOME", ".local/share") / "backups"
    return (control_node.BACKUPS.resolve() if is_standard() else usual) / f"{_PREFIX}{home_id}"


def kits_in(folder: Path) -> list[Path]:
    """The recovery kits that the local repositories below a folder keep of their homes."""
    return sorted(folder.glob(f"{_PREFIX}*/{KIT}"))


def is_all(settings: Settings) -> bool:
    """Whether the home has the local repository, and no other."""
    with suppress(BackupFailed):
        return all(each.is_own for each in repository_of(settings).both)
    return False


def lacks_place(settings: Settings) -> bool:
    """Whether the owner has yet to choose where backups go."""
    return not is_configured(settings) or is_all(settings)


def has_room(repository: Repository, size: int = 0) -> bool:
    """Whether `size` more bytes would leave the system enough room on the local repository's disk.

    Always true for other repositories, which may fill their disks. The repository may be a
    volume's.
    """
    folder = repository.folder
    if folder and f"{_PREFIX}{repository.home_id}" in folder.parts:
        with suppress(OSError):  # its use fails likewise
            disk = shutil.disk_usage(folder if folder.exists() else folder.parent)
            return disk.free - size >= min(disk.total // 10, _MAX_SPARE)
    return True
