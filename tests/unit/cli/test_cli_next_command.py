"""Every failure of `up` ends with the command that goes on."""

import io
import socket
import sys
import time
from pathlib import Path

import pytest
from rich.console import Console

from cli import main
from runtime.terminal.next_command import UP, UpFailed, next_command
from runtime.terminal.progress import Reporter
from runtime.up import preflight, session
from standalone.base.errors import SetupFailed


@pytest.mark.parametrize(
    ("arguments", "error", "expected"),
    [
        (["up", "--lab", "1"], SetupFailed("no disk"), "./muster up --lab 1"),
        (["up", "--home", "my home"], None, "./muster up --home 'my home'"),
        (["machine", "list"], SetupFailed("no disk"), ""),
        (
            ["up", "--check"],
            UpFailed("taken", remedy="", command=f"{UP} --api-port 8101"),
            "./muster up --check --api-port 8101",
        ),
    ],
)
def test_the_next_command_is_the_same_or_the_better_one(
    arguments: list[str], error: SetupFailed | None, expected: str
):
    """Whoever only copies the last line goes on."""
    assert expected == next_command(arguments, error)


def test_a_port_that_is_taken_names_a_free_one():
    """The command that is offered works at once."""
    with socket.create_server(("127.0.0.1", 0)) as holder:
        number = holder.getsockname()[1]
        port = preflight.Port("127.0.0.1", number, "the API", "--api-port", "MUSTER_API_PORT")
        with pytest.raises(UpFailed) as told:
            preflight.check_ports((port,))
    free = int(told.value.command.split()[-1])
    assert f"{UP} --api-port {free}" == told.value.command
    socket.create_server(("127.0.0.1", free)).close()


def test_a_failure_is_followed_by_the_command(
    monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str], tmp_path: Path
):
    """As the last line, whatever was wrong."""

    def fail(*_: object, **__: object) -> int:
        raise SetupFailed("The disk is gone.", remedy="Bring it back.")

    monkeypatch.setattr(session, "run", fail)
    monkeypatch.setattr(sys, "argv", ["muster", "up", "--home", str(tmp_path)])
    with pytest.raises(SystemExit) as end:
        main.main()
    assert 1 == end.value.code
    assert f"→ ./muster up --home {tmp_path}" == capsys.readouterr().err.splitlines()[-1]


def test_a_long_step_prints_a_line_now_and_then():
    """Where there is no terminal, silence would look like a hang."""
    output = io.StringIO()
    reporter = Reporter(Console(file=output, width=200), line_seconds=0.01)
    with reporter.step("Prefect server") as step:
        step.detail("making its tables")
        deadline = time.monotonic() + 10
        while output.getvalue().count("making its tables") < 2 and time.monotonic() < deadline:
            time.sleep(0.01)
    lines = output.getvalue().splitlines()
    assert "• Prefect server" == lines[0]
    assert "  Prefect server, 0 s: making its tables" == lines[1]
    assert lines[-1].startswith("✓ Prefect server (")
