"""Jobs on the page, against a real Nomad. No worker runs, so `carry_out` takes the flow's place."""

import base64
import json
import logging
from contextlib import closing

import httpx
import pytest
from playwright.sync_api import Page, expect

from clients.cluster.nomad import Nomad
from clients.cluster.nomad_jobs import Jobs
from clients.prefect.client import Prefect
from fleet.applications import job_files, job_secrets
from fleet.home.local_keys import read_key
from standalone.base.redaction import Redactor
from tasks.cluster.deployment import deploy
from tests.support.browser import take_screenshot
from tests.support.mission_control import press, row, serious_violations, visit
from tests.support.page_site import HOSTILE, Site
from tests.support.waiting import wait_for

pytestmark = pytest.mark.timeout(900)

SECRET, MARKED, WRITTEN = "swordfish-4711", "licence-0815", "typed-into-the-file"
ENCODED = base64.b64encode(f"admin:{SECRET}".encode()).decode()
JOB = """\
variable "greeting" {
  description = "HOSTILE"
  default     = "Grüß dich"
}
variable "db_password" {}
variable "licence" {
  default = ""
}
variable "count" {
  default = 1
}

job "diary" {
  group "diary" {
    count = var.count
    network {
      port "http" {}
    }
    ephemeral_disk {
      size = 20
    }
    task "main" {
      driver = "raw_exec"
      config {
        command = "/bin/sh"
        args    = ["-c", "echo $GREETING $DB $LICENCE $AUTH; exec sleep 3600"]
      }
      env {
        GREETING  = var.greeting
        DB        = var.db_password
        LICENCE   = var.licence
        AUTH      = base64encode("admin:${var.db_password}")
        API_TOKEN = "WRITTEN"
        NOTE      = "HOSTILE"
      }
      logs {
        max_files     = 1
        max_file_size = 1
      }
      resources {
        cpu    = 50
        memory = 64
      }
    }
  }
}
""".replace("HOSTILE", HOSTILE).replace("WRITTEN", WRITTEN)


def upload(page: Page, data: bytes) -> None:
    with page.expect_file_chooser() as chooser:
        press(page, "Upload file")
    chooser.value.set_files({"name": "job.nomad", "mimeType": "text/plain", "buffer": data})


def call(site: Site, path: str, **body: object) -> httpx.Response:
    headers = {"Authorization": f"Bearer {read_key(site.settings.chat_key_file)}"}
    url = f"{site.settings.agent_url}/api/{path}"
    method = "POST" if body else "GET"
    return httpx.request(
        method, url, json=body or None, headers=headers, trust_env=False, timeout=120
    )


def carry_out(page: Page, site: Site) -> str:
    """Approve, and deploy the file that the run names. Returns the run's parameters."""
    with closing(Prefect(site.settings)) as prefect:
        before = {run.id for run in prefect.recent_runs()}
        press(page, "Approve")
        [run] = wait_for(
            "the run", lambda: [r for r in prefect.recent_runs() if r.id not in before]
        )
    file = job_files.staged(site.settings.home, run.parameters["digest"])
    assert file is not None
    jobs = Jobs(Nomad(site.nomad.url, machine=site.nomad.machine))
    job_secrets.keep(site.settings.home, run.parameters["name"], jobs.secrets(file))
    deploy(jobs, file, Redactor(), logging.getLogger(__name__), detach=True)
    site.prefect.set_state(run.id, "COMPLETED")
    return json.dumps(run.parameters)


def look_at_each_tab(page: Page) -> None:
    expect(page.locator("#log")).to_contain_text("Grüß dich [redacted] [redacted]")
    expect(page.locator("main a[href^='http://127.0.0.1:']")).to_have_count(1)
    press(page, "Events")
    expect(row(page, "Task started")).to_contain_text("attic-2")
    take_screenshot(page, "views/job-events")
    press(page, "Usage")
    expect(row(page, "iB of 64\xa0MiB reserved")).to_contain_text("attic-2")
    take_screenshot(page, "views/job-usage")
    press(page, "Definition")
    expect(page.locator("main pre")).to_contain_text(HOSTILE)
    take_screenshot(page, "views/job-definition")


def plan_without_the_licence(page: Page) -> None:
    press(page, "Open job")
    press(page, "Definition")
    press(page, "Edit and deploy again")
    page.get_by_role("checkbox", name="Remove it").last.check()
    press(page, "Show plan")
    expect(page.locator("#job-plan .del")).to_contain_text("Env[LICENCE]")


