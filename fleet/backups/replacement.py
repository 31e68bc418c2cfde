"""Where a dead member's volumes go, and the record of its replacement."""

from collections.abc import Callable, Iterator, Mapping, Sequence
from contextlib import suppress
from datetime import datetime
from functools import partial
from pathlib import Path
from typing import NamedTuple

from fleet.applications import demand, fit
from fleet.applications.compose.application import Application
from fleet.applications.job import RUNNER_MB
from fleet.backups import volume_status
from fleet.backups.repository import Repository, is_on, repository_of
from fleet.base.frozen import Frozen
from fleet.base.messages import Detail, Text
from fleet.cluster import volumes
from fleet.cluster.aftermath import Absent, Aftermath
from fleet.cluster.credentials import folder_of, is_given_up
from fleet.cluster.volumes import Placement, Volume, moved_folder
from fleet.home.settings import Settings
from fleet.home.state.reading import read_json
from fleet.machines.records import Machine
from standalone.base.atomic_files import atomic_write
from standalone.base.errors import BackupFailed, InvalidRequest, SetupFailed


class Rebuild(Frozen):
    """An unfinished rebuild. A retry cannot look these up again: the newest snapshot may be of the
    empty cluster by then, and a stopped job that the snapshot starts is no longer known as stopped.
    """

    server: str
    snapshot: str = ""
    stopped: tuple[str, ...] = ()


class Record(Frozen):
    """`volumes` are the names of those that are restored elsewhere, and have newer data here.

    `at` is when the replacement began; it is cleared when the machine is back.
    """

    volumes: tuple[str, ...] = ()
    rebuild: Rebuild | None = None
    at: datetime | None = None

    def moved(self, placement: Placement, machine: str) -> list[Volume]:
        return [x for x in placement.volumes if x.name in self.volumes and machine in x.former]


class Lost(NamedTuple):
    """A dead machine's volume. `saved_at` is the time of its best backup elsewhere."""

    volume: Volume
    saved_at: datetime | None
    application: Application | None = None


class Fate(NamedTuple):
    """Without a `target`, the `obstacles` say why."""

    lost: Lost
    target: str = ""
    obstacles: tuple[Text, ...] = ()


def read(settings: Settings, machine: Machine) -> Record:
    return read_json(settings.home, _path(settings, machine), Record) or Record()


def write(settings: Settings, machine: Machine, record: Record) -> None:
    (path := _path(settings, machine)).parent.mkdir(mode=0o700, exist_ok=True)
    atomic_write(path, record.model_dump_json(), 0o600)


def _path(settings: Settings, machine: Machine) -> Path:
    return folder_of(settings) / machine.id / "replacement.json"


def aftermath(settings: Settings, silent: Sequence[Machine]) -> Aftermath | None:
    """None unless the cluster has gone on without one of these members, which do not answer."""
    with suppress(SetupFailed):  # a damaged record is a condition of its own
        if any(is_given_up(settings, x) or is_replaced(settings, x) for x in silent):
            return Aftermath(absent=tuple(_absent(settings, silent)))
    return None


def is_replaced(settings: Settings, machine: Machine) -> bool:
    """Whether it has not been seen since. Raises SetupFailed if its record is damaged."""
    at, seen = read(settings, machine).at, machine.health.last_seen
    return at is not None and not (seen and seen > at)


def _absent(settings: Settings, silent: Sequence[Machine]) -> Iterator[Absent]:
    placement, latest = volumes.read(settings), volume_status.read(settings)
    saved = {key for key, last in latest.items() if last.saved_at or last.saved_in}
    saved = saved if repositories_besides(settings, silent) else set[str]()
    for machine in silent:
        own = placement.on(machine.name)
        yield Absent(
            name=machine.name,
            is_given_up=is_given_up(settings, machine),
            is_replaced=is_replaced(settings, machine),
            restorable=tuple(each.name for each in own if each.id in saved),
            unsaved=tuple(each.name for each in own if each.id not in saved),
        )


def repositories_besides(settings: Settings, machines: Sequence[Machine]) -> list[Repository]:
    """The backup repositories that are on none of these machines."""
    with suppress(BackupFailed):  # none is set up
        return [x for x in repository_of(settings).both if not any(is_on(x, m) for m in machines)]
    return []


def memory_mb(application: Application | None) -> int:
    return application.memory_mb + RUNNER_MB if application else 0


def assign(
    lost: Sequence[Lost],
    placement: Placement,
    machines: Mapping[str, Machine],
    hosts: Sequence[fit.Host],
    keeper: str = "",
    *,
    groups: Sequence[Sequence[str]] = (),
    drawbacks: Callable[[Sequence[str], Machine], int] = lambda *_: 0,
) -> Iterator[Fate]:
    """Largest first, each goes where it has the fewest drawbacks and most memory is left. Pure.

    The control node comes after the others, then a machine where a pooled model must give way, the
    `keeper` of the only backups, and one whose CPU is too old for an image. The volumes of each of
    the `groups` go to one machine, if any has room for them all.
    """
    left = {each.name: each for each in hosts}

    def rank(group: Sequence[Lost], x: fit.Host) -> tuple[object, ...]:
        cost = drawbacks([each.volume.name for each in group], machine := machines[x.name])
        wanted = (demand.demand_of(each.application) for each in group if each.application)
        lacks_cpu = any(demand.lacks_cpu(each, demand.level_of(machine)) for each in wanted)
        displaces = x.pooled_mb > 0 and x.free_mb < sum(memory_mb(y.application) for y in group)
        return cost, lacks_cpu, x.name == keeper, displaces, x.is_control_node, -x.free_mb, x.name

    def place(group: Sequence[Lost]) -> Iterator[Fate]:
        reasons = list[Text]()
        for host in sorted(left.values(), key=partial(rank, group)):
            found, filled = list[Text](), host
            for each in group:
                found += _obstacles(each, placement, machines[host.name], filled)
                filled = _with(filled, each.application)
            if not found:
                left[host.name] = filled
                yield from (Fate(each, host.name) for each in group)
                return
            reasons.append(found[0])
        if group[1:]:
            yield from (fate for each in group for fate in place([each]))
        else:
            yield Fate(group[0], obstacles=tuple(reasons[:3]) or (Text("replace-no-host"),))

    def size(group: Sequence[Lost]) -> tuple[int, str]:
        return -sum(memory_mb(each.application) for each in group), group[0].volume.name

    grouped = [[x for x in lost if x.saved_at and x.volume.name in names] for names in groups]
    single = [[each] for each in lost if not any(each in group for group in grouped)]
    for group in sorted((each for each in (*grouped, *single) if each), key=size):
        if group[0].saved_at:
            yield from place(group)
        else:
            yield Fate(group[0], obstacles=(Text("replace-no-backup"),))


def _obstacles(lost: Lost, placement: Placement, machine: Machine, host: fit.Host) -> list[Text]:
    try:
        placement.destination(lost.volume, machine.name, moved_folder(lost.volume, machine))
    except InvalidRequest as error:
        return [Text("replace-obstacle", reason=Detail(error))]
    return list(fit.obstacles(lost.application, host)) if lost.application else []


def _with(host: fit.Host, application: Application | None) -> fit.Host:
    if not application:
        return host
    ports = (each for each in application.ports if each.published)
    taken = (fit.Listener(x.protocol, "", x.published, application.name) for x in ports)
    free_mb = host.free_mb - memory_mb(application)
    return host._replace(free_mb=free_mb, listeners=(*host.listeners, *taken))
