"""The checklist of a new fleet."""

import pytest

from fleet.cluster.servers import LABEL
from fleet.first_steps import checklist, progress_of

OWN = {"10.0.0.1", "control-1"}
CONTROL_NODE = ("control-1", "10.0.0.1", {LABEL: "server"})


@pytest.mark.parametrize(
    ("machines", "expected"),
    [
        ([], []),
        ([CONTROL_NODE], ["cluster"]),
        ([("control-1", "10.0.0.9", {})], []),  # at its former address
        ([("renamed", "10.0.0.1", {})], []),
        ([("attic", "10.0.0.2", {})], ["pc"]),
        ([CONTROL_NODE, ("attic", "10.0.0.2", {})], ["pc", "cluster"]),
    ],
)
def test_the_control_node_is_not_an_added_pc(machines: list, expected: list[str]) -> None:
    progress = progress_of(machines, OWN, has_notifications=False, has_backup=False)
    states = {step.name: step.state for step in checklist(progress, has_model=False)}
    assert dict.fromkeys(states, "open") | dict.fromkeys(expected, "done") == states


@pytest.mark.parametrize("can_move", [False, True])
def test_the_move_is_a_step_only_while_it_is_possible(can_move: bool) -> None:
    progress = progress_of([], OWN, has_notifications=True, has_backup=True, can_move=can_move)
    states = {step.name: step.state for step in checklist(progress, has_model=True)}
    assert ("open" if can_move else None) == states.get("control-node")


def test_unknown_is_not_done() -> None:
    assert {"unknown"} == {step.state for step in checklist(None, has_model=False)}
    assert ["model"] == [s.name for s in checklist(None, has_model=True) if s.state == "done"]
