"""The pre-imported engine: what its client makes of an end, and when it goes another way."""

import shlex
import signal
import subprocess
import sys
from pathlib import Path

import pytest

from clients.prefect.environment import engine_socket
from fleet.base.processes.preload import status_of
from fleet.home.settings import Settings
from flows.runtime import fork_client, fork_server
from flows.runtime.deployments import engine_command
from standalone.base.product import PRODUCT

CLIENT = PRODUCT / "flows" / "runtime" / "fork_client.py"


@pytest.mark.parametrize(
    ("lines", "expected"),
    [
        ([b"exit 0"], 0),
        ([b"ends 3", b"exit 3"], 3),
        ([b"ends 0", b"exit 120"], 120),
        ([b"ends 0"], 0),
        ([b"ends 1"], 1),
    ],
)
def test_a_client_ends_with_its_childs_status(lines: list[bytes], expected: int) -> None:
    """As the server saw it or, without a server, as the child announced it."""
    with pytest.raises(SystemExit) as end:
        fork_client.end_as(lines)
    assert expected == end.value.code


@pytest.mark.parametrize(
    ("lines", "expected"),
    [
        ([b"signal 15"], signal.SIGTERM),
        ([b"signal 9"], signal.SIGKILL),
        ([b"ends 0", b"signal 11"], signal.SIGSEGV),
        ([], signal.SIGKILL),
    ],
)
def test_a_client_ends_by_its_childs_signal(lines: list[bytes], expected: int) -> None:
    """A child of whose end nobody can tell was killed."""
    code = f"from flows.runtime.fork_client import end_as; end_as({lines!r})"
    done = subprocess.run([sys.executable, "-c", code], cwd=PRODUCT, check=False)
    assert -expected == done.returncode


def test_without_a_server_the_command_runs(tmp_path: Path) -> None:
    """In the client's own place, with its arguments; the interpreter needs no package of ours."""
    client = [sys.executable, "-I", "-S", str(CLIENT), str(tmp_path / "none.sock")]
    done = subprocess.run(
        [*client, "/bin/sh", "-c", "echo $$ $0; exit 7", "a b"],
        capture_output=True,
        text=True,
        check=False,
        cwd=tmp_path,
    )
    assert 7 == done.returncode
    assert done.stdout.endswith(" a b\n")


@pytest.mark.parametrize(("code", "expected"), [(None, 0), (0, 0), (3, 3), (257, 1), ("no", 1)])
def test_an_exit_has_the_interpreters_status(code: object, expected: int) -> None:
    """None is success, a text is a failure, and a status has eight bits."""
    assert expected == status_of(SystemExit(code))


def test_a_runs_id_is_no_setting() -> None:
    environment = {b"PREFECT_HOME": b"/h", b"PREFECT__FLOW_RUN_ID": b"1", b"HOME": b"/"}
    assert {b"PREFECT_HOME": b"/h"} == fork_server.settings_in(environment)


def test_the_command_names_client_socket_and_the_usual_engine(tmp_path: Path) -> None:
    """Whatever stands in the home's path, the words stay whole."""
    settings = Settings(home=tmp_path / "a b")
    words = shlex.split(engine_command(settings))
    assert [sys.executable, "-I", "-S", str(CLIENT), str(engine_socket(settings))] == words[:5]
    assert [sys.executable, "-c"] == words[5:7]
    assert "prefect.engine" in words[7]
