"""The list of applications. Nomad is real; its tasks pass on reports that the test writes."""

import json
import re
from collections.abc import Iterator
from datetime import UTC, datetime, timedelta
from pathlib import Path

import pytest
from playwright.sync_api import Page, Route, expect
from sqlalchemy import update

from catalogue.home.editable.editing import edit_now
from fleet.applications import records
from fleet.applications.compose import checks
from fleet.cluster import volumes
from fleet.cluster.jobs import names as job_names
from fleet.cluster.jobs.deployments import APPLICATION_META
from fleet.home.editable.views import Edit
from fleet.machines.cluster_label import LABEL
from fleet.machines.registry.tables import MachineRow
from tests.support.applications import file_of, record
from tests.support.browser import take_screenshot
from tests.support.mission_control import post, press, row, serious_violations, visit
from tests.support.page_site import Site, sent_by

pytestmark = pytest.mark.timeout(900)

NAMES = ("films", "ledger")
COPY = 'while sleep 1; do cp "$0" ../alloc/new; mv ../alloc/new ../alloc/containers.json; done'


def report(file: Path, health: str, problem: str = "") -> None:
    found = {"task": "web", "health": health, "problem": problem, "is_down": bool(problem)}
    file.write_text(json.dumps([found]))


@pytest.fixture
def applications(site: Site, tmp_path: Path) -> Iterator[None]:
    settings, now = site.settings, datetime.now(UTC)
    found = checks.ImageCheck(at=now - timedelta(days=2), deployed=("old",))
    newer = {"films": found.model_copy(update={"newer": ("films:1",)}), "ledger": found}
    checks.write(
        settings.home,
        {x: checks.Checks(images=newer[x], size=48 * 10**9, measured_at=now) for x in NAMES},
    )
    for name in NAMES:
        record(settings, name, "attic-2")
        job_names.remember(settings.home, name)
        report(tmp_path / name, "healthy")
        config = {"command": "/bin/sh", "args": ["-c", COPY, str(tmp_path / name)]}
        group = {"Name": name, "Tasks": [{"Name": "main", "Driver": "raw_exec", "Config": config}]}
        job = {"ID": name, "Meta": {APPLICATION_META: ""}, "TaskGroups": [group]}
        site.nomad.api("POST", "jobs", {"Job": job})
    with site.joined("attic-2"):
        yield
    for name in NAMES:
        site.nomad.api("DELETE", f"job/{name}?purge=true")
        records.forget(settings.home, name)
        (settings.home / "jobs" / "names" / name).unlink()
    volumes.set_given(settings, "attic-2", {})
    edit_now(settings, Edit(name="check_images", value=""))


@pytest.mark.usefixtures("applications")
def test_every_view_and_the_chat_give_one_state(page: Page, site: Site, tmp_path: Path) -> None:
    page.locator("#navigation").get_by_role("link", name="Applications").click()
    films, ledger = (page.locator("main section").filter(has_text=each) for each in NAMES)
    for text in "Running", "https://ledger.local", "http://127.0.0.1:8096", "attic-2", "48 GB":
        expect(ledger).to_contain_text(text)
    report(tmp_path / "ledger", "dead", "exited with 1")
    expect(ledger).to_contain_text("Failed")
    take_screenshot(page, "views/applications-unchecked")
    press(page, "Check weekly")
    expect(films).to_contain_text("Update available")
    expect(ledger).to_contain_text("Up to date")
    assert [] == serious_violations(page)
    at_both_sizes(page, "applications")
    assert {"name": "films"} == sent_by(page, "update_job", "Update", films)
    visit(page, "cluster")
    expect(row(page, "ledger")).to_contain_text("Failed")
    row(page, "ledger").get_by_role("link", name="ledger", exact=True).click()
    expect(page.locator("h1")).to_contain_text("Failed")
    at_both_sizes(page, "application-down")
    for question in "is ledger backed up?", "show my applications":
        answer = str(post(site.settings, "chat", text=question, conversation="ledger"))
        assert "ledger is down. On attic-2." in answer


@pytest.mark.usefixtures("applications")
def test_a_closed_application_has_a_link_through_muster_and_a_button(
    page: Page, site: Site
) -> None:
    closed = records.Version(file=file_of("films").with_closed("all"), revision=1)
    records.write(site.settings.home, records.Record(present=closed))
    visit(page, "applications/films")
    expect(page.get_by_role("link", name="https://films.local")).to_have_attribute(
        "href", re.compile(r"/api/application-entrance\?name=films$")
    )
    expect(page.locator("main")).not_to_contain_text("http://127.0.0.1:8096")
    at_both_sizes(page, "application-closed")
    assert {"name": "films"} == sent_by(page, "publish_job", "Open to the household")


@pytest.mark.usefixtures("applications")
def test_a_slow_start_and_another_port_are_explained(page: Page, tmp_path: Path) -> None:
    detour = {"service": "web", "port": 3000, "guess": 80}
    found = {"task": "web", "health": "starting", "starting_minutes": 25, "detour": detour}
    (tmp_path / "films").write_text(json.dumps([found]))
    visit(page, "cluster/films")
    for text in "starting for 25 min", "leads to port 3000 of web":
        expect(page.locator("main")).to_contain_text(text)
    at_both_sizes(page, "application-starting")


def at_both_sizes(page: Page, name: str) -> None:
    for width in 390, 1440:
        page.set_viewport_size({"width": width, "height": 930})
        expect(page.locator("#app")).to_have_attribute("data-chat", json.dumps(width > 390))
        take_screenshot(page, f"views/{name}-{width}")


def test_the_first_application_offers_backups(page: Page, site: Site) -> None:
    """Nomad does not know the member, so the plan tries no SSH. Its obstacle is dropped."""

    def without_obstacles(route: Route) -> None:
        route.fulfill(json=route.fetch(timeout=0).json() | {"obstacles": []})

    def label(labels: dict[str, str]) -> None:
        with site.registry.write() as session:
            session.execute(update(MachineRow).filter_by(name="attic-1").values(labels=labels))

    page.route("**/api/job-files/plan", without_obstacles)
    press(page.locator("#first-steps li").filter(has_text="Run an application"), "Set up")
    page.get_by_label("Text of the Compose file").fill("services:\n  web: {image: films}\n")
    label({LABEL: "client"})
    try:
        press(page, "Show plan")
        expect(page.get_by_label("Also set up backups")).to_be_checked()
        take_screenshot(page, "views/application-first")
        assert {"backup_on", "copy_on"} < sent_by(page, "flow_deploy_expert", "Deploy").keys()
        page.get_by_label("Also set up backups").click()
        expect(page.locator("#job-plan")).to_contain_text("Backups are not set up")
        sent = sent_by(page, "flow_deploy_expert", "Deploy")
        assert {"name", "draft", "no_backup"} == sent.keys()
    finally:
        label({})
