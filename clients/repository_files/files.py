"""What every kind of repository offers, and the kind that is a folder on this computer."""

import errno
import os
from collections.abc import Callable
from dataclasses import dataclass
from pathlib import Path
from typing import Protocol

from standalone.base.atomic_files import atomic_replace, sync_paths

UPLOAD = "upload.tmp"
"""One name for every unfinished file, so that interruptions leave at most one."""


class Files(Protocol):
    """Names are as in restic's REST API: `config`, or `KIND/ID`. Every method raises OSError."""

    def listing(self, kind: str) -> dict[str, int]:
        """The size of each file of a kind, by id."""
        ...

    def read(self, name: str, start: int = 0, end: int | None = None) -> bytes | None:
        """A file or a part of it; None if it is missing, or on a bad block."""
        ...

    def add(self, name: str, content: bytes) -> None:
        """Store a file, wholly or not at all."""

    def remove(self, name: str) -> None:
        """Delete a file."""


def path_of(name: str) -> str:
    """Where a repository in a file system keeps a file. Pure."""
    kind, _, digest = name.partition("/")
    return f"data/{digest[:2]}/{digest}" if kind == "data" else name


@dataclass(frozen=True)
class FolderFiles:
    folder: Path
    has_room: Callable[[int], bool] = lambda _size: True

    def listing(self, kind: str) -> dict[str, int]:
        found = (self.folder / kind).rglob("[0-9a-f]" * 64)
        return {each.name: each.stat().st_size for each in found}

    def top(self) -> list[str]:
        """The names in the repository's own folder."""
        return [each.name for each in self.folder.iterdir()]

    def read(self, name: str, start: int = 0, end: int | None = None) -> bytes | None:
        try:
            return read_part(self.folder / path_of(name), start, end)
        except OSError as error:
            if error.errno in {errno.ENOENT, errno.EIO}:
                return None
            raise

    def add(self, name: str, content: bytes) -> None:
        if not self.has_room(len(content)):
            raise OSError(errno.ENOSPC, os.strerror(errno.ENOSPC))
        upload, file = self.folder / UPLOAD, self.folder / path_of(name)
        if not file.parent.exists():
            file.parent.mkdir(mode=0o700)
            sync_paths(file.parent.parent)
        try:
            upload.touch(0o600)
            upload.write_bytes(content)
            atomic_replace(upload, file)
        finally:
            upload.unlink(missing_ok=True)

    def remove(self, name: str) -> None:
        (self.folder / path_of(name)).unlink()


def read_part(path: Path, start: int, end: int | None) -> bytes:
    with path.open("rb") as file:
        file.seek(start)
        return file.read(-1 if end is None else min(end - start, path.stat().st_size))
