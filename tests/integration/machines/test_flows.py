"""The flows on a real Prefect server and worker, against a real machine over SSH."""

import os
import subprocess
from collections.abc import Iterator

import psutil
import pytest

from clients.prefect.responses import FlowRun
from fleet.machines.registry import events, machines
from fleet.machines.states import MachineState, ProvisioningState
from standalone.base import locks
from tests.support.flow_plays import (
    COUNTS,
    FAILS,
    WAITS,
    clean_machine,
    private_folders,
    runs_counted,
)
from tests.support.flows import CANARY, NAME, Stage, playbook
from tests.support.waiting import wait_for

pytestmark = [pytest.mark.root, pytest.mark.timeout(900)]


@pytest.fixture(autouse=True)
def _clean(stage: Stage) -> Iterator[None]:
    """Each test begins with the machine as it was."""
    with clean_machine(stage):
        yield


def make_ready(stage: Stage) -> None:
    """Leave the machine as a call home does; a run is needed only if the last one failed."""
    if stage.machine().state != MachineState.READY:
        assert "COMPLETED" == stage.end_of(stage.call_home()[0])


def test_a_call_home_makes_the_machine_ready(stage: Stage) -> None:
    """The run completes, provisioning and machine are done, log, recap and timeline tell of it."""
    run, provisioning = stage.call_home()
    assert "COMPLETED" == stage.end_of(run)
    assert ProvisioningState.SUCCEEDED == stage.provisioning(provisioning.id).state
    assert MachineState.READY == stage.machine().state
    stage.wait_for_line(run, "changed: node-1: Write the facts")
    artifacts = {a["type"]: a["data"] for a in stage.artifacts(run)}
    assert "| node-1 | 3 |" in artifacts["markdown"]
    assert 100.0 == artifacts["progress"]
    with stage.registry.read() as session:
        kinds = [e.kind for e in events.timeline(session, stage.machine().id)]
    expected = ["call-home", "called-home", "submitted", "configuring"]
    expected += ["playbook-started", "playbook-finished", "ready"]
    assert expected == [kind for kind in kinds if kind != "added"][-7:]
    assert not stage.entries(run)


def test_running_again_changes_nothing(stage: Stage) -> None:
    """A second call home and a retry of the completed run leave machine and files as they were."""
    first, _ = stage.call_home()
    assert "COMPLETED" == stage.end_of(first)
    view = stage.settings.inventory_dir / "machines.yaml"
    before = (view.stat().st_mtime_ns, view.read_bytes())
    second, provisioning = stage.call_home()
    assert "COMPLETED" == stage.end_of(second)
    stage.wait_for_line(second, "site.yaml: ok 3, changed 0")
    stage.orchestrator.retry(second.id)
    wait_for("the retry", lambda: len(stage.orchestrator.history(second.id)) > 8)
    assert "COMPLETED" == stage.end_of(second)
    assert before == (view.stat().st_mtime_ns, view.read_bytes())
    assert ProvisioningState.SUCCEEDED == stage.provisioning(provisioning.id).state
    assert MachineState.READY == stage.machine().state


def test_a_failed_role_is_recorded_once_and_a_retry_heals_it(stage: Stage) -> None:
    """One entry with task and message; Retry repeats the unfinished steps alone and ticks it."""
    stage.play(playbook(COUNTS, FAILS))
    run, provisioning = stage.call_home()
    assert "FAILED" == stage.end_of(run)
    entry = stage.wait_for_entry(run)
    assert entry.open
    assert "Fail on purpose" in entry.title
    assert "/root/cure" in entry.title
    assert NAME == entry.machine
    assert ProvisioningState.FAILED == stage.provisioning(provisioning.id).state
    assert MachineState.FAILED == stage.machine().state
    assert 1 == runs_counted(stage), "a failed role must not be retried"
    # The automation's recorder has looked as well by the time that its run is over.
    wait_for("the recorder", lambda: recorder_runs(stage, run), 60)
    assert 1 == len(stage.entries(run))
    stage.inside("touch", "/root/cure")
    stage.orchestrator.retry(run.id)
    wait_for("the retry", lambda: stage.state(run) != "FAILED")
    assert "COMPLETED" == stage.end_of(run)
    wait_for("the tick", lambda: not stage.entries(run)[0].open)
    assert 1 == len(stage.entries(run))
    assert 1 == stage.log(run).count("host keys pinned")
    assert 2 == runs_counted(stage)
    assert ProvisioningState.SUCCEEDED == stage.provisioning(provisioning.id).state
    assert MachineState.READY == stage.machine().state
    recaps = [a["data"] for a in stage.artifacts(run) if a["type"] == "markdown"]
    assert any("**node-1** at task **Fail on purpose**" in recap for recap in recaps)


def recorder_runs(stage: Stage, run: FlowRun) -> list[str]:
    """The ended runs of the recorder about `run`."""
    found = stage.orchestrator.ended_runs()
    return [
        r.id
        for r in found
        if r.parameters.get("flow_run_id") == run.id and r.state_type == "COMPLETED"
    ]


