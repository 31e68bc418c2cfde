"""Copy program files aside and back, and carry the owner's files into a new version."""

import filecmp
import os
import shutil
import stat
from collections.abc import Collection, Iterator
from contextlib import suppress
from pathlib import Path

from standalone.base.errors import SetupFailed
from standalone.updater.source import RECORD

_OWNERS = {"playbook.yaml", "inventory/static.yaml", "inventory/group_vars/control_nodes.yml"}
_SITE_FOLDERS = {"inventory", "nomad", "playbooks", "roles"}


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


def carry_over(installed: Path, original: Path | None, new: Path) -> None:
    """Copy to `new` what the owner has added or edited, compared with the `original` version.

    Without that, the files that a site may have count. Raises SetupFailed for a conflict.
    """
    conflicts = []
    for name in _product_files(installed):
        own, theirs = installed / name, new / name
        if original is None:
            is_added = name.parts[0] in _SITE_FOLDERS and not theirs.exists()
            if not (is_added or str(name) in _OWNERS):
                continue
        elif _is_same(own, original / name) or _is_same(own, theirs):
            continue
        elif not _is_same(original / name, theirs):
            conflicts.append(str(name))
        theirs.parent.mkdir(parents=True, exist_ok=True)
        mirror(own, theirs)
    if conflicts:
        raise SetupFailed(
            f"You have edited {', '.join(sorted(conflicts))}, which the update changes too.",
            remedy="Run `git pull` in the clone that installed this control node, and install it "
            "from there.",
        )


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


def _product_files(folder: Path) -> Iterator[Path]:
    for part in folder.iterdir():
        if not part.name.startswith(".") and part.name not in {"site", RECORD}:
            for path in (part, *part.rglob("*")):
                if (path.is_symlink() or path.is_file()) and "__pycache__" not in path.parts:
                    yield path.relative_to(folder)


def _is_same(one: Path, other: Path) -> bool:
    if one.is_symlink() and other.is_symlink():
        return one.readlink() == other.readlink()
    if one.is_file() and other.is_file():
        return filecmp.cmp(one, other, shallow=False)
    return not (os.path.lexists(one) or os.path.lexists(other))
