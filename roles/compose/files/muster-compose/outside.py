"""An application's folders outside its own: those on the data disk, and those in its backup.

A release's `joined` maps each path in the backup to its place in the volume. That place stays
empty, and tasks/backups/volumes/joined.sh mounts the path there for a backup or a restore. A
restore on another machine fills the place itself, and the containers then mount that.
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
    for path, place in list(release.get("joined", {}).items()):
        if not any((folder / place).glob("*")):
            continue
        del release["joined"][path]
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
    table, joined = Path(f"{TABLES}{folder}.paths"), release.get("joined", {})
    lines = {path: f"{place} {path}\n" for path, place in joined.items()}
    for path, line in lines.items():
        if not os.path.isdir(path) and table.exists() and line in table.read_text("utf-8"):
            raise Failed(f"{path} is missing; connect its disk, or restore the volume")
        (folder / joined[path]).mkdir(parents=True, exist_ok=True)
    for path in sorted({*joined, *release.get("shared", ())}):
        writers = (x.service for x in uses(release["compose"]) if x.path == path and x.is_writable)
        _make(path, max(map(user_of, writers), default=(0, 0)))
    if lines:
        store(table, "".join(lines.values()).encode())
    else:
        table.unlink(missing_ok=True)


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
