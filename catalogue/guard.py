"""The one check that every change passes, in its preview and again under its lock. Pure.

It works out what a disturbance would cost. A loss that Muster could not repair is refused; any
other is named, and must be accepted.
"""

import re
from collections import defaultdict
from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from fnmatch import fnmatchcase
from pathlib import PurePosixPath
from urllib.parse import quote

from catalogue.disturbance import Disturbance
from catalogue.machines.previews.stored_data import StoredData
from catalogue.operation import refusal
from clients.cluster.workload import Snapshot
from fleet.base.messages import Text
from fleet.cluster.impact import Allocation
from fleet.cluster.jobs.model_names import is_split, pool_words
from fleet.cluster.jobs.names import AGENT_JOB
from fleet.cluster.servers import failure_tolerance
from fleet.cluster.status import ClusterStatus
from fleet.machines import data_disk
from standalone.base.remote_text import sanitize

Disturbances = Mapping[str, Disturbance]
"""By the name of the machine."""

KINDS = ("ssh", "network", "boot", "muster", "quorum", "only-server", "job", "run")
"""The kinds of loss that can be accepted as a whole, as `force` does."""
DATA = "data"
"""This kind is only accepted with its subject."""
UNATTENDED = ("muster", "only-server", "job")
"""What no reboot of such a machine can avoid. Automatic reboots accept it."""

# By the kind of loss: what a machine cannot do without, and what only some machines need.
_VITAL_PACKAGES = {
    "ssh": "openssh-server openssh-client sudo python3 python3-minimal",
    "network": "iproute2",
    "boot": "systemd systemd-sysv init udev dbus",
}
_LIKELY_PACKAGES = {
    "network": "ifupdown* network-manager netplan.io dhcpcd* isc-dhcp-client wpasupplicant "
    "systemd-resolved firmware-*",
    "boot": "linux-image-* grub-* grub2* shim-signed* systemd-boot* initramfs-tools* dracut* lvm2 "
    "mdadm cryptsetup*",
}
_VITAL_UNITS = {
    "ssh": "ssh sshd systemd-user-sessions",
    "network": "networking NetworkManager systemd-networkd ifup@* dhcpcd* wpa_supplicant*",
}
_LIKELY_UNITS = {
    "network": "systemd-resolved",
    "boot": "dbus systemd-udev* systemd-journald systemd-logind systemd-remount-fs lvm2-*",
}
_CONTROL_NODE = (
    "nginx nginx-common postgresql postgresql-[0-9]* postgresql@* *dnsmasq* python3-venv"
)
_OWN_UNITS = "muster muster-api muster-prefect muster-engine muster-worker muster-agent"
_OWN_HELPERS = (
    "muster-prepare muster-deploy muster-expert muster-backup* muster-certificate* "
    "muster-address muster-console muster-gateway muster-ntp muster-reload*"
)
_AGENTS = "consul nomad"
_DRIVERS = "docker docker.io containerd"
_RUN_OF_A_JOB = re.compile(r"/(periodic|dispatch)-[^/]*$")


@dataclass(frozen=True)
class Situation:
    """The fleet as the guard sees it. `cluster` is None if it has no leader or was not asked."""

    members: Collection[str] = ()
    control_node: str | None = None
    cluster: Snapshot | None = None
    logins: Mapping[str, str] = field(default_factory=dict)
    """The account that Muster uses, by machine."""
    runs: Sequence[str] = ()
    """Other work in progress, in words."""
    data: Mapping[str, Sequence[StoredData]] = field(default_factory=dict)
    approved: Collection[str] = ()
    """The servers that were approved for a reinstallation. They run until their next boot."""
    applications: Collection[str] = ()


