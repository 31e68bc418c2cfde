"""Operations on three real machines without a cluster, through Prefect and SSH."""

import subprocess
import sys
from datetime import UTC, datetime, timedelta
from pathlib import Path

import pytest

from cli.flow_run import Progress
from clients.prefect.models import LogLine
from clients.ssh.client import CommandInterrupted
from clients.ssh.shell import Shell
from fleet import todo
from fleet.health.readings import Readings
from fleet.health.rules import Check
from fleet.operations.power import magic_packet
from fleet.registry.health import record_checks
from fleet.settings import CHECKOUT
from lab import machine as laboratory
from monitor.power_manager import PowerManager
from tasks.machines import systemd, wake
from tests.support.flows import CANARY, Stage
from tests.support.laboratory import inside
from tests.support.operations import NAMES, ONE, THREE, TWO, Operations, fleet
from tests.support.waiting import wait_for

pytestmark = [pytest.mark.root, pytest.mark.timeout(900)]

__all__ = ["fleet"]


@pytest.fixture(autouse=True)
def _all_on(fleet: Operations) -> None:
    for name in NAMES:
        laboratory.boot(fleet.settings, name)


def test_install_with_one_of_three_off(fleet: Operations, stage: Stage) -> None:
    """Two successes and one TODO entry; after a wake, Retry finishes the third alone."""
    assert ["off"] == fleet.run("power-off-machines", THREE).outcomes
    wait_for("its end", lambda: laboratory.get_machine(fleet.settings, THREE).state == "stopped")

    first = fleet.run("install-packages", *NAMES, packages=["htop"])
    assert ("FAILED", ["installed", "installed", "failed"]) == (first.state, first.outcomes)
    stage.wait_for_worker(fleet.prefect.run(first.id))
    assert [THREE] == fleet.open_entries(first.id)
    assert [("htop",), ("htop",), ()] == [fleet.machine(name).packages for name in NAMES]

    assert ["already-on", "woken"] == fleet.run("wake-machines", TWO, THREE).outcomes
    assert fleet.machine(TWO).health.wake is None
    health = fleet.machine(THREE).health
    assert (True, None) == (health.wake.succeeded, health.downtime)

    second = fleet.retry(first.id)
    assert ("COMPLETED", ["installed"] * 3) == (second.state, second.outcomes)
    started = [fleet.events(name, first.id, "operation-started") for name in NAMES]
    assert [1, 1, 2] == [len(each) for each in started]
    assert "install-packages htop, asked by the test" == started[0][0].message
    assert inside(fleet.settings, THREE, "htop", "--version").startswith("htop")
    assert [] == fleet.open_entries(first.id)


def test_a_command_has_a_result_for_each_machine(fleet: Operations) -> None:
    """Arguments are not interpreted, secrets are redacted, and a reused name is refused."""
    script = 'echo "$@"; [ "$(uname -n)" = pc-1 ] || exit 255'
    ended = fleet.run(
        "run-command",
        *NAMES,
        command=["sh", "-c", script, "sh", "$(id); *", CANARY],
        machine_ids=[fleet.machine(name).id for name in (ONE, TWO)],
    )
    assert [0, 255, None] == [result.exit_code for result in ended.results]
    assert ended.results[0].stdout.startswith("$(id); * ")
    assert "replaced since the request" in ended.results[2].detail
    assert [TWO, THREE] == fleet.open_entries(ended.id)
    assert CANARY not in f"{ended}{fleet.settings.todo_file.read_text()}"


def test_a_rolling_reboot_stops_at_the_first_failure(fleet: Operations) -> None:
    def boot_id(name: str) -> str:
        return inside(fleet.settings, name, "cat", "/proc/sys/kernel/random/boot_id")

    first, third = boot_id(ONE), boot_id(THREE)
    laboratory.crash(fleet.settings, TWO)
    ended = fleet.run("reboot-machines", *NAMES)
    assert ["rebooted", "failed", "not-reached"] == ended.outcomes
    assert first != boot_id(ONE)
    assert third == boot_id(THREE)
    assert [TWO] == fleet.open_entries(ended.id)


