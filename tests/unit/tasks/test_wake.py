"""The owner's own command for waking a machine."""

from pathlib import Path

import pytest

from fleet.errors import SetupFailed
from tasks.machines.wake import run_wake_command


def test_a_shell_runs_the_command(tmp_path: Path) -> None:
    plug = tmp_path / "plug"
    run_wake_command("pc-1", f"echo off > '{plug}' && echo on >> '{plug}'")
    assert "off\non\n" == plug.read_text()


def test_a_failure_reveals_neither_command_nor_output() -> None:
    with pytest.raises(SetupFailed, match="pc-1 ended with exit code 7") as failure:
        run_wake_command("pc-1", "echo made-up-password >&2; exit 7")
    assert "made-up-password" not in str(failure.value)
