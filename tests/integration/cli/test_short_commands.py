"""What the commonest commands load while Muster runs. Imports are most of their time."""

import os
import subprocess
import sys
from collections.abc import Iterator

import pytest

from clients.agent_tls import own_ca_file
from fleet.home.pki.authority import authority_of
from fleet.home.settings import Settings
from tests.conftest import free_port
from tests.support.agent import agent_settings
from tests.support.mission_control import api_and_agent

SLOW = {"catalogue", "cryptography", "fastapi", "httpx", "jinja2", "numpy", "prefect", "sqlalchemy"}


def muster(settings: Settings, command: str) -> tuple[str, set[str]]:
    """What the command prints, and the slow packages that it has imported."""
    done = subprocess.run(
        [sys.executable, "-X", "importtime", "-m", "cli", *command.split()],
        env=os.environ | settings.to_environment(),
        capture_output=True,
        text=True,
        check=False,
    )
    imported = {line.rpartition("| ")[2].strip() for line in done.stderr.splitlines()}
    return done.stdout + done.stderr, SLOW & imported


@pytest.fixture(scope="module")
def running(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Settings]:
    settings = agent_settings(tmp_path_factory.mktemp("home"))
    with api_and_agent(settings):
        muster(settings, "machine add pc-1")
        muster(settings, "chat hello")  # on a busy host, the first connection needs a second try
        yield settings


@pytest.mark.parametrize(
    ("command", "printed"),
    [
        ("status", "pc-1"),
        ("machine list", "pc-1"),
        ("job status", "There is no cluster"),
        ("chat what time is it", "It is "),
    ],
)
def test_a_common_command_imports_no_slow_package(
    running: Settings, command: str, printed: str
) -> None:
    output, slow = muster(running, command)
    assert printed in output
    assert set() == slow


def test_the_registry_lists_the_same_machines_while_the_api_is_down(running: Settings) -> None:
    down = running.model_copy(update={"api_port": free_port()})
    (asked, _), (read, slow) = (muster(each, "machine list --json") for each in (running, down))
    assert ('"pc-1"' in read, "sqlalchemy" in slow) == (True, True)
    assert read.partition("import time:")[0] == asked.partition("import time:")[0]


def test_importing_a_pydantic_model_does_not_build_its_schema() -> None:
    code = "from fleet.machines.records import Machine; assert not Machine.__pydantic_complete__"
    subprocess.run([sys.executable, "-c", code], check=True)


def test_the_chat_finds_the_certificate_of_the_ca(running: Settings) -> None:
    (certificate := authority_of(running).certificate).parent.mkdir(exist_ok=True)
    certificate.touch()
    assert certificate == own_ca_file(running)
