"""Keep Nomad jobs off a host volume while it is backed up, restored or moved.

Stopping a job would add versions to it, and only a living process could start it again. Instead the
machine becomes ineligible and the allocations are stopped. The machine is marked as drained by
Muster, so the API's process makes it eligible again if this process is killed.
"""

import asyncio
import time
from collections.abc import Callable, Collection, Iterator, Sequence
from contextlib import ExitStack, contextmanager, suppress
from dataclasses import dataclass

from clients.cluster import volume_jobs, workload
from clients.cluster.connection import on_nomad
from clients.cluster.nomad import Nomad
from clients.cluster.nomad_jobs import Jobs
from clients.cluster.volume_jobs import Mount
from fleet.applications.job_history import history_of
from fleet.cluster import drains, volumes
from fleet.cluster.volumes import Volume
from fleet.home.settings import Settings
from fleet.machines.records import Machine
from standalone.base import locks
from standalone.base.errors import BackupFailed, DeadlineExceeded, MusterError
from standalone.base.failure_output import cause_in
from tasks.cluster.deployment import STAYS_UP_SECONDS, wait_until_stable

_WAIT_SECONDS = 300.0
_POLL_SECONDS = 1.0


@dataclass(frozen=True)
class VolumeJobs:
    """The jobs that use one volume. Every method raises MusterError."""

    settings: Settings
    fleet: Sequence[Machine]
    volume: Volume

    def ask[T](self, work: Callable[[Nomad], T]) -> T:
        return asyncio.run(on_nomad(self.settings, self.fleet, work))

    def mounts(self) -> list[Mount]:
        return self.ask(self._mounts)

    def holders(self) -> list[Machine]:
        """The machines with a volume of this name. Nomad cannot tell their volumes apart."""
        known = volumes.read(self.settings).volumes
        names = {each.machine for each in known if each.name == self.volume.name}
        return sorted((m for m in self.fleet if m.name in names), key=lambda machine: machine.id)

    def is_drained(self, machine: Machine) -> bool:
        """Whether a person has made the machine ineligible."""
        nodes = [each for each in self.ask(Nomad.nodes) if each.name == machine.name]
        is_closed = any(each.status == "ready" and each.eligibility != "eligible" for each in nodes)
        return is_closed and not drains.is_marked(self.settings, machine)

    def run_commands(self, mounts: Sequence[Mount]) -> None:
        """Run the commands that the jobs ask for before a backup, each once per allocation."""
        for mount in mounts:
            for task in {command: task for task, command in mount.commands.items()}.values():
                self._run_command(mount, task)

    @contextmanager
    def stopped(self, *, only_if_asked: bool = False) -> Iterator[None]:
        """Stop the allocations that use the volume for the block; Nomad replaces them after it."""
        holders = self.holders()
        own = [each for each in holders if each.name == self.volume.machine]
        with ExitStack() as stack:
            for machine in holders:
                lock = locks.machine_lock_path(self.settings.locks_dir, machine.id)
                timeout = self.settings.lock_timeout
                stack.enter_context(locks.hold(lock, what=machine.name, timeout=timeout))
            stack.callback(self.release, holders)
            self.ask(lambda nomad: self._make_ineligible(nomad, holders))
            mounts = [each for each in self.mounts() if each.wants_stop or not only_if_asked]
            if mounts and holders != own:
                stack.callback(self._return_first_to, own, {each.job for each in mounts})
            self.ask(lambda nomad: self._stop(nomad, mounts))
            yield

    def release(self, machines: Collection[Machine]) -> None:
        """Make machines eligible again, except those that may still offer an old copy."""
        placement = volumes.read(self.settings)
        for machine in machines:
            if drains.is_marked(self.settings, machine) and placement.is_applied(machine.name):
                with suppress(MusterError):  # the API's process tries again
                    self.ask(lambda nomad, name=machine.name: nomad.undrain(name))
                    drains.unmark(self.settings, machine)

    def wait_until_started(self, names: Collection[str]) -> None:
        """Wait until none of these jobs lacks an instance. Raises DeadlineExceeded."""

        def problem(nomad: Nomad) -> str:
            jobs = Jobs(nomad, history_of(self.settings))
            for job in jobs.listing():
                if job.name in names and (job.waiting or job.running < job.wanted):
                    return " ".join(jobs.report(job.name).sentences)
            return ""

        if names:
            self.ask(lambda nomad: _wait("A job has not started", lambda: problem(nomad)))

    def wait_until_healthy(self, names: Collection[str]) -> None:
        """Wait until these jobs have stayed up, and Nomad has seen their health checks pass."""

        def unhealthy(nomad: Nomad) -> str:
            own = (a for a in workload.allocations(nomad) if a.machine == self.volume.machine)
            return ", ".join(each.job for each in own if each.job in names and not each.is_healthy)

        def wait(nomad: Nomad) -> None:
            seconds = self.settings.scaled_wait(STAYS_UP_SECONDS).total_seconds()
            for name in names:
                wait_until_stable(Jobs(nomad, history_of(self.settings)), name, seconds=seconds)
            _wait("A job does not pass its health checks", lambda: unhealthy(nomad))

        self.ask(wait)

    def _return_first_to(self, own: Collection[Machine], jobs: Collection[str]) -> None:
        """Otherwise the jobs could start on another machine's volume of the same name."""
        self.release(own)
        with suppress(MusterError):
            self.wait_until_started(jobs)

    def _mounts(self, nomad: Nomad) -> list[Mount]:
        return volume_jobs.mounts(nomad, self.volume.machine, self.volume.name)

    def _make_ineligible(self, nomad: Nomad, machines: Collection[Machine]) -> None:
        # A reinstalled machine has a second node, which is down.
        nodes = sorted(nomad.nodes(), key=lambda node: node.status == "ready")
        eligibility = {node.name: node.eligibility for node in nodes}
        chosen = [each for each in machines if eligibility.get(each.name) == "eligible"]
        for machine in chosen:
            drains.mark(self.settings, machine)
        volume_jobs.make_ineligible(nomad, [each.name for each in chosen])

    def _stop(self, nomad: Nomad, mounts: Collection[Mount]) -> None:
        for mount in mounts:
            volume_jobs.stop(nomad, mount)
        ids = {each.allocation for each in mounts}

        def running() -> str:
            left = (m for m in self._mounts(nomad) if m.allocation in ids and m.status != "unknown")
            return ", ".join(each.job for each in left)

        _wait(f"Jobs still use {self.volume}", running)

    def _run_command(self, mount: Mount, task: str) -> None:
        seconds = self.settings.run_timeout
        code, output = self.ask(lambda nomad: volume_jobs.execute(nomad, mount, task, seconds))
        if code and not self._is_broken_application(mount.job):
            end = cause_in(history_of(self.settings).redact(output))
            raise BackupFailed(
                f"The backup command of the job {mount.job} exited with {code}. {end}".strip()
            )

    def _is_broken_application(self, name: str) -> bool:
        """Its command may have no container to run in, and its repair begins with a backup."""
        report = self.ask(lambda nomad: Jobs(nomad).report(name))
        return bool(report.containers) and not report.containers_work


def _wait(what: str, problem: Callable[[], str]) -> None:
    deadline = time.monotonic() + _WAIT_SECONDS
    while found := problem():
        if time.monotonic() > deadline:
            raise DeadlineExceeded(
                f"{what} after {_WAIT_SECONDS:.0f} s: {found}", remedy="See: muster job status"
            )
        time.sleep(_POLL_SECONDS)
