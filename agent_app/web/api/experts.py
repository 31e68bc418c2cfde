"""Language models: where they run, how busy they are, and the placement plan."""

import asyncio
from collections.abc import Sequence
from contextlib import suppress
from datetime import UTC, datetime
from typing import Literal

from fastapi import APIRouter
from pydantic import ValidationError

from agent_app.routing.roster import ExpertStatus
from agent_app.web.api.machines import Name
from agent_app.web.context import Use, UseWeb
from clients.cluster import model_jobs
from clients.cluster.model_jobs import ModelJob
from clients.cluster.nomad_jobs import Jobs
from clients.cluster.served_models import ServedModel, served, stopped_pool, trial_of
from clients.muster_api import chosen_machine
from fleet.base.frozen import Frozen
from fleet.cluster import servers
from fleet.machines.records import Machine
from fleet.models import choices as model_choices
from fleet.models import fit as model_fit
from fleet.models import listing, pool_pauses
from fleet.models import offer as model_offer
from fleet.models import trials as model_trials
from fleet.models.choices import ModelChoice
from fleet.models.fit import Misfit
from fleet.models.listing import ListedModel
from fleet.models.local_expert import LocalExpertStatus, read_status
from fleet.models.offer import Offer
from fleet.models.trials import Trial
from standalone.base.errors import InvalidRequest

router = APIRouter(tags=["models"])


class Models(Frozen):
    """All model servers, and the state and download progress of this host's own models."""

    experts: list[ExpertStatus]
    local: LocalExpertStatus | None
    vision: LocalExpertStatus | None = None


class PlacementPlan(Frozen):
    """The plan from a place-experts run. `applied` is false after a dry run or a failure."""

    at: datetime
    run: str
    applied: bool
    reasons: list[str]


class PoolOffer(Frozen):
    """The pool of the newest plan, if it has one, and whether the owner has declined pools."""

    offer: Offer | None = None
    is_declined: bool


class MachineModel(Frozen):
    """A member of the cluster and its model.

    `model` is the one in its Nomad `job`, else the owner's `choice`, which may be `auto`. `down`
    means that the model should run and does not. `trial` is what Muster measured after its start.
    """

    machine: str
    state: Literal["serving", "starting", "down", "stopped", "none"]
    model: str | None
    title: str | None
    choice: str
    job: str | None
    is_split: bool
    trial: Trial | None = None


class Option(Frozen):
    """A model, and why it does not fit on the machine; null if it does.

    `trial` is the last one that timed the model on this machine alone.
    """

    model: ListedModel
    misfit: Misfit | None
    trial: Trial | None = None


class Options(Frozen):
    """A machine's present model, and the catalogue's and the owner's models, smallest first."""

    now: MachineModel
    options: list[Option]


def machine_model(
    machine: Machine,
    jobs: list[ModelJob],
    choice: ModelChoice,
    models: list[ListedModel],
    trials: Sequence[Trial] = (),
) -> MachineModel:
    """What a machine serves, by Nomad's jobs and the owner's choice. Pure."""
    name, job = machine.name, model_jobs.job_on(jobs, machine.name)
    model = job.model if job else None if choice.model == model_choices.AUTO else choice.model
    if job:
        state = "serving" if name in job.up else "starting" if name in job.placed else "down"
    else:
        state = "stopped" if choice.is_stopped else "down" if model else "none"
    return MachineModel(
        machine=name,
        state=state,
        model=model,
        title=next((each.title for each in models if each.name == model), model),
        choice=choice.model,
        job=job.name if job else None,
        is_split=bool(job and job.is_split),
        trial=trial_of(job, trials, name) if job else None,
    )


@router.get("/api/models/served")
async def cluster_models(web: UseWeb) -> list[ServedModel]:
    """The cluster's models with their measured speed, and the parts of each pool."""
    if not servers.members(await web.services.on_main(web.services.api.machines())):
        return []
    settings = web.services.settings
    jobs = await web.cluster.on_nomad(model_jobs.read)
    trials = await asyncio.to_thread(model_trials.read, settings)
    models = await asyncio.to_thread(listing.listed_models, settings.home)
    pause = await asyncio.to_thread(pool_pauses.read, settings)
    waiting = {
        *await asyncio.to_thread(pool_pauses.resting, settings),
        *(pause.jobs if pause else ()),
    }
    stopped = stopped_pool(jobs, trials, models, waiting, datetime.now(UTC))
    return served(jobs, trials, models) + stopped


