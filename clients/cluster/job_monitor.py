"""Keep the logs of ended allocations, and keep failing jobs in TODO.md. Blocking."""

from datetime import UTC, datetime
from pathlib import Path

from clients.cluster.job_queries import JobQueries
from clients.cluster.job_status import Observed, Raw
from clients.cluster.nomad import Nomad
from clients.cluster.nomad_logs import LogReader
from clients.cluster.nomad_responses import ALIVE, allocation_of, name_of
from clients.cluster.task_failures import time_of
from fleet import todo
from fleet.cluster.deployments import JobReport
from fleet.cluster.job_history import KEPT_ALLOCATIONS, Ended, History, Record
from fleet.health.alerts import NOMAD_JOB

_KEPT_LINES = 100
_MAX_CHARACTERS = 16_000


class JobMonitor:
    """Each failure opens an entry once, so an entry that the owner ticks stays ticked.

    The entry is resolved when the job works again or is stopped, not when Nomad forgets the job.
    """

    def __init__(self, todo_file: Path) -> None:
        self._todo_file = todo_file
        self._specs: dict[str, Raw] = {}

    def check(self, nomad: Nomad, history: History) -> list[str]:
        """Look at every job once, and return the names of those that fail."""
        jobs, now = JobQueries(nomad, history), datetime.now(UTC)
        failing, recovered = list[str](), set[str]()
        for job in jobs.observe_all(self._specs):
            before = history.read(name_of(job.listed))
            record, state = _with_ended(nomad, history, job, before), jobs.state(job)
            if not state.is_stopped:
                history.forget_stopped(state.name)
            if state.is_failing:
                failing.append(state.name)
                failure = next((each["ID"] for each in reversed(job.failing())), record.reported)
                if failure != record.reported:
                    entry = _entry(jobs.explain(job), record, now)
                    todo.update(self._todo_file, [entry], redact=history.redact)
                    record = record.model_copy(update={"reported": failure})
            # A new version or a retry has not proved anything yet.
            elif state.health != "pending" and not (
                state.is_parameterized and _is_same(job, record)
            ):
                recovered.add(f"{NOMAD_JOB}{state.name}")
            if record != before:
                history.write(record)
        if any(each.open and each.flow in recovered for each in todo.read(self._todo_file)):
            note = f"gone {now:%F %T}Z"
            gone = todo.Resolution(lambda each: each.flow in recovered, now, note)
            todo.update(self._todo_file, resolves=gone)
        return failing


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


def _is_same(job: Observed, record: Record) -> bool:
    """Whether the job has not been changed or stopped since its last failure."""
    changed = time_of(job.spec["SubmitTime"])
    return not job.spec["Stop"] and any(e.has_failed and e.at > changed for e in record.ended)


def _entry(report: JobReport, record: Record, now: datetime) -> todo.Entry:
    state = report.state
    logs = [log for each in record.ended[-1:] if each.has_failed for log in each.logs]
    lines = [line for log in logs for line in log.text.splitlines()[-8:]]
    return todo.Entry(
        at=now,
        flow=f"{NOMAD_JOB}{state.name}",
        machine="cluster",
        step=f"job {state.name}",
        reason=" ".join((f"failed on {', '.join(state.failed_on)}.", *report.troubles)),
        flow_run_id=todo.NO_RUN,
        attempt=0,
        run_url="",
        excerpt="\n".join((*lines, f"See: muster cluster logs {state.name}")),
    )
