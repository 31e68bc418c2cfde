"""The cluster's language models: Nomad's jobs joined with their trials. Pure."""

from collections.abc import Collection, Sequence
from datetime import datetime, timedelta

from clients.cluster.model_jobs import ModelJob
from fleet.base.frozen import Frozen
from fleet.models import trials as model_trials
from fleet.models.listing import ListedModel, quality_ranks
from fleet.models.trials import Trial

_FAILURE_SHOWN = timedelta(days=7)


class ServedPart(Frozen):
    """A machine of a pool. Layers count from 1, and `memory` is in bytes. They are null for a pool
    that was started before Muster had trials.
    """

    machine: str
    is_up: bool
    first_layer: int | None = None
    last_layer: int | None = None
    memory: int | None = None


class ServedModel(Frozen):
    """A model on one `machine`, or a pool of `parts` for which that machine answers.

    A pool `is_up` if all its parts are. The agent uses a model only if it `is_adopted`. A better
    model has a higher `quality`. `trial` has the measured rates, their time and the verdict.
    Muster has stopped a pool that `is_stopped`: it has failed its trial, or makes room.
    """

    job: str
    model: str
    title: str
    machine: str | None
    is_up: bool
    is_adopted: bool
    quality: int | None
    trial: Trial | None
    parts: tuple[ServedPart, ...] = ()
    is_stopped: bool = False


def served(
    jobs: Sequence[ModelJob], trials: Sequence[Trial], models: Sequence[ListedModel]
) -> list[ServedModel]:
    """Each pool, and each other job once for each of its machines."""
    titles, ranks = {each.name: each.title for each in models}, quality_ranks(models)

    def row(job: ModelJob, machine: str | None) -> ServedModel:
        trial = trial_of(job, trials, machine or "")
        return ServedModel(
            job=job.name,
            model=job.model,
            title=titles.get(job.model, job.model),
            machine=trial.machine if trial else machine,
            is_up=machine in job.up if machine else job.machines <= job.up,
            is_adopted=trial is None or trial.is_adopted,
            quality=ranks.get(job.model),
            trial=trial,
            parts=() if machine else _parts(job, trial),
        )

    return [row(j, name) for j in jobs for name in ([None] if j.is_split else sorted(j.machines))]


def stopped_pool(
    jobs: Sequence[ModelJob],
    trials: Sequence[Trial],
    models: Sequence[ListedModel],
    waiting: Collection[str],
    now: datetime,
) -> list[ServedModel]:
    """The last pool, if it has failed lately, or is among the jobs `waiting` to start again."""
    last = next((each for each in reversed(trials) if each.parts), None)
    if last is None or any(job.name == last.job for job in jobs):
        return []
    has_failed = last.verdict in {"failed", "broken"} and now - last.at < _FAILURE_SHOWN
    job = ModelJob(name=last.job, model=last.model, machines=frozenset(last.machines))
    rows = served([job], [last], models) if has_failed or last.job in waiting else []
    return [each.model_copy(update={"is_stopped": True}) for each in rows]


def trial_of(job: ModelJob, trials: Sequence[Trial], machine: str) -> Trial | None:
    """The trial of a job's instance on this machine, or of the whole pool."""
    if not job.is_split:
        return model_trials.current(trials, job.name, machine)
    own = (each for each in reversed(trials) if each.job == job.name)
    return next((each for each in own if set(each.machines) == job.machines), None)


def _parts(job: ModelJob, trial: Trial | None) -> tuple[ServedPart, ...]:
    if trial is None:
        return tuple(ServedPart(machine=m, is_up=m in job.up) for m in sorted(job.machines))
    return tuple(ServedPart(**p.model_dump(), is_up=p.machine in job.up) for p in trial.parts)
