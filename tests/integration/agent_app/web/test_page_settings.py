"""The settings' tabs: each change applies at once, and leaks no secret."""

from contextlib import closing
from pathlib import Path

import pytest
from playwright.sync_api import Locator, Page, expect

from catalogue.home.editable import editing
from clients.prefect.client import Prefect
from fleet.backups.repository import Repository, own_kit, write_kit
from fleet.home.editable.views import Change
from tests.support.health import URL_SECRET, receiving
from tests.support.mission_control import post, press, row, save, type_to_approve, visit
from tests.support.page_site import Site
from tests.support.waiting import wait_for

pytestmark = pytest.mark.timeout(900)


def approve(page: Page, *texts: str) -> None:
    request = page.get_by_label("Approvals")
    for text in texts:
        expect(request).to_contain_text(text)
    press(request, "Approve")
    expect(request).to_have_count(0)


def submit(page: Page, label: str, value: str) -> Locator:
    dialog = page.get_by_role("dialog")
    dialog.get_by_label(label, exact=True).fill(value)
    press(dialog, "Continue")
    return dialog


def files_with(site: Site, secret: str) -> list[str]:
    files = (each for each in site.settings.home.rglob("*") if each.is_file())
    kept = (each for each in files if "nomad" not in each.relative_to(site.settings.home).parts)
    return [each.name for each in kept if secret.encode() in each.read_bytes()]


def schedule_of(site: Site, deployment: str) -> tuple[str, str]:
    with closing(Prefect(site.settings)) as prefect:
        found = next(each for each in prefect.deployments() if each.name == deployment)
    return found.schedules[0].schedule["cron"], found.schedules[0].schedule["timezone"]


def test_a_target_is_added_tested_and_removed_and_stays_secret(page: Page, site: Site) -> None:
    received: list[object] = []

    def keep(frame: str | bytes) -> None:
        received.append(frame)

    page.on("websocket", lambda socket: socket.on("framereceived", keep))
    page.reload()
    visit(page, "settings/notifications")
    with receiving() as receiver:
        press(page, "Add a target")
        dialog = submit(page, "Apprise URL", "ntfy://127.0.0.1/topic?attach=own-file")
        expect(dialog.get_by_role("alert")).to_contain_text("can read a file")
        submit(page, "Apprise URL", receiver.url)
        name = f"json://127.0.0.1:{receiver.server_port}/…"
        approve(page, "Notification targets", name)
        target = page.locator("main li").filter(has_text=name)
        press(target, "Send a test")
        expect(target.locator(".badge")).to_have_text("Delivered")
        # The monitor may send the new target its open alerts meanwhile.
        assert 1 == sum("reach you here" in message for message in receiver.messages)

    assert ["settings.json"] == files_with(site, URL_SECRET)
    assert f":{receiver.server_port}/" in str(received)
    assert URL_SECRET not in f"{received}{page.content()}"
    press(target, "Remove")
    approve(page, "→")
    expect(target).to_have_count(0)
    assert [] == files_with(site, URL_SECRET)


def test_the_heartbeat_is_set_and_an_override_is_named(page: Page, site: Site) -> None:
    visit(page, "settings/notifications")
    overridden = page.locator(".setting").filter(has_text="Recovery delay")
    expect(overridden).to_contain_text("MUSTER_NOTIFY_RECOVERY_DELAY sets this")
    expect(overridden.locator("input")).to_have_count(0)
    heartbeat = page.locator(".setting").filter(has_text="Heartbeat URL")
    with receiving() as receiver:
        press(heartbeat, "Set")
        submit(page, "Heartbeat URL", f"http://127.0.0.1:{receiver.server_port}/{URL_SECRET}")
        approve(page, "Heartbeat URL: none → http://127.0.0.1")
        press(heartbeat, "Change")
        press(page.get_by_role("dialog"), "Cancel")
        press(heartbeat, "Remove")
        approve(page, "→ none")
    assert site.settings.heartbeat_url is None


def test_the_time_zone_and_the_backup_time_reach_prefect(page: Page, site: Site) -> None:
    visit(page, "settings/general")
    page.get_by_label("Time zone").fill("Tokyo")
    page.get_by_label("Power per machine").fill("-3")
    press(page, "Save")
    watts = page.locator(".setting").filter(has_text="Power per machine")
    expect(watts.get_by_role("alert")).to_have_text("Enter a number above 0.")
    page.get_by_label("Power per machine").fill("25,5")
    save(page, "this computer's → Asia/Tokyo", "40 W → 25.5 W")
    expect(page.get_by_label("Time zone")).to_have_value("Asia/Tokyo")
    assert "JST" in post(site.settings, "tools/current_time")["text"]

    visit(page, "settings/backup")
    page.get_by_label("Backup time", exact=True).fill("3:30")
    page.get_by_label("Backup interval").select_option(label="every 12 hours")
    page.get_by_label("Backup reminder").uncheck()
    save(page, "02:47 UTC → 03:30", "every hour → every 12 hours", "on → off")

    wanted = ("30 3,15 * * *", "Asia/Tokyo")
    wait_for("the new schedule", lambda: schedule_of(site, "backup-home") == wanted, 60)
    with closing(Prefect(site.settings)) as prefect:
        wait_for(
            "the time zone of all schedules",
            lambda: {each.timezone for each in prefect.schedules() if each.cron} == {"Asia/Tokyo"},
            60,
        )
        recurring = [each for each in prefect.schedules() if each.cron]
    assert [] == [each for each in recurring if not each.machines]
    names = "time_zone machine_watts backup_time backup_interval_hours backup_reminder"
    editing.apply(site.settings, Change(changes=dict.fromkeys(names.split(), "")))
    wait_for("the usual one", lambda: schedule_of(site, "backup-home") == ("47 * * * *", "UTC"), 60)


