"""Create the cluster, upload a job, set its variables and add its volume, all on the page."""

import pytest
from playwright.sync_api import Page, expect

from fleet.cluster import volumes
from tests.support.browser import take_screenshot
from tests.support.mission_control import press, row, visit
from tests.support.muster_up import Stand, wait_until

pytestmark = [
    pytest.mark.long,
    pytest.mark.root,
    pytest.mark.timeout(3600),
    pytest.mark.usefixtures("cluster"),
]

SECONDS = 900.0
SECRET = "swordfish-4711"
JOB = """\
variable "title" {
  default = "Guest book"
}
variable "admin_password" {}

job "guests" {
  group "guests" {
    network {
      port "http" {}
    }
    volume "book" {
      type   = "host"
      source = "guest-book"
    }
    update {
      min_healthy_time = "1s"
    }
    task "serve" {
      driver = "exec"
      volume_mount {
        volume      = "book"
        destination = "/book"
      }
      env {
        LINE = "${var.title} ${var.admin_password}"
      }
      config {
        command = "/bin/sh"
        args    = ["-c", "echo \\"$LINE\\" | tee /book/first; exec sleep 36000"]
      }
      resources {
        cpu    = 50
        memory = 64
      }
    }
  }
}
"""


def test_create_the_cluster(stand: Stand) -> None:
    for name in stand.names:
        states = stand.on_machine(name, "systemctl", "is-active", "consul", "nomad")
        assert ["active", "active"] == states.split()


def test_upload_a_job_set_its_variables_and_add_its_volume(stand: Stand, page: Page) -> None:
    machine, title = stand.names[-1], "<img src=x onerror=window.pwned=1>"
    visit(page, "cluster")
    press(page, "Deploy job")
    file = JOB.replace("\n", "\r\n").encode("utf-8-sig")
    page.locator("#job-file").set_input_files(
        {"name": "guests.nomad", "mimeType": "text/plain", "buffer": file}
    )
    page.get_by_label("title", exact=True).fill(title)
    page.get_by_label("admin_password").fill(SECRET)
    press(page, "Show plan")
    press(row(page, "guest-book"), "Create volume")
    page.get_by_role("dialog").get_by_role("combobox").select_option(machine)
    press(page, "Continue")
    expect(page.get_by_label("Approvals")).to_contain_text("/srv/guest-book")
    take_screenshot(page, "views/lab-job-volume")
    press(page, "Approve")
    expect(row(page, "guest-book")).to_contain_text(machine, timeout=SECONDS * 1000)
    press(page, "Deploy")
    expect(page.get_by_label("Approvals")).to_contain_text(f"{title} [redacted]")
    press(page, "Approve")
    wait_until(
        lambda: stand.on_machine(machine, "cat", "/srv/guest-book/first") == f"{title} {SECRET}",
        "the job to write to its volume",
        SECONDS,
        stand.explain,
    )
    press(page, "Open job")
    expect(page.locator("#log")).to_contain_text(f"{title} [redacted]")
    press(page, "Usage")
    # Nomad measures nothing in a container; test_page_jobs.py has the figures.
    expect(row(page, machine)).to_contain_text("of 64\xa0MiB reserved")
    take_screenshot(page, "views/lab-job-usage")
    assert page.evaluate("window.pwned") is None
    assert not any(SECRET in str(run.parameters) for run in stand.prefect.recent_runs())


def test_the_volume_outlasts_the_playbook_and_can_be_removed(stand: Stand) -> None:
    machine = stand.names[-1]

    def is_configured() -> bool:
        return bool(stand.on_machine(machine, "grep", "-rl", "guest-book", "/etc/nomad.d"))

    # A reinstalled machine has no configuration either, and gets it from the same role.
    stand.on_machine(machine, "sh", "-c", "grep -rl guest-book /etc/nomad.d | xargs rm")
    stand.muster("cluster", "create", "--yes", seconds=2 * SECONDS)
    assert is_configured()
    assert "guest-book" in [each.name for each in volumes.read(stand.settings).on(machine)]
    stand.muster("job", "stop", "guests", "--yes", seconds=SECONDS)
    stand.muster("volume", "remove", "guest-book", machine, "--yes", "--force", seconds=SECONDS)
    assert not is_configured()
    assert SECRET in stand.on_machine(machine, "cat", "/srv/guest-book/first")
