"""The Nomad jobs that serve language models."""

import math
import time
from collections.abc import Collection, Iterable, Mapping
from typing import Any

from clients.cluster import pinned_jobs
from clients.cluster.model_jobs import own_jobs
from clients.cluster.nomad_jobs import Jobs
from clients.cluster.pinned_jobs import Coverage
from fleet.base.frozen import Frozen
from fleet.cluster.jobs import templates
from fleet.cluster.jobs.model_names import is_split, names_for
from fleet.machines.records import Machine
from fleet.models.description import Model
from fleet.models.fit import memory_limit
from fleet.models.placement import Place, domains_of
from fleet.models.splitting import Team
from flows.runtime.runs import Run
from flows.steps.cluster.jobs import ask_nomad, on_jobs
from flows.steps.models.trial import Candidate, candidate, switch
from standalone.base.errors import DeploymentFailed
from tasks.base.retry import Log

_TEMPLATE, _SHARED = "expert", "llamacpp-rpc"
_PORT = 5585  # and the one below it, for heartbeats
_STORE = "muster-pool"
# A split model's deadline assumes a slow disk, in bytes a second, and this link if none is known.
_DISK_SPEED, _UNKNOWN_MBIT = 40e6, 100
_LEAST_MINUTES = 20
_START_SECONDS = 600.0
_POLL_SECONDS = 5.0


class Plan(Frozen):
    """A model placement: a model per machine, and optionally one split across machines."""

    places: tuple[Place, ...]
    team: Team | None = None

    @property
    def sentences(self) -> list[str]:
        return [*([self.team.sentence] if self.team else []), *(p.sentence for p in self.places)]

    @property
    def assignments(self) -> str:
        """The machine-to-model assignments, omitting the explanations, whose numbers fluctuate."""
        pairs = [(place.machine, place.model.name) for place in self.places if place.model]
        if self.team:
            pairs += [(part.machine, self.team.model.name) for part in self.team.parts]
        return repr(sorted(pairs))

    @property
    def models(self) -> list[Model]:
        """All models that are served."""
        return models_of(self.places) + ([self.team.model] if self.team else [])

    @property
    def machines(self) -> set[str]:
        """All machines that serve something."""
        parts = self.team.parts if self.team else ()
        return {p.machine for p in self.places if p.model} | {part.machine for part in parts}


def serve(
    run: Run, plan: Plan, log: Log, *, keep: Collection[str] = (), beside: Iterable[Model] = ()
) -> str:
    """Run a Nomad job for each planned model, and stop the jobs of all other models.

    New models serve and pass their trial before the old ones stop; else NotAdopted is raised. The
    jobs in `keep`, which serve the models `beside`, stay as they are.
    """
    wanted, site, candidates = dict[str, str](), run.settings.site, list[Candidate]()
    served, making_room = on_jobs(run, hosts), set[str]()
    models, fleet = [*plan.models, *beside], {each.name: each for each in run.records.fleet()}
    for model in models_of(plan.places):
        machines = [each.machine for each in plan.places if each.model == model]
        name, _ = names_for(model.name)
        before = served.get(name, set())
        moves = bool(before) and before.isdisjoint(machines)
        if not moves and before - set(machines):
            making_room.add(name)
        values = variables_for(model, models) | {"machines": machines, "moves": moves}
        wanted[name] = templates.render_own(site, _TEMPLATE, values)
        for machine in machines:
            # What other machines serve changes neither this one's speed nor its answers.
            alone = variables_for(model, ()) | {"machines": [machine], "moves": False}
            text = templates.render_own(site, _TEMPLATE, alone)
            candidates.append(candidate(model, name, text, [fleet[machine]]))
    if team := plan.team:
        nodes = ask_nomad(run, lambda nomad: nomad.nodes())
        stores = {node.name for node in nodes if _STORE in node.volumes and node.status == "ready"}
        own = split_variables(team, fleet.values(), stores)
        name, values = str(own["name"]), variables_for(team.model, models) | own
        wanted[name] = templates.render_own(site, _SHARED, values)
        text = templates.render_own(site, _SHARED, variables_for(team.model, ()) | own)
        holders = [fleet[part.machine] for part in team.parts]
        candidates.append(candidate(team.model, name, text, holders, team.parts))

    # Those that leave a machine to another model come first.
    texts = [wanted[name] for name in sorted(wanted, key=lambda name: name not in making_room)]
    running = served.keys() - (set(keep) - wanted.keys())
    switch(run, texts, candidates, running, lambda: _await_all(run, plan.machines, log), log)
    titles = ", ".join(dict.fromkeys(model.title for model in models))
    count = len({name for job in read_coverage(run) for name in job.up})
    return f"{count} machine{' serves' if count == 1 else 's serve'}: {titles}."


