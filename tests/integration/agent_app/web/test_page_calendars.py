"""A calendar on a real Radicale is connected on the page, and shows in the day's card."""

from datetime import datetime, timedelta
from pathlib import Path

import pytest
from playwright.sync_api import Page, expect

from tests.support.browser import take_screenshot
from tests.support.mission_control import press, serious_violations, visit
from tests.support.page_site import HOSTILE, Site
from tests.support.radicale_server import PASSWORD, USER, event, radicale

pytestmark = pytest.mark.timeout(900)


def test_a_calendar_is_added_shared_and_removed(page: Page, site: Site, tmp_path: Path) -> None:
    today = datetime.now(site.settings.zone)
    day = f"{today + timedelta(days=1):%Y%m%d}"
    main, dialog, plan = (page.locator(each) for each in ("main", "dialog", ".day"))
    with radicale(tmp_path) as server:
        server.create("Family")
        times = (f"DTSTART:{day}T090000", f"DTEND:{day}T093000")
        server.put("Family", "1", event("1", "Dentist", *times, "LOCATION:Mill Lane"))
        server.put("Family", "2", event("2", HOSTILE, f"DTSTART;VALUE=DATE:{day}"))
        visit(page, "lists")
        press(main, "Connect a calendar")
        press(main, "Add calendar")
        dialog.get_by_role("textbox", name="Name", exact=True).fill("Family")
        dialog.get_by_label("Address").fill(server.url)
        dialog.get_by_label("User name").fill(USER)
        dialog.get_by_label("Password").fill("wrong")
        press(dialog, "Connect")
        expect(dialog).to_contain_text("The server refused access.")
        take_screenshot(page, "views/calendar-form")
        dialog.get_by_label("Password").fill(PASSWORD)
        press(dialog, "Connect")
        row = main.locator("li", has_text="Family")
        expect(row).to_contain_text("Only for operators")
        press(row, "Share")
        expect(row).to_contain_text("Shared with the household")
        press(main, "Add calendar")
        dialog.get_by_role("textbox", name="Name", exact=True).fill("family")
        expect(dialog.get_by_label("“Family” is connected already")).to_have_attribute(
            "required", ""
        )
        press(dialog, "Cancel")
    press(main, "Read now")
    expect(row).to_contain_text("server is unreachable")
    take_screenshot(page, "views/calendars")
    assert [] == serious_violations(page)

    visit(page, "lists")
    expect(plan.locator("li", has_text="Dentist")).to_contain_text("09:00 to 09:30")
    expect(plan).to_contain_text(HOSTILE)
    expect(plan).to_contain_text("I last read the calendar “Family”")
    take_screenshot(page, "views/day")
    assert [] == serious_violations(page)

    visit(page, "settings/connections")
    press(row, "Remove")
    press(row, "Really remove?")
    expect(main).to_contain_text("No calendar is connected")
