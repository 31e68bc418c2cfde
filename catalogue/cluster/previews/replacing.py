"""The preview of a dead member's replacement. Its flow repeats `look` under the locks."""

import asyncio
from collections.abc import Iterator, Mapping, Sequence
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress
from datetime import UTC, datetime
from functools import partial
from typing import NamedTuple

from catalogue.applications.previews import older_version, shared_folders
from catalogue.models.previews import pool_room
from catalogue.operation import Change, Cluster, refusal
from catalogue.restores import shown_time
from clients.cluster import backups, connection, pools, recovery, voters
from clients.cluster.workload import control_node
from clients.ssh.compose import Runner
from clients.ssh.shell import Shell
from clients.ssh.tunnel import tunnel
from clients.volume_backups import VolumeBackups
from fleet.applications import demand, fit, records, sharing
from fleet.applications.compose.application import Application
from fleet.applications.job_history import history_of
from fleet.backups import folder_users, replacement
from fleet.backups.choice import Dated, best_first, cautions
from fleet.backups.overview import cluster_backups, cluster_folder
from fleet.backups.replacement import Fate, Lost, Rebuild
from fleet.backups.repository import Repository, is_configured, is_on, keepers, repository_of
from fleet.base.messages import Text, paragraphs
from fleet.cluster import servers, standby, volumes
from fleet.home.settings import Settings
from fleet.machines.records import Machine
from fleet.rooms.overview import names_on
from standalone.base.errors import HostKeysChanged, InvalidRequest, Unreachable, VerificationFailed

_UNKNOWN_MEMORY = 1 << 40  # the restore checks again, with Nomad's figure


class Outage(NamedTuple):
    """`rebuild` is set if the only server is dead, and `rest` if the quorum is lost."""

    dead: Machine
    here: Sequence[Machine]
    rebuild: Rebuild | None = None
    rest: servers.Rest | None = None

    @property
    def repair(self) -> str:
        """What happens to the cluster, as an approval pins it."""
        if self.rebuild:
            return f"rebuild on {self.rebuild.server}"
        return f"recover with {','.join(x.name for x in self.rest.servers)}" if self.rest else ""

    def silent(self, fleet: Sequence[Machine]) -> list[Machine]:
        """The dead member, and the others that neither answer nor are off on purpose."""
        here = {each.id for each in self.here}
        away = (each for each in servers.members(fleet) if each.id not in here)
        return [each for each in away if each.id == self.dead.id or each.health.status != "off"]


def look(cluster: Cluster, name: str) -> Outage:
    """Raises MusterError unless this is a dead member that others can replace."""
    settings, dead = cluster.settings, cluster.machine(name)
    if dead.name == control_node(cluster.fleet):
        spare = standby.chosen(settings, cluster.fleet)
        key = "standby-replaces-control-node" if spare else "replace-control-node"
        raise refusal(key, machine=dead.name, standby=spare and spare.name)
    if not servers.members([dead]):
        raise refusal("replace-no-member", machine=dead.name)
    if _answers(settings, dead):
        raise refusal("replace-alive", machine=dead.name)
    others = [each for each in servers.members(cluster.fleet) if each.id != dead.id]
    if not (here := asyncio.run(connection.present(settings, others))):
        raise refusal("replace-alone", machine=dead.name)
    if asyncio.run(voters.is_heard(settings, here, dead.name)):
        raise refusal("replace-alive", machine=dead.name)
    if not any(map(servers.is_server, others)):
        return Outage(dead, here, _rebuild(settings, here))
    begun = replacement.read(settings, dead).rebuild
    if begun and any(each.name == begun.server and servers.is_server(each) for each in here):
        return Outage(dead, here, begun)
    rest = asyncio.run(recovery.survivors(settings, cluster.fleet))
    if rest.is_needed:
        resting = (x for x in rest.lost if x in others and x.health.status == "off")
        if names := ", ".join(each.name for each in resting if servers.is_server(each)):
            raise refusal("replace-servers-off", names=names)
        return Outage(dead, here, rest=rest)
    return Outage(dead, here)


def _answers(settings: Settings, machine: Machine) -> bool:
    async def log_in() -> None:
        async with tunnel(settings, machine):  # a shared connection would outlive the machine
            pass

    try:
        with suppress(VerificationFailed):  # it has its host key, and refuses the login
            asyncio.run(log_in())
    except Unreachable, HostKeysChanged:  # another device may have its address
        return False
    return True


