"""Choose an application's machine, and say what deploying it there will do."""

import re
import socket
from concurrent.futures import ThreadPoolExecutor
from functools import partial
from typing import NamedTuple

from catalogue.operation import Cluster, refusal
from clients.cluster.nomad_jobs import Jobs
from clients.cluster.workload import control_node
from clients.ssh.compose import Runner
from clients.ssh.shell import Shell
from fleet.backup.losses import repositories
from fleet.backup.repository import is_configured, is_on, repository_of
from fleet.cluster import job_names, volumes
from fleet.cluster.deployments import JobState, Plan, is_musters
from fleet.compose import fit, records
from fleet.compose.addresses import host as host_of
from fleet.compose.application import Application
from fleet.compose.needs import Need, needs
from fleet.compose.release import bridges
from fleet.compose.summary import KnownFolder, Summary, summary_of, web_of
from fleet.data_disk import holds, volume_folder
from fleet.errors import BackupFailed, InvalidRequest, MusterError
from fleet.messages import Detail, Text
from fleet.models import Machine
from fleet.own_names import mdns_choices
from fleet.settings import Settings

# nginx's default table holds no longer names.
_RESERVED = re.compile(r"muster(-.*)?|experts|consul|nomad(-client)?|.{41,}")
_AT_ONCE = 8


class Place(NamedTuple):
    """The best machine, unless there are `obstacles`."""

    machine: Machine
    obstacles: list[Text]
    is_prepared: bool = False
    unmet: tuple[Need, ...] = ()

    @property
    def lacking_data(self) -> int:
        return sum(each.kind == "data" for each in self.unmet)


def volume_of(cluster: Cluster, name: str) -> volumes.Volume | None:
    return next(
        (each for each in volumes.read(cluster.settings).volumes if each.name == name), None
    )


def choose(cluster: Cluster, application: Application) -> Place:
    """The machine with its data, else the owner's choice, else the best. Raises InvalidRequest."""
    name, machines = application.name, cluster.require_members()
    volume = volume_of(cluster, name)
    is_known = records.read(cluster.settings.home, name) or (volume and _is_deployed(cluster, name))
    if not is_known and (volume or _is_taken(cluster, name)):
        raise refusal("application-name-taken", job=name)
    if volume and application.machine not in {"", volume.machine}:
        words = {"machine": volume.machine, "wanted": application.machine}
        raise refusal("application-is-elsewhere", job=name, **words)
    if wanted := volume.machine if volume else application.machine:
        machines = [cluster.machine(wanted, member=True)]
    return _best(cluster, application, machines, is_new=not volume)


def require_fit(cluster: Cluster, volume: str, machine: Machine, *, is_move: bool = False) -> None:
    """Raise InvalidRequest if this is an application's volume, and it cannot run on `machine`."""
    if record := records.read(cluster.settings.home, volume):
        # No device holds up a restore: only after it can the owner deploy a changed file.
        place = _best(cluster, record.present.application, [machine], is_new=False, probes=is_move)
        require_no_obstacles(place)


def require_no_obstacles(place: Place) -> None:
    if place.obstacles:
        raise InvalidRequest(" ".join(each.to("en") for each in place.obstacles))


def require_apart(cluster: Cluster, plan: Plan) -> None:
    """Keep plain jobs off applications' volumes: root runs the Compose file in them."""
    if used := {plan.job, *plan.volumes} & set(job_names.applications(cluster.settings.home)):
        raise refusal("application-owns-name", job=min(used))


