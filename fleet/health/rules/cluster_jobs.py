"""Rules for the cluster's jobs and models. They belong to the watch "cluster". Pure."""

from collections.abc import Iterator, Sequence
from datetime import timedelta

from fleet.base.finding import Finding, Fix
from fleet.cluster.jobs.model_names import is_split, pool_words
from fleet.health.cluster_view import CONSUL, NOMAD, Job, Member, View
from fleet.health.rule import Before, rule
from fleet.health.rules.cluster_causes import (
    HOLD,
    causes_on,
    failed_repairs,
    is_item,
    kept,
    waited_for,
    waits_because,
)

# A job that Nomad has deleted cannot be stopped, so its failure would stay for ever.
_FORGOTTEN = timedelta(days=7)
# After so long, a pool's missing machine has stayed away. One that was switched off gets a day.
_STAYS_AWAY, _STAYS_OFF = timedelta(hours=1), timedelta(days=1)


@rule("critical", hold=HOLD)
def job_down(view: View, before: Before) -> Iterator[Finding]:
    """A service has too few healthy instances. Ends when it has them all, or is stopped."""
    return _judged(view, before, view.jobs, "service")


@rule("warning", hold=HOLD)
def job_failed(view: View, before: Before) -> Iterator[Finding]:
    """A batch or periodic job failed or finds no machine. Ends when it succeeds or is stopped."""
    return _judged(view, before, view.jobs, "batch")


@rule("critical", hold=HOLD)
def model_down(view: View, before: Before) -> Iterator[Finding]:
    """An instance of a model does not answer. Ends when its health check passes, or it is gone."""
    jobs = view.jobs and [job for job in view.jobs if not _missing_parts(job, view)]
    yield from _judged(view, [old for old in before if not old.machine], jobs, "model")
    yield from _judged(view, [old for old in before if old.machine], view.models, "model")


@rule("warning", hold=HOLD)
def pooled_model_waits(view: View, before: Before) -> Iterator[Finding]:
    """A pooled model lacks a machine. Ends when that is back, or the models are placed anew."""
    if view.jobs is None:
        yield from kept(view, before)
        return
    earlier = {each.subject: each for each in before}
    for job in view.jobs:
        if missing := _missing_parts(job, view):
            old, names = earlier.get(job.name), [each.name for each in missing]
            is_off = all(each.presence in {"off", "asleep"} for each in missing)
            waited = view.now - ((old and old.since) or view.now)
            is_recent = waited < (_STAYS_OFF if is_off else _STAYS_AWAY) and not is_item(old, view)
            causes = (cause for each in missing for cause in waits_because(each, view, old, job))
            running = (each.name for each in view.jobs if each.up)
            yield Finding(
                subject=job.name,
                values=pool_words([job.name], running)
                | {"machines": ", ".join(names), "count": len(names)},
                causes=tuple(causes) if is_recent else (),
                fix=Fix(tool="flow_place_experts"),
            )


@rule("warning", hold=HOLD)
def pooled_model_stopped(view: View, before: Before) -> Iterator[Finding]:
    """A pooled model has lost its room. Ends when it starts, or the models are placed anew."""
    if view.jobs is None:
        yield from kept(view, before)
        return
    for name in sorted({*view.resting} - {job.name for job in view.jobs if job.up or job.why}):
        values = pool_words([name], (job.name for job in view.jobs if job.up))
        yield Finding(subject=name, values=values, fix=Fix(tool="flow_place_experts"))


def _missing_parts(job: Job, view: View) -> list[Member]:
    return waited_for(job, view) if is_split(job.name) and job.why == "unplaced" else []


def _judged(view: View, before: Before, jobs: Sequence[Job] | None, kind: str) -> Iterator[Finding]:
    if jobs is None:
        # A crash is evidence enough. A busy Nomad must not restart its hold again and again.
        crashed = [old for old in before if old.values["why"] == "failing" and not old.causes]
        yield from crashed
        yield from kept(view, (old for old in before if old not in crashed))
        return
    earlier = {(each.machine, each.subject): each for each in before}
    for job in (each for each in jobs if each.kind == kind):
        old = earlier.pop((job.machine, job.name), None)
        is_paused = job.why and job.name in view.paused
        if job.why == "starting" or is_paused:  # a retry has proved nothing yet
            yield from (each for each in [old] if each and is_item(each, view))
        elif job.why:
            yield _finding(job, view, old)
    for old in earlier.values():
        is_forgotten = old.values["ended"] and old.subject not in view.purged
        if is_forgotten and not old.causes and view.now - (old.since or view.now) < _FORGOTTEN:
            yield old


def _finding(job: Job, view: View, old: Finding | None) -> Finding:
    has_data = job.has_data
    if job.why == "unplaced":
        members = waited_for(job, view, old)
        causes = [waits_because(each, view, old, job) for each in members]
        has_data = bool(members and (has_data or (old and old.values["data"])))
        machines = [each.name for each in members]
    else:
        members = [view.by_name[name] for name in job.machines if name in view.by_name]
        causes = [causes_on(each, view, old, (NOMAD, CONSUL)) for each in members]
        machines = job.machines
    is_run = job.kind == "batch" and job.why == "failing"  # it stays failed, whatever the cause
    is_explained = all(causes) and not is_run and not is_item(old, view)
    repairs = failed_repairs(view, old, machines if job.kind == "model" else ())
    return Finding(
        machine=job.machine,
        subject=job.name,
        severity="warning" if job.up or job.kind == "batch" else "critical",
        values={
            "why": job.why,
            "up": job.up,
            "wanted": job.wanted,
            "machines": ", ".join(machines),
            "data": int(has_data),
            "ended": int(job.has_ended),
            "reason": f": {job.reason.rstrip('.')}" if job.reason else "",
        },
        evidence="\n".join(filter(None, (job.evidence, *repairs))),
        causes=tuple(each for own in causes for each in own if is_explained),
        fix=_fix(job),
    )


def _fix(job: Job) -> Fix | None:
    if job.machine or job.why == "unplaced":
        return None
    if job.kind == "batch":
        return Fix(tool="flow_dispatch_job", arguments={"name": job.name})
    is_alive = job.why in {"unhealthy", "stuck"}
    return Fix(tool="flow_restart_job", arguments={"name": job.name}) if is_alive else None


RULES = (job_down, job_failed, model_down, pooled_model_waits, pooled_model_stopped)
