"""Start model jobs on trial: the previous ones give way only to models that pass."""

import asyncio
import hashlib
import json
from collections.abc import Callable, Collection, Iterator, Mapping, Sequence
from contextlib import contextmanager
from datetime import UTC, datetime
from itertools import accumulate
from typing import Any, NamedTuple

from clients.cluster.connection import reached
from clients.cluster.consul import Service
from clients.cluster.nomad_jobs import Jobs
from clients.cluster.pinned_jobs import machines_of
from clients.ssh.tunnel import tunnel
from fleet.base.host.listening import http_url
from fleet.cluster import credentials, servers
from fleet.cluster.jobs.model_names import is_split
from fleet.home.settings import Settings
from fleet.machines.records import Machine
from fleet.models import choices as model_choices
from fleet.models import trials as model_trials
from fleet.models.description import Model
from fleet.models.splitting import Part
from fleet.models.trials import Share, Trial
from flows.runtime.runs import Run
from flows.steps.cluster.jobs import on_jobs, redactor
from standalone.base.errors import DeadlineExceeded, DeploymentFailed, InvalidRequest, MusterError
from standalone.base.polling import attempts
from tasks.base.retry import Log
from tasks.cluster.deployment import bring_back, start_beside
from tasks.models import model_files, own_models
from tasks.models.trial import Outcome, try_model

Spec = Mapping[str, Any]
_SERVICE, _LOOPBACK = "expert", "127.0.0.1"
_LISTED_SECONDS = 60.0


class NotAdopted(DeploymentFailed):
    """A new model did not pass, and the previous ones are back. New ones stay on `kept`."""

    kept: frozenset[str] = frozenset()


class Candidate(NamedTuple):
    """A model's instance, with its trial before any verdict."""

    model: Model
    trial: Trial


def candidate(
    model: Model, job: str, text: str, machines: Sequence[Machine], parts: Sequence[Part] = ()
) -> Candidate:
    """The instance of a job with this text. The first of its machines answers."""
    cpus = [(m.hardware.cpu_model, m.hardware.cores) for m in machines if m.hardware]
    setup = repr((text, cpus, model_files.read_catalogue().engine.version))
    shares = (
        Share(machine=p.machine, first_layer=last - p.layers + 1, last_layer=last, memory=p.memory)
        for p, last in zip(parts, accumulate(p.layers for p in parts), strict=True)
    )
    trial = Trial(
        job=job,
        model=model.name,
        sha256=model.sha256,
        machine=machines[0].name,
        parts=tuple(shares),
        setup=hashlib.sha256(setup.encode()).hexdigest()[:16],
        verdict="pending",
        at=datetime.now(UTC),
    )
    return Candidate(model, trial)


def switch(
    run: Run,
    texts: Sequence[str],
    candidates: Sequence[Candidate],
    running: Collection[str],
    await_all: Callable[[], object],
    log: Log,
) -> None:
    """Replace the `running` jobs by those in `texts`, whose instances are the `candidates`.

    Raises NotAdopted if a new instance does not start or does not pass.
    """
    settings, redact, earlier = run.settings, redactor(run), model_trials.read(run.settings)
    specs = on_jobs(run, lambda jobs: {name: jobs.observe(name).spec for name in running})
    previous = {name: spec for name, spec in specs.items() if _is_in_use(name, spec, earlier)}
    due = [
        Candidate(model, start)
        for model, trial in candidates
        if (start := before_start(trial, earlier, previous.get(trial.job)))
    ]
    model_trials.record(settings, *(each.trial for each in due))
    new = {each.trial.job for each in due if not each.trial.is_adopted}
    old, rest, fault = set(running) - {each.trial.job for each in candidates}, list[str](), ""
    try:
        rest = on_jobs(run, lambda jobs: start_beside(jobs, old, texts, redact, log))
        await_all()
    except (DeploymentFailed, DeadlineExceeded, InvalidRequest) as error:
        if not (new or old):
            raise
        fault = error.detail
    results = [
        _tried(run, each, known_verdict(each.trial.sha256, earlier, previous), log, waits=not fault)
        for each in due
    ]
    failed = [each for each in results if not each.is_adopted]
    if not (failed or fault):
        on_jobs(run, lambda jobs: _stop(jobs, rest))
        return
    # What passed on a machine that had no model takes nothing away, so it stays.
    taken = {name for spec in previous.values() for name in _machines(spec)}
    undone = {t.job for _, t in candidates if taken.intersection(t.machines)}
    undone |= {each.job for each in failed}
    model_trials.record(settings, *_reinstated(previous, earlier, model_trials.read(settings)))
    stopped = (undone | old) - previous.keys()
    late = on_jobs(run, lambda jobs: bring_back(jobs, previous, stopped, redact, log))
    error = _refusal(failed, fault, previous.keys() - late, late)
    error.kept = frozenset(m for _, t in candidates if t.job not in undone for m in t.machines)
    raise error


