"""The rooms on a phone: every button. No worker runs, so the flows are only started."""

from collections.abc import Callable

import pytest
from playwright.sync_api import Page, expect

from fleet.machines.registry import machines
from fleet.rooms import records as rooms
from tests.integration.agent_app.web.test_page_lists import card, fits_the_screen
from tests.support.browser import take_screenshot
from tests.support.mission_control import approve, press, serious_violations
from tests.support.page_site import Site

pytestmark = pytest.mark.timeout(900)


def test_a_room_is_added_muted_changed_and_removed(site: Site, open_page: Callable[..., Page]):
    page = open_page(360, has_touch=True, is_mobile=True)
    dialog, asked = page.get_by_role("dialog"), page.get_by_label("Approvals")

    def deny_after(words: str) -> None:
        press(dialog, "Continue")
        expect(asked).to_contain_text(words)
        press(asked, "Deny")
        expect(asked).to_have_count(0)

    press(page.locator("#navigation"), "More")
    press(page.locator("#navigation"), "Rooms")
    expect(page.locator("main")).to_contain_text("Muster does not listen in any room")
    press(page, "Add a room")
    dialog.get_by_label("Name").fill("Living room")
    dialog.get_by_label("The PC in that room").select_option("attic-1")
    deny_after("Installs alsa-utils on attic-1")

    with site.registry.read() as session, rooms.editing(site.settings) as stored:
        pc = machines.get(session, "attic-1")
        stored["kitchen"] = rooms.Room(name="kitchen", machine=pc.id, muted=True, camera=True)
    kitchen = card(page, "kitchen")
    expect(kitchen).to_contain_text("Microphone off")
    press(kitchen, "Listen again")
    expect(kitchen).to_contain_text("Cannot hear")
    take_screenshot(page, "rooms-phone")
    assert fits_the_screen(page)
    assert [] == serious_violations(page)
    press(kitchen, "Mute")
    expect(kitchen).to_contain_text("Microphone off")
    assert rooms.read(site.settings)["kitchen"].muted

    press(kitchen, "Change")
    press(dialog, "Continue")  # without a change
    expect(dialog).to_have_count(0)
    press(kitchen, "Change")
    dialog.get_by_label("May approve changes").check()
    take_screenshot(page, "rooms-change")
    deny_after("Anybody who can be heard there may approve")
    with page.expect_response("**/api/tools/test_room") as started:
        press(kitchen, "Test the sound")
    assert started.value.json()["data"]["run"]
    press(kitchen, "Remove")
    approve(page)
    expect(kitchen).to_have_count(0)
