"""Change the language model of one machine, and leave those of the others as they are."""

import json
from collections import Counter
from collections.abc import Collection, Sequence
from contextlib import nullcontext
from typing import Any

from prefect.artifacts import create_markdown_artifact

from clients.cluster import model_jobs, workload
from clients.cluster.model_jobs import ModelJob, job_on
from clients.muster_api import chosen_machine
from fleet.base.frozen import Frozen
from fleet.base.messages import translate
from fleet.cluster import servers
from fleet.cluster.jobs.model_names import names_for, pool_words
from fleet.cluster.jobs.plan_digest import DIGEST_ARTIFACT, digest_of, require_approved
from fleet.machines.records import Machine
from fleet.models import choices, pool_pauses
from fleet.models import trials as model_trials
from fleet.models.choices import AUTO, PARTIAL, ModelChoice, last_order, order_path
from fleet.models.description import Model
from fleet.models.placement import Place, chosen_place, place
from flows.runtime.progress import logged_progress
from flows.runtime.runs import Run, label_run
from flows.runtime.step import run_step
from flows.steps.cluster.jobs import ask_nomad
from flows.steps.cluster.pool_pauses import pause_on
from flows.steps.models.engines import read_supply
from flows.steps.models.jobs import Plan, serve
from flows.steps.models.placing import PLAN, at_work, bring, models_lock
from flows.steps.models.plan import Wish, available, downloads, eligible, memory_taken, stand_in
from flows.steps.models.trial import undone_unless_adopted
from standalone.base.atomic_files import atomic_write
from standalone.base.errors import InvalidRequest, MusterError
from tasks.base.retry import Log
from tasks.machines.waiting import wait_until
from tasks.models import model_files, own_models

_STOP_SECONDS = 120.0


class Change(Frozen):
    """One machine's new place, and what that means for the machines that share a job with it.

    `others` keep their model. `dropped` are off or drained, and Nomad deploys no job that names
    them. `untouched` are the models of all other jobs. The machine leaves the `pools`.
    """

    own: Place
    before: str | None
    others: tuple[Place, ...] = ()
    dropped: tuple[str, ...] = ()
    untouched: tuple[str, ...] = ()
    pools: tuple[str, ...] = ()

    @property
    def plan(self) -> Plan:
        return Plan(places=tuple(sorted((self.own, *self.others), key=lambda each: each.machine)))

    @property
    def sentences(self) -> list[str]:
        name, new = self.own.machine, self.own.model.name if self.own.model else None
        said = [self.own.sentence]
        if self.before not in {None, new}:
            said.append(f"{name} stops serving {self.before}.")
        sharing = [p.machine for p in self.others if p.model and p.model.name == self.before != new]
        if sharing:
            said.append(f"{self.before} stays on {', '.join(sharing)}, but may restart there.")
        if self.dropped:
            away = ", ".join(self.dropped)
            said.append(f"Off or drained, and so left out of the model's job: {away}.")
        if self.pools:
            jobs = [*self.untouched, *(names_for(m.name)[0] for m in self.plan.models)]
            said.append(
                translate("pool-leaves", "en", machine=name, **pool_words(self.pools, jobs))
            )
        return said


def member_named(run: Run, name: str) -> Machine:
    """The member with this name; the run is tagged with it. Raises NotFound or InvalidRequest."""
    machine = chosen_machine(name, run.records.fleet())
    label_run([machine.name])
    if not servers.members([machine]):
        raise InvalidRequest(
            f"{machine.name} is not in the cluster.", remedy="Add it: muster cluster create"
        )
    return machine


def follow_choice(
    run: Run,
    machine: Machine,
    choice: ModelChoice,
    log: Log,
    *,
    check: bool = False,
    digest: str | None = None,
) -> str:
    """Make a machine serve what the owner chose, and record the choice. With `check`, only plan."""
    with nullcontext() if check else models_lock(run, log):
        change, is_there = run_step("plan", lambda: _planned(run, machine, choice, log))
        new = change.own.model
        approved = repr((machine.id, new and (new.name, new.sha256), *change.pools))
        command = "stop" if choice.is_stopped else "start"
        require_approved(approved, digest, f"muster model {command} {machine.name}")
        sentences = [*change.sentences, *downloads(run.settings, [new] if new else [])]
        for sentence in sentences:
            log.info(sentence)
        if check:
            create_markdown_artifact("\n".join(f"- {each}" for each in sentences), key=PLAN)
            create_markdown_artifact(digest_of(approved), key=DIGEST_ARTIFACT)
            return "Nothing was changed."
        with undone_unless_adopted(run.settings):
            _prepare(run, machine, change, log)
            choices.record(run.settings, machine.id, choice)
            if change.pools:
                pause_on(run, machine.name, log, needs_plan=True)
            elif not choice.is_fixed:
                pool_pauses.offer_room(run.settings, run.id)
            run_step("deploy and wait until healthy", lambda: _deploy(run, change, log))
        if new is None and change.before and is_there:
            run_step("verify", lambda: _await_end(run, machine.name, change.before or ""))
    told = f"{machine.name} serves {new.title if new else 'no model'}."
    log.info(told)
    return told