def before_start(trial: Trial, earlier: Sequence[Trial], spec: Spec | None) -> Trial | None:
    """The record with which an instance starts; None if it needs no trial. Pure.

    `spec` is its job, if that is in use. An instance that already serves the file stays in use.
    """
    last = model_trials.current(earlier, trial.job, trial.machine)
    if last and last.is_adopted and last.writing and last.setup == trial.setup:
        return None
    is_there = spec and _serves(spec, trial.sha256) and set(trial.machines) <= _machines(spec)
    if is_there and (last is None or last.is_adopted):
        return trial.model_copy(update=_judgement(last) if last else {"verdict": "untried"})
    return trial


def known_verdict(
    sha256: str, earlier: Sequence[Trial], previous: Mapping[str, Spec]
) -> dict[str, Any]:
    """The verdict of a file that has passed before or is in use; it is only timed again. Pure."""
    passed = [each for each in earlier if (each.sha256, each.verdict) == (sha256, "passed")]
    if passed and sha256 not in model_trials.rejected(earlier):
        return _judgement(passed[-1])
    is_timed = any((each.sha256, each.verdict) == (sha256, "timed") for each in earlier)
    is_used = any(_serves(spec, sha256) for spec in previous.values())
    return {"verdict": "untried"} if is_used and not is_timed else {}


def finish_trials(run: Run, log: Log) -> None:
    """Try the healthy models whose run ended before their trial, and stop those that fail.

    The caller holds the lock of the models.
    """
    earlier = model_trials.read(run.settings)
    models = {model.sha256: model for model in own_models.known_models(run.settings)}
    for trial in model_trials.pending(earlier):
        if trial.sha256 in models and _service(run, trial, 0):
            known = known_verdict(trial.sha256, earlier, {})
            result = _tried(run, Candidate(models[trial.sha256], trial), known, log, waits=False)
            now = model_trials.read(run.settings)
            spec = on_jobs(run, lambda jobs, name=result.job: jobs.observe(name).spec)
            if result.verdict == "failed" and not _is_in_use(result.job, spec, now):
                on_jobs(run, lambda jobs, name=result.job: _stop(jobs, [name]))


@contextmanager
def undone_unless_adopted(settings: Settings) -> Iterator[None]:
    """After NotAdopted, put the saved placement and the owner's choices back, so that no repair
    starts the model again.
    """
    order, choices = model_choices.last_order(settings), model_choices.read(settings)
    try:
        yield
    except NotAdopted as error:
        model_choices.put_back(settings, order, choices, error.kept)
        raise


def _tried(run: Run, one: Candidate, known: Mapping[str, Any], log: Log, *, waits: bool) -> Trial:
    """Run one trial, and store its result. An instance that is in use stays so in any case."""
    model, trial = one
    log.info("Trying %s on %s.", model.title, ", ".join(trial.machines))
    try:
        service = _service(run, trial, _LISTED_SECONDS if waits else 0)
        outcome = Outcome(verdict="broken", reason="it is not running")
        if service:
            acts = model.tools or "general" in model.domains  # a specialist gets no actions
            outcome = asyncio.run(_ask(run, service, model, calls=acts and not known))
    except MusterError as error:
        outcome = Outcome(verdict="broken", reason=f"it cannot be reached: {error.detail}")
    found = outcome.model_dump() | {"reason": redactor(run)(outcome.reason).rstrip(".")}
    if outcome.verdict == "timed":
        found |= known
    result = trial.model_copy(update=found | {"at": datetime.now(UTC)})
    if trial.is_adopted and not result.is_adopted:
        log.warning("%s stays in use, but cannot be timed: %s.", model.title, result.reason)
        return trial
    (log.info if result.is_adopted else log.warning)("%s", result.sentence)
    model_trials.record(run.settings, result)
    return result


