"""The means to act on the cluster's jobs and members, once the guard has let an operation pass."""

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass
from functools import partial
from typing import Any, cast

from catalogue.disturbance import Disturbance
from catalogue.machines.packages import install_packages
from catalogue.operation import Steps, finish
from clients.cluster import runner_updates, workload
from clients.cluster.nomad_jobs import Jobs
from fleet.backups.repository import keepers
from fleet.cluster import credentials, drains, servers, volumes
from fleet.cluster.impact import Allocation
from fleet.cluster.jobs.deployments import Deployment, JobState
from fleet.machines.cluster_label import LABEL
from fleet.machines.operations.results import MachineResult
from fleet.machines.records import Machine
from flows.runtime.runs import Run, machines_held
from flows.runtime.step import run_step
from flows.steps.applications import differences
from flows.steps.applications.deploy import Lifecycle
from flows.steps.applications.new_volume import await_offer
from flows.steps.cluster.jobs import ask_nomad, on_jobs, redactor, waiting_step
from flows.steps.cluster.join import PLAYBOOK, play_again
from flows.steps.cluster.leave import leave_cluster
from flows.steps.guarding import check
from flows.steps.models import moves as expert_moves
from flows.steps.operations.actors import MachineActor
from flows.steps.target import Target
from standalone.base.errors import MusterError
from tasks.backups import second
from tasks.base.retry import Log
from tasks.cluster.deployment import await_change
from tasks.machines.waiting import wait_until

_DRAIN_SECONDS = 600.0
_JOB_SECONDS = 900.0


@dataclass(frozen=True)
class ClusterActor:
    run: Run
    log: Log

    step = staticmethod(run_step)

    def result(self, subject: str, outcome: str, **more: Any) -> MachineResult:
        """A success. The job or machine `subject` is `$machine` in the message."""
        return MachineResult(machine=subject, status="ok", outcome=outcome, **more)

    def change_job(
        self, name: str, step: str, change: Callable[[Jobs], str | None]
    ) -> Deployment | None:
        """Run `change`, which returns the Nomad deployment that it began, and follow the job."""
        self._require_runner(name)
        return self.follow_job(name, run_step(step, lambda: on_jobs(self.run, change)))

    def follow_job(self, name: str, deployment: str | None = None) -> Deployment | None:
        """Wait until a job works. Raises DeploymentFailed with the cause."""
        redact = redactor(self.run)
        wait = partial(await_change, name=name, deployment=deployment, redact=redact, log=self.log)
        return waiting_step("wait until healthy", lambda: on_jobs(self.run, wait))

    def wait_for_stop(self, name: str, is_done: Callable[[JobState], bool]) -> JobState:
        """Wait until a job's surplus instances have ended, and return its state."""

        def look() -> JobState | None:
            state = on_jobs(self.run, lambda jobs: jobs.observe(name).state())
            return state if is_done(state) else None

        problem, remedy = f"Instances of {name} still run", f"See: muster job status {name}"
        return run_step("verify", lambda: wait_until(look, _JOB_SECONDS, problem, remedy))

    def replace_instances(self, name: str) -> int:
        """Replace each instance, and wait for a healthy one before the next. Returns how many."""
        self._require_runner(name)
        instances = run_step("find instances", lambda: self._instances(name), retry=True)
        # Unhealthy ones first, so that a job that cannot start keeps its working instances.
        for each in sorted(instances, key=lambda each: each.is_healthy):
            replace = partial(self._replace, each)
            waiting_step(f"replace the instance on {each.machine}", replace, retry=False)
        return len(instances)

    def drain(self, machine: Machine) -> None:
        expert_moves.move_models_away(self.run, self._members(), machine, self.log)
        drain = partial(
            ask_nomad, self.run, lambda n: n.drain(machine.name, _DRAIN_SECONDS, self.log.info)
        )
        drains.request(self.run.settings, machine)
        run_step("drain", drain, retry=True)

    def undrain(self, machine: Machine) -> None:
        undrain = partial(ask_nomad, self.run, lambda nomad: nomad.undrain(machine.name))
        run_step("undrain", undrain, retry=True)
        drains.forget_request(self.run.settings, machine.id, at_once=True)
        expert_moves.restore_models(self.run, self._members(), machine, self.log)

    def retire(self, machine: Machine) -> None:
        with machines_held(self.run, [machine], self.log):
            if LABEL in machine.labels:
                expert_moves.drop_from_placement(self.run, self._members(), machine, self.log)
                leave_cluster(self.run, machine, self.log)
            run_step("retire in registry", lambda: self.run.records.retire(machine.id))
        if keepers(self.run.settings, [machine]):
            run_step("drop its backup repository", lambda: second.retire(self.run.settings))

    def set_volume(self, machine: Machine, name: str, volume: Mapping[str, str] | None) -> None:
        """Record a host volume, or with None its removal, and wait until Nomad agrees."""
        settings = self.run.settings
        with machines_held(self.run, [machine], self.log):
            before = volumes.read(settings).added.get(machine.name, {}).get(name)
            volumes.set_added(settings, machine.name, name, volume)
            is_current = credentials.is_up_to_date(settings, machine)
            try:
                play_again(PLAYBOOK, [machine], "nomad_volumes" if is_current else "nomad")
            except MusterError:
                # A volume that cannot be made, such as for an unknown owner, would fail every run.
                volumes.set_added(settings, machine.name, name, before)
                raise
            await_offer(self.run, machine, name, is_offered=volume is not None)
        differences.refresh(self.run, name)  # it may have taken over a left-over folder

    def install(self, machine: Machine, packages: Sequence[str]) -> None:
        """Install packages as `package install` does, but accept no loss."""
        with machines_held(self.run, [machine], self.log):
            target = Target(self.run, machine, "Muster", is_control_node=False)
            steps = cast("Steps", install_packages.steps(target.shell, list(packages)))
            change = target.step("look at its packages", lambda: next(steps))
            check(self.run, change.disturbances(Disturbance(), machine.name), ())
            finish(steps, MachineActor.of(target, None, force=False))

    def application(self, name: str) -> Lifecycle:
        return Lifecycle(self.run, self.log, self, name)

    def _require_runner(self, job: str) -> None:
        runner_updates.require(self.run.settings, self.run.records.fleet(), job)

    def _members(self) -> list[Machine]:
        return servers.members(self.run.records.fleet())

    def _instances(self, name: str) -> list[Allocation]:
        return [each for each in ask_nomad(self.run, workload.allocations) if each.job == name]

    def _replace(self, old: Allocation) -> None:
        before = {each.id for each in self._instances(old.job)}
        if old.id not in before:
            return
        ask_nomad(self.run, lambda nomad: workload.replace_allocation(nomad, old))
        if on_jobs(self.run, lambda jobs: jobs.observe(old.job).state()).is_application:
            self.wait_for_stop(old.job, lambda now: all(x.id != old.id for x in now.allocations))
            self.follow_job(old.job)
            return
        wait_until(
            lambda: any(
                new.is_healthy and new.id not in before for new in self._instances(old.job)
            ),
            _JOB_SECONDS,
            f"The new instance of {old.job} is not healthy",
            f"See why: muster job status {old.job}",
        )
