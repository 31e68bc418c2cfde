"""The sandbox behind a socket that starts a process for each connection, as on a control node."""

import asyncio
import os
import socket
import subprocess
import sys
import tempfile
from collections.abc import Iterator
from pathlib import Path

import psutil
import pytest

from agent_app.documents.reading import read_file
from agent_app.errors import ToolFailed
from agent_app.sandbox.sandbox import PROGRAM, Execution, Limits
from agent_app.sandbox.service import run_in_service
from fleet.base.processes.children import Stop
from fleet.home.settings import Settings
from standalone.base.errors import SetupFailed
from tests.support import sandbox_client
from tests.support.documents import pdf, shown
from tests.support.waiting import wait_for

SERVICE = (sys.executable, "-m", "agent_app.sandbox.service")


@pytest.fixture
def service(request: pytest.FixtureRequest) -> Iterator[Path]:
    """The socket of systemd's own activator, which runs the service or the test's parameter."""
    with tempfile.TemporaryDirectory(prefix="muster-") as folder:
        path = Path(folder, "sandbox.sock")
        activate = ["systemd-socket-activate", "--accept", "--inetd", f"--listen={path}"]
        with subprocess.Popen([*activate, *getattr(request, "param", SERVICE)]) as activator:
            try:
                wait_for("the socket", lambda: _accepts(path))
                yield path
            finally:
                activator.kill()


def _accepts(path: Path) -> bool:
    with socket.socket(socket.AF_UNIX) as probe:
        return probe.connect_ex(str(path)) == 0


def shell(code: str, **files: bytes) -> Execution:
    return Execution(("/usr/bin/bash", PROGRAM), code.encode(), files, outputs=("out", "absent"))


def test_both_tools_use_the_service(
    service: Path, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    """The agent itself starts neither bubblewrap nor tesseract."""
    monkeypatch.setenv("PATH", str(tmp_path))
    settings = Settings(home=tmp_path, sandbox_socket=service)
    assert sandbox_client.EXPECTED == asyncio.run(sandbox_client.use_tools(settings))


def test_a_document_is_parsed_in_the_service(service: Path) -> None:
    assert ("Bill",) == asyncio.run(read_file("a.pdf", pdf(shown("Bill")), service)).pages


def test_files_of_the_largest_size_pass_whole(service: Path) -> None:
    content = os.urandom(31 << 20)
    done = asyncio.run(run_in_service(service, shell("mv given out", given=content), Limits()))
    assert {"out": content} == done.files
    assert {"absent": "No such file or directory"} == done.missing


def test_the_clients_limits_apply(service: Path) -> None:
    done = asyncio.run(run_in_service(service, shell("yes"), Limits(output=300)))
    assert (Stop.OUTPUT, b"y\n" * 150) == (done.ended.stopped, done.ended.stdout)


def test_cancellation_kills_the_code(service: Path) -> None:
    def is_running() -> bool:
        commands = [each.info["cmdline"] for each in psutil.process_iter(["cmdline"])]
        return ["sleep", "736455"] in commands

    async def cancel() -> None:
        execution = shell("sleep 736455")
        call = asyncio.create_task(run_in_service(service, execution, Limits(seconds=600)))
        await asyncio.to_thread(wait_for, "the code's start", is_running)
        call.cancel()
        with pytest.raises(asyncio.CancelledError):
            await call

    asyncio.run(cancel())
    wait_for("the code's end", lambda: not is_running())


@pytest.mark.parametrize(
    ("service", "error", "words"),
    [
        (("true",), ToolFailed, "gave no result.*journalctl"),
        (("env", "PATH=/nonexistent", *SERVICE), SetupFailed, "apt-get install bubblewrap"),
    ],
    indirect=["service"],
)
def test_a_failing_service_is_explained(service: Path, error: type[Exception], words: str) -> None:
    with pytest.raises(error, match=words):
        asyncio.run(run_in_service(service, shell("true"), Limits()))


def test_a_missing_service_names_its_unit() -> None:
    with pytest.raises(SetupFailed, match=r"nothing was run.*muster-sandbox\.socket"):
        asyncio.run(run_in_service(Path("/nonexistent/sandbox.sock"), shell("true"), Limits()))
