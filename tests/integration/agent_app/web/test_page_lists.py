"""Lists, timers and reminders on a phone: every button, and changes from elsewhere."""

import re
from collections.abc import Callable
from functools import partial

import pytest
from playwright.sync_api import Locator, Page, expect

from tests.support.browser import take_screenshot
from tests.support.mission_control import post, press, row, serious_violations, visit
from tests.support.page_site import HOSTILE, Site

pytestmark = pytest.mark.timeout(900)

COUNT_TONES = """
    window.tones = 0;
    for (const [name, step] of [["start", 1], ["stop", -1]]) {
        const real = OscillatorNode.prototype[name];
        OscillatorNode.prototype[name] = function (...later) {
            if (!later.length) window.tones += step;
            return real.apply(this, later);
        };
    }
    null
"""


@pytest.fixture
def phone(open_page: Callable[..., Page]) -> Page:
    page = open_page(360, has_touch=True, is_mobile=True)
    press(page.locator("#navigation"), "Lists")
    return page


def card(page: Page, title: str) -> Locator:
    return page.locator("main .card").filter(has=page.get_by_role("heading", name=title))


def fill_in(page: Page, button: str, **fields: str) -> None:
    dialog = page.get_by_role("dialog")
    for name, value in fields.items():
        dialog.locator(f"[name={name}]").fill(value)
    press(dialog, button)


def fits_the_screen(page: Page) -> bool:
    parts = page.locator("html, main, #navigation, #ringing")
    return parts.evaluate_all("all => all.every(each => each.scrollWidth <= each.clientWidth)")


def test_a_list_is_filled_ticked_off_and_emptied(phone: Page, site: Site) -> None:
    shopping = card(phone, "Shopping list")
    shopping.get_by_label("Add to the shopping list").fill(f"Milk, eggs and {HOSTILE}")
    press(shopping, "Add")
    post(site.settings, "chat", text="und setz milk und Käse auf die Einkaufsliste")
    expect(shopping.locator("li")).to_have_text(["Milk", "eggs", HOSTILE, "Käse"])

    press(shopping, f"Remove {HOSTILE}")
    shopping.get_by_label("Milk", exact=True).check()
    post(site.settings, "chat", text="tick off the eggs")
    expect(shopping.get_by_label("eggs", exact=True)).to_be_checked()
    shopping.get_by_label("eggs", exact=True).uncheck()
    assert fits_the_screen(phone)
    assert [] == serious_violations(phone)
    press(shopping, "Remove ticked")
    expect(shopping.locator("li")).to_have_text(["eggs", "Käse"])

    press(phone, "New list")
    fill_in(phone, "Add", list="Camping & more", items="tent")
    expect(card(phone, "Camping & more list").locator("li")).to_have_text(["tent"])
    press(card(phone, "Camping"), "Clear")
    expect(card(phone, "Camping")).to_have_count(0)
    press(shopping, "Clear")
    expect(phone.get_by_role("dialog")).to_contain_text("“eggs” and “Käse” on the shopping list")
    take_screenshot(phone, "lists-question")
    fill_in(phone, "Delete")
    expect(shopping.locator("li")).to_have_count(0)


def test_a_double_tap_deletes_one_item_and_undo_brings_it_back(phone: Page, site: Site) -> None:
    post(site.settings, "lists/items", list="hike", items="map, hat, flask, socks")
    hike, toast = card(phone, "Hike list"), phone.locator("#toast")
    spot = hike.get_by_role("button", name="Remove map").bounding_box()
    assert spot
    tap = partial(phone.touchscreen.tap, spot["x"] + 20, spot["y"] + 20)
    tap()
    expect(toast).to_contain_text("Removed “map”")
    tap()
    expect(hike.locator("li")).to_have_text(["hat", "flask", "socks"])
    take_screenshot(phone, "lists-undo")
    notice, view = toast.locator("> div").bounding_box(), phone.locator("#view").bounding_box()
    assert notice
    assert view
    assert view["y"] <= notice["y"] <= view["y"] + view["height"] - notice["height"]
    press(toast, "Undo")
    expect(toast).to_contain_text("Brought back “map” on the hike list.")
    expect(hike.locator("li")).to_have_text(["map", "hat", "flask", "socks"])

    for item in "map", "hat", "flask", "socks":
        hike.get_by_label(item, exact=True).check()
    changes = card(phone, "Recent changes")
    post(site.settings, "lists/items", list="hike", items="rope")
    press(changes, "Show all")
    press(changes.locator("li").filter(has_text="Changed: “hat”"), "Undo")
    expect(phone.get_by_role("dialog")).to_contain_text("Changed: “hat”")
    fill_in(phone, "Undo")
    expect(hike.get_by_label("hat", exact=True)).not_to_be_checked()
    press(changes, "Show less")
    press(hike, "Clear")
    fill_in(phone, "Delete")
    expect(hike).to_have_count(0)


