"""The README's example, step by step, under one `./muster up --lab 1` with the real roles."""

from contextlib import closing

import httpx
import pytest
from playwright.sync_api import expect

from fleet.home import todo
from tests.e2e.owner import Owner
from tests.support.browser import browser_page
from tests.support.mission_control import needs_you, press, row, sign_in, visit
from tests.support.muster_up import wait_until
from tests.support.remains import interfaces, leftovers

pytestmark = [pytest.mark.root, pytest.mark.timeout(1500)]
SECONDS = 180
BROKEN_HOOK = "/etc/apt/apt.conf.d/99broken"
OWN_OPERATION = """\
# muster:
#   help: Set the message of the day.
#   parameters:
#     message: {help: The message.}
- hosts: machines
  become: true
  gather_facts: false
  tasks:
    - name: Write the message
      ansible.builtin.copy: {content: "{{ message }}", dest: /etc/motd, mode: "0644"}
"""


@pytest.fixture(scope="module")
def host_interfaces():
    return interfaces()


@pytest.fixture(scope="module")
def muster(start_stand, host_interfaces, tmp_path_factory):
    """Without models, so that nothing is downloaded for them."""
    site = tmp_path_factory.mktemp("site")
    started = start_stand(1, agent=True, local_expert=False, embedder="off", site=site)
    started.start()
    started.wait_until_up()
    return started


@pytest.fixture
def owner(muster):
    with closing(Owner(muster.settings, "main")) as made:
        yield made


def open_entries(muster):
    return [entry for entry in todo.read(muster.settings.todo_file) if entry.open]


def test_the_machine_calls_home_and_becomes_ready(muster):
    machines = muster.muster_json("machine", "list")
    assert [("lab-1", "ready")] == [(m["name"], m["state"]) for m in machines], muster.explain()
    assert ["succeeded"] == [each.state for each in muster.provisionings()]
    assert '"common"' in muster.on_machine("lab-1", "cat", "/etc/ansible/facts.d/muster.fact")
    assert [] == open_entries(muster)


def test_only_the_printed_link_leads_into_prefect(muster):
    link = next(word for word in muster.output().decode().split() if "#ticket=" in word)
    with browser_page() as page:
        page.set_default_timeout(SECONDS * 1000)
        page.goto(muster.settings.prefect_url)
        page.get_by_role("heading", name="Sign in to Prefect").wait_for()
        page.goto(link)
        page.get_by_role("link", name="Deployments", exact=True).click()
        page.get_by_text("backup-home").first.wait_for()


def test_htop_is_installed_from_the_chat_only_after_the_approval(muster, owner):
    approval = owner.asked(owner.says("install htop on lab-1"))
    assert "htop" in approval["preview"]
    assert "" == muster.on_machine("lab-1", "which", "htop")
    owner.says("approve")
    owner.is_told("htop is now installed on lab-1", SECONDS)
    assert muster.on_machine("lab-1", "htop", "--version").startswith("htop ")


def test_a_failed_run_is_listed_in_todo_md(muster, owner):
    muster.on_machine("lab-1", "sh", "-c", f"echo 'DPkg::Pre-Invoke {{false;}};' > {BROKEN_HOOK}")
    owner.asked(owner.says("remove htop from lab-1"))
    owner.says("approve")
    wait_until(lambda: open_entries(muster), "the entry in TODO.md", SECONDS, muster.explain)
    [entry] = open_entries(muster)
    assert "lab-1" == entry.machine
    assert "DPkg::Pre-Invoke" in muster.settings.todo_file.read_text()


def test_retry_on_the_page_completes_the_run_and_resolves_its_entry(muster):
    [entry] = open_entries(muster)
    muster.on_machine("lab-1", "rm", BROKEN_HOOK)
    link = next(word for word in muster.output().decode().split() if "#sign-in=" in word)
    with browser_page() as page:
        page.set_default_timeout(SECONDS * 1000)
        page.goto(link)
        expect(needs_you(page, "lab-1")).to_contain_text(
            "Remove package failed · htop · lab-1", timeout=SECONDS * 1000
        )
        press(needs_you(page, "lab-1"), "Retry")
        press(page, "Approve")
        expect(needs_you(page, "lab-1")).to_have_count(0, timeout=SECONDS * 1000)
        visit(page, "machines")
        expect(row(page, "lab-1")).to_contain_text("Online", timeout=SECONDS * 1000)
        assert [] == page.page_errors()
    wait_until(lambda: not open_entries(muster), "the entry to be resolved", SECONDS)
    assert 2 == muster.prefect.run(entry.flow_run_id).run_count
    assert "" == muster.on_machine("lab-1", "which", "htop")


