"""When something fails, the page stays plain and in its language. The rest is under Details."""

from collections.abc import Callable

import pytest
from playwright.sync_api import Locator, Page, expect

from catalogue.home.editable.editing import edit_now
from fleet.home.editable.views import Edit
from tests.support.browser import take_screenshot
from tests.support.health import receiving
from tests.support.mission_control import press, visit
from tests.support.page_site import Site

pytestmark = pytest.mark.timeout(900)


def shown(element: Locator) -> str:
    """The text that is not folded away."""
    expect(element).to_be_visible()
    return " ".join(element.inner_text().split())


def in_german(page: Page) -> None:
    press(page, "Deutsch")
    expect(page.get_by_role("button", name="English")).to_be_visible()


def test_a_failed_run_folds_commands_exceptions_and_its_log(page: Page, site: Site) -> None:
    cause = "attic-1 is full. OSError: no space. Free some, then run muster machine show attic-1."
    run = site.add_run("provision-machine", "FAILED", cause, machine="attic-1")
    visit(page, f"runs/{run}")
    note = page.locator("main").get_by_role("alert")
    assert "attic-1 is full. Details" == shown(note)
    expect(note).to_contain_text("OSError: no space. Free some, then run muster machine show")
    expect(page.locator("#log")).to_be_hidden()
    take_screenshot(page, "views/run-failed")
    page.locator("summary", has_text="Log").click()
    expect(page.locator("#log")).to_be_visible()
    in_german(page)
    assert "Diese Aufgabe ist nicht gelungen. Details" == shown(note)
    expect(note).to_contain_text("attic-1 is full.")


@pytest.mark.parametrize("view", ["runs/nope", "manual/nope"])
def test_what_does_not_exist_is_said_in_the_pages_language(page: Page, view: str) -> None:
    in_german(page)
    page.goto(f"{page.url.partition('#')[0]}#/{view}")
    note = page.locator("main").get_by_role("alert").first
    assert "Das gibt es hier nicht oder nicht mehr. Details" == shown(note)


def test_a_refusal_that_has_a_translation_is_shown_in_it(page: Page) -> None:
    visit(page, "settings/connections")
    in_german(page)
    press(page, "Kalender hinzufügen")
    dialog = page.get_by_role("dialog")
    dialog.get_by_role("textbox", name="Name", exact=True).fill("   ")
    dialog.get_by_label("Adresse").fill("kein Kalender")
    press(dialog, "Verbinden")
    expect(dialog.locator("input:invalid")).to_be_focused()
    dialog.get_by_role("textbox", name="Name", exact=True).fill("Müll")
    press(dialog, "Verbinden")
    assert shown(dialog.get_by_role("alert")).startswith("Das ist keine Kalenderadresse.")


def test_a_notification_test_says_why_it_failed(page: Page, site: Site) -> None:
    target = page.locator("main li").filter(has_text="json://")
    with receiving() as receiver:
        edit_now(site.settings, Edit(name="notify_urls", value=receiver.url))
        visit(page, "settings/notifications")
        for receiver.status, why in (401, "refused the password or token"), (404, "status 404"):
            press(target, "Send a test")
            expect(target).to_contain_text(why)
    press(target, "Send a test")
    expect(target).to_contain_text("cannot be reached")
    edit_now(site.settings, Edit(name="notify_urls", value=""))


def test_the_header_fits_a_small_phone(open_page: Callable[..., Page]) -> None:
    page = open_page(320)
    for language in "Deutsch", "English":
        button = page.get_by_role("button", name=language)
        state, beside = page.locator("#state").bounding_box(), button.bounding_box()
        take_screenshot(page, f"views/small-phone-{language}")
        assert state["x"] + state["width"] <= beside["x"]
        assert page.evaluate("document.querySelector('header').scrollWidth") <= 320
        button.click()


def test_the_manual_has_no_raw_marks_and_knows_a_forgotten_password(page: Page) -> None:
    visit(page, "manual/first-machine")
    expect(page.locator("article strong").first).to_be_visible()
    expect(page.locator("article")).not_to_contain_text("**")
    visit(page, "manual?q=forgot password")
    expect(page.locator("main li").first).to_contain_text("There is no password to forget")
