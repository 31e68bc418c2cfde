"""Snapshots: named copies of all conversations and memories, to restore or to export."""

import asyncio
import logging
import shutil
import sqlite3
import tempfile
from collections.abc import Awaitable, Callable, Iterable, Sequence
from contextlib import closing
from dataclasses import dataclass
from datetime import UTC, datetime
from pathlib import Path
from typing import Any

from agent_app.errors import ApprovalsOpen, BadSnapshot, UnknownSnapshot
from agent_app.memory import archive as archives
from agent_app.memory.archive import Manifest
from agent_app.memory.restoring import Content, read, restore
from agent_app.storage.store import Store
from fleet.base.frozen import Frozen
from fleet.base.given_names import given_name
from standalone.base.atomic_files import atomic_replace, remove_leftovers, sync_paths
from standalone.base.errors import InvalidRequest

_log = logging.getLogger(__name__)

_LONGEST_NAME = 64
_SUFFIX = ".zip"
_AUTOMATIC = "auto-before-load-"
# How many automatic snapshots, made before loading another one, are kept.
AUTOMATIC_KEPT = 10
_LARGEST_FILE = 1 << 30
type Look[T] = Callable[[sqlite3.Connection, Content], T]


def check_name(name: str) -> str:
    """The name under which a snapshot is kept. Pure. Raises InvalidRequest."""
    return given_name(name, "snapshot", _LONGEST_NAME)


class Snapshot(Frozen):
    """Snapshot metadata: `created` in UTC, the archive's size in `bytes`, and row counts."""

    name: str
    created: datetime
    bytes: int
    messages: int
    memories: int
    models: list[str]


