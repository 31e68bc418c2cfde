"""One `./muster up --lab 2` for all browser tests against real machines.

With `MUSTER_TEST_STAND=<home>` they use the `up` that runs in that home, and leave it running.
"""

import os
from collections.abc import Iterator
from pathlib import Path

import pytest
from playwright.sync_api import Page, expect

from fleet.cluster import credentials
from tests.conftest import forget_settings, shared_server
from tests.support.browser import browser_page
from tests.support.laboratory import require_laboratory
from tests.support.mission_control import post, press, sign_in, visit
from tests.support.muster_up import UP_SECONDS, Stand, wait_until
from tests.support.page_stand import attached_stand, started_stand

WAIT_MS = 400_000
# Read at import: within a test, the settings of whoever runs it are out of sight.
_RUNNING = os.environ.get("MUSTER_TEST_STAND")


@pytest.fixture(scope="module")
def stand() -> Stand:
    """The machines lab-1 and lab-2, a site folder, and the agent without a model."""
    require_laboratory()
    with pytest.MonkeyPatch.context() as patch:
        forget_settings(patch)
        return shared_server(
            "stand", lambda: attached_stand(Path(_RUNNING)) if _RUNNING else started_stand()
        )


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
