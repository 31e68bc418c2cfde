"""One `./muster up --lab 2` for all browser tests against real machines.

With `MUSTER_TEST_STAND=<home>` they use the `up` that runs in that home, and leave it running.
"""

import os
import tempfile
from collections.abc import Iterator
from contextlib import closing, contextmanager
from ipaddress import IPv4Network
from pathlib import Path
from typing import Any

import pytest
from playwright.sync_api import Page, expect

from fleet.cluster import credentials
from fleet.host import processes
from fleet.settings import Settings
from tests.conftest import forget_settings, free_port, shared_server
from tests.support.browser import browser_page
from tests.support.cluster import make_site
from tests.support.laboratory import require_laboratory
from tests.support.mission_control import post, press, sign_in, visit
from tests.support.muster_up import UP_SECONDS, Stand, wait_until

WAIT_MS = 400_000
# Read at import: within a test, the settings of whoever runs it are out of sight.
_RUNNING = os.environ.get("MUSTER_TEST_STAND")
_PORTS = ("api_port", "prefect_port", "agent_port", "local_expert_port")


@pytest.fixture(scope="module")
def stand() -> Stand:
    """The machines lab-1 and lab-2, a site folder, and the agent without a model."""
    require_laboratory()
    with pytest.MonkeyPatch.context() as patch:
        forget_settings(patch)
        return shared_server("stand", lambda: _attached(Path(_RUNNING)) if _RUNNING else _started())


@pytest.fixture
def page(stand: Stand) -> Iterator[Page]:
    """A browser that is signed in as the owner."""
    expect.set_options(timeout=WAIT_MS)
    with browser_page(1440, 900) as page:
        page.set_default_timeout(WAIT_MS)
        sign_in(page, stand.settings)
        # A request that a failed test has left would cover this test's page.
        for each in page.evaluate("fetch('api/approvals').then(answer => answer.json())"):
            if each["state"] == "open":
                post(stand.settings, f"approvals/{each['id']}/deny")
        yield page


@pytest.fixture
def cluster(stand: Stand, page: Page) -> None:
    """The machines are a cluster. The first test that asks for it creates it on the page."""
    if credentials.is_formed(stand.settings):
        return
    visit(page, "cluster")
    press(page.locator("main"), "Build cluster")
    press(page, "Approve")
    expect(page.get_by_label("Approvals")).to_have_count(0)

    def ended() -> list[str]:
        runs = stand.prefect.recent_runs()
        return [run.state_type for run in runs if run.flow == "build-cluster" and run.has_ended]

    wait_until(ended, "the cluster to be built", 2 * UP_SECONDS, stand.explain, every=3)
    assert "COMPLETED" in ended(), stand.explain()
    expect(page.get_by_role("heading", level=1)).to_contain_text("Healthy")


@contextmanager
def _started() -> Iterator[Stand]:
    # Unix sockets live below it: a short path.
    with tempfile.TemporaryDirectory(prefix="muster-e2e-", ignore_cleanup_errors=True) as folder:
        home, site = Path(folder) / "home", Path(folder) / "site"
        make_site(site, {})
        chosen: dict[str, Any] = {name: free_port() for name in _PORTS} | {
            "home": home,
            "site": site,
            "agent": True,
            "local_expert": False,
            "embedder": "off",
            # Nothing listens there, so the laboratory builds its own repository.
            "hashicorp_mirror": f"http://127.0.0.1:{free_port()}",
        }
        # The page's enrolment line needs an address that the machines reach.
        gateway = IPv4Network(Settings.model_fields["lab_subnet"].default)[1]
        chosen["public_url"] = f"http://{gateway}:{chosen['api_port']}"
        with closing(Stand(Settings(**chosen), 2, only=chosen)) as stand:
            stand.start()
            stand.wait_until_up()
            yield stand


@contextmanager
def _attached(home: Path) -> Iterator[Stand]:
    started = processes.marked(processes.HOME_MARK, str(home))
    assert started, f"no `muster up` runs in {home}"
    variables = started[0].environ()
    chosen: dict[str, Any] = {
        name: variables[f"MUSTER_{name.upper()}"] for name in ("home", "site", *_PORTS)
    }
    stand = Stand(Settings(**chosen), 2, only=chosen)
    stand.names = tuple(sorted(machine.name for machine in stand.machines()))
    (home / "up.out").touch()
    with closing(stand.registry), closing(stand.prefect):
        yield stand
