"""Scripted experts for measurements, in processes of their own that can be killed."""

import socket
import subprocess
import sys
from collections.abc import Iterator
from contextlib import contextmanager

import httpx

from fleet.home.settings import CHECKOUT
from standalone.base.polling import attempts

SCRIPT = CHECKOUT / "tests" / "support" / "scripted_expert.py"
WORDS = tuple(f"word{number}" for number in range(20))
TEXT = " ".join(WORDS)
KEY = "sk-a-key-for-measuring"
"""The key for both gateways."""


class ExpertProcess:
    """A scripted expert on its own port. It answers TEXT, one word every `pause` seconds."""

    def __init__(self, name: str, *, pause: float = 0.0, first: float = 0.0) -> None:
        self.name = name
        self.port = free_port()
        self._command = [
            sys.executable,
            str(SCRIPT),
            "--port",
            str(self.port),
            "--say",
            TEXT,
            "--pause",
            str(pause),
            "--first",
            str(first),
            "--model",
            name,
        ]
        self.process = self.start()

    @property
    def url(self) -> str:
        return f"http://127.0.0.1:{self.port}/v1"

    def start(self) -> subprocess.Popen[bytes]:
        """Start or restart it, and wait until it answers."""
        self.process = subprocess.Popen(
            self._command, stdin=subprocess.DEVNULL, stdout=subprocess.DEVNULL
        )
        wait_until_ok(f"http://127.0.0.1:{self.port}/health", self.process)
        return self.process

    def kill(self) -> None:
        """Kill it without warning, like a power cut."""
        self.process.kill()
        self.process.wait()


@contextmanager
def experts(*names: str, pause: float = 0.0, first: float = 0.0) -> Iterator[list[ExpertProcess]]:
    """Run scripted experts with these names, and end them at the end."""
    made: list[ExpertProcess] = []
    try:
        made += (ExpertProcess(name, pause=pause, first=first) for name in names)
        yield made
    finally:
        for expert in made:
            expert.kill()


def wait_until_ok(url: str, process: subprocess.Popen[bytes], *, seconds: float = 120) -> None:
    """Wait until a server answers 200. Raises RuntimeError if it ends or takes too long."""
    for _ in attempts(seconds):
        if process.poll() is not None:
            raise RuntimeError(f"the server for {url} ended ({process.returncode})")
        try:
            if httpx.get(url, timeout=2, trust_env=False).is_success:
                return
        except httpx.TransportError:
            pass
    raise RuntimeError(f"{url} did not answer in {seconds:.0f} s")


def free_port() -> int:
    """A free TCP port on loopback."""
    with socket.create_server(("127.0.0.1", 0)) as listener:
        return listener.getsockname()[1]
