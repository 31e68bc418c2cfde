"""Approves new PCs on the page, as their owner does."""

import re
from collections.abc import Mapping, Sequence

from playwright.sync_api import Page, expect

from fleet.home.settings import Settings
from tests.support.browser import browser_page
from tests.support.mission_control import press, sign_in, visit

_WAIT_MS = 180_000


def approve_on_page(
    settings: Settings,
    pcs: Sequence[str],
    *,
    disks: Mapping[str, str] | None = None,
    names: Mapping[str, str] | None = None,
) -> str:
    """Sign in with a new Chromium and call `approve_pcs`."""
    with browser_page() as page:
        page.set_default_timeout(_WAIT_MS)
        sign_in(page, settings)
        return approve_pcs(page, pcs, disks=disks, names=names)


def approve_pcs(
    page: Page,
    pcs: Sequence[str],
    *,
    disks: Mapping[str, str] | None = None,
    names: Mapping[str, str] | None = None,
) -> str:
    """Approve these PCs together, wait until that has taken effect, and return the preview.

    `disks` has the serial number or id for each PC with several disks; `names` has new names.
    """
    disks, names = disks or {}, names or {}
    visit(page, "new-pcs")
    for pc in pcs:
        section = page.get_by_role("group", name=pc, exact=True)
        section.get_by_role("checkbox").check()
        if pc in disks:
            section.locator(f'input[type=radio][value="{disks[pc]}"]').check()
        if pc in names:
            section.get_by_label("New name").fill(names[pc])
    page.get_by_role("button", name=re.compile(r"^Erase .* and install$")).click()
    card = page.locator("#tray form")
    expect(card.locator(".preview")).to_contain_text("IS LOST", timeout=_WAIT_MS)
    preview = card.locator(".preview").inner_text()
    challenge = f"{len(pcs)} PCs" if pcs[1:] else pcs[0]
    card.get_by_label(f"Type {challenge} to approve").fill(challenge)
    press(card, "Approve")
    for pc in pcs:
        under_way = page.locator("main .item", has_text=names.get(pc, pc))
        expect(under_way).to_be_visible(timeout=_WAIT_MS)
    return preview
