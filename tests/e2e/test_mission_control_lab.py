"""The buttons of Mission Control and Prefect change real machines. The tests run in order."""

from collections.abc import Iterator
from contextlib import closing
from pathlib import Path
from typing import Any

import httpx
import pytest
from playwright.sync_api import Page, expect

from clients.prefect.access import PrefectAuth, sign_in_link
from fleet.home import todo
from fleet.machines.records import Provisioning
from fleet.machines.states import MachineState, ProvisioningState
from lab import machine as laboratory
from netboot.first_boot.installer import TOKEN_PATH, UNIT_NAME
from tests.e2e.conftest import StartStand
from tests.e2e.owner import Owner
from tests.support.browser import chromium, take_screenshot
from tests.support.health import URL_SECRET, Receiver, receiving
from tests.support.mission_control import needs_you, press, row, sign_in, visit
from tests.support.muster_up import PLAYBOOKS, Stand
from tests.support.waiting import wait_for

WAIT_MS = 400_000

pytestmark = [pytest.mark.long, pytest.mark.root, pytest.mark.timeout(1800)]


@pytest.fixture(scope="module")
def receiver() -> Iterator[Receiver]:
    with receiving() as made:
        yield made


@pytest.fixture(scope="module")
def stand(start_stand: StartStand, receiver: Receiver) -> Stand:
    """Two machines whose first setup has failed, for a cause that is gone now."""
    agent = {"agent": True, "local_expert": False, "embedder": "off"}
    notify = {"notify_urls": receiver.url, "notify_delay": 5, "notify_recovery_delay": 5}
    playbook = PLAYBOOKS / "fragile.yaml"
    stand = start_stand(2, playbook=playbook, reconcile_every=2.0, **agent, **notify)
    cause = stand.settings.home / "cause"
    cause.touch()
    stand.start()
    stand.wait_until_up()
    cause.unlink()
    return stand


@pytest.fixture
def pages(stand: Stand) -> Iterator[list[Page]]:
    expect.set_options(timeout=WAIT_MS)
    with chromium() as browser:
        opened = [browser.new_page(viewport={"width": 1440, "height": 900}) for _ in range(2)]
        for page in opened:
            page.set_default_timeout(WAIT_MS)
            sign_in(page, stand.settings)
        yield opened


def test_retry_a_failed_run(stand: Stand, pages: list[Page]) -> None:
    """The same failure on both machines is one item, until the first of them is repaired."""
    page, other = pages
    press(needs_you(other, "failed · lab-").first, "Details")
    expect(other.locator("#log")).to_contain_text("the cause is still there")
    take_screenshot(other, "views/lab-failed")
    failed = needs_you(page, "failed · lab-").first
    name = next(each for each in stand.names if f"· {each}" in failed.inner_text())
    press(failed, "Retry")
    press(page, "Approve")
    expect(page.get_by_label("Approvals")).to_have_count(0)
    expect(needs_you(page, f"failed · {name}")).to_have_count(0)
    expect(other.get_by_role("heading", level=1)).to_contain_text("Completed")
    expect(needs_you(page, "failed · lab-")).to_have_count(1)


def test_retry_in_prefect_finishes_the_other_run(stand: Stand, pages: list[Page]) -> None:
    """Its machine becomes ready, and its entry is ticked."""
    page, other = pages
    [provisioning] = [
        each for each in stand.provisionings() if each.state is ProvisioningState.FAILED
    ]
    run_id = str(provisioning.flow_run_id)
    assert [(True, 1)] == entries(stand, provisioning)
    assert stand.settings.flow_run_url(run_id) in stand.settings.todo_file.read_text()

    page.goto(sign_in_link(stand.settings, run_id))
    completed = page.get_by_text("Completed", exact=True)
    expect(page.get_by_text("Failed", exact=True).first).to_be_visible()
    expect(completed).to_have_count(0)
    page.get_by_role("button", name="Open menu").click()
    page.get_by_role("menuitem", name="Retry").click()
    page.get_by_role("alertdialog").get_by_role("button", name="Retry").click()
    expect(completed.first).to_be_visible()
    take_screenshot(page, "retry-in-prefect")

    wait_for("the entry to be ticked", lambda: [(False, 1)] == entries(stand, provisioning))
    assert f"by run {run_id}" in stand.settings.todo_file.read_text()
    assert {MachineState.READY} == {each.state for each in stand.machines()}
    provisioning = stand.provisioning(provisioning.id)
    assert (ProvisioningState.SUCCEEDED, run_id, 2) == (
        provisioning.state,
        provisioning.flow_run_id,
        provisioning.attempts,
    )
    # Prefect writes the states of task runs a while after it was told of them.
    again = ["Cached", "Completed"]
    ends = {"pin host keys": again, "refresh inventory": again, "verify": ["Completed"]}
    wait_for(f"{ends}", lambda: ends == {step: ends_of(stand, run_id, step) for step in ends})
    assert 2 == stand.prefect.runs([run_id])[run_id].run_count
    expect(row(other, "Online")).to_have_count(2)
    expect(needs_you(other, "failed")).to_have_count(0)


