"""Waking a machine."""

from pathlib import Path

import pytest

from clients.ssh.shell import Shell
from fleet.home.settings import Settings
from standalone.base.errors import SetupFailed
from tasks.machines.wake import run_wake_command, wait_until_on
from tests.unit.machines.test_inventory_view import machine


def test_a_shell_runs_the_command(tmp_path: Path) -> None:
    plug = tmp_path / "plug"
    run_wake_command("pc-1", f"echo off > '{plug}' && echo on >> '{plug}'")
    assert "off\non\n" == plug.read_text()


def test_a_failure_reveals_neither_command_nor_output() -> None:
    with pytest.raises(SetupFailed, match="pc-1 ended with exit code 7") as failure:
        run_wake_command("pc-1", "echo made-up-password >&2; exit 7")
    assert "made-up-password" not in str(failure.value)


def test_packets_are_repeated_until_the_machine_answers(tmp_path: Path, monkeypatch) -> None:
    sent = []
    monkeypatch.setattr("tasks.machines.waiting._POLL_SECONDS", 0)
    monkeypatch.setattr("tasks.machines.wake.send_magic_packets", lambda *_: sent.append("packet"))
    monkeypatch.setattr("tasks.machines.systemd.is_on", lambda _: len(sent) >= 3)
    wait_until_on(Shell(Settings(home=tmp_path, site=tmp_path), machine("nas")), [])
    assert 3 == len(sent)
