"""The owner says "provision lab-1", sees what it would do, approves, and it is done and told."""

import json
import secrets
import sqlite3
from collections.abc import Iterator
from contextlib import closing
from pathlib import Path

import httpx
import pytest
from playwright.sync_api import Page, expect
from sqlalchemy import create_engine, text

from fleet.home.settings import Settings
from fleet.machines.states import MachineState
from standalone.base.redaction import MASK
from tests.e2e.canaries import (
    CommandLines,
    error_bodies,
    files_with,
    found_in,
    text_of_archive,
    text_of_server,
    text_of_sqlite,
)
from tests.e2e.conftest import StartStand
from tests.e2e.owner import PREVIEW_SECONDS, Owner, agent_beside, answers
from tests.support.browser import take_screenshot
from tests.support.muster_up import Stand, wait_until

MACHINE = "lab-1"
SECRETS = {
    name: f"canary-{secrets.token_hex(8)}"
    for name in ("prefect", "database", "site", "next site", "bad")
}
# The first two stand in diffs, the third in an error.
DOMAIN, OTHER_DOMAIN = ({"common_domain": SECRETS[name]} for name in ("site", "next site"))
BAD = {"common_ssh_permit_root_login": SECRETS["bad"]}
RUN_SECONDS = 600.0

pytestmark = [pytest.mark.long, pytest.mark.root, pytest.mark.timeout(1800)]


@pytest.fixture(scope="module")
def database(postgresql_server: str) -> Iterator[str]:
    """The URL of a registry on PostgreSQL, with a password in it."""
    name, password = f"e2e_{secrets.token_hex(4)}", SECRETS["database"]
    admin = create_engine(f"{postgresql_server}/postgres", isolation_level="AUTOCOMMIT")
    with admin.connect() as connection:
        connection.execute(text(f"CREATE DATABASE {name}"))
    yield f"{postgresql_server}/{name}".replace("muster@", f"muster:{password}@")
    with admin.connect() as connection:
        connection.execute(text(f"DROP DATABASE {name} WITH (FORCE)"))
    admin.dispose()


@pytest.fixture(scope="module")
def stand(start_stand: StartStand, database: str) -> Stand:
    """`./muster up --lab 1` with the agent, and with a secret wherever there can be one; commands
    need no language model.
    """
    stand = start_stand(
        1,
        agent=True,
        local_expert=False,
        reconcile_every=2.0,
        database_url=database,
        prefect_auth_string=f"admin:{SECRETS['prefect']}",
    )
    stand.settings.secrets_file.touch(mode=0o600)
    stand.settings.secrets_file.write_text(json.dumps(DOMAIN))
    stand.start()
    stand.wait_until_up()
    assert MachineState.READY is stand.machine(MACHINE).state
    return stand


@pytest.fixture
def owner(stand: Stand, request: pytest.FixtureRequest) -> Iterator[Owner]:
    owner = Owner(stand.settings, request.node.name.replace("_", "-")[:60])
    yield owner
    owner.close()


def playbook_runs(stand: Stand) -> int:
    """How many runs there have been that configure a machine in earnest."""
    url = f"{stand.settings.prefect_url}/api/flow_runs/count"
    body = {"deployments": {"name": {"any_": ["provision-machine"]}}}
    login = ("admin", SECRETS["prefect"])
    answer = httpx.post(url, json=body, auth=login, trust_env=False, timeout=15)
    assert 200 == answer.status_code, answer.text
    return int(answer.text)


def test_provisioning_by_conversation(stand: Stand, owner: Owner):
    """Asked, previewed, approved by a word, run for real, and told with the machine ready."""
    before = playbook_runs(stand)
    said = owner.says("provision lab-1")
    assert "approval" in said["text"]
    assert before == playbook_runs(stand)
    approval = owner.asked(said)
    assert "lab-1" in approval["preview"]
    assert "open" == approval["state"]
    assert owner.says("yes, do it")["ok"]
    told = owner.is_told("lab-1 is ready", RUN_SECONDS)
    assert "change" in told
    assert before + 1 == playbook_runs(stand)
    assert MachineState.READY is stand.machine(MACHINE).state
    assert "done" == owner.approval(approval["id"])["state"]


