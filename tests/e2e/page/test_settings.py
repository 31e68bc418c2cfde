"""Notifications and backups are set up on the page, and work without a restart."""

import pytest
from playwright.sync_api import Page, expect

from fleet.backups import status
from fleet.backups.repository import repository_of
from tests.support.health import URL_SECRET, receiving
from tests.support.mission_control import (
    approve,
    press,
    row,
    save_setting,
    submit,
    type_to_approve,
    visit,
)
from tests.support.muster_up import Stand, wait_until

pytestmark = [pytest.mark.long, pytest.mark.root, pytest.mark.timeout(3600)]
WAIT_SECONDS = 900


def test_a_new_target_gets_the_test_and_then_a_real_alert(page: Page, stand: Stand) -> None:
    name, api = stand.names[0], [each.pid for each in stand.find("netboot.serve")]
    with receiving() as receiver:
        visit(page, "settings/notifications")
        press(page, "Add a target")
        submit(page, "Apprise URL", receiver.url)
        press(page, "Send a test")
        expect(page.locator("main .badge")).to_have_text("Delivered")
        assert 1 == len(receiver.messages)

        save_setting(page, "notifications", "Delay", "1")
        save_setting(page, "limits", "Grace period", "0")
        press(page, "Add a limit")
        page.get_by_label("Reading").select_option("disk_used")
        page.get_by_label("Applies to").select_option(name)
        page.get_by_label("Limit", exact=True).fill("1")
        press(page, "Continue")

        def alerts() -> list[str]:
            texts = map(" ".join, zip(receiver.titles, receiver.messages, strict=False))
            return [each for each in texts if name in each and "full" in each]

        wait_until(alerts, "the alert", WAIT_SECONDS, stand.explain)
        press(row(page, name), "Remove")
        expect(row(page, name)).to_have_count(0)
        save_setting(page, "limits", "Grace period", "")
        save_setting(page, "notifications", "Delay", "")
        press(page.locator("main li"), "Remove")
        approve(page)
        expect(page.locator("main")).to_contain_text("Nobody is notified")

    assert api == [each.pid for each in stand.find("netboot.serve")] != []
    logs = b"".join(each.read_bytes() for each in stand.settings.logs_dir.glob("*.log"))
    assert URL_SECRET.encode() not in logs


def test_a_machine_becomes_the_backup_repository(page: Page, stand: Stand) -> None:
    name, home = stand.names[-1], stand.settings.home
    before = status.read(home).saved_at
    save_setting(page, "backup", "Daily backups to keep", "15")
    press(page, "Use a machine")
    page.get_by_role("dialog").get_by_label("Machine").select_option(name)
    press(page.get_by_role("dialog"), "Continue")
    approve(page)

    def ended() -> list[str]:
        runs = [run for run in stand.prefect.recent_runs() if run.flow == "setup-backup"]
        return [run.state_type for run in runs[:1] if run.has_ended]

    wait_until(ended, "the first backup", WAIT_SECONDS, stand.explain, every=3)
    assert ["COMPLETED"] == ended(), stand.explain()
    assert before != status.read(home).saved_at
    expect(page.locator("main li").first).to_contain_text(repository_of(stand.settings).address)
    assert stand.on_machine(name, "find", "/var/lib/muster-backups", "-path", "*/snapshots/*")
    assert not any(e.paused for e in stand.prefect.deployments() if e.name == "backup-home")
    page.get_by_label("Daily backups to keep").fill("")
    press(page, "Save")
    type_to_approve(page, "backups")
    approve(page)