def test_upload_deploy_edit_and_never_see_a_secret_again(page: Page, site: Site) -> None:
    received: list[str] = []
    page.on(
        "websocket", lambda socket: socket.on("framereceived", lambda f: received.append(str(f)))
    )
    page.reload()
    visit(page, "cluster?chat=diary")
    press(page, "Deploy job")
    upload(page, JOB.replace("\n", "\r\n").encode("utf-16"))
    editor, plan = page.get_by_label("Text of the job file"), page.locator("#job-plan")
    expect(editor).to_have_value(JOB)
    expect(page.get_by_label("greeting")).to_have_value("Grüß dich")
    page.get_by_label("db_password").fill(SECRET)
    page.get_by_label("licence").fill(MARKED)
    page.get_by_role("checkbox", name="Secret").last.check()
    press(page, "Show plan")
    for text in "Instances: 1 new", "Env[DB]: [redacted]", f"Env[NOTE]: {HOSTILE}", "MemoryMB: 64":
        expect(plan).to_contain_text(text)
    received.append(plan.inner_text())
    assert [] == serious_violations(page)
    take_screenshot(page, "views/job-plan")
    press(page, "Deploy")
    expect(page.get_by_label("Approvals")).to_contain_text("Env[GREETING]: Grüß dich")
    expect(page.locator(".preview").get_by_text("diary is a new job")).to_be_visible()
    expect(page.locator(".preview .diff")).to_be_hidden()
    take_screenshot(page, "views/job-approval")
    received.append(carry_out(page, site))

    press(page, "Open job")
    look_at_each_tab(page)
    press(page, "Edit and deploy again")
    line = len(JOB.partition(WRITTEN)[0].splitlines())
    expect(editor).to_have_value(JOB.replace(WRITTEN, f"[redacted:{line}]"))
    expect(page.get_by_label("licence")).to_have_attribute("placeholder", "Leave empty to keep it")
    page.get_by_label("greeting").fill("Hello")
    press(page, "Show plan")
    expect(plan.locator(".add, .del")).to_have_text(
        ["- Env[GREETING]: Grüß dich", "+ Env[GREETING]: Hello"]
    )
    page.get_by_label("db_password").fill("another-4712")
    expect(plan).to_have_count(0)
    press(page, "Show plan")
    press(page, "Deploy")
    received.append(carry_out(page, site))
    env = site.nomad.api("GET", "job/diary")["TaskGroups"][0]["Tasks"][0]["Env"]
    assert ("another-4712", MARKED, WRITTEN) == (env["DB"], env["LICENCE"], env["API_TOKEN"])
    plan_without_the_licence(page)

    visit(page, "cluster/diary/versions?chat=diary")
    expect(page.locator("article").first).to_contain_text("Env[GREETING]: Hello")
    take_screenshot(page, "views/job-versions")
    press(page, "Deploy this version…")
    expect(page.get_by_label("greeting")).to_have_value("Grüß dich")
    received += [
        *(call(site, path).text for path in ("approvals?state=all", "log", "runs")),
        json.dumps(site.nomad.api("GET", "job/diary/submission?version=1")["Variables"]),
    ]
    secrets = SECRET, MARKED, WRITTEN, ENCODED[8:-4], "another-4712"
    assert [] == [each for each in secrets if each in "".join(received)]
    assert page.evaluate("window.pwned") is None
    site.nomad.api("DELETE", "job/diary?purge=true")


def test_a_bad_file_is_refused_with_its_line(page: Page) -> None:
    visit(page, "deploy/job")
    editor, alert = page.get_by_label("Text of the job file"), page.locator("main [role=alert]")
    for data, error in (
        (b"#" * (5 << 20), "larger than 4 MiB"),
        ('job "a" {\n  name = "\xe4"\n}'.encode("latin-1"), "line 2 has a character in another"),
    ):
        upload(page, data)
        expect(alert).to_contain_text(error)
    for text, error in (
        ('{"Job": {\n"ID" "a"}}', "line 2"),
        ('job "a" {\n  meta {\n    a = file("notes.txt")\n  }\n}', "calls file() in line 3"),
        ('job "a" {\n\n\n  colour = "red"\n}', "line 4: Unsupported argument"),
    ):
        editor.fill(text)
        press(page, "Show plan")
        expect(alert).to_contain_text(error)
    take_screenshot(page, "views/job-mistake")
    press(page, "Go to line 4")
    selected = editor.evaluate("it => it.value.slice(it.selectionStart, it.selectionEnd)")
    assert '  colour = "red"' == selected