def _await_all(run: Run, machines: set[str], log: Log) -> None:
    """An unchanged job has no new deployment, and its last one may be days old."""
    found = revive(run, machines, _START_SECONDS, log)
    if failing := next((job for job in found if job.down & machines), None):
        raise DeploymentFailed(
            f"{failing.job} runs on {len(failing.up)} of {len(failing.up | failing.down)} "
            f"machines: it does not start on {', '.join(sorted(failing.down))}.",
            remedy=f"See why: muster job status {failing.job}",
        )


def read_coverage(run: Run) -> list[Coverage]:
    """Where each of Muster's model jobs runs now, and where it is missing."""
    return ask_nomad(run, lambda nomad: pinned_jobs.coverage(nomad, own_jobs(Jobs(nomad))))


def revive(run: Run, machines: set[str], seconds: float, log: Log) -> list[Coverage]:
    """Restart the models that are down on these machines; return what runs once all are up, or
    after `seconds`.
    """
    deadline, waited_for = time.monotonic() + seconds, set[str]()
    while True:
        found = read_coverage(run)
        failing = [job for job in found if job.down & machines]
        if not failing or time.monotonic() > deadline:
            return found
        for job in failing:
            if job.job not in waited_for:
                waited_for.add(job.job)
                where = ", ".join(sorted(job.down & machines))
                log.info("Waiting up to %.0f s for %s to start on %s.", seconds, job.job, where)
            ask_nomad(run, lambda nomad, job=job: pinned_jobs.reschedule(nomad, job.job))
        time.sleep(_POLL_SECONDS)


def hosts(jobs: Jobs) -> dict[str, set[str]]:
    """Map each model job's name to the machines that run it."""
    own = own_jobs(jobs)
    found = (job for job in jobs.listing() if job.name in own and job.status != "dead")
    return {job.name: jobs.hosts(job.name) for job in found}


def is_served(model: Model, jobs: Collection[str]) -> bool:
    """Whether one of these jobs serves the model, alone or on several machines together."""
    return any(name in jobs for name in names_for(model.name))


def depends_on(served: Mapping[str, Collection[str]], machine: str) -> bool:
    """Whether losing this machine would make a model, whole or split, unavailable.

    `served` maps each job to its machines.
    """
    return any(
        machine in where and (len(where) == 1 or is_split(job)) for job, where in served.items()
    )


def variables_for(model: Model, served: Iterable[Model]) -> dict[str, Any]:
    """The job template's variables for one of the served models."""
    return {
        "name": names_for(model.name)[0],
        "domains": list(domains_of(model, served)),
        "model": model.name,
        "sha256": model.sha256,
        "projector": model.projector.sha256 if model.projector else "",
        "context": model.context,
        "tools": model.tools,
        "memory": memory_limit(model.memory) >> 20,
    }


def split_variables(
    team: Team, machines: Iterable[Machine], stores: Collection[str]
) -> dict[str, Any]:
    """Return the job template variables for a split model. Sizes are in MB.

    `stores` are the machines that offer the host volume for its caches.
    """
    parts = [
        part.model_dump()
        | {"memory": memory_limit(part.memory) >> 20, "disk": (part.memory >> 20) + 100}
        | {"has_store": part.machine in stores}
        for part in team.parts
    ]
    # A mixture of experts reads a small part of its file for a token, and gains more from batches.
    is_mixture = 2 * team.model.bytes_a_word < team.model.bytes
    return {
        "name": names_for(team.model.name)[1],
        "parts": parts,
        "port": _PORT,
        "micro_batch": 64 if is_mixture else 32,
        "start_minutes": _start_minutes(team, machines),
    }


def _start_minutes(team: Team, machines: Iterable[Machine]) -> int:
    """Twice the time to read the file and to send the workers' layers, in steps of ten minutes."""
    known = {each.name: each.hardware.nics for each in machines if each.hardware}
    head, *workers = (
        min((n.speed_mbit for n in known.get(part.machine, ()) if n.speed_mbit), default=0)
        or _UNKNOWN_MBIT
        for part in team.parts
    )
    sending = sum(
        part.memory / (min(head, mbit) * 125_000)
        for part, mbit in zip(team.parts[1:], workers, strict=True)
    )
    seconds = 2 * (team.model.bytes / _DISK_SPEED + sending)
    return max(_LEAST_MINUTES, 10 * math.ceil(seconds / 600))


def models_of(places: Iterable[Place]) -> list[Model]:
    """List the distinct models in placement order."""
    return list({each.model.name: each.model for each in places if each.model}.values())