@dataclass
class Snapshots:
    """Manages the archives in `directory` as their only writer, and deletes crash leftovers.

    No snapshot is loaded while `open_approvals` returns any approvals. `loaded` is awaited after a
    load, so that other components reread the database. Leftovers are files named `.*.tmp`.
    """

    store: Store
    directory: Path
    open_approvals: Callable[[], Awaitable[Sequence[Any]]]
    loaded: Callable[[], Awaitable[None]]

    def __post_init__(self) -> None:
        self._alone = asyncio.Lock()
        self.directory.mkdir(parents=True, exist_ok=True, mode=0o700)
        remove_leftovers(self.directory)

    async def save(self, name: str) -> Snapshot:
        """Save the current state as `name`, replacing an older snapshot of that name.

        Durable when it returns. Raises InvalidRequest for an invalid name.
        """
        path = self._path(name)
        async with self._alone:
            return await asyncio.to_thread(self._write, path, path.stem)

    async def list(self) -> Sequence[Snapshot]:
        """List the snapshots, newest first, ignoring other files."""
        return [*await asyncio.to_thread(self._read_all)]

    async def compare[T](self, name: str, look: Look[T]) -> T:
        """What `look` finds in the database and the snapshot. Raises as `load` does."""
        content = await asyncio.to_thread(self._read, self._existing(name))
        return await self.store.run(lambda connection: look(connection, content))

    async def load(self, name: str, check: Look[None] = lambda *_: None) -> Snapshot:
        """Replace all conversations and memories with the snapshot's, unless `check` raises.
        Returns the automatic snapshot of the previous state.

        A crash leaves the old state or the new one. Raises UnknownSnapshot, BadSnapshot, and
        ApprovalsOpen while an approval is open.
        """
        path = self._existing(name)
        async with self._alone:
            await self._require_no_approval()
            content = await asyncio.to_thread(self._read, path)
            automatic = f"{_AUTOMATIC}{datetime.now(UTC):%Y%m%dt%H%M%S%f}"

            def replace(connection: sqlite3.Connection) -> Snapshot:
                check(connection, content)
                # Nothing else can write during the transaction, so the saved copy is complete.
                before = self._write(self._path(automatic), automatic)
                restore(connection, content)
                return before

            await self._require_no_approval()
            before = await self.store.run(replace)
            await self.loaded()
            await asyncio.to_thread(self._prune)
            return before

    async def delete(self, name: str) -> None:
        """Delete a snapshot. Raises UnknownSnapshot."""
        path = self._existing(name)
        async with self._alone:
            await asyncio.to_thread(_delete, path)

    async def export(self, name: str) -> Path:
        """Verify and return the snapshot's archive, which callers must not modify.

        Raises UnknownSnapshot, and BadSnapshot if the archive is damaged.
        """
        path = self._existing(name)
        await asyncio.to_thread(_verify, path)
        return path

    async def import_(self, source: Path | bytes, name: str | None = None) -> Snapshot:
        """Import an archive from `export`, under `name` or its original name.

        Raises BadSnapshot if the archive is damaged, foreign or malicious, and InvalidRequest when
        a snapshot of that name exists. Importing does not load the snapshot.
        """
        async with self._alone:
            return await asyncio.to_thread(self._take_in, source, name)

    async def _require_no_approval(self) -> None:
        waiting = await self.open_approvals()
        if waiting:
            raise ApprovalsOpen(
                f"{len(waiting)} approval(s) are open, and their conversations would be lost.",
                remedy="Approve or deny them first.",
            )

    def _path(self, name: str) -> Path:
        """A snapshot keeps its first spelling, and is found in any case of letters."""
        name = check_name(name)
        same = (each for each in self._archives() if each.stem.casefold() == name.casefold())
        return next(same, self.directory / f"{name}{_SUFFIX}")

    def _existing(self, name: str) -> Path:
        path = self._path(name)
        if not path.is_file():
            raise UnknownSnapshot(
                f"There is no snapshot {name}.", remedy="List the snapshots to see their names."
            )
        return path

    # -- in threads

    def _write(self, path: Path, name: str) -> Snapshot:
        written = self._temporary()
        uri = f"{self.store.path.absolute().as_uri()}?mode=ro"
        try:
            # A separate connection reads a consistent state without blocking writers.
            with closing(sqlite3.connect(uri, uri=True, isolation_level=None)) as connection:
                connection.row_factory = sqlite3.Row
                manifest = archives.write(written, connection, name)
            atomic_replace(written, path)
        except BaseException:
            written.unlink(missing_ok=True)
            raise
        return _snapshot(name, path, manifest)

    def _take_in(self, source: Path | bytes, name: str | None) -> Snapshot:
        written = self._temporary()
        try:
            _copy(source, written)
            manifest = _verify(written)
            path = self._path(name or manifest.name)
            if path.exists():
                raise InvalidRequest(
                    f"A snapshot {path.stem} exists.", remedy="Choose another name."
                )
            atomic_replace(written, path)
        finally:
            written.unlink(missing_ok=True)
        return _snapshot(path.stem, path, manifest)

    def _read(self, path: Path) -> Content:
        """Read and verify the rows before the transaction, to keep it short."""
        with archives.opened(path) as archive:
            archives.verify(archive)
            return read(archive)

    def _read_all(self) -> Sequence[Snapshot]:
        found: list[Snapshot] = []
        for path in self._archives():
            try:
                with archives.opened(path) as archive:
                    found.append(_snapshot(path.stem, path, archives.read_manifest(archive)))
            except (BadSnapshot, OSError) as error:
                _log.warning("%s is not a snapshot: %s", path, error)
        return sorted(found, key=lambda snapshot: snapshot.created, reverse=True)

    def _archives(self) -> Iterable[Path]:
        return (path for path in self.directory.glob(f"*{_SUFFIX}") if _is_name(path.stem))

    def _prune(self) -> None:
        automatic = sorted(p for p in self._archives() if p.name.startswith(_AUTOMATIC))
        for path in automatic[:-AUTOMATIC_KEPT]:
            _delete(path)

    def _temporary(self) -> Path:
        descriptor, name = tempfile.mkstemp(prefix=".", suffix=".tmp", dir=self.directory)
        with open(descriptor, "wb"):
            return Path(name)


def _verify(path: Path) -> Manifest:
    with archives.opened(path) as archive:
        return archives.verify(archive)


def _copy(source: Path | bytes, target: Path) -> None:
    size = len(source) if isinstance(source, bytes) else source.stat().st_size
    if size > _LARGEST_FILE:
        raise BadSnapshot(f"The archive is larger than {_LARGEST_FILE >> 30} GiB.")
    if isinstance(source, bytes):
        target.write_bytes(source)
    else:
        shutil.copyfile(source, target)


def _delete(path: Path) -> None:
    path.unlink(missing_ok=True)
    sync_paths(path.parent)


def _is_name(text: str) -> bool:
    try:
        return check_name(text) == text
    except InvalidRequest:
        return False


def _snapshot(name: str, path: Path, manifest: Manifest) -> Snapshot:
    return Snapshot(
        name=name,
        created=manifest.created,
        bytes=path.stat().st_size,
        messages=manifest.members[archives.MESSAGES].rows,
        memories=manifest.members[archives.MEMORIES].rows,
        models=manifest.models,
    )
