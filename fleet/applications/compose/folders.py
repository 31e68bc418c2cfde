"""The files beside a Compose file: in a folder of this host, or uploaded."""

import os
import posixpath
import stat
from collections.abc import Iterator, Mapping
from dataclasses import dataclass, field
from itertools import chain
from pathlib import Path
from typing import Protocol

from fleet.applications.compose.application import Application, Entry
from fleet.base import written
from fleet.base.messages import localized
from standalone.base.errors import InvalidRequest

MAX_BYTES = 512 << 10


class Folder(Protocol):
    """Both methods yield what lies at or below a relative path, by relative paths."""

    def __call__(self, path: str) -> Iterator[tuple[str, bytes]]: ...

    def entries(self, path: str) -> Iterator[tuple[str, Entry]]: ...


def is_inside(path: str, folder: str) -> bool:
    """Whether a relative path is `folder` or lies below it."""
    path, folder = posixpath.normpath(path), posixpath.normpath(folder)
    is_plain = path.isprintable() and not f"{path}/".startswith(("/", "../"))
    return is_plain and (folder == "." or f"{path}/".startswith(f"{folder}/"))


@dataclass(frozen=True)
class OnDisk:
    """Links stay links, except those to the project's files that a container would not see."""

    root: Path

    def __call__(self, path: str) -> Iterator[tuple[str, bytes]]:
        for name, each, link in self._walk(path):
            if not link and each.is_file():
                with written.reading(each), each.open("rb") as file:
                    yield name, file.read(MAX_BYTES + 1)

    def entries(self, path: str) -> Iterator[tuple[str, Entry]]:
        for name, each, link in self._walk(path):
            if link or each.is_file() or each.is_dir():
                found = each.stat(follow_symlinks=not link)
                mode = found.st_mode & (0o3777 if stat.S_ISDIR(found.st_mode) else 0o777)
                yield name, Entry(mode=mode, uid=found.st_uid, gid=found.st_gid, link=link)

    def unsent(self, application: Application) -> list[str]:
        """The mounted paths with content that `application` lacks: too large, or unreadable."""
        mounts = (x for each in application.services.values() for x in each.get("volumes", ()))
        volumes = application.config.get("volumes", {}).values()
        sources = [each["source"] for each in mounts if each["type"] == "bind"]
        sources += [(each or {}).get("driver_opts", {}).get("device", "") for each in volumes]
        paths = {posixpath.normpath(x).replace("$$", "$") for x in sources if x.startswith(".")}
        return [
            path
            for path in sorted(paths)
            if os.path.isdir(found := self.root / path) or os.path.isfile(found)
            if path not in application.entries or not os.access(found, os.R_OK)
        ]

    def _walk(self, path: str) -> Iterator[tuple[str, Path, str]]:
        """Each name, its file, and its target if it stays a link."""
        with written.reading(start := self.root / path):
            if not start.exists():
                start = next((x for x in start.parent.glob("*") if _is_named(x.name, path)), start)
            if not _leads_into(start, self.root):
                raise localized(
                    InvalidRequest, "compose-link", path=path, target=str(start.resolve())
                )
            for each in chain([start], start.rglob("*")):
                link = os.readlink(each) if each != start and each.is_symlink() else ""
                is_broken = os.path.isabs(link) or (link and not _leads_into(each, start))
                is_copied = is_broken and _leads_into(each, self.root) and each.is_file()
                yield str(path / each.relative_to(start)), each, "" if is_copied else link


@dataclass(frozen=True)
class Uploaded:
    """A browser sends a file without its folder, so its name alone matches too.

    It sends no modes either; `known` has those of the deployed files.
    """

    files: Mapping[str, bytes]
    known: Mapping[str, Entry] = field(default_factory=dict)

    def __call__(self, path: str) -> Iterator[tuple[str, bytes]]:
        files = self.files
        found = {posixpath.normpath(n): data for n, data in files.items() if is_inside(n, path)}
        yield from found.items() or [(path, files[n]) for n in files if _is_named(n, path)][:1]

    def entries(self, path: str) -> Iterator[tuple[str, Entry]]:
        return ((name, each) for name, each in self.known.items() if is_inside(name, path))


def _leads_into(path: Path, folder: Path) -> bool:
    return Path(os.path.realpath(path)).is_relative_to(folder.resolve())


def _is_named(name: str, path: str) -> bool:
    """Windows and macOS ignore case, and Notepad appends .txt to a name with an unknown ending."""
    wanted = posixpath.basename(path).lower()
    return name.lower() == wanted or ("." in wanted and name.lower() == f"{wanted}.txt")
