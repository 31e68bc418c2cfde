"""Keep the logs of ended allocations, and find out why jobs do not work. Blocking."""

import math
import time
from collections.abc import Iterable
from contextlib import suppress
from typing import NamedTuple

from clients.cluster.job_queries import JobQueries
from clients.cluster.job_status import Observed
from clients.cluster.nomad import Nomad
from clients.cluster.nomad_logs import LogReader
from clients.cluster.nomad_responses import ALIVE, allocation_of
from clients.cluster.task_failures import failures_of, time_of
from clients.errors import NotFound
from fleet.applications.job_history import KEPT_ALLOCATIONS, Ended, History, Record
from fleet.health.cluster_view import Job
from standalone.base.remote_text import sanitize

_KEPT_LINES = 100
_MAX_CHARACTERS = 16_000
_SHOWN_LINES = 8
_LONGEST_REASON = 200
_EVALUATE_SECONDS, _EVALUATING_SECONDS = 300, 15


class Explanation(NamedTuple):
    """Redacted texts. They hold as long as the job's `state` is the same."""

    state: object
    reason: str
    evidence: str


class JobMonitor:
    """Asks Nomad only about jobs that have changed. `explanations` are by job."""

    def __init__(self) -> None:
        self.explanations: dict[str, Explanation] = {}
        self._evaluated_at: dict[str, float] = {}

    def check(self, nomad: Nomad, history: History, jobs: Iterable[tuple[Observed, Job]]) -> None:
        """Update the history and the explanations. Raises ServiceUnreachable or Refused."""
        names = set[str]()
        for job, view in jobs:
            with suppress(NotFound):
                self._remind(JobQueries(nomad, history), job, view)
            before = history.read(view.name)
            if (record := _with_ended(nomad, history, job, before)) != before:
                history.write(record)
            if not job.spec["Stop"]:
                history.forget_stopped(view.name)
            if view.why:
                names.add(view.name)
            if view.why not in {"", "starting", "unhealthy"}:
                with suppress(NotFound):  # it was deleted meanwhile
                    self._explain(JobQueries(nomad, history), history, job, view, record)
        self.explanations = {k: v for k, v in self.explanations.items() if k in names}

    def _remind(self, jobs: JobQueries, job: Observed, view: Job) -> None:
        """Nomad's reason for a blocked job can date from the time when its machine was away."""
        last = self._evaluated_at.get(view.name)
        if not view.is_overlooked:
            self._evaluated_at.pop(view.name, None)
        elif last is None or time.monotonic() - last > _EVALUATE_SECONDS:
            jobs.evaluate(job)
            self._evaluated_at[view.name] = time.monotonic()

    def _explain(
        self, jobs: JobQueries, history: History, job: Observed, view: Job, record: Record
    ) -> None:
        failures = [each.at for failing in job.failing() for each in failures_of(failing)]
        # The evaluation takes a moment, so the reason is read again in each round of that time.
        since = time.monotonic() - self._evaluated_at.get(view.name, -math.inf)
        changes = max(failures, default=None), min(since, _EVALUATING_SECONDS)
        state = (view.why, view.machines, job.spec["Version"], changes)
        if (known := self.explanations.get(view.name)) and known.state == state and known.reason:
            return
        report = jobs.explain(job)
        causes = "; ".join(dict.fromkeys(each.cause for each in report.causes))
        reason = causes if view.why == "unplaced" else " ".join(report.troubles)
        logs = [log for each in record.ended[-1:] if each.has_failed for log in each.logs]
        lines = [line for log in logs for line in log.text.splitlines()[-_SHOWN_LINES:]]
        self.explanations[view.name] = Explanation(
            state,
            sanitize(history.redact(reason), _LONGEST_REASON),
            history.redact("\n".join((*report.sentences[1:], *lines))),
        )


def _with_ended(nomad: Nomad, history: History, job: Observed, record: Record) -> Record:
    """Add the newest allocations that have ended since the record was written."""
    jobs = JobQueries(nomad, history)
    ended = [each for each in job.allocations if each["ClientStatus"] not in ALIVE]
    newest = sorted(ended, key=lambda each: each["ModifyTime"])[-KEPT_ALLOCATIONS:]
    known = {each.allocation for each in record.ended}
    since = max((each.at for each in record.ended), default=None)
    reader = LogReader(record.job, history.redact, lines=_KEPT_LINES)
    new = [
        Ended(
            allocation=each["ID"],
            machine=allocation_of(each).machine,
            at=time_of(each["ModifyTime"]),
            has_failed=each["ClientStatus"] == "failed",
            troubles=tuple(map(history.redact, jobs.troubles_in([each])))
            if each["ClientStatus"] == "failed"
            else (),
            logs=tuple(
                log.model_copy(update={"text": log.text[-_MAX_CHARACTERS:]})
                for log in reader.tail(nomad, allocation_of(each))
                if log.text
            ),
        )
        for each in newest
        if each["ID"] not in known and (since is None or time_of(each["ModifyTime"]) > since)
    ]
    return record.with_ended(*new)
