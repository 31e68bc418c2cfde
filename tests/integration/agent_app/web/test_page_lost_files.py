"""Getting a file or a deleted application back on the page, with real restic and sshd."""

from collections.abc import Iterator
from contextlib import closing
from pathlib import Path

import pytest
from playwright.sync_api import Page, expect

from clients.prefect.client import Prefect
from fleet.backups.repository import Repository, own_kit, write_kit
from tests.support.backups import PASSWORD, create_cheap_repository
from tests.support.browser import take_screenshot
from tests.support.loopback_member import Member, loopback_member
from tests.support.lost_files import ENTRIES, back_up, deleted_by_0_6_0, deploy, install_programs
from tests.support.mission_control import post, press, serious_violations, visit
from tests.support.page_site import Site, edit_documents, fake_cluster_members, sent_by
from tests.support.waiting import wait_for

pytestmark = pytest.mark.timeout(900)

LONG = "holiday" + "x" * 200


@pytest.fixture
def member(site: Site, tmp_path: Path) -> Iterator[Member]:
    settings = site.settings
    create_cheap_repository(folder := tmp_path / "restic")
    write_kit(own_kit(settings), Repository(address=str(folder), password=PASSWORD))
    with loopback_member(settings, site.registry, tmp_path) as made:
        install_programs(made)
        yield made
    for file in own_kit(settings), *settings.home.glob("*backup*.json"):
        file.unlink()


def test_a_missing_file_is_found_from_the_application(site: Site, member: Member, page: Page):
    data = deploy(member, {"2024/holiday.txt": "sun", LONG: "", f"{LONG}s/a": ""})
    backup = back_up(member)
    (data / "2024/holiday.txt").unlink()
    back_up(member)
    marked = {"is_application": True}
    edit_documents(page, {"/api/cluster/job": lambda job: job | {"state": job["state"] | marked}})
    visit(page, "cluster/wiki/files")
    press(page, "Get a file back")
    files = page.get_by_role("dialog")
    expect(files.locator("tbody td:first-child")).to_have_text(["/data/"])
    take_screenshot(page, "lost-file-top")
    press(files, "All files, with Muster's own")
    expect(files).to_contain_text("release.json")
    press(files, "wiki/")

    files.get_by_label("Find a file").fill("Holiday")
    expect(files.locator("tbody tr")).to_have_count(3)
    take_screenshot(page, "lost-file-found")
    assert files.locator(".scroll").evaluate("each => each.scrollWidth <= each.clientWidth")
    assert [] == serious_violations(page)
    press(files.locator("tr").filter(has_text="/data/2024/holiday.txt"), "Restore")

    asked = page.get_by_label("Approvals")
    expect(asked).to_contain_text("/data/2024/holiday.txt is missing")
    expect(asked).not_to_contain_text("undone")
    take_screenshot(page, "lost-file-approval")
    press(page, "Approve")
    with closing(Prefect(site.settings)) as client:

        def runs() -> list:
            found = client.recent_runs(flows=["restore-volume"])
            return [each for each in found if each.parameters["name"] == "wiki"]

        (run,) = wait_for("the restore", runs, 90)
    visit(page, "cluster/wiki/files?path=/data/2024")
    expect(page.locator("main")).to_contain_text("There are no files here.")
    (data / "2024/holiday.txt").write_text("sun")
    site.prefect.set_state(run.id, "COMPLETED")
    expect(page.locator("main").get_by_role("link", name="holiday.txt")).to_be_visible()
    expected = {"backup": backup, "only": f"{ENTRIES}/2024/holiday.txt", "if_missing": True}
    assert expected.items() <= run.parameters.items()
    again = {"volume": "wiki", "backup": backup, "only": expected["only"]}
    post(site.settings, "tools/restore_volume", arguments=again)
    expect(asked).to_contain_text("/data/2024/holiday.txt on attic-3 is replaced")


def test_a_deleted_application_is_listed(site: Site, member: Member, page: Page, tmp_path: Path):
    backup = deleted_by_0_6_0(member, tmp_path / "old", {"entries.txt": "kept"})
    fake_cluster_members(page)
    visit(page, "backups")
    card = page.locator("main section").filter(has_text="Deleted applications")
    press(card, "Files")
    press(page.get_by_role("dialog"), "/data/")
    expect(page.get_by_role("dialog")).to_contain_text("entries.txt")
    press(page.get_by_role("dialog"), "Close")
    press(card, "Restore")
    page.get_by_label("Restore on").select_option("attic-3")
    take_screenshot(page, "deleted-application")
    sent = sent_by(page, "restore_volume", "Continue", page.get_by_role("dialog"))
    press(page.get_by_role("dialog"), "Cancel")
    assert {"volume": "wiki", "backup": backup, "machine": "attic-3"} == sent

    deploy(member, {"entries.txt": "fresh"})
    post(site.settings, "tools/restore_volume", arguments={"volume": "wiki", "backup": backup})
    expect(page.get_by_label("Approvals")).to_contain_text("an earlier wiki, which was deleted")
