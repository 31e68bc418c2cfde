"""`./muster up --lab-kind pc` as its users run it, with a second PC beside its own."""

import os
import signal
import subprocess
import tempfile
from collections.abc import Iterator
from contextlib import AbstractContextManager, ExitStack, contextmanager
from pathlib import Path
from shutil import rmtree
from typing import Any

from fleet.home.settings import Settings
from standalone.base.product import PRODUCT
from tests.conftest import free_port
from tests.support.pcs import PcStand, link_assets, require_pc_host, tell
from tests.support.waiting import wait_for

UP_SECONDS = 600.0
_STOP_SECONDS = 120.0


class UpStand(PcStand):
    """`up` and what it started; its PC is pc-1."""

    def __init__(self, settings: Settings) -> None:
        super().__init__(settings)
        self._plain = settings
        self._up = ExitStack()

    def start(self) -> None:
        """Start `up` and wait until it says that everything runs: its PC is discovered then."""
        self._up.enter_context(running_up(self._plain, "pc", UP_SECONDS))

    def close(self) -> None:
        """Stop `up`, and remove what is left of it."""
        self._up.close()
        super().close()

    def muster(self, *arguments: str) -> str:
        return muster(self._plain, *arguments)


def muster(settings: Settings, *arguments: str, codes: tuple[int, ...] = (0,)) -> str:
    """Run `./muster` as an operator does beside `up`; fails unless it succeeds."""
    done = subprocess.run(
        [str(PRODUCT / "muster"), *arguments],
        stdin=subprocess.DEVNULL,
        capture_output=True,
        text=True,
        env={**os.environ, **settings.to_environment(), "MUSTER_CONFIG": os.devnull},
        timeout=120,
        check=False,
    )
    assert done.returncode in codes, f"muster {' '.join(arguments)}: {done.stdout}{done.stderr}"
    return done.stdout


def running_up(settings: Settings, kind: str, seconds: float) -> AbstractContextManager[None]:
    """Run `up` with one PC of this kind of laboratory."""
    return running(
        settings, [str(PRODUCT / "muster"), "up", "--lab", "1", "--lab-kind", kind], seconds
    )


@contextmanager
def running(settings: Settings, command: list[str], seconds: float) -> Iterator[None]:
    """Run a command that starts `up`; stop it as Ctrl-C does."""
    output = settings.home / "up.out"
    with output.open("wb") as stream:
        up = subprocess.Popen(
            command,
            stdin=subprocess.DEVNULL,
            stdout=stream,
            stderr=subprocess.STDOUT,
            env={**os.environ, **settings.to_environment(), "MUSTER_CONFIG": os.devnull},
            start_new_session=True,
        )
    try:
        tell(f"waiting for `up`, which writes to {output}")
        wait_for(
            "`up` to come up",
            lambda: b"Everything runs." in output.read_bytes() or up.poll() is not None,
            seconds,
        )
        assert up.poll() is None, output.read_text(errors="replace")[-3000:]
        yield
    finally:
        up.send_signal(signal.SIGINT)
        try:
            up.wait(_STOP_SECONDS)
        except subprocess.TimeoutExpired:
            up.kill()
            up.wait()


@contextmanager
def up_stand(**values: Any) -> Iterator[UpStand]:
    """An `up` that runs, with assets; keyword arguments are settings."""
    require_pc_host()
    # Unix sockets live below it: a short path.
    home = Path(tempfile.mkdtemp(prefix="muster-metal-"))
    ports = {name: free_port() for name in ("api_port", "prefect_port")}
    chosen: dict[str, Any] = (
        {"home": home, "agent": False, "lab_accelerator": "tcg"} | ports | values
    )
    settings = Settings(**chosen)
    stand = UpStand(settings)
    try:
        link_assets(settings)
        stand.start()
        yield stand
    finally:
        stand.close()
        rmtree(home, ignore_errors=True)
