"""Plan which machine serves which language model, around those that cannot be downloaded."""

import os
from collections import Counter
from collections.abc import Callable, Iterable, Mapping, Sequence
from contextlib import suppress
from types import MappingProxyType

import psutil
from prefect.artifacts import create_markdown_artifact
from pydantic import Field

from clients.cluster import model_jobs
from clients.errors import ServiceUnreachable
from fleet.base.frozen import Frozen
from fleet.home.settings import Settings
from fleet.machines.own_computer import own_member
from fleet.machines.records import Machine
from fleet.models import choices as model_choices
from fleet.models import offer as model_offer
from fleet.models import pool_offer, toolchain
from fleet.models import trials as model_trials
from fleet.models.description import Model, Shape
from fleet.models.fit import gigabytes, reserved
from fleet.models.local_expert import LocalExpertState, read_status
from fleet.models.offer import Offer
from fleet.models.placement import Place, chosen_place, place, without
from fleet.models.pooling import Pool, Site, arrange, filling_model, reserved_by
from fleet.models.splitting import Team, split_model, team_for
from flows.runtime.progress import logged_progress
from flows.runtime.runs import Run
from flows.steps.cluster.jobs import ask_nomad, on_jobs
from flows.steps.models.engines import read_supply
from flows.steps.models.jobs import Plan, models_of
from standalone.base.errors import InvalidRequest, MusterError
from tasks.base.retry import Log
from tasks.models import model_files, own_models
from tasks.models.llama_cpp import build_cache

_NONE: Mapping[str, str] = MappingProxyType({})
# An estimate of what compiling llama.cpp takes on one core, in seconds.
_COMPILING = 1440.0
_DECLINED = "No model is pooled, because you declined. To allow it: muster model place --pool"


class Wish(Frozen):
    """A user's request for an additional model, and the number of machines to serve it.

    Only a run that `asks` the owner proposes a pool or a coding model anew. Any other pools only
    after an approval, and only what is downloaded. `pool` overrides the owner's earlier answer.
    `only` names all models that may be used, as approved. The saved placement keeps none of these.
    """

    model: str = ""
    over: int | None = None
    asks: bool = Field(default=False, exclude=True)
    pool: bool | None = Field(default=None, exclude=True)
    only: frozenset[str] | None = Field(default=None, exclude=True)


class Proposal(Plan):
    """A plan for a `wish`, with the `offer` of its pool, and `notes` on what it leaves out."""

    wish: Wish
    offer: Offer | None = None
    notes: tuple[str, ...] = ()
    refused: Mapping[str, str] = Field(default_factory=dict[str, str])
    """Why each model that it does without cannot be fetched, by name."""

    @property
    def sentences(self) -> list[str]:
        costs = pool_offer.sentences(self.offer) if self.offer else []
        return [*super().sentences, *costs, *self.notes]


def propose(
    run: Run,
    machines: Sequence[Machine],
    taken: Counter[str],
    wish: Wish,
    log: Log,
    refused: Mapping[str, str] = _NONE,
) -> Proposal:
    """Plan without the `refused` models. A machine keeps what its owner chose for it."""
    settings, fixed = run.settings, _fixed(run, machines, taken)
    free = [machine for machine in machines if machine.name not in fixed]
    if wish.model and not free:
        raise InvalidRequest(
            f"No machine is left for {wish.model}: you have chosen or stopped the model of each.",
            remedy="Leave a machine to Muster again: muster model start MACHINE auto",
        )
    own = dict[str, Model]()
    if settings.local_expert and (here := own_member(free)):
        with suppress(InvalidRequest):  # a setting names no known model, so none is loaded
            own[here.name] = local_model(settings)
    can_split = _compile_seconds(settings) == 0 or toolchain.find_toolchain() is not None
    site = Site(free, taken, read_supply(), model_trials.read(settings), own, can_split)
    models = [each for each in eligible(settings) if each.name not in refused]
    models = [each for each in models if wish.only is None or each.name in wish.only]
    if wish.model:
        found, pool, notes = *_with_wish(settings, site, models, wish, log), []
    else:
        found, pool, notes = _by_default(settings, site, models, wish, models_of(fixed.values()))
    placed = fixed | {each.machine: _if_allowed(each, wish) for each in found}
    return Proposal(
        places=tuple(placed[machine.name] for machine in machines),
        team=pool.team if pool and len(pool.team.parts) > 1 else None,
        wish=wish,
        offer=pool and _offer(settings, site, pool),
        notes=(*notes, *_rejections(settings, wish)),
        refused=refused,
    )


def eligible(settings: Settings) -> list[Model]:
    """The models that Muster may choose: all but those that failed their trial."""
    rejected = model_trials.rejected(model_trials.read(settings))
    return [each for each in own_models.known_models(settings) if each.sha256 not in rejected]


