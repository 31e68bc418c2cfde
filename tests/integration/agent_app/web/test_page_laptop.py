"""What the page says while Muster runs on a laptop."""

import pytest
from playwright.sync_api import Page, expect

from fleet.home.sleep import Wakefulness, write_wakefulness
from tests.support.mission_control import press, serious_violations, visit
from tests.support.page_site import NEW_PC, Site

pytestmark = pytest.mark.timeout(900)


def test_it_says_what_needs_the_laptop(site: Site, page: Page, request) -> None:
    home, note, card = site.settings.home, page.locator("#keep-open"), page.locator("#while-closed")
    request.addfinalizer((home / "run" / "awake.json").unlink)
    write_wakefulness(home, Wakefulness(host="thinkpad", is_installing=True))
    for view in (f"machines/{NEW_PC}", "new-pcs", "overview"):
        visit(page, view)
        expect(note).to_contain_text("Muster keeps thinkpad awake")
    write_wakefulness(home, Wakefulness(host="thinkpad", is_installing=True, is_refused=True))
    expect(note).to_contain_text("cannot keep thinkpad awake")
    card.get_by_text("while thinkpad is closed").click()
    expect(card.get_by_text("A missed backup is made up")).to_be_visible()
    assert not serious_violations(page)
    press(card, "Move Muster to a PC that stays on")
    expect(page.locator("main h1").first).to_contain_text("always-on PC")
