"""Models and descriptions of Nomad plans, placement failures and deployments. Pure."""

from collections.abc import Mapping
from typing import Literal

from fleet.messages import translate
from fleet.models import Frozen

_LACKING = {
    "cpu": "too little free CPU",
    "memory": "too little free memory",
    "disk": "too little free disk space",
    "network: reserved port collision": "the port in use",
}
# By Nomad's words for what is no constraint of the job's own.
_MISSING = {
    "missing compatible host volumes": "without a folder that it needs (muster cluster create)",
}


class Plan(Frozen):
    """The planned changes to a job. `index` identifies the job state the plan is based on."""

    index: int
    changes: tuple[str, ...] = ()
    obstacles: tuple[str, ...] = ()

    @property
    def sentences(self) -> list[str]:
        return [*(self.changes or ("Nothing changes.",)), *self.obstacles]


class Placement(Frozen):
    """Why Nomad could not place a task group, as machine counts by reason."""

    evaluated: int = 0
    unfit: Mapping[str, int] = {}
    full: Mapping[str, int] = {}

    def sentence(self, group: str) -> str:
        """Explain the placement failure in a sentence: "web fits on none of 3 machines: …"."""
        if not self.evaluated:
            return f"{group} fits nowhere: no machine runs jobs now."
        reasons = [f"{count} with {_LACKING.get(what, what)}" for what, count in self.full.items()]
        reasons += [
            f"{count} {_MISSING.get(rule) or f'not with {_plain(rule)}'}"
            for rule, count in self.unfit.items()
        ]
        machines = f"{self.evaluated} machine{'s' * (self.evaluated != 1)}"
        return f"{group} fits on none of {machines}: {', '.join(reasons) or 'all are in use'}."


class Deployment(Frozen):
    """The status of a Nomad deployment. `is_over` is true after success or failure, or while a
    canary awaits promotion.
    """

    id: str
    version: int
    status: str
    note: str
    healthy: int
    wanted: int
    waits_for_person: bool = False

    @property
    def is_over(self) -> bool:
        return self.waits_for_person or self.status in {"successful", "failed", "cancelled"}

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
        ports = ", ".join(f"{label} {address}" for label, address in self.addresses.items())
        return f"{self.machine} ({ports})" if ports else self.machine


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


class JobState(Frozen):
    """A Nomad job with its numbers of running and queued allocations."""

    name: str
    status: str
    running: int
    waiting: int
    allocations: tuple[Allocation, ...] = ()

    @property
    def sentence(self) -> str:
        return self.describe("en")

    @property
    def places(self) -> list[str]:
        """The machine and addresses of each running allocation."""
        return sorted(each.place for each in self.allocations if each.status == "running")

    def describe(self, language: str) -> str:
        """Describe whether the job is running, and on which machines."""
        idle = "scheduled" if self.status == "scheduled" else "stopped"
        state = "waiting" if self.waiting else "running" if self.running else idle
        counts = {"running": self.running, "waiting": self.waiting}
        text = translate(f"nomad-job-{state}", language, job=self.name, **counts)
        if not self.places:
            return text
        return f"{text} {translate('nomad-job-on', language, places=', '.join(self.places))}"


class JobReport(Frozen):
    """A job, with the reasons why some or all of its instances are not running."""

    state: JobState
    obstacles: tuple[str, ...] = ()
    failed: Deployment | None = None
    troubles: tuple[str, ...] = ()

    @property
    def sentences(self) -> list[str]:
        return self.describe("en")

    def describe(self, language: str) -> list[str]:
        """Describe the job's state in `language`, followed by Nomad's reasons in English."""
        newest = [self.failed.sentence] if self.failed else []
        return [self.state.describe(language), *self.obstacles, *newest, *self.troubles]


def _plain(rule: str) -> str:
    """A constraint without Nomad's brackets: `${meta.gpu} = yes` becomes `meta.gpu = yes`."""
    return rule.replace("${", "").replace("}", "")