def local_model(settings: Settings) -> Model:
    """The model that this host serves or downloads. It respects `offline` and `model use`."""
    status = read_status(settings.home)
    if status and status.state is LocalExpertState.SERVING:
        name = next((o.name for o in status.offers if o.title == status.coming), status.model)
        return model_files.find_model(name, own_models.known_models(settings))
    return own_models.wanted(settings).model


def publish_offer(plan: Plan) -> None:
    """Show the plan's pool on the page. Its button names no model, so a named one is no offer."""
    offer = plan.offer if isinstance(plan, Proposal) and not plan.wish.model else None
    create_markdown_artifact(offer.model_dump_json() if offer else "null", key=model_offer.ARTIFACT)


def remember_answer(settings: Settings, plan: Plan) -> None:
    """Record that the owner has approved this plan's pool, or has declined any."""
    if not (isinstance(plan, Proposal) and plan.wish.asks):
        return
    if plan.wish.pool is not None:
        model_offer.record_answer(settings, is_wanted=plan.wish.pool)
    elif plan.offer and not plan.wish.model:
        model_offer.record_answer(settings, is_wanted=True)


def _by_default(
    settings: Settings, site: Site, models: Sequence[Model], wish: Wish, beside: Sequence[Model]
) -> tuple[list[Place], Pool | None, list[str]]:
    answer = model_offer.read_answer(settings) if wish.pool is None else wish.pool
    is_open = wish.asks or wish.only is not None
    pools = is_open if answer is None else answer
    extras = [each for each in models if is_open or model_files.is_local(settings, each)]
    places, pool = arrange(site, models, stand_in(), extras=extras, pools=pools, beside=beside)
    notes = [_DECLINED] if wish.asks and not pools else []
    if pools and not site.can_split and len(site.machines) > 1:
        error = toolchain.no_toolchain()
        notes.append(f"No model is split across machines. {error.detail} {error.remedy}")
    if (
        wish.asks
        and site.machines
        and not beside
        and (large := filling_model(site, models, places))
    ):
        notes.append(
            f"{large.title} would fit too, but leave little memory for applications. To serve it: "
            f"muster model place --model {large.name}"
        )
    return places, pool, notes


def _with_wish(
    settings: Settings, site: Site, models: Sequence[Model], wish: Wish, log: Log
) -> tuple[list[Place], Pool | None]:
    chosen = model_files.find_model(wish.model, own_models.known_models(settings))
    header = own_models.header_of(settings, chosen, logged_progress(log))
    shape = Shape.model_validate(header).model_dump()
    team = team_for(
        site.machines,
        site.supply,
        lambda able: split_model(able, chosen, over=wish.over, taken=site.taken, **shape),
    )
    taken = site.taken + reserved_by(team)
    places = place(site.machines, models, stand_in(), taken, site.supply, site.trials)
    if len(team.parts) > 1:
        return places, Pool(team=team)
    return [_with(each, team) for each in places], None


def _with(own: Place, team: Team) -> Place:
    """Use the requested model for `own` if `own` is the single machine chosen to serve it."""
    if own.machine != team.parts[0].machine:
        return own
    return own.model_copy(update={"model": team.model, "why": team.sentence, "is_chosen": True})


def _if_allowed(own: Place, wish: Wish) -> Place:
    """Leave out the stand-in, which fills every gap, unless the wish allows it."""
    if wish.only is None or own.model is None or own.model.name in {*wish.only, wish.model}:
        return own
    return own.model_copy(update={"model": None, "why": "no model, because none of yours fits."})


def _offer(settings: Settings, site: Site, pool: Pool) -> Offer:
    model, is_split = pool.team.model, len(pool.team.parts) > 1
    return pool_offer.offer_of(
        site,
        pool,
        download_bytes=0 if model_files.is_local(settings, model) else model.download_bytes,
        compile_seconds=_compile_seconds(settings) if is_split else 0,
    )


def _compile_seconds(settings: Settings) -> float:
    """An estimate for the build that a split model needs; 0 if it exists."""
    if build_cache.find_build(settings, "every"):
        return 0
    return _COMPILING / toolchain.jobs(len(os.sched_getaffinity(0)), psutil.virtual_memory().total)


def _rejections(settings: Settings, wish: Wish) -> list[str]:
    rejected = model_trials.rejected(model_trials.read(settings))
    return [
        f"{model.title} is left out, because it failed its trial. To try it again: "
        f"muster model place --model {model.name}"
        for model in own_models.known_models(settings)
        if model.sha256 in rejected and model.name != wish.model
    ]