@dataclass(frozen=True)
class Loss:
    kind: str
    text: Text
    is_refused: bool = False
    is_passing: bool = False
    """It follows from the moment, such as another server's outage; no schedule accepts it."""
    subjects: tuple[str, ...] = ()
    """The jobs, machines or data. What exists only once, such as the quorum, has none."""
    is_temporary: bool = False
    """What it takes away comes back by itself."""

    @property
    def consents(self) -> tuple[str, ...]:
        """The entries of `accept` for exactly this loss, such as `job:notes`. None has a comma."""
        return tuple(f"{self.kind}:{quote(each)}" for each in self.subjects) or (self.kind,)

    @property
    def needs_force(self) -> bool:
        """Whether it is more than an interruption, which `--yes` accepts."""
        is_interruption = self.kind in {"job", "run", "only-server"}
        return not (is_interruption or (self.kind == "muster" and self.is_temporary))


def losses(disturbances: Disturbances, situation: Situation) -> list[Loss]:
    """All that these disturbances would cost, refusals first."""
    found = list[Loss]()
    for name, each in disturbances.items():
        found += _of_data(name, each, situation.data.get(name, ()))
        found += _on_machine(name, each, situation)
    found += _of_cluster(
        {name: each for name, each in disturbances.items() if name in situation.members}, situation
    )
    own = disturbances.get(situation.control_node or "")
    if own and interrupts_muster(own) and situation.runs:
        runs = sanitize(", ".join(situation.runs), 300)
        found.append(Loss("run", Text("loss-runs", runs=runs), is_passing=True))
    return sorted(found, key=lambda loss: not loss.is_refused)


def enforce(found: Sequence[Loss], accepted: Collection[str] | None = None) -> None:
    """Raise InvalidRequest for a loss that is refused or, if `accepted` is given, not in it."""
    for loss in found:
        if loss.is_refused:
            raise refusal("loss-refused", loss=loss.text, kind=loss.kind)
        if accepted is not None and not covers(accepted, loss.consents):
            raise refusal("loss-not-accepted", loss=loss.text, kind=", ".join(loss.consents))


def covers(accepted: Collection[str], consents: Iterable[str]) -> bool:
    """Whether all these consents were given. One of `KINDS` stands for all its subjects."""
    kinds = {*accepted} & {*KINDS}
    return all(each in accepted or each.partition(":")[0] in kinds for each in consents)


def touches_data(disturbance: Disturbance) -> bool:
    """Whether it matters what the machine stores."""
    return disturbance.retires or disturbance.wipes or bool(disturbance.deletes)


def touches_cluster(disturbance: Disturbance) -> bool:
    """Whether it matters to the cluster, if it happens to a member."""
    names = (*disturbance.stops, *disturbance.restarts, *disturbance.removes)
    stops_jobs = disturbance.outage or disturbance.drains or disturbance.interrupts
    return bool(stops_jobs or _among(names, f"{_AGENTS} {_DRIVERS}"))


def interrupts_muster(disturbance: Disturbance) -> bool:
    """Whether it ends Muster's runs, if it happens to the control node."""
    names = (*disturbance.stops, *disturbance.restarts)
    return bool(disturbance.outage or _among(names, f"{_CONTROL_NODE} {_OWN_UNITS}"))