@router.get("/api/models/machines")
async def machine_models(web: UseWeb) -> list[MachineModel]:
    """The model of each member of the cluster."""
    members = servers.members(await web.services.on_main(web.services.api.machines()))
    return (await _machine_models(web, members))[0] if members else []


@router.get("/api/models/machines/{name}")
async def model_options(name: Name, web: UseWeb) -> Options:
    """The models that can be chosen for a member, and whether each fits beside its other jobs."""
    known = await web.services.on_main(web.services.api.machines())
    machine, members = chosen_machine(name, known), servers.members(known)
    if machine not in members:
        raise InvalidRequest(f"{machine.name} is not in the cluster, so it cannot serve a model.")
    (now,), models = await _machine_models(web, [machine])
    taken = await web.cluster.on_nomad(
        lambda nomad: Jobs(nomad).memory_in_use(besides=model_jobs.own_jobs(Jobs(nomad)))
    )
    taken += await asyncio.to_thread(model_fit.reserved, web.services.settings, members)
    has_engine = model_fit.architecture_of(machine) in listing.engine_architectures()

    def misfit(model: ListedModel) -> Misfit | None:
        if (now.state, now.model, now.is_split) == ("serving", model.name, False):
            return None
        return model_fit.misfit(machine, model, taken[machine.name], has_engine=has_engine)

    def option(model: ListedModel) -> Option:
        trial = model_trials.measured(trials, model.sha256.lower(), [machine.name])
        return Option(model=model, misfit=misfit(model), trial=trial)

    trials = await asyncio.to_thread(model_trials.read, web.services.settings)
    return Options(now=now, options=[option(each) for each in models])


async def _machine_models(
    web: UseWeb, machines: list[Machine]
) -> tuple[list[MachineModel], list[ListedModel]]:
    settings = web.services.settings
    jobs = await web.cluster.on_nomad(model_jobs.read)
    choices = await asyncio.to_thread(model_choices.read, settings)
    models = await asyncio.to_thread(listing.listed_models, settings.home)
    trials = await asyncio.to_thread(model_trials.read, settings)
    rows = [
        machine_model(each, jobs, choices.get(each.id, ModelChoice()), models, trials)
        for each in machines
    ]
    return rows, models


@router.get("/api/models")
async def served_models(services: Use) -> Models:
    """The models that the agent can use."""
    local = await asyncio.to_thread(read_status, services.settings.home)
    vision = await asyncio.to_thread(read_status, services.settings.home, "vision")
    return Models(experts=list(services.router.experts()), local=local, vision=vision)


@router.get("/api/models/offer")
async def pool_offer(services: Use) -> PoolOffer:
    """The better model that the cluster's machines could hold together."""
    is_declined = await asyncio.to_thread(model_offer.read_answer, services.settings) is False
    found = await services.on_main(services.prefect.latest_artifact(None, model_offer.ARTIFACT))
    offer = None
    with suppress(ValidationError):  # a plan without a pool has `null`
        offer = Offer.model_validate_json(str(found.data)) if found else None
    trials = await asyncio.to_thread(model_trials.read, services.settings)
    if offer and any(each.model == offer.model for each in model_trials.rejected(trials).values()):
        offer = None
    return PoolOffer(offer=offer, is_declined=is_declined)


@router.get("/api/models/plan")
async def placement_plan(services: Use) -> PlacementPlan | None:
    """Return the newest model placement plan, or null if there is none yet."""
    plan = await services.on_main(services.prefect.latest_artifact("place-experts", "plan"))
    if plan is None:
        return None
    run = (await services.on_main(services.prefect.runs([plan.flow_run_id]))).get(plan.flow_run_id)
    return PlacementPlan(
        at=plan.updated,
        run=plan.flow_run_id,
        applied=bool(run and run.state_type == "COMPLETED" and not run.parameters.get("check")),
        reasons=[line.removeprefix("- ") for line in str(plan.data).splitlines()],
    )