def entries(stand: Stand, provisioning: Provisioning) -> list[tuple[bool, int]]:
    """Of each TODO.md entry about the provisioning's run, whether it is open, and its attempt."""
    listed = todo.read(stand.settings.todo_file)
    return [
        (each.open, each.attempt) for each in listed if each.flow_run_id == provisioning.flow_run_id
    ]


def ends_of(stand: Stand, run_id: str, step: str) -> list[str]:
    """How each of a step's task runs ended; `Cached` did nothing, for it had been done before."""
    body: dict[str, Any] = {"flow_runs": {"id": {"any_": [run_id]}}}
    url = f"{stand.settings.prefect_url}/api/task_runs/filter"
    auth = PrefectAuth(stand.settings)
    found = httpx.post(url, json=body, auth=auth, trust_env=False, timeout=15.0).json()
    return sorted(t["state_name"] for t in found if t["name"].startswith(f"{step}-"))


def test_a_ready_machine_calls_no_more(stand: Stand) -> None:
    """The first-boot unit disabled itself and removed its token when it was told `ready`."""

    def states() -> set[str]:
        return {stand.on_machine(x, "systemctl", "is-enabled", UNIT_NAME) for x in stand.names}

    wait_for("the first-boot units to disable themselves", lambda: {"disabled"} == states())
    for name in stand.names:
        assert "" == stand.on_machine(name, "find", "/etc/muster", "-name", Path(TOKEN_PATH).name)
    assert 2 == len(stand.provisionings())


def test_a_killed_machine_is_offline_everywhere_and_notified_once(
    stand: Stand, pages: list[Page], receiver: Receiver
) -> None:
    (page, other), settings = pages, stand.settings
    wait_for("readings", lambda: stand.machine("lab-2").health.readings.uptime_seconds)
    assert "Nothing needs you" in stand.muster("status")
    receiver.messages.clear()

    def messages() -> list[list[str]]:
        """The lines of each. The end of the earlier failures may be told late."""
        sent = [each.splitlines() for each in receiver.messages]
        return [x for x in sent if "offline" in x[0] or not x[0].startswith("Resolved")]

    laboratory.crash(settings, "lab-2")
    expect(row(other, "lab-2")).to_contain_text("Offline")
    wait_for("the notification", messages, 300)
    assert "offline" in stand.muster("machine", "list")
    key = {"Authorization": f"Bearer {settings.operator_key_file.read_text().strip()}"}
    url = f"{settings.own_api_url}/api/v1/machines/lab-2"
    shown = httpx.get(url, headers=key, trust_env=False, timeout=60).json()
    assert ("ready", "offline") == (shown["state"], shown["health"]["status"])
    with closing(Owner(settings, "health")) as owner:
        for question in ("how is lab-2", "is everything ok"):
            assert "offline" in owner.says(question)["text"]

    press(needs_you(page, "lab-2: offline"), "Wake")
    for each in pages:
        expect(row(each, "lab-2")).to_contain_text("Online")
    wait_for("the recovery", lambda: messages()[1:], 300)
    assert [] == stand.muster_json("todo", "list")
    assert ["lab-2: offline", "Resolved: lab-2: offline"] == [each[0] for each in messages()]
    assert [2, 1] == [len(each) for each in messages()], "only a remedy follows"


def test_install_on_two_machines_with_one_approval(stand: Stand, pages: list[Page]) -> None:
    page, other = pages
    visit(page, "machines")
    page.get_by_label("Select all").check()
    press(page, "Install package")
    page.get_by_label("Debian packages").fill("hello")
    press(page, "Continue")
    expect(page.get_by_role("button", name="Approve")).to_be_enabled()
    take_screenshot(page, "views/lab-approval")
    press(page, "Approve")
    visit(other, "activity")
    row(other, "Install package").get_by_role("link").click()
    expect(row(other, "Installed")).to_have_count(2)
    take_screenshot(other, "views/lab-installed")
    assert ["Hello, world!"] * 2 == [stand.on_machine(name, "hello") for name in stand.names]
    expect(page.get_by_label("Messages")).not_to_contain_text("flow-run")


def test_ctrl_c_leaves_no_process_and_no_secret_in_the_logs(stand: Stand) -> None:
    """`up` exits with 0, also after a machine had failed."""
    assert 0 == stand.stop()
    assert [] == stand.marked()
    logs = stand.settings.logs_dir.glob("*.log")
    assert [] == [log for log in logs if URL_SECRET in log.read_text()]
