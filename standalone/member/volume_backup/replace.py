"""Swap a folder's files for the unpacked ones, within one file system. No mount point moves."""

import os
import shutil
import subprocess
import tempfile
import time
from collections.abc import Collection
from contextlib import ExitStack, suppress
from pathlib import Path

from . import mounts
from .link import Failed, Message


def replace(folder: Path, work: Path, only: str, untouched: Collection[str] = ()) -> Message:
    """Replace everything, or `only` one path, except for the `untouched` folders.

    `kept` is the folder with the earlier files.
    """
    direct = (x for each in untouched if (x := folder / each).resolve() == x and x.is_dir())
    new = work / "new"
    if not os.path.lexists(new / only):
        raise Failed(f"the backup has no {only}" if only else f"{new} is missing")
    path = _with_missing_parents(folder, new, Path(only)) if only else Path()
    _run("sync", "--file-system", work)
    prefix = time.strftime("before-%Y%m%dT%H%M%SZ-", time.gmtime())
    old = Path(tempfile.mkdtemp(prefix=prefix, dir=work))
    _swap(folder / path, new / path, old / path, {work, *mounts.inside(folder), *direct})
    shutil.rmtree(new, ignore_errors=True)
    if not any(old.iterdir()):
        old.rmdir()
    _run("sync", "--file-system", folder)
    return {"kept": str(old) if old.exists() else ""}


def add(folder: Path, work: Path, only: str) -> Message:
    """Put a missing path in place while jobs run. This overwrites nothing, and follows no link."""
    new = work / "new"
    try:
        path = _with_missing_parents(folder, new, Path(only))
        _run("sync", "--file-system", work)
        with ExitStack() as opened:
            at = -1  # ignored for the first part, which is absolute
            for name in (folder / path.parent).parts:
                at = os.open(name, os.O_DIRECTORY | os.O_NOFOLLOW, dir_fd=at)
                opened.callback(os.close, at)
            target = Path(f"/proc/{os.getpid()}/fd/{at}", path.name)
            if not os.path.lexists(target):
                _run("mv", "--no-clobber", "--no-target-directory", new / path, target)
        if os.path.lexists(new / path):
            raise Failed(f"{only} is there again, and stays as it is")
        _run("sync", "--file-system", folder)
    finally:
        shutil.rmtree(new, ignore_errors=True)
        with suppress(OSError):
            work.rmdir()
    return {"kept": ""}


def _with_missing_parents(folder: Path, new: Path, path: Path) -> Path:
    """The path, or its topmost missing parent, which comes from the backup too."""
    if not folder.is_dir():
        raise Failed("the folder is missing; restore the whole volume")
    while not (folder / path.parent).exists():
        path = path.parent
    if any(each.resolve() != each for each in (folder / path.parent, new / path.parent)):
        raise Failed(f"/{path.parent} is behind a symbolic link")
    return path


def _swap(present: Path, new: Path, old: Path, fixed: Collection[Path]) -> None:
    """The `fixed` paths stay, so a folder that contains one is replaced entry by entry."""
    if present in fixed:
        return
    if not any(present in each.parents for each in fixed):
        _move(present, old)
        _move(new, present)
        return
    if new.is_symlink() or not new.is_dir():  # a link may lead anywhere
        new.unlink(missing_ok=True)
        new.mkdir()
    else:
        os.chown(present, new.stat().st_uid, new.stat().st_gid)
        shutil.copystat(new, present)
    for name in {*os.listdir(present), *os.listdir(new)}:
        _swap(present / name, new / name, old / name, fixed)


def _move(source: Path, target: Path) -> None:
    if os.path.lexists(source):
        target.parent.mkdir(parents=True, exist_ok=True)
        try:
            source.rename(target)
        except OSError:  # overlayfs and Btrfs subvolumes may need a copy
            _run("mv", "--no-target-directory", source, target)


def _run(*command: str | Path) -> None:
    done = subprocess.run(command, stdin=subprocess.DEVNULL, capture_output=True, check=False)
    if done.returncode:
        raise Failed(done.stderr.decode(errors="replace"))
