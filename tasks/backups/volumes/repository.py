"""Store a volume's folder in its repository, restore it, and delete old backups."""

import posixpath
import re
import time
from collections import Counter
from collections.abc import Callable, Collection, Iterator, Mapping
from contextlib import ExitStack, contextmanager, suppress
from datetime import UTC, datetime
from functools import partial
from pathlib import PurePosixPath

from clients.repository_files.files import Files
from clients.restic_errors import NoRepository
from clients.volume_backups import VolumeBackups, VolumeRestic
from fleet.applications import pauses, records
from fleet.applications.compose.left_out import folder_of
from fleet.applications.compose.privileges import joined, place_of
from fleet.applications.records import left_out_of
from fleet.applications.sharing import is_in
from fleet.backups import frequent, named, schedule, volume_status
from fleet.backups.choice import best_first
from fleet.backups.volume_backups import (
    Survey,
    SuspectFolder,
    VolumeBackup,
    expired,
    inner_path,
    refuse_suspect,
)
from fleet.backups.volume_repositories import name_of, volume_ids
from fleet.backups.volume_status import Latest
from fleet.base.frozen import Frozen
from fleet.base.messages import localized
from fleet.base.sizes import size_text
from fleet.cluster.volumes import Volume
from standalone.base.errors import BackupFailed, InvalidRequest, SetupFailed
from standalone.base.remote_text import sanitize
from tasks.backups.volumes.folder import Layout, RemoteFolder
from tasks.backups.volumes.parts import Part, split
from tasks.backups.volumes.transfer import Pause, Reading, Saving

Progress = Callable[[str], None]
_UNFINISHED = "muster-volume-unfinished"
_THINNING_ENDS = 2 * frequent.KEPT  # the daily pruning takes what is left
_TRY_OLDER = "Try an older backup: muster volume restore VOLUME --only PATH --backup ID"
_OBSTACLES = {
    "unmounted": (
        "is in /etc/fstab, but is not mounted",
        "Mount it, or remove it from /etc/fstab.",
    ),
    "unwritable": (
        "is a mount, but not a writable folder",
        "Make it writable, unmount it, or restore other paths with --only.",
    ),
    "archive": (
        "is a mount, and this backup is one archive",
        "Choose a newer backup, or restore this one on another machine with --to.",
    ),
}


class OnlyInconsistent(BackupFailed):
    """The pause failed, so the files were stored as they were read while jobs wrote to them."""

    def __init__(self, backup: VolumeBackup, cause: str) -> None:
        super().__init__(
            f"Backup {backup.id} is inconsistent, so a database in it may be corrupt: {cause}.",
            remedy="Raise muster_backup_max_pause in the job's meta, or an application's label "
            "muster.backup_max_pause; see docs/reference/volumes.md.",
        )
        self.backup = backup


class PartlyRestored(BackupFailed):
    """All files are in place except damaged ones. `kept` has the replaced files."""

    kept = ""


class _Result(Frozen):
    pause_seconds: float | None = None
    pause_failure: str = ""
    changed: str | None = None
    fingerprint: int | None = None
    damaged: tuple[str, ...] = ()
    damaged_count: int = 0


