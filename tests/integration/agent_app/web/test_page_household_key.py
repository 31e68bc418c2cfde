"""A person is invited on the page, and then sees only the chat, the lists and the day."""

import pytest
from playwright.sync_api import expect

from fleet.home.keys import Keyring
from tests.support.browser import take_screenshot
from tests.support.mission_control import post, press, row, serious_violations, visit
from tests.support.page_site import Site
from tests.support.webhook import webhook

pytestmark = pytest.mark.timeout(900)


def test_an_invited_person_has_a_page_of_their_own(open_page, site: Site) -> None:
    page = open_page(permissions=["clipboard-read", "clipboard-write"])
    visit(page, "settings/keys")
    press(page, "New key")
    page.get_by_role("textbox", name="Name", exact=True).fill("Mira")
    expect(page.get_by_label("Role")).to_have_value("household")
    expect(page.get_by_label("access to logs")).to_be_hidden()
    page.set_viewport_size({"width": 360, "height": 740})
    assert page.locator("dialog").evaluate("each => each.scrollWidth <= each.clientWidth")
    take_screenshot(page, "views/new-key-360")
    page.set_viewport_size({"width": 1280, "height": 800})
    press(page, "Continue")
    press(page, "Copy link")
    expect(page.locator("#toast")).to_contain_text("Copied.")
    link = page.evaluate("navigator.clipboard.readText()")
    press(page.locator("dialog"), "Close")

    guest, refused = open_page(), []
    press(guest, "Sign out")
    expect(guest.locator("#sign")).to_be_visible()
    guest.on("response", lambda each: refused.append(each.url) if each.status == 403 else None)
    guest.goto(link)
    guest.wait_for_selector("#state.good")
    expect(guest.locator("#navigation a")).to_have_text(["Lists"])
    visit(guest, "machines")
    expect(guest.locator("main")).to_contain_text("Shopping list")

    with webhook() as phone:
        press(row(page, "mira"), "Connect phone")
        page.get_by_label("Notification address").fill(phone.address)
        press(page, "Test and save")
        expect(row(page, "mira")).to_contain_text("Also gets reminders and messages at json://")
        take_screenshot(page, "views/keys-people")
        post(site.settings, "lists/items", items="quinces")
        expect(guest.locator("main")).to_contain_text("quinces")
        page.locator("#text").fill("tell Mira dinner is ready")
        page.keyboard.press("Enter")
        expect(guest.locator("#ringing")).to_contain_text("Message from the owner: “dinner is")
        phone.receives("dinner is ready")
    press(row(page, "mira"), "Disconnect phone")
    expect(row(page, "mira")).to_contain_text("only on the page")
    expect(page.locator("#ringing")).to_have_count(0)
    take_screenshot(guest, "views/person")
    guest.set_viewport_size({"width": 390, "height": 844})
    take_screenshot(guest, "views/person-390")
    assert [] == serious_violations(guest)
    press(guest.locator("#ringing"), "Stop")
    guest.locator(".checklist li", has_text="quinces").get_by_role("button").click()
    expect(guest.locator(".checklist li", has_text="quinces")).to_have_count(0)
    assert [] == refused
    Keyring(site.settings).revoke("mira")