def test_finished_steps_are_not_repeated_when_only_verify_failed(stage: Stage) -> None:
    """The playbook ran in the first attempt; the second only verifies."""
    stage.play(playbook(COUNTS, facts=""))
    run, provisioning = stage.call_home()
    assert "FAILED" == stage.end_of(run)
    assert "verify" in stage.wait_for_entry(run).title
    machine = stage.machine()
    fact = f'{{"name": "{NAME}", "machine_id": "{machine.id}", "roles": ["common"]}}'
    stage.inside("mkdir", "-p", "/etc/ansible/facts.d")
    stage.inside("sh", "-c", f"echo '{fact}' > /etc/ansible/facts.d/muster.fact")
    stage.orchestrator.retry(run.id)
    wait_for("the retry", lambda: stage.state(run) != "FAILED")
    assert "COMPLETED" == stage.end_of(run)
    assert 1 == runs_counted(stage)
    assert ProvisioningState.SUCCEEDED == stage.provisioning(provisioning.id).state


def test_a_retry_after_completed_looks_at_the_machine(stage: Stage) -> None:
    """It repeats no finished work, and calls nothing ready that is not as it should be."""
    stage.play(playbook(COUNTS))
    run, provisioning = stage.call_home()
    assert "COMPLETED" == stage.end_of(run)
    stage.orchestrator.retry(run.id)
    assert "COMPLETED" == stage.end_of(run)
    stage.inside("rm", "/etc/ansible/facts.d/muster.fact")
    stage.orchestrator.retry(run.id)
    assert "FAILED" == stage.end_of(run)
    assert 1 == runs_counted(stage)
    wait_for(
        "the job's end",
        lambda: stage.provisioning(provisioning.id).state == ProvisioningState.FAILED,
    )
    assert MachineState.FAILED == stage.machine().state


def test_secrets_reach_the_machine_and_nothing_else(stage: Stage) -> None:
    """The canary is in the machine's file and in no log, artifact, file or command line of ours."""
    stage.play(
        playbook(
            """
name: Use the secret
ansible.builtin.copy:
  dest: /root/secret
  content: "{{ site_secret }}"
  mode: "0600"
""",
            """
name: Say it aloud
ansible.builtin.debug:
  msg: "the secret is {{ site_secret }}, or {{ nested }}"
""",
            """
name: Wait a little
ansible.builtin.pause:
  seconds: 2
""",
            """
name: Fail with {{ site_secret }}
ansible.builtin.fail:
  msg: "failed with {{ site_secret }}"
""",
        )
    )
    run, provisioning = stage.call_home()
    seen: list[str] = []

    def has_ended() -> bool:
        seen.extend(canaries_in_processes())
        return stage.state(run) in {"FAILED", "COMPLETED", "CRASHED"}

    wait_for("the run's end", has_ended, 600)
    assert "FAILED" == stage.state(run)
    assert [] == seen
    assert CANARY == stage.inside("cat", "/root/secret")
    stage.wait_for_entry(run)
    stage.wait_for_line(run, "Finished in state Failed")
    assert "the secret is [redacted]" in stage.log(run)
    assert CANARY not in stage.log(run)
    assert CANARY not in str(stage.artifacts(run))
    assert CANARY not in (stage.provisioning(provisioning.id).error or "")
    assert [] == files_with_canary(stage)
    assert not private_folders(stage)


def test_secrets_that_others_can_read_are_a_failure_to_tell(stage: Stage) -> None:
    """The run fails before Ansible begins, and the entry says what to do."""
    stage.settings.secrets_file.chmod(0o644)
    try:
        run, _ = stage.call_home()
        assert "FAILED" == stage.end_of(run)
        assert "can be read by others" in stage.wait_for_entry(run).title
    finally:
        stage.settings.secrets_file.chmod(0o600)


def canaries_in_processes() -> list[str]:
    """The command lines and environments of our processes that hold the canary."""
    found = []
    for process in psutil.process_iter():
        try:
            shown = [*process.cmdline(), *process.environ().values()]
        except psutil.Error, OSError:
            continue
        found += [part for part in shown if CANARY in part and process.pid != os.getpid()]
    return found


def files_with_canary(stage: Stage) -> list[str]:
    """The files of the control node, beside the secrets' own, that hold the canary.

    Another program reads them: closing a database's file here would release its locks.
    """
    home = stage.settings.home
    places = [p for p in home.iterdir() if p not in {home / "lab", stage.settings.secrets_file}]
    command = ["grep", "-rlF", "--", CANARY, *map(str, places)]
    return subprocess.run(command, capture_output=True, text=True, check=False).stdout.split()


def test_a_limit_that_names_no_machine_fails_before_ansible(stage: Stage) -> None:
    """The error names what the registry does not know."""
    run = stage.run("run-playbook/run-playbook", {"limit": f"{NAME},node-99"})
    assert "FAILED" == stage.end_of(run)
    assert "no machine or group 'node-99'" in stage.wait_for_entry(run).title