def test_an_owners_operation_reboots(fleet: Operations, stage: Stage, tmp_path: Path) -> None:
    """Without the worker, whose site folder is the checkout."""
    (tmp_path / "operations").mkdir()
    (tmp_path / "operations/cycle.yaml").write_text(
        "# muster:\n#   help: Reboot.\n#   disturbs: {reboots: true}\n"
        "- {hosts: all, gather_facts: false, tasks: [ansible.builtin.reboot: {}]}\n"
    )
    before = systemd.boot_id(Shell(fleet.settings, fleet.machine(ONE)))
    script = f"from flows.operations import cycle; print(cycle([{ONE!r}]))"
    environment = stage.environment | {"MUSTER_SITE": str(tmp_path)}
    command = [sys.executable, "-c", script]
    said = subprocess.check_output(command, env=environment, cwd=CHECKOUT, text=True, timeout=300)
    assert ONE in said
    assert before != systemd.boot_id(Shell(fleet.settings, fleet.machine(ONE)))


@pytest.mark.long
def test_a_missed_run_is_skipped_until_it_is_retried(fleet: Operations, stage: Stage) -> None:
    def process() -> str:
        return inside(fleet.settings, ONE, "systemctl", "show", "--property=MainPID", "ssh")

    before, due = process(), datetime.now(UTC) - timedelta(hours=5)
    deployment = stage.api("GET", "/deployments/name/restart-service/restart-service")
    order = {
        "parameters": {"machines": [ONE], "service": "ssh"},
        "state": {"type": "SCHEDULED", "state_details": {"scheduled_time": due.isoformat()}},
    }
    run = stage.api("POST", f"/deployments/{deployment['id']}/create_flow_run", order)["id"]
    assert ["missed"] == fleet.end_of(run).outcomes
    assert "it was due at" in stage.wait_for_entry(fleet.prefect.run(run)).title
    assert before == process()
    stage.wait_for_worker(fleet.prefect.run(run))
    assert ["restarted"] == fleet.retry(run).outcomes
    assert before != process()


def test_a_neighbour_relays_the_magic_packet(fleet: Operations) -> None:
    neighbour, sleeper = Shell(fleet.settings, fleet.machine(ONE)), fleet.machine(TWO)
    laboratory.stop(fleet.settings, TWO)
    assert wake.relay(neighbour, sleeper.address, [magic_packet(sleeper.mac)])
    wait_for("it to boot", lambda: systemd.is_on(Shell(fleet.settings, sleeper)))


def test_commands_share_a_connection_and_notice_its_loss(fleet: Operations) -> None:
    flow = Shell(fleet.settings, fleet.machine(ONE), persist=True)
    preview = Shell(fleet.settings, fleet.machine(ONE), is_preview=True)
    port = ["printenv", "SSH_CLIENT"]
    first = flow.output(port)
    assert first == flow.output(port) == preview.output(port)
    assert [255, 255] == [flow.run(["sh", "-c", end]).exit_code for end in ("exit 255", "kill $$")]

    with pytest.raises(CommandInterrupted, match="was stopped"):
        flow.run(["sleep", "4711"], seconds=1)
    find = ["sh", "-c", "grep -las 'sleep.471[1]' /proc/[0-9]*/cmdline"]
    wait_for("its end on the machine", lambda: not flow.run(find).stdout)

    with pytest.raises(CommandInterrupted, match="was lost"):
        flow.run(["sh", "-c", "kill -9 $PPID; sleep 60"])
    assert preview.output(port) != preview.output(port)
    assert first != flow.output(port) == flow.output(port)


def test_a_large_run_has_no_tasks_and_names_the_failed_step(
    fleet: Operations, stage: Stage
) -> None:
    gone = [f"gone-{number}" for number in range(8)]
    ended = fleet.run("stop-service", ONE, *gone, service="absent")
    assert ["gone"] * 8 + ["failed"] == ended.outcomes
    entries = todo.read(fleet.settings.todo_file)
    (entry,) = [each for each in entries if (each.flow_run_id, each.machine) == (ended.id, ONE)]
    assert "(look)" in entry.title
    wanted = {"flow_runs": {"id": {"any_": [ended.id]}}}
    assert 0 == stage.api("POST", "/task_runs/count", wanted)

    def results() -> list[LogLine]:
        return [each for each in fleet.prefect.logs(ended.id) if each.name.endswith(".results")]

    assert [None] == list(map(Progress(), wait_for("the result in the log", results)))


def test_a_terminal_counts_as_a_login(fleet: Operations) -> None:
    shell = Shell(fleet.settings, fleet.machine(ONE))
    assert not systemd.has_logins(shell)
    terminal = "import os, signal; os.openpty(); signal.pause()"
    shell.output(["systemd-run", "--unit=terminal", "python3", "-c", terminal])
    wait_for("the terminal", lambda: systemd.has_logins(shell))
    shell.output(["systemctl", "stop", "terminal"])


