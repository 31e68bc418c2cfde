"""The tab Update. A control node's answers are faked here; the shard `update` has a real one."""

import pytest
from playwright.sync_api import Page, expect

from agent_app.web.api.self_update import Updates
from standalone.updater.state import Attempt, Offer, UpdateStatus, now
from tests.support.mission_control import press, visit
from tests.support.page_site import HOSTILE, sent_by

pytestmark = pytest.mark.timeout(900)


def test_only_a_control_node_offers_the_update(page: Page) -> None:
    def fake_control_node(status: UpdateStatus) -> None:
        found = Updates(version="aaaaaaa", source="/srv/muster", can_update=True, status=status)
        page.route("**/api/update", lambda route: route.fulfill(json=found.model_dump()))

    view = page.locator("main")
    visit(page, "settings/update")
    expect(view).to_contain_text("muster self update")
    failed = Attempt("1", "aaaaaaa", "ccccccc", now(), outcome="failed", error="no API")
    offer = Offer(commit="b" * 40, count=2, news=["Mend the fan", HOSTILE])
    fake_control_node(UpdateStatus(offer, failed))
    for text in ("Changes in version bbbbbbb: 2", HOSTILE, "Muster stays at aaaaaaa", "no API"):
        expect(view).to_contain_text(text)
    press(view, "Check for updates")
    expect(page.get_by_text("Only a control node updates from its page")).to_be_visible()
    assert {} == sent_by(page, "update_muster", "Update Muster")
