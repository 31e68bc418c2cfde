"""Deploy a job on the cluster, and wait until it is healthy or rolled back."""

import time
from collections.abc import Callable, Iterable, Mapping, Sequence
from contextlib import suppress

from clients.cluster.job_queries import OUTPUT
from clients.cluster.job_status import FINITE, Observed, Raw
from clients.cluster.nomad_jobs import Job, Jobs
from clients.cluster.task_failures import TaskFailure, failures_of
from clients.errors import Conflict, NotFound
from fleet.applications.job import START_SECONDS
from fleet.applications.job_files import JobFile
from fleet.base.messages import localized
from fleet.cluster.jobs.deployments import Deployment, Plan
from standalone.base import progress
from standalone.base.errors import DeadlineExceeded, DeploymentFailed, InvalidRequest, StillStarting
from standalone.base.polling import attempts
from standalone.base.redaction import Redactor
from tasks.base.retry import Log

_LONGEST_SECONDS = 3600.0
_ENDING_SECONDS = 30.0
# While one application restarts, both its allocations hold its ports, and Nomad reports a port
# collision for every other job on that machine.
_PLACING_SECONDS = 180.0
_STARTING_SECONDS = 900.0
# Like Nomad's own `min_healthy_time`.
_STABLE_SECONDS = 10.0
# A batch job that runs longer is left to the job watcher.
_BATCH_SECONDS = 30.0
STAYS_UP_SECONDS = 30.0
_CORRECT = "Correct the job, or what it needs, and deploy it again."


def deploy(
    jobs: Jobs,
    file: JobFile | str,
    redact: Redactor,
    log: Log,
    *,
    tries: int = 3,
    detach: bool = False,
    drained: Callable[[], Sequence[str]] = list,
) -> Deployment | None:
    """Register a Nomad job and wait until it works; return its deployment, if it has one.

    After a concurrent change to the job, the comparison is retried up to `tries` times. Raises
    InvalidRequest if the job cannot be placed, DeploymentFailed, and Conflict. With `detach`, the
    job is only registered. Otherwise a job that does not fit waits while `drained` names machines.
    """
    job = jobs.parse(file)
    plan = jobs.plan(job) if detach else _plan_after_drains(lambda: jobs.plan(job), drained, log)
    deadline = time.monotonic() + _PLACING_SECONDS
    waits = isinstance(file, JobFile) and file.application and not detach
    while waits and plan.obstacles and time.monotonic() < deadline:
        progress.report()
        time.sleep(2)
        plan = jobs.plan(job)
    # Without the old and new values, which may be secrets.
    places = tuple(change.partition(": ")[0] for change in plan.changes)
    for sentence in plan.model_copy(update={"changes": places}).sentences:
        log.info(redact(sentence))
    if plan.obstacles and not detach:
        raise InvalidRequest(" ".join(plan.obstacles))
    latest = jobs.latest(job.name)
    begun = earlier = latest.id if latest else None
    try:
        # Also without a listed change: Nomad compares the whole job, its diff does not.
        again = not plan.changes and _is_down(jobs, job.name, latest)
        begun = jobs.register(job, plan, again=again)
        if detach:
            return None
        is_done = latest and begun == earlier and latest.status == "successful"
        found = latest if is_done else await_change(jobs, job.name, begun, redact, log)
    except (Conflict, DeploymentFailed) as error:
        has_failed = isinstance(error, DeploymentFailed)
        if tries == 1 or (has_failed and (begun != earlier or _is_replaced(jobs, begun))):
            raise
        # Somebody else changed the job, or an earlier run's deployment lost time in an outage.
        log.info(error.detail)
        return deploy(jobs, file, redact, log, tries=tries - 1, detach=detach, drained=drained)
    # An earlier deployment's success says nothing about instances that have failed since.
    if found and found.id == earlier and jobs.state(jobs.observe(job.name)).health != "running":
        jobs.reschedule(job.name)
        await_change(jobs, job.name, None, redact, log)
    return found


def _plan_after_drains(
    plan: Callable[[], Plan], drained: Callable[[], Sequence[str]], log: Log
) -> Plan:
    told = ""
    for _ in attempts(_LONGEST_SECONDS, pause=2):
        before, found = drained(), plan()  # a drain may begin or end while Nomad plans
        names = ", ".join(before or drained())
        if not (found.obstacles and names):
            return found
        if names != told:
            log.info(f"Waiting for {names}, which a backup or another run has drained.")
        told = names
        progress.report()
    raise DeadlineExceeded(
        f"The job does not fit without {told}, which another run keeps drained.",
        remedy="Wait for that run or cancel it, then retry this one.",
    )


