"""Install one version of Consul or Nomad on the members, one at a time."""

import asyncio
from collections.abc import Sequence
from functools import partial

from catalogue.disturbance import Disturbance
from clients.cluster import programs, workload
from fleet.cluster import credentials, servers, upgrades
from fleet.cluster.impact import healthy_instances
from fleet.cluster.upgrades import Step, Version
from fleet.machines.records import Machine
from flows.playbooks import unit_logs
from flows.runtime.runs import Run
from flows.runtime.step import run_step
from flows.steps.cluster.join import PLAYBOOK, play_again
from flows.steps.cluster.maintenance import wait_for_instances
from flows.steps.guarding import check
from standalone.base.errors import SetupFailed
from tasks.base.retry import Log
from tasks.machines.waiting import wait_until

_ELECTION_SECONDS = 60.0
_REJOIN_SECONDS = 300.0
_REPAIR = "Repair the cluster with `muster cluster repair`, then run the upgrade again."


def apply_step(run: Run, step: Step, members: Sequence[Machine], log: Log) -> None:
    """Upgrade the step's servers, then its clients. The caller holds the members' locks."""
    by_name = {machine.name: machine for machine in members}
    credentials.stage_version(run.settings, step.program, step.version)
    waiting, total = {*step.servers}, len(step.servers) + len(step.clients)

    def upgrade(name: str, number: int) -> None:
        log.info("Installing %s on %s (%d of %d).", step.title, name, number, total)
        _upgrade(run, step, by_name[name])

    for number in range(1, len(step.servers) + 1):
        name = run_step("check quorum", partial(_next_server, run, step, members, waiting))
        upgrade(name, number)
        waiting.remove(name)
    recorded = credentials.versions(run.settings).get(step.program, "0.0.0")
    # A client that catches up takes steps that the servers have left behind.
    if Version.parse(recorded) < Version.parse(step.version):
        credentials.record_version(run.settings, step.program, step.version)
    for number, name in enumerate(step.clients, len(step.servers) + 1):
        upgrade(name, number)


def _next_server(run: Run, step: Step, members: Sequence[Machine], waiting: set[str]) -> str:
    every = [machine for machine in members if servers.is_server(machine)]

    def choose() -> str:
        health = asyncio.run(programs.server_health(run.settings, every, step.program))
        return upgrades.next_server(waiting, [machine.name for machine in every], health)

    return wait_until(choose, _ELECTION_SECONDS, "The servers are not healthy", _REPAIR)


def _upgrade(run: Run, step: Step, machine: Machine) -> None:
    """Replace the program in place. Its tasks keep running, so the machine is not drained."""
    changes = {machine.name: Disturbance(restarts=(step.program,))}
    cluster = run_step(f"{machine.name}: guard", lambda: check(run, changes, ["only-server"]))
    before = cluster.allocations if cluster else ()
    jobs = {each.job for each in before if each.machine == machine.name}
    instances = {job: n for job, n in healthy_instances(before).items() if job in jobs}
    play_again(PLAYBOOK, [machine], step.program, "upgrade")
    run_step(f"{machine.name}: verify", lambda: _verify(run, step, machine))
    if instances:
        run_step(f"{machine.name}: wait for its jobs", lambda: wait_for_instances(run, instances))


def _verify(run: Run, step: Step, machine: Machine) -> None:
    """Check the version that runs, and wait until the member is healthy again."""
    found = asyncio.run(programs.running_version(run.settings, machine, step.program))
    if found != step.version:
        raise SetupFailed(
            f"{machine.name} should run {step.title} now, but runs {found or 'none'}.",
            remedy=f"Check that your {PLAYBOOK} applies the role and tag `{step.program}`.",
        )

    async def is_back() -> bool:
        if servers.is_server(machine):
            health = await programs.server_health(run.settings, [machine], step.program)
            if not any(each.name == machine.name and each.is_healthy for each in health):
                return False
        return await workload.has_rejoined(run.settings, run.records.fleet(), machine)

    problem = f"{machine.name} has not rejoined the cluster with {step.title}"
    remedy = f"See its log: journalctl -u {step.program}. Then run the upgrade again."
    with unit_logs.quoting_agents(run.settings, [machine]):
        wait_until(lambda: asyncio.run(is_back()), _REJOIN_SECONDS, problem, remedy)
