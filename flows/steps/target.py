"""An operation's target machine, with the context that its steps need."""

from collections.abc import Callable
from dataclasses import dataclass, field
from typing import Any

from clients.cluster.workload import Snapshot
from clients.ssh.shell import Shell
from fleet.home import backup_wanted
from fleet.machines.cluster_label import LABEL
from fleet.machines.operations.results import MachineResult, Status
from fleet.machines.records import Machine
from flows.runtime import finishing
from flows.runtime.runs import Run
from flows.runtime.step import run_step


@dataclass
class Target:
    """A target machine. `saved` holds what this run's earlier attempts passed to `save`.

    `cluster` is the state that the guard saw, if jobs are to move away. With `force`, jobs that
    cannot move are interrupted.
    """

    run: Run
    machine: Machine
    requested_by: str
    is_control_node: bool
    saved: dict[str, Any] = field(default_factory=dict)
    steps: list[str] = field(default_factory=list)
    cluster: Snapshot | None = None
    force: bool = False
    has_tasks: bool = True

    @property
    def name(self) -> str:
        return self.machine.name

    @property
    def shell(self) -> Shell:
        return Shell(self.run.settings, self.machine, persist=True)

    def present_shell(self) -> Shell:
        """The shell, after another look at the address: a boot may bring a new lease."""
        address = self.run.records.machine(self.machine.id).address
        self.machine = self.machine.model_copy(update={"address": address})
        return self.shell

    @property
    def is_member(self) -> bool:
        return LABEL in self.machine.labels

    @property
    def has_rebooted(self) -> bool:
        return "boot_id" in self.saved

    @property
    def was_interrupted(self) -> bool:
        """Whether an earlier attempt drained or rebooted the machine, and did not finish."""
        return "instances" in self.saved or self.has_rebooted

    @property
    def is_expected_up(self) -> bool:
        """False if health checks report the machine down, which makes retries pointless."""
        health = self.machine.health
        return health.status not in {"off", "offline"} and health.downtime is None

    def step[T](
        self, name: str, call: Callable[[], T], *, retry: bool = False, finishes: bool = False
    ) -> T:
        """Run `call` as a named step of this machine.

        A cancellation waits for the result if the machine `finishes` the work without Muster.
        """
        if finishes:
            finishing.begin(self.run, self.machine)
        self.steps.append(name)
        return run_step(f"{self.name}: {name}", call, retry=retry, as_task=self.has_tasks)

    def save(self, kind: str, message: str, **data: Any) -> None:
        """Add an event to the machine's timeline. A retry finds the event's data in `saved`."""
        own = {"flow_run_id": self.run.id} | ({"plan_step": self.run.step} if self.run.step else {})
        self.run.records.note(kind, [(self.machine.id, message, own | data)])
        self.saved |= data

    def remember(self, name: str, value: Any, key: str | None = None) -> None:
        """Keep a variable of the role `common`, or one key of a mapping; None removes it.

        The playbook applies it from now on, also after a reinstallation.
        """
        if self.run.records.remember(self.machine.id, name, value, key):
            backup_wanted.ask(self.run.settings.home)  # the variables say who may log in
        self.machine = self.run.records.machine(self.machine.id)

    def result(self, outcome: str, status: Status = "ok", **fields: Any) -> MachineResult:
        return MachineResult(machine=self.name, status=status, outcome=outcome, **fields)
