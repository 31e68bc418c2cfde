"""What would be lost if a machine or a disk died now, by the home's records alone."""

from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime, tzinfo
from functools import cache, partial
from typing import Literal

from fleet.applications import sharing
from fleet.backups import folder_users, kit_copy, places, status, volume_status
from fleet.backups.repository import Repository, is_this_computer, repository_of
from fleet.backups.status import Status
from fleet.backups.volume_status import Latest
from fleet.base.frozen import Frozen
from fleet.base.messages import Text, Worded
from fleet.cluster import standby_report, volumes
from fleet.cluster.standby_report import StandbyReport
from fleet.cluster.volumes import Volume
from fleet.home.settings import Settings
from fleet.machines import data_disk
from fleet.machines.records import Machine
from fleet.machines.states import MachineState
from standalone.base.errors import BackupFailed
from standalone.base.remote_text import sanitize


class DataLoss(Frozen):
    """What a volume would lose; without `volume`, Muster's home.

    The extent is `unknown` if the surviving backup is damaged, or its time is not recorded.
    A `standby` is up to date, so the home loses only its runs, readings and audit log.
    """

    volume: str | None
    extent: Literal["changes", "all", "unknown"]
    since: datetime | None = None
    standby: str = ""


class Unsaved(Frozen):
    """A path or a Docker volume that applications mount, and that is in no backup."""

    source: str
    applications: tuple[str, ...]


class Loss(Frozen):
    """With `lacks_kit`, a backup survives, but the owner has no recovery kit that opens it."""

    data: tuple[DataLoss, ...]
    has_only_backups: bool
    unsaved: tuple[Unsaved, ...] = ()
    lacks_kit: bool = False


class DiskLoss(Loss):
    """`disk` is its mount point, and "/" for the system's."""

    disk: str


class MachineLoss(Loss):
    """`machine` is None for Muster's own computer, if that is not in the fleet.

    It dies with all its disks. If it uses several, `disks` has the loss of each alone.
    """

    machine: str | None
    disks: tuple[DiskLoss, ...] = ()


def of_fleet(settings: Settings, fleet: Sequence[Machine]) -> list[MachineLoss]:
    """The loss of each machine, and of Muster's own computer. Raises SetupFailed."""
    used = [each for each in fleet if each.state != MachineState.DISCOVERED]
    return read(settings, used if any(map(is_this_computer, used)) else [*used, None], fleet)


def read(
    settings: Settings, machines: Sequence[Machine | None], fleet: Sequence[Machine] = ()
) -> list[MachineLoss]:
    """The loss of these machines of the fleet. Raises SetupFailed if a record is damaged."""
    living = surviving(settings, fleet)
    opened = kit_copy.opened(settings.home, repository_of(settings)) if living else []
    records = _Records(
        home_folder=str(settings.home),
        home=status.read(settings.home),
        known=volumes.read(settings).volumes,
        latest=volume_status.read(settings),
        users=folder_users.read(settings),
        repositories=living,
        opened=[each.name for each in opened],
        standby=standby_report.read(settings, fleet),
    )
    return [records.of_machine(each) for each in machines]


@dataclass(frozen=True)
class _Records:
    home_folder: str
    home: Status
    known: Sequence[Volume]
    latest: Mapping[str, Latest]
    users: Sequence[sharing.User]
    repositories: Sequence[Repository]
    opened: Sequence[str]
    standby: StandbyReport | None

    def of_machine(self, machine: Machine | None) -> MachineLoss:
        name, has_home = machine.name if machine else None, places.is_own(machine)
        here = [each for each in self.known if each.machine == name]
        users = [each for each in self.users if each.machine == name]
        held = [each for each in self.repositories if places.is_held_by(each, machine)]
        disk_of = cache(partial(places.disk_of, machine))
        folders = {each.name: each.path for each in here}
        # A volume's backup has the folders that its application mounts, on whichever disk.
        joined = {each.name: each.kept for each in users}
        spread = {x.name: {*map(disk_of, (x.path, *joined.get(x.name, ())))} for x in here}
        home_disk = disk_of(self.home_folder) if has_home else None
        disks = {home_disk, *(places.disk_of_repository(each, machine) for each in held)}
        disks = disks.union(*spread.values(), (disk_of(p) for x in users for p in x.unsaved))

        def on(disk: str, user: sharing.User) -> sharing.User:
            has_volume = disk_of(folders.get(user.name, "")) == disk
            unsaved = tuple(each for each in user.unsaved if disk_of(each) == disk)
            return user._replace(
                unsaved=unsaved,
                left_out=user.left_out if has_volume else (),
                in_containers=user.in_containers if disk == places.SYSTEM else (),
            )

        def of_disk(disk: str) -> DiskLoss:
            loss = self._decide(
                name,
                [each for each in here if disk in spread[each.name]],
                [on(disk, each) for each in users],
                [each for each in held if places.dies_with(each, machine, disk)],
                has_home=disk == home_disk,
            )
            return DiskLoss(disk=disk, **dict(loss))

        whole = self._decide(name, here, users, held, has_home=has_home)
        used = sorted({places.SYSTEM, *filter(None, disks)})
        return whole.model_copy(update={"disks": tuple(map(of_disk, used)) if used[1:] else ()})

    def _decide(
        self,
        machine: str | None,
        known: Sequence[Volume],
        users: Sequence[sharing.User],
        held: Sequence[Repository],
        *,
        has_home: bool,
    ) -> MachineLoss:
        return decide(
            machine,
            known,
            self.latest,
            self.home,
            has_home=has_home,
            repositories=[each.name for each in self.repositories],
            held=[each.name for each in held],
            opened=self.opened,
            users=users,
            standby=self.standby,
        )


