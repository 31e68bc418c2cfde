"""Connecting a fake Home Assistant in the browser."""

import pytest
from playwright.sync_api import Page, expect

from agent_app.conversation.house import link
from tests.support.fake_home_assistant import TOKEN, fake_home_assistant
from tests.support.mission_control import press, serious_violations, visit
from tests.support.page_site import Site

pytestmark = pytest.mark.timeout(900)


def test_home_assistant_is_connected_ticked_changed_and_disconnected(
    page: Page, site: Site
) -> None:
    visit(page, "settings/connections")
    form = page.get_by_role("dialog")

    def connect(**fields: str) -> None:
        for name, value in fields.items():
            form.locator(f"[name={name}]").fill(value)
        press(form, "Connect")

    with fake_home_assistant() as fake:
        press(page, "Connect Home Assistant")
        connect(url="my house", token=TOKEN)
        expect(form).to_contain_text("That is no address")
        connect(url=fake.url, token=f"not-{TOKEN}")
        expect(form).to_contain_text("has refused the token")
        connect(token=TOKEN)
        item = page.get_by_role("listitem").filter(has_text=fake.url)
        press(item, "Allow devices")
        form.get_by_label("Garage Door").check()
        form.get_by_label("party time").check()
        assert [] == serious_violations(page)
        press(form, "Save")
        expect(item).to_contain_text("Also allowed: Garage Door, party time")
        press(item, "Allow devices")
        form.get_by_label("party time").uncheck()
        press(form, "Save")
        expect(item).not_to_contain_text("party time")
        assert ([], False) == (serious_violations(page), TOKEN in page.content())

        press(item, "Change")
        expect(form.locator("[name=url]")).to_have_value(fake.url)
        connect(token=TOKEN)
        expect(form).to_have_count(0)
        assert ("cover.garage_door",) == link.stored(site.settings).allowed
        press(item, "Disconnect")
        press(item, "Delete the token?")
        expect(item).to_have_count(0)
    assert link.stored(site.settings) is None
