"""Machine and provisioning states, and their allowed transitions. Pure."""

from collections.abc import Mapping
from enum import StrEnum

from standalone.base.errors import IllegalTransition


class MachineState(StrEnum):
    DISCOVERED = "discovered"
    APPROVED = "approved"
    INSTALLING = "installing"
    INSTALLED = "installed"
    CALLED_HOME = "called-home"
    CONFIGURING = "configuring"
    READY = "ready"
    FAILED = "failed"
    RETIRED = "retired"


class ProvisioningState(StrEnum):
    QUEUED = "queued"
    SUBMITTED = "submitted"
    RUNNING = "running"
    SUCCEEDED = "succeeded"
    FAILED = "failed"
    CANCELLED = "cancelled"


_M = MachineState

# Machines in these states have no system whose health could be checked.
UNMONITORED_STATES = frozenset({_M.INSTALLING, _M.INSTALLED, _M.RETIRED})

# A machine that Muster did not install calls home directly. So does one whose "installed" report
# was lost.
MACHINE_TRANSITIONS: Mapping[MachineState, frozenset[MachineState]] = {
    _M.DISCOVERED: frozenset({_M.APPROVED, _M.CALLED_HOME, _M.RETIRED}),
    _M.APPROVED: frozenset({_M.INSTALLING, _M.CALLED_HOME, _M.RETIRED}),
    _M.INSTALLING: frozenset({_M.INSTALLED, _M.CALLED_HOME, _M.APPROVED, _M.FAILED, _M.RETIRED}),
    _M.INSTALLED: frozenset({_M.CALLED_HOME, _M.APPROVED, _M.FAILED, _M.RETIRED}),
    _M.CALLED_HOME: frozenset({_M.CONFIGURING, _M.APPROVED, _M.FAILED, _M.RETIRED}),
    _M.CONFIGURING: frozenset({_M.READY, _M.FAILED, _M.RETIRED}),
    _M.READY: frozenset({_M.CALLED_HOME, _M.CONFIGURING, _M.APPROVED, _M.FAILED, _M.RETIRED}),
    _M.FAILED: frozenset({_M.CALLED_HOME, _M.CONFIGURING, _M.APPROVED, _M.RETIRED}),
    _M.RETIRED: frozenset(),
}

_P = ProvisioningState

# A finished provisioning runs again when its flow run is retried. A waiting one succeeds together
# with the run that configures its machine.
PROVISIONING_TRANSITIONS: Mapping[ProvisioningState, frozenset[ProvisioningState]] = {
    _P.QUEUED: frozenset({_P.SUBMITTED, _P.RUNNING, _P.SUCCEEDED, _P.CANCELLED, _P.FAILED}),
    _P.SUBMITTED: frozenset({_P.RUNNING, _P.SUCCEEDED, _P.FAILED, _P.CANCELLED, _P.QUEUED}),
    _P.RUNNING: frozenset({_P.SUCCEEDED, _P.FAILED, _P.CANCELLED}),
    _P.SUCCEEDED: frozenset({_P.RUNNING}),
    _P.FAILED: frozenset({_P.RUNNING, _P.SUBMITTED, _P.QUEUED, _P.CANCELLED}),
    _P.CANCELLED: frozenset({_P.RUNNING, _P.SUBMITTED, _P.QUEUED}),
}

ACTIVE_PROVISIONING_STATES = frozenset({_P.QUEUED, _P.SUBMITTED, _P.RUNNING})


def check_machine_transition(name: str, old: MachineState, new: MachineState) -> None:
    """Raise IllegalTransition, naming both states, unless `new` may follow `old`."""
    if new not in MACHINE_TRANSITIONS[old]:
        raise IllegalTransition(
            f"Machine {name} is {old} and cannot become {new}.",
            remedy=_allowed(MACHINE_TRANSITIONS[old]),
        )


def check_provisioning_transition(
    provisioning_id: str, old: ProvisioningState, new: ProvisioningState
) -> None:
    """Raise IllegalTransition, naming both states, unless `new` may follow `old`."""
    if new not in PROVISIONING_TRANSITIONS[old]:
        raise IllegalTransition(
            f"Provisioning {provisioning_id} is {old} and cannot become {new}.",
            remedy=_allowed(PROVISIONING_TRANSITIONS[old]),
        )


def _allowed(states: frozenset[MachineState] | frozenset[ProvisioningState]) -> str:
    if not states:
        return "This state is final."
    return f"From here it can become {', '.join(sorted(states))}."