def _is_down(jobs: Jobs, name: str, latest: Deployment | None) -> bool:
    """Whether the job's newest version has failed, during its deployment or since."""
    state = jobs.state(jobs.observe(name))
    if state.is_application:
        report = jobs.report(name)
        has_failed = state.is_failing or any(each.has_failed for each in report.containers)
        return has_failed and not report.containers_work
    if latest is None or state.type != "service":
        return state.is_failing and not state.has_runs
    # Rescheduling replaces only allocations that have ended, not one that keeps crashing.
    keeps_crashing = state.is_failing and len(state.allocations) > state.running
    is_down = latest.wanted > 0 and (keeps_crashing or not state.running)
    return latest.has_failed or (latest.is_over and is_down)


def await_change(
    jobs: Jobs, name: str, deployment: str | None, redact: Redactor, log: Log
) -> Deployment | None:
    """Follow a change's deployment or, if it has none, the job's allocations.

    Raises DeploymentFailed with the cause, or DeadlineExceeded.
    """
    troubles = _Troubles(redact, log)

    def require_no_failure() -> None:
        # Nothing rolls a system job back, so its deployment's deadline is not worth waiting for.
        state = jobs.state(jobs.observe(name))
        if state.type != "service" and state.is_failing:
            raise troubles.failure(jobs.report(name).sentences)

    if jobs.observe(name).state().is_application:
        await_application(jobs, name, troubles.warn, redact, log.info)
        return None
    if deployment is not None:
        return follow(jobs, deployment, redact, log, require_no_failure)
    deadline, running_since = time.monotonic() + _STARTING_SECONDS, None
    while True:
        report, now = jobs.report(name), time.monotonic()
        state = report.state
        if state.has_runs or state.health in {"complete", "dead"}:
            return None
        has_failed = state.is_failing and not jobs.observe(name).is_retrying
        if has_failed or (report.obstacles and not state.allocations):
            raise troubles.failure(report.sentences)
        troubles.warn(report.troubles)
        running_since = (running_since or now) if state.health == "running" else None
        needed = _BATCH_SECONDS if state.type in FINITE else _STABLE_SECONDS
        if (running_since and now - running_since >= needed) or (
            report.obstacles and state.running
        ):
            return None
        if now > deadline:
            raise DeadlineExceeded(
                f"{name} has not started after {_STARTING_SECONDS / 60:.0f} minutes.",
                remedy=f"See why: muster job status {name}",
            )
        time.sleep(1)


def await_application(
    jobs: Jobs,
    name: str,
    warn: Callable[[Iterable[str]], None] = lambda _: None,
    redact: Callable[[str], str] = str,
    tell: Callable[[str], None] = progress.report,
) -> None:
    """Wait until all its containers work. Raises DeploymentFailed, which stops none of them.

    A migration may take hours, and the run holds locks, so the wait may end with StillStarting.
    """
    began, earlier, told = time.monotonic(), _failures(jobs.observe(name)), set[str]()
    while True:
        report = jobs.explain(job := jobs.observe(name))
        warn(
            each.trouble for each in report.containers if each.trouble and each.health != "starting"
        )
        if report.containers_work or report.state.health == "dead":
            return
        awaited = (each.trouble for each in report.containers if each.starting_minutes)
        for note in filter(None, (*report.notes("en"), *awaited)):
            if note not in told:
                told.add(note)
                tell(redact(note))
        has_failed = any(each.has_failed for each in report.containers)
        has_failed |= len(_failures(job) - earlier) > 1  # of the task itself
        is_nowhere = report.obstacles and not report.state.allocations
        waited = time.monotonic() - began
        if waited > START_SECONDS and report.starting_minutes and not has_failed:
            raise localized(StillStarting, "result-application-still-starting", machine=name)
        if has_failed or waited > (_PLACING_SECONDS if is_nowhere else START_SECONDS):
            remedy = f"Its working containers keep running. See why: muster job logs {name}"
            raise DeploymentFailed(redact(" ".join(report.sentences)), remedy=remedy)
        if is_nowhere:
            jobs.evaluate(job)
        progress.report()
        time.sleep(min(max(0.3, waited / 50), 3))


def wait_until_stable(
    jobs: Jobs, name: str, *, seconds: float = STAYS_UP_SECONDS, timeout: float = _STARTING_SECONDS
) -> None:
    """Wait until all instances of a service have run for `seconds` without a failure.

    A job that failed earlier gets a new try. Raises DeploymentFailed with the job's output if it
    keeps crashing, or DeadlineExceeded.
    """
    job = jobs.observe(name)
    earlier = seen = _failures(job)
    if job.failing() and job.spec["Type"] == "service":
        jobs.reschedule(name)  # Nomad's own next try may be an hour away
    began = up_since = time.monotonic()
    remedy = f"See its output: muster job logs {name}"
    while (state := jobs.state(job)).health != "dead":
        failures, now = _failures(job), time.monotonic()
        if state.is_failing and failures - earlier:
            raise DeploymentFailed(" ".join(jobs.explain(job).sentences), remedy=remedy)
        if state.health != "running" or failures - seen:
            up_since, seen = now, seen | failures
        elif state.is_application:
            await_application(jobs, name)
            return
        elif now - up_since >= seconds:
            return
        if now - began > timeout:
            why = " ".join(jobs.explain(job).sentences)
            raise DeadlineExceeded(
                f"{name} has not stayed up after {timeout:.0f} s: {why}", remedy=remedy
            )
        time.sleep(1)
        job = jobs.observe(name)


