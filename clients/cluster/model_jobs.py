"""Muster's own Nomad jobs that serve language models, and the machines that they name."""

from collections import Counter
from collections.abc import Sequence

from clients.cluster import pinned_jobs, workload
from clients.cluster.nomad import Nomad
from clients.cluster.nomad_jobs import Jobs
from fleet.base.frozen import Frozen
from fleet.cluster.jobs.model_names import PREFIX, names_for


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


def own_jobs(jobs: Jobs) -> dict[str, str]:
    """The model of each of Muster's own model jobs, including stopped ones.

    A Nomad job counts as Muster's own if it is named after the model that it serves.
    """
    found = jobs.models(PREFIX).items()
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
            found.append(
                ModelJob(
                    name=name,
                    model=model,
                    machines=pinned_jobs.all_machines(job),
                    placed=frozenset(each.machine for each in live),
                    up=frozenset(each.machine for each in live if each.is_healthy),
                )
            )
    return found


def job_on(jobs: Sequence[ModelJob], machine: str) -> ModelJob | None:
    """The job that names a machine; a split model comes before the machine's own. Pure."""
    own = [job for job in jobs if machine in job.machines]
    return max(own, key=lambda job: (job.is_split, machine in job.up), default=None)
