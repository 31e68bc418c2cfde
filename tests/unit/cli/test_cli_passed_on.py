"""Commands about the page are answered where the agent is."""

import os
from pathlib import Path

import pytest

from fleet.home.settings import Settings
from lab import control_node, machine
from runtime.lab_access import pass_on


def test_a_running_control_node_takes_the_command_over(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
):
    """`sign-in` and `chat` reach the agent whose page `up` shows; without a node, this host's."""
    taken: list[list[str]] = []
    monkeypatch.setattr(os, "execvp", lambda _, command: taken.append(command))
    settings = Settings(home=tmp_path)
    pass_on(settings, "muster", "sign-in")
    assert not taken

    record = tmp_path / "lab" / control_node.NAME / "machine.json"
    record.parent.mkdir(parents=True)
    record.touch()
    node = machine.LabMachine(control_node.NAME, "stopped", "192.0.2.9", None, "ns")
    monkeypatch.setattr(machine, "get_machine", lambda *_: node)
    pass_on(settings, "muster", "sign-in")
    assert not taken

    node = machine.LabMachine(control_node.NAME, "running", "192.0.2.9", 4711, "ns")
    pass_on(settings, "muster", "sign-in")
    assert ["muster", "sign-in"] == taken[0][-2:]
    assert "--target=4711" in taken[0]
