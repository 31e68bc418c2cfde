"""The two state machines."""

import itertools

import pytest

from fleet.machines.states import (
    MACHINE_TRANSITIONS,
    PROVISIONING_TRANSITIONS,
    MachineState,
    ProvisioningState,
    check_machine_transition,
    check_provisioning_transition,
)
from standalone.base.errors import IllegalTransition

JOURNEY = [
    "discovered",
    "approved",
    "installing",
    "installed",
    "called-home",
    "configuring",
    "ready",
]


def test_the_journey_is_legal() -> None:
    """A machine may walk the whole way from discovered to ready."""
    for old, new in itertools.pairwise(JOURNEY):
        check_machine_transition("node-1", MachineState(old), MachineState(new))


@pytest.mark.parametrize(
    ("old", "new"),
    [
        (MachineState.DISCOVERED, MachineState.INSTALLING),
        (MachineState.DISCOVERED, MachineState.READY),
        (MachineState.APPROVED, MachineState.READY),
        (MachineState.CALLED_HOME, MachineState.READY),
        (MachineState.READY, MachineState.INSTALLING),
        (MachineState.RETIRED, MachineState.APPROVED),
    ],
)
def test_an_illegal_transition_names_both_states(old: MachineState, new: MachineState) -> None:
    """The error says from where, to where, and which machine."""
    with pytest.raises(IllegalTransition) as caught:
        check_machine_transition("node-1", old, new)
    assert f"Machine node-1 is {old} and cannot become {new}." == caught.value.detail


def test_nothing_is_installed_without_approval() -> None:
    """Only an approved machine can begin to install."""
    before = {state for state, after in MACHINE_TRANSITIONS.items() if "installing" in after}
    assert {MachineState.APPROVED} == before


def test_every_state_can_be_retired_but_the_last() -> None:
    """An operator can take any machine out."""
    stuck = {state for state, after in MACHINE_TRANSITIONS.items() if "retired" not in after}
    assert {MachineState.RETIRED} == stuck


def test_a_provisioning_that_ended_succeeds_only_by_running_again() -> None:
    """One that waits is done with the run that has its machine."""
    before = {state for state, after in PROVISIONING_TRANSITIONS.items() if "succeeded" in after}
    assert {
        ProvisioningState.RUNNING,
        ProvisioningState.QUEUED,
        ProvisioningState.SUBMITTED,
    } == before


def test_an_illegal_provisioning_transition_names_both_states() -> None:
    """The error says from where and to where."""
    with pytest.raises(IllegalTransition, match="failed and cannot become succeeded"):
        check_provisioning_transition("j", ProvisioningState.FAILED, ProvisioningState.SUCCEEDED)
