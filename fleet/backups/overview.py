"""What the API reports about backups. It holds no secret, and reading it runs no program."""

import re
from collections.abc import Sequence
from contextlib import suppress
from datetime import UTC, datetime
from pathlib import Path

from fleet.backups import contents, kit_copy, status, volume_status
from fleet.backups.choice import Dated
from fleet.backups.losses import MachineLoss, of_fleet, surviving
from fleet.backups.repository import Repository, is_configured
from fleet.base.frozen import Frozen
from fleet.cluster import standby_report, volumes
from fleet.cluster.standby_report import StandbyReport
from fleet.cluster.volumes import Volume
from fleet.home import control_node, todo
from fleet.home.settings import Settings
from fleet.machines.records import Machine
from standalone.base import locks
from standalone.base.errors import BackupFailed, SetupFailed

_ABSENT = "Its machine or its disk is not there."
_SETUP = "setup-backup"
_UNUSUAL = re.compile(r"[=?]|://.*@")


class StoredBackup(Dated):
    """A backup of the home, or of the volume with the id `volume`, which was on `machine`."""

    machine: str
    volume: str | None = None
    size: int | None = None
    files: int | None = None
    left_out: tuple[str, ...] = ()
    """The application's mounts that it has as empty folders."""


class Listing(Frozen):
    """This home's backups at `read_at`, in `best_first` order. `error` is from a later attempt."""

    backups: tuple[StoredBackup, ...] = ()
    read_at: datetime | None = None
    error: str | None = None
    free_bytes: int | None = None
    is_of_second: bool = False


class Outcome(Frozen):
    """The last success of some work, and the reason if a later attempt failed."""

    succeeded_at: datetime | None = None
    failure: str | None = None


class VolumeRow(Outcome):
    id: str
    volume: Volume
    is_wanted: bool = True
    latest: volume_status.Latest = volume_status.Latest()


class SecondRepository(Outcome):
    repository: str


class ClusterBackup(Frozen):
    """A file in `backups/` of the home."""

    name: str
    time: datetime
    size: int


class BackupOverview(Frozen):
    """`repository` is None without a usable one. `problem` is a fault in settings or records."""

    repository: str | None
    problem: str | None
    is_on_second_disk: bool
    is_busy: bool
    is_control_node: bool
    backup: Outcome
    check: Outcome
    listing: Listing
    volumes: tuple[VolumeRow, ...]
    cluster: tuple[ClusterBackup, ...]
    kit_downloaded_at: datetime | None
    second: SecondRepository | None = None
    losses: tuple[MachineLoss, ...] = ()
    lacks_kit: bool = False
    """Whether the set-up's last step is open: the owner has no kit that opens the backups."""
    is_only_local: bool = False
    """Whether the owner has chosen no place yet, so all backups are on Muster's own disk."""
    absent: tuple[str, ...] = ()
    """The repositories that count for nothing, because their machine is dead or their disk gone."""
    setup_failure: str | None = None
    """Why the last set-up failed, until one succeeds or its entry in TODO.md is dismissed."""
    standby: StandbyReport | None = None
    standby_candidates: tuple[str, ...] = ()


class BackupContents(Frozen):
    """What one backup of the home holds. `left_out` has patterns of paths in the home."""

    muster: str
    files: int
    databases: tuple[str, ...]
    has_cluster: bool
    has_host_keys: bool
    other_files: tuple[str, ...]
    left_out: tuple[str, ...] = tuple(contents.NOT_SAVED)


