"""Mission Control's buttons change real machines: `./muster up --lab 2` and two browsers."""

from collections.abc import Iterator

import pytest
from playwright.sync_api import Page, expect

from lab import machine as laboratory
from tests.e2e.conftest import StartStand
from tests.support.browser import chromium, take_screenshot
from tests.support.mission_control import needs_you, press, row, sign_in, visit
from tests.support.muster_up import PLAYBOOKS, Stand

WAIT_MS = 400_000

pytestmark = [pytest.mark.long, pytest.mark.root, pytest.mark.timeout(1800)]


@pytest.fixture(scope="module")
def stand(start_stand: StartStand) -> Stand:
    """Two machines whose first setup has failed, for a cause that is gone now."""
    stand = start_stand(
        2, agent=True, local_expert=False, embedder="off", playbook=PLAYBOOKS / "fragile.yaml"
    )
    cause = stand.settings.home / "cause"
    cause.touch()
    stand.start()
    stand.wait_until_up()
    cause.unlink()
    return stand


@pytest.fixture
def pages(stand: Stand) -> Iterator[list[Page]]:
    expect.set_options(timeout=WAIT_MS)
    with chromium() as browser:
        opened = [browser.new_page(viewport={"width": 1440, "height": 900}) for _ in range(2)]
        for page in opened:
            page.set_default_timeout(WAIT_MS)
            sign_in(page, stand.settings)
        yield opened


def test_retry_a_failed_run(stand: Stand, pages: list[Page]) -> None:
    page, other = pages
    press(needs_you(other, "failed · lab-").first, "Details")
    expect(other.locator("#log")).to_contain_text("the cause is still there")
    take_screenshot(other, "views/lab-failed")
    for _ in stand.names:
        # The same failure on both machines is one item, until the first of them is repaired.
        failed = needs_you(page, "failed · lab-").first
        name = next(each for each in stand.names if f"· {each}" in failed.inner_text())
        press(failed, "Retry")
        press(page, "Approve")
        expect(page.get_by_label("Approvals")).to_have_count(0)
        expect(needs_you(page, f"failed · {name}")).to_have_count(0)
    expect(other.get_by_role("heading", level=1)).to_contain_text("Completed")
    expect(row(page, "Online")).to_have_count(2)
    expect(needs_you(page, "failed")).to_have_count(0)


def test_see_a_machine_go_offline_and_wake_it(stand: Stand, pages: list[Page]) -> None:
    page, other = pages
    laboratory.crash(stand.settings, "lab-2")
    expect(row(other, "lab-2")).to_contain_text("Offline")
    press(needs_you(page, "lab-2: offline"), "Wake")
    for each in pages:
        expect(row(each, "lab-2")).to_contain_text("Online")


def test_install_on_two_machines_with_one_approval(stand: Stand, pages: list[Page]) -> None:
    page, other = pages
    visit(page, "machines")
    page.get_by_label("Select all").check()
    press(page, "Install package")
    page.get_by_label("Debian packages").fill("hello")
    press(page, "Continue")
    expect(page.get_by_role("button", name="Approve")).to_be_enabled()
    take_screenshot(page, "views/lab-approval")
    press(page, "Approve")
    visit(other, "activity")
    row(other, "Install package").get_by_role("link").click()
    expect(row(other, "Installed")).to_have_count(2)
    take_screenshot(other, "views/lab-installed")
    assert ["Hello, world!"] * 2 == [stand.on_machine(name, "hello") for name in stand.names]
    expect(page.get_by_label("Messages")).not_to_contain_text("flow-run")
