"""The pre-imported engine as processes: who ends with whom, and how that is told."""

import os
import signal
import socket
import subprocess
import sys
import threading
import uuid
from collections.abc import Iterator
from contextlib import suppress
from dataclasses import dataclass, field
from pathlib import Path

import psutil
import pytest

from standalone.base.product import PRODUCT
from tests.support.waiting import wait_for

CLIENT = PRODUCT / "flows" / "runtime" / "fork_client.py"
NOT_FOUND = (
    b"HTTP/1.1 404 Not Found\r\nContent-Type: application/json\r\nContent-Length: 2\r\n\r\n{}"
)


class SilentPrefect:
    """Stands where Prefect's API would: takes requests and answers them only when told to."""

    def __init__(self) -> None:
        self._listener = socket.create_server(("127.0.0.1", 0))
        self.url = f"http://127.0.0.1:{self._listener.getsockname()[1]}/api"
        self._may_answer = threading.Event()
        threading.Thread(target=self._accept, daemon=True).start()

    def answer(self) -> None:
        """There is no such run, it says to everybody from now on."""
        self._may_answer.set()

    def close(self) -> None:
        self._may_answer.set()
        self._listener.close()

    def _accept(self) -> None:
        while True:
            try:
                connection, _ = self._listener.accept()
            except OSError:
                return
            threading.Thread(target=self._serve, args=(connection,), daemon=True).start()

    def _serve(self, connection: socket.socket) -> None:
        with connection, suppress(ConnectionError):  # a run that ends may leave an answer unread
            self._may_answer.wait()
            while connection.recv(65536):
                connection.sendall(NOT_FOUND)


@dataclass
class Engine:
    """A server, what it says, and the runs that were begun through it."""

    folder: Path
    prefect: SilentPrefect
    server: subprocess.Popen[bytes] = field(init=False)
    clients: list[subprocess.Popen[bytes]] = field(default_factory=list)
    known: set[int] = field(default_factory=set)

    def __post_init__(self) -> None:
        self.start()

    @property
    def socket(self) -> Path:
        return self.folder / "engine.sock"

    def environment(self, **changes: str) -> dict[str, str]:
        kept = {k: v for k, v in os.environ.items() if not k.startswith(("PREFECT", "MUSTER"))}
        return kept | {"PREFECT_HOME": str(self.folder), "DO_NOT_TRACK": "1"} | changes

    def start(self) -> None:
        """Start a server in place of whatever was there, and wait until it listens."""
        self.socket.unlink(missing_ok=True)
        with (self.folder / "server.log").open("ab") as log:
            self.server = subprocess.Popen(
                [sys.executable, "-m", "flows.runtime.fork_server", str(self.socket)],
                cwd=PRODUCT,
                env=self.environment(),
                stdout=log,
                stderr=log,
            )
        wait_for("the engine", lambda: self.socket.exists() or self.server.poll() is not None)
        assert self.server.poll() is None, (self.folder / "server.log").read_text()

    def run(self, run_id: str | None = None) -> subprocess.Popen[bytes]:
        """Begin a run as the worker does; without the server it would end with status 77."""
        client = subprocess.Popen(
            [sys.executable, "-I", "-S", str(CLIENT), str(self.socket), "/bin/sh", "-c", "exit 77"],
            cwd=self.folder / "work",
            env=self.environment(
                PREFECT__FLOW_RUN_ID=run_id or str(uuid.uuid4()), PREFECT_API_URL=self.prefect.url
            ),
            stdout=subprocess.DEVNULL,
            stderr=subprocess.PIPE,
        )
        self.clients.append(client)
        return client

    def begun(self) -> tuple[subprocess.Popen[bytes], psutil.Process]:
        """A run that waits for Prefect's answer: its client, and the child that is its engine."""
        client = self.run()

        def talking() -> psutil.Process | None:
            for child in psutil.Process(self.server.pid).children():
                if child.pid not in self.known and child.net_connections("tcp"):
                    return child
            return None

        child = wait_for("the run to ask Prefect", talking)
        self.known.add(child.pid)
        return client, child