class VolumeRepository(VolumeBackups):
    """The caller holds the backup lock. Raises BackupFailed, and the folders' SSH errors."""

    def save(
        self,
        volume: Volume,
        folder: RemoteFolder,
        *,
        pause: Pause | None = None,
        as_is: bool = False,
        progress: Progress = lambda _: None,
        left_out: Collection[str] | None = None,
        is_frequent: bool = False,
        began: float | None = None,
    ) -> VolumeBackup:
        """Store the folder as a new backup, and record that.

        `left_out` are an application's mounts, by default those of its record. `began` is the
        monotonic time at which the preparations began, which count for the backup's cost.
        Raises SuspectFolder if it seems to have lost its data, unless `as_is`. Raises
        OnlyInconsistent after storing a backup that no move or rollback may rely on.
        """
        began = began or time.monotonic()
        record = partial(volume_status.update, self._settings, volume.id)
        last, own = self._expected(volume), self.own(volume.id)
        if left_out is None:
            left_out = last.left_out
            with suppress(SetupFailed):  # a damaged record must not end the backups
                left_out = left_out_of(self._settings.home, volume.name)
        with self._opened(volume, own) as files:
            if last.is_interrupted:
                with suppress(BackupFailed):  # then the data is sent again
                    own.adopt_packs()
            record(is_interrupted=True)
            if files.listing("locks"):
                own.unlock()
            saving = Saving(
                files,
                progress,
                machine=volume.machine,
                tags=self.tags(volume.id, left_out, is_frequent=is_frequent),
                inspect=partial(self._inspect, volume, Latest() if as_is else last),
                on_pause=partial(self._announce, pause),
                newest=partial(self._newest_snapshot, volume),
            )
            allowed = (
                pause.at_most(frequent.LONGEST_PAUSE_SECONDS) if pause and is_frequent else pause
            )
            request: dict = {"action": "backup", "pause": allowed and allowed.model_dump()}
            request["must_be_consistent"] = is_frequent
            request["has_pause_failed"] = last.inconsistent_backup is not None
            request["left_out"] = [*map(folder_of, left_out)]
            request["newly_left_out"] = [*map(folder_of, {*left_out} - {*last.left_out})]
            result = self._transfer(volume.id, folder, saving, request)
            backup = self._accepted(volume, saving)
        if not (backup and saving.survey):
            raise BackupFailed(f"{volume.machine} has stored no valid backup of {volume.name}.")
        record = partial(
            record,
            **saving.survey.model_dump(exclude={"newly_left_out"}),
            left_out=backup.left_out,
            **volume_status.saved_to(last, self.repository.name),
            suspicion=None,
            is_interrupted=False,
            interval_from=backup.time,
            fingerprint=None if backup.is_inconsistent else result.fingerprint,
            has_frequent_failed=False,
            # A first backup says nothing about the cost of later ones.
            seconds=last.saved_at and time.monotonic() - began,
            added_bytes=last.saved_at and saving.added_bytes,
        )
        if backup.is_inconsistent:
            error = OnlyInconsistent(backup, sanitize(result.pause_failure, 400))
            record(inconsistent_backup=backup.id, failure=str(error), interval_hours=schedule.DAILY)
            raise error
        record(
            saved_at=backup.time,
            frequent_at=backup.time if is_frequent else last.frequent_at,
            failure=None,
            inconsistent_backup=None,
            pause_limit=pause and pause.seconds,
            pause_seconds=result.pause_seconds,
            interval_hours=schedule.interval_after(result.pause_seconds or 0),
            changed_meanwhile=sanitize(result.changed)
            if result.changed and pause and not pause.spared
            else None,
        )
        return backup

    def restore(
        self,
        backup: VolumeBackup,
        folder: RemoteFolder,
        only: str = "",
        outside: Mapping[str, str] = {},
        *,
        is_in_place: bool = True,
    ) -> str:
        """Replace the folder, or `only` a path in it, once the files are unpacked.

        `outside` is as for `parts.split`. Returns where the old files are. Raises PartlyRestored
        if some files are damaged. In place, the mounts that backups leave out stay as they are.
        """
        only, layout = inner_path(only), folder.layout()
        untouched = self._untouched(backup, folder, only) if is_in_place else {}
        outside = {**outside, **dict.fromkeys(untouched, "")}
        parts = self._parts(backup, folder, layout, only, outside)
        results = dict[Part, _Result]()
        try:
            for part in parts:
                results[part] = self._unpack_best_copy(backup, part.folder(folder), part)
        except BackupFailed:
            for part in results:
                with suppress(BackupFailed):
                    part.folder(folder).prepare()  # discards the unpacked files
            raise
        replaced = (p.folder(folder).replace(p.only, p.among(untouched)) for p in parts)
        kept = ", ".join(filter(None, replaced))
        if not only:
            with suppress(OSError, BackupFailed):
                self._expect_restored(backup, folder, layout, untouched.values())
        if damaged := [posixpath.join(p.at, name) for p in parts for name in results[p].damaged]:
            count = sum(each.damaged_count for each in results.values())
            error = PartlyRestored(
                f"Backup {backup.id} is restored without its damaged files "
                f"({count}): {', '.join(map(sanitize, damaged))}.",
                remedy=_TRY_OLDER,
            )
            error.kept = kept
            with suppress(OSError):
                volume_status.update(
                    self._settings, backup.volume, suspicion="incomplete", failure=error.detail
                )
            raise error
        return kept

    def check_restore(
        self, backup: VolumeBackup | None, folder: RemoteFolder, only: str = ""
    ) -> None:
        """Raise now, before any job stops, if a mount is in the way. A move has no backup yet."""
        self._parts(backup, folder, folder.layout(), only)

    def check_space(
        self,
        backup: VolumeBackup,
        folder: RemoteFolder,
        only: str = "",
        outside: Mapping[str, str] = {},
    ) -> None:
        """Raise now, before any job stops, if a restore in place cannot be unpacked."""
        only, total, needed = inner_path(only), self.size_of(backup), Counter[int]()
        outside = {**outside, **dict.fromkeys(self._untouched(backup, folder, only), "")}
        for part in self._parts(backup, folder, folder.layout(), only, outside):
            space = (place := part.folder(folder)).space(total)
            if space.free >= total:
                continue
            size = self._size_of_part(backup, part) if part != Part() else total
            needed[space.device] += max(0, size - space.saved)
            if needed[space.device] > space.free:
                sizes = {"free": size_text(space.free), "needed": size_text(needed[space.device])}
                where = {"path": sanitize(place.path), "machine": folder.machine.name}
                name = backup.volume.partition("/")[2]
                raise localized(BackupFailed, "restore-no-room", volume=name, **where, **sizes)

    def _size_of_part(self, backup: VolumeBackup, part: Part) -> int:
        top = PurePosixPath(part.at)
        others = [top / each for each in part.without]
        try:
            entries = self.contents(backup, str(top / part.only), recursive=True)
        except InvalidRequest:  # the backup has nothing there
            return 0
        own = (x for x in entries if not any(map(PurePosixPath(x.path).is_relative_to, others)))
        return sum(each.size or 0 for each in own)

    def _untouched(self, backup: VolumeBackup, folder: RemoteFolder, only: str) -> dict[str, str]:
        """The folders that the backup lacks or that backups now leave out, with their mounts.

        The owner may still ask for a path in one of them from a backup that has it.
        """
        present = left_out_of(self._settings.home, backup.volume.partition("/")[2])
        found = {folder_of(each): each for each in (*backup.left_out, *present)}
        below = (each for each in found if PurePosixPath(only) in PurePosixPath(each).parents)
        return {each: found[each] for each in below if folder.has_folder(each)}

    def _parts(
        self,
        backup: VolumeBackup | None,
        folder: RemoteFolder,
        layout: Layout,
        only: str,
        outside: Mapping[str, str] = {},
    ) -> list[Part]:
        """A disk of which the backup has no files is left as it is."""
        for source in backup.left_out if backup else ():
            if backup and PurePosixPath(only).is_relative_to(folder_of(source)):
                words = {"backup": backup.id, "source": sanitize(source, 200)}
                raise localized(InvalidRequest, "left-out-not-in-backup", **words)
        first, *others = split(layout.inner, only, outside)
        parts = [first, *(each for each in others if self._may_have_files(backup, each.at))]
        for at in (each.at for each in parts if each.at):
            state = "archive" if backup and not backup.root else layout.inner.get(at)
            if state in _OBSTACLES:
                cause, remedy = _OBSTACLES[state]
                where = f"On {folder.machine.name}, {folder.path}/{sanitize(at)}"
                raise SuspectFolder("unmounted", f"{where} {cause}. Nothing was changed.", remedy)
        return parts

    def _may_have_files(self, backup: VolumeBackup | None, path: str) -> bool:
        try:
            return not (backup and backup.root) or bool(self.contents(backup, path))
        except InvalidRequest:
            return False

    def _expect_restored(
        self, backup: VolumeBackup, folder: RemoteFolder, layout: Layout, untouched: Collection[str]
    ) -> None:
        """A missing inner disk stays expected: mounted again, it would hide the restored files."""
        last = volume_status.read(self._settings).get(backup.volume, Latest())
        mounts = set(layout.mounts)
        if backup.machine == folder.machine.name:
            mounts.update(each for each in last.mounts if each.startswith(f"{layout.root}/"))
        volume_status.update(
            self._settings,
            backup.volume,
            # The size of a backup with a folder that was not restored says nothing.
            size=0 if {*untouched} - {*backup.left_out} else self.size_of(backup),
            files=backup.files,
            left_out=backup.left_out,
            mounts=tuple(sorted(mounts)),
            suspicion=None,
            failure=None if last.suspicion else last.failure,
        )

    def _unpack_best_copy(self, backup: VolumeBackup, folder: RemoteFolder, part: Part) -> _Result:
        result = self._unpack(backup, folder, part)
        if result.damaged and (other := self._other_with(backup)):
            with suppress(BackupFailed):
                if not other._unpack(backup, folder, part).damaged:
                    return _Result()
            result = self._unpack(backup, folder, part)  # that attempt has discarded the files
        if (part.only or ".") in result.damaged:
            path = sanitize(posixpath.join(part.at, part.only)) or "/"
            raise BackupFailed(f"{path} is damaged in backup {backup.id}.", remedy=_TRY_OLDER)
        return result

    def _unpack(self, backup: VolumeBackup, folder: RemoteFolder, part: Part) -> _Result:
        if backup.root is None:
            with folder.writing() as stream:
                self.dump_archive(backup, stream)
            return _Result()
        request = {
            "action": "restore",
            "backup": self.own(backup.volume).snapshot_of(backup.id),
            "root": f"{backup.root}/{part.at}".rstrip("/"),
            "only": part.only,
            "without": part.without,
            "work": folder.prepare(),
        }
        with self.own(backup.volume).open() as files:
            return self._transfer(backup.volume, folder, Reading(files, lambda _: None), request)

    def _other_with(self, backup: VolumeBackup) -> VolumeRepository | None:
        """The other repository, if it has this backup too."""
        with suppress(BackupFailed):
            other = VolumeRepository(self._settings, self.repository.swapped())
            if backup.id in {each.id for each in other.backups(backup.volume)}:
                return other
        return None

    def prune_volumes(self, *, keep_unfinished: bool = False) -> None:
        """Delete each volume's backups that are past their retention, and all unused data.

        With `keep_unfinished`, an interrupted backup keeps its data, for the next to continue.
        """
        latest, errors = volume_status.read(self._settings), list[BackupFailed]()
        needed = named.needed(self._settings)
        # Earlier releases left these behind.
        archives = [each["backup"] for each in self.listed(f"{_UNFINISHED},home:{self.home_id}")]
        for volume_id in {*volume_ids(self._settings), *(each.volume for each in self.archives)}:
            last = latest.get(volume_id, Latest())
            is_kept = keep_unfinished and last.is_interrupted
            try:
                old = expired(self._settings, self.backups(volume_id), None, last.deleted_at)
                old = [each for each in old if each.id not in needed]
                archives += [each.id for each in old if not each.root]
                with suppress(NoRepository):
                    self.own(volume_id).delete(
                        [e.id for e in old if e.root], frees_space=not is_kept
                    )
            except BackupFailed as error:
                errors.append(error)
        if archives:
            self.delete(archives)
            del self.archives
        if errors:
            raise errors[0]

    def thin(self) -> None:
        """Delete the expired frequent backups. Their data stays until the next pruning.

        That pruning also reports a repository that refuses.
        """
        named.forget_old(self._settings)
        needed = named.needed(self._settings)
        for volume_id, last in volume_status.read(self._settings).items():
            if last.frequent_at and datetime.now(UTC) - last.frequent_at < _THINNING_ENDS:
                with suppress(BackupFailed):
                    stored = self.stored_as_files(volume_id)
                    old = expired(self._settings, stored, None, last.deleted_at)
                    ids = [each.id for each in old if each.is_frequent and each.id not in needed]
                    self.own(volume_id).delete(ids, frees_space=False)

    def _newest_snapshot(self, volume: Volume) -> str:
        stored = (
            each for each in self.stored_as_files(volume.id) if each.machine == volume.machine
        )
        ranked = best_first(stored, datetime.now(UTC))
        return self.own(volume.id).snapshot_of(ranked[0].id) if ranked else ""

    def _expected(self, volume: Volume) -> Latest:
        """The volume's record. One that is lost, or from an earlier release, lacks the size."""
        last = volume_status.read(self._settings).get(volume.id, Latest())
        if ended := self._no_longer_joined(volume, last.mounts):
            mounts = tuple(each for each in last.mounts if not is_in(each, ended))
            return last.model_copy(update={"mounts": mounts, "size": 0})
        if last.size is None and (backups := self.backups(volume)):
            best = best_first(backups, datetime.now(UTC))[0]
            return last.model_copy(update={"size": self.size_of(best), "left_out": best.left_out})
        return last

    def _no_longer_joined(self, volume: Volume, mounts: Collection[str]) -> list[str]:
        """The mounts that stood for paths which the application has taken out of its backup."""
        place_in = re.compile(rf"/{re.escape(PurePosixPath(volume.path).name)}/(outside/[^/]+)$")
        with suppress(SetupFailed):
            if record := records.read(self._settings.home, volume.name):
                wanted = {place_of(each) for each in joined(record.present.application.config)}
                places = {each: place_in.search(each) for each in mounts}
                return [each for each, place in places.items() if place and place[1] not in wanted]
        return []

    def _inspect(self, volume: Volume, last: Latest, now: Survey) -> None:
        """An archive of small files is mostly headers, so its own size proves no loss."""
        if last.saved_at is None:
            self.require_room(now.size)
        try:
            refuse_suspect(volume.name, last, now)
        except SuspectFolder:
            backups = self.backups(volume) if last.files is None else ()
            if not backups or backups[-1].root:
                raise
            exact = last.model_copy(update={"size": self.exact_size_of(backups[-1])})
            refuse_suspect(volume.name, exact, now)

    @contextmanager
    def _opened(self, volume: Volume, own: VolumeRestic) -> Iterator[Files]:
        """The files of the volume's repository, which is created if it is missing."""
        with ExitStack() as stack:
            files = None
            if own.repository.sftp:  # saves a login; if this fails, restic finds the cause
                with suppress(BackupFailed):
                    files = stack.enter_context(own.open())
            if not (files and files.read("config")):
                self._create_if_missing(volume, own)
            yield files or stack.enter_context(own.open())

    def _create_if_missing(self, volume: Volume, own: VolumeRestic) -> None:
        try:
            own.probe()
        except NoRepository:
            self.snapshots()  # create nothing in the place of a disk that is not mounted
            own.create()
            own.use_quick_key()
            last = volume_status.read(self._settings).get(volume.id, Latest())
            # Setting a damaged repository aside is its repair.
            is_lost = last.saved_in == self.repository.name and not last.damage
            damage = f"Its earlier backups are gone from {last.saved_in}." if is_lost else None
            volume_status.update(
                self._settings, volume.id, damage=damage, verified_at=None, verified_share=None
            )

    def _transfer(
        self, volume_id: str, folder: RemoteFolder, answers: Reading, request: dict
    ) -> _Result:
        request |= {
            "password": self.own(volume_id).repository.password,
            "state": f"{folder.cache}/{name_of(self.home_id, volume_id)}",
        }
        return folder.run_restic(request, answers, _Result.model_validate)

    def _accepted(self, volume: Volume, saving: Saving) -> VolumeBackup | None:
        """Add the new snapshot, unless it has another time, which could age good ones out."""
        if saving.snapshot:
            for backup in self.examine(volume.id, saving.files, *saving.snapshot):
                if backup.time in saving.times:
                    saving.files.add(*saving.snapshot)
                    return backup
        return None

    def _announce(self, pause: Pause | None, is_over: bool) -> None:
        if pause:
            pauses.announce(self._settings, pause.jobs, 0 if is_over else pause.seconds)
