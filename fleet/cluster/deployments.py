"""Models and descriptions of Nomad plans, placement failures and deployments. Pure."""

from collections.abc import Mapping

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
    """What would happen to a job. `index` is the state that this was planned against."""

    index: int
    changes: tuple[str, ...] = ()
    obstacles: tuple[str, ...] = ()

    @property
    def sentences(self) -> list[str]:
        return [*(self.changes or ("Nothing changes.",)), *self.obstacles]


class Placement(Frozen):
    """Why Nomad found no machine for a group of tasks; counts of machines by reason."""

    evaluated: int = 0
    unfit: Mapping[str, int] = {}
    full: Mapping[str, int] = {}

    def sentence(self, group: str) -> str:
        """In plain words, such as "web fits on none of 3 machines: 2 have too little memory."."""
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
    """The status of a Nomad deployment. `is_over` once it has succeeded, has failed, or its canary
    waits for promotion.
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


class JobState(Frozen):
    """A Nomad job with its numbers of running and queued allocations."""

    name: str
    status: str
    running: int
    waiting: int

    @property
    def sentence(self) -> str:
        if self.waiting:
            run = "runs" if self.running == 1 else "run"
            wait = "waits" if self.waiting == 1 else "wait"
            return f"{self.name}: {self.running} {run}, and {self.waiting} {wait} for a machine."
        if self.running:
            return f"{self.name} runs{f', {self.running} times' if self.running > 1 else ''}."
        if self.status == "scheduled":
            return f"{self.name} runs at its times."
        return f"{self.name} does not run."


class JobReport(Frozen):
    """A job, with the reasons why some or all of its instances are not running."""

    state: JobState
    obstacles: tuple[str, ...] = ()
    failed: Deployment | None = None
    troubles: tuple[str, ...] = ()

    @property
    def sentences(self) -> list[str]:
        newest = [self.failed.sentence] if self.failed else []
        return [self.state.sentence, *self.obstacles, *newest, *self.troubles]


def _plain(rule: str) -> str:
    """A constraint without Nomad's brackets: `${meta.gpu} = yes` becomes `meta.gpu = yes`."""
    return rule.replace("${", "").replace("}", "")