def test_the_page_leads_into_prefect_where_the_owner_retries_a_run(muster, owner):
    muster.on_machine("lab-1", "sh", "-c", f"echo 'DPkg::Pre-Invoke {{false;}};' > {BROKEN_HOOK}")
    owner.asked(owner.says("install htop on lab-1"))
    owner.says("approve")
    wait_until(lambda: open_entries(muster), "the entry in TODO.md", SECONDS, muster.explain)
    [entry] = open_entries(muster)
    muster.on_machine("lab-1", "rm", BROKEN_HOOK)
    with browser_page() as page:
        page.set_default_timeout(SECONDS * 1000)
        sign_in(page, muster.settings)
        page.goto(muster.settings.flow_run_url(entry.flow_run_id))
        with page.expect_popup() as opened:
            page.get_by_role("link", name="Open in Prefect").click()
        prefect = opened.value
        prefect.set_default_timeout(SECONDS * 1000)
        prefect.get_by_role("button", name="Open menu").click()
        prefect.get_by_role("menuitem", name="Retry").click()
        prefect.get_by_role("alertdialog").get_by_role("button", name="Retry").click()
        wait_until(lambda: not open_entries(muster), "the entry to be resolved", SECONDS)
    assert muster.on_machine("lab-1", "htop", "--version").startswith("htop ")


def test_an_operation_added_by_a_file_runs_through_every_entrance(muster, owner):
    def has_tool():
        return "set_motd" in {tool["name"] for tool in owner.http.get("/api/tools").json()}

    def motd():
        return muster.on_machine("lab-1", "cat", "/etc/motd").strip()

    def wait_for_motd(text):
        wait_until(lambda: motd() == text, f"the message {text!r}", SECONDS, muster.explain)

    (folder := muster.settings.site / "operations").mkdir()
    (folder / "set-motd.yaml").write_text(OWN_OPERATION)

    muster.muster("set-motd", "By command", "--on", "lab-1", "--yes", seconds=SECONDS)
    assert "By command" == motd()

    wait_until(has_tool, "the agent to find the file", SECONDS)
    owner.asked(owner.says("run set motd 'By chat' on all machines"))
    owner.says("approve")
    wait_for_motd("By chat")

    asked = owner.calls("set_motd", machine="lab-1", message="By MCP")["structured_content"]
    approval = owner.asked({"meta": asked})
    owner.http.post(f"/api/approvals/{approval['id']}/approve", json={}).raise_for_status()
    wait_for_motd("By MCP")

    with browser_page() as page:
        page.set_default_timeout(SECONDS * 1000)
        sign_in(page, muster.settings)
        visit(page, "machines/lab-1")
        press(page, "More…")
        press(page, "Set the message of the day")
        page.get_by_label("The message", exact=True).fill("By page")
        press(page, "Continue")
        press(page, "Approve")
        wait_for_motd("By page")
        assert [] == page.page_errors()
    assert [] == open_entries(muster)


def test_a_viewer_changes_nothing(muster, owner):
    key = muster.muster_json("key", "create", "guest", "--role", "viewer")["key"]
    waiting = owner.asked(owner.says("restart lab-1"))
    with httpx.Client(
        base_url=muster.settings.agent_url,
        headers={"Authorization": f"Bearer {key}"},
        timeout=SECONDS,
        trust_env=False,
    ) as viewer:
        assert 200 == viewer.get("/api/status").status_code
        assert 403 == viewer.get("/api/prefect").status_code
        assert 403 == viewer.post(f"/api/approvals/{waiting['id']}/approve", json={}).status_code
    assert waiting["state"] == owner.approval(waiting["id"])["state"]


def test_ctrl_c_leaves_nothing(muster, host_interfaces):
    assert [] != leftovers(muster.settings)
    assert 0 == muster.stop()
    assert [] == leftovers(muster.settings)
    assert host_interfaces == interfaces()
