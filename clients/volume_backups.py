"""Read and maintain the backups of host volumes. Needs none of their machines."""

import json
import os
import posixpath
import tarfile
import tempfile
from collections.abc import Collection, Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import AbstractContextManager, contextmanager, suppress
from datetime import UTC, datetime
from functools import cached_property
from pathlib import Path
from typing import IO, Any, Self
from urllib.parse import quote, unquote

from clients.repository_files.files import Files, FolderFiles
from clients.repository_files.opening import open_files
from clients.repository_files.sftp import SftpFiles
from clients.restic import FREQUENT_TAG, VOLUME_ID_TAG, VOLUME_TAG, Restic, answering
from clients.restic_errors import NoRepository, RepositoryFull
from clients.restic_keys import quick_key
from fleet.applications.compose.left_out import is_source
from fleet.backups import status
from fleet.backups.choice import best_first
from fleet.backups.repository import Repository, repository_of
from fleet.backups.volume_backups import BackupEntry, VolumeBackup, inner_path, share_to_check
from fleet.backups.volume_repositories import of_volume
from fleet.cluster.volumes import Volume
from fleet.home.settings import Settings
from standalone.base.errors import BackupFailed, InvalidRequest, SetupFailed
from standalone.base.remote_text import sanitize

_ARCHIVE, _PADDING = "/volume.tar", 10240
_LEFT_OUT_TAG = "without:"
_KINDS: dict[object, Any] = {
    **dict.fromkeys(("dir", tarfile.DIRTYPE), "folder"),
    **dict.fromkeys(("file", tarfile.REGTYPE, tarfile.LNKTYPE), "file"),
    **dict.fromkeys(("symlink", tarfile.SYMTYPE), "link"),
}


