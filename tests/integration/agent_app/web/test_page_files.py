"""An application's files and command box on the page, with a real sshd as its machine."""

import os
import subprocess
import sys
from collections.abc import Iterator
from contextlib import closing
from pathlib import Path

import pytest
from playwright.sync_api import Page, expect

from clients.prefect.client import Prefect
from standalone.base.product import PRODUCT
from tests.support.browser import take_screenshot
from tests.support.loopback_member import loopback_member
from tests.support.mission_control import approve, post, press, row, serious_violations, visit
from tests.support.page_site import HOSTILE, Site, edit_documents, sent_by
from tests.support.waiting import wait_for

pytestmark = pytest.mark.timeout(900)

NAME = "Amélie & co #1?.mkv"


@pytest.fixture
def films(site: Site, page: Page, tmp_path: Path) -> Iterator[Path]:
    marked = {"is_application": True}
    edit_documents(page, {"/api/cluster/job": lambda job: job | {"state": job["state"] | marked}})
    with loopback_member(site.settings, site.registry, tmp_path) as member:
        yield member.deploy_wiki()


def upload(page: Page, content: bytes, *names: str) -> None:
    with page.expect_file_chooser() as chooser:
        press(page, "Upload files")
    kind = "video/x-matroska"
    chooser.value.set_files(
        [{"name": x, "mimeType": kind, "buffer": content} for x in names or [NAME]]
    )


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


def test_an_upload_goes_on_and_names_what_it_left_out(page: Page, films: Path) -> None:
    (films / "two.jpg").write_text("old")
    (films / "folder.jpg").mkdir()
    visit(page, "cluster/wiki/files?path=/media")
    upload(page, b"new", "a1.jpg", "two.jpg", "z9.jpg")
    expect(page.locator("main")).to_contain_text("2 files uploaded · 1 skipped")
    expect(page.locator("main")).to_contain_text("because it already exists: two.jpg")
    expect(row(page, "z9.jpg")).to_be_visible()
    assert ["new", "old", "new"] == [(films / f"{x}.jpg").read_text() for x in ("a1", "two", "z9")]
    take_screenshot(page, "views/application-files-skipped")
    page.get_by_label("Replace existing files").check()
    upload(page, b"newer", "folder.jpg", "z9.jpg")
    expect(page.locator("main")).to_contain_text("1 file uploaded · 1 not uploaded")
    expect(page.locator("main")).to_contain_text("folder.jpg: wiki:/media/folder.jpg is not a")
    assert "newer" == (films / "z9.jpg").read_text()


def test_each_of_20_000_files_is_reached_and_any_name_downloads(page: Page, films: Path) -> None:
    for number in range(20_000):
        (films / f"{number:05}.jpg").touch()
    (films / "letters").mkdir()
    (films / "letters" / os.fsdecode("Müller.txt".encode("latin-1"))).write_text("Dear")
    visit(page, "cluster/wiki/files?path=/media")
    press(page, "Next page")
    expect(row(page, "00100.jpg")).to_be_visible()
    page.get_by_label("Entries shown").select_option("20000")
    expect(page.locator("main tbody a")).to_have_text(["19999.jpg"])
    page.get_by_role("searchbox").fill("MÜLL")
    with page.expect_download() as download:
        press(page, "letters/Müller.txt")
    assert "Dear" == download.value.path().read_text()
    assert "Müller.txt" == download.value.suggested_filename


def test_a_file_is_renamed_and_deleted_after_a_plain_approval(
    page: Page, site: Site, films: Path
) -> None:
    """No worker runs, so the test executes each approved run."""

    def approve_and_perform(name: str) -> None:
        approve(page)
        with closing(Prefect(site.settings)) as prefect:
            run = wait_for(
                name, lambda: next((x for x in prefect.recent_runs() if x.deployment == name), None)
            )
        site.prefect.set_state(run.id, "PENDING")
        variables = site.prefect.environment | site.settings.to_environment()
        variables["PREFECT__FLOW_RUN_ID"] = run.id
        engine = [sys.executable, "-m", "prefect.engine"]
        subprocess.run(engine, env=variables, cwd=PRODUCT, check=True)

    (films / os.fsdecode(b"M\xfcller.txt")).write_text("Dear")
    (films / "2024").mkdir()
    (films / "2024/cake.jpg").touch()
    asked = page.get_by_label("Approvals")
    visit(page, "cluster/wiki/files?path=/media")
    press(page, "Rename Müller.txt")
    page.get_by_label("New name").fill("2024")
    press(page, "Rename")
    expect(page.get_by_role("dialog")).to_contain_text("The folder already has a 2024")
    page.get_by_label("New name").fill("letter.txt")
    press(page, "Rename")
    expect(asked).to_contain_text("Rename /media/Müller.txt in wiki to letter.txt")
    approve_and_perform("rename-file")
    press(page, "Delete letter.txt")
    expect(asked).to_contain_text("NO backup has it")
    expect(asked.get_by_role("textbox")).to_have_count(0)
    assert not serious_violations(page)
    take_screenshot(page, "views/application-files-delete")
    approve_and_perform("delete-file")
    expect(page.locator("main tbody a")).to_have_text(["2024/"])
    assert ["2024"] == os.listdir(films)
    press(page, "Delete 2024")
    expect(asked.get_by_label("Type wiki to approve")).to_be_visible()


def test_the_policy_for_ssh_covers_files(page: Page, site: Site, films: Path) -> None:
    (policy := site.settings.site / "policy.yaml").write_text(
        "deny: [{tool: ssh, machine: attic-3}]"
    )
    try:
        visit(page, "cluster/wiki/files")
        expect(page.locator("main")).to_contain_text("The policy denies it")
        (films / "a").touch()
        with pytest.raises(AssertionError, match="The policy denies it"):
            post(site.settings, "tools/delete_file", arguments={"name": "wiki", "path": "/media/a"})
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
    asked = page.get_by_label("Approvals")
    expect(asked).to_contain_text("It runs in the container db of wiki, as postgres.")
    expect(asked.get_by_role("heading")).to_have_text("Run “psql -c 'select 1'” in wiki on attic-3")
    expect(asked).to_contain_text("Command: docker compose -p muster-wiki exec")  # what really runs
    take_screenshot(page, "views/application-command")
