"""What would be lost if a machine died now, by the home's records. No repository is read."""

from collections.abc import Collection, Mapping, Sequence
from datetime import datetime, tzinfo
from typing import Literal

from fleet.backup import status, volume_status
from fleet.backup.repository import Repository, is_local, is_on, is_this_computer, repository_of
from fleet.backup.status import Status
from fleet.backup.volume_status import Latest
from fleet.cluster import volumes
from fleet.cluster.volumes import Volume
from fleet.compose import sharing
from fleet.errors import BackupFailed
from fleet.messages import Text, Worded
from fleet.models import Frozen, Machine
from fleet.remote_text import sanitize
from fleet.settings import Settings
from fleet.states import MachineState


class DataLoss(Frozen):
    """What a volume would lose; without `volume`, Muster's home.

    The extent is `unknown` if the surviving backup is damaged, or its time is not recorded.
    """

    volume: str | None
    extent: Literal["changes", "all", "unknown"]
    since: datetime | None = None


class Unsaved(Frozen):
    """A path or a Docker volume that applications mount, and that is in no backup."""

    source: str
    applications: tuple[str, ...]


class MachineLoss(Frozen):
    """`machine` is None for Muster's own computer, if that is not in the fleet."""

    machine: str | None
    data: tuple[DataLoss, ...]
    has_only_backups: bool
    unsaved: tuple[Unsaved, ...] = ()


def of_fleet(settings: Settings, fleet: Sequence[Machine]) -> list[MachineLoss]:
    """The loss of each machine, and of Muster's own computer. Raises SetupFailed."""
    used = [each for each in fleet if each.state != MachineState.DISCOVERED]
    return read(settings, used if any(map(is_this_computer, used)) else [*used, None])


def read(settings: Settings, machines: Sequence[Machine | None]) -> list[MachineLoss]:
    """Raises SetupFailed if a record of volumes is damaged."""
    home, latest = status.read(settings.home), volume_status.read(settings)
    known, both = volumes.read(settings).volumes, repositories(settings)
    users = sharing.read(settings)
    return [
        decide(
            each.name if each else None,
            known,
            latest,
            home,
            has_home=each is None or is_this_computer(each),
            repositories=[x.name for x in both],
            held=[x.name for x in both if (is_on(x, each) if each else is_local(x))],
            users=users,
        )
        for each in machines
    ]


def repositories(settings: Settings) -> list[Repository]:
    """The home's repositories, except those on a machine that was retired or reinstalled."""
    from fleet.backup.keeper_address import is_gone  # noqa: PLC0415 - SQLAlchemy is slow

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
    users: Sequence[sharing.User] = (),
) -> MachineLoss:
    """The loss of a machine, with which the repositories in `held` die too. Pure."""
    surviving = {*repositories} - {*held}

    def loss(volume: str | None, last: Latest) -> DataLoss:
        times = list[datetime | None]()
        if last.saved_at and (last.saved_in or home.repository) in surviving:
            times.append(None if last.damage else last.saved_at)
        if last.saved_at and last.copied_to in surviving:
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
    own = loss(None, of_home)
    data = [loss(x.name, latest.get(x.id, Latest())) for x in known if x.machine == machine]
    return MachineLoss(
        machine=machine,
        data=(own, *data) if has_home else tuple(data),
        has_only_backups=bool(held and home.saved_at and own.extent == "all"),
        unsaved=tuple(
            Unsaved(source=sanitize(source, 200), applications=tuple(names))
            for source, names in sharing.unsaved_on(users, machine).items()
        ),
    )


def sentence(loss: MachineLoss, zone: tzinfo) -> Text:
    """The answer to "what do I lose if it dies now?". Pure."""
    parts = [
        Text(
            f"backup-loss-{each.extent}",
            what=Text("backup-loss-volume", name=each.volume)
            if each.volume
            else Text("backup-loss-home"),
            time=f"{each.since.astimezone(zone):%F %H:%M}" if each.since else "",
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
        "backup-loss" if parts else "backup-loss-none",
        machine=loss.machine or Text("backup-loss-computer"),
        parts=Worded(lambda code: "; ".join(each.to(code) for each in parts)),
    )