def _rebuild(settings: Settings, here: Sequence[Machine]) -> Rebuild:
    server = next(each.machine for each in servers.choose(here, wanted=1) if each.is_server)
    stopped = (x["ID"] for x in history_of(settings).stopped() if x.get("Namespace") == "default")
    return Rebuild(server=server.name, snapshot=_snapshot(settings), stopped=tuple(stopped))


def _snapshot(settings: Settings) -> str:
    """The newest that can be read, except those of a state that the owner has discarded."""
    found = (x for x in cluster_backups(settings) if not x.name.startswith("before-restore-"))
    for each in best_first((Dated(id=x.name, time=x.time) for x in found), datetime.now(UTC)):
        with suppress(InvalidRequest):
            backups.verify(settings, cluster_folder(settings) / each.id)
            return each.id
    return ""


def surviving_repository(settings: Settings, dead: Machine) -> Repository | None:
    """The first repository that is not on the dead machine."""
    if not is_configured(settings):
        return None
    first = repository_of(settings)
    both = (first, first.swapped()) if first.second else (first,)
    return next((each for each in both if not is_on(each, dead)), None)


def change(cluster: Cluster, name: str) -> Change:
    settings, outage = cluster.settings, look(cluster, name)
    dead, placement, now = outage.dead, volumes.read(settings), datetime.now(UTC)
    lost, warnings = list[Lost](), list[Text]()
    for volume in placement.on(dead.name):
        found = best_first(_backups(cluster, dead, volume), now)
        lost.append(Lost(volume, found[0].time if found else None, _application(settings, volume)))
        warnings += cautions(found[0].id, found, now) if found else []
    hosts = _hosts(cluster, outage, placement) if lost else []
    here, silent = {x.name: x for x in outage.here}, outage.silent(cluster.fleet)
    keeper = _only_keeper(settings, outage.here, silent)
    users = folder_users.read(settings)
    groups = sharing.groups(users, [each.volume.name for each in lost])
    cost = partial(shared_folders.drawbacks, users, dead.name)
    fates = list(
        replacement.assign(lost, placement, here, hosts, keeper, groups=groups, drawbacks=cost)
    )
    going = [each for each in fates if each.target]
    moved = replacement.read(settings, dead).moved(placement, dead.name)
    lines = [*(line for each in fates for line in _of_volume(settings, each)), *warnings]
    targets = {each.lost.volume.name: each.target for each in going}
    shared, disturbs = shared_folders.of_replacement(users, dead.name, targets)
    lines += shared
    for fate in going:
        if application := fate.lost.application:
            wants, level = demand.demand_of(application), demand.level_of(here[fate.target])
            lines += demand.cpu_warnings(wants, fate.target, level)
    if beside := ", ".join(x.lost.volume.name for x in going if x.target == keeper):
        lines.append(Text("replace-beside-backups", names=beside, machine=keeper))
    lines += _also_down(placement, [each for each in silent if each.id != dead.id])
    blocks_backups = surviving_repository(settings, dead) and is_on(repository_of(settings), dead)
    if not (going or moved or outage.repair or blocks_backups):
        key = "replace-no-place" if any(each.saved_at for each in lost) else "replace-nothing"
        lines.append(Text(key, machine=dead.name))
        return Change(paragraphs(lines), is_needed=False)
    lines += [Text("replace-finishes", volume=x.name, target=x.machine) for x in moved]
    lines += _of_pool(cluster, outage, targets)
    lines += [*_of_cluster(settings, outage), *_of_machine(settings, dead)]
    restores = [f"{x.lost.volume.name} {x.target} {x.lost.saved_at:%FT%T%z}" for x in going]
    pins = {"machine": dead.name, "repair": outage.repair, "restores": restores}
    return Change(
        paragraphs(lines),
        disturbs.pop(dead.name),
        pins={key: value for key, value in pins.items() if value},
        others=disturbs,
    )


def _only_keeper(settings: Settings, here: Sequence[Machine], silent: Sequence[Machine]) -> str:
    """The member that has all the repositories which are left, if there is one."""
    left = replacement.repositories_besides(settings, silent)
    return next((m.name for m in here if left and all(is_on(each, m) for each in left)), "")


def _application(settings: Settings, volume: volumes.Volume) -> Application | None:
    record = records.read(settings.home, volume.name)
    return record.present.application if record else None


