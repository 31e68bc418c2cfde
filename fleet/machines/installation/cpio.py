"""Read and write cpio archives in the newc format, which the kernel uses for its initramfs."""

import stat
from collections.abc import Iterable, Iterator
from dataclasses import dataclass

from standalone.base.errors import SetupFailed

_MAGIC = b"070701"
_HEADER = 110
_FIELDS = 13
_END = "TRAILER!!!"


@dataclass(frozen=True)
class Entry:
    """A file, folder or link: its path without a leading slash, its mode, its content."""

    path: str
    mode: int
    content: bytes = b""

    @property
    def is_file(self) -> bool:
        return stat.S_ISREG(self.mode)


def read_cpio(archive: bytes) -> Iterator[Entry]:
    """The entries of the first archive in `archive`. Raises SetupFailed for another format."""
    view, at = memoryview(archive), 0
    while True:
        header = bytes(view[at : at + _HEADER])
        if len(header) < _HEADER or not header.startswith(_MAGIC):
            raise SetupFailed("The initrd is not a cpio archive in the newc format.")
        values = [int(header[6 + 8 * i : 14 + 8 * i], 16) for i in range(_FIELDS)]
        mode, size, name_size = values[1], values[6], values[11]
        start = at + _HEADER
        name = bytes(view[start : start + name_size - 1]).decode(errors="surrogateescape")
        if name == _END:
            return
        data = _aligned(start + name_size)
        yield Entry(name.removeprefix("./").lstrip("/"), mode, bytes(view[data : data + size]))
        at = _aligned(data + size)


def write_cpio(entries: Iterable[Entry]) -> bytes:
    """Build a reproducible archive: entries are owned by root and have no timestamps."""
    parts: list[bytes] = []
    for number, entry in enumerate([*entries, Entry(_END, 0)], start=1):
        links = 2 if stat.S_ISDIR(entry.mode) else 1
        name = entry.path.encode(errors="surrogateescape") + b"\0"
        values = [
            number,
            entry.mode,
            0,
            0,
            links,
            0,
            len(entry.content),
            0,
            0,
            0,
            0,
            len(name),
            0,
        ]
        head = _MAGIC + b"".join(b"%08X" % value for value in values) + name
        parts += [head, _padding(len(head)), entry.content, _padding(len(entry.content))]
    return b"".join(parts)


def folders_of(paths: Iterable[str]) -> list[Entry]:
    """Return all ancestor folders of the paths, parents first."""
    found: set[str] = set()
    for path in paths:
        parts = path.split("/")[:-1]
        found.update("/".join(parts[: n + 1]) for n in range(len(parts)))
    return [Entry(path, stat.S_IFDIR | 0o755) for path in sorted(found)]


def _aligned(position: int) -> int:
    return (position + 3) & ~3


def _padding(size: int) -> bytes:
    return b"\0" * (_aligned(size) - size)
