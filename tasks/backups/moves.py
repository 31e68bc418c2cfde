"""Put files in place and keep those that they replace. Safe to interrupt and to repeat."""

import errno
import itertools
import os
import shutil
from pathlib import Path

from fleet.base.frozen import Frozen
from standalone.base.atomic_files import sync_paths


class Move(Frozen):
    """Move `target` to `aside`, then `source`, if there is one, to `target`.

    `source` and `aside` are relative to the restore's folder.
    """

    source: Path | None
    target: Path
    aside: Path

    def apply(self, folder: Path) -> None:
        source = self.source and folder / self.source
        if source and not os.path.lexists(source):
            return  # done before an interruption
        if source and source.is_file() and self.target.is_file():
            # Never absent, not even for a moment: it may be the muster.toml that names the home.
            _keep(self.target, _unused(folder / self.aside))
        elif os.path.lexists(self.target):
            _move(self.target, _unused(folder / self.aside))
        if source:
            _move(source, self.target)


def _unused(path: Path) -> Path:
    """`path`, numbered if an interrupted attempt has already kept something there."""
    numbered = (Path(f"{path}.~{number}~") for number in itertools.count(1))
    return next(each for each in itertools.chain([path], numbered) if not os.path.lexists(each))


def _keep(file: Path, copy: Path) -> None:
    copy.parent.mkdir(parents=True, exist_ok=True)
    try:
        os.link(file, copy, follow_symlinks=False)
    except OSError:  # another file system
        _copy(file, copy)


def _move(source: Path, target: Path) -> None:
    target.parent.mkdir(parents=True, exist_ok=True)
    try:
        source.replace(target)
    except OSError as error:
        if error.errno != errno.EXDEV:
            raise
        _copy(source, target)
        # A folder that is partly deleted must not count as a source.
        _remove(source.rename(_unused(source.with_name(f".{source.name}.moved"))))


def _copy(source: Path, target: Path) -> None:
    target.parent.mkdir(parents=True, exist_ok=True)
    part = target.with_name(f".{target.name}.restoring")
    _remove(part)
    if source.is_symlink():
        part.symlink_to(source.readlink())
    elif source.is_dir():
        shutil.copytree(source, part, symlinks=True, copy_function=_copy_file)
    else:
        _copy_file(source, part)
    part.replace(target)
    sync_paths(target.parent)


def _copy_file(source: str | Path, target: str | Path) -> None:
    with open(source, "rb") as reader, open(target, "wb") as writer:
        shutil.copymode(source, target)  # before a secret is written
        shutil.copyfileobj(reader, writer)
        writer.flush()
        os.fsync(writer.fileno())


def _remove(path: Path) -> None:
    if path.is_dir() and not path.is_symlink():
        shutil.rmtree(path)
    else:
        path.unlink(missing_ok=True)
