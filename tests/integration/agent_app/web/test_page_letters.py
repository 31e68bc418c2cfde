"""The drawer on the page: adding, searching, reading, downloading and deleting letters."""

from collections.abc import Callable
from pathlib import Path

import pytest
from playwright.sync_api import FilePayload, Page, expect

from tests.support.browser import take_screenshot
from tests.support.documents import LETTER, pdf, shown
from tests.support.mission_control import press, row, serious_violations, visit
from tests.support.page_site import HOSTILE

pytestmark = pytest.mark.timeout(900)


def file(name: str, data: bytes) -> FilePayload:
    return {"name": name, "mimeType": "application/octet-stream", "buffer": data}


def delete(page: Page, name: str) -> None:
    press(page.locator("main"), "Delete")
    press(page.locator("main"), "Delete for good?")
    expect(page.locator("#toast")).to_contain_text(f"{name} is deleted.")
    expect(row(page, name)).to_have_count(0)


def test_letters_are_added_found_read_and_deleted(open_page: Callable[..., Page]) -> None:
    page, bill = open_page(), pdf(shown(HOSTILE), shown(LETTER))
    press(page.locator("#navigation"), "Letters")
    expect(page.locator("main")).to_contain_text("No letters yet")
    with page.expect_file_chooser() as chooser:
        press(page, "Add letters")
    chooser.value.set_files([file("broken.pdf", b"%PDF-1.7 cut"), file("water.pdf", bill)])
    expect(row(page, "water.pdf")).to_contain_text("2 pages")
    expect(page.locator("main")).to_contain_text("broken.pdf")
    page.get_by_label("Search the letters").fill("how much is the water bill?")
    expect(row(page, "water.pdf")).to_contain_text("Page 2: Your bill comes to 184.50 EUR.")
    assert [] == serious_violations(page)
    take_screenshot(page, "letters/search")

    press(page.locator("main"), "water.pdf")
    expect(page.locator("main")).to_contain_text(HOSTILE)
    take_screenshot(page, "letters/letter")
    with page.expect_download() as download:
        press(page, "Download the original")
    assert bill == Path(download.value.path()).read_bytes()
    delete(page, "water.pdf")


def test_an_attachment_is_kept_with_a_button_on_a_phone(open_page: Callable[..., Page]) -> None:
    page = open_page(360, has_touch=True, is_mobile=True)
    visit(page, "letters")
    page.locator("#file").set_input_files(file("water.txt", LETTER.encode()))
    press(page.locator("#toast"), "Keep it under Letters")
    expect(page.locator("#toast")).to_contain_text("water.txt is kept.")
    take_screenshot(page, "letters/phone")
    press(page.locator("main"), "water.txt")
    delete(page, "water.txt")