def resume_choice(run: Run, machine: Machine, log: Log) -> None:
    """Start a machine's chosen model if it was left out while the machine was off or drained."""
    try:
        choice, order = choices.read(run.settings).get(machine.id), last_order(run.settings)
        is_wanted = choice and choice.is_fixed and not choice.is_stopped
        if choice and is_wanted and machine.name not in order.get("machines", ()):
            with models_lock(run, log, is_automatic=True):
                follow_choice(run, machine, choice, log)
    except MusterError as error:
        log.warning("%s does not get its language model back: %s", machine.name, error)


def change_of(
    own: Place, jobs: Sequence[ModelJob], able: Collection[str], models: Sequence[Model]
) -> Change:
    """What giving a machine the place `own` changes among these jobs. Pure."""
    name = own.machine
    pools = [job for job in jobs if job.is_split and name in job.machines]
    jobs = [job for job in jobs if job not in pools]
    before = job_on(jobs, name)
    joined = names_for(own.model.name)[0] if own.model else None
    touched = [job for job in jobs if name in job.machines or job.name == joined]
    sharing = {other: job.model for job in touched for other in sorted(job.machines - {name})}
    return Change(
        own=own,
        before=before.model if before else None,
        others=tuple(
            Place(machine=other, level="other", model=model_files.find_model(model, models), why="")
            for other, model in sharing.items()
            if other in able
        ),
        dropped=tuple(other for other in sharing if other not in able),
        untouched=tuple(job.name for job in jobs if job not in touched),
        pools=tuple(job.name for job in pools),
    )


def _planned(run: Run, machine: Machine, choice: ModelChoice, log: Log) -> tuple[Change, bool]:
    """The change, and whether the machine is at work."""
    members = servers.members(run.records.fleet())
    able = {each.name for each in at_work(run.settings, members)}
    jobs, models = ask_nomad(run, model_jobs.read), own_models.known_models(run.settings)
    job = job_on(jobs, machine.name)
    if job and job.is_split and not choice.is_fixed:
        raise InvalidRequest(
            f"Muster already chooses for {machine.name}: it holds a part of {job.model}.",
            remedy="To place all models anew: muster model place",
        )
    if choice.is_stopped:
        why = "no model, until you start one on it."
        own = Place(machine=machine.name, level="other", model=None, why=why)
    elif machine.name in able:
        job = job_on([each for each in jobs if not each.is_split], machine.name)
        is_running = bool(job and job.model == choice.model and machine.name in job.up)
        own = _place(run, machine, choice.model, memory_taken(run, members), is_running, log)
    else:
        raise InvalidRequest(
            f"{machine.name} is off, drained or not ready, so it cannot get a model now.",
            remedy="Wake or undrain it, and try again.",
        )
    return change_of(own, jobs, able, models), machine.name in able


def _place(
    run: Run, machine: Machine, name: str, taken: Counter[str], is_running: bool, log: Log
) -> Place:
    """The machine with this model. Raises if that does not fit or cannot be downloaded."""
    models, supply = own_models.known_models(run.settings), read_supply()
    trials = model_trials.read(run.settings)
    if name == AUTO:
        (own,) = place([machine], eligible(run.settings), stand_in(), taken, supply, trials)
    else:
        model = model_files.find_model(name, models)
        own = chosen_place(
            machine, model, taken[machine.name], supply, is_running=is_running, trials=trials
        )
    if own.model is None:
        raise InvalidRequest(own.sentence, remedy="Choose another model or another machine.")
    return available(run, [machine], taken, Plan(places=(own,)), log).places[0]


def _prepare(run: Run, machine: Machine, change: Change, log: Log) -> None:
    """Bring the new model to the machine, and update the saved placement."""
    before = last_order(run.settings)
    order: dict[str, Any] = before or {PARTIAL: True, "machines": {}}
    gone = {machine.name, *change.dropped}
    order = order | {"machines": {k: v for k, v in order["machines"].items() if k not in gone}}
    if change.before and order.get("wish", {}).get("model") == change.before:
        order["wish"] = Wish().model_dump()  # or the next drain would start it elsewhere
    if (model := change.own.model) is None:
        atomic_write(order_path(run.settings), json.dumps(order))
        return
    progress = logged_progress(log)
    run_step("download model", lambda: str(model_files.fetch(run.settings, model, progress)))
    try:
        bring(run, [machine], Plan(places=(change.own,)), order, log)
    except BaseException:
        # The old model still runs, and the hourly check repairs it from the saved placement.
        if before:
            atomic_write(order_path(run.settings), json.dumps(before))
        else:
            order_path(run.settings).unlink(missing_ok=True)
        raise


def _deploy(run: Run, change: Change, log: Log) -> None:
    known = own_models.known_models(run.settings)
    beside = [m for m in known if set(names_for(m.name)) & set(change.untouched)]
    serve(run, change.plan, log, keep=change.untouched, beside=beside)


def _await_end(run: Run, machine: str, model: str) -> None:
    def has_ended() -> bool:
        live = {(each.job, each.machine) for each in ask_nomad(run, workload.allocations)}
        return (names_for(model)[0], machine) not in live

    remedy = f"See why: muster job status {names_for(model)[0]}"
    wait_until(has_ended, _STOP_SECONDS, f"{model} still runs on {machine}", remedy)
