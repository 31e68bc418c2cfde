"""Choose an application's machine, and say what deploying it there will do."""

import re
import socket
import sys
from collections import Counter
from collections.abc import Collection, Mapping
from concurrent.futures import ThreadPoolExecutor
from functools import partial
from typing import NamedTuple

from catalogue.applications.previews import first_application, shared_folders
from catalogue.home.previews.moving import own_ports
from catalogue.models.previews import pool_room
from catalogue.operation import Cluster, refusal
from clients.cluster.nomad_jobs import Jobs
from clients.cluster.pools import Room, rooms
from clients.cluster.workload import control_node
from clients.ssh.compose import Runner
from clients.ssh.shell import Shell
from fleet.applications import demand, fit, records, runners, sharing
from fleet.applications.compose import checks, left_out
from fleet.applications.compose.addresses import host as host_of
from fleet.applications.compose.application import Application
from fleet.applications.compose.needs import Need, needs
from fleet.applications.compose.release import bridges
from fleet.applications.demand import Demand, Offer
from fleet.applications.job import RUNNER_MB
from fleet.applications.summary import KnownFolder, Summary, summary_of, web_of
from fleet.backups import folder_users, losses, volume_status
from fleet.backups.repository import is_configured, is_on, is_this_computer, repository_of
from fleet.base.messages import Detail, Text, Worded
from fleet.cluster import servers, standby, volumes
from fleet.cluster.jobs import names as job_names
from fleet.cluster.jobs.deployments import NO_SET_UP, JobState, Plan, SetUp, is_musters
from fleet.home.own_names import mdns_choices
from fleet.home.settings import Settings
from fleet.machines.data_disk import holds, volume_folder
from fleet.machines.records import Machine
from standalone.base.errors import BackupFailed, MusterError

# nginx's default table holds no longer names.
_RESERVED = re.compile(r"muster(-.*)?|experts|consul|nomad(-client)?|.{41,}")
_AT_ONCE = 8
# The role compose provides it.
_PROVIDED = (Need("path", "/etc/timezone"), Need("system", "/etc/timezone"))


class Place(NamedTuple):
    """The best machine, unless there are `obstacles`."""

    machine: Machine
    obstacles: list[Text]
    is_prepared: bool = False
    unmet: tuple[Need, ...] = ()
    drawbacks: tuple[Text, ...] = ()
    displaces_pool: bool = False
    offer: Offer | None = None
    wants: Demand | None = None

    @property
    def shortfalls(self) -> list[Text]:
        return list(demand.warnings(self.wants, self.offer)) if self.wants and self.offer else []

    @property
    def lacking_data(self) -> int:
        return sum(each.kind == "data" for each in self.unmet)


class _Load(NamedTuple):
    """The memory on each machine that accepts jobs.

    `beyond` has the bytes that each application uses there beyond its reservation.
    """

    free: dict[str, Room]
    jobs: list[JobState]
    beyond: Mapping[str, Counter[str]] = {}


def volume_of(cluster: Cluster, name: str) -> volumes.Volume | None:
    return next(
        (each for each in volumes.read(cluster.settings).volumes if each.name == name), None
    )


def choose(cluster: Cluster, application: Application, set_up: SetUp = NO_SET_UP) -> Place:
    """The machine with its data, else the owner's choice, else the best. Raises InvalidRequest."""
    name, volume = application.name, volume_of(cluster, application.name)
    if set_up.create_cluster:
        machines = [each.machine for each in servers.choose(servers.candidates(cluster.fleet))]
        load = _Load({each.name: Room(_memory_mb(each)) for each in machines}, [])
    else:
        machines, load = cluster.require_members(), _load(cluster, name)
    is_deployed = any(each.name == name and each.is_application for each in load.jobs)
    is_known = records.read(cluster.settings.home, name) or (volume and is_deployed)
    if not is_known and (volume or _is_taken(cluster, name, load.jobs)):
        raise refusal("application-name-taken", job=name)
    if volume and application.machine not in {"", volume.machine}:
        words = {"machine": volume.machine, "wanted": application.machine}
        raise refusal("application-is-elsewhere", job=name, **words)
    if wanted := volume.machine if volume else application.machine or _begun_on(cluster, name):
        machines = [cluster.machine(wanted, member=not set_up.create_cluster)]
    place = _best(cluster, application, machines, load, is_new=not volume)
    if not place.obstacles:
        users = folder_users.read(cluster.settings)
        shared_folders.require_one_backup(users, application, place.machine.name)
    return place


def _begun_on(cluster: Cluster, name: str) -> str:
    """The member on which an interrupted first deployment has begun to make the volume."""
    placement, members = volumes.read(cluster.settings), servers.members(cluster.fleet)
    return next((each.name for each in members if name in placement.unfinished(each.name)), "")


