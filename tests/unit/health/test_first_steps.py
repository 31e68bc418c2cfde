"""The checklist of a new fleet."""

import pytest

from fleet.health.first_steps import checklist, progress_of
from fleet.machines.cluster_label import LABEL

OWN = {"10.0.0.1", "control-1"}
CONTROL_NODE = ("control-1", "10.0.0.1", {LABEL: "server"})


@pytest.mark.parametrize(
    ("machines", "expected"),
    [
        ([], []),
        ([CONTROL_NODE], []),
        ([("control-1", "10.0.0.9", {})], []),  # at its former address
        ([("renamed", "10.0.0.1", {})], []),
        ([("attic", "10.0.0.2", {})], ["pc"]),
        ([CONTROL_NODE, ("attic", "10.0.0.2", {})], ["pc"]),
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


@pytest.mark.parametrize(
    ("known", "expected"),
    [
        ({"is_backed_up": True}, ["backup", "model"]),
        ({"is_backed_up": True, "has_backup": True}, ["backup", "kit", "model"]),
        ({"has_time_zone": True, "has_room": True}, ["time-zone", "model", "room"]),
        ({"has_only_first_model": True}, []),
    ],
)
def test_each_step_follows_its_own_data(known: dict[str, bool], expected: list[str]) -> None:
    progress = progress_of([], OWN, **{"has_notifications": False, "has_backup": False} | known)
    assert expected == [s.name for s in checklist(progress, has_model=True) if s.state == "done"]


def test_the_certificate_comes_first_where_there_is_one() -> None:
    progress = progress_of([], OWN, has_notifications=False, has_backup=False)
    assert "time-zone" == checklist(progress, has_model=False)[0].name
    first = checklist(progress, has_model=False, fingerprint="AB:CD")[0]
    assert ("certificate", "AB:CD") == (first.name, first.fingerprint)
