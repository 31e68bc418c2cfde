"""An application's folders outside its own: those on the data disk, and those in its backup.

A release's `joined` maps each folder in the backup to its place in the volume, and `joined_files`
each single file. That place stays empty, and tasks/backups/volumes/joined.sh mounts the path there
for a backup or a restore. A restore on another machine, or of a path that it must not replace,
fills the place itself, and the containers then mount that.
"""

import os
from collections.abc import Callable, Iterator
from contextlib import ExitStack, suppress
from pathlib import Path
from typing import Any

from engine import Failed
from merge import is_inside
from mounts import uses

TABLES = Path("/var/lib/muster-compose/joined")


def redirect(folder: Path, release: Any) -> None:
    """Make the release mount the data that has arrived in the volume, instead of its paths."""
    for path, place in _places(release).items():
        is_file = path in release.get("joined_files", ())
        if not ((folder / place).is_file() if is_file else any((folder / place).glob("*"))):
            continue
        del release["joined_files" if is_file else "joined"][path]
        for kind in ("outside", "shared"):
            release[kind] = [each for each in release.get(kind, ()) if not is_inside(each, path)]
        for holder, key in _sources(release["compose"]):
            if is_inside(source := holder.get(key, "").replace("$$", "$"), path):
                release["paths"].append(inner := place + source.removeprefix(path))
                holder[key] = str(folder / inner).replace("$", "$$")


def prepare(
    folder: Path,
    release: Any,
    user_of: Callable[[str], tuple[int, int]],
    store: Callable[[Path, bytes], None],
) -> None:
    """Make the missing folders, and write the table for joined.sh. Raises Failed."""
    for path, place in _places(release).items():
        if not os.path.exists(path) and place in _listed(folder):
            raise Failed(f"{path} is missing; connect its disk, or restore the volume")
    for path in sorted({*release.get("joined", ()), *release.get("shared", ())}):
        writers = (x.service for x in uses(release["compose"]) if x.path == path and x.is_writable)
        _make(path, max(map(user_of, writers), default=(0, 0)))
    write_table(folder, release, store)


def write_table(folder: Path, release: Any, store: Callable[[Path, bytes], None]) -> None:
    """Like Docker, it follows links, except in the `outside` paths, which must have none."""
    lines = list[str]()
    for path, place in _places(release).items():
        folder.joinpath(*place.split("/")[:2]).mkdir(parents=True, exist_ok=True)
        real = path if path in release.get("outside", ()) else os.path.realpath(path)
        if os.path.exists(path) or place in _listed(folder):
            lines.append(f"{place} {real if real.isprintable() else path}\n")
    if lines:
        store(_table(folder), "".join(sorted(lines)).encode())
    else:
        _table(folder).unlink(missing_ok=True)


def add_places(release: Any, places: dict[str, dict[str, str]]) -> None:
    """Add the paths that the release mounts to its backup. `places` has a release's keys."""
    mounted = {each.path for each in uses(release["compose"])}
    for key, wanted in places.items():
        for path in wanted.keys() & mounted:
            for other in places:
                release.get(other, {}).pop(path, None)
            release.setdefault(key, {})[path] = wanted[path]


def _places(release: Any) -> dict[str, str]:
    return release.get("joined", {}) | release.get("joined_files", {})


def _listed(folder: Path) -> list[str]:
    """The places of the paths that this machine has had."""
    lines = table.read_text("utf-8").splitlines() if (table := _table(folder)).exists() else ()
    return [each.partition(" ")[0] for each in lines]


def _table(folder: Path) -> Path:
    return Path(f"{TABLES}{folder}.paths")


def _make(path: str, owner: tuple[int, int]) -> None:
    """Make a folder, and give it away while it is root's and empty.

    Other applications may be running in its parents, so this follows no link.
    """
    with ExitStack() as opened, suppress(NotADirectoryError, PermissionError):
        at = -1  # ignored for the first part, which is absolute
        for name in Path(path).parts:
            with suppress(FileExistsError):
                os.mkdir(name, dir_fd=at)
            at = os.open(name, os.O_DIRECTORY | os.O_NOFOLLOW, dir_fd=at)
            opened.callback(os.close, at)
        if owner[0] and not (os.stat(at).st_uid or os.listdir(at)):
            os.chown(at, *owner)


def _sources(compose: Any) -> Iterator[tuple[Any, str]]:
    for service in compose["services"].values():
        yield from ((each, "source") for each in service.get("volumes", ()))
    for kind in ("configs", "secrets"):
        yield from ((each, "file") for each in compose.get(kind, {}).values())
    for volume in compose["volumes"].values():
        yield (volume or {}).get("driver_opts") or {}, "device"
