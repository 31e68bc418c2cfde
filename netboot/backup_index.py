"""The list of backups, kept in memory. restic takes a second or may hang, so no request waits."""

import shutil
import threading
import time
from contextlib import suppress
from datetime import UTC, datetime
from itertools import dropwhile

from clients.backup_search import MOST_ENTRIES, BackupSearch, elsewhere
from clients.restic import answering
from clients.restic_errors import NoRepository
from clients.volume_backups import VolumeBackups
from fleet.backups import contents, status, volume_status
from fleet.backups.choice import best_first
from fleet.backups.overview import BackupContents, Listing, StoredBackup
from fleet.backups.repository import Repository, repository_of
from fleet.backups.volume_backups import BackupFolder, inner_path
from fleet.backups.volume_repositories import volume_ids
from fleet.home.settings import Settings
from standalone.base import locks
from standalone.base.errors import BackupFailed, MusterError, SetupFailed

RESTIC_SECONDS = 60.0
_LARGEST_ARCHIVE = 500_000_000
_FRESH_SECONDS = 900.0
_RETRY_SECONDS = 120.0
_WAIT_SECONDS = 2.0
_SEARCH_SECONDS = 25.0


class BackupIndex:
    """Reads the repository when asked, if a backup was made or the last reading is old.

    Reading takes no lock, so it also works while another backup runs.
    """

    def __init__(self) -> None:
        self._guard, self._one_manifest = threading.Lock(), threading.Lock()
        self._repository: Repository | None = None
        self._listing = Listing()
        self._contents: dict[str, BackupContents] = {}
        self._reader: threading.Thread | None = None
        self._records: object = None
        self._was_busy = False
        self._due = 0.0

    def listing(self, settings: Settings, *, again: bool = False) -> Listing:
        """The newest listing. With `again`, the repository is read now."""
        try:
            repository = repository_of(settings)
        except BackupFailed:
            return Listing()
        is_busy = locks.is_held(contents.lock_path(settings))
        latest = status.read(settings.home)
        records = (latest.saved_at, latest.failures, volume_status.read(settings))
        with self._guard:
            if repository != self._repository:
                self._repository, self._listing, self._contents = repository, Listing(), {}
                self._reader, self._records = None, None
            # A backup that is under way changes the repository after its last record.
            has_changed = records != self._records or (self._was_busy and not is_busy)
            is_wanted = again or has_changed or time.monotonic() > self._due
            if not is_wanted or (self._reader and self._reader.is_alive()):
                return self._listing
            self._records, self._was_busy = records, is_busy
            reader = threading.Thread(target=self._read, args=(settings, repository), daemon=True)
            self._reader = reader
            reader.start()
        reader.join(_WAIT_SECONDS)
        return self._listing

    def contents(self, settings: Settings, backup: str) -> BackupContents:
        """What a backup of the home holds. Raises BackupFailed or SetupFailed."""
        if not any(b.id == backup and not b.volume for b in self.listing(settings).backups):
            raise BackupFailed(f"The repository has no backup {backup} of this home.")
        with self._one_manifest:
            if backup not in self._contents:
                found = _readable(settings).manifest(backup)
                self._contents[backup] = BackupContents(
                    muster=found.muster,
                    files=found.count,
                    databases=tuple(found.databases),
                    has_cluster=found.cluster_snapshot is not None,
                    has_host_keys=found.control_node is not None,
                    other_files=tuple(map(str, found.files.values())),
                )
            return self._contents[backup]

    def folder(
        self,
        settings: Settings,
        backup: str,
        path: str,
        search: str,
        *,
        recursive: bool = False,
        older: bool = False,
    ) -> BackupFolder:
        """A folder of a volume's backup. Raises BackupFailed, InvalidRequest or SetupFailed."""
        volume = next((b.volume for b in self.listing(settings).backups if b.id == backup), None)
        with self._one_manifest:
            stored = _readable(settings)
            ranked = best_first(stored.backups(volume) if volume else (), datetime.now(UTC))
            if not (chosen := list(dropwhile(lambda each: each.id != backup, ranked))):
                raise BackupFailed(f"The repository has no backup {backup} of a volume.")
            quick = [b for b in chosen if b.root or stored.size_of(b) <= _LARGEST_ARCHIVE]
            if chosen[0] not in quick:
                raise BackupFailed(
                    f"Backup {backup} is one large archive, which takes minutes to list.",
                    remedy=f"Run: muster volume files VOLUME --backup {backup}",
                )
            files = BackupSearch(settings, stored, quick)
            shared = {} if path else elsewhere(settings, chosen[0].volume.partition("/")[2])
            if older and search:
                matches = files.find(search, inner_path(path), _SEARCH_SECONDS)
                return matches.model_copy(update={"elsewhere": shared})
            entries = files.folder(path, recursive=recursive)
            mounted = () if path else tuple(files.mounted())
        found = [e for e in entries if search.casefold() in e.path.rpartition("/")[2].casefold()]
        first = tuple(found[:MOST_ENTRIES])
        return BackupFolder(entries=first, count=len(found), mounted=mounted, elsewhere=shared)

    def _read(self, settings: Settings, repository: Repository) -> None:
        try:
            listing = _listing_of(settings, repository, self._listing)
        except (MusterError, OSError, ValueError) as error:
            listing = self._listing.model_copy(update={"error": str(error)})
        with self._guard:
            if repository == self._repository:
                self._listing = listing
                self._due = time.monotonic() + (_RETRY_SECONDS if listing.error else _FRESH_SECONDS)


def _readable(settings: Settings) -> VolumeBackups:
    return VolumeBackups(settings, answering(settings, repository_of(settings)), RESTIC_SECONDS)


def _listing_of(settings: Settings, repository: Repository, before: Listing) -> Listing:
    latest, found, free = status.read(settings.home), (), None
    first, repository = repository, answering(settings, repository)
    try:
        stored = VolumeBackups(settings, repository, RESTIC_SECONDS)
        found = stored.of_home(latest.home_id)
        for volume in _volume_ids(settings):
            try:
                found += map(StoredBackup.model_validate, stored.stored_as_files(volume))
            except BackupFailed:  # its backup and its check report that
                # A backup that runs may have pruned a file while it was read.
                is_busy = locks.is_held(contents.lock_path(settings))
                found += [
                    each
                    for each in before.backups
                    if is_busy and each.volume == volume and each not in found
                ]
    except NoRepository:
        if latest.repository == repository.name:  # else the first backup creates it
            raise
    with suppress(OSError):
        free = shutil.disk_usage(repository.folder).free if repository.folder else None
    return Listing(
        backups=tuple(best_first(found, datetime.now(UTC))),
        read_at=datetime.now(UTC),
        free_bytes=free,
        is_of_second=repository != first,
    )


def _volume_ids(settings: Settings) -> list[str]:
    try:
        return volume_ids(settings)
    except SetupFailed:  # the overview reports a damaged record
        return []
