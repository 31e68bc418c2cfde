"""Give members back the language models that they should serve, as after a reinstallation."""

from collections.abc import Sequence
from functools import partial

from clients.cluster import pools
from fleet.cluster import servers
from fleet.cluster.status import Finding
from fleet.machines.records import Machine
from fleet.models import pool_pauses, trials
from fleet.models.choices import last_order
from flows.runtime.runs import Run, machines_held
from flows.runtime.step import run_step
from flows.steps.cluster.jobs import on_jobs
from flows.steps.cluster.join import play_again
from flows.steps.cluster.pool_pauses import pause, pools_of
from flows.steps.models.choice import resume_choice
from flows.steps.models.jobs import read_coverage, revive
from flows.steps.models.moves import place_again
from flows.steps.models.placing import PLAYBOOK, at_work, models_lock
from flows.steps.models.trial import finish_trials
from standalone.base.errors import MusterError
from tasks.base.retry import Log

_START_SECONDS = 180.0


def repair_models(run: Run, machines: Sequence[Machine], log: Log) -> list[Finding]:
    """Copy the model again to each of these machines that does not serve it, and start it.

    Returns a finding for each machine that still does not serve its model.
    """
    for machine in machines:
        resume_choice(run, machine, log)
    _finish_trials(run, log)
    placed = last_order(run.settings).get("machines", ())
    if not any(machine.name in placed for machine in machines):
        return []
    try:
        down = {name: job.job for job in read_coverage(run) for name in job.down}
    except MusterError as error:
        log.warning("The language models cannot be checked: %s", error)
        return []
    lacking = [each for each in machines if each.name in down and each.name in placed]
    if not lacking:
        return []
    names, cause = {machine.name for machine in lacking}, ""
    log.info("Bringing the language model back to %s.", ", ".join(sorted(names)))
    try:
        with machines_held(run, lacking, log):
            play_again(PLAYBOOK, lacking)
        found = run_step("wait for the models", lambda: revive(run, names, _START_SECONDS, log))
        down = {name: job.job for job in found for name in job.down}
    except MusterError as error:
        cause = f" {error.detail}"
    return [
        Finding(
            topic="model",
            where=name,
            text=f"{name} does not serve its language model.{cause} See why: muster job status "
            f"{down[name]}. To place it again: muster model place",
        )
        for name in sorted(names & down.keys())
    ]


def _finish_trials(run: Run, log: Log) -> None:
    """The agent uses no model whose start was cancelled before its trial."""
    if trials.pending(trials.read(run.settings)):
        try:
            with models_lock(run, log, is_automatic=True):
                finish_trials(run, log)
        except MusterError as error:
            log.warning("The new language models cannot be tried now: %s", error)


def repair_pools(run: Run, log: Log) -> None:
    """Plan a pool anew that has lost a member or its memory; retry one whose start has failed.

    A pool whose member is only away waits for it.
    """
    if not last_order(run.settings):
        return
    members = servers.members(run.records.fleet())
    try:
        for job in pools_of(run):
            is_crowded_out = partial(pools.is_crowded_out, name=job.name)
            if job.machines - {each.name for each in members} or (
                job.placed != job.machines and on_jobs(run, is_crowded_out)
            ):
                pause(run, [job], log, needs_plan=True)
            elif job.up != job.machines and on_jobs(
                run, partial(pools.retry_deployment, name=job.name)
            ):
                log.info("Starting the pooled model %s again.", job.model)
        if pool_pauses.resting(run.settings):
            able = [each.name for each in at_work(run.settings, members)]
            if pool_pauses.has_new_room(run.settings, able):
                pool_pauses.offer_room(run.settings, run.id)
    except MusterError as error:
        log.warning("The pooled model cannot be checked: %s", error)
    if (paused := pool_pauses.due(run.settings, run.id)) and paused.needs_plan:
        place_again(run, members, log)


def restore_model(run: Run, machine_id: str, log: Log) -> None:
    """Give a machine that has just joined its model. It is ready even if that fails."""
    for finding in repair_models(run, [run.records.machine(machine_id)], log):
        log.warning(finding.text)
