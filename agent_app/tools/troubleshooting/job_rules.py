"""Findings about a Nomad job. Pure."""

from collections.abc import Iterator, Sequence
from dataclasses import replace

from agent_app.tools.troubleshooting.findings import Finding, call
from clients.cluster.task_failures import TaskFailure
from fleet.base.messages import Text
from fleet.cluster.jobs.deployments import JobReport


def job_findings(
    report: JobReport, failures: Sequence[TaskFailure], stderr: Sequence[str]
) -> Iterator[Finding]:
    """Diagnose a Nomad job from its `failures` (newest first) and its tasks' `stderr` tail."""
    job = report.state.name
    if report.obstacles:
        yield Finding(
            "job", Text("why-job-unplaced", job=job), report.obstacles, Text("why-fix-place")
        )
    if failures:
        evidence = [f"{f.at:%F %T} UTC {f.machine} {f.task}: {f.message}" for f in failures[:3]]
        yield replace(_failure(job, failures[0], [*evidence, *stderr]), at=failures[0].at)
    elif report.failed:
        evidence = [report.failed.sentence, *report.troubles]
        yield Finding(
            "job", Text("why-job-deployment", job=job), evidence, Text("why-fix-job", job=job)
        )
    elif report.state.is_failing:
        cause = Text("why-quote", text=report.state.sentence)
        yield Finding("job", cause, report.troubles, Text("why-fix-job", job=job))
    elif report.state.status == "dead":
        yield Finding("job", Text("why-job-ended", job=job), (), Text("why-fix-deploy", job=job))


def _failure(job: str, failure: TaskFailure, evidence: Sequence[str]) -> Finding:
    machine = failure.machine
    if failure.kind == "lost":
        cause, remedy = (
            Text("why-job-lost", job=job, machine=machine),
            Text("why-fix-wake", machine=machine),
        )
        return Finding("job", cause, evidence, remedy, call("wake_machine", machine=machine))
    if failure.kind in {"oom", "sigkill"}:
        cause = Text(
            "why-job-memory", job=job, machine=machine, kind=failure.kind, limit=failure.memory_mb
        )
        return Finding("job-memory", cause, evidence, Text("why-fix-memory", job=job))
    cause = Text("why-job-task", job=job, machine=machine, task=failure.task)
    return Finding("job", cause, evidence, Text("why-fix-job", job=job))
