"""The command line beside a running `./muster up --lab N --cluster`."""

import os
import signal
import subprocess
import sys
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from pathlib import Path

import pytest

from fleet.settings import Settings
from lab.teardown import cleanup_leftovers
from tests.conftest import forget_settings, free_port
from tests.support.cluster import make_site
from tests.support.waiting import wait_for

Muster = Callable[..., "subprocess.CompletedProcess[str]"]


@contextmanager
def settings_of(home: Path) -> Iterator[Settings]:
    """With an agent, which knows the cluster's models alone."""
    with pytest.MonkeyPatch.context() as patch:
        forget_settings(patch)
        yield Settings(
            home=home,
            api_port=free_port(),
            prefect_port=free_port(),
            agent_port=free_port(),
            agent=True,
            local_expert=False,
        )


@contextmanager
def muster_up(settings: Settings, machines: int) -> Iterator[Muster]:
    """A cluster whose laboratory cannot reach HashiCorp's repository, and uses its fallback."""
    settings.home.mkdir(parents=True)
    site, said = settings.home / "site", settings.home / "up.out"
    make_site(site, {})
    command = [sys.executable, "-P", "-m", "cli", "--site", str(site)]
    url = f"http://127.0.0.1:{free_port()}"
    with said.open("w") as out:
        environment = os.environ | settings.to_environment() | {"MUSTER_HASHICORP_MIRROR": url}
        up = subprocess.Popen(
            [*command, "up", "--lab", str(machines), "--cluster"],
            stdout=out,
            stderr=out,
            stdin=subprocess.DEVNULL,
            env=environment,
        )
        try:
            wait_for("`up`", lambda: _is_up(up, said), 1200)

            def run(*arguments: str) -> "subprocess.CompletedProcess[str]":
                return subprocess.run(
                    [*command, *arguments],
                    capture_output=True,
                    text=True,
                    check=False,
                    env=environment,
                    timeout=600,
                )

            yield run
        finally:
            up.send_signal(signal.SIGTERM)
            up.wait(120)
            cleanup_leftovers(settings)


def _is_up(up: "subprocess.Popen[bytes]", said: Path) -> bool:
    text = said.read_text()
    assert up.poll() is None, text
    assert "✗" not in text, text
    return "✓ one cluster of them" in text
