"""Find a file in a volume's backups: by its path in a container or in the volume, or by name."""

import json
import posixpath
import re
import time
import unicodedata
from collections.abc import Iterable, Iterator, Sequence
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress
from functools import partial
from pathlib import Path
from typing import Any

from clients.ssh.compose import RELEASE
from clients.volume_backups import VolumeBackups, VolumeRestic
from fleet.applications import records, sharing
from fleet.applications.compose import left_out
from fleet.backups import folder_users
from fleet.backups.container_paths import ContainerPaths, Mount
from fleet.backups.volume_backups import BackupEntry, BackupFolder, VolumeBackup
from fleet.base.messages import localized, translate
from fleet.home.settings import Settings
from standalone.base.errors import BackupFailed, InvalidRequest
from standalone.base.remote_text import sanitize
from standalone.member.application_files import mounts_of

MOST_ENTRIES = 500
_AT_ONCE, _MOST_LISTED = 4, 10
_MOST_BACKUPS, _MANY_HITS = 16, 10_000
_VOLUME = "/muster-volume"
_KINDS: dict[str, Any] = {"dir": "folder", "file": "file", "symlink": "link"}


class _Finder(VolumeRestic):
    def find(self, snapshots: Iterable[str], patterns: set[str]) -> dict[str, list[dict]]:
        """The entries that match, and all below them, by snapshot."""
        chosen = (f"--snapshot={each}" for each in snapshots)
        found = self._run("find", "--no-lock", "--json", "--ignore-case", *chosen, "--", *patterns)
        return {each["snapshot"][:8]: each["matches"] for each in json.loads(found or "[]")}


def release_in(repository: VolumeBackups, backup: VolumeBackup) -> str:
    """The text of the release file in a backup; empty if it cannot be read.

    The restore itself reports any damage.
    """
    try:
        return repository.own(backup.volume).read_file(backup.id, f"{backup.root}/{RELEASE}")
    except BackupFailed:
        return ""


def elsewhere(settings: Settings, name: str) -> dict[str, str]:
    """Map each shared folder that another application backs up to that application's name."""
    shared = sharing.shared_by(folder_users.read(settings), name)
    return {each.path: each.keeper for each in shared if each.keeper not in {"", name}}


def hints_to_others(settings: Settings, name: str) -> list[str]:
    say = partial(translate, "backup-is-elsewhere", "en")
    hints = [say(path=sanitize(p), keeper=x) for p, x in elsewhere(settings, name).items()]
    skipped = left_out.lines("fact", name, records.left_out_of(settings.home, name))
    return hints + [each.to("en") for each in skipped]


def paths_in(release: str) -> ContainerPaths:
    """The mounts whose data is in the backup; none for a missing or damaged release. Pure."""
    with suppress(ValueError, LookupError, TypeError, AttributeError):
        parsed = json.loads(release)
        places = {_VOLUME: "", **parsed.get("joined", {}), **parsed.get("joined_files", {})}
        mounts = {
            Mount(str(each.target), str(Path(place, source.relative_to(path))), each.service)
            for each in mounts_of(parsed["compose"], Path(_VOLUME))
            if each.is_reachable or not each.source.is_relative_to(_VOLUME)
            for path, place in places.items()
            if (source := Path(posixpath.normpath(each.source))).is_relative_to(path)
        }
        return ContainerPaths(tuple(sorted(mounts)))
    return ContainerPaths()


