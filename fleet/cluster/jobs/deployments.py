"""Nomad jobs, plans and deployments, as values and in words. Pure."""

import re
from collections.abc import Mapping
from datetime import datetime
from functools import partial
from typing import Literal

from pydantic import Field

from fleet.base.frozen import Frozen
from fleet.base.messages import localized, translate
from fleet.cluster.jobs.application_facts import ApplicationFacts
from fleet.cluster.jobs.details import Usage
from fleet.cluster.jobs.placement_failures import Cause
from standalone.base.errors import InvalidRequest

Health = Literal[
    "running",
    "degraded",
    "failed",
    "pending",
    "complete",
    "scheduled",
    "parameterized",
    "dead",
    # Only for applications:
    "starting",
    "paused",
    "unknown",
    "setting_up",
    "restoring",
    "moving",
    "removing",
    "removed",
    "machine_off",
    "machine_drained",
    "machine_busy",
]
WAITS_FOR_MACHINE = ("machine_off", "machine_drained", "machine_busy")
EXPLAINED = ("setting_up", "restoring", "moving", "removing", "removed", *WAITS_FOR_MACHINE)
"""The states that say why an application does not run. Nomad's reasons would mislead."""
APPLICATION_META = "muster_application"
"""The key in the meta of a job that runs a Compose file. Its value is the URL, if any."""
CLOSED_META = "muster_closed"
"""That job also has this key while its application is closed."""
HEALTH_PORT, CONTAINERS_CHECK = "muster_health", "containers"
_SHOWN_PORTS = 4
# The names of the jobs that the templates in `nomad/` make.
_MUSTERS_JOBS = re.compile(
    r"pipecatapp|prefect-worker|ingress|distributed-llama|primacpp|(expert|llamacpp-rpc)(-.+)?"
)


def is_musters(job: str) -> bool:
    """Whether a job is one of Muster's own."""
    return bool(_MUSTERS_JOBS.fullmatch(job))


class SetUp(Frozen):
    """What is made before a first application: the cluster, and backups on these machines."""

    create_cluster: bool = False
    backup_on: str = ""
    copy_on: str = ""

    @property
    def arguments(self) -> dict[str, bool | str]:
        """As the deployment's tool and flow take it."""
        return self.model_dump(exclude_defaults=True)


NO_SET_UP = SetUp()


class Plan(Frozen):
    """The planned changes to a job. `index` identifies the job state the plan is based on.

    `obstacles` describe the `causes` that keep the job from being placed. `ends` has the job's name
    if all its instances stop and none follows. `updates` counts instances by what happens to them.
    An application no longer mounts the data in `unmounted`, and keeps its version of `conflicts`.
    It loses the databases in `discards`. The owner must say whether to back up `too_large` folders.
    """

    job: str = ""
    ends: tuple[str, ...] = ()
    index: int
    changes: tuple[str, ...] = ()
    warnings: tuple[str, ...] = ()
    obstacles: tuple[str, ...] = ()
    causes: tuple[Cause, ...] = ()
    unmounted: tuple[str, ...] = ()
    conflicts: tuple[str, ...] = ()
    discards: tuple[str, ...] = ()
    too_large: tuple[str, ...] = ()
    set_up: SetUp = Field(default=NO_SET_UP, exclude=True)
    diff: tuple[str, ...] = Field(default=(), exclude=True)
    updates: Mapping[str, int] = Field(default={}, exclude=True)
    volumes: tuple[str, ...] = Field(default=(), exclude=True)
    translations: Mapping[str, Plan] = Field(default={}, exclude=True)

    @property
    def sentences(self) -> list[str]:
        warnings = (f"Warning: {each}" for each in self.warnings)
        return [*(self.changes or ("Nothing changes.",)), *warnings, *self.obstacles]


class Deployment(Frozen):
    """The status of a Nomad deployment. `is_over` is true after success or failure, or while a
    canary awaits promotion. Nomad fails it after `progress_seconds` without progress.
    """

    id: str
    version: int
    status: str
    note: str
    healthy: int
    wanted: int
    waits_for_person: bool = False
    progress_seconds: float = Field(default=0, exclude=True)

    @property
    def is_over(self) -> bool:
        return self.waits_for_person or self.status in {"successful", "failed", "cancelled"}

    @property
    def is_active(self) -> bool:
        return self.status != "successful" and not self.has_failed

    @property
    def has_failed(self) -> bool:
        return self.status in {"failed", "cancelled"}

    @property
    def sentence(self) -> str:
        state = f"{self.healthy} of {self.wanted} healthy"
        told = f"Version {self.version}: {state}. {self.note.rstrip('.')}."
        return f"{told} nomad deployment promote {self.id}" if self.waits_for_person else told