def test_what_is_denied_is_not_done(stand: Stand, owner: Owner):
    """A no leaves nothing but its record."""
    before = playbook_runs(stand)
    approval = owner.asked(owner.says("provision lab-1"))
    assert "Denied" in owner.says("no")["text"]
    assert "denied" == owner.approval(approval["id"])["state"]
    assert before == playbook_runs(stand)


def test_an_approval_survives_a_killed_agent(stand: Stand, owner: Owner):
    """kill -9 between asking and approving: the same question stands, and runs exactly once."""
    before = playbook_runs(stand)
    approval = owner.asked(owner.says("provision lab-1"))
    assert 1 == stand.kill(stand.find("agent_app.app"))
    wait_until(lambda: answers(stand.settings), "the agent to be back", 300, stand.explain)
    assert "open" == owner.approval(approval["id"])["state"]
    assert owner.says("approve")["ok"]
    owner.is_told("lab-1 is ready", RUN_SECONDS)
    assert before + 1 == playbook_runs(stand)


def test_what_nobody_approves_in_time_is_not_done(stand: Stand):
    """A time-out is a denial, and the conversation hears of it; later it cannot be approved."""
    before = playbook_runs(stand)
    with agent_beside(stand, approval_life=2.0) as owner:
        approval = owner.asked(owner.says("provision lab-1"))
        owner.is_told("nobody approved this in time", 60)
        late = owner.http.post(f"/api/approvals/{approval['id']}/approve", json={})
        assert 409 == late.status_code
        assert "in time" in late.text
        assert "expired" == owner.approval(approval["id"])["state"]
    assert before == playbook_runs(stand)


def test_what_was_changed_after_the_asking_is_not_done(stand: Stand, owner: Owner):
    """The owner approves what was shown: with other arguments it is void, and nothing runs."""
    before = playbook_runs(stand)
    approval = owner.asked(owner.says("provision lab-1"))
    shown = {"digest": "0" * 64}
    refused = owner.http.post(f"/api/approvals/{approval['id']}/approve", json=shown)
    assert "differs from what was shown" in refused.text
    change = 'UPDATE approvals SET arguments = \'{"machine":"lab-2"}\' WHERE id = ?'
    with closing(sqlite3.connect(stand.settings.agent_dir / "agent.db", timeout=30)) as database:
        database.execute(change, (approval["id"],))
        database.commit()
    owner.says("approve")
    owner.is_told("no longer valid", 30)
    assert "void" == owner.approval(approval["id"])["state"]
    assert before == playbook_runs(stand)


def test_looking_needs_no_approval(stand: Stand, owner: Owner):
    """What only reads is answered at once, over the API and over SSH."""
    assert MACHINE in owner.says("which machines are there?")["text"]
    question = "how full is the disk of lab-1?"
    wait_until(lambda: "fullest filesystem" in owner.says(question)["text"], "a reading", 120)
    said = owner.says("run `df -h` on lab-1")
    assert said["ok"], said
    assert "approval" not in said["meta"]
    assert "Filesystem" in said["meta"]["details"]


def test_a_symptom_is_followed_until_it_works_again(stand: Stand, owner: Owner):
    """After each approval the owner says nothing more. The first restart does not help."""
    unit = "[Service]\nExecStart=/bin/sh -c 'sleep 2; cat /run/paper && exec sleep infinity'"
    install = 'echo "$0" > /run/systemd/system/cups.service; systemctl daemon-reload'
    stand.on_machine(MACHINE, "sh", "-c", f"{install}; systemctl start --wait cups || true", unit)

    def complain_and_approve() -> None:
        cause = owner.says("why is cups down on lab-1?")["text"]
        assert cause.startswith("Likeliest cause:"), cause
        assert "cups.service" in cause.splitlines()[0]
        approval = owner.asked(owner.says("fix it"))
        owner.http.post(f"/api/approvals/{approval['id']}/approve", json={}).raise_for_status()

    complain_and_approve()
    assert "cups.service" in owner.is_told("this is still wrong", RUN_SECONDS)
    stand.on_machine(MACHINE, "touch", "/run/paper")
    complain_and_approve()
    assert "cups.service is running on lab-1" in owner.is_told("It works again.", RUN_SECONDS)
    assert "active" == stand.on_machine(MACHINE, "systemctl", "is-active", "cups").strip()


