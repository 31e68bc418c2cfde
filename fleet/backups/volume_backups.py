"""A volume's backups, and the decisions about them. Pure."""

import posixpath
from collections.abc import Mapping, Sequence
from datetime import UTC, datetime, timedelta
from itertools import groupby
from typing import Literal

from pydantic import Field

from fleet.backups import frequent
from fleet.backups.choice import Dated, is_future
from fleet.backups.schedule import periods
from fleet.backups.volume_status import Latest, Suspicion
from fleet.base.frozen import Frozen
from fleet.base.sizes import size_text
from fleet.home.settings import Settings
from standalone.base.errors import BackupFailed, InvalidRequest
from standalone.base.remote_text import sanitize

# A volume is almost empty with less than a tenth of its bytes. Smaller ones vary too much.
_SHRUNK, _SMALL_BYTES = 10, 2**20
_CHECK_BYTES, _MOST_SHARES = 4 * 10**9, 8
MAX_PAUSE = "5m"
"""How long a backup may pause a job that names no limit of its own."""


class VolumeBackup(Dated):
    """One backup of the volume with the id `volume`, which was in `root` on `machine` at the time.

    Without `root` it is a tar archive in the home's repository, as earlier releases made them.
    """

    machine: str
    volume: str = ""
    root: str | None = Field(default=None, pattern=r"^/[^\x00]+$")
    size: int | None = None
    files: int | None = None
    left_out: tuple[str, ...] = ()
    """The application's mounts that it has as empty folders."""


class BackupEntry(Frozen):
    """A file or folder in a backup. `path` starts at the volume's folder."""

    path: str
    kind: Literal["folder", "file", "link", "other"]
    size: int | None
    changed_at: datetime
    container_path: str | None = None
    """Where an application's container sees it."""
    backup: str | None = None
    """The id of the backup that it is in."""

    @property
    def shown(self) -> str:
        return self.container_path or self.path


class BackupFolder(Frozen):
    """The first of a folder's `count` entries."""

    entries: tuple[BackupEntry, ...]
    count: int
    mounted: tuple[BackupEntry, ...] = ()
    """For the top of an application's volume, what its containers mount."""
    elsewhere: Mapping[str, str] = {}
    """The shared folders that are in another application's backups, with its name."""
    unsearched: int = 0
    """How many of the oldest backups a search has left out, because it was cut short."""


class Survey(Frozen):
    """A volume's folder as it is now. `mounts` are the mount points at, above and below it."""

    size: int
    files: int
    mounts: tuple[str, ...] = ()
    newly_left_out: int = 0
    """The bytes in the folders that the last backup had, and that `size` no longer counts."""


class SuspectFolder(BackupFailed):
    """The folder probably lacks the volume's data, so a backup of it would hide the good ones."""

    def __init__(self, suspicion: Suspicion, detail: str, remedy: str = "") -> None:
        super().__init__(detail, remedy=remedy)
        self.suspicion = suspicion


def refuse_suspect(name: str, last: Latest, now: Survey) -> None:
    """Raise SuspectFolder if a mount or nearly all data has gone since the last backup."""
    remedy = f"If that is intended: muster volume backup {name} --as-is"
    if last.suspicion == "incomplete":
        raise SuspectFolder("incomplete", "Its restore left out damaged files.", remedy)
    if gone := [each for each in last.mounts if each not in now.mounts]:
        raise SuspectFolder("unmounted", f"{sanitize(gone[0])} is not mounted any more.", remedy)
    size, left = last.size or 0, now.size + now.newly_left_out
    if (size and not left) or (size > _SMALL_BYTES and left * _SHRUNK < size):
        detail = f"It has shrunk from {size_text(size)} to {size_text(left)}."
        raise SuspectFolder("shrunk", detail, remedy)


def expired(
    settings: Settings,
    backups: Sequence[VolumeBackup],
    now: datetime | None = None,
    deleted_at: Sequence[datetime] = (),
) -> list[VolumeBackup]:
    """The backups past their retention, by the rules of `restic forget`.

    restic cannot decide that, because a volume's older backups may be in another repository.
    Backups from the future stay, and displace none. Inconsistent ones displace no consistent one.
    Nor does a new volume displace those of one with the same id, which was `deleted_at` a time.
    Frequent backups expire early, and displace no other.
    """
    now = now or datetime.now(UTC)
    past = sorted((each for each in backups if not is_future(each.time, now)), key=lambda b: b.time)
    kept = set[str]()
    for _, group in groupby(past, lambda each: sum(at < each.time for at in deleted_at)):
        own = list(group)
        kept |= _kept(settings, own) | _kept(settings, [b for b in own if not b.is_inconsistent])
    return [each for each in past if each.id not in kept]


def _kept(settings: Settings, backups: Sequence[VolumeBackup]) -> set[str]:
    kept = {each.id for each in backups if backups[-1].time - each.time < frequent.KEPT}
    ordered = [each for each in backups if not each.is_frequent]
    kept |= {each.id for each in ordered if ordered[-1].time - each.time < timedelta(days=2)}
    for _, period, count in periods(settings):
        newest = {each.time.astimezone(UTC).strftime(period): each.id for each in ordered}
        kept.update(list(reversed(newest.values()))[:count])
    return kept


def share_to_check(stored_bytes: int, checks: int) -> tuple[int, int]:
    """Which of how many shares to read, counted from 0. Powers of two keep the turns in step."""
    shares = 1
    while shares < _MOST_SHARES and stored_bytes > shares * _CHECK_BYTES:
        shares *= 2
    return checks % shares, shares


def inner_path(path: str) -> str:
    """A path inside a volume, without slashes at its ends. Raises InvalidRequest."""
    if ".." in path.split("/") or "\0" in path:
        raise InvalidRequest(
            f"{path[:200]!r} is not a path inside the volume.",
            remedy="Use one such as photos/2024.",
        )
    return posixpath.normpath(f"/{path}").strip("/")
