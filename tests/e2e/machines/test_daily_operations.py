"""Daily operations by chat, MCP and command line, on three laboratory machines."""

from contextlib import closing
from datetime import UTC, datetime, timedelta

import pytest

from fleet.home import todo
from fleet.machines.registry import events
from lab import machine as laboratory
from tests.e2e.owner import Owner
from tests.support.muster_up import wait_until

pytestmark = [pytest.mark.long, pytest.mark.root, pytest.mark.timeout(2400)]
SECONDS = 600


@pytest.fixture(scope="module")
def stand(start_stand):
    stand = start_stand(
        3, agent=True, local_expert=False, embedder="off", notify_delay=1, time_zone="UTC"
    )
    stand.start()
    stand.wait_until_up()
    return stand


@pytest.fixture
def owner(stand, request):
    with closing(Owner(stand.settings, request.node.name.replace("_", "-")[:60])) as owner:
        yield owner
        for message in owner.http.get(f"/api/conversations/{owner.conversation}/messages").json():
            print(f"{message['role']}: {message['text']}")  # noqa: T201


def open_entries(stand, flow):
    entries = todo.read(stand.settings.todo_file)
    return [each.machine for each in entries if each.open and each.flow.startswith(flow)]


def attempts(stand, name):
    with stand.registry.read() as session:
        timeline = events.timeline(session, stand.machine(name).id)
    return sum(event.kind == "operation-started" for event in timeline)


def do(owner, sentence, outcome):
    approval = owner.asked(owner.says(sentence))
    owner.says("approve")
    owner.is_told(outcome, SECONDS)
    return approval["preview"]


def test_install_on_all_with_one_of_three_off(stand, owner):
    wait_until(lambda: stand.machine("lab-3").health.status == "online", "a health check", SECONDS)
    laboratory.crash(stand.settings, "lab-3")
    wait_until(lambda: stand.machine("lab-3").health.status == "offline", "the outage", SECONDS)
    for question in ("how is lab-3", "is everything ok", "list machines"):
        assert "lab-3 is offline" in owner.says(question)["text"]
    assert "It is online" in owner.says("how is lab-1")["text"]

    assert "lab-3: offline" in do(owner, "install htop on all machines", "on 2 of the 3 machines")
    assert 1 == len(owner.http.get("/api/approvals?state=all").json())
    wait_until(lambda: open_entries(stand, "install-packages"), "the TODO entry", SECONDS)
    assert ["lab-3"] == open_entries(stand, "install-packages")

    laboratory.boot(stand.settings, "lab-3")
    do(owner, "try again", "on all 3 machines")
    assert [1, 1, 2] == [attempts(stand, name) for name in stand.names]
    assert 1 == sum(run.deployment == "install-packages" for run in stand.prefect.recent_runs())
    assert {"/usr/bin/htop"} == {stand.on_machine(name, "which", "htop") for name in stand.names}
    wait_until(lambda: not open_entries(stand, "install-packages"), "the entry's tick", SECONDS)


def test_packages_and_commands(stand, owner):
    [result] = stand.muster_json("package", "install", "hello", "--on", "lab-1", "--yes")
    assert "installed" == result["outcome"]
    assert "is installed on lab-1" in owner.says("is hello installed on lab-1")["text"]
    assert "would be removed: hello" in do(owner, "remove hello from lab-1", "hello is removed")
    do(owner, "remove hello from lab-1", "Nothing to remove")
    assert "openssh-server" in owner.says("remove openssh-client from lab-1")["text"]
    do(owner, "run `mkdir -v /srv/new` on lab-1", "created directory")
    assert "    new" in stand.muster("exec", "--on", "lab-1", "--yes", "--", "ls", "/srv")
    assert "lab-2 answers" in str(owner.calls("ssh", machine="all", command=["uname", "-r"]))


def test_a_waiting_approval_is_reported(stand, owner):
    owner.asked(owner.says("restart lab-1"))
    wait_until(lambda: open_entries(stand, "health+approval"), "the TODO entry", SECONDS)
    owner.says("deny")
    wait_until(lambda: not open_entries(stand, "health+approval"), "the entry's tick", SECONDS)


def test_power_off_and_wake(owner):
    do(owner, "turn lab-2 off", "lab-2 is off")
    do(owner, "wecke lab-2 auf", "lab-2 ist wach")
    assert "lab-2 is on." == owner.says("is lab-2 on")["text"]


def test_schedules_run_when_they_are_due(stand):
    due = datetime.now(UTC) + timedelta(minutes=3)
    for name, when in {"once": "in 30 seconds", "daily": f"daily at {due:%H:%M}"}.items():
        stand.muster("exec", "--on", "lab-1", "--when", when, "-y", "--", "touch", f"/mnt/{name}")
    wait_until(
        lambda: stand.on_machine("lab-1", "ls", "/mnt").split() == ["daily", "once"],
        "both runs",
        SECONDS,
    )
    assert datetime.now(UTC) >= due.replace(second=0) - timedelta(seconds=15)
    assert 1 == len(stand.muster_json("schedule", "list"))