def plan(cluster: Cluster, application: Application, place: Place, language: str = "en") -> Plan:
    name, machine = application.name, place.machine
    url = web.text if (web := web_of(application)) else ""
    volume, has_backups = volume_of(cluster, name), is_configured(cluster.settings)
    path = volume.path if volume else volume_folder(machine, name)
    steps = {
        "run": True,
        "prepare": not place.is_prepared,
        "make-volume": not volume,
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
    held = [is_on(each, machine) for each in repositories(cluster.settings)]
    warnings = {
        "application-no-backups": not has_backups,
        "application-backups-beside": held and all(held) and not place.obstacles,
    }
    empty = (x.text(machine.name).to(language) for x in place.unmet)
    return Plan(
        job=name,
        index=int(bool(volume)),
        changes=lines,
        diff=lines,
        warnings=(*empty, *(say(key).to(language) for key, applies in warnings.items() if applies)),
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


def _is_deployed(cluster: Cluster, name: str) -> bool:
    return any(each.name == name and each.is_application for each in cluster.jobs(Jobs.listing))


def _is_taken(cluster: Cluster, name: str) -> bool:
    """It gets a certificate for NAME.local, which must not be that of Muster or of a machine."""
    hosts = (
        *mdns_choices(cluster.settings),
        socket.gethostname(),
        *(m.name for m in cluster.fleet),
    )
    taken = {each.lower().partition(".")[0] for each in hosts}
    taken |= {each.name for each in cluster.jobs(Jobs.listing)}
    return name in taken or is_musters(name) or bool(_RESERVED.fullmatch(name))


def _best(
    cluster: Cluster,
    application: Application,
    machines: list[Machine],
    *,
    is_new: bool,
    probes: bool = True,
) -> Place:
    """The machine with the most free memory that fits; the control node comes last."""
    name, own = application.name, control_node(cluster.fleet)
    placement = volumes.read(cluster.settings)
    capacity, used, jobs = cluster.jobs(
        lambda jobs: (jobs.capacity(), jobs.memory(besides=[name]), jobs.listing())
    )
    free = {each.machine: (each.memory_bytes - used[each.machine]) >> 20 for each in capacity}

    record = records.read(cluster.settings.home, name)
    replaced = bridges(record.present.application) if record else {}
    wanted = needs(application, record.present.application if record else None) * probes
    backups = tuple(filter(holds, _backup_folders(cluster.settings)))

    def judge(machine: Machine) -> Place:
        if machine.name not in free:
            return Place(machine, [Text("application-no-jobs", machine=machine.name)])
        runner = Runner(Shell(cluster.settings, machine, is_preview=True))
        try:
            host = runner.survey(volume_folder(machine, name) * is_new)
            unmet = tuple(runner.unmet(wanted))
        except MusterError as error:
            failed = Text("application-failed", machine=machine.name, reason=Detail(error))
            return Place(machine, [failed])
        others = (x.path for x in placement.on(host.name) if x.name in placement.applications)
        host = host._replace(
            free_mb=free[host.name],
            listeners=_listeners(cluster, host, jobs, name),
            is_control_node=host.name == own,
            folders=(volume_folder(machine, name), *others),
            backups=backups if host.name == own else (),
            routes=tuple(each for each in host.routes if each.device not in replaced),
        )
        lacks = (each.text(host.name) for each in unmet if each.is_required)
        return Place(machine, [*fit.obstacles(application, host), *lacks], host.is_prepared, unmet)

    ranked = sorted(machines, key=lambda m: (m.name == own, -free.get(m.name, -1), m.name))
    unfit = list[Place]()
    with ThreadPoolExecutor(_AT_ONCE) as pool:
        for place in pool.map(judge, ranked):
            if not (place.obstacles or place.lacking_data):
                pool.shutdown(cancel_futures=True)
                return place
            unfit.append(place)
    if fitting := [each for each in unfit if not each.obstacles]:
        return min(fitting, key=lambda each: each.lacking_data)
    return Place(ranked[0], [text for place in unfit[:3] for text in place.obstacles[:5]])


def _listeners(
    cluster: Cluster, host: fit.Host, jobs: list[JobState], name: str
) -> tuple[fit.Listener, ...]:
    """Add the ports that Nomad has given to other jobs, and leave out the application's own."""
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
    return tuple(each for each in (*host.listeners, *given) if each.port not in own)
