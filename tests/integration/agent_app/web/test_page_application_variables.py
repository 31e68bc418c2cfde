"""Added variables, and the way back into a failed deployment's file. Nothing runs."""

import re
from concurrent.futures import ThreadPoolExecutor

import pytest
from playwright.sync_api import Page, expect

from agent_app.sandbox.compose import read_compose
from fleet.applications import job_files
from fleet.applications.compose.portable import ComposeChoices
from fleet.applications.compose.source import Source, uploaded
from tests.integration.agent_app.web.test_page_applications import member  # noqa: F401
from tests.support.browser import take_screenshot
from tests.support.mission_control import press, serious_violations, visit
from tests.support.page_site import Site

pytestmark = pytest.mark.timeout(900)

PAPERS = """\
services:
  web:
    image: paperless-ngx/paperless-ngx:lattest
    ports: ["8000:8000"]
    env_file: web.env
    environment:
      DB_PASSWORD: ${DB_PASSWORD:?}
      API_TOKEN: typed-into-this-file
"""


@pytest.mark.usefixtures("member")
def test_a_failed_deployment_reopens_with_its_file_and_variables(page: Page, site: Site) -> None:
    source = Source(PAPERS, uploaded({"web.env": b"A=1"}))
    values = {"DB_PASSWORD": "entered-once", "web.TZ": "CET", "MAIL_TOKEN": "added-once"}
    with ThreadPoolExecutor() as pool:  # Playwright's event loop runs in this thread
        choices = ComposeChoices(name="papers")
        file = pool.submit(read_compose, site.settings, source, values, choices).result()
    job_files.stage(site.settings.home, file)
    cause = "attic-1 cannot get an image: manifest unknown."
    run = site.add_run("deploy-expert", "FAILED", cause, name="papers", digest=file.digest)
    visit(page, f"runs/{run}")
    expect(page.get_by_role("link", name="Edit and deploy again")).to_be_visible()
    take_screenshot(page, "views/run-failed-deployment")
    with page.expect_response("**/api/job-files/definition*") as answer:
        press(page, "Edit and deploy again")
    assert not re.search("-once|typed-into-this-file", answer.value.text())

    editor = page.get_by_label("Text of the Compose file")
    editor.fill(editor.input_value().replace("lattest", "latest"))
    expect(page.get_by_label("web.TZ")).to_have_value("CET")
    expect(page.get_by_label("MAIL_TOKEN")).to_have_attribute("placeholder", re.compile("keep"))
    press(page, "Edit file")
    expect(page.get_by_label("Text of web.env")).to_have_value("A=1")
    press(page, "Add variable")
    page.get_by_label("Name of the variable").fill("COLOUR")
    take_screenshot(page, "views/application-add-variable")
    press(page.get_by_role("dialog"), "Continue")
    page.get_by_label("COLOUR").fill("green")
    with page.expect_response("**/api/job-files/plan") as answer:
        press(page, "Show plan")
    expect(page.locator("#job-plan")).to_contain_text("PAPERLESS_URL=https://papers.local")
    assert [] == serious_violations(page)
    take_screenshot(page, "views/application-variables")

    planned = job_files.draft(site.settings.home, answer.value.json()["draft"])
    assert planned.application
    assert planned.application.images["web"].endswith(":latest")
    assert {
        "A": "1",
        "API_TOKEN": "typed-into-this-file",
        "COLOUR": "green",
        "DB_PASSWORD": "entered-once",
        "MAIL_TOKEN": "added-once",
        "PAPERLESS_URL": "https://papers.local",
        "TZ": "CET",
    } == planned.application.services["web"]["environment"]
    assert "-once" not in answer.value.text() + planned.public_variables()

    page.set_viewport_size({"width": 390, "height": 844})
    page.get_by_label("COLOUR").scroll_into_view_if_needed()
    take_screenshot(page, "views/application-variables-phone")
    visit(page, f"runs/{run}")
    expect(page.get_by_role("link", name="Edit and deploy again")).to_be_in_viewport(ratio=1)
    take_screenshot(page, "views/run-failed-deployment-phone")

    visit(page, f"deploy?job=papers&approved={'0' * 64}")
    expect(page.locator("main")).to_contain_text("no longer has the file")