def _on_machine(name: str, change: Disturbance, situation: Situation) -> Iterator[Loss]:
    vital_packages, vital_units = dict(_VITAL_PACKAGES), dict(_VITAL_UNITS)
    likely_packages, likely_units = dict(_LIKELY_PACKAGES), dict(_LIKELY_UNITS)
    restarts = {"network": _VITAL_UNITS["network"]}
    accounts = {"ssh": f"root {situation.logins.get(name, '')}"}
    if name == situation.control_node:
        vital_packages["muster"] = _CONTROL_NODE
        vital_units["muster"] = restarts["muster"] = f"{_CONTROL_NODE} {_OWN_UNITS}"
        likely_packages["muster"], likely_units["muster"] = "restic gpg", _OWN_HELPERS
        accounts["muster"] = "musterd postgres"
        if change.outage:
            yield Loss(
                "muster",
                Text("loss-control-node", machine=name),
                is_temporary=change.outage == "reboot",
            )
    if name in situation.members:
        vital_packages["quorum"] = _AGENTS
        likely_packages["network"] += " dnsmasq*"  # it resolves the cluster's names
    for verb, names, table, is_vital in (
        ("removes", change.removes, vital_packages, True),
        ("removes", change.removes, likely_packages, False),
        ("stops", change.stops, vital_units, True),
        ("stops", change.stops, likely_units, False),
        ("restarts", change.restarts, restarts, False),
        ("removes", change.users, accounts, True),
    ):
        for kind, patterns in table.items():
            if hit := sanitize(", ".join(_among(names, patterns)), 200):
                text = Text("loss-part", verb=verb, names=hit, machine=name, kind=kind)
                yield Loss(
                    kind,
                    text,
                    is_refused=is_vital and not change.is_guess,
                    subjects=() if kind in {"muster", "quorum"} else (name,),
                    is_temporary=verb == "restarts",
                )
    if AGENT_JOB in (*change.jobs, *change.interrupts):
        yield Loss("muster", Text("loss-own-job", job=AGENT_JOB), is_temporary=True)
    if change.interrupts and not name:
        yield _of_jobs(change.interrupts, situation)


def _of_data(name: str, change: Disturbance, stored: Sequence[StoredData]) -> Iterator[Loss]:
    if change.prunes:
        yield Loss(DATA, Text("settings-delete-backups"), subjects=change.prunes)
    if change.mounts:
        mounts = sanitize(", ".join(change.mounts), 300)
        text = Text("loss-mounts", machine=name, mounts=mounts)
        subjects = tuple(f"{name}/mount{each}" for each in change.mounts)
        yield Loss(DATA, text, is_refused=not change.is_guess, subjects=subjects)
    for source in change.abandons:
        text = Text("loss-abandoned", machine=name, source=sanitize(source, 200))
        yield Loss(DATA, text, subjects=(f"{name}/unmounted/{source}",))
    for database in change.discards:
        text = Text("loss-discarded", database=database)
        yield Loss(DATA, text, subjects=(f"{name}/container/{database}",))
    for path, job in change.replaces:
        text = Text("loss-shared", machine=name, path=sanitize(path, 200), job=job)
        yield Loss(DATA, text, subjects=(f"{name}/shared/{job}{path}",))
    for each in stored:
        if fate := _fate(each, change):
            text = Text(
                f"loss-data-{each.kind}",
                machine=name,
                fate=fate,
                name=sanitize(each.name, 100),
                path=sanitize(each.path, 200),
                copy=each.copy or "none",
                left_out=each.left_out,
                is_partial=bool(each.left_out),
            )
            yield Loss(DATA, text, subjects=(f"{name}/{each.kind}/{each.name}".rstrip("/"),))


def _fate(data: StoredData, change: Disturbance) -> str:
    """What the change does to the data, as a selector of the messages; empty if nothing."""
    path = PurePosixPath(data.path)
    for folder in map(PurePosixPath, change.deletes if data.path else ()):
        # A repository is unusable without any one of its parts.
        if path.is_relative_to(folder) or (data.kind == "backups" and folder.is_relative_to(path)):
            return "deleted"
    if change.wipes and data_disk.holds(data.path):
        return "kept" if data.kind == "backups" else ""  # no record proves that they moved there
    if change.wipes:
        return "wiped"
    return "retired" if change.retires and not data.is_local else ""


