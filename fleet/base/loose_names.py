"""Find a user's file despite differences in case or extension."""

import re
from pathlib import Path

from fleet.base.written import unreadable
from standalone.base.errors import SetupFailed


def as_saved(path: Path) -> Path:
    """Resolve `path`, also accepting different case, `.yml`, or the hidden `.txt` that Windows
    appends.

    Raises SetupFailed for several matches, a folder or a broken link.
    """
    try:
        found = path if path.is_symlink() or path.exists() else _other_name(path)
        require_file(found)
    except PermissionError as error:
        raise unreadable(path, error) from None
    return found


def require_file(path: Path) -> None:
    """Raise SetupFailed if the path is a folder or a broken symbolic link."""
    require_target(path)
    if path.is_dir():
        raise SetupFailed(
            f"{path} is a folder, but must be a file.", remedy="Rename or delete the folder."
        )


def require_target(path: Path) -> None:
    """Raise SetupFailed for a broken symbolic link.

    Treating the link as a missing file would silently drop the target's restrictions and settings.
    """
    if path.is_symlink() and not path.exists():
        raise SetupFailed(
            f"{path} is a link to {path.readlink()}, which does not exist.",
            remedy="Correct the link, or mount the disk that it leads to.",
        )


def _other_name(path: Path) -> Path:
    wanted = {_plain(path.name), f"{_plain(path.name)}.txt"}
    try:
        found = sorted(each for each in path.parent.iterdir() if _plain(each.name) in wanted)
    except OSError:
        return path
    if len(found) > 1:
        raise SetupFailed(
            f"{path.parent} has both {found[0].name} and {found[1].name}.",
            remedy=f"Keep one of them, and call it {path.name}.",
        )
    return found[0] if found else path


def _plain(name: str) -> str:
    return re.sub(r"\.yml(?=$|\.txt$)", ".yaml", name.lower())
