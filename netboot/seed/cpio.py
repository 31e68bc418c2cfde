"""The archive of a seed's files, which Linux unpacks over its initrd."""

import io
import stat
import tarfile
from collections.abc import Iterable
from dataclasses import dataclass
from pathlib import PurePosixPath

from fleet.machines.installation import cpio
from fleet.machines.installation.cpio import Entry

_PADDING = 512


@dataclass(frozen=True)
class CpioFile:
    """One regular file, owned by root: absolute path, content and mode bits."""

    path: str
    content: bytes
    mode: int = 0o644

    def __post_init__(self) -> None:
        path = PurePosixPath(self.path)
        if (
            not path.is_absolute()
            or ".." in path.parts
            or str(path) != self.path
            or "\0" in str(path)
        ):
            raise ValueError(f"{self.path!r} is not a plain absolute path")


def write_cpio(files: Iterable[CpioFile], folder_modes: dict[str, int] | None = None) -> bytes:
    """The archive with `files` in this order. The same files always give the same bytes.

    Missing folders are added with mode 0755, or their mode in `folder_modes`. The length is a
    multiple of 512, so that another archive can follow. Raises ValueError for a duplicate path.
    """
    modes = folder_modes or {}
    found: dict[str, Entry] = {}
    for file in files:
        if file.path in found:
            raise ValueError(f"{file.path} is in the list twice")
        for folder in reversed(PurePosixPath(file.path).parents[:-1]):
            name = str(folder)
            found.setdefault(name, Entry(name[1:], stat.S_IFDIR | modes.get(name, 0o755)))
        found[file.path] = Entry(file.path[1:], stat.S_IFREG | file.mode, file.content)
    archive = cpio.write_cpio(found.values())
    return archive + bytes(-len(archive) % _PADDING)


def write_tar(files: Iterable[CpioFile]) -> bytes:
    """The same files as a tar archive, which leaves the modes of existing folders alone."""
    buffer = io.BytesIO()
    with tarfile.open(fileobj=buffer, mode="w", format=tarfile.GNU_FORMAT) as archive:
        for file in files:
            entry = tarfile.TarInfo(file.path[1:])
            entry.size, entry.mode = len(file.content), file.mode
            archive.addfile(entry, io.BytesIO(file.content))
    return buffer.getvalue()