@pytest.fixture
def engine(tmp_path: Path) -> Iterator[Engine]:
    """A server that listens, and a Prefect that is silent; no process is left afterwards."""
    (tmp_path / "work").mkdir()
    made = Engine(tmp_path, SilentPrefect())
    yield made
    for process in (*made.clients, made.server):
        process.kill()
        process.communicate()
    made.prefect.close()


def ended(process: psutil.Process) -> bool:
    try:
        return process.status() == psutil.STATUS_ZOMBIE
    except psutil.NoSuchProcess:
        return True


def test_a_run_is_a_child_in_the_clients_place(engine: Engine) -> None:
    """It has the client's directory, output and process group, and its status is the client's."""
    assert 0o600 == engine.socket.stat().st_mode & 0o777
    client, child = engine.begun()
    assert str(engine.folder / "work") == child.cwd()
    assert os.getpgid(client.pid) == os.getpgid(child.pid)
    engine.prefect.answer()
    _, said = client.communicate(timeout=60)
    assert 1 == client.returncode
    assert b"ObjectNotFound" in said
    wait_for("its end", lambda: ended(child))


def test_a_run_without_an_id_is_refused_as_ever(engine: Engine) -> None:
    """The engine's own words reach the client's standard error."""
    client = engine.run("no-id")
    _, said = client.communicate(timeout=60)
    assert (1, True) == (client.returncode, b"Invalid flow run id" in said)


@pytest.mark.parametrize("number", [signal.SIGTERM, signal.SIGKILL])
def test_a_signal_to_the_client_ends_the_child(engine: Engine, number: int) -> None:
    """Also one that the client cannot pass on."""
    client, child = engine.begun()
    client.send_signal(number)
    assert -number == client.wait(60)
    wait_for("the child's end", lambda: ended(child))


def test_a_killed_child_is_a_killed_client(engine: Engine) -> None:
    """The worker sees what it would have seen of an engine of its own; others go on."""
    client, child = engine.begun()
    other, _ = engine.begun()
    child.kill()
    assert -signal.SIGKILL == client.wait(60)
    assert other.poll() is None
    engine.prefect.answer()
    assert 1 == other.wait(60)


def test_runs_outlive_the_server(engine: Engine) -> None:
    """One tells its own end, one that is killed is killed, and new runs go another way."""
    first, _ = engine.begun()
    second, child = engine.begun()
    engine.server.kill()
    engine.server.wait()
    assert (None, None) == (first.poll(), second.poll())
    assert 77 == engine.run().wait(60)
    child.kill()
    assert -signal.SIGKILL == second.wait(60)
    engine.prefect.answer()
    assert 1 == first.wait(60)


def test_without_the_server_a_client_still_holds_its_child(engine: Engine) -> None:
    """SIGKILL of the client ends the child, whoever else is there."""
    client, child = engine.begun()
    engine.server.kill()
    engine.server.wait()
    client.kill()
    wait_for("the child's end", lambda: ended(child))


def test_a_new_server_takes_the_place_of_a_dead_one(engine: Engine) -> None:
    """What the old one left in the file system is no obstacle."""
    engine.server.kill()
    engine.server.wait()
    assert engine.socket.exists()
    assert 77 == engine.run().wait(60)
    engine.start()
    client, _ = engine.begun()
    engine.prefect.answer()
    assert 1 == client.wait(60)


def test_a_server_that_does_not_answer_is_left(tmp_path: Path) -> None:
    """After a while the command runs."""
    path = tmp_path / "deaf.sock"
    with socket.socket(socket.AF_UNIX) as deaf:
        deaf.bind(str(path))
        deaf.listen()
        command = [sys.executable, "-I", "-S", str(CLIENT), str(path), "/bin/sh", "-c", "exit 77"]
        assert 77 == subprocess.run(command, check=False, timeout=60).returncode
