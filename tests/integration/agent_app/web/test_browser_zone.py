"""A Muster on UTC takes its time zone from an operator's browser. The real agent and API."""

from pathlib import Path

import pytest
from playwright.sync_api import Browser, Page, expect

from fleet.home.configuration import editable_store
from tests.support.agent import agent_settings
from tests.support.mission_control import api_and_agent, post, press, sign_in


def test_the_first_operators_browser_sets_the_time_zone(
    browser: Browser,
    tmp_path: Path,
    monkeypatch: pytest.MonkeyPatch,
    request: pytest.FixtureRequest,
) -> None:
    def page_in(zone: str) -> Page:
        request.addfinalizer((context := browser.new_context(timezone_id=zone)).close)
        return context.new_page()

    def read(page: Page, route: str) -> list[dict[str, str]]:
        return page.evaluate("route => fetch(route).then(answer => answer.json())", route)

    monkeypatch.setenv("TZ", "Etc/UTC")
    settings = agent_settings(tmp_path, time_zone=None)
    with api_and_agent(settings):
        post(settings, "keys", name="guest", role="viewer")
        (guest := page_in("America/Lima")).goto(post(settings, "keys/guest/invitation")["url"])
        guest.wait_for_selector("#state.good")

        sign_in(page := page_in("Asia/Calcutta"), settings)
        expect(notice := page.locator("#zone-adopted")).to_contain_text("Asia/Kolkata")
        post(settings, "chat", text="remind me on Friday at 17:00 to call Anna")
        assert "11:30:00" in str(read(page, "api/reminders"))
        [change] = [each for each in read(page, "api/audit") if each["action"] == "change_settings"]
        assert ("owner", "page", "ok") == (change["who"], change["entrance"], change["outcome"])
        press(notice, "Close")
        expect(notice).to_have_count(0)

        assert post(settings, "time-zone", zone="Europe/Lisbon") is False
        assert {"time_zone": "Asia/Kolkata"} == editable_store.read(settings.home)

        editable_store.write(settings.home, {})  # a home whose browsers are signed in already
        page.reload()
        press(notice, "Change it, or set the PCs too")
        expect(page.get_by_role("dialog").get_by_label("Time zone")).to_have_value("Asia/Kolkata")
