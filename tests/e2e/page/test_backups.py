"""Back up and restore the cluster on the page, with real machines."""

import re
from collections.abc import Iterator
from contextlib import contextmanager

import pytest
from playwright.sync_api import Locator, Page, expect

from fleet.backups.repository import is_configured
from tests.support.backups import await_first_backup, stop_hourly_backups
from tests.support.browser import take_screenshot
from tests.support.mission_control import approve, press, row, visit
from tests.support.muster_up import UP_SECONDS, Stand, wait_until

pytestmark = [pytest.mark.long, pytest.mark.root, pytest.mark.timeout(3600)]


@pytest.fixture
def machine(stand: Stand, cluster: None) -> str:
    """A member of the cluster whose job `notes` uses the volume `data`."""
    name = stand.names[-1]
    if not is_configured(stand.settings):
        stand.muster("backup", "setup", str(stand.settings.home.parent / "restic"), seconds=600)
        stop_hourly_backups(stand.muster)
    if not any(each["name"] == "data" for each in stand.muster_json("volume", "list")):
        stand.muster("volume", "add", "data", name, "--yes", "--force", seconds=2 * UP_SECONDS)
    stand.on_machine(name, "sh", "-c", "echo first >/srv/data/note")
    stand.muster("job", "deploy", "notes", "--yes", seconds=UP_SECONDS)
    await_first_backup(stand.settings, f"{name}/data", UP_SECONDS)
    return name


@contextmanager
def completes(stand: Stand, flow: str) -> Iterator[None]:
    """Wait for the run that the block starts, which must succeed."""
    before = {run.id for run in stand.prefect.recent_runs(flows=[flow])}
    yield

    def ended() -> list[tuple[str, str | None]]:
        runs = (run for run in stand.prefect.recent_runs(flows=[flow]) if run.id not in before)
        return [(run.state_type, run.state.message) for run in runs if run.has_ended and run.state]

    wait_until(ended, flow, UP_SECONDS, stand.explain, every=3)
    assert "COMPLETED" == ended()[0][0], ended()


def card(page: Page, title: str) -> Locator:
    return page.locator("main section").filter(has=page.get_by_role("heading", name=title))


def test_the_cluster_goes_back_to_its_backup(stand: Stand, machine: str, page: Page) -> None:
    def runs_notes() -> bool:
        return bool(stand.on_machine(machine, "pgrep", "--full", "[h]ttp.server -d /data"))

    visit(page, "backups")
    with completes(stand, "backup-cluster"):
        page.get_by_role("button", name="Back up cluster").click()
    newest = max((stand.settings.home / "backups").iterdir(), key=lambda f: f.stat().st_mtime)
    stand.muster("job", "stop", "notes", "--yes", "--force", seconds=UP_SECONDS)
    assert not runs_notes()

    with completes(stand, "restore-cluster"):
        press(row(page, newest.name), "Restore")
        expect(page.get_by_label("Approvals")).to_contain_text("Nomad restarts on every member")
        take_screenshot(page, "backups-restore-cluster")
        approve(page, "cluster")
    wait_until(runs_notes, f"the job on {machine}", UP_SECONDS, stand.explain)
    expect(card(page, "Backups of the cluster")).to_contain_text(re.compile(r"before-restore-\d"))
    take_screenshot(page, "backups")

    (rollback,) = newest.parent.glob("before-restore-*")
    said = stand.muster("cluster", "restore", str(rollback), "--yes", seconds=UP_SECONDS)
    wait_until(lambda: not runs_notes(), "the job to be stopped again", UP_SECONDS, stand.explain)
    (second,) = set(newest.parent.glob("before-restore-*")) - {rollback}
    assert f"To undo this: muster cluster restore {second}" in said
