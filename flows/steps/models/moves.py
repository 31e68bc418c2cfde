"""Place the approved language models anew when a machine or its memory leaves or returns."""

from collections.abc import Collection, Sequence, Set
from contextlib import suppress

from clients.cluster import model_jobs
from fleet.cluster.jobs.model_names import is_split, model_of
from fleet.machines.records import Machine
from fleet.models import pool_pauses
from fleet.models.choices import PARTIAL, ModelChoice, last_order
from flows.runtime.runs import Run
from flows.steps.cluster.jobs import ask_nomad, on_jobs
from flows.steps.cluster.pool_pauses import pause_on
from flows.steps.models.choice import follow_choice, resume_choice
from flows.steps.models.jobs import depends_on, hosts
from flows.steps.models.placing import at_work, models_lock, place_on
from flows.steps.models.plan import Wish
from standalone.base.errors import DeploymentFailed, InvalidRequest, MusterError
from tasks.base.retry import Log


def move_models_away(run: Run, members: Sequence[Machine], leaving: Machine, log: Log) -> None:
    """Move the models that depend on this machine to others on which they fit."""
    order = last_order(run.settings)
    # Models that the owner started one by one stay where they are.
    if order and not order.get(PARTIAL) and depends_on(on_jobs(run, hosts), leaving.name):
        place_again(run, members, log, without=leaving.name)


def drop_from_placement(run: Run, members: Sequence[Machine], leaving: Machine, log: Log) -> None:
    """Redo the model placement without a machine that is leaving for good."""
    order = last_order(run.settings)
    if leaving.name not in order.get("machines", ()) or len(members) == 1:
        return
    if not order.get(PARTIAL):
        place_again(run, members, log, without=leaving.name)
        return
    try:
        with models_lock(run, log, is_automatic=True):
            follow_choice(run, leaving, ModelChoice(is_stopped=True), log)
    except MusterError as error:
        log.warning("the language models stay as they are: %s", error)


def restore_models(run: Run, members: Sequence[Machine], returned: Machine, log: Log) -> None:
    """Reassign a model to a machine whose model was moved away."""
    order = last_order(run.settings)
    if order.get(PARTIAL):
        resume_choice(run, returned, log)
    elif order and (returned.name not in order["machines"] or pool_pauses.resting(run.settings)):
        place_again(run, members, log)


def place_again(run: Run, members: Sequence[Machine], log: Log, *, without: str = "") -> None:
    """Place the models that run, and those that Muster has stopped by itself. It adds no other.

    A failure is only logged. After one that may pass, the hourly check tries a paused pool again.
    """
    try:
        # The one that leaves may be the only server, so it is left out after the cluster was asked.
        able = [each for each in at_work(run.settings, members) if each.name != without]
        if without:
            pause_on(run, without, log, needs_plan=True)
        with models_lock(run, log, is_automatic=True):
            _place_approved(run, able, log)
    except MusterError as error:
        log.warning("the language models stay as they are: %s", error)


def wishes_to_try(wish: Wish, models: Collection[str]) -> list[Wish]:
    """The owner's wish, then the same on any number of machines, then none. Pure."""
    own = [wish, Wish(model=wish.model)] if wish.model in models else []
    return list(dict.fromkeys([*own, Wish()]))


def _place_approved(run: Run, machines: Sequence[Machine], log: Log) -> None:
    settings, names = run.settings, [each.name for each in machines]
    wish, pause = last_order(settings).get("wish", {}), pool_pauses.read(settings)
    approved = _running(run) | pool_pauses.resting(settings) | (pause.jobs if pause else set())
    models, may_pool = set(map(model_of, approved)), any(map(is_split, approved))
    *first, last = wishes_to_try(Wish.model_validate(wish), models)

    def place() -> None:
        for each in first:
            with suppress(InvalidRequest):  # it no longer fits
                place_on(run, machines, each, log, only=models, may_pool=may_pool)
                return
        place_on(run, machines, last, log, only=models, may_pool=may_pool)

    will_retry = True
    try:
        if approved:
            place()
        will_retry = False
    except InvalidRequest, DeploymentFailed:
        will_retry = False
        raise
    finally:
        # The placement has replaced these. They bring a model back once there is room again.
        pool_pauses.update(settings, {"wish": wish})
        pool_pauses.set_resting(settings, approved, names)
        if pause and will_retry and not pool_pauses.read(settings):
            pool_pauses.write(settings, pause)
        elif not will_retry:
            pool_pauses.end(settings, pause)
            _record_resting(run, approved, names, log)


def _record_resting(run: Run, approved: Set[str], machines: Collection[str], log: Log) -> None:
    resting = approved - _running(run)
    pool_pauses.set_resting(run.settings, resting, machines)
    for job in filter(is_split, sorted(resting)):
        log.warning("The pooled model %s stays stopped until there is room.", model_of(job))


def _running(run: Run) -> set[str]:
    return {job.name for job in ask_nomad(run, model_jobs.read)}
