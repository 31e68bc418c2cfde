"""Whether applications take a pooled model's memory, and what a preview says about it."""

from collections.abc import Collection, Iterable, Iterator

from catalogue.operation import Cluster
from clients.cluster import pools
from fleet.applications import records
from fleet.backups.replacement import memory_mb
from fleet.base.messages import Text
from fleet.cluster.jobs.deployments import JobState
from fleet.cluster.jobs.model_names import is_split, pool_words
from fleet.home.settings import Settings
from fleet.models import choices


def displaces(cluster: Cluster, names: Collection[str], machine: str) -> bool:
    """Whether the applications among these jobs fit on the machine only in a pool's place."""
    found = filter(None, (records.read(cluster.settings.home, name) for name in names))
    needed = sum(memory_mb(each.present.application) for each in found)
    if not (needed and choices.last_order(cluster.settings)):
        return False
    room = cluster.jobs(lambda jobs: pools.rooms(jobs, besides=names)).get(machine)
    return bool(room and room.displaces_pool(needed))


def notes(cluster: Cluster, names: Collection[str], machine: str) -> Iterator[Text]:
    """What starting these applications on the machine does to a pool."""
    if displaces(cluster, names, machine):
        yield gives_way(cluster.jobs(lambda jobs: jobs.listing()), names, machine)


def gives_way(jobs: Iterable[JobState], names: Collection[str], machine: str) -> Text:
    running = [job for job in jobs if job.allocations]
    here = (job.name for job in running if any(x.machine == machine for x in job.allocations))
    words = pool_words(filter(is_split, here), (job.name for job in running if job.running))
    return Text("pool-gives-way", job=", ".join(sorted(names)), machine=machine, **words)


def machines(settings: Settings) -> set[str]:
    """The machines to which the last placement gave a part of a pool. This needs no Nomad."""
    placed = choices.last_order(settings).get("machines", {})
    return {name for name, files in placed.items() if files.get("shares")}