def _backups(cluster: Cluster, dead: Machine, volume: volumes.Volume) -> Sequence[Dated]:
    """The agent has only the API's list, so the flow checks that its backup is no older."""
    if not (repository := surviving_repository(cluster.settings, dead)):
        return ()
    if not cluster.read_backups:
        if keepers(cluster.settings, [dead]):
            return VolumeBackups(cluster.settings, repository).backups(volume)
        return VolumeBackups.holding(cluster.settings, volume).backups(volume)
    if (listing := cluster.backups().listing).read_at is None:
        raise InvalidRequest(listing.error) if listing.error else refusal("backup-still-reading")
    return [each for each in listing.backups if each.volume == volume.id]


def _hosts(cluster: Cluster, outage: Outage, placement: volumes.Placement) -> list[fit.Host]:
    settings, own = cluster.settings, control_node(cluster.fleet)
    if outage.repair:  # Nomad cannot be asked
        free = {
            m.name: pools.Room(
                (((m.hardware and m.hardware.memory_bytes) or _UNKNOWN_MEMORY) >> 20)
                - sum(
                    replacement.memory_mb(_application(settings, x)) for x in placement.on(m.name)
                )
            )
            for m in outage.here
        }
    else:
        free = cluster.jobs(pools.rooms)

    def survey(machine: Machine) -> fit.Host:
        host = Runner(Shell(settings, machine)).survey()
        return host._replace(**free[host.name]._asdict(), is_control_node=host.name == own)

    with ThreadPoolExecutor() as pool:
        return list(pool.map(survey, (each for each in outage.here if each.name in free)))


def _of_volume(settings: Settings, fate: Fate) -> Iterator[Text]:
    volume, saved_at = fate.lost.volume, fate.lost.saved_at
    if fate.target and saved_at:
        words = {"volume": volume.name, "machine": volume.machine, "path": volume.path}
        yield Text("replace-goes", target=fate.target, time=shown_time(settings, saved_at), **words)
        yield from older_version.notes(settings, volume.name, saved_at)
    else:
        yield Text("replace-stays", volume=volume.name)
        yield from fate.obstacles


def _also_down(placement: volumes.Placement, others: Sequence[Machine]) -> Iterator[Text]:
    for other in others:
        if names := ", ".join(each.name for each in placement.on(other.name)):
            yield Text("replace-also-down", names=names, machine=other.name)


def _of_pool(cluster: Cluster, outage: Outage, targets: Mapping[str, str]) -> Iterator[Text]:
    """`targets` has each volume's new machine."""
    parts = pool_room.machines(cluster.settings)
    if outage.dead.name in parts:
        yield Text("pool-goes-without", machine=outage.dead.name)
    elif outage.repair and parts & {*targets.values()}:  # Nomad cannot be asked
        yield Text("pool-may-give-way")
    else:
        for machine in sorted(parts & {*targets.values()}):
            names = [name for name, target in targets.items() if target == machine]
            yield from pool_room.notes(cluster, names, machine)


def _of_cluster(settings: Settings, outage: Outage) -> Iterator[Text]:
    if rebuild := outage.rebuild:
        yield Text("replace-rebuilds", machine=outage.dead.name, server=rebuild.server)
        if found := [each for each in cluster_backups(settings) if each.name == rebuild.snapshot]:
            yield Text("replace-snapshot", time=shown_time(settings, found[0].time))
        else:
            yield Text("replace-no-snapshot")
        others = {x.name for x in volumes.read(settings).volumes if x.machine != outage.dead.name}
        if names := ", ".join(sorted(others - {*rebuild.stopped})):
            yield Text("replace-interrupts", names=names)
    elif rest := outage.rest:
        yield Text("replace-recovers", names=", ".join(each.name for each in rest.servers))
        if rest.given_up:
            yield servers.advice("cluster-stay-off", [each.name for each in rest.given_up])
    else:
        if servers.is_server(outage.dead):
            yield Text("replace-loses-vote", machine=outage.dead.name)
        yield Text("replace-others-run")


def _of_machine(settings: Settings, dead: Machine) -> Iterator[Text]:
    if keepers(settings, [dead]):
        left = surviving_repository(settings, dead)
        yield Text("replace-one-repository" if left else "replace-no-repository", machine=dead.name)
    for room in names_on(settings, dead):
        yield Text("room-disturbed", room=room, machine=dead.name, fate="retired")
    if seen := dead.health.last_seen:
        yield Text("replace-last-seen", machine=dead.name, time=shown_time(settings, seen))
    if dead.health.status == "off":
        yield Text("replace-is-off", machine=dead.name)