def surviving(settings: Settings, fleet: Sequence[Machine]) -> list[Repository]:
    """The repositories whose machine is alive and whose disk is present."""
    return [each for each in repositories(settings) if places.is_there(settings, each, fleet)]


def dead(settings: Settings, fleet: Sequence[Machine]) -> set[str]:
    """The names of the repositories that were lost with their machine, or with its data disk."""
    try:
        both = repository_of(settings).both
    except BackupFailed:
        return set()
    remote = {each.name for each in both if not each.folder}
    return remote - {each.name for each in surviving(settings, fleet)}


def last_backup(settings: Settings, last: Latest, lost: Collection[str]) -> datetime | None:
    """The time of a volume's newest backup outside of the `lost` repositories."""
    if not lost or (last.saved_in or repository_of(settings).name) not in lost:
        return last.saved_at
    return last.copy_saved_at if last.copied_to not in {None, *lost} else None


def repositories(settings: Settings) -> list[Repository]:
    """The home's repositories, except those on a machine that was retired or reinstalled."""
    from fleet.backups.keeper_address import is_gone  # noqa: PLC0415 - SQLAlchemy is slow

    try:
        both = repository_of(settings).both
    except BackupFailed:
        return []
    return [each for each in both if not (each.sftp and is_gone(settings, each.sftp))]


def decide(
    machine: str | None,
    known: Sequence[Volume],
    latest: Mapping[str, Latest],
    home: Status,
    *,
    has_home: bool,
    repositories: Sequence[str],
    held: Collection[str],
    opened: Collection[str] | None = None,
    users: Sequence[sharing.User] = (),
    standby: StandbyReport | None = None,
) -> MachineLoss:
    """The loss of a machine, with which the repositories in `held` die too. Pure.

    The owner's recovery kit opens those in `opened`, by default all. A standby that answers has
    the whole kit.
    """
    left = {*repositories} - {*held}

    def loss(volume: str | None, last: Latest, usable: Collection[str]) -> DataLoss:
        times = list[datetime | None]()
        if last.saved_at and (last.saved_in or home.repository) in usable:
            times.append(None if last.damage else last.saved_at)
        if last.saved_at and last.copied_to in usable:
            times.append(None if "second_check" in home.failures else last.copy_saved_at)
        since = max(filter(None, times), default=None)
        extent = "changes" if since else "unknown" if times else "all"
        return DataLoss(volume=volume, extent=extent, since=since)

    second = next((each for each in repositories if each != home.repository), None)
    of_home = Latest(
        saved_at=home.saved_at,
        damage=home.failures.get("check"),
        copied_to=second if home.copy_saved_at or home.copied_at else None,
        copy_saved_at=home.copy_saved_at,
    )
    kept = _kept_by(standby)
    within_reach = left if kept or not has_home or opened is None else left.intersection(opened)
    own = loss(None, of_home, within_reach)
    is_lost = own.extent == "all"
    lacks_kit = is_lost and loss(None, of_home, left).extent != "all"
    usable = within_reach if is_lost else left  # a restored home has the whole kit
    here = (each for each in known if each.machine == machine)
    data = [loss(each.name, latest.get(each.id, Latest()), usable) for each in here]
    return MachineLoss(
        machine=machine,
        data=(kept or own, *data) if has_home else tuple(data),
        has_only_backups=lacks_kit or bool(held and home.saved_at and is_lost),
        lacks_kit=lacks_kit,
        unsaved=tuple(
            Unsaved(source=sanitize(source, 200), applications=tuple(names))
            for source, names in sharing.unsaved_on(users, machine).items()
        ),
    )


def _kept_by(standby: StandbyReport | None) -> DataLoss | None:
    """What the home loses in a takeover. None unless a standby answers, and has a whole copy."""
    if not (standby and standby.rest_at) or standby.lag in {"unreachable", "incomplete"}:
        return None
    name = "" if standby.lag else standby.machine
    return DataLoss(volume=None, extent="changes", since=standby.rest_at, standby=name)


def sentence(loss: MachineLoss, zone: tzinfo) -> Text:
    """The answer to "what do I lose if it dies now?". Pure."""
    sentences = [_sentence(loss, loss.machine or Text("backup-loss-computer"), zone, "computer")]
    for each in loss.disks:
        kind = {places.SYSTEM: "system", data_disk.MOUNT: "data"}.get(each.disk, "other")
        disk = Text("backup-loss-disk", kind=kind, mount=sanitize(each.disk, 200))
        sentences.append(_sentence(each, disk, zone, "disk"))
    return Worded(lambda code: " ".join(each.to(code) for each in sentences))


def _sentence(loss: Loss, subject: str | Text, zone: tzinfo, unit: str) -> Text:
    parts = [
        Text(
            "standby-loss" if each.standby else f"backup-loss-{each.extent}",
            standby=each.standby,
            what=Text("backup-loss-volume", name=each.volume)
            if each.volume
            else Text("backup-loss-home"),
            time=f"{each.since.astimezone(zone):%F %H:%M}" if each.since else "",
            cause="kit" if loss.lacks_kit else unit,
        )
        for each in loss.data
    ]
    parts += [
        Text("sharing-unsaved", source=each.source, users=", ".join(each.applications))
        for each in loss.unsaved
    ]
    if loss.has_only_backups:
        parts.append(Text("backup-loss-backups"))
    return Text(
        "backup-loss-kit" if loss.lacks_kit else "backup-loss" if parts else "backup-loss-none",
        machine=subject,
        parts=Worded(lambda code: "; ".join(each.to(code) for each in parts)),
    )
