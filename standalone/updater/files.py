"""Copy program files aside and back."""

import os
import shutil
import stat
from collections.abc import Collection
from contextlib import suppress
from pathlib import Path


def mirror(source: Path, target: Path, keep: Collection[str] = ()) -> None:
    """Make `target` equal to `source`, except for sockets and the names in `keep`. Repeatable.

    Folders stay the same folders, because the agent's Nomad job has some of them mounted.
    """
    wanted, present = _lstat(source), _lstat(target)
    if wanted and present and os.path.samestat(wanted, present):
        return
    if any(each and stat.S_ISSOCK(each.st_mode) for each in (wanted, present)):
        return
    is_folder = wanted and stat.S_ISDIR(wanted.st_mode)
    if present and not (wanted and bool(is_folder) == stat.S_ISDIR(present.st_mode)):
        remove(target)
    if wanted is None:
        return
    if is_folder:
        target.mkdir(parents=True, exist_ok=True)
        for name in {*os.listdir(source), *os.listdir(target)}.difference(keep):
            mirror(source / name, target / name)
        _copy_attributes(source, target)
        return
    # Replaced at once: a power cut must not take the updater's own unit or launcher.
    remove(copy := target.with_name(".copying"))
    if not _link(source, copy):
        if not source.is_symlink():
            copy.touch(mode=0o600)
        shutil.copyfile(source, copy, follow_symlinks=False)
        _copy_attributes(source, copy)
    copy.replace(target)


def remove(path: Path) -> None:
    if path.is_dir() and not path.is_symlink():
        shutil.rmtree(path)
    else:
        path.unlink(missing_ok=True)


def _link(source: Path, target: Path) -> bool:
    """Try a hard link. Installers replace a package's files, and never write into them."""
    if "site-packages" in source.parts:
        with suppress(OSError):
            os.link(source, target, follow_symlinks=False)
            return True
    return False


def _copy_attributes(source: Path, target: Path) -> None:
    if os.geteuid() == 0:
        owner = source.lstat()
        os.lchown(target, owner.st_uid, owner.st_gid)
    shutil.copystat(source, target, follow_symlinks=False)


def _lstat(path: Path) -> os.stat_result | None:
    try:
        return path.lstat()
    except FileNotFoundError:
        return None