def test_an_upload_reads_no_file_and_is_no_template(site: Site) -> None:
    (site.settings.site / "private.txt").write_text("not-for-jobs")
    path = str(site.settings.site / "private.txt")
    for wish in (
        {"text": JOB.replace('"Grüß dich"', f'try(file("{path}"), "")')},
        {"text": JOB.replace("var.greeting", f'file/**/("{path}")')},
        {"text": json.dumps({"job": {"a": {"meta": {"a": f'${{file("{path}")}}'}}}})},
        {"text": JOB.replace("var.greeting", f'[% include "{path}" %]')},
        {"file": path},
    ):
        answer = call(site, "job-files/plan", **wish, values={"db_password": SECRET}).text
        assert "draft" not in json.loads(answer), answer
        assert "not-for-jobs" not in answer


def test_an_upload_gets_no_name_or_volume_of_musters(site: Site) -> None:
    volume = 'volume "v" {\n type = "host"\n source = "muster-home"\n}\n network {'
    for text, error in (
        (JOB.replace("network {", volume), "holds Muster's own data"),
        (JOB.replace('job "diary"', 'job "pipecatapp"'), "one of Muster's own jobs"),
    ):
        answer = call(site, "job-files/plan", text=text, values={"db_password": SECRET})
        assert error in answer.json()["detail"]


def test_a_draft_is_deployed_under_its_own_name(site: Site) -> None:
    draft = call(site, "job-files/plan", text=JOB, values={"db_password": SECRET}).json()["draft"]
    arguments = {"name": "harmless", "draft": draft, "digest": "0" * 64}
    asked = call(site, "tools/flow_deploy_expert", arguments=arguments, conversation="draft").json()
    approval = call(site, f"approvals/{asked['data']['approval']}").json()
    digest = job_files.draft(site.settings.home, draft).digest
    assert ("diary", digest) == (approval["arguments"]["name"], approval["arguments"]["digest"])
    call(site, f"approvals/{approval['id']}/deny", typed="").raise_for_status()
    gone = call(site, "tools/flow_deploy_expert", arguments=arguments | {"draft": "0" * 32})
    assert "expired" in gone.text


def test_a_job_of_the_site_that_lacks_its_volume(page: Page, site: Site) -> None:
    volume = 'volume "v" {\n type = "host"\n source = "letters"\n}\n network {'
    text = JOB.replace("network {", volume).replace('"diary"', '"[[ title ]]"')
    (site.settings.site / "nomad").mkdir(exist_ok=True)
    (file := site.settings.site / "nomad" / "post.nomad.j2").write_text(text)
    visit(page, "deploy/job?chat=volume")
    expect(page.locator('optgroup[label="Muster\'s own jobs"]')).to_contain_text("ingress")
    page.get_by_label("Source of the file").select_option("post")
    page.get_by_label("title").fill("post")
    page.get_by_label("db_password").fill(SECRET)
    press(page, "Show plan")
    expect(row(page, "letters")).to_contain_text("No machine has it")
    file.unlink()
    press(page, "Create volume")
    expect(page.get_by_role("dialog").get_by_role("combobox")).to_have_value("attic-2")
    take_screenshot(page, "views/job-volume")
    with page.expect_request("**/api/tools/add_volume") as sent:
        press(page, "Continue")
    expected = {"volume": "letters", "machine": "attic-2"}
    assert expected == sent.value.post_data_json["arguments"]
    # The invented machines are no members of a cluster.
    expect(page.get_by_role("dialog").get_by_role("alert")).to_contain_text("cluster")
    press(page, "Cancel")
    press(page, "Deploy and let it wait")
    expect(page.get_by_label("Approvals")).to_contain_text("letters")
    page.get_by_role("button", name="Deny").press("Enter")
    expect(page.get_by_label("Approvals")).to_have_count(0)


def test_musters_jobs_are_set_apart_and_any_job_can_be_edited(page: Page, site: Site) -> None:
    spec = site.nomad.api("GET", "job/wiki")
    groups = [spec["TaskGroups"][0] | {"Count": 0}]
    site.nomad.api("POST", "jobs", {"Job": {"ID": "expert-tiny", "TaskGroups": groups}})
    visit(page, "cluster")
    musters = page.locator("section", has_text="Muster's own jobs")
    expect(musters).to_contain_text("expert-tiny")
    expect(musters).not_to_contain_text("wiki")
    take_screenshot(page, "views/job-list")
    site.nomad.api("DELETE", "job/expert-tiny?purge=true")
    visit(page, "deploy?job=wiki")
    press(page, "Show plan")
    expect(page.locator("#job-plan")).to_contain_text("Changes to wiki")


def test_the_chat_knows_a_job_that_has_no_file(site: Site) -> None:
    answer = call(site, "chat", text="Where does wiki run?", conversation="where")
    assert "attic-2" in answer.text