def restarts_nomad(cluster: Cluster, name: str, machine: Machine) -> bool:
    """Whether giving an application its volume there may need a restart of Nomad."""
    if volume_of(cluster, name):
        return False
    has_failed = volumes.read(cluster.settings).unfinished(machine.name)
    return bool(has_failed) or not runners.takes_volumes_live(cluster.settings, machine)


def require_fit(
    cluster: Cluster,
    volume: str,
    machine: Machine,
    *,
    is_move: bool = False,
    along: Collection[str] = (),
) -> None:
    """Raise InvalidRequest if this is an application's volume, and it cannot run on `machine`.

    The applications `along` come with it, and bring their shared folders.
    """
    settings = cluster.settings
    if not (record := records.read(settings.home, volume)):
        return
    application, load = record.present.application, _load(cluster, volume)
    others = filter(None, (records.read(settings.home, name) for name in along))
    if room := load.free.get(machine.name):
        taken = sum(x.present.application.memory_mb + RUNNER_MB for x in others)
        load.free[machine.name] = room._replace(free_mb=room.free_mb - taken)
    brought = sharing.route(folder_users.read(settings), volume, machine.name, along).brought
    # No device holds up a restore: only after it can the owner deploy a changed file.
    wanted = needs(application, application, brought) if is_move else []
    require_no_obstacles(_best(cluster, application, [machine], load, is_new=False, wanted=wanted))


def notes_on_arrival(cluster: Cluster, name: str, machine: Machine, size: int | None) -> list[Text]:
    """For the preview of a move or a restore: what the machine offers an application, and lacks.

    Without the `size` of a backup, the volume's last known one counts. Raises InvalidRequest if the
    application cannot run there, as the flow would.
    """
    settings = cluster.settings
    if not (record := records.read(settings.home, name)):
        return []
    if size is None and (volume := volume_of(cluster, name)):
        last = volume_status.read(settings).get(volume.id, volume_status.Latest())
        size = max(last.size or 0, checks.read(settings.home).get(name, checks.Checks()).size or 0)
    try:
        application, load = record.present.application, _load(cluster, name)
        place = _best(cluster, application, [machine], load, is_new=False, wanted=[])
    except MusterError:  # the flow's plan reports it
        return []
    if all(each.key != "application-failed" for each in place.obstacles):  # that one may pass
        require_no_obstacles(place)
    if not (place.offer and place.wants):
        return []
    wants = place.wants._replace(size_bytes=size or 0)
    return [place.offer.text, *demand.warnings(wants, place.offer)]


def require_no_obstacles(place: Place) -> None:
    if place.obstacles:
        reasons = Worded(lambda code: " ".join(each.to(code) for each in place.obstacles))
        raise refusal("application-obstacles", reasons=reasons)


def require_apart(cluster: Cluster, plan: Plan) -> None:
    """Keep plain jobs off applications' volumes: root runs the Compose file in them."""
    if used := {plan.job, *plan.volumes} & set(job_names.applications(cluster.settings.home)):
        raise refusal("application-owns-name", job=min(used))


def plan(
    cluster: Cluster,
    application: Application,
    place: Place,
    language: str = "en",
    set_up: SetUp = NO_SET_UP,
) -> Plan:
    name, machine = application.name, place.machine
    url = web.text(is_closed=bool(application.closed)) if (web := web_of(application)) else ""
    volume = volume_of(cluster, name)
    has_backups = is_configured(cluster.settings) or set_up.backup_on
    path = volume.path if volume else volume_folder(machine, name)
    steps = {
        "run": True,
        "prepare": not place.is_prepared,
        "make-volume": not volume,
        "restart-nomad": restarts_nomad(cluster, name, machine),
        "keep-volume": volume,
        "back-up": volume and has_backups,
        "answer": url,
        "be-public": url and cluster.settings.domain,
        "have-name": not url,
    }
    record = {"host": host_of(name, cluster.settings.domain), "address": machine.address or ""}
    say = partial(Text, job=name, machine=machine.name, path=path, url=url, **record)
    keys = [key for key, applies in steps.items() if applies and not place.obstacles]
    lines = tuple(say(f"application-will-{key}").to(language) for key in keys)
    lines = (*(each.to(language) for each in first_application.lines(cluster, set_up)), *lines)
    if not place.obstacles:
        shared = shared_folders.of_deployment(
            folder_users.read(cluster.settings), application, machine.name
        )
        skipped = left_out.lines("unsaved", name, left_out.of(application.config))
        offered = [place.offer.text] if place.offer else []
        lines += tuple(each.to(language) for each in (*offered, *shared, *skipped))
    lost = losses.dead(cluster.settings, cluster.fleet)
    living = (each for each in losses.repositories(cluster.settings) if each.name not in lost)
    held = [is_on(each, machine) for each in living]
    held += [each == machine.name for each in (set_up.backup_on, set_up.copy_on) if each]
    if set_up.backup_on and not set_up.copy_on:  # the local repository gets the copy
        held.append(is_this_computer(machine))
    warnings = {
        "application-no-backups": not has_backups,
        "application-backups-lost": lost and not held,
        "application-backups-beside": held and all(held) and not place.obstacles,
    }
    notes = [*(each.text(machine.name) for each in place.unmet), *place.drawbacks]
    notes += place.shortfalls
    notes += [say(key) for key, applies in warnings.items() if applies]
    return Plan(
        job=name,
        index=int(bool(volume)),
        changes=lines,
        diff=lines,
        set_up=set_up,
        warnings=tuple(each.to(language) for each in notes),
        obstacles=tuple(each.to(language) for each in place.obstacles),
    )


