"""The view Backups, with real restic. No worker runs, so the tests make the backups themselves."""

import json
import shutil
import sqlite3
from collections.abc import Iterator
from contextlib import closing
from pathlib import Path
from unittest.mock import ANY

import httpx
import pytest
from playwright.sync_api import Page, expect

from clients.prefect.client import Prefect
from clients.prefect.responses import FlowRun
from fleet.backups import status, volume_status
from fleet.backups.repository import Repository, own_kit, read_kit, write_kit
from fleet.cluster import volumes
from fleet.cluster.credentials import folder_of
from fleet.home.local_keys import read_key
from tasks.backups.save import save
from tasks.backups.save_volumes import store
from tasks.backups.volumes.check import check_volumes
from tests.support.backups import PASSWORD, FolderWithoutSsh, create_cheap_repository
from tests.support.browser import take_screenshot
from tests.support.cluster import ready_machine
from tests.support.mission_control import (
    needs_you,
    post,
    press,
    row,
    serious_violations,
    type_to_approve,
    visit,
)
from tests.support.page_site import HOSTILE, Site, fake_cluster_members
from tests.support.waiting import wait_for

pytestmark = pytest.mark.timeout(900)

_SEEN = set[str]()


@pytest.fixture(scope="module")
def repository(site: Site, tmp_path_factory: pytest.TempPathFactory) -> Iterator[Path]:
    """It has a backup of the home, and one of the volume `photos` on attic-2."""
    settings, folder = site.settings, tmp_path_factory.mktemp("restic")
    create_cheap_repository(folder)
    write_kit(own_kit(settings), Repository(address=str(folder), password=PASSWORD))
    folder_of(settings).mkdir(exist_ok=True)
    record = folder_of(settings) / "attic-2.volumes"
    record.write_text(json.dumps({"photos": {"path": f"/srv/{HOSTILE}"}}))
    save(settings)
    machine = ready_machine("attic-2", "192.0.2.1", ())
    year = tmp_path_factory.mktemp("v") / "2024"
    year.mkdir()
    for name in "beach #1.jpg", "cake.jpg":
        (year / name).write_bytes(bytes(1_500_000))
    source = FolderWithoutSsh(settings, machine, str(year.parent))
    store(settings, volumes.read(settings).choose("photos"), source)
    check_volumes(settings)
    yield folder
    (settings.home / "kit-download.json").unlink(missing_ok=True)
    for file in own_kit(settings), record, *settings.home.glob("*backup*.json"):
        file.unlink()


def started(site: Site, flow: str) -> FlowRun:
    """The run that waits for a worker. It is cancelled, so that other tests see no open run."""
    with closing(Prefect(site.settings)) as client:
        run = wait_for(
            flow, lambda: [r for r in client.recent_runs(flows=[flow]) if r.id not in _SEEN], 90
        )[0]
    _SEEN.add(run.id)
    site.prefect.set_state(run.id, "CANCELLED")
    return run


def approve(page: Page) -> None:
    press(page, "Approve")
    expect(page.get_by_label("Approvals")).to_have_count(0)


def test_without_a_backup_it_leads_to_the_settings(page: Page) -> None:
    visit(page, "backups")
    expect(page.locator("main")).to_contain_text("muster backup restore recovery_kit.json")
    expect(page.get_by_role("button", name="Back up now")).to_have_count(0)
    take_screenshot(page, "backups-unset")
    press(page, "Set up a backup")
    assert page.url.endswith("#/settings/backup")


@pytest.mark.usefixtures("repository")
def test_contents_and_new_runs(site: Site, page: Page) -> None:
    visit(page, "backups")
    expect(row(page, "photos: changes since")).to_contain_text("attic-2")
    expect(row(page, "Muster's home: everything")).to_contain_text("All backups")
    take_screenshot(page, "backups-losses")
    press(page, "Contents")
    expect(page.get_by_role("dialog")).to_contain_text("machines, conversations and memories")
    expect(page.get_by_role("dialog")).to_contain_text("Volumes, saved beside it: photos")
    take_screenshot(page, "backups-contents")
    press(page.get_by_role("dialog"), "Close")
    for button, flow in ("Back up now", "backup-home"), ("Check backup", "check-backup"):
        press(page.locator(".heading"), button)
        started(site, flow)
    expect(row(page, "Back up Muster")).to_contain_text("Cancelled")
    assert [] == serious_violations(page)


@pytest.mark.usefixtures("repository")
def test_a_restore_needs_the_machines_name(site: Site, page: Page) -> None:
    visit(page, "backups")
    press(row(page, f"/srv/{HOSTILE}"), "Restore volume")
    press(page.get_by_role("dialog"), "Files")
    expect(page.get_by_role("dialog")).to_contain_text("2024/")
    press(page.get_by_role("dialog"), "Close")
    press(row(page, f"/srv/{HOSTILE}"), "Restore volume")
    backup = page.get_by_role("dialog").get_by_label("Backup").input_value()
    press(page, "Continue")
    asked = page.get_by_label("Approvals")
    expect(asked).to_contain_text(f"Everything in /srv/{HOSTILE} on attic-2 is replaced")
    type_to_approve(page, "attic-2", "attic-1")
    press(page, "Approve")
    expect(asked).to_contain_text("That is not the name")
    type_to_approve(page, "attic-2")
    approve(page)
    expected = {"name": "photos", "source": "attic-2", "backup": backup}
    assert (
        expected | {"newer_images": False, "if_missing": False, "basis": ANY}
        == started(site, "restore-volume").parameters
    )
    assert not page.evaluate("window.pwned")