def _of_cluster(disturbances: Disturbances, situation: Situation) -> Iterator[Loss]:
    touching = {name: each for name, each in disturbances.items() if touches_cluster(each)}
    if not touching:
        return
    if situation.cluster is None:
        yield Loss("quorum", Text("loss-unknown"), is_passing=True)
        return
    status, allocations = situation.cluster.status, situation.cluster.allocations

    def gone(patterns: str) -> set[str]:
        """Those that stay without these programs. They count together; the others take turns."""
        return {
            name
            for name, each in touching.items()
            if each.outage == "off" or _among((*each.stops, *each.removes), patterns)
        }

    away = [n for n, each in touching.items() if each.outage or _among(each.restarts, _AGENTS)]
    wiped = {each.name for each in status.servers} & {n for n, x in touching.items() if x.wipes}
    if _costs_quorum(gone(_AGENTS), status):
        yield Loss("quorum", Text("loss-quorum"))
    elif wiped and _costs_quorum({*wiped, *situation.approved}, status):
        others = ", ".join(sorted({*situation.approved} - wiped))
        yield Loss("quorum", Text("loss-quorum-approved", machines=others))
    elif any(_costs_quorum({name}, status) for name in away):
        has_spare = failure_tolerance(len(status.servers)) > 0
        text = Text("loss-only-server" if len(status.servers) == 1 else "loss-quorum")
        yield Loss("quorum" if has_spare else "only-server", text, False, has_spare)
    jobs = _interrupted(gone(f"nomad {_DRIVERS}"), allocations)
    eligible = {each.name for each in status.members if each.runs_jobs and not each.is_drained}
    for name, each in touching.items():
        if each.outage or each.drains or _among(each.restarts, _DRIVERS):
            is_drained = each.drains or (bool(each.outage) and name != situation.control_node)
            jobs |= _interrupted({name}, allocations, moves=is_drained and bool(eligible - {name}))
        jobs |= _interrupted({name}, allocations) & {*each.interrupts}
        jobs -= {*each.moves}
    yield from _of_interruptions(jobs, allocations, situation)


def _of_interruptions(
    jobs: set[str], running: Sequence[Allocation], situation: Situation
) -> Iterator[Loss]:
    """A pooled model is a loss of its own, which names the models that answer instead."""
    if pools := set(filter(is_split, jobs)):
        words = pool_words(pools, {each.job for each in running if each.is_healthy} - jobs)
        yield Loss("job", Text("loss-pool", **words), subjects=tuple(sorted(pools)))
    if jobs - pools:
        yield _of_jobs(jobs - pools, situation)


def _of_jobs(jobs: Collection[str], situation: Situation) -> Loss:
    key = "loss-applications" if {*jobs} <= {*situation.applications} else "loss-jobs"
    text = Text(key, jobs=sanitize(", ".join(sorted(jobs))), count=len(jobs))
    return Loss("job", text, subjects=tuple(sorted({_RUN_OF_A_JOB.sub("", job) for job in jobs})))


def _costs_quorum(down: set[str], status: ClusterStatus) -> bool:
    left = sum(server.is_in and server.name not in down for server in status.servers)
    takes_one = any(server.is_alive and server.name in down for server in status.servers)
    return takes_one and 2 * left <= len(status.servers)


def _interrupted(down: set[str], running: Sequence[Allocation], *, moves: bool = False) -> set[str]:
    """The jobs that lose a group's last instance. A drain `moves` a service's one at a time."""
    groups = defaultdict[tuple[str, str], list[Allocation]](list)
    for each in running:
        groups[each.job, each.group].append(each)
    return {
        job
        for (job, _), instances in groups.items()
        if any(each.machine in down for each in instances)
        and not any(each.is_healthy and each.machine not in down for each in instances)
        and not (
            moves and sum(each.is_healthy and each.kind == "service" for each in instances) > 1
        )
    }


def _among(names: Iterable[str], patterns: str) -> list[str]:
    """The packages, units or accounts that match a pattern, without architecture or unit type."""
    bare = {name.partition(":")[0] for name in names}
    bare = {
        n.removesuffix(".service").removesuffix(".socket").removesuffix(".target") for n in bare
    }
    return sorted(name for name in bare if any(fnmatchcase(name, p) for p in patterns.split()))
