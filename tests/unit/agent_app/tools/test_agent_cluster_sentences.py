"""How machines and runs are spoken of: short, in the language of the question."""

import re
from datetime import UTC, datetime

import pytest

from agent_app.tools.machines.sentences import (
    machine_sentence,
    machines_sentence,
    run_sentence,
    runs_sentence,
    state_words,
)
from clients.prefect.responses import FlowRun, RunState
from fleet.machines.hardware import Hardware
from fleet.machines.records import Machine
from fleet.machines.states import MachineState

NOW = datetime(2026, 12, 19, 22, 30, tzinfo=UTC)


def machine(name: str, state: MachineState = MachineState.READY) -> Machine:
    return Machine(
        id=name,
        name=name,
        state=state,
        reason=None,
        address="10.0.0.2",
        mac=None,
        boot_id=None,
        ssh_host_keys=None,
        hardware=Hardware(cores=2, memory_bytes=4 * 1024**3),
        created_at=NOW,
        updated_at=NOW,
        ready_at=None,
    )


def run(state: str, deployment: str = "provision-machine", **parameters: object) -> FlowRun:
    return FlowRun(
        id="r",
        name="r",
        deployment=deployment,
        parameters=parameters,
        created=NOW,
        state=RunState(type=state, name=state, timestamp=NOW),
    )


@pytest.mark.parametrize("state", MachineState)
def test_every_state_has_words(state: MachineState) -> None:
    """Nobody reads "called-home"."""
    for language in ("en", "de"):
        told = state_words(machine("lab-1", state), language)
        assert told != f"lab-1 {state}"
        assert "called-home" not in told


def test_all_machines_in_a_sentence() -> None:
    """One machine is one sentence; several are counted first."""
    two = [machine("a"), machine("b", MachineState.FAILED)]

    assert "a is ready." == machines_sentence([machine("a")])
    assert "1 of 2 computers are ready:\n- a is ready\n- b needs help" == machines_sentence(two)
    assert machines_sentence(two, "de").startswith("1 von 2 Computern sind bereit:")
    assert "add my new PC" in machines_sentence([])


def test_one_machine_in_a_sentence() -> None:
    """What is wrong comes with what can be said about it."""
    broken = machine("lab-1", MachineState.FAILED)

    assert "lab-1 is ready (10.0.0.2). It has 2 cores and 4 GB of memory." == machine_sentence(
        machine("lab-1"), None
    )
    assert (
        "lab-1 braucht Hilfe (10.0.0.2). Er hat 2 Kerne und 4 GB Arbeitsspeicher. "
        "Der Grund: kein Platz. Sag „versuch es nochmal“ oder „was ist auf lab-1 passiert“."
        == machine_sentence(broken, "kein Platz", "de")
    )


def test_runs_in_a_sentence() -> None:
    """What, for whom and how far; nothing at all is said in words, too."""
    assert "Nothing is running right now." == runs_sentence([], "live")
    assert "Gerade läuft nichts." == runs_sentence([], "live", "de")
    assert re.fullmatch(
        r"Configuring lab-1: under way \(.* ago\)\.",
        runs_sentence([(run("RUNNING"), "lab-1")], "live"),
    )
    several = [(run("COMPLETED", "run-playbook", check=True), "a"), (run("FAILED"), None)]
    assert (
        "- The playbook on a (only checked): done\n- Configuring everything: failed"
        == runs_sentence(several, "all")
    )


def test_why_a_run_failed_in_a_sentence() -> None:
    """The step and the reason; a run that went well has neither."""
    told = run_sentence(run("FAILED"), "lab-1", "No space left", "install packages")

    assert (
        "Configuring lab-1: failed. It stopped at: install packages. The reason: No space left."
        == told
    )
    assert "lab-1 einrichten: erledigt." == run_sentence(run("COMPLETED"), "lab-1", "x", "y", "de")