class BackupSearch:
    """Looks through one or more `backups` in their order. Raises BackupFailed or InvalidRequest.

    The first backup's release says what the containers mount.
    """

    def __init__(
        self, settings: Settings, repository: VolumeBackups, backups: Sequence[VolumeBackup]
    ) -> None:
        self._settings, self._repository, self._backups = settings, repository, backups
        self.paths = paths_in(release_in(repository, backups[0]))

    def folder(self, typed: str, *, recursive: bool = False) -> list[BackupEntry]:
        """The entries of a folder in the first backup, or the file at the path."""
        backup = self._backups[0]
        path = ""
        if typed.strip("/."):
            path = _meant(typed, self._at(backup, typed, are_folders=True), [backup]).path
        found = self._repository.contents(backup, path, recursive=recursive)
        return [self._placed(each, backup) for each in found]

    def mounted(self) -> list[BackupEntry]:
        """The folders and files that an application's containers mount."""
        sources = {each.source for each in self.paths.mounts}
        found = self._entries(self._backups[0], sorted(sources), are_folders=True)
        return sorted(found, key=lambda each: each.shown)

    def at_path(self, typed: str) -> list[BackupEntry]:
        """The entry at a path, from the first backup that has the path."""
        if found := self._at(self._backups[0], typed):
            return found
        with ThreadPoolExecutor(_AT_ONCE) as pool:
            looks = pool.map(lambda backup: self._at(backup, typed), self._backups[1:])
            found = next(filter(None, looks), [])
            pool.shutdown(cancel_futures=True)
        return found

    def one(self, typed: str) -> tuple[BackupEntry, bool]:
        """The only entry with this path, or else with this in its name; and whether by name."""
        exact = self.at_path(typed)
        found = exact or ([] if "/" in typed else self.named(typed).entries)
        return _meant(typed, found, self._backups), not exact

    def find(self, text: str, below: str = "", seconds: float | None = None) -> BackupFolder:
        """Look for a path if the text has a slash, and else for a part of a name."""
        if "/" not in text:
            return self.named(text, below, seconds)
        return BackupFolder(entries=tuple(found := self.at_path(text)), count=len(found))

    def named(self, part: str, below: str = "", seconds: float | None = None) -> BackupFolder:
        """Each entry with this in its name, from the first backup that has it.

        It stops early after `seconds`, or with more than MOST_ENTRIES.
        """
        found, rest, size = dict[str, BackupEntry](), list(self._backups), 1
        began, wanted, inside = time.monotonic(), _folded(part), below and f"{below}/"
        while rest and len(found) <= MOST_ENTRIES:
            if seconds and time.monotonic() - began > seconds:
                break
            batch = [each for each in rest[:size] if each.volume == rest[0].volume]
            rest, hits = [each for each in rest if each not in batch], 0
            for backup, entry in self._candidates(batch, part, seconds and 2 * seconds):
                hits, path = hits + 1, entry.path
                is_new = path not in found and not self.paths.is_musters(path)
                if is_new and path.startswith(inside) and wanted in _folded(Path(path).name):
                    found[path] = self._placed(entry, backup)
            # restic's answer must fit in memory.
            size = 1 if hits > _MANY_HITS else min(2 * size, _MOST_BACKUPS)
        entries = sorted(found.values(), key=lambda each: each.shown)[:MOST_ENTRIES]
        return BackupFolder(entries=tuple(entries), count=len(found), unsearched=len(rest))

    def _candidates(
        self, backups: Sequence[VolumeBackup], part: str, seconds: float | None
    ) -> Iterator[tuple[VolumeBackup, BackupEntry]]:
        # A Mac stores accents as characters of their own.
        forms = {unicodedata.normalize(form, part) for form in ("NFC", "NFD")}
        stored = [each for each in backups if each.root]
        patterns = {f"{_literal(str(b.root))}/**/*{_literal(x)}*" for b in stored for x in forms}
        own = self._repository.own(backups[0].volume)
        ids = {each.id: own.snapshot_of(each.id) for each in stored}
        finder = _Finder(self._settings, own.repository, seconds)
        nodes = finder.find(ids.values(), patterns) if stored else {}
        for backup in backups:
            if not backup.root:
                entries = self._repository.contents(backup, recursive=True)
                yield from ((backup, each) for each in entries)
            for node in nodes.get(ids.get(backup.id, ""), ()):
                if node["path"].startswith(f"{backup.root}/"):
                    yield backup, _entry_of(node, f"{backup.root}/")

    def _at(
        self, backup: VolumeBackup, typed: str, *, are_folders: bool = False
    ) -> list[BackupEntry]:
        meanings = self.paths.meanings(typed)
        groups = (self._entries(backup, each, are_folders=are_folders) for each in meanings)
        return next(filter(None, groups), [])

    def _entries(
        self, backup: VolumeBackup, paths: Sequence[str], *, are_folders: bool
    ) -> list[BackupEntry]:
        found = self._repository.entries_at(backup, paths, are_folders=are_folders)
        return [self._placed(each, backup) for each in found]

    def _placed(self, entry: BackupEntry, backup: VolumeBackup) -> BackupEntry:
        shown = self.paths.in_container(entry.path)
        return entry.model_copy(update={"container_path": shown, "backup": backup.id})


def _meant(
    typed: str, found: Sequence[BackupEntry], searched: Sequence[VolumeBackup]
) -> BackupEntry:
    if len(found) == 1:
        return found[0]
    words = {"path": sanitize(typed, 200), "volume": searched[0].volume.partition("/")[2]}
    if not found:
        key = "backups-lack-path" if searched[1:] else "backup-lacks-path"
        raise localized(InvalidRequest, key, backup=searched[0].id, **words)
    is_clear = len({each.shown for each in found}) == len(found)
    names = [sanitize(each.shown if is_clear else each.path, 200) for each in found]
    listed = ", ".join(names[:_MOST_LISTED])
    if len(names) > _MOST_LISTED:
        listed += ", …"
    raise localized(InvalidRequest, "backup-several-paths", paths=listed, **words)


def _entry_of(node: dict, root: str) -> BackupEntry:
    kind = _KINDS.get(node["type"], "other")
    size = node.get("size", 0) if kind == "file" else None
    path = node["path"].removeprefix(root)
    return BackupEntry(path=path, kind=kind, size=size, changed_at=node["mtime"])


def _folded(text: str) -> str:
    return unicodedata.normalize("NFC", text).casefold()


def _literal(text: str) -> str:
    return re.sub(r"([\\\[\]*?])", r"\\\1", text)
