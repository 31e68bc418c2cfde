"""Store a volume's folder in its repository, restore it, and delete old backups."""

from collections.abc import Callable, Iterator
from contextlib import ExitStack, contextmanager, suppress
from functools import partial

from clients.repository_files.files import Files
from clients.restic import NoRepository
from clients.volume_backups import VolumeBackups, VolumeRestic
from fleet.backup import pauses, volume_status
from fleet.backup.volume_backups import (
    Survey,
    SuspectFolder,
    VolumeBackup,
    expired,
    inner_path,
    refuse_suspect,
)
from fleet.backup.volume_repositories import name_of, volume_ids
from fleet.backup.volume_status import Latest
from fleet.cluster.volumes import Volume
from fleet.compose.records import kept_backups
from fleet.errors import BackupFailed
from fleet.models import Frozen
from fleet.remote_text import sanitize
from tasks.volumes.folder import RemoteFolder
from tasks.volumes.transfer import Pause, Reading, Saving

Progress = Callable[[str], None]


class PartlyRestored(BackupFailed):
    """All files are in place except damaged ones. `kept` has the replaced files."""

    kept = ""


class _Result(Frozen):
    pause_seconds: float | None = None
    changed: str | None = None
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
    ) -> VolumeBackup:
        """Store the folder as a new backup, and record that.

        Raises SuspectFolder if it seems to have lost its data, unless `as_is`.
        """
        record = partial(volume_status.update, self._settings, volume.id)
        last, own = self._expected(volume), self.own(volume.id)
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
                tags=self.tags(volume.id),
                inspect=partial(self._inspect, volume, Latest() if as_is else last),
                on_pause=partial(self._announce, pause),
            )
            request = {"action": "backup", "pause": pause and pause.model_dump()}
            result = self._transfer(volume.id, folder, saving, request)
            backup = self._accepted(volume, saving)
        if not (backup and saving.survey):
            raise BackupFailed(f"{volume.machine} has stored no valid backup of {volume.name}.")
        record(
            **dict(saving.survey),
            saved_at=backup.time,
            saved_in=self.repository.name,
            failure=None,
            suspicion=None,
            is_interrupted=False,
            pause_seconds=result.pause_seconds,
            changed_meanwhile=sanitize(result.changed)
            if result.changed and pause and not pause.spared
            else None,
        )
        return backup

    def restore(self, backup: VolumeBackup, folder: RemoteFolder, only: str = "") -> str:
        """Replace the folder, or `only` a path in it, once the files are unpacked.

        Returns where the old files are. Raises PartlyRestored if some files are damaged.
        """
        only = inner_path(only)
        result = self._unpack(backup, folder, only)
        if result.damaged and (copy := self._copy_of(backup)):
            with suppress(BackupFailed):
                if not copy[0]._unpack(copy[1], folder, only).damaged:
                    result = _Result()
            if result.damaged:  # that attempt has discarded the unpacked files
                result = self._unpack(backup, folder, only)
        remedy = "Try an older backup: muster volume restore VOLUME --only PATH --backup ID"
        if (only or ".") in result.damaged:
            raise BackupFailed(f"{only or '/'} is damaged in backup {backup.id}.", remedy=remedy)
        kept = folder.replace(only)
        if not only:
            with suppress(OSError, BackupFailed):
                expected = {"size": self.size_of(backup), "files": backup.files, "mounts": ()}
                if volume_status.read(self._settings).get(backup.volume, Latest()).suspicion:
                    expected |= {"suspicion": None, "failure": None}
                volume_status.update(self._settings, backup.volume, **expected)
        if result.damaged:
            error = PartlyRestored(
                f"Backup {backup.id} is restored without its damaged files "
                f"({result.damaged_count}): {', '.join(map(sanitize, result.damaged))}.",
                remedy=remedy,
            )
            error.kept = kept
            with suppress(OSError):
                volume_status.update(
                    self._settings, backup.volume, suspicion="incomplete", failure=error.detail
                )
            raise error
        return kept

    def _unpack(self, backup: VolumeBackup, folder: RemoteFolder, only: str) -> _Result:
        if backup.root is None:
            with folder.writing() as stream:
                self.dump_archive(backup, stream)
            return _Result()
        request = {"action": "restore", "backup": backup.id, "root": backup.root, "only": only}
        request["work"] = folder.prepare()
        with self.own(backup.volume).open() as files:
            return self._transfer(backup.volume, folder, Reading(files, lambda _: None), request)

    def _copy_of(self, backup: VolumeBackup) -> "tuple[VolumeRepository, VolumeBackup] | None":
        """The same backup in the other repository, where it has another id."""
        with suppress(BackupFailed):
            other = VolumeRepository(self._settings, self.repository.swapped())
            same = (each for each in other.backups(backup.volume) if each.time == backup.time)
            return next(((other, each) for each in same), None)
        return None

    def prune_volumes(self, *, keep_unfinished: bool = False) -> None:
        """Delete each volume's backups that are past their retention, and all unused data.

        With `keep_unfinished`, an interrupted backup keeps its data, for the next to continue.
        """
        latest, errors = volume_status.read(self._settings), list[BackupFailed]()
        needed = kept_backups(self._settings.home)
        # Earlier releases left these behind.
        archives = [e["id"] for e in self.listed(f"muster-volume-unfinished,home:{self.home_id}")]
        for volume_id in {*volume_ids(self._settings), *(each.volume for each in self.archives)}:
            is_kept = keep_unfinished and latest.get(volume_id, Latest()).is_interrupted
            try:
                old = expired(self._settings, self.backups(volume_id))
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

    def _expected(self, volume: Volume) -> Latest:
        """The volume's record. One that is lost, or from an earlier release, lacks the size."""
        last = volume_status.read(self._settings).get(volume.id, Latest())
        if last.size is None and (backups := self.backups(volume)):
            size = self.size_of(backups[-1])
            return last.model_copy(update={"size": size})
        return last

    def _inspect(self, volume: Volume, last: Latest, now: Survey) -> None:
        """An archive of small files is mostly headers, so its own size proves no loss."""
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
                if backup.time == saving.time:
                    saving.files.add(*saving.snapshot)
                    return backup
        return None

    def _announce(self, pause: Pause | None, is_over: bool) -> None:
        if pause:
            pauses.announce(self._settings, pause.jobs, 0 if is_over else pause.seconds)