def test_a_shorter_retention_is_destructive(page: Page, site: Site, tmp_path: Path) -> None:
    visit(page, "settings/backup")
    page.get_by_label("Weekly backups to keep").fill("0")
    write_kit(kit := own_kit(site.settings), Repository(address=str(tmp_path), password="unused-1"))
    try:
        press(page, "Save")
        type_to_approve(page, "backups")
        approve(page, "8 → 0", "deletes the older backups")
        wait_for("the new value", lambda: site.settings.backup_keep_weekly == 0, 60)
    finally:
        kit.unlink()
    editing.apply(site.settings, Change(changes={"backup_keep_weekly": ""}))


def test_the_report_of_a_dead_control_node_ends_only_after_an_approval(
    page: Page, site: Site
) -> None:
    visit(page, "settings/notifications")
    page.get_by_label("Report a dead control node").uncheck()
    press(page, "Save")
    approve(page, "on → off", "stores all notification URLs")
    wait_for("the new value", lambda: not site.settings.notify_from_member, 60)
    editing.apply(site.settings, Change(changes={"notify_from_member": ""}))


def test_a_limit_is_added_changed_and_removed(page: Page) -> None:
    visit(page, "settings/limits")
    press(page, "Add a limit")
    page.get_by_label("Reading").select_option("temperature")
    page.get_by_label("Applies to").select_option("attic-1")
    expect(submit(page, "Limit", "500").get_by_role("alert")).to_contain_text("at most 120")
    submit(page, "Limit", "95")
    expect(row(page, "attic-1")).to_contain_text("95 °C or more")
    press(row(page, "attic-1"), "Change")
    submit(page, "Limit (°C)", "99")
    expect(row(page, "attic-1")).to_contain_text("99 °C or more")
    press(row(page, "attic-1"), "Remove")
    expect(row(page, "attic-1")).to_have_count(0)


def test_a_repositorys_credentials_reach_no_run(page: Page, site: Site) -> None:
    visit(page, "settings/backup")
    press(page, "Use a machine")
    page.get_by_role("dialog").get_by_label("Machine").select_option("attic-1")
    press(page.get_by_role("dialog"), "Continue")
    expect(page.get_by_label("Approvals")).to_contain_text("attic-1 gets an account")
    press(page, "Deny")
    expect(page.get_by_label("Approvals")).to_have_count(0)

    press(page, "Use a folder or server")
    dialog = submit(page, "Folder or REST server", "rclone:own:backups")
    expect(dialog.get_by_role("alert")).to_contain_text("muster backup setup")
    submit(page, "Folder or REST server", "rest:http://anna:hush-4711@127.0.0.1:9/muster")
    approve(page, "→ rest:http://127.0.0.1:9/…")

    with closing(Prefect(site.settings)) as prefect:
        [run] = wait_for(
            "the run", lambda: [e for e in prefect.recent_runs() if e.flow == "setup-backup"]
        )
    site.prefect.set_state(run.id, "CANCELLED", "")
    assert "hush-4711" not in run.model_dump_json()
    assert [run.parameters["draft"]] == files_with(site, "hush-4711")


def test_a_second_copy_is_added_and_a_replacement_warns(page: Page, site: Site, request) -> None:
    write_kit(kit := own_kit(site.settings), Repository(address="sftp:attic-2:/r", password="p"))
    request.addfinalizer(kit.unlink)
    visit(page, "settings/backup")
    page.reload()
    dialog, approvals = page.get_by_role("dialog"), page.get_by_label("Approvals")
    expect(page.locator("main")).to_contain_text("The backups have no second copy")
    press(page, "Use a machine")
    expect(dialog).to_contain_text("gets a copy of its backups")
    dialog.get_by_label("Machine").select_option("attic-1")
    press(dialog, "Continue")
    expect(approvals).to_contain_text("gets a copy of the earlier backups")
    press(page, "Deny")
    expect(approvals).to_have_count(0)

    press(page, "Add a second copy")
    dialog.get_by_label("Place").select_option(label="A folder or server…")
    press(dialog, "Continue")
    submit(page, "Folder or REST server", "rest:http://127.0.0.1:9/muster")
    expect(approvals).to_contain_text("Second copy: rest:http://127.0.0.1:9/…")
    press(page, "Deny")
    expect(approvals).to_have_count(0)

    press(page, "Add a second copy")
    expect(dialog.get_by_label("Place")).not_to_contain_text("attic-2")
    dialog.get_by_label("Place").select_option("attic-1")
    press(dialog, "Continue")
    expect(approvals).to_contain_text("Second copy: attic-1")
    expect(approvals).not_to_contain_text("earlier backups in")
    approve(page)
    with closing(Prefect(site.settings)) as prefect:
        [run] = wait_for(
            "the run", lambda: [e for e in prefect.recent_runs() if e.parameters.get("as_copy")]
        )
    site.prefect.set_state(run.id, "CANCELLED", "")
    assert "attic-1" == run.parameters["machine"]