def summary(settings: Settings, application: Application) -> Summary:
    """The summary, with whose data it mounts: on its machine, or on any until it has one."""
    known, machine = list[KnownFolder](), application.machine
    for each in volumes.read(settings).volumes:
        machine = each.machine if each.name == application.name else machine
        for holder, path in {**each.former, each.machine: each.path}.items():
            folder = partial(KnownFolder, volume=each.name, machine=holder)
            known.append(folder(path=path, kind="volume" if holder == each.machine else "copy"))
            known.append(folder(path=path + fit.SET_ASIDE, kind="copy"))
    known = [each for each in known if machine in {"", each.machine}]
    known += [KnownFolder(path=each, kind="backups") for each in _backup_folders(settings)]
    return summary_of(application, known)


def _backup_folders(settings: Settings) -> list[str]:
    """The repositories on Muster's own computer."""
    try:
        first = repository_of(settings)
    except BackupFailed:
        return []
    return [str(each.folder) for each in (first, first.second) if each and each.folder]


def _load(cluster: Cluster, name: str) -> _Load:
    def read(jobs: Jobs) -> _Load:
        listed = jobs.listing()
        is_measured = any(each.is_application and each.allocations for each in listed)
        return _Load(
            rooms(jobs, besides=[name]), listed, jobs.memory_beyond() if is_measured else {}
        )

    return cluster.jobs(read)


def _demand(application: Application, load: _Load) -> Demand:
    beyond = max(load.beyond.get(application.name, Counter()).values(), default=0) >> 20
    return demand.demand_of(application, beyond and application.memory_mb + beyond)


def _unreserved_mb(settings: Settings, load: _Load, besides: str) -> Counter[str]:
    """What the other applications on each machine use or are known to need, beyond reservations."""
    found = Counter[str]()
    for job in (each for each in load.jobs if each.is_application and each.name != besides):
        record = records.read(settings.home, job.name)
        for machine in {each.machine for each in job.allocations}:
            more = load.beyond.get(job.name, Counter())[machine] >> 20
            if record:
                application = record.present.application
                more = max(more, demand.demand_of(application).memory_mb - application.memory_mb)
            found[machine] += more
    return found


def _memory_mb(machine: Machine) -> int:
    """Unknown memory is no obstacle yet: the flow asks Nomad once there is a cluster."""
    return ((machine.hardware and machine.hardware.memory_bytes) or sys.maxsize) >> 20


def _is_taken(cluster: Cluster, name: str, jobs: list[JobState]) -> bool:
    """It gets a certificate for NAME.local, which must not be that of Muster or of a machine."""
    hosts = (
        *mdns_choices(cluster.settings),
        socket.gethostname(),
        *(m.name for m in cluster.fleet),
    )
    taken = {each.lower().partition(".")[0] for each in hosts}
    taken |= {each.name for each in jobs}
    return name in taken or is_musters(name) or bool(_RESERVED.fullmatch(name))


