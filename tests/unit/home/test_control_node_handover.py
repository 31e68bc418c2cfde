"""Which commands the clone that has installed a control node passes on to it."""

import os
import shlex
import subprocess

import pytest
from jinja2 import Environment

from catalogue.entries import operations
from cli.control_node import handover
from standalone.base.errors import SetupFailed
from standalone.base.product import PRODUCT

WRAPPER = PRODUCT / "roles/provisioning_api/templates/muster.sh.j2"


@pytest.mark.parametrize(
    ("line", "variable", "expected"),
    [
        ("status", "HOME", True),
        ("--verbose update all", "HOME", True),
        ("up --lan", "HOME", True),
        ("status", "MUSTER_CONFIG", False),
        ("status", "MUSTER_HOME", False),
        ("--site other status", "HOME", False),
        ("--verbose control-node install", "HOME", False),
        ("control-node standby attic", "HOME", True),
        ("machine --help", "HOME", False),
        ("", "HOME", False),
        ("job deploy -h", "HOME", False),
        ("exec --on all -- df -h", "HOME", True),
        ("completion bash", "HOME", False),
        ("", "_MUSTER_COMPLETE", True),
    ],
)
def test_which_commands_are_passed_on(line, variable, expected) -> None:
    assert expected == handover.is_for_control_node(line.split(), {variable: "/x"})


def test_only_the_installer_hands_over_and_only_as_root(tmp_path, monkeypatch) -> None:
    jinja = Environment(autoescape=False)
    jinja.filters["quote"] = lambda value: shlex.quote(str(value))
    template = WRAPPER.read_text()
    command = tmp_path / "muster"
    monkeypatch.setattr(handover, "COMMAND", command)
    monkeypatch.setattr(os, "geteuid", lambda: 1000)
    monkeypatch.delenv("MUSTER_CONFIG")
    handover.hand_over(["status"])
    command.write_text(jinja.from_string(template).render(provisioning_api_installer="/a b/muster"))
    handover.hand_over(["status"])
    monkeypatch.setattr(handover, "INSTALLER", "/a b/muster")
    with pytest.raises(SetupFailed, match="need root"):
        handover.hand_over(["status"])


def test_each_operation_that_reads_a_file_starts_as_root() -> None:
    """The service's user cannot read the owner's home."""
    reading = [e.command for e in operations().values() if any(p.arg.read for p in e.public)]
    assert "ssh-key add" in reading
    assert [] == [command for command in reading if f'"{command} "*' not in WRAPPER.read_text()]


@pytest.mark.parametrize(("command", "expected"), [("standby a", "service"), ("install", "clone")])
def test_the_standby_is_chosen_by_the_running_muster(tmp_path, command, expected) -> None:
    """The installer has a home of its own, without the machines."""
    for name, said in {"setpriv": "service", "clone": "clone"}.items():
        (tmp_path / name).write_text(f"#!/bin/sh\nprintf {said}\n")
        (tmp_path / name).chmod(0o755)
    jinja = Environment(autoescape=False)
    jinja.filters["quote"] = lambda value: shlex.quote(str(value))
    template = jinja.from_string(WRAPPER.read_text())
    script = template.render(provisioning_api_installer=tmp_path / "clone")
    line = ["/bin/sh", "-c", script, "muster", "control-node", *command.split()]
    assert expected == subprocess.check_output(line, env={"PATH": str(tmp_path)}, text=True)
