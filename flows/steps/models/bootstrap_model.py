"""Move a control node's own language model into a Nomad job, once."""

from collections.abc import Collection
from pathlib import Path

from fleet.cluster import credentials
from fleet.home import todo
from fleet.home.settings import Settings
from fleet.home.state.reading import intact
from fleet.machines.records import Machine
from fleet.models.choices import last_order, order_path
from flows.runtime.runs import Run, now
from flows.steps.cluster.jobs import on_jobs, redactor
from flows.steps.models.jobs import hosts, read_coverage
from flows.steps.models.placing import models_lock, place_on
from flows.steps.models.plan import Wish, local_model
from standalone.base.atomic_files import atomic_write
from standalone.base.errors import MusterError
from tasks.base.retry import Log

_CHECK = "bootstrap-agent"
_STARTED, _DONE = "started", "done"


def serve_model(run: Run, here: Machine, log: Log) -> str:
    """Serve the control node's model as a Nomad job, unless the owner has decided otherwise.

    A failure goes to TODO.md and is not raised: systemd still serves the model. The caller must not
    hold the machine's lock.
    """
    entries: list[todo.Entry] = []
    try:
        with models_lock(run, log):
            told = _serve(run, here, log)
    except (MusterError, OSError) as error:
        told = f"No model runs as a job on {here.name}: {error}"
        log.warning("%s", told)
        reason = "No model runs as a job. Try again: muster cluster agent"
        entries = [
            run.todo_entry(f"{_CHECK}+model", here.name, "serve a model", reason, str(error))
        ]
    gone = todo.no_longer_found(_CHECK, entries, now())
    todo.update(run.settings.todo_file, entries, gone, redactor(run))
    return told


def why_not(settings: Settings, *, state: str, is_placed: bool, jobs: Collection[str]) -> str:
    """Why no model is placed, as a sentence; empty if one should be. Pure.

    `state` is how far an earlier run came, `is_placed` whether the owner has placed models, and
    `jobs` names the model jobs that are not stopped.
    """
    if not settings.bootstrap_model:
        return "No model is placed, because the setting `bootstrap_model` is off."
    if not settings.local_expert or settings.experts or settings.consul_url:
        return "No model is placed, because the settings say where the agent's models are."
    if state == _STARTED and not is_placed:
        return ""
    if jobs:
        return f"The models stay as they are: {', '.join(sorted(jobs))}."
    if is_placed or state == _DONE:
        return "No model job runs. To start one again: muster model place"
    return ""


def _serve(run: Run, here: Machine, log: Log) -> str:
    settings = run.settings
    record = _record(settings)
    state, _, earlier = read_record(settings).partition(" ")
    # A run that was killed leaves its placement behind.
    is_placed = bool(last_order(settings)) and not (
        state == _STARTED and _is_own(settings, earlier)
    )
    # A new disk lacks the files of the model that the job serves.
    if state == _DONE and not is_placed and any(here.name in j.down for j in read_coverage(run)):
        state = _STARTED
    if reason := why_not(settings, state=state, is_placed=is_placed, jobs=on_jobs(run, hosts)):
        log.info("%s", reason)
        return reason
    model = local_model(settings).name
    atomic_write(record, f"{_STARTED} {model}")
    try:
        told = place_on(run, [here], _wish(model), log)
    finally:
        # With a saved placement, draining any machine would place models on all of them.
        if _is_own(settings, model):
            order_path(settings).unlink()
    atomic_write(record, f"{_DONE} {model}")
    return told


def _wish(model: str) -> Wish:
    return Wish(model=model, over=1)


def _is_own(settings: Settings, model: str) -> bool:
    """Whether the saved placement is the one that this module makes for the model."""
    return last_order(settings).get("wish") == _wish(model).model_dump()


def read_record(settings: Settings) -> str:
    """`started MODEL` or `done MODEL`; empty before the first run. Raises DamagedFile."""
    record = intact(settings.home, _record(settings))
    return record.read_text("utf-8") if record.exists() else ""


def _record(settings: Settings) -> Path:
    """Nomad forgets a stopped job after some hours; this file remembers that there was one."""
    return credentials.folder_of(settings) / "bootstrap-model"
