"""Muster's own Nomad jobs that serve language models, and the machines that they name."""

from collections import Counter
from collections.abc import Sequence

from clients.cluster import pinned_jobs, workload
from clients.cluster.nomad import Nomad
from clients.cluster.nomad_jobs import Jobs
from fleet.models import Frozen

_PREFIX, _SPLIT = "expert-", "-shared"


class ModelJob(Frozen):
    """A job that is not stopped. It names `machines`, has an allocation on `placed`, and has passed
    its start on `up`.
    """

    name: str
    model: str
    machines: frozenset[str]
    placed: frozenset[str] = frozenset()
    up: frozenset[str] = frozenset()

    @property
    def is_split(self) -> bool:
        return self.name == names_for(self.model)[1]


def names_for(model: str) -> tuple[str, str]:
    """A model's two job names: for single machines, and for a split across several."""
    return f"{_PREFIX}{model}", f"{_PREFIX}{model}{_SPLIT}"


def is_split(job: str) -> bool:
    """Whether a model job's name is that of a model split across machines."""
    return job.endswith(_SPLIT)


def own_jobs(jobs: Jobs) -> dict[str, str]:
    """The model of each of Muster's own model jobs, including stopped ones.

    A Nomad job counts as Muster's own if it is named after the model that it serves.
    """
    found = jobs.models(_PREFIX).items()
    return {name: model for name, models in found for model in models if name in names_for(model)}


def memory_besides(jobs: Jobs) -> Counter[str]:
    """The bytes that all other jobs have reserved on each machine."""
    return jobs.memory(besides=own_jobs(jobs))


def read(nomad: Nomad) -> list[ModelJob]:
    """Muster's model jobs that are not stopped, by name."""
    own, found = own_jobs(Jobs(nomad)), list[ModelJob]()
    allocations = workload.allocations(nomad) if own else ()
    for name, model in sorted(own.items()):
        with nomad.errors():
            job = nomad.api.job.get_job(name)
        if not job["Stop"]:
            live = [each for each in allocations if each.job == name]
            named = (m for group in job["TaskGroups"] for m in pinned_jobs.machines_of(group))
            found.append(
                ModelJob(
                    name=name,
                    model=model,
                    machines=frozenset(named),
                    placed=frozenset(each.machine for each in live),
                    up=frozenset(each.machine for each in live if each.is_healthy),
                )
            )
    return found


def job_on(jobs: Sequence[ModelJob], machine: str) -> ModelJob | None:
    """The job that names a machine; a split model comes before the machine's own. Pure."""
    own = [job for job in jobs if machine in job.machines]
    return max(own, key=lambda job: (job.is_split, machine in job.up), default=None)