class VolumeRestic(Restic):
    """restic's commands for one repository with backups of volumes."""

    def open(self) -> AbstractContextManager[Files]:
        return open_files(self._settings, self.repository)

    def create(self) -> None:
        with self._undone_if_full():
            super().create()

    def create_like(self, source: Repository) -> None:
        with self._undone_if_full():
            super().create_like(source)

    @contextmanager
    def _undone_if_full(self) -> Iterator[None]:
        """Remove the keys of a half-created repository if the disk was full.

        restic writes a key first, and refuses to create a repository where it finds one.
        """
        try:
            yield
        except RepositoryFull:
            with suppress(BackupFailed), self.open() as files:
                is_unfinished = files.read("config") is None and not files.listing("data")
                if is_unfinished and isinstance(files, FolderFiles | SftpFiles):
                    for key in files.listing("keys"):
                        files.remove(f"keys/{key}")
            raise

    def use_quick_key(self) -> None:
        """Replace a new repository's key. restic removes the old one only if the new one works."""
        master = self._run("cat", "--no-lock", "masterkey").encode()
        new, content = quick_key(master, self.repository.password)
        with self.open() as files:
            old = files.listing("keys")
            files.add(f"keys/{new}", content)
        with suppress(BackupFailed):  # an append-only server keeps both
            self._run("key", "remove", f"--key-hint={new}", *old)

    def adopt_packs(self) -> None:
        """Index what an interrupted backup has stored, so that it is not sent again."""
        self._run_locking("rebuild-index")

    def delete(self, backups: Collection[str], *, frees_space: bool = True) -> None:
        if backups:
            self._run_locking("forget", *map(self.snapshot_of, backups))
        if frees_space:
            self.free_space()

    def check_share(self, checks: int) -> tuple[int, int]:
        """Check the structure and read the next share; return the bytes read, and all bytes."""
        try:
            with self.open() as files:
                packs = files.listing("data")
        except SetupFailed:  # without rclone, which only volumes need, the sizes are estimates
            stats = json.loads(self._run("stats", "--no-lock", "--json", "--mode=raw-data"))
            packs = {f"{first:02x}": stats["total_size"] // 256 for first in range(256)}
        share, shares = share_to_check(sum(packs.values()), checks)
        self._run_locking("check", f"--read-data-subset={share + 1}/{shares}")
        # restic selects packs by the first byte of their ids.
        read = sum(size for pack, size in packs.items() if int(pack[:2], 16) % shares == share)
        return read, sum(packs.values())

    def read_file(self, backup: str, path: str) -> str:
        return self._run("dump", "--no-lock", "--", self.snapshot_of(backup), path)

    def nodes(self, backup: str, path: str, *, recursive: bool = False) -> list[dict[str, Any]]:
        """The entry at a path, and those in it."""
        depth = ["--recursive"] if recursive else []
        stored = self.snapshot_of(backup)
        lines = self._run("ls", "--no-lock", "--json", *depth, "--", stored, path).split("\n")
        return [node for line in lines if line and "path" in (node := json.loads(line))]

    def nodes_at(
        self, backup: str, paths: Collection[str], listed: Collection[str]
    ) -> list[dict[str, Any]]:
        """The entries with these paths, among those at and in the `listed` paths."""

        def is_wanted(line: str) -> bool:
            return json.loads(line).get("path") in paths

        arguments = ("ls", "--no-lock", "--json", "--", self.snapshot_of(backup), *listed)
        return [json.loads(x) for x in self._run(*arguments, keeps=is_wanted).split("\n") if x]


class VolumeBackups(VolumeRestic):
    """The backups of this home's volumes. Raises BackupFailed."""

    def __init__(
        self, settings: Settings, repository: Repository | None = None, seconds: float | None = None
    ) -> None:
        super().__init__(settings, repository or repository_of(settings), seconds)
        self.home_id = status.read(settings.home).home_id
        self._own = dict[str, VolumeRestic]()

    @classmethod
    def reachable(cls, settings: Settings) -> Self:
        """The repository that takes a new backup: the first, unless only the second answers."""
        with suppress(BackupFailed):  # its first use fails likewise
            return cls(settings, answering(settings, repository_of(settings)))
        return cls(settings)

    @classmethod
    def holding(cls, settings: Settings, volume: Volume, wanted: str | None = None) -> Self:
        """The repository that has the backup `wanted`, else the volume's best backup."""
        first, found = repository_of(settings), dict[VolumeBackup, Self]()
        for each in (first, first.swapped()) if first.second else ():
            with suppress(BackupFailed):
                source = cls(settings, each)
                found.setdefault(source.choose(volume, wanted), source)
                if wanted:
                    break
        if found:
            return found[best_first(found, datetime.now(UTC))[0]]
        return cls(settings, answering(settings, first))

    def own(self, volume_id: str) -> VolumeRestic:
        """The volume's own repository, which may not exist yet."""
        if volume_id not in self._own:
            repository = of_volume(self.repository, self.home_id, volume_id)
            self._own[volume_id] = VolumeRestic(self._settings, repository, self._seconds)
        return self._own[volume_id]

    def tags(
        self, volume_id: str, left_out: Collection[str] = (), *, is_frequent: bool = False
    ) -> str:
        tags = [VOLUME_TAG, f"home:{self.home_id}", f"{VOLUME_ID_TAG}{volume_id}"]
        tags += [f"{_LEFT_OUT_TAG}{quote(each)}" for each in left_out]
        return ",".join([*tags, FREQUENT_TAG] if is_frequent else tags)

    @cached_property
    def archives(self) -> list[VolumeBackup]:
        """The tar archives of all volumes."""
        return [
            _backup_of(each, tag.removeprefix(VOLUME_ID_TAG), None)
            for each in self.listed(f"{VOLUME_TAG},home:{self.home_id}")
            for tag in each["tags"]
            if tag.startswith(VOLUME_ID_TAG)
        ]

    def stored_as_files(self, volume_id: str) -> list[VolumeBackup]:
        """The backups in the volume's own repository."""
        try:
            found = self.own(volume_id).listed(self.tags(volume_id))
        except NoRepository:
            return []
        return _valid(found, volume_id)

    def examine(
        self, volume_id: str, files: Files, name: str, content: bytes
    ) -> list[VolumeBackup]:
        """The backup that a snapshot's file would add, if any. restic reads it in a local copy."""
        with tempfile.TemporaryDirectory(prefix="muster-snapshot-") as folder:
            copy = FolderFiles(Path(folder))
            for each in ("config", *(f"keys/{key}" for key in files.listing("keys"))):
                copy.add(each, files.read(each) or b"")
            copy.add(name, content)
            local = Repository(address=folder, password=self.own(volume_id).repository.password)
            found = VolumeRestic(self._settings, local).listed(self.tags(volume_id))
        return _valid(found, volume_id)

    def backups(self, volume: Volume | str) -> list[VolumeBackup]:
        """The backups of a volume or of a volume's id, oldest first."""
        volume_id = volume if isinstance(volume, str) else volume.id
        found = [each for each in self.archives if each.volume == volume_id]
        return sorted(found + self.stored_as_files(volume_id), key=lambda each: each.time)

    def choose(self, volume: Volume, wanted: str | None = None) -> VolumeBackup:
        """The backup with the id `wanted`, else the newest without a flaw, if there is one."""
        backups = self.backups(volume)
        if not backups:
            raise BackupFailed(
                f"The volume {volume} has no backup in {self.repository.name}.",
                remedy=f"If {volume.machine} still has its files, run: muster backup create",
            )
        ids = wanted and {each.backup_of(wanted[:8]) for each in (self, self.own(volume.id))}
        if found := [each for each in backups if wanted is None or each.id in (ids or ())]:
            return best_first(found, datetime.now(UTC))[0]
        raise BackupFailed(
            f"The volume {volume} has no backup {str(wanted)[:64]!r}.",
            remedy=f"See: muster volume list {volume.name}",
        )

    def contents(
        self, backup: VolumeBackup, path: str = "", *, recursive: bool = False
    ) -> list[BackupEntry]:
        """A folder's entries, folders first, or the file at the path. Raises InvalidRequest."""
        path = inner_path(path)
        if backup.root:
            nodes = self.own(backup.volume).nodes(
                backup.id, f"{backup.root}/{path}".rstrip("/"), recursive=recursive
            )
            found = _entries_below(backup.root, nodes)
        else:
            found = self._in_archive(backup, None if recursive else path)
        itself = [each for each in found if each.path == path]
        if not itself:
            raise InvalidRequest(
                f"Backup {backup.id} has no {path[:200]!r}.",
                remedy="Paths start at the volume's folder. See: muster volume files "
                f"{backup.volume.partition('/')[2]} --backup {backup.id}",
            )
        if itself[0].kind != "folder":
            return itself
        below = (e for e in found if e.path and e.path.startswith(path and f"{path}/"))
        inside = (each for each in below if recursive or posixpath.dirname(each.path) == path)
        return sorted(inside, key=lambda each: (each.kind != "folder", each.path))

    def entries_at(
        self, backup: VolumeBackup, paths: Collection[str], *, are_folders: bool = False
    ) -> list[BackupEntry]:
        """The entries that exist at these paths. No others are kept in memory.

        restic prints all that is in a folder, so those that `are_folders` are sought from above.
        """
        if not (paths := {*filter(None, paths)}):
            return []
        if not backup.root:
            folders = sorted({*map(posixpath.dirname, paths)})
            found = {x.path: x for each in folders for x in self._in_archive(backup, each)}
            return [found[each] for each in sorted(paths & found.keys())]
        wanted = {f"{backup.root}/{each}" for each in paths}
        listed = {*map(posixpath.dirname, wanted)} if are_folders else wanted
        nodes = self.own(backup.volume).nodes_at(backup.id, wanted, listed)
        return _entries_below(backup.root, nodes)

    def size_of(self, backup: VolumeBackup) -> int:
        """The bytes in its files; for an archive, roughly."""
        if backup.root:
            return backup.size or 0
        return sum(each.get("size", 0) for each in self.nodes(backup.id, _ARCHIVE)) - _PADDING

    def exact_size_of(self, archive: VolumeBackup) -> int:
        """The bytes in an archive's files, without its headers. Reads all of it."""
        return sum(each.size or 0 for each in self._in_archive(archive, None))

    def dump_archive(self, backup: VolumeBackup, stream: IO[bytes] | int) -> None:
        self._run("dump", "--no-lock", self.snapshot_of(backup.id), _ARCHIVE, stdout=stream)

    def _in_archive(self, backup: VolumeBackup, path: str | None) -> list[BackupEntry]:
        """An archive has no index, so all of it is read."""
        reading, writing = os.pipe()
        with ThreadPoolExecutor(1) as pool, open(writing, "wb") as stream:
            found = pool.submit(_archive_entries, reading, path)
            self.dump_archive(backup, stream)
        return found.result()


def _archive_entries(descriptor: int, path: str | None) -> list[BackupEntry]:
    with open(descriptor, "rb") as stream, tarfile.open(fileobj=stream, mode="r|") as archive:
        entries = (
            _entry(each.name[1:], each.type, each.size, datetime.fromtimestamp(each.mtime, UTC))
            for each in archive
        )
        found = [
            each for each in entries if path in {None, each.path, posixpath.dirname(each.path)}
        ]
        stream.read()  # the padding
        return found


def _entries_below(root: str, nodes: list[dict[str, Any]]) -> list[BackupEntry]:
    return [
        _entry(each["path"].removeprefix(root), each["type"], each.get("size", 0), each["mtime"])
        for each in nodes
        if f"{each['path']}/".startswith(f"{root}/")
    ]


def _entry(path: str, stored_kind: object, size: int, time: Any) -> BackupEntry:
    kind, name = _KINDS.get(stored_kind, "other"), os.fsencode(path).decode(errors="replace")
    return BackupEntry(
        path=name.lstrip("/"), kind=kind, size=size if kind == "file" else None, changed_at=time
    )


def _valid(snapshots: list[dict[str, Any]], volume_id: str) -> list[VolumeBackup]:
    backups = list[VolumeBackup]()
    for each in snapshots:
        with suppress(ValueError):  # a member wrote it
            backups.append(_backup_of(each, volume_id, (each["paths"] or [""])[0]))
    return backups


def _backup_of(found: dict[str, Any], volume_id: str, root: str | None) -> VolumeBackup:
    tags = (tag.partition(":") for tag in found["tags"])
    numbers = {name: int(value[:20]) for name, _, value in tags if value.isdecimal()}
    without = (x.removeprefix(_LEFT_OUT_TAG) for x in found["tags"] if x.startswith(_LEFT_OUT_TAG))
    return VolumeBackup(
        id=found["backup"],
        time=found["time"],
        machine=sanitize(found.get("hostname", "")),
        volume=volume_id,
        root=root,
        is_inconsistent="inconsistent" in found["tags"],
        is_frequent=FREQUENT_TAG in found["tags"],
        size=numbers.get("size"),
        files=numbers.get("files"),
        left_out=tuple(sorted(filter(is_source, map(unquote, without)))),
    )