def _failures(job: Observed) -> set[TaskFailure]:
    own = (each for allocation in job.allocations for each in failures_of(allocation))
    return set(filter(lambda each: each.kind != "lost", own))


class _Troubles:
    """The task failures of one change, each with its last output.

    Nomad can delete a failed allocation's log long before the deployment ends.
    """

    def __init__(self, redact: Redactor, log: Log) -> None:
        self._redact, self._log = redact, log
        self._seen: dict[str, str] = {}

    def warn(self, troubles: Iterable[str]) -> None:
        """Log each failure once, although its output changes all the time."""
        for trouble in troubles:
            what, has_output, _ = trouble.partition(OUTPUT)
            if what not in self._seen:
                self._log.warning(self._redact(trouble))
            if has_output or what not in self._seen:
                self._seen[what] = trouble

    def failure(self, sentences: Iterable[str]) -> DeploymentFailed:
        """Build the error; a failure that has lost its output gets the last one seen."""
        text = " ".join(self._seen.get(each, each) for each in sentences)
        return DeploymentFailed(self._redact(text), remedy=_CORRECT)


def _is_replaced(jobs: Jobs, deployment: str | None) -> bool:
    """Whether another version of the Nomad job has superseded this deployment."""
    return deployment is None or jobs.deployment(deployment)[0].status == "cancelled"


def replace(
    jobs: Jobs, old: Iterable[str], texts: Iterable[str], redact: Redactor, log: Log
) -> None:
    """Deploy new Nomad jobs, then stop the old ones; reverse the order if capacity is short."""
    for name in start_beside(jobs, old, texts, redact, log):
        jobs.stop(name)


def start_beside(
    jobs: Jobs, old: Iterable[str], texts: Iterable[str], redact: Redactor, log: Log
) -> list[str]:
    """Deploy new jobs, and return the old ones that did not have to stop to make room."""
    rest = list(old)
    for text in texts:
        if jobs.planned(text).obstacles:
            while rest:
                jobs.stop(rest.pop())
            # What was stopped, or has moved, keeps its memory until it has ended.
            deadline = time.monotonic() + _ENDING_SECONDS
            while jobs.planned(text).obstacles and time.monotonic() < deadline:
                time.sleep(1)
        deploy(jobs, text, redact, log)
    return rest


def bring_back(
    jobs: Jobs, specs: Mapping[str, Raw], stopped: Iterable[str], redact: Redactor, log: Log
) -> set[str]:
    """Stop some jobs, and run others as in their earlier `specs`; return those that do not run.

    All are registered before the first wait, because one may hold the room of another.
    """
    for name in stopped:
        with suppress(NotFound):
            jobs.stop(name)
    begun, late = list[tuple[Job, str | None]](), set[str]()
    for name, spec in specs.items():
        if jobs.observe(name).spec["Version"] != spec["Version"]:
            log.info(f"Bringing {name} back.")
            job = Job(name=name, body=spec)
            begun.append((job, jobs.register(job, jobs.plan(job))))
    for job, deployment in begun:
        try:
            if all(jobs.plan(job).obstacles for _ in attempts(_ENDING_SECONDS, pause=1)):
                late.add(job.name)
            else:
                await_change(jobs, job.name, deployment, redact, log)
        except (DeploymentFailed, DeadlineExceeded) as error:
            log.warning(error.detail)
            late.add(job.name)
    return late


def follow(
    jobs: Jobs,
    identifier: str | None,
    redact: Redactor,
    log: Log,
    check: Callable[[], None] = lambda: None,
) -> Deployment | None:
    """Wait for the deployment, if any, to finish. Raises DeploymentFailed with the cause, or
    DeadlineExceeded. `check` may end the wait by raising.
    """
    if identifier is None:
        return None
    began, index, told = time.monotonic(), 0, ""
    troubles = _Troubles(redact, log)
    while True:
        found, index = jobs.deployment(identifier, index)
        if found.sentence != told:
            told = found.sentence
            log.info(told)
        if found.is_over:
            break
        check()
        progress.report()  # a download is silent, and Nomad has its own progress deadline
        troubles.warn(jobs.troubles(identifier))
        longest = max(_LONGEST_SECONDS, found.progress_seconds + _PLACING_SECONDS)
        if time.monotonic() > began + longest:
            raise DeadlineExceeded(
                f"The deployment has not ended after {longest / 3600:.2g} h. {told}",
                remedy="See why: muster job status NAME",
            )
    if found.has_failed:
        raise troubles.failure((found.sentence, *jobs.troubles(identifier)))
    return found