def _fixed(run: Run, machines: Sequence[Machine], taken: Counter[str]) -> dict[str, Place]:
    """The places of the machines whose model the owner has chosen or stopped."""
    choices, supply = model_choices.read(run.settings), read_supply()
    own = [(m, choices[m.id]) for m in machines if m.id in choices and choices[m.id].is_fixed]
    jobs, trials = ask_nomad(run, model_jobs.read) if own else [], model_trials.read(run.settings)
    models = {model.name: model for model in own_models.known_models(run.settings)}
    fixed: dict[str, Place] = {}
    for machine, choice in own:
        name, model = machine.name, models.get(choice.model)
        if model and not choice.is_stopped:
            runs = any(job.model == model.name and name in job.up for job in jobs)
            fixed[name] = chosen_place(
                machine, model, taken[name], supply, is_running=runs, trials=trials
            )
        else:
            why = "you stopped it" if choice.is_stopped else f"{choice.model} is no longer listed"
            why = f"no model, because {why}. To start one: muster model start {name}"
            fixed[name] = Place(machine=name, level="other", model=None, why=why)
    return fixed


def downloads(settings: Settings, models: Iterable[Model]) -> list[str]:
    """Describe the downloads that the plan requires."""
    return [
        f"{model.title} must be fetched first: {gigabytes(model.download_bytes)}."
        for model in models
        if not model_files.is_fetched(settings, model)
    ]


def memory_taken(run: Run, machines: Sequence[Machine]) -> Counter[str]:
    """Return each machine's memory taken by other Nomad jobs, control node services and other lab
    machines.
    """
    jobs = on_jobs(run, lambda jobs: jobs.memory_in_use(besides=model_jobs.own_jobs(jobs)))
    return reserved(run.settings, machines) + jobs


def stand_in() -> Model:
    return model_files.find_model(model_files.read_catalogue().stand_in)


def available(
    run: Run, machines: Sequence[Machine], taken: Counter[str], plan: Plan, log: Log
) -> Plan:
    """Replan around the models that the hub refuses, so that the preview names what will run."""
    unreachable: list[ServiceUnreachable] = []

    def locate(model: Model) -> None:
        source = model.weights.sources[-1] if model.weights else model
        if not source.url or model == stand_in() or model_files.is_local(run.settings, model):
            return
        if unreachable:
            raise unreachable[0]  # each further attempt would wait for its retries
        try:
            model_files.locate(run.settings, source.url, source.sha256)
        except ServiceUnreachable as error:
            unreachable.append(error)
            raise

    return _replanned(run, machines, taken, plan, log, locate)


def fetched(
    run: Run,
    machines: Sequence[Machine],
    taken: Counter[str],
    plan: Plan,
    log: Log,
    *,
    approved: bool = False,
) -> Plan:
    """Download the plan's models, and replan around those that cannot be downloaded.

    An `approved` plan is never changed: the download's error is raised instead.
    """

    def fetch(model: Model) -> None:
        model_files.fetch(run.settings, model, logged_progress(log))

    if not approved:
        return _replanned(run, machines, taken, plan, log, fetch)
    for model in plan.models:
        fetch(model)
    return plan


def _replanned(
    run: Run,
    machines: Sequence[Machine],
    taken: Counter[str],
    first: Plan,
    log: Log,
    get: Callable[[Model], None],
) -> Plan:
    """Replace each model for which `get` raises a MusterError with the next best, unless the owner
    chose it.
    """
    plan, ready, lost = first, set[str](), list[Model]()
    refused = dict(first.refused) if isinstance(first, Proposal) else {}
    wish = first.wish if isinstance(first, Proposal) else None
    while missing := [model for model in plan.models if model.name not in ready]:
        model = missing[-1]  # the pool comes first, because it decides what else is needed
        try:
            get(model)
            ready.add(model.name)
        except MusterError as error:
            is_chosen = any(each.is_chosen and each.model == model for each in plan.places)
            if model == stand_in() or is_chosen or (wish and wish.model == model.name):
                raise
            log.warning("%s cannot be fetched: %s", model.title, error)
            refused[model.name] = error.detail
            lost.append(model)
            if wish:
                plan = propose(run, machines, taken, wish, log, refused)
            else:
                known = [each for each in eligible(run.settings) if each.name not in refused]
                others = place(machines, known, stand_in(), taken, read_supply())
                plan = Plan(places=tuple(others))
    return _explained(plan, first, lost, refused)


def _explained(plan: Plan, first: Plan, lost: Sequence[Model], why: Mapping[str, str]) -> Plan:
    """Say why the plan lacks the models that the `first` one had."""
    places, pooled = {each.machine: each for each in plan.places}, first.team and first.team.model
    for model in lost:
        before = [p for p in first.places if p.model == model and places[p.machine].model]
        places |= {p.machine: p for p in without(before, model, plan.places, why[model.name])}
    update: dict[str, object] = {"places": tuple(places.values())}
    if isinstance(plan, Proposal) and pooled and pooled in lost:
        update["notes"] = (*plan.notes, f"{pooled.title} cannot be fetched: {why[pooled.name]}")
    return plan.model_copy(update=update)
