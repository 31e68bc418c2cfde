"""Run a control plane for a benchmark, with `./muster up` like users do."""

import ctypes
import os
import shutil
import signal
import socket
import subprocess
import tempfile
from collections.abc import Callable, Iterator, Mapping, Sequence
from contextlib import contextmanager
from dataclasses import dataclass
from pathlib import Path
from types import FrameType

import httpx

from clients.prefect.access import PrefectAuth
from fleet.home.settings import Settings, load_settings
from fleet.machines.registry.database import Registry, open_registry
from standalone.base.polling import wait_until
from standalone.base.product import PRODUCT

START_SECONDS = 240
STOP_SECONDS = 120
_SIGNALS = (signal.SIGINT, signal.SIGTERM, signal.SIGHUP)
_PR_SET_PDEATHSIG = 1


@dataclass(frozen=True)
class Plane:
    """A running control plane, its settings, and its registry opened beside it."""

    settings: Settings
    registry: Registry
    up: int
    """The process id of `./muster up` itself."""


@contextmanager
def control_plane(*arguments: str, **variables: str) -> Iterator[Plane]:
    """Run `./muster up` in an empty home, without the agent, which has benchmarks of its own."""
    home = Path(tempfile.mkdtemp(prefix="muster-bench-"))
    settings = settings_in(home)
    try:
        with running_plane(settings, home / "up.out", *arguments, **variables) as up:
            registry = open_registry(settings.registry_url)
            yield Plane(settings, registry, up.pid)
            registry.close()
    finally:
        shutil.rmtree(home, ignore_errors=True)


def settings_in(home: Path) -> Settings:
    """Settings for a control plane beside others."""
    return load_settings(home=home, api_port=free_port(), prefect_port=free_port(), agent=False)


@contextmanager
def running_plane(
    settings: Settings, output: Path, *arguments: str, **variables: str
) -> Iterator[subprocess.Popen[bytes]]:
    """Run `./muster up` until it works, and stop it at the end."""
    environment = os.environ | settings.to_environment() | variables
    command = [str(PRODUCT / "muster"), "up", *arguments]
    try:
        with running_up(command, environment, output) as up:
            wait_for("the control plane", lambda: _is_up(up, settings), START_SECONDS)
            yield up
    except Exception:
        print(output.read_text(errors="replace")[-4000:])
        raise


@contextmanager
def running_up(
    command: Sequence[str], environment: Mapping[str, str], output: Path
) -> Iterator[subprocess.Popen[bytes]]:
    """Run `up`, and stop it in order at the end or if this process dies."""
    with output.open("wb") as said:
        up = subprocess.Popen(
            command,
            env=environment,
            stdout=said,
            stderr=subprocess.STDOUT,
            stdin=subprocess.DEVNULL,
            start_new_session=True,
            preexec_fn=_end_with_parent,  # noqa: PLW1509 - no thread of ours holds a lock here
        )
    try:
        yield up
    finally:
        # `up --check` may have ended by itself.
        if up.poll() is None:
            up.send_signal(signal.SIGINT)
        up.wait(STOP_SECONDS)


def stop_in_order_on_signals() -> None:
    """Let the first Ctrl-C, SIGTERM or SIGHUP end this process in order; ignore later ones."""

    def leave(number: int, _frame: FrameType | None) -> None:
        for other in _SIGNALS:
            signal.signal(other, signal.SIG_IGN)
        raise SystemExit(128 + number)

    for number in _SIGNALS:
        signal.signal(number, leave)


def _end_with_parent() -> None:
    ctypes.CDLL(None).prctl(_PR_SET_PDEATHSIG, signal.SIGTERM)
    # `up` must not inherit the signals that this process ignores while it stops.
    for number in _SIGNALS:
        signal.signal(number, signal.SIG_DFL)


def wait_for(what: str, ready: Callable[[], bool], timeout: float) -> None:
    """Poll `ready` at least every tenth of a second. Raises DeadlineExceeded."""
    wait_until(ready, timeout=timeout, what=what, pause=0.1)


def _is_up(up: subprocess.Popen[bytes], settings: Settings) -> bool:
    if up.poll() is not None:
        raise RuntimeError(f"./muster up ended with {up.returncode}")
    try:
        if httpx.get(f"{settings.api_url}/readyz", timeout=5).status_code != httpx.codes.OK:
            return False
        pool = f"{settings.prefect_url}/api/work_pools/{settings.work_pool}/workers/filter"
        workers = httpx.post(pool, json={}, auth=PrefectAuth(settings), timeout=5)
    except httpx.TransportError:
        return False
    return workers.is_success and any(w["status"] == "ONLINE" for w in workers.json())


def free_port() -> int:
    with socket.socket() as probe:
        probe.bind(("127.0.0.1", 0))
        return probe.getsockname()[1]