def test_the_check_of_a_playbook_is_shown(owner: Owner):
    """A check-mode run starts at once, changes nothing, and its outcome is told."""
    assert owner.says("run the playbook on lab-1 in check mode")["ok"]
    owner.is_told("nothing was changed", RUN_SECONDS)


def test_without_a_model_it_says_so(owner: Owner):
    """What is no command is answered with what still works."""
    owner.http.timeout = RUN_SECONDS  # the first free sentence waits for the classifier's training
    said = owner.says("Tell me a story about a lighthouse, and why it matters to sailors.")
    assert "help" in said["text"].lower() or "model" in said["text"].lower()


def test_on_the_page(stand: Stand, page: Page):
    """Signed in with a key: asked, previewed, approved with the mouse, and watched until ready."""
    page.goto(f"{stand.settings.agent_url}/#on-the-page")
    page.get_by_text("Sign in with a key").click()
    page.get_by_label("Your key").fill(stand.settings.chat_key_file.read_text().strip())
    page.get_by_role("button", name="Sign in").click()
    box = page.get_by_label("Message", exact=True)
    expect(box).to_be_visible(timeout=120_000)
    box.fill("provision lab-1")
    box.press("Enter")
    approve = page.get_by_role("button", name="Approve")
    expect(approve).to_be_enabled(timeout=PREVIEW_SECONDS * 1000)
    expect(page.get_by_label("Approvals")).to_contain_text("lab-1")
    approve.click()
    expect(page.get_by_label("Messages")).to_contain_text(
        "lab-1 is ready", timeout=RUN_SECONDS * 1000
    )
    take_screenshot(page, "agent-done")
    assert MachineState.READY is stand.machine(MACHINE).state


def test_secrets_are_nowhere(stand: Stand, owner: Owner):
    """A run that uses secrets and fails because of one: no log, row, file or error shows any."""
    settings = stand.settings
    known = SECRETS | {
        "the operator's key": settings.operator_key_file.read_text().strip(),
        "the owner's key": settings.chat_key_file.read_text().strip(),
        "the SSH key": settings.ssh_key_file.read_text().splitlines()[2],
        "a machine's token": stand.muster_json("machine", "add", "node-9")["token"],
    }
    owner.http.put("/api/debug", json={"enabled": True})
    settings.secrets_file.write_text(json.dumps(OTHER_DOMAIN | {"old": SECRETS["site"]}))
    with CommandLines() as processes:
        approval = owner.asked(owner.says("provision lab-1"))
        assert "after: /etc/hosts" in approval["preview"]
        settings.secrets_file.write_text(json.dumps(OTHER_DOMAIN | BAD | {"old": SECRETS["site"]}))
        owner.says("approve")
        owner.is_told("failed", RUN_SECONDS)
        wait_until(settings.todo_file.exists, "the failure in TODO.md", 60, stand.explain)
        said = [owner.says("why did it fail?")]
        said.append(owner.calls("ssh", machine=MACHINE, command=["cat", "/etc/hosts"]))
    assert SECRETS["site"] in stand.on_machine(MACHINE, "cat", "/etc/hosts")
    assert [] == [answer for answer in said if MASK not in json.dumps(answer)]
    owner.http.post("/api/state/save", json={"name": "canaries"})
    archive = owner.http.get("/api/state/canaries/export").content
    owner.http.put("/api/debug", json={"enabled": False})
    sinks = {
        "a command line": "\n".join(processes.seen),
        "the snapshot": text_of_archive(archive),
        "the agent's database": text_of_sqlite(settings.agent_dir / "agent.db"),
        "Prefect's database": text_of_sqlite(prefect_database(settings)),
        "the registry": text_of_server(settings.registry_url),
        "an error": "\n".join(error_bodies(settings, known)),
        "an answer": json.dumps(said),
    }
    assert all(sinks.values())
    assert [] == [
        f"{name} in {sink}" for sink, said in sinks.items() for name in found_in(said, known)
    ]
    own = {settings.secrets_file, settings.home / "keys", settings.home / "lab"}
    assert [] == files_with(set(settings.home.iterdir()) - own, known)


def test_ctrl_c_stops_the_agent_too(stand: Stand):
    """`up` ends with exit code 0 and leaves nothing."""
    assert 0 == stand.stop()
    assert [] == stand.marked()


def prefect_database(settings: Settings) -> Path:
    (path,) = settings.home.rglob("prefect.db")
    return path
