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


def test_unknown_is_not_done() -> None:
    assert {"unknown"} == {step.state for step in checklist(None, has_model=False)}
    assert ["model"] == [s.name for s in checklist(None, has_model=True) if s.state == "done"]