class Allocation(Frozen):
    """One instance of a job's task group. `addresses` maps port labels to `host:port`."""

    id: str
    machine: str
    group: str
    status: str
    tasks: tuple[str, ...] = ()
    addresses: Mapping[str, str] = {}

    @property
    def place(self) -> str:
        """The machine with its addresses, such as `lab-1 (http 10.0.0.5:8080)`."""
        ports = [f"{label} {address}" for label, address in self.addresses.items()]
        if len(ports) > _SHOWN_PORTS + 1:
            ports[_SHOWN_PORTS:] = [f"+{len(ports) - _SHOWN_PORTS}"]
        return f"{self.machine} ({', '.join(ports)})" if ports else self.machine


class TaskLog(Frozen):
    """Output of one task, or the `error` that kept it from being read."""

    allocation: str
    machine: str
    task: str
    stream: Literal["stdout", "stderr"]
    text: str = ""
    error: str | None = None

    @property
    def source(self) -> str:
        return f"{self.machine} {self.task} {self.allocation[:8]}"


class Capacity(Frozen):
    """A machine's allocatable resources, and how much of them jobs have reserved."""

    machine: str
    cpu_mhz: int
    cpu_used_mhz: int
    memory_bytes: int
    memory_used_bytes: int


class LastRun(Frozen):
    """How the newest finished run of a periodic or parameterized job ended."""

    at: datetime
    has_failed: bool


