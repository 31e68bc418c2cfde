"""Rules for Muster's programs, threads and runs. Pure."""

from collections.abc import Iterator
from datetime import timedelta

from fleet.base.finding import Finding, Fix
from fleet.health.rule import Before, known, rule
from fleet.health.rules.own_files import registry_failing
from fleet.health.rules.own_state import Own, Program, host_values


@rule("critical", hold=30)
def prefect_down(own: Own, before: Before) -> Iterator[Finding]:
    """Prefect neither answers nor is busy starting; ends when it answers."""
    causes = (registry_failing.kind,) if own.registry_error else ()
    yield from _silence(own, own.prefect, before, causes)


@rule("critical", hold=30)
def worker_stopped(own: Own, before: Before) -> Iterator[Finding]:
    """The worker sends no heartbeat and is not busy; ends with its next heartbeat."""
    if own.prefect.state == "silent":
        yield Finding(causes=(prefect_down.kind,))
    else:
        yield from _silence(own, own.worker, before)


@rule("warning")
def pool_paused(own: Own, _: Before) -> Iterator[Finding]:
    """Somebody has paused the work pool in Prefect; ends when it is resumed."""
    if known(own.is_pool_paused):
        yield Finding(values={"pool": own.settings.work_pool})


@rule("warning")
def run_stalled(own: Own, before: Before) -> Iterator[Finding]:
    """A run's step has made no progress for `stalled_after`; ends when it does, or the run ends."""
    for run_id, run in own.runs.items():
        if run is None:
            yield from (old for old in before if old.values["run"] == run_id)
        elif (silent := own.clock - run.moved_at) >= own.settings.stalled_after:
            yield Finding(
                subject=run_id[:8],
                values={
                    "run": run_id,
                    "name": f"{run.name} ({run.step})" if run.step else run.name,
                    "output": " | ".join(run.output[-2:]) or "none",
                },
                evidence="\n".join(run.output),
                since=own.now - timedelta(seconds=silent),
                fix=Fix(tool="cancel_run", arguments={"run": run_id}),
            )


@rule("critical", hold=30)
def page_down(own: Own, before: Before) -> Iterator[Finding]:
    """The agent neither answers nor is busy starting; ends when it answers."""
    yield from _silence(own, own.agent, before)


@rule("critical")
def thread_stopped(own: Own, _: Before) -> Iterator[Finding]:
    """A thread of the API has died, or has hung for five minutes; ends when it runs again."""
    for name in own.stopped_threads:
        yield Finding(subject=name, values=host_values(own))


def _silence(
    own: Own, program: Program, before: Before, causes: tuple[str, ...] = ()
) -> Iterator[Finding]:
    if program.state == "silent":
        yield Finding(values=host_values(own), evidence=program.evidence, causes=causes)
    elif program.state == "unknown":
        # Only a finding that counted stays; any other would become due without evidence.
        yield from (old for old in before if old.due is None and not old.causes)
