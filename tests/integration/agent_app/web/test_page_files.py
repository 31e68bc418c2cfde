"""An application's files and command box on the page, with a real sshd as its machine."""

import os
from collections.abc import Iterator
from pathlib import Path

import pytest
from playwright.sync_api import Page, expect

from tests.support.browser import take_screenshot
from tests.support.loopback_member import loopback_member
from tests.support.mission_control import press, row, serious_violations, visit
from tests.support.page_site import HOSTILE, Site, edit_documents, sent_by

pytestmark = pytest.mark.timeout(900)

NAME = "Amélie & co #1?.mkv"


@pytest.fixture
def films(site: Site, page: Page, tmp_path: Path) -> Iterator[Path]:
    marked = {"is_application": True}
    edit_documents(page, {"/api/cluster/job": lambda job: job | {"state": job["state"] | marked}})
    with loopback_member(site.settings, site.registry, tmp_path) as member:
        yield member.deploy_wiki()


def upload(page: Page, content: bytes) -> None:
    with page.expect_file_chooser() as chooser:
        press(page, "Upload files")
    chooser.value.set_files({"name": NAME, "mimeType": "video/x-matroska", "buffer": content})


def test_browse_upload_and_download(page: Page, films: Path, tmp_path: Path) -> None:
    os.chown(films, 1234, 1235)
    (films / "elsewhere").symlink_to(tmp_path)
    (films / HOSTILE.replace("/", " ")).touch()
    visit(page, "cluster/wiki/files")
    press(page, "/media/")
    page.get_by_label("Into a new folder").fill("French")
    upload(page, content := os.urandom(3_000_000))
    press(page, "French/")
    with page.expect_download() as download:
        press(page, NAME)
    assert content == download.value.path().read_bytes()
    assert 1234 == (stored := films / "French" / NAME).stat().st_uid
    upload(page, b"other")
    expect(page.locator("main")).to_contain_text("already exists")
    page.get_by_label("Replace existing files").check()
    upload(page, b"other")
    expect(row(page, NAME).get_by_text("5 B", exact=True)).to_be_visible()
    assert b"other" == stored.read_bytes()
    press(page, "Up one level")
    expect(row(page, "elsewhere")).to_contain_text("Symbolic link")
    assert not serious_violations(page)
    take_screenshot(page, "views/application-files")
    page.set_viewport_size({"width": 390, "height": 844})
    page.route("**/api/application-file?*", lambda _: None)
    upload(page, b"never sent")
    press(page.locator("main"), "Cancel")
    expect(page.locator("main")).to_contain_text("was interrupted")
    take_screenshot(page, "views/application-files-phone")
    visit(page, "cluster/wiki/files?path=/media/elsewhere")
    expect(page.locator("main")).to_contain_text("is a symbolic link")
    log = page.evaluate("fetch('api/audit').then(answer => answer.json())")
    assert {("copy_in", "ok"), ("copy_out", "ok")} <= {(x["action"], x["outcome"]) for x in log}


@pytest.mark.usefixtures("films")
def test_the_policy_for_ssh_covers_files(page: Page, site: Site) -> None:
    (policy := site.settings.site / "policy.yaml").write_text(
        "deny: [{tool: ssh, machine: attic-3}]"
    )
    try:
        visit(page, "cluster/wiki/files")
        expect(page.locator("main")).to_contain_text("The policy denies it")
    finally:
        policy.write_text("deny: []")


@pytest.mark.usefixtures("films")
def test_a_command_runs_in_the_chosen_container_after_an_approval(page: Page) -> None:
    visit(page, "cluster/wiki/command")
    page.locator("main").get_by_role("combobox").select_option("db")
    page.get_by_label("As user").fill("postgres")
    page.get_by_label("Command, without a shell").fill("psql -c 'select 1'")
    sent = sent_by(page, "ssh", "Run")
    assert "attic-3" == sent["machine"]
    expected = "docker|compose|-p|muster-wiki|exec|-T|--user=postgres|db|psql|-c|select 1"
    assert expected == "|".join(sent["command"])
    press(page.locator("main"), "Run")
    expect(page.get_by_role("button", name="Approve").first).to_be_visible()
    take_screenshot(page, "views/application-command")
