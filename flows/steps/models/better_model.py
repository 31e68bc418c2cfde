"""Tell the owner once when the cluster's machines could serve a better language model."""

import asyncio
from collections.abc import Collection, Sequence
from contextlib import suppress

from clients.cluster import model_jobs
from clients.muster_api import MusterApi
from fleet.cluster import servers
from fleet.machines.records import Machine
from fleet.models import offer as model_offer
from fleet.models.description import Model
from fleet.models.offer import Told
from flows.runtime.runs import Run
from flows.steps.cluster.jobs import ask_nomad
from flows.steps.models import plan as expert_plan
from flows.steps.models.bootstrap_model import why_not
from flows.steps.models.jobs import Plan
from flows.steps.models.placing import at_work
from standalone.base import locks
from standalone.base.errors import MusterError
from tasks.base.retry import Log
from tasks.models import model_files, own_models
from tasks.models.download_policy import why_not_automatic

BETTER_MODEL = "better-model"
_LOCK_SECONDS = 60.0


def offer_better_model(run: Run, log: Log) -> None:
    """Plan with the members that are new, and announce a better model. It changes no model.

    A failure is only logged, and the hourly check tries again.
    """
    settings = run.settings
    if why_not(settings, state="", is_placed=False, jobs=()):
        return
    lock = settings.locks_dir / "model-offers.lock"
    try:
        with locks.hold(lock, what="the models' offer", timeout=_LOCK_SECONDS, waiting=log.info):
            told, members = model_offer.read_told(settings), servers.members(run.records.fleet())
            able = at_work(settings, members) if _ids(members) - told.machines else []
            if _ids(able) - told.machines:
                models = told.models | _announce(run, able, told.models, log)
                seen = Told(machines=told.machines | _ids(able), models=models)
                model_offer.record_told(settings, seen)
    except (MusterError, OSError) as error:
        log.warning("Muster cannot tell whether a better language model would fit: %s", error)


def news(plan: Plan, known: Sequence[Model]) -> tuple[Model, str] | None:
    """The plan's best model and a message about it, if it beats those that are `known`. Pure."""
    best = max((each for each in plan.models if each.tools), key=lambda m: m.rank, default=None)
    if best is None or any(each.rank >= best.rank for each in known):
        return None
    if plan.team and plan.team.model == best:
        who = f"{', '.join(part.machine for part in plan.team.parts)} together"
    else:
        who = next(each.machine for each in plan.places if each.model == best)
    return best, (
        f"{who} can run a better language model: {best.title}. To see what it takes, and to "
        "approve it, open the Models page or run: muster model place"
    )


def _announce(run: Run, able: Sequence[Machine], offered: Collection[str], log: Log) -> set[str]:
    """Return the name of the model that was announced, if any."""
    settings, listed = run.settings, own_models.known_models(run.settings)
    names = {*offered, *(job.model for job in ask_nomad(run, model_jobs.read))}
    known = [expert_plan.local_model(settings), *(each for each in listed if each.name in names)]
    # Where Muster may not download unasked, it does not ask the hub either.
    closed = why_not_automatic(settings)
    refused = {m.name: closed for m in listed if closed and not model_files.is_local(settings, m)}
    taken, wish = expert_plan.memory_taken(run, able), expert_plan.Wish(asks=True)
    plan: Plan = expert_plan.propose(run, able, taken, wish, log, refused)
    if news(plan, known):
        plan = expert_plan.available(run, able, taken, plan, log)
    if not (found := news(plan, known)):
        return set()
    model, text = found
    log.info("%s", text)
    expert_plan.publish_offer(plan)
    run.records.note_fleet(BETTER_MODEL, text, {"model": model.name})
    with suppress(MusterError):  # the timeline and the page have it
        asyncio.run(_notify(run, f"{BETTER_MODEL}-{model.sha256[:16]}", text))
    return {model.name}


async def _notify(run: Run, key: str, text: str) -> None:
    api = MusterApi(run.settings)
    try:
        await api.notify(key, text)
    finally:
        await api.close()


def _ids(machines: Sequence[Machine]) -> frozenset[str]:
    return frozenset(each.id for each in machines)
