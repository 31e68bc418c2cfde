"""Runs, schedules and decisions are words, and a button's progress is shown on the page."""

import json
import re
from contextlib import closing
from datetime import UTC, datetime

import pytest
from playwright.sync_api import Page, expect

from clients.prefect.client import Prefect
from fleet.home.local_keys import ensure_local_keys
from fleet.machines.registry import events, machines
from tests.support.browser import take_screenshot
from tests.support.mission_control import post, press, row, serious_violations, visit
from tests.support.page_site import HOSTILE, Site

pytestmark = pytest.mark.timeout(900)


def restart_wiki(page: Page) -> str:
    """Start a run with a button, and return its id."""
    press(page.locator("main"), "Restart job")
    press(page, "Approve")
    started = page.locator("#actions li", has=page.locator("progress"))
    expect(started).to_contain_text("wiki")
    expect(page.get_by_label("Approvals")).to_have_count(0)
    return re.findall(r"runs/([\w-]+)", str(started.get_by_role("link").get_attribute("href")))[0]


def test_the_page_shows_a_buttons_progress_and_the_chat_only_failures(
    page: Page, site: Site
) -> None:
    visit(page, "cluster/wiki?chat=progress")
    shown, chat = page.locator("#actions li"), page.locator("#messages :is(.m, .run)")
    run = restart_wiki(page)
    site.prefect.set_state(run, "FAILED", f"Flow run encountered an exception: {HOSTILE}")
    expect(shown).to_contain_text([HOSTILE])
    expect(chat).to_contain_text([HOSTILE])

    run = restart_wiki(page)
    site.prefect.progress(run, 40)
    site.prefect.set_state(run, "RUNNING")
    expect(shown.locator("progress")).to_have_attribute("value", "40")
    assert [] == serious_violations(page)
    take_screenshot(page, "views/progress")
    site.prefect.set_state(run, "COMPLETED")
    expect(shown).to_have_text([re.compile("is done.*1 failed")])
    page.set_viewport_size({"width": 360, "height": 800})
    expect(page.locator("#chat")).to_be_hidden()
    assert page.evaluate("actions.offsetHeight < 50 && actions.scrollWidth <= innerWidth")
    take_screenshot(page, "views/progress-phone")
    shown.get_by_role("button", name="Show all").click()
    expect(shown).to_contain_text(["is done", HOSTILE])
    take_screenshot(page, "views/progress-unfolded")
    page.set_viewport_size({"width": 1440, "height": 930})
    expect(chat).to_have_count(1)
    assert 0 == page.locator("#actions img").count()

    press(shown.last, "Hide")
    press(shown.first, "View run")
    expect(page.locator("main .heading")).to_contain_text("Owner, on the page")
    page.reload()
    expect(chat).to_contain_text([HOSTILE])
    expect(chat).to_have_count(1)
    link = chat.get_by_role("link", name="View run")
    expect(link).to_have_attribute("href", re.compile("^#/runs/"))


def test_a_retry_in_prefect_reaches_the_page_and_the_chat(page: Page, site: Site) -> None:
    visit(page, "cluster/wiki?chat=retry")
    shown, chat = page.locator("#actions li"), page.locator("#messages .m")
    run = restart_wiki(page)
    site.prefect.set_state(run, "FAILED", "attic-2 is off. [Details: port 22: No route to host]")
    expect(chat).to_contain_text(["attic-2 is off."])
    expect(chat.locator(".t")).not_to_contain_text("No route")
    chat.get_by_text("Details", exact=True).click()
    expect(chat.locator("pre")).to_have_text("port 22: No route to host")
    press(shown, "View run")
    cause = page.locator("main [role=alert]")
    expect(cause).to_have_text(re.compile(r"^attic-2 is off\.\s*Details$"), use_inner_text=True)
    cause.get_by_text("Details").click()
    expect(cause.locator("pre")).to_have_text("port 22: No route to host")
    take_screenshot(page, "views/error-details")

    site.prefect.set_state(run, "RUNNING")
    expect(shown.locator("progress")).to_have_count(1)
    site.prefect.set_state(run, "COMPLETED")
    expect(shown).to_contain_text(["is done"])
    expect(shown).not_to_contain_text("Failed")
    expect(chat).to_contain_text(["attic-2 is off.", "is done"])


