"""Maintenance steps for cluster members: drain, verify and undrain."""

import asyncio
from collections.abc import Iterator, Mapping
from contextlib import AbstractContextManager, contextmanager, suppress

from prefect.logging import get_run_logger

from clients.cluster import workload
from clients.cluster.nomad import Nomad
from clients.cluster.workload import Snapshot
from fleet.cluster import drains
from fleet.cluster.impact import busy_machines, healthy_instances
from fleet.cluster.jobs.model_names import is_split
from fleet.models.pool_pauses import read as read_pause
from flows.playbooks import unit_logs
from flows.runtime.runs import Run
from flows.steps.cluster import pool_pauses
from flows.steps.cluster.jobs import ask_nomad
from flows.steps.target import Target
from standalone.base import locks
from standalone.base.errors import DeadlineExceeded, MusterError
from tasks.machines.waiting import wait_until

_DRAIN_SECONDS = 600.0
_REJOIN_SECONDS = 300.0
_JOBS_SECONDS = 900.0


def read_snapshot(run: Run) -> Snapshot:
    return asyncio.run(workload.snapshot(run.settings, run.records.fleet()))


def maintenance_lock(run: Run) -> AbstractContextManager[None]:
    """Stop concurrent runs from each taking a server down. Acquire before any machine lock."""
    return locks.hold(
        run.settings.locks_dir / "maintenance.lock",
        what="the cluster",
        timeout=run.settings.lock_timeout,
        waiting=get_run_logger().info,
    )


@contextmanager
def drained(target: Target) -> Iterator[None]:
    """Drain the machine for the duration of the block, and undrain it even on failure.

    A drain that a person started is left alone.
    """
    cluster = target.cluster
    try:
        if cluster is not None and _should_drain(target, cluster):
            target.step("drain", lambda: _drain(target), retry=True)
        yield
    except MusterError:
        with suppress(MusterError):  # the API's process tries again
            _undrain(target)
        raise
    if cluster is not None and drains.is_marked(target.run.settings, target.machine):
        target.step("undrain", lambda: _undrain(target), retry=True)


@contextmanager
def out_of_service(target: Target) -> Iterator[None]:
    """Drain a member for the block, and then wait until it and its jobs are healthy again.

    A pooled model stops until the run has ended: it would load anew after each of its machines.
    """
    run, cluster = target.run, target.cluster
    if cluster is None:
        yield
        return
    jobs = {each.job for each in cluster.allocations if each.machine == target.name}
    if any(map(is_split, jobs)) or read_pause(run.settings):
        pool_pauses.pause_on(run, target.name, get_run_logger(), needs_plan=False)
    if "instances" not in target.saved:
        healthy = healthy_instances(cluster.allocations)
        before = {job: count for job, count in healthy.items() if job in jobs}
        target.save("maintenance", "taken out of service", instances=before)
    with drained(target):
        yield
        wait_until_rejoined(target)
    if instances := target.saved["instances"]:
        target.step("wait for its jobs", lambda: wait_for_instances(run, instances))


def wait_until_rejoined(target: Target) -> None:
    def has_rejoined() -> bool:
        fleet = target.run.records.fleet()
        return asyncio.run(workload.has_rejoined(target.run.settings, fleet, target.machine))

    problem = f"{target.name} has not rejoined the cluster"
    remedy = "See its logs: journalctl -u consul -u nomad"
    with unit_logs.quoting_agents(target.run.settings, [target.machine]):
        target.step("verify", lambda: wait_until(has_rejoined, _REJOIN_SECONDS, problem, remedy))


def wait_for_instances(run: Run, instances: Mapping[str, int]) -> None:
    """Wait until each Nomad job has min(given, desired) healthy instances."""

    def are_healthy(nomad: Nomad) -> bool:
        healthy = healthy_instances(workload.allocations(nomad))
        wanted = workload.wanted_instances(nomad, instances)
        return all(healthy[job] >= min(count, instances[job]) for job, count in wanted.items())

    problem = f"Not all instances of {', '.join(instances)} are healthy again"
    remedy = "See why: muster job status NAME"
    wait_until(lambda: ask_nomad(run, are_healthy), _JOBS_SECONDS, problem, remedy)


def _should_drain(target: Target, cluster: Snapshot) -> bool:
    """Whether the machine is eligible for jobs and another machine could take them over.

    The control node keeps its jobs: the agent is one of them, and can run nowhere else.
    """
    eligible = {m.name for m in cluster.status.members if m.runs_jobs and not m.is_drained}
    is_ours = target.name in eligible or drains.is_marked(target.run.settings, target.machine)
    return is_ours and not target.is_control_node and bool(eligible - {target.name})


def _drain(target: Target) -> None:
    def is_empty() -> bool:
        return target.name not in busy_machines(ask_nomad(target.run, workload.allocations))

    get_run_logger().info("Moving jobs away from %s.", target.name)
    drains.mark(target.run.settings, target.machine)
    ask_nomad(target.run, lambda nomad: workload.start_drain(nomad, target.name))
    remedy = f"Make room for them, or stop them: muster machine drain {target.name}"
    try:
        wait_until(is_empty, _DRAIN_SECONDS, f"Jobs still run on {target.name}", remedy)
    except DeadlineExceeded:
        if not target.force:
            raise


def _undrain(target: Target) -> None:
    if drains.is_marked(target.run.settings, target.machine):
        ask_nomad(target.run, lambda nomad: nomad.undrain(target.name))
        drains.unmark(target.run.settings, target.machine)