def changes_of(stage: Stage, run: FlowRun) -> str:
    """The artifact `changes` of a run."""
    return next(a["data"] for a in stage.artifacts(run) if a["key"] == "changes")


def test_a_check_shows_what_would_change_and_changes_nothing(stage: Stage) -> None:
    """Diffs without secrets, none of `no_log` tasks; and that nothing would change, too."""
    assert "COMPLETED" == stage.end_of(stage.call_home()[0])
    stage.play(
        playbook(
            """
name: Write a file
ansible.builtin.copy:
  dest: /root/shown
  content: "one {{ site_secret }}\\ntwo\\n"
  mode: "0600"
""",
            """
name: Write another
ansible.builtin.copy:
  dest: /root/hidden
  content: "not to be shown\\n"
  mode: "0600"
no_log: true
""",
            "\nname: Stop SSH\nansible.builtin.systemd_service: {name: ssh, state: stopped}\n",
        )
    )
    run = stage.run("run-playbook/run-playbook", {"limit": NAME, "check": True})
    assert "COMPLETED" == stage.end_of(run)
    told = changes_of(stage, run)
    assert told.startswith("This stops ssh on node-1, which Muster needs")
    assert "**node-1**: Write a file" in told
    assert "\n+two\n" in told
    assert CANARY not in told
    assert "(`no_log`): 1." in told
    assert "not to be shown" not in told
    assert "" == stage.inside("sh", "-c", "ls /root/shown /root/hidden 2>/dev/null || true")
    stage.play(playbook())
    again = stage.run("run-playbook/run-playbook", {"limit": NAME, "check": True})
    assert "COMPLETED" == stage.end_of(again)
    assert "Nothing would change on node-1." in changes_of(stage, again)


def test_a_playbook_that_matches_no_host_is_a_failure(stage: Stage) -> None:
    """Ansible's status 0 does not hide that nothing was done."""
    make_ready(stage)
    stage.play("- hosts: control_nodes\n  tasks: []\n")
    run = stage.run("run-playbook/run-playbook", {"limit": NAME, "check": True})
    assert "FAILED" == stage.end_of(run)
    assert "matched none" in stage.wait_for_entry(run).title


@pytest.mark.long
def test_a_machine_is_provisioned_by_hand(stage: Stage) -> None:
    """It becomes ready, fails with a reason and an entry, and a retry heals both."""
    make_ready(stage)
    run = stage.run("provision-machine/provision-machine", {"machine": NAME})
    assert "COMPLETED" == stage.end_of(run)
    assert MachineState.READY == stage.machine().state
    assert f"machine:{NAME}" in stage.orchestrator.runs([run.id])[run.id].tags
    stage.play(playbook(FAILS))
    failing = stage.run("provision-machine/provision-machine", {"machine": NAME})
    assert "FAILED" == stage.end_of(failing)
    assert NAME == stage.wait_for_entry(failing).machine
    wait_for("the machine to fail", lambda: stage.machine().state == MachineState.FAILED)
    assert "Fail on purpose" in (stage.machine().reason or "")
    stage.inside("touch", "/root/cure")
    stage.orchestrator.retry(failing.id)
    wait_for("the retry", lambda: stage.state(failing) != "FAILED")
    assert "COMPLETED" == stage.end_of(failing)
    assert MachineState.READY == stage.machine().state
    wait_for("the tick", lambda: not stage.entries(failing)[0].open)


def test_a_machine_that_boots_anew_while_configured_is_configured_once(stage: Stage) -> None:
    """The run of its second boot waits for the first one's lock, and then finds it ready."""
    stage.play(playbook(COUNTS, WAITS))
    runs = [stage.call_home()[0] for _ in range(2)]

    def waiting() -> int:
        return sum("waiting for node-1, which another run holds" in stage.log(r) for r in runs)

    wait_for("one of them to wait", waiting)
    stage.inside("touch", "/root/cure")
    assert ["COMPLETED"] * 2 == [stage.end_of(run) for run in runs]
    assert 1 == waiting()
    assert 1 == runs_counted(stage)


def test_a_run_that_waited_takes_the_machine_as_it_is_then(stage: Stage) -> None:
    """What a machine's last call home told meanwhile is not undone by what was known before."""
    make_ready(stage)
    known = stage.machine()

    def move_to(address: str | None) -> None:
        with stage.registry.write() as session:
            machines.locked(session, known.id).address = address

    move_to("10.213.0.250")
    path = locks.machine_lock_path(stage.settings.locks_dir, known.id)
    with locks.hold(path, what=NAME, timeout=10):
        run = stage.run("run-playbook/run-playbook", {"limit": NAME})
        stage.wait_for_line(run, "waiting for node-1")
        move_to(known.address)
    assert "COMPLETED" == stage.end_of(run)
