"""The outcome of each host volume's latest backup: `volume-backups.json` in the home."""

from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping
from datetime import datetime, timedelta
from functools import partial
from typing import Any, Literal

from pydantic import TypeAdapter

from fleet.backups.choice import is_future
from fleet.backups.repository import is_configured
from fleet.base.error_details import without_details
from fleet.base.finding import Finding
from fleet.base.frozen import Frozen
from fleet.cluster.volumes import Volume
from fleet.home.settings import Settings
from fleet.home.state.reading import read_json
from standalone.base.atomic_files import atomic_write

_FILE = "volume-backups.json"
_LONG_PAUSE = 0.75  # of its limit
Suspicion = Literal["unmounted", "shrunk", "incomplete"]


class Latest(Frozen):
    """The time of the last good backup, and the reason if the last attempt failed."""

    saved_at: datetime | None = None
    failure: str | None = None
    suspicion: Suspicion | None = None
    """Why the last attempt refused the folder."""
    is_interrupted: bool = False
    """An attempt may have stored data that is in no backup yet."""
    saved_in: str | None = None
    """The repository in which the last backup was made: the second, while the first is off."""
    pause_seconds: float | None = None
    pause_limit: float | None = None
    seconds: float | None = None
    added_bytes: int | None = None
    """With `seconds` and `pause_seconds`, the last backup's cost."""
    fingerprint: int | None = None
    """That of the folder, if the last backup has it at one instant."""
    frequent_at: datetime | None = None
    """The time of the newest frequent backup."""
    has_frequent_failed: bool = False
    """No other frequent backup is tried until an ordinary one has succeeded."""
    interval_hours: int = 1
    interval_from: datetime | None = None
    """With `backup_adaptive`, the interval that the attempt at this time has called for."""
    inconsistent_backup: str | None = None
    """What the last attempt stored, if its pause failed. It does not count for `saved_at`."""
    changed_meanwhile: str | None = None
    """A file that changed in the last backup although no job had opted out of the pause."""
    size: int | None = None
    files: int | None = None
    mounts: tuple[str, ...] = ()
    """With `size` and `files`, what the next backup expects to find."""
    left_out: tuple[str, ...] = ()
    """The application's mounts that the backup lacks, and that `size` does not count."""
    in_volume: tuple[str, ...] = ()
    """The application's outside paths that restores have put into the volume."""
    copied_to: str | None = None
    """The other repository, once it has a backup too."""
    copy_saved_at: datetime | None = None
    """The `saved_at` of the newest backup that the other repository has."""
    verified_at: datetime | None = None
    verified_share: float | None = None
    checks: int = 0
    """The number of passed checks, which selects the next share of the data."""
    damage: str | None = None
    deleted_at: tuple[datetime, ...] = ()
    """When volumes with this id were deleted. The backups of each expire on their own."""

    @property
    def whole_at(self) -> datetime | None:
        """When `size` was that of the whole volume."""
        return None if self.left_out else self.saved_at


_BY_VOLUME = TypeAdapter(dict[str, Latest])


def is_wanted(settings: Settings, volume: Volume) -> bool:
    """Whether backups include the volume: both the inventory and a setting can exclude it."""
    return volume.backup and volume.id not in settings.backup_skipped_volumes


def lacks_first(settings: Settings, volume: Volume) -> bool:
    """Not in a deleted volume's place: the owner may be about to restore its newest backup."""
    if not (is_configured(settings) and is_wanted(settings, volume)):
        return False
    last = read(settings).get(volume.id, Latest())
    return last.saved_at is None and last.size is None


def read(settings: Settings) -> dict[str, Latest]:
    """The outcomes by volume id. Raises DamagedFile: without them, an empty folder would pass."""
    return read_json(settings.home, settings.home / _FILE, dict[str, Latest]) or {}


def record(settings: Settings, volume: Volume, latest: Latest) -> None:
    """Store an outcome. The caller holds the backup lock."""
    update(settings, volume.id, **dict(latest))


def record_deletion(settings: Settings, volume: Volume, now: datetime) -> None:
    """A new volume in its place starts empty. The caller holds the backup lock."""
    earlier = read(settings).get(volume.id, Latest()).deleted_at
    record(settings, volume, Latest(size=0, files=0, deleted_at=(*earlier, now)))


def update(settings: Settings, volume_id: str, **changes: Any) -> None:
    """Change some fields of a volume's outcome. The caller holds the backup lock."""
    known = read(settings)
    known[volume_id] = known.get(volume_id, Latest()).model_copy(update=changes)
    text = _BY_VOLUME.dump_json(known, indent=2)
    atomic_write(settings.home / _FILE, text + b"\n")


def saved_to(last: Latest, repository: str) -> dict[str, Any]:
    """The changes for a backup in this repository. If it had the copy, the two swap roles. Pure."""
    if repository == last.copied_to != last.saved_in:
        return {"saved_in": repository, "copied_to": last.saved_in, "copy_saved_at": last.saved_at}
    return {"saved_in": repository}


def problems(
    volumes: Iterable[Volume], latest: Mapping[str, Latest], now: datetime, max_age: timedelta
) -> list[Finding]:
    """The problems with these volumes' backups. Pure."""
    known = [(each, latest[each.id]) for each in volumes if each.backup and each.id in latest]
    found = [each for volume, last in known for each in _of_its_own(volume, last)]
    known = [(volume, last) for volume, last in known if not last.suspicion]
    if failed := _by_cause((v, last.failure) for v, last in known if not last.inconsistent_backup):
        found.append(Finding(kind="volume_backup_failed", values={"reason": "; ".join(failed)}))
    if old := [str(v) for v, last in known if last.saved_at and now - last.saved_at > max_age]:
        found.append(Finding(kind="volume_backup_old", values={"volumes": ", ".join(old)}))
    if ahead := [str(volume) for volume, last in known if is_future(last.saved_at, now)]:
        values = {"volumes": ", ".join(ahead)}
        found.append(Finding(kind="volume_backup_future", values=values, causes=("backup_future",)))
    return found


def _by_cause(failures: Iterable[tuple[Volume, str | None]]) -> list[str]:
    """Each cause once, after the volumes that share it. Its details may differ among them."""
    names, texts = defaultdict[str, list[str]](list), dict[str, str]()
    for volume, failure in failures:
        if failure:
            names[cause := without_details(failure)].append(str(volume))
            texts.setdefault(cause, failure.rstrip("."))
    return [f"{', '.join(names[cause])}: {text}" for cause, text in texts.items()]


def _of_its_own(volume: Volume, last: Latest) -> Iterator[Finding]:
    finding = partial(Finding, machine=volume.machine, subject=volume.name, severity="critical")
    if last.suspicion:
        yield finding(kind=f"volume_{last.suspicion}", evidence=last.failure or "")
    if last.damage:
        yield finding(kind="volume_backup_damaged", evidence=last.damage)
    seconds, limit = last.pause_seconds or 0, last.pause_limit
    if last.inconsistent_backup:
        yield finding(
            kind="volume_backup_inconsistent", severity="warning", evidence=last.failure or ""
        )
    elif limit and seconds > limit * _LONG_PAUSE:
        values = {"seconds": round(seconds), "limit": round(limit)}
        yield finding(kind="volume_pause_long", severity="warning", values=values)
