"""What an owner does on the page of a new control node. Each function takes a signed-in page."""

import re
import time
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Any

from playwright.sync_api import Locator, Page, expect

from tests.support.mission_control import approve, press, row, submit, visit

BRING_BACK = "Bring back an earlier Muster"
_LONGEST_MS, _POLL_MS = 3_000_000, 2000
_ENDS = {"COMPLETED", "FAILED", "CRASHED", "CANCELLED"}
_RUNS = "fetch('api/runs?limit=50').then(each => each.ok ? each.json() : []).catch(() => [])"


def step(page: Page, title: str) -> Locator:
    """The checklist's step with this title, on the overview."""
    visit(page, "")
    return page.locator("#first-steps li").filter(has=page.get_by_text(title, exact=True))


def expect_done(page: Page, title: str) -> None:
    expect(step(page, title)).to_contain_text("Done")


@contextmanager
def _run(page: Page, deployment: str) -> Iterator[None]:
    """The block starts a run, which must complete. The agent may restart meanwhile."""

    def runs() -> list[dict[str, Any]]:
        return [each for each in page.evaluate(_RUNS) if each["deployment"] == deployment]

    def ended() -> list[dict[str, Any]]:
        new = (each for each in runs() if each["id"] not in before)
        return [each for each in new if each["state"].upper() in _ENDS]

    before = {each["id"] for each in runs()}
    yield
    page.wait_for_selector("#actions li")
    deadline = time.monotonic() + _LONGEST_MS / 1000
    while not (found := ended()):
        assert time.monotonic() < deadline, f"{deployment} has not ended: {runs()}"
        assert runs() or not page.locator("#actions .failure").count(), page.inner_text("#actions")
        page.wait_for_timeout(_POLL_MS)
    assert "COMPLETED" == found[0]["state"].upper(), found[0]
    page.wait_for_selector("#state.good")


def _approve_by_name(page: Page) -> None:
    card = page.get_by_label("Approvals")
    expect(card).to_contain_text(asked := re.compile(r"Type (\S+) to approve"))
    approve(page, asked.findall(card.inner_text())[0])


def set_time_zone(page: Page, zone: str = "Europe/Berlin") -> None:
    """For Muster and its machines."""
    press(step(page, "Set the time zone"), "Set up")
    with _run(page, "set-timezone"):
        submit(page, "Time zone", zone)
    expect_done(page, "Set the time zone")


def make_cluster(page: Page) -> None:
    press(step(page, "Make a cluster"), "Set up")
    with _run(page, "build-cluster"):
        press(page.locator("main"), "Build cluster")
        approve(page)
    expect_done(page, "Make a cluster")


def enter_server(page: Page, address: str) -> None:
    """Ask for backups to a REST server. An approval follows."""
    press(step(page, "Set up a backup"), "Set up")
    press(page.get_by_role("dialog"), "Enter its address")
    page.get_by_role("dialog").get_by_label("Address of the server").fill(address)
    press(page.get_by_role("dialog"), "Continue")


def use_disk(page: Page, serial: str, *, erase: bool = False) -> None:
    press(step(page, "Set up a backup"), "Set up")
    press(page.get_by_role("dialog"), "Choose the disk")
    press(row(page, serial), "Use for data")
    page.get_by_label("Erase and format the disk").set_checked(erase)
    press(page.get_by_role("dialog"), "Continue")
    expect(page.get_by_label("Approvals")).to_contain_text(serial)
    _approve_by_name(page)
    expect(row(page, "Data disk")).to_contain_text(serial)


def back_up_to_the_disk(page: Page) -> None:
    with _run(page, "setup-backup"):
        press(step(page, "Set up a backup"), "Set up")
        press(page.get_by_role("dialog"), "Back up to the disk")
        approve(page)
    expect_done(page, "Set up a backup")


def download_kit(page: Page, folder: Path) -> Path:
    with page.expect_download() as download:
        press(step(page, "Keep the recovery kit"), "Download")
        approve(page)
    download.value.save_as(kit := folder / "recovery_kit.json")
    return kit


def deploy_application(page: Page, compose_text: str, name: str) -> None:
    visit(page, "deploy")
    page.get_by_label("Text of the Compose file").fill(compose_text)
    page.get_by_label("Name", exact=True).fill(name)
    press(page, "Show plan")
    with _run(page, "deploy-expert"):
        page.locator("#job-plan button.primary").click()
        approve(page)
    expect_done(page, "Run an application")


def back_up_now(page: Page) -> None:
    visit(page, "backups")
    with _run(page, "backup-home"):
        press(page.locator(".heading"), "Back up now")


def upload_kit(page: Page, kit: Path) -> None:
    """In the view for bringing Muster back."""
    with page.expect_file_chooser() as chooser:
        press(page, "Choose the recovery kit")
    chooser.value.set_files(kit)


def start_restore(page: Page, kit: Path) -> None:
    """Upload the kit and approve. Returns once the restore runs."""
    visit(page, "")
    press(page.locator("#first-steps"), BRING_BACK)
    upload_kit(page, kit)
    view = page.locator("main")
    expect(view.get_by_text("The newest backup").or_(view.get_by_role("alert"))).to_be_visible()
    assert "The newest backup" in view.inner_text(), view.inner_text()
    press(view, "Bring it back")
    _approve_by_name(page)
    expect(page.locator("#restore")).to_be_visible()


def wait_for_restore(page: Page) -> None:
    """In the tab that has started it, which is signed out meanwhile."""
    shown = page.locator("#restore")
    expect(shown).to_contain_text(re.compile("is back|has failed|held up"), timeout=_LONGEST_MS)
    assert "Muster is back" in shown.inner_text(), shown.inner_text()


def expect_restored(page: Page) -> None:
    """After a new sign-in, the overview tells the outcome until that is closed."""
    visit(page, "")
    expect(page.locator("#restore")).to_contain_text("Muster is back")
    press(page.locator("#restore"), "Close")
    expect(page.locator("#restore")).to_have_count(0)
