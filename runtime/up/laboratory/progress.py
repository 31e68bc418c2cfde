"""Decide how to enrol a laboratory machine, and describe its progress. Pure."""

from dataclasses import dataclass, replace
from enum import Enum, auto

from fleet.machines.records import Machine, Provisioning
from fleet.machines.states import ACTIVE_PROVISIONING_STATES, MachineState

_LINE = 100


class Enrolment(Enum):
    """What a machine must get before it boots, so that it can call home."""

    NONE = auto()
    NEW_MACHINE = auto()
    NEW_TOKEN = auto()


def decide_enrolment(
    state: MachineState | None, *, has_disk: bool, token_usable: bool
) -> Enrolment:
    """Choose the enrolment step for a machine in `state` (None: not in the registry).

    `has_disk`: the laboratory has the machine's disk. `token_usable`: the API would accept the
    token on that disk. A ready machine with its disk needs nothing.
    """
    if state is None:
        return Enrolment.NEW_MACHINE
    if has_disk and (token_usable or state is MachineState.READY):
        return Enrolment.NONE
    return Enrolment.NEW_TOKEN


@dataclass(frozen=True)
class MachineProgress:
    """A snapshot of a machine and its newest provisioning.

    `stale`: neither has changed since before the boot, and the machine has yet to call home.
    """

    machine: Machine
    provisioning: Provisioning | None
    log: str = ""
    stale: bool = False

    @property
    def state(self) -> MachineState:
        return self.machine.state

    @property
    def run_id(self) -> str | None:
        return self.provisioning.flow_run_id if self.provisioning else None

    @property
    def is_final(self) -> bool:
        """Whether the machine's state will not change without intervention."""
        if self.state is MachineState.RETIRED:
            return True
        if self.stale or (
            self.provisioning is not None and self.provisioning.state in ACTIVE_PROVISIONING_STATES
        ):
            return False
        return self.state in {MachineState.READY, MachineState.FAILED}

    @property
    def is_ready(self) -> bool:
        return self.is_final and self.state is MachineState.READY

    def with_log(self, line: str) -> MachineProgress:
        return replace(self, log=line)


def describe(look: MachineProgress) -> str:
    """The machine's progress in one line: its state, its provisioning, and the log's last line."""
    if look.stale:
        return "waiting for its call home"
    parts = [str(look.state)]
    if look.provisioning is not None and look.provisioning.state in ACTIVE_PROVISIONING_STATES:
        parts.append(f"provisioning {look.provisioning.state}")
    if look.log:
        parts.append("".join(c if c.isprintable() else " " for c in look.log).strip()[:_LINE])
    return " · ".join(parts)


def problem(look: MachineProgress, waited: float, log: str) -> str:
    """Why the machine is not ready, with the end of its run's log."""
    name = look.machine.name
    if look.is_final:
        reason = (
            look.machine.reason
            or (look.provisioning and look.provisioning.error)
            or "see its timeline"
        )
        told = f"{name} is {look.state}: {reason}"
    else:
        called = look.provisioning is not None and not look.stale
        where = (
            f"its provisioning is {look.provisioning.state}"
            if look.provisioning and called
            else "it has not called home"
        )
        told = f"{name} made no progress for {waited:.0f} s: it is {look.state}, and {where}."
    return f"{told}\nThe log of its run ends with:\n{log}" if log else told