@pytest.mark.long
def test_the_flow_guards_a_run_that_had_no_preview(fleet: Operations) -> None:
    pattern = fleet.run("install-packages", ONE, packages=["tre.+"])
    assert "There is no package tre.+" in pattern.message
    refused = fleet.run("remove-packages", ONE, packages=["libwrap0"], force=True)
    assert "removes openssh-server on pc-1" in refused.message
    assert systemd.is_on(Shell(fleet.settings, fleet.machine(ONE)))


def test_a_missed_power_off_yields_to_the_wake_after_it(fleet: Operations, stage: Stage) -> None:
    def run_due(flow: str, minutes_ago: int) -> list[str]:
        due = datetime.now(UTC) - timedelta(minutes=minutes_ago)
        order = {
            "parameters": {"machines": [TWO]},
            "state": {"type": "SCHEDULED", "state_details": {"scheduled_time": due.isoformat()}},
        }
        deployment = stage.api("GET", f"/deployments/name/{flow}/{flow}")["id"]
        made = stage.api("POST", f"/deployments/{deployment}/create_flow_run", order)
        return fleet.end_of(made["id"]).outcomes

    assert ["already-on"] == run_due("wake-machines", 0)
    assert ["superseded"] == run_due("power-off-machines", 1)
    assert systemd.is_on(Shell(fleet.settings, fleet.machine(TWO)))


# Like Debian's kernel: version 2 of a metapackage depends on a package with a new name.
_FAKE_KERNEL = """
mkdir -p /srv/repo /tmp/deb/DEBIAN && cd /srv/repo
build() {
    printf 'Package: %s\\nVersion: %s\\nDepends: %s\\nArchitecture: all\\n' "$@" >/tmp/control
    cp /tmp/control /tmp/deb/DEBIAN/ && dpkg-deb --build /tmp/deb "$1_$2.deb"
    cat /tmp/control >>Packages
    printf 'Filename: ./%s\\nSize: %s\\nSHA256: %.64s\\n\\n' "$1_$2.deb" \
        "$(stat -c %s "$1_$2.deb")" "$(sha256sum "$1_$2.deb")" >>Packages
}
build fake-kernel 1 dpkg; build fake-kernel 2 linux-image-0-fake; build linux-image-0-fake 1 dpkg
dpkg --install fake-kernel_1.deb
echo 'deb [trusted=yes] file:/srv/repo ./' >/etc/apt/sources.list.d/fake.list
"""


@pytest.mark.long
def test_an_update_installs_a_new_kernel_and_reboots(fleet: Operations) -> None:
    inside(fleet.settings, ONE, "sh", "-ec", _FAKE_KERNEL)
    assert ["updated-reboot-required"] == fleet.run("update-machines", ONE).outcomes
    assert "ok installed" in inside(fleet.settings, ONE, "dpkg", "--status", "linux-image-0-fake")
    assert ["updated-rebooted"] == fleet.run("update-machines", ONE, reboot=True).outcomes


@pytest.mark.long
def test_unattended_reboots_are_one_rolling_run(fleet: Operations) -> None:
    """The flow checks again: the second machine's reading is out of date."""
    inside(fleet.settings, ONE, "touch", "/run/reboot-required")
    now = datetime.now(fleet.settings.zone)
    readings = Readings(at=now, reboot_required=True, auto_reboot_at=f"{now:%H:%M}")
    checks = [Check(fleet.machine(name).id, now, readings) for name in (ONE, TWO)]
    with fleet.registry.write() as session:
        record_checks(session, checks, fleet.settings)
    manager = PowerManager(fleet.settings, fleet.registry, fleet.prefect)
    manager.poll()
    manager.poll()
    (run,) = [each for each in fleet.prefect.recent_runs() if each.name == "unattended upgrades"]
    assert ["rebooted", "reboot-not-required"] == fleet.end_of(run.id).outcomes


@pytest.mark.long
def test_a_schedule_survives_a_redeployment(stage: Stage) -> None:
    deployment = stage.api("GET", "/deployments/name/wake-machines/wake-machines")
    path = f"/deployments/{deployment['id']}/schedules"
    yearly = {"schedule": {"cron": "0 3 29 2 *"}, "parameters": {"machines": [ONE]}}
    (made,) = stage.api("POST", path, [{**yearly, "slug": "muster-test"}])
    register = [sys.executable, "-m", "flows.runtime.register"]
    subprocess.run(register, env=stage.environment, cwd=CHECKOUT, check=True)
    kept = [(each["id"], each["active"], each["parameters"]) for each in stage.api("GET", path)]
    assert [(made["id"], True, yearly["parameters"])] == kept
    stage.api("DELETE", f"{path}/{made['id']}")
