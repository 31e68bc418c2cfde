"""The view Backups names the data that is in no backup."""

from pathlib import Path

import pytest
from playwright.sync_api import Page, expect

from fleet.applications import records
from fleet.backups.repository import Repository, own_kit, write_kit
from fleet.cluster import credentials
from tests.support.backups import PASSWORD, create_cheap_repository
from tests.support.browser import take_screenshot
from tests.support.mission_control import row, visit
from tests.support.page_site import Site
from tests.support.shared_folders import application, record

pytestmark = pytest.mark.timeout(900)


def test_a_machines_loss_has_its_unsaved_folders(site: Site, page: Page, tmp_path: Path) -> None:
    settings, names = site.settings, ("frame", "gallery")
    create_cheap_repository(tmp_path)
    write_kit(own_kit(settings), Repository(address=str(tmp_path), password=PASSWORD))
    try:
        for name in names:
            record(settings, application(name, "/mnt/photos"), "attic-2")
        visit(page, "backups")
        lost = row(page, "/mnt/photos, used by frame, gallery: everything. It is in no backup.")
        expect(lost).to_contain_text("attic-2")
        take_screenshot(page, "backups-unsaved")
    finally:
        own_kit(settings).unlink()
        (credentials.folder_of(settings) / "attic-2.volumes").unlink(missing_ok=True)
        for name in names:
            records.forget(settings.home, name)