class JobState(Frozen):
    """A Nomad job with its numbers of running, queued and wanted allocations.

    `status` is Nomad's own, which is "running" also while every task fails; `health` tells what the
    allocations do. Outside of the default namespace, `name` is `ID@NAMESPACE`.
    """

    name: str
    status: str
    running: int
    waiting: int
    allocations: tuple[Allocation, ...] = ()
    type: str = "service"
    health: Health = "running"
    wanted: int = 0
    failed_on: tuple[str, ...] = ()
    last_run: LastRun | None = None
    is_parameterized: bool = False
    is_stopped: bool = False
    groups: Mapping[str, int] = {}
    """The count of each task group."""
    is_application: bool = False
    url: str = ""
    has_volume: bool = Field(default=False, exclude=True)
    runs_closed: bool = Field(default=False, exclude=True)
    """The home records an application's opening before its job restarts."""
    application: ApplicationFacts | None = None
    """Added by fleet/health/application_overview.py."""

    @property
    def sentence(self) -> str:
        return self.describe("en")

    @property
    def is_failing(self) -> bool:
        return self.health in {"failed", "degraded"}

    @property
    def is_down(self) -> bool:
        """Whether the job should run all the time, but has no live allocation."""
        is_wanted = not self.is_stopped and any(self.groups.values())
        return self.type in {"service", "system"} and is_wanted and not self.allocations

    @property
    def machine_to_wake(self) -> str:
        """Empty unless switching a machine on is the way to make the application run."""
        facts = self.application if self.health == "machine_off" else None
        return facts.machine if facts and not facts.must_stay_off else ""

    @property
    def machine_to_undrain(self) -> str:
        """Empty unless ending a drain is the way to make the application run."""
        is_drained = self.health == "machine_drained"
        return self.application.machine if is_drained and self.application else ""

    @property
    def has_runs(self) -> bool:
        """Whether the job only starts other jobs: by its schedule, or when it is dispatched."""
        return self.status == "scheduled" or self.is_parameterized

    @property
    def places(self) -> list[str]:
        """The machine and addresses of each running allocation."""
        return sorted(each.place for each in self.allocations if each.status == "running")

    def instances(self, group: str) -> int:
        """How many instances of a task group run."""
        return sum((each.group, each.status) == (group, "running") for each in self.allocations)

    def group_to_scale(self, count: int, group: str | None) -> str:
        """The named task group, or the only one. Raises InvalidRequest if it cannot be scaled."""
        names = list(self.groups)
        problems = {
            "job-is-stopped": self.is_stopped,
            "application-runs-once": self.is_application and count > 1,
            "job-not-scalable": self.has_runs or self.type == "sysbatch",
            "job-runs-everywhere": self.type == "system" and count > 1,
            "job-which-group": group not in names and (group or len(names) > 1),
        }
        if key := next((key for key, found in problems.items() if found), None):
            raise localized(InvalidRequest, key, job=self.name, groups=", ".join(names))
        return group or names[0]

    def describe(self, language: str) -> str:
        """Describe whether the job is running, and on which machines."""
        texts = [self.headline(language)]
        if self.health in {"removing", "removed"}:
            return texts[0]
        if self.application:
            if self.health not in WAITS_FOR_MACHINE:
                places = ", ".join(self.places) or self.application.machine
                texts.append(translate("nomad-job-on", language, places=places))
            facts = self.application.texts(self.name)
            return " ".join([*texts, *(each.to(language) for each in facts)])
        if self.places:
            texts.append(translate("nomad-job-on", language, places=", ".join(self.places)))
        if self.places and self.url:
            texts.append(translate("application-will-answer", language, url=self.url))
        if self.places and self.runs_closed:
            texts.append(translate("gate-fact", language, job=self.name))
        if self.last_run:
            result = "failed" if self.last_run.has_failed else "succeeded"
            at = f"{self.last_run.at.astimezone():%F %H:%M}"
            texts.append(translate(f"nomad-job-last-run-{result}", language, at=at))
        if self.failed_on:
            machines = ", ".join(self.failed_on)
            texts.append(translate("nomad-job-failed-on", language, machines=machines))
        return " ".join(texts)

    def headline(self, language: str) -> str:
        words = {"running": self.running, "waiting": self.waiting, "wanted": self.wanted}
        words |= {"job": self.name, "machine": self.application.machine if self.application else ""}
        return translate(f"nomad-job-{self._wording()}", language, **words)

    def _wording(self) -> str:
        own = {"failed", "starting", "paused", "unknown", *EXPLAINED}
        if self.is_application and self.health in own:
            return self.health
        if self.waiting:
            return "waiting"
        if self.running:
            return "partly" if self.running < self.wanted else "running"
        if self.has_runs:
            return "parameterized" if self.is_parameterized else "scheduled"
        if self.health == "pending":
            return "starting" if self.allocations else "stopped"
        return "complete" if self.health == "complete" else "stopped"


class JobReport(Frozen):
    """A job, with the reasons why some or all of its instances are not running."""

    state: JobState
    obstacles: tuple[str, ...] = ()
    causes: tuple[Cause, ...] = ()
    failed: Deployment | None = None
    troubles: tuple[str, ...] = ()
    containers: tuple[Usage, ...] = ()

    @property
    def containers_work(self) -> bool:
        found = {each.health for each in self.containers}
        return bool(found) and found <= {"healthy", "done"}

    @property
    def sentences(self) -> list[str]:
        return self.describe("en")

    @property
    def starting_minutes(self) -> int:
        """For how long a container has been starting without a crash."""
        return max((each.starting_minutes for each in self.containers), default=0)

    def notes(self, language: str) -> list[str]:
        """What an application's owner should know, although nothing has failed."""
        job, detours = self.state.name, (dict(x.detour) for x in self.containers if x.detour)
        found = [translate("application-detour", language, job=job, **x) for x in detours]
        if minutes := self.starting_minutes:
            names = ", ".join(each.task for each in self.containers if each.starting_minutes)
            found.append(translate("application-slow", language, names=names, minutes=minutes))
        return found

    def describe(self, language: str) -> list[str]:
        """Describe the job's state in `language`, followed by Nomad's reasons in English."""
        newest = [self.failed.sentence] if self.failed else []
        say = partial(translate, "application-container", language)
        containers = [
            say(name=each.task, health=each.health, memory=-(-(each.memory_bytes or 0) >> 20))
            for each in self.containers
        ]
        return [
            self.state.describe(language),
            *containers,
            *self.notes(language),
            *self.obstacles,
            *newest,
            *self.troubles,
        ]
