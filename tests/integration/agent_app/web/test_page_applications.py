"""Compose files on the page, with the real Compose. The machine is invented, so nothing runs."""

import json
import re
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from typing import Any

import pytest
from playwright.sync_api import Page, expect
from sqlalchemy import update

from agent_app.sandbox.compose import read_compose
from fleet.applications import job_files, records
from fleet.applications.compose.portable import ComposeChoices
from fleet.applications.compose.source import Source, uploaded
from fleet.machines.cluster_label import LABEL
from fleet.machines.registry.tables import MachineRow
from tests.support.browser import take_screenshot
from tests.support.mission_control import post, press, row, serious_violations, visit
from tests.support.page_site import Site, edit_documents, sent_by

pytestmark = pytest.mark.timeout(900)

COMPOSE = """\
services:
  web:
    image: films:${TAG:-1}
    env_file: env/web.env
    environment:
      DB_PASSWORD: ${DB_PASSWORD:?for the database}
      API_TOKEN: typed-into-this-file
    ports: ["80:8096"]
    volumes: [./config:/config, /path/to/films:/films, /run/docker.sock:/run/docker.sock]
"""


@pytest.fixture
def member(site: Site) -> Iterator[None]:
    """Nomad does not know this member, so the plan tries no SSH connection."""
    change = update(MachineRow).filter_by(name="attic-1")
    with site.registry.write() as session:
        session.execute(change.values(labels={LABEL: "client"}))
    yield
    with site.registry.write() as session:
        session.execute(change.values(labels={}))


@pytest.fixture
def deployed(site: Site) -> Iterator[None]:
    """Record the job wiki as an application."""
    source = Source(COMPOSE, uploaded({"web.env": b"A=1\nMAIL_PASSWORD=in-the-env-file"}))
    values = {"DB_PASSWORD": "entered-once", "TAG": "3"}
    choices = ComposeChoices(name="wiki", ports={80: 81})
    with ThreadPoolExecutor() as pool:  # Playwright's event loop runs in this thread
        file = pool.submit(read_compose, site.settings, source, values, choices).result()
    records.write(site.settings.home, records.Record(present=records.Version(file=file)))
    yield
    records.forget(site.settings.home, "wiki")


def add_file(page: Page, name: str, data: bytes) -> None:
    with page.expect_file_chooser() as chooser:
        press(page, "Add file")
    chooser.value.set_files({"name": name, "mimeType": "text/plain", "buffer": data})


@pytest.mark.usefixtures("member")
def test_from_a_wish_to_a_typed_approval(page: Page, site: Site) -> None:
    post(site.settings, "chat", text="I want to run Jellyfin", conversation="films")
    visit(page, "cluster?chat=films")
    press(page, "Open the form")
    page.get_by_label("Text of the Compose file").fill(COMPOSE)
    add_file(page, "example.env", b'\xef\xbb\xbfTAG="2"\r\n')
    expect(page.get_by_label("TAG")).to_have_value("2")
    press(page, "Remove file")
    expect(page.get_by_label("TAG")).to_have_value("1")
    press(page, "Generate")
    expect(page.get_by_label("DB_PASSWORD")).to_have_value(re.compile("[0-9a-f]{48}"))
    secret = page.get_by_label("DB_PASSWORD").input_value()
    press(page, "Reveal")
    expect(page.get_by_role("dialog")).to_contain_text(secret)
    page.keyboard.press("Escape")
    press(page, "Show plan")
    expect(page.locator("main")).to_contain_text("needs the file env/web.env")
    add_file(page, "web.env", b"A=1")
    expect(page.get_by_label("Path of the file")).to_have_value("web.env")
    press(page, "Edit file")
    expect(page.get_by_label("Text of web.env")).to_have_value("A=1")
    press(page, "New file")
    page.get_by_label("Text of .env").fill("ZONE=UTC")
    expect(page.get_by_label("ZONE")).to_have_value("UTC")
    expect(page.get_by_label("FILMS_PATH")).to_have_value("./films")
    page.get_by_label("FILMS_PATH").fill("/mnt/films")
    press(page, "Show plan")
    page.get_by_label("Back up /mnt/films too").check()
    page.get_by_label("Publish port 80 as").fill("8081")
    take_screenshot(page, "views/application-form")
    with page.expect_response("**/api/job-files/plan") as answer:
        press(page, "Show plan")
    for text in "films:1 (web)", "8081 → web:8096", "./config", "can take over its machine":
        expect(page.locator("#job-plan")).to_contain_text(text)
    for text in "Can write on the machine", "jellyfin.local → web:8096, only for you":
        expect(page.locator("#job-plan")).to_contain_text(text)
    assert "/mnt/films" in answer.value.json()["summary"]["In the backup"]
    assert secret not in answer.value.text()
    assert [] == serious_violations(page)

    arguments = {"name": "other", "draft": answer.value.json()["draft"], "as_root": False}
    arguments |= {"no_backup": True}
    post(site.settings, "tools/flow_deploy_expert", arguments=arguments, conversation="films")
    expect(page.get_by_label("Type jellyfin to approve")).to_be_visible()
    expect(page.get_by_label("Approvals")).to_contain_text("/run/docker.sock")
    in_all_languages = page.evaluate("fetch('api/approvals').then(answer => answer.text())")
    assert "Warnung: Es sind keine Backups" in in_all_languages
    take_screenshot(page, "views/application-plan")


