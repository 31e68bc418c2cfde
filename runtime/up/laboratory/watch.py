"""Watch one machine: its state, its newest provisioning, and that provisioning's log."""

from collections import deque
from dataclasses import dataclass

from clients.prefect.client import Prefect
from fleet.machines.records import Machine, Provisioning
from fleet.machines.registry import machines, provisionings
from fleet.machines.registry.database import Registry
from runtime.up.control_plane import raise_if_failed
from runtime.up.laboratory.progress import MachineProgress
from runtime.up.supervisor import Supervisor
from standalone.base.errors import MusterError, UnknownMachine

_LINES_KEPT = 15


def find_machine(registry: Registry, name: str) -> Machine | None:
    """The machine of this name, if the registry has one."""
    with registry.read() as session:
        try:
            return machines.get(session, name)
        except UnknownMachine:
            return None


@dataclass(frozen=True)
class Boot:
    """A booted machine, and the id of its newest provisioning before the boot.

    `calls_home` is false for a machine that was already ready, and so will not call home again.
    """

    name: str
    provisioning_before: str | None
    calls_home: bool

    def is_stale(self, provisioning: Provisioning | None) -> bool:
        """Whether `provisioning` predates the boot and a new provisioning is still expected."""
        return self.calls_home and (
            provisioning is None or provisioning.id == self.provisioning_before
        )


@dataclass
class Watch:
    """Polls one machine; each `look` call reads the new lines of its run's log."""

    registry: Registry
    prefect: Prefect
    running: Supervisor
    boot: Boot

    def __post_init__(self) -> None:
        self._run_id: str | None = None
        self._read = 0
        self._lines: deque[str] = deque(maxlen=_LINES_KEPT)

    def look(self) -> MachineProgress:
        """Poll the machine's progress. Raises SetupFailed if the control plane has failed."""
        raise_if_failed(self.running)
        with self.registry.read() as session:
            machine = machines.get(session, self.boot.name)
            newest = provisionings.listing(session, machine=machine.id, limit=1)
        provisioning = newest[0] if newest else None
        look = MachineProgress(machine, provisioning, stale=self.boot.is_stale(provisioning))
        if not look.stale:
            self._read_log(look.run_id)
        return look.with_log(self._lines[-1] if self._lines else "")

    def last_lines(self) -> str:
        """The end of the run's log."""
        return "\n".join(self._lines)

    def _read_log(self, run_id: str | None) -> None:
        if run_id != self._run_id:
            self._run_id, self._read = run_id, 0
            self._lines.clear()
        if run_id is None:
            return
        try:
            lines = self.prefect.logs(run_id, offset=self._read)
        except MusterError:
            return  # Prefect is restarting; the next look reads the rest
        self._read += len(lines)
        # Only the first line of each message: a traceback may follow.
        self._lines.extend(line.message.splitlines()[0] for line in lines if line.message.strip())