def _best(
    cluster: Cluster,
    application: Application,
    machines: list[Machine],
    load: _Load,
    *,
    is_new: bool,
    wanted: list[Need] | None = None,
) -> Place:
    """Of the machines that fit, the one with the lowest `cost`, and then the best offer.

    The machines are asked in batches, likely ones first, until one has no cost.
    """
    name, own = application.name, control_node(cluster.fleet)
    spare = standby.chosen(cluster.settings, cluster.fleet)
    placement, free, jobs = volumes.read(cluster.settings), load.free, load.jobs
    record = records.read(cluster.settings.home, name)
    replaced = bridges(record.present.application) if record else {}
    if wanted is None:
        wanted = needs(application, record.present.application if record else None)
    backups = tuple(filter(holds, _backup_folders(cluster.settings)))
    wants, unreserved = _demand(application, load), _unreserved_mb(cluster.settings, load, name)

    def offer_of(machine: Machine, host: fit.Host | None = None) -> Offer:
        room, volume = free.get(machine.name, Room(0)), volume_of(cluster, name)
        is_there = volume and volume.machine == machine.name
        on_disk = holds(volume.path) if volume and is_there else bool(machine.data_disk)
        memory_mb = room.free_mb - unreserved[machine.name] - RUNNER_MB
        memory_mb += room.pooled_mb if room.displaces_pool(application.memory_mb + RUNNER_MB) else 0
        space = (host.free_data_bytes if on_disk else host.free_bytes) if host else None
        return Offer(machine.name, memory_mb, demand.level_of(machine), space, on_disk)

    def judge(machine: Machine) -> Place:
        if machine.name not in free:
            return Place(machine, [Text("application-no-jobs", machine=machine.name)])
        runner = Runner(Shell(cluster.settings, machine, is_preview=True))
        try:
            is_begun = name in placement.unfinished(machine.name)
            host = runner.survey(volume_folder(machine, name) if is_new and not is_begun else "")
            lacking = runner.unmet(wanted)
        except MusterError as error:
            failed = Text("application-failed", machine=machine.name, reason=Detail(error))
            return Place(machine, [failed])
        unmet = tuple(each for each in lacking if each not in _PROVIDED)
        others = (x.path for x in placement.on(host.name) if x.name in placement.applications)
        host = host._replace(
            is_prepared=host.is_prepared and len(unmet) == len(lacking),
            free_mb=free[host.name].free_mb,
            pooled_mb=free[host.name].pooled_mb,
            listeners=_listeners(cluster, host, jobs, name, is_standby=machine == spare),
            is_control_node=host.name == own or machine == spare,
            is_standby=machine == spare,
            folders=(volume_folder(machine, name), *others),
            backups=backups if host.name == own else (),
            routes=tuple(each for each in host.routes if each.device not in replaced),
        )
        lacks = (each.text(host.name) for each in unmet if each.is_required)
        obstacles = [*fit.obstacles(application, host), *lacks]
        drawbacks = tuple(fit.lost_redirects(application, host))
        if displaces := free[host.name].displaces_pool(application.memory_mb + RUNNER_MB):
            drawbacks += (pool_room.gives_way(jobs, [name], host.name),)
        offer = offer_of(machine, host)
        return Place(
            machine, obstacles, host.is_prepared, unmet, drawbacks, displaces, offer, wants
        )

    def cost(offer: Offer) -> tuple[int, ...]:
        place, (cpu, disk, memory) = fitting[offer], demand.shortfalls(wants, offer)
        others = offer.machine == own, len(place.drawbacks)
        return place.lacking_data, cpu, disk, place.displaces_pool, memory, *others

    named = {each.name: each for each in machines}
    likely = [each.machine for each in demand.best_first(wants, [*map(offer_of, machines)])]
    ranked = [named[x] for x in sorted(likely, key=lambda x: (x == own, x not in free))]
    judged, fitting = list[Place](), dict[Offer, Place]()
    with ThreadPoolExecutor(_AT_ONCE) as pool:
        while len(judged) < len(ranked) and all(any(cost(each)) for each in fitting):
            judged += pool.map(judge, ranked[len(judged) :][:_AT_ONCE])
            fitting = {x.offer: x for x in judged if x.offer and not x.obstacles}
    if fitting:
        return fitting[min(demand.best_first(wants, [*fitting]), key=cost)]
    return Place(ranked[0], [text for place in judged[:3] for text in place.obstacles[:5]])


def _listeners(
    cluster: Cluster, host: fit.Host, jobs: list[JobState], name: str, *, is_standby: bool
) -> tuple[fit.Listener, ...]:
    """Add the ports that Nomad has given to other jobs, and leave out the application's own.

    A standby's ports are free now, but it needs them for a takeover.
    """
    here = [(job.name, x) for job in jobs for x in job.allocations if x.machine == host.name]
    given = [
        fit.Listener(protocol, "", int(address.rpartition(":")[2]), job)
        for job, allocation in here
        for address in allocation.addresses.values()
        for protocol in ("tcp", "udp")
    ]
    own = {each.port for each in given if each.owner == name}
    if own and (record := records.read(cluster.settings.home, name)):
        own |= {each.published for each in record.present.application.ports}
    reserved = own_ports(cluster.settings) if is_standby else ()
    given += [fit.Listener("tcp", "", port, "Muster") for port in reserved]
    return tuple(each for each in (*host.listeners, *given) if each.port not in own)
