"""Deploy a job on the cluster, and wait until it is healthy or rolled back."""

import time
from collections.abc import Iterable

from clients.cluster.nomad_jobs import IT_SAID, Jobs
from clients.errors import Conflict
from fleet.cluster.deployments import Deployment
from fleet.errors import DeadlineExceeded, DeploymentFailed, InvalidRequest
from fleet.redaction import Redactor
from tasks.retry import Log

_LONGEST_SECONDS = 3600.0
_ENDING_SECONDS = 30.0


def deploy(
    jobs: Jobs, text: str, redact: Redactor, log: Log, *, tries: int = 3
) -> Deployment | None:
    """Register a Nomad job if it changed and follow its deployment; None if there is none.

    After a concurrent change to the job, the comparison is retried up to `tries` times. Raises
    InvalidRequest if the job cannot be placed, DeploymentFailed, and Conflict.
    """
    job = jobs.parse(text)
    plan = jobs.plan(job)
    for sentence in plan.sentences:
        log.info(sentence)
    if plan.obstacles:
        raise InvalidRequest(
            " ".join(plan.obstacles), remedy="Request fewer resources in the job, or add machines."
        )
    latest = jobs.latest(job.name)
    is_own = plan.changes or (latest is not None and _is_down(jobs, job.name, latest))
    begun = latest.id if latest else None
    try:
        if is_own:
            begun = jobs.register(job, plan, again=not plan.changes)
        return follow(jobs, begun, redact, log)
    except (Conflict, DeploymentFailed) as error:
        has_failed = isinstance(error, DeploymentFailed)
        if tries == 1 or (has_failed and (is_own or _is_replaced(jobs, begun))):
            raise
        # Somebody else changed the job, or an earlier run's deployment lost time in an outage.
        log.info(error.detail)
        return deploy(jobs, text, redact, log, tries=tries - 1)


def _is_down(jobs: Jobs, name: str, latest: Deployment) -> bool:
    """Whether the job's newest version has failed, during its deployment or since."""
    has_ended = latest.is_over and latest.wanted > 0 and not jobs.hosts(name)
    return latest.has_failed or has_ended


def _is_replaced(jobs: Jobs, deployment: str | None) -> bool:
    """Whether another version of the Nomad job has superseded this deployment."""
    return deployment is None or jobs.deployment(deployment)[0].status == "cancelled"


def replace(
    jobs: Jobs, old: Iterable[str], texts: Iterable[str], redact: Redactor, log: Log
) -> None:
    """Deploy new Nomad jobs, then stop the old ones; reverse the order if capacity is short."""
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
    for name in rest:
        jobs.stop(name)


def follow(jobs: Jobs, identifier: str | None, redact: Redactor, log: Log) -> Deployment | None:
    """Wait for the deployment, if any, to finish. Raises DeploymentFailed with the cause, or
    DeadlineExceeded.
    """
    if identifier is None:
        return None
    deadline, index, told = time.monotonic() + _LONGEST_SECONDS, 0, ""
    troubles = set[str]()
    while True:
        found, index = jobs.deployment(identifier, index)
        if found.sentence != told:
            told = found.sentence
            log.info(told)
        if found.is_over:
            break
        for trouble in jobs.troubles(identifier):
            what, _, _ = trouble.partition(IT_SAID)  # its last words change all the time
            if what not in troubles:
                troubles.add(what)
                log.warning(redact(trouble))
        if time.monotonic() > deadline:
            raise DeadlineExceeded(
                f"The deployment has not ended after {_LONGEST_SECONDS / 3600:.0f} h. {told}",
                remedy="See why: muster cluster jobs NAME",
            )
    if found.has_failed:
        raise DeploymentFailed(
            redact(" ".join((found.sentence, *jobs.troubles(identifier)))),
            remedy="Correct the job, or what it needs, and deploy it again.",
        )
    return found