def test_a_draft_survives_back_and_an_error_names_its_field(page: Page) -> None:
    text, pasted = page.get_by_label("Text of the Compose file"), "services: {web: {image: a}}"
    name = page.get_by_role("textbox", name="Name", exact=True)
    visit(page, "applications")
    press(page, "Add an application")
    text.fill(pasted)
    name.fill("ingress")
    page.go_back()
    press(page, "Add an application")
    expect(text).to_have_value(pasted)
    press(page, "Show plan")
    expect(page.locator("main").get_by_role("alert")).to_contain_text("In the field Name")
    take_screenshot(page, "views/application-draft")
    press(page, "Start over")
    expect(text).to_have_value("")


def with_fake_containers(report: dict[str, Any]) -> dict[str, Any]:
    state = report["state"] | {"is_application": True, "url": "https://wiki.local"}
    containers = [{"task": "postgres", "health": "dead", "allocation": "a", "memory_bytes": 0}]
    return report | {"state": state, "containers": containers}


@pytest.mark.usefixtures("deployed")
def test_an_application_shows_its_containers_and_its_own_file(page: Page) -> None:
    edit_documents(page, {"/api/cluster/job": with_fake_containers})
    visit(page, "cluster/wiki")
    expect(page.get_by_role("link", name="https://wiki.local")).to_be_visible()
    expect(row(page, "postgres")).to_contain_text("dead")
    press(row(page, "postgres"), "Log")
    expect(page).to_have_url(re.compile("source=postgres"))
    take_screenshot(page, "views/application")
    assert {"name": "wiki"} == sent_by(page, "update_job", "Update")
    press(page, "Remove")
    expect(page.get_by_label("Also delete its data")).not_to_be_checked()
    page.keyboard.press("Escape")
    press(page, "Definition")
    with page.expect_response("**/api/job-files/definition*") as answer:
        press(page, "Edit and deploy again")
    for label, value in {"TAG": "3", "Path of the": "env/web.env", "port 80 as": "81"}.items():
        expect(page.get_by_label(label)).to_have_value(value)
    expect(page.get_by_label("DB_PASSWORD")).to_have_attribute("placeholder", re.compile("keep"))
    assert not re.search("entered-once|typed-into-this-file", answer.value.text())
    page.get_by_role("checkbox", name="Remove it").first.check()
    with page.expect_request("**/api/job-files/plan") as asked:
        press(page, "Show plan")
    assert ["DB_PASSWORD"] == json.loads(asked.value.post_data or "")["choices"]["unset"]


@pytest.mark.usefixtures("deployed", "member")
def test_an_edited_attachment_keeps_its_secret_and_is_audited(page: Page, site: Site) -> None:
    visit(page, "cluster/wiki")
    press(page, "Definition")
    press(page, "Edit and deploy again")
    press(page, "Edit file")
    editor = page.get_by_label("Text of env/web.env")
    expect(editor).to_have_value(shown := "A=1\nMAIL_PASSWORD=[redacted:2]")
    editor.fill(f"B=2\n{shown}")
    with page.expect_response("**/api/job-files/plan") as answer:
        press(page, "Show plan")
    planned = job_files.draft(site.settings.home, answer.value.json()["draft"]).application
    assert planned
    assert b"B=2\nA=1\nMAIL_PASSWORD=in-the-env-file" == planned.files["env/web.env"]
    log = page.evaluate("fetch('api/audit').then(answer => answer.text())")
    assert "Read env/web.env of the application" in log
    assert "Plan a change to env/web.env" in log