def test_a_call_that_fails_after_its_approval_is_shown(open_page, site: Site) -> None:
    page = open_page(390, color_scheme="dark")
    post(site.settings, "state/save", name="vanishing")
    visit(page, "settings/snapshots?chat=vanishing")
    press(row(page, "vanishing"), "Delete")
    expect(page.get_by_label("Approvals")).to_contain_text("vanishing")
    (site.settings.agent_dir / "snapshots/vanishing.zip").unlink()
    press(page, "Approve")
    expect(page.locator("#actions .failure")).to_contain_text("vanishing")
    expect(page.get_by_label("Approvals")).to_have_count(0)
    take_screenshot(page, "views/progress-failed")


@pytest.mark.parametrize(
    ("locale", "words"),
    [
        ("en", ["Set the time zone", "is now Asia/Tokyo", "every Sunday at 04:00", "Owner, in"]),
        ("de", ["Zeitzone", "jetzt", "jeden Sonntag um 04:00", "Eigentümer, im Chat"]),
    ],
)
def test_runs_and_schedules_are_words(open_page, site: Site, locale: str, words: list[str]) -> None:
    """The requester is stored as earlier releases stored the owner."""
    title, result, when, owner = words
    by = f"{ensure_local_keys(site.settings).chat_digest[:8]} (chat)"
    given = {"machines": ["office-1"], "zone": "Asia/Tokyo", "force": True, "requested_by": by}
    run = site.add_run("set-timezone", "COMPLETED", **given)
    done = {
        "machine": "office-1",
        "status": "ok",
        "outcome": "timezone-set",
        "detail": "Asia/Tokyo",
    }
    table = {"key": "results", "type": "table", "data": json.dumps([done]), "flow_run_id": run}
    site.prefect.api("POST", "/artifacts/", table)
    with closing(Prefect(site.settings)) as client:
        schedule = client.create_schedule("set-timezone/set-timezone", given, "0 4 * * 0", key=run)
    with site.registry.write() as session:
        machine, now = machines.get(session, "office-1").id, datetime.now(UTC)
        data = {"operation": "set-timezone", "requested_by": by, "result": done}
        for kind in "operation-started", "operation-finished":
            text = f"set-timezone Asia/Tokyo, asked by {by}"
            events.record(session, at=now, kind=kind, message=text, machine_id=machine, data=data)
    page = open_page(locale=locale)
    for view, texts in (
        ("activity/runs", [title, "Asia/Tokyo", owner]),
        (f"runs/{run}", [title, result, owner]),
        ("machines/office-1/timeline", [title, result, owner]),
        ("activity/schedules", [title, when, owner]),
    ):
        visit(page, view)
        for text in texts:
            expect(page.locator("main")).to_contain_text(text)
        take_screenshot(page, f"views/words-{locale}-{view[:4]}{view[-4:]}")
        assert [] == re.findall(rf"set-timezone|force|\* \*|{by[:8]}", page.inner_text("body"))
    with closing(Prefect(site.settings)) as client:
        client.cancel_schedule(schedule)


def test_the_audit_names_the_owner(page: Page, site: Site) -> None:
    asked = post(
        site.settings, "tools/save_snapshot", arguments={"name": "x"}, conversation="audit"
    )
    post(site.settings, f"approvals/{asked['data']['approval']}/deny")
    visit(page, "activity/decisions")
    expect(page.locator("main tbody tr").first).to_contain_text(re.compile("by Owner.*Owner ·"))
    expect(page.locator(".account")).to_contain_text("Owner")
    assert site.settings.flow_run_url("x") == f"{site.settings.agent_url}/#/runs/x"


def test_a_harmless_click_just_happens_and_is_in_the_audit_log(page: Page, site: Site) -> None:
    visit(page, "machines/attic-3")
    groups = page.get_by_role("group", name="Groups")
    press(groups, "Add to a group")
    page.locator("dialog [name=group]").fill("loft")
    with site.joined("attic-3"):
        press(page, "Continue")
        expect(page.locator("#toast")).to_contain_text("loft")
        take_screenshot(page, "views/harmless")
        press(groups, "Remove from the group loft")
        expect(groups).not_to_contain_text("loft")
    visit(page, "activity/audit")
    expect(row(page, "loft")).to_have_text([re.compile("attic-3.*Owner, on the page.*Done")] * 2)
    take_screenshot(page, "views/audit")
