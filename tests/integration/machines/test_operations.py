"""Operations on three real machines without a cluster, through Prefect and SSH."""

import asyncio
import re
import subprocess
import sys
from datetime import UTC, datetime, timedelta
from pathlib import Path

import pytest

from agent_app.records import Approval
from agent_app.tools.undo import undo_steps
from clients.prefect.responses import LogLine
from clients.ssh.client import CommandInterrupted
from clients.ssh.shell import Shell
from fleet.health.stored.checks import record_checks
from fleet.home import todo
from fleet.home.settings import Settings
from fleet.machines.operations.power import magic_packet
from fleet.machines.readings.check import Check
from fleet.machines.readings.table import Readings
from lab import machine as laboratory
from monitor.power_manager import PowerManager
from runtime.terminal.flow_run import Progress
from standalone.base.errors import InvalidRequest
from standalone.base.product import PRODUCT
from tasks.machines import systemd, wake
from tests.integration.conftest import OPERATOR_KEY
from tests.support.agent import run_agent
from tests.support.agent_gate import ME, until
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


@pytest.fixture
def agent(fleet: Operations, serve_api, settings: Settings) -> Settings:
    """The settings of an agent for these machines."""
    api = serve_api(fleet.registry, settings)
    fleet.settings.operator_key_file.parent.mkdir(parents=True, exist_ok=True)
    fleet.settings.operator_key_file.write_text(OPERATOR_KEY)
    own = {"api_port": api.settings.api_port, "local_expert": False, "embedder": "off"}
    return fleet.settings.model_copy(update=own)


def step(tool: str, machine: str, **arguments: object) -> dict[str, object]:
    return {"tool": tool, "arguments": {"machine": machine, **arguments}}


async def approved(stage, tool: str, arguments: dict) -> Approval:
    """Ask, approve, and wait until the call has started its run."""
    queue = stage.services.approval_queue
    asked = (await stage.services.gate.call(tool, arguments, ME)).data["approval"]

    async def look(field: str) -> Approval | None:
        approval = await queue.get(asked)
        return approval if getattr(approval, field) else None

    shown = await until("the preview", lambda: look("prepared"), 120)
    await queue.approve(asked, by="test", typed=shown.challenge)
    return await until("its start", lambda: look("result"), 120)


async def report_on(stage, run: str, attempt: int = 1) -> str:
    async def look() -> list[str]:
        await asyncio.sleep(0.2)
        return [m.text for m in await stage.messages() if m.meta.get("run") == run][attempt - 1 :]

    return (await until("the report", look, 600))[0]


def test_a_plan_stops_at_a_failure_and_goes_on_from_there(
    fleet: Operations, stage: Stage, agent: Settings
) -> None:
    """The second step needs the first, and the agent restarts while the plan runs."""
    unit = "[Service]\\nExecStartPre=test -e /run/ready\\nExecStart=sleep infinity\\n"
    for name in (ONE, TWO):
        inside(agent, name, "sh", "-c", f"printf '{unit}' > /run/systemd/system/picky.service")
    steps = [
        step("install_package", ONE, package="at,bash"),
        step("stop_service", ONE, service="atd"),
        step("start_service", f"{ONE},{TWO}", service="picky"),
        step("add_to_group", TWO, group="planned"),
        step("ssh", ONE, command=["systemctl", "is-active", "picky"]),
    ]

    async def begin(chat) -> tuple[Approval, str]:
        with pytest.raises(InvalidRequest, match="has no service atd"):
            await chat.services.gate.call("run_plan", {"steps": steps[1:]}, ME)
        asked = await approved(chat, "run_plan", {"steps": steps})
        tool, caller = (
            chat.services.gate.tool("run_plan"),
            ME.model_copy(update={"approval": asked.id}),
        )
        again = await tool.run(asked.arguments, caller)
        assert [again.data["run"]] == [each.id for each in await chat.services.watcher.watched()]
        return asked, again.data["run"]

    async def go_on(chat) -> None:
        first = await report_on(chat, run)
        assert first.startswith("Step 3 of 5 failed"), first
        assert ["3. Failed", "4. Not started", "5. Not started"] == re.findall(
            r"(\d\. [\w ]+): [A-Z]", first
        )[-3:]
        await asyncio.to_thread(stage.wait_for_worker, fleet.prefect.run(run))
        [entry] = stage.entries(fleet.prefect.run(run))
        assert "step 3 of 5" in entry.title
        assert "planned" not in fleet.machine(TWO).groups
        for name in (ONE, TWO):
            inside(agent, name, "touch", "/run/ready")
        retry = await approved(chat, "retry_run", {"run": run})
        assert ["start_service", "add_to_group"] == [s["tool"] for s in retry.arguments["steps"]]
        second = await report_on(chat, run, attempt=2)
        assert second.startswith("All changes are done."), second
        assert "active" in second.partition("\n5. ")[2]
        assert [
            step("remove_from_group", TWO, group="planned"),
            step("stop_service", f"{ONE},{TWO}", service="picky"),
            step("start_service", ONE, service="atd"),
            step("remove_package", ONE, package="at"),
        ] == await undo_steps(chat.services.prefect, asked.tool, asked.arguments, approval=asked.id)

    asked, run = run_agent(agent, begin)
    assert "depends on an earlier step" in asked.preview.partition("\n2. ")[2]
    run_agent(agent, go_on)
    started = fleet.events(ONE, run, "operation-started")
    assert [1, 2, 3, 3] == [each.data["plan_step"] for each in started]
    stage.wait_for_worker(fleet.prefect.run(run))
    assert [] == fleet.open_entries(run)


@pytest.mark.long
def test_cancel_stops_a_plans_current_step(
    fleet: Operations, stage: Stage, agent: Settings
) -> None:
    script = "touch /tmp/begun; sleep 600"
    steps = [
        step("ssh", ONE, command=["sh", "-c", script], seconds=600),
        step("add_to_group", ONE, group="never"),
    ]

    async def scene(chat) -> str:
        asked = await approved(chat, "run_plan", {"steps": steps})
        run = fleet.prefect.runs_of_keys([asked.id])[asked.id]
        await asyncio.to_thread(
            wait_for, "the command", lambda: "begun" in inside(agent, ONE, "ls", "/tmp"), 300
        )
        await approved(chat, "cancel_run", {"run": run.id})
        report = await report_on(chat, run.id)
        await asyncio.to_thread(stage.wait_for_worker, run)
        assert [] == stage.leftovers(run) == stage.entries(run)
        return report

    report = run_agent(agent, scene)
    assert report.startswith("Cancelled at step 1 of 2."), report
    assert "2. Not started" in report
    assert "never" not in fleet.machine(ONE).groups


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
    said = subprocess.check_output(command, env=environment, cwd=PRODUCT, text=True, timeout=300)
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
    subprocess.run(register, env=stage.environment, cwd=PRODUCT, check=True)
    kept = [(each["id"], each["active"], each["parameters"]) for each in stage.api("GET", path)]
    assert [(made["id"], True, yearly["parameters"])] == kept
    stage.api("DELETE", f"{path}/{made['id']}")