def test_a_double_click_passes_no_confirmation(page: Page, site: Site) -> None:
    post(site.settings, "memory", text="the ladder is at Tom's")
    visit(page, "settings/memory")
    ladder = row(page, "ladder")
    ladder.get_by_role("button", name="Forget").dblclick()
    press(ladder, "Forget now?")
    expect(ladder).to_have_count(0)
    press(page.locator("#toast"), "Undo")
    expect(ladder).to_be_visible()


def test_four_timers_leave_the_shopping_list_in_reach(phone: Page, page: Page, site: Site) -> None:
    phone.set_viewport_size({"width": 360, "height": 640})
    names = ["pasta", "eggs", "the bread in the lower oven", "tea"]
    for name in names:
        post(site.settings, "reminders", kind="timer", when="20 minutes", text=name)
    timers = phone.get_by_label("Timers", exact=True)
    press(timers, "Pause eggs")
    expect(timers.locator("li").nth(1)).to_contain_text("paused")
    expect(phone.get_by_label("Add to the shopping list")).to_be_in_viewport(ratio=1)
    assert fits_the_screen(phone)
    take_screenshot(phone, "lists-timers-phone")
    visit(page, "lists")
    take_screenshot(page, "lists-timers")
    press(timers, "Resume eggs")
    expect(timers).not_to_contain_text("paused")
    for name in names:
        press(timers, f"Cancel {name}")
    expect(timers).to_have_count(0)


def test_a_refused_item_stays_in_its_field(phone: Page) -> None:
    field = phone.get_by_label("Add to the shopping list")
    field.fill("x" * 201)
    field.press("Enter")
    expect(phone.locator("#toast")).to_contain_text("at most 200 characters")
    expect(field).to_have_value("x" * 201)


def test_a_reminder_is_set_changed_and_cancelled(phone: Page) -> None:
    rows = card(phone, "Timers and reminders").locator("li")
    press(phone, "New reminder")
    fill_in(phone, "Remind me", text="bins", when="blue")
    expect(phone.get_by_role("dialog").get_by_role("alert")).to_contain_text("blue")
    fill_in(phone, "Remind me", when="every Monday at 19:00")
    press(rows, "Change")
    fill_in(phone, "Save", text=HOSTILE)
    expect(rows).to_contain_text(re.compile(f"{re.escape(HOSTILE)}.*Monday.*19:00"))
    before = rows.inner_text()
    press(rows, "Skip next")
    expect(rows).not_to_have_text(before, use_inner_text=True)
    rows.scroll_into_view_if_needed()
    take_screenshot(phone, "lists-reminder-phone")
    press(phone.locator("#toast"), "Undo")
    expect(rows).to_have_text(before, use_inner_text=True)
    press(rows, "Cancel")
    expect(rows).to_have_count(0)


def test_a_timer_counts_down_and_rings_on_every_view(phone: Page, page: Page) -> None:
    phone.evaluate(COUNT_TONES)
    press(phone, "New timer")
    fill_in(phone, "Start", when="10 minutes", text="pasta")
    expect(phone.get_by_role("timer")).to_have_text(re.compile(r"^9:\d\d$"))
    visit(page, "machines")

    def ring() -> None:
        press(phone, "Change pasta")
        fill_in(phone, "Save", when="1 second")
        for each in phone, page:
            expect(each.locator("#ringing")).to_contain_text("pasta")
        assert 1 == phone.evaluate("tones")

    ring()
    assert fits_the_screen(phone)
    assert [] == serious_violations(phone)
    take_screenshot(phone, "lists-phone")
    press(phone, "Snooze 5 min")
    expect(phone.get_by_role("timer")).to_have_text(re.compile(r"^4:\d\d$"))
    assert 0 == phone.evaluate("tones")

    ring()
    page.reload()
    press(page.locator("#ringing"), "Stop")
    expect(phone.locator("#ringing")).to_have_count(0)
    assert 0 == phone.evaluate("tones")