@pytest.mark.usefixtures("repository")
def test_one_file_of_a_backup_is_found_and_restored(site: Site, page: Page) -> None:
    visit(page, "backups")
    expect(row(page, f"/srv/{HOSTILE}")).to_contain_text("3 MB · Files: 2")
    expect(row(page, f"/srv/{HOSTILE}")).to_contain_text("% read")
    take_screenshot(page, "backups-volumes")
    press(row(page, f"/srv/{HOSTILE}"), "Files")
    files = page.get_by_role("dialog")
    press(files, "2024/")
    expect(files).to_contain_text("cake.jpg")
    take_screenshot(page, "backups-files")
    assert [] == serious_violations(page)
    files.get_by_label("Find a file").fill("BEACH #")
    expect(files).not_to_contain_text("cake.jpg")
    press(files, "Restore")
    expect(page.get_by_label("Approvals")).to_contain_text("The rest of the volume stays")
    type_to_approve(page, "attic-2")
    approve(page)
    assert "2024/beach #1.jpg" == started(site, "restore-volume").parameters["only"]


@pytest.mark.usefixtures("repository")
def test_a_shrunk_volume_can_be_restored_or_accepted(site: Site, page: Page) -> None:
    failure = "It has shrunk from 3.0 MB to 0 B."
    volume_status.update(site.settings, "attic-2/photos", suspicion="shrunk", failure=failure)
    try:
        visit(page, "machines/attic-2")
        press(page, "Restore photos")
        expect(page.get_by_role("dialog")).to_contain_text("3 MB")
        press(page.get_by_role("dialog"), "Cancel")
        take_screenshot(page, "backups-shrunk")
        press(page, "Back up as it is")
        approve(page)
        assert started(site, "backup-volume").parameters["as_is"]
    finally:
        volume_status.update(site.settings, "attic-2/photos", suspicion=None, failure=None)


@pytest.mark.usefixtures("repository")
def test_the_kit_is_sent_once_for_each_approval(site: Site, page: Page) -> None:
    settings, frames = site.settings, list[object]()

    def fetch(approval: str, key: str) -> httpx.Response:
        url = f"{settings.agent_url}/api/recovery-kit/{approval}"
        return httpx.post(url, headers={"Authorization": f"Bearer {key}"}, trust_env=False)

    page.on("websocket", lambda socket: socket.on("framereceived", lambda f: frames.append(str(f))))
    page.reload()
    expect(needs_you(page, "recovery kit")).to_contain_text("Download the kit")
    visit(page, "machines")
    with page.expect_download():
        press(reminder := page.locator("#kit-reminder"), "Take the kit")
        approve(page)
    # This browser runs on Muster's computer.
    expect(dialog := page.get_by_role("dialog")).to_contain_text("Move the kit off this computer")
    take_screenshot(page, "backups-kit")
    press(dialog, "Cancel")
    visit(page, "backups")
    expect(reminder).to_be_visible()
    with page.expect_download() as download:
        press(page, "Download recovery kit")
        expect(page.locator(".ask:focus-within")).to_contain_text("recovery kit")
        page.reload()
        approve(page)
    press(dialog, "It is on another device")
    expect(reminder).to_have_count(0)
    kit = read_kit(download.value.path())
    assert (PASSWORD, status.read(settings.home).home_id) == (kit.password, kit.home_id)
    expect(page.locator(".stat").filter(has_text="Recovery kit")).not_to_contain_text("Never")

    own = read_key(settings.chat_key_file)
    other = post(settings, "keys", name="kit-less", role="operator")["key"]
    approval = post(settings, "tools/download_recovery_kit")["data"]["approval"]
    assert fetch(approval, own).is_client_error
    approve(page)
    assert fetch(approval, other).is_client_error
    wait_for("the kit", lambda: PASSWORD in fetch(approval, own).text, 90)
    assert fetch(approval, own).is_client_error

    with closing(sqlite3.connect(settings.agent_dir / "agent.db")) as database:
        stored = "\n".join(database.iterdump())
    assert 3 == stored.count("download_recovery_kit:sent")
    log = (settings.home / "servers.log").read_text()
    assert PASSWORD not in f"{stored} {log} {frames} {page.content()}"


def test_a_lost_repository_keeps_its_last_list(site: Site, repository: Path, page: Page) -> None:
    visit(page, "backups")
    expect(page.get_by_role("button", name="Contents")).to_be_visible()
    away = shutil.move(repository, repository.with_name("unplugged"))
    status.record(site.settings.home, "backup", f"The backup repository {HOSTILE} is full.")
    try:
        press(page, "Read again")
        expect(page.locator("main")).to_contain_text("There is no backup repository at")
        expect(page.locator("main")).to_contain_text(f"{HOSTILE} is full")
        expect(page.get_by_role("button", name="Contents")).to_be_visible()
        take_screenshot(page, "backups-failed")
        press(row(page, "photos").filter(has_text="/srv/"), "Restore volume")
        press(page, "Continue")
        # A listed backup can be chosen, because the flow wakes a backup machine that sleeps.
        expect(page.get_by_label("Approvals")).to_contain_text("photos")
        with pytest.raises(AssertionError, match=r"invalid-request.*its disk is mounted"):
            post(site.settings, "tools/restore_volume", arguments={"volume": "photos"})
    finally:
        shutil.move(away, repository)
        status.record(site.settings.home, "backup", None)


def test_the_clusters_buttons_need_a_cluster(site: Site, page: Page) -> None:
    file = site.settings.home / "backups" / "cluster-2026-01-01.backup"
    file.parent.mkdir(exist_ok=True)
    file.touch()
    fake_cluster_members(page)
    visit(page, "backups")
    for within, name in (page, "Back up cluster"), (row(page, file.name), "Restore"):
        press(within, name)
        expect(page.locator("#toast")).to_contain_text("This needs a cluster")
        press(page.locator("#toast"), "Close")
    file.unlink()
