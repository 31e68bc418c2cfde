"""`./muster up --lab-kind control-node`: a plain Debian 13 becomes what a PC boots from."""

import os
import re
import subprocess
import sys
from collections.abc import Iterator

import pytest

from fleet.home.settings import Settings
from lab.teardown import cleanup_leftovers
from tests.conftest import free_port
from tests.support.pcs import link_assets, require_pc_host
from tests.support.remains import interfaces, leftovers

pytestmark = [pytest.mark.long, pytest.mark.root, pytest.mark.timeout(3600)]


@pytest.fixture
def with_assets(settings: Settings) -> Iterator[Settings]:
    """Settings of a laboratory of the test's own, whose boot files are there."""
    require_pc_host()
    settings.home.mkdir(parents=True, exist_ok=True)
    link_assets(settings)
    yield settings
    cleanup_leftovers(settings)


def test_a_pc_is_served_by_a_control_node_that_the_playbook_made(with_assets: Settings) -> None:
    """Its dnsmasq, nginx and API tell an unknown PC to boot its own disk, and register it. This
    host shows its agent's page. The end leaves nothing.
    """
    port = free_port()
    before = interfaces()
    done = subprocess.run(
        [
            *(sys.executable, "-P", "-m", "cli", "up", "--check"),
            *("--lab", "1", "--lab-kind", "control-node", "--home", str(with_assets.home)),
            *("--agent-port", str(port)),
        ],
        capture_output=True,
        text=True,
        check=False,
        cwd="/",
        env=os.environ | {"MUSTER_LAB_ACCELERATOR": "tcg", "MUSTER_AGENT": "true"},
        timeout=3000,
    )
    assert 0 == done.returncode, done.stdout + done.stderr
    assert re.search(r"^✓ pc-1 is pc-[0-9a-f]+, discovered", done.stdout, re.MULTILINE)
    assert f"✓ control-1's agent at http://127.0.0.1:{port}/agent/" in done.stdout
    assert [] == leftovers(with_assets)
    assert before == interfaces()
