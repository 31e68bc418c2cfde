"""Whose key a browser uses, who has asked, and what a revoked key leaves behind."""

import re
from collections.abc import Iterator
from contextlib import closing, suppress

import httpx
import pytest
from playwright.sync_api import Page, expect

from clients.prefect.client import Prefect
from fleet.home.keys import Keyring, UnknownKey
from tests.support.browser import take_screenshot
from tests.support.mission_control import approve, post, press, row, serious_violations, visit
from tests.support.page_site import Site

pytestmark = pytest.mark.timeout(900)


@pytest.fixture
def key(site: Site) -> Iterator[str]:
    yield post(site.settings, "keys", name="night shift", role="operator")["key"]
    with suppress(UnknownKey):
        Keyring(site.settings).revoke("night shift")


@pytest.mark.usefixtures("key")
def test_an_invitation_asks_before_it_replaces_a_session(page: Page, site: Site) -> None:
    account = page.locator(".account")
    page.goto(post(site.settings, "sign-in-links")["url"])
    expect(page).not_to_have_url(re.compile("sign-in"))
    expect(account).to_contain_text("Owner")
    page.goto(link := post(site.settings, "keys/night shift/invitation")["url"])
    expect(page.locator("#sign")).to_contain_text("signed in as Owner")
    assert [] == serious_violations(page)
    take_screenshot(page, "views/other-session")
    press(page, "Stay signed in as Owner")
    expect(account).to_contain_text("Owner")
    page.goto(link)
    press(page, "Use the link here")
    expect(account).to_contain_text("night shift")
    for width in 1200, 900, 390:
        page.set_viewport_size({"width": width, "height": 844})
        if width == 390:
            press(page.locator("#navigation"), "More")
        expect(account).to_be_in_viewport(ratio=1)
        take_screenshot(page, f"views/account-{width}")


def test_an_approval_names_who_asked_and_a_revocation_their_schedules(
    page: Page, site: Site, key: str
) -> None:
    httpx.post(
        f"{site.settings.agent_url}/api/tools/set_debug",
        json={"arguments": {"enabled": True}, "origin": "page"},
        headers={"Authorization": f"Bearer {key}"},
        trust_env=False,
        timeout=90,
    ).raise_for_status()
    visit(page, "approvals")
    asked = page.get_by_label("Approvals")
    expect(asked).to_contain_text("Requested by night shift, on the page")
    press(asked, "Deny")
    expect(asked).to_have_count(0)
    with closing(Prefect(site.settings)) as client:
        flow, by = "power-off-machines/power-off-machines", "operator:night shift (page)"
        given = {"machines": ["office-1"], "requested_by": by}
        made = client.create_schedule(flow, given, "0 3 * * 0", key="night")
        visit(page, "settings/keys")
        press(row(page, "night shift"), "Revoke")
        for text in "asked by you", "keep running until you cancel them", "office-1":
            expect(asked).to_contain_text(text)
        expect(asked).not_to_contain_text("classroom")
        take_screenshot(page, "views/revocation")
        approve(page)
        client.cancel_schedule(made)