def read(settings: Settings, listing: Listing, fleet: Sequence[Machine] = ()) -> BackupOverview:
    """Read the home's records. A record that is damaged leaves the others readable."""
    kit, rows, losses, problem = None, (), (), None
    standby, candidates = None, ()
    try:
        kit = kit_copy.present_kit(settings) if is_configured(settings) else None
    except BackupFailed as error:
        problem = str(error)
    try:
        rows = _volumes(settings)
        losses = tuple(of_fleet(settings, fleet)) if fleet else ()
        standby = standby_report.read(settings, fleet)
        candidates = standby_report.candidates(settings, fleet)
    except SetupFailed as error:
        problem = problem or str(error)
    latest, entries = status.read(settings.home), ()
    if kit and latest.repository not in {each.name for each in kit.both}:
        latest = status.Status(failures=latest.failures)  # those backups are somewhere else
    with suppress(OSError):
        entries = todo.read(settings.todo_file)
    # A repository that only the settings name does not exist before its first backup.
    absent = _absent(settings, kit, fleet) if kit and fleet and latest.saved_at else []
    second = kit and kit.second
    return BackupOverview(
        repository=shown_address(kit) if kit else None,
        problem=problem,
        is_on_second_disk=latest.is_on_second_disk,
        is_busy=locks.is_held(contents.lock_path(settings)),
        is_control_node=bool(control_node.addresses()),
        backup=outcome("backup", latest.saved_at, latest, entries),
        check=outcome("check", latest.checked_at, latest, entries),
        second=_second(second, latest, is_absent=second in absent) if second else None,
        listing=listing,
        volumes=rows,
        losses=losses,
        standby=standby,
        standby_candidates=candidates,
        cluster=cluster_backups(settings),
        kit_downloaded_at=kit_copy.kept_at(settings.home, kit) if kit else None,
        lacks_kit=bool(kit and kit_copy.is_missing(settings.home, kit)),
        is_only_local=bool(kit and all(each.is_own for each in kit.both)),
        absent=tuple(map(shown_address, absent)),
        setup_failure=next(
            (_reason(x) for x in entries[::-1] if x.flow == _SETUP and x.open), None
        ),
    )


def outcome(
    work: str, succeeded_at: datetime | None, latest: status.Status, entries: Sequence[todo.Listed]
) -> Outcome:
    """A failed run counts until a success, also if its entry was dismissed. Pure."""
    failed = [
        _reason(each)
        for each in entries
        if each.flow == status.FLOWS[work]
        if each.open or (each.at and not (succeeded_at and succeeded_at >= each.at))
    ]
    failure = failed[-1] if failed else latest.failures.get(work)
    return Outcome(succeeded_at=succeeded_at, failure=failure)


def _reason(entry: todo.Listed) -> str:
    return entry.summary.partition(": ")[2] or entry.summary


def shown_address(repository: Repository) -> str:
    """The address; only its kind if it may hold credentials that `name` leaves in. Pure."""
    is_plain = repository.folder or not _UNUSUAL.search(repository.name)
    return repository.name if is_plain else f"{repository.name.partition(':')[0]}:…"


def cluster_folder(settings: Settings) -> Path:
    """The folder of the cluster's own backups."""
    return settings.home / "backups"


def cluster_backups(settings: Settings) -> tuple[ClusterBackup, ...]:
    """The cluster's backups in the home, newest first."""
    found = list[ClusterBackup]()
    for path in cluster_folder(settings).glob("*.backup"):
        with suppress(FileNotFoundError):  # deleted meanwhile
            facts = path.stat()
            time = datetime.fromtimestamp(facts.st_mtime, UTC)
            found.append(ClusterBackup(name=path.name, time=time, size=facts.st_size))
    return tuple(sorted(found, key=lambda each: each.time, reverse=True))


def _absent(settings: Settings, kit: Repository, fleet: Sequence[Machine]) -> list[Repository]:
    there = {each.name for each in surviving(settings, fleet)}
    return [each for each in kit.both if each.name not in there]


def _second(repository: Repository, latest: status.Status, *, is_absent: bool) -> SecondRepository:
    failure = latest.failures.get("copy") or latest.failures.get("second_check")
    return SecondRepository(
        repository=shown_address(repository),
        succeeded_at=latest.copied_at,
        failure=failure or (_ABSENT if is_absent else None),
    )


def _volumes(settings: Settings) -> tuple[VolumeRow, ...]:
    latest = volume_status.read(settings)
    return tuple(
        VolumeRow(
            id=each.id,
            volume=each,
            succeeded_at=last.saved_at,
            failure=last.failure,
            is_wanted=volume_status.is_wanted(settings, each),
            # An unusual address may hold credentials.
            latest=last.model_copy(update={"saved_in": None, "copied_to": None}),
        )
        for each in volumes.read(settings).volumes
        for last in [latest.get(each.id, volume_status.Latest())]
    )