def _service(run: Run, trial: Trial, seconds: float) -> Service | None:
    """The instance, once Consul lists it as healthy."""

    async def healthy() -> list[Service]:
        async with reached(run.settings, servers.members(run.records.fleet())) as cluster:
            names = {_SERVICE, run.settings.expert_service}
            return [each for name in names for each in (await cluster.consul.passing(name))[0]]

    for _ in attempts(seconds, pause=2):
        for each in asyncio.run(healthy()):
            if (each.meta.get("name"), each.node) == (trial.job, trial.machine):
                return each
    return None


async def _ask(run: Run, service: Service, model: Model, *, calls: bool) -> Outcome:
    key = credentials.expert_key(run.settings).read_text(encoding="ascii").strip()

    async def ask(host: str, port: int) -> Outcome:
        url = http_url(host, port)
        return await asyncio.to_thread(
            try_model, url, key, model.name, tools=model.tools, calls=calls
        )

    if service.address != _LOOPBACK:  # from the site's own template
        return await ask(service.address or service.node_address, service.port)
    machine = next(each for each in run.records.fleet() if each.name == service.node)
    async with tunnel(run.settings, machine, service.port) as (port,):
        return await ask(_LOOPBACK, port)


def _reinstated(
    previous: Mapping[str, Spec], earlier: Sequence[Trial], now: Sequence[Trial]
) -> Iterator[Trial]:
    """The records under which the agent uses the previous jobs again."""
    for job, machine in ((job, m) for job, spec in previous.items() for m in _machines(spec)):
        then, since = (model_trials.current(each, job, machine) for each in (earlier, now))
        if then and then != since:
            yield then
        elif not then and since and not since.is_adopted:
            unknown = {"sha256": "", "verdict": "untried", "at": since.at}
            yield Trial.model_validate(
                unknown | since.model_dump(include={"job", "model", "machine"})
            )


def _refusal(
    failed: Sequence[Trial], fault: str, back: Collection[str], late: Collection[str]
) -> NotAdopted:
    said = [fault, *(each.sentence for each in failed)]
    if back:
        said.append(f"Muster keeps what ran before: {', '.join(sorted(back))}.")
    said += [f"{name} was started again, but does not run yet." for name in sorted(late)]
    remedy = "Let Muster choose another model: muster model place"
    if not any(each.verdict == "failed" for each in failed):
        remedy = f"See why: muster job status {failed[0].job if failed else ''}".strip()
    return NotAdopted(" ".join(filter(None, said)), remedy=remedy)


def _stop(jobs: Jobs, names: Collection[str]) -> None:
    for name in names:
        jobs.stop(name)


def _is_in_use(job: str, spec: Spec, trials: Sequence[Trial]) -> bool:
    """Whether the agent may use one of the job's instances. A pool has only one."""
    own = [model_trials.current(trials, job, name) for name in _machines(spec)]
    if is_split(job):
        own = [t for t in trials if t.job == job and set(t.machines) == _machines(spec)][-1:]
    return not spec["Stop"] and (not own or any(t is None or t.is_adopted for t in own))


def _machines(spec: Spec) -> set[str]:
    return {name for group in spec["TaskGroups"] for name in machines_of(group)}


def _serves(spec: Spec, sha256: str) -> bool:
    return sha256 in json.dumps(spec["TaskGroups"])


def _judgement(trial: Trial) -> dict[str, Any]:
    return trial.model_dump(include={"verdict", "right", "asked"})
