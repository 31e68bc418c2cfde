"""What the flows decide before they act."""

import json
import logging
import traceback
from datetime import UTC, datetime, timedelta
from pathlib import Path
from types import SimpleNamespace
from typing import Any, cast

import pytest
import yaml

from catalogue.entries import deployed
from clients.prefect.failures import (
    PREVIEW,
    entries_of,
    excerpt_of,
    reason_of,
    subject_of,
    without_own_traceback,
    work_name,
)
from clients.prefect.responses import FlowRun, RunState, machine_of
from fleet.applications.known_secrets import redactor
from fleet.home.settings import Settings
from flows.handle_call_home import give_up_on_reboots, handle_call_home
from flows.playbooks.report import Reporter
from flows.provision_machine import provision_machine
from flows.record_failure import record_failure
from flows.run_playbook import (
    resolve_limit,
    resolve_playbook,
    run_playbook,
    run_with_retries,
    still_there,
)
from flows.runtime.deployments import recorded
from flows.runtime.failures import Work, work_of
from flows.steps.machines.configure import unless_lost
from standalone.base.errors import InvalidRequest, MusterError, PlaybookFailed, UnknownMachine
from standalone.base.product import PRODUCT
from tasks.machines.ansible import playbook_runs
from tasks.machines.ansible.causes import TaskFailure
from tasks.machines.ansible.events import End
from tasks.machines.ansible.results import HostCounts, PlaybookResult, error_of
from tests.unit.machines.test_inventory_view import machine

NOW = datetime(2026, 1, 2, tzinfo=UTC)
FLEET = [machine("node-1"), machine("node-2"), machine("new", address=None, ssh_host_keys=None)]


@pytest.mark.parametrize(
    ("limit", "expected"),
    [
        ("node-1", ["node-1"]),
        ("node-2,node-1", ["node-1", "node-2"]),
        (" node-2 , node-2 ,", ["node-2"]),
        ("machines", ["node-1", "node-2"]),
    ],
)
def test_a_limit_names_machines(limit: str, expected: list[str]) -> None:
    """One, several, or all that can be managed, each once and by name."""
    assert expected == [m.name for m in resolve_limit(limit, FLEET)]


@pytest.mark.parametrize(
    ("limit", "kind"),
    [
        ("node-3", UnknownMachine),
        ("node-1,node-3", UnknownMachine),
        ("all", UnknownMachine),
        ("node-*", UnknownMachine),
        ("!node-1", UnknownMachine),
        ("node-1:node-2", UnknownMachine),
        ("@/etc/passwd", UnknownMachine),
        (",", UnknownMachine),
        ("new", InvalidRequest),
    ],
)
def test_what_names_no_machine_is_refused(limit: str, kind: type[MusterError]) -> None:
    """Ansible's patterns are none of ours, so a slip never widens a run."""
    with pytest.raises(kind):
        resolve_limit(limit, FLEET)


def test_a_fleet_without_machines_is_said() -> None:
    """No run is started on nothing."""
    with pytest.raises(InvalidRequest, match="No machine has called home"):
        resolve_limit("machines", FLEET[2:])


def test_machines_are_taken_as_they_are_after_a_wait() -> None:
    """Their newest address and keys count; who was retired meanwhile is left out."""
    moved = FLEET[0].model_copy(update={"address": "10.0.0.99", "name": "renamed"})
    assert [moved] == still_there(FLEET[:2], [moved, FLEET[2]])
    with pytest.raises(UnknownMachine, match="node-2 cannot be managed"):
        still_there(FLEET[1:2], [moved])


def test_a_playbook_lies_in_the_checkout(tmp_path: Path) -> None:
    """By its path there, or beside the playbook of the settings; the settings' by default."""
    own = tmp_path / "site.yaml"
    for path in (own, tmp_path / "other.yml", tmp_path / "note.txt"):
        path.write_text("[]")
    settings = Settings(home=tmp_path / "home", playbook=own)
    assert own == resolve_playbook(None, settings)
    assert PRODUCT / "playbook.yaml" == resolve_playbook("playbook.yaml", settings)
    assert tmp_path / "other.yml" == resolve_playbook("other.yml", settings)
    for name in ("missing.yaml", "note.txt", "/etc/hostname", "../etc/passwd", "", "."):
        with pytest.raises(InvalidRequest):
            resolve_playbook(name, settings)


def test_a_playbook_outside_of_the_checkout_is_refused(tmp_path: Path) -> None:
    """Neither an absolute path nor a link leads out."""
    outside = tmp_path / "out" / "evil.yaml"
    room = tmp_path / "room"
    outside.parent.mkdir()
    room.mkdir()
    outside.write_text("[]")
    (room / "site.yaml").write_text("[]")
    (room / "link.yaml").symlink_to(outside)
    settings = Settings(home=tmp_path / "home", playbook=room / "site.yaml")
    for name in (str(outside), "link.yaml", "../out/evil.yaml"):
        with pytest.raises(InvalidRequest, match="outside"):
            resolve_playbook(name, settings)


@pytest.mark.parametrize(
    ("message", "expected"),
    [
        ("Flow run encountered an exception: PlaybookFailed: Task 'x' failed.", "Task 'x' failed."),
        ("Flow run encountered an exception: ValueError: odd", "ValueError: odd"),
        ("UnpinnedPackages: Some are unsigned. Run: x", "Some are unsigned. Run: x"),
        ("RuntimeError: It is closed.", "RuntimeError: It is closed."),
        ("ReadTimeout: timed out", "ReadTimeout: timed out"),
        ("Crash detected! Execution was cancelled", "Execution was cancelled"),
        ("first\nsecond", "first"),
        ("said \x00\x1b[31mred\udcff", "said   [31mred "),
        (None, "Crashed"),
        ("  ", "Crashed"),
    ],
)
def test_a_reason_is_one_line(message: str | None, expected: str) -> None:
    """Free of Prefect's and our class names; the state's name if there is no message."""
    assert expected == reason_of(message, "Crashed")


def test_only_a_bug_keeps_its_traceback() -> None:
    def logged(error: Exception, cause: Exception) -> str:
        with pytest.raises(type(error)):
            raise error from cause
        return "Encountered exception\n" + "".join(traceback.format_exception(error)).rstrip()

    assert "No.\nWhy." == without_own_traceback(logged(InvalidRequest("No.\nWhy."), OSError()))
    for kept in (logged(KeyError(1), InvalidRequest("No.")), "tasks.yml: not found"):
        assert kept == without_own_traceback(kept)


def test_a_traceback_is_cut_to_its_end() -> None:
    """The excerpt is for people: the last lines of the log without frames and hooks."""
    messages = [
        "play: Site",
        "failed\nTraceback (most recent call last):\n  File x\n    y\nValueError: odd",
        "Running hook 'record_failure' in response to entering state 'Failed'",
    ]
    assert ("play: Site", "failed ValueError: odd") == excerpt_of(messages)
    assert 20 == len(excerpt_of(f"line {n}" for n in range(100)))


@pytest.mark.parametrize(
    ("tags", "expected"),
    [
        ([], "-"),
        (["machine:a"], "a"),
        (["agent:write", "machine:a"], "a"),
        (["machine:a", "machine:b"], "-"),
    ],
)
def test_a_run_is_about_the_machine_that_its_tags_name(tags: list[str], expected: str) -> None:
    """One machine, or none in particular."""
    assert expected == machine_of(tags)


def run(**known: Any) -> FlowRun:
    return FlowRun(id="run", name="n", flow="handle-call-home", tags=("machine:node-1",), **known)


def failed(*attempts: tuple[datetime, str]) -> list[tuple[int, RunState]]:
    return [
        (number, RunState(type="FAILED", name="Failed", timestamp=at, message=message))
        for number, (at, message) in enumerate(attempts, start=1)
    ]


@pytest.mark.parametrize(
    ("flow", "parameters", "machine", "expected"),
    [
        ("run-playbook", {}, "lab-1", "lab-1"),
        ("deploy-expert", {"name": "web"}, "-", "web"),
        ("build-cluster", {}, "-", "cluster"),
        ("run-playbook", {"limit": "a,b"}, "-", "-"),
    ],
)
def test_what_an_entry_is_about(
    flow: str, parameters: dict[str, str], machine: str, expected: str
) -> None:
    """A machine, a provisioning, the cluster; or nothing that a later run could heal."""
    assert expected == subject_of(flow, parameters, machine)


def test_each_failed_attempt_has_an_entry() -> None:
    """Step and excerpt belong to the last attempt."""
    twice = failed((NOW, "no room"), (NOW, "again"))
    first, second = entries_of(run(), twice, "verify", "said so", "http://url")
    assert (1, "handle-call-home", "no room", "") == (
        first.attempt,
        first.step,
        first.reason,
        first.excerpt,
    )
    assert (2, "verify", "again", "said so") == (
        second.attempt,
        second.step,
        second.reason,
        second.excerpt,
    )


def test_an_entry_is_made_without_the_secrets_file_too(tmp_path: Path) -> None:
    """Known secrets are masked; a file that others can read is no reason to tell nothing."""
    settings = Settings(home=tmp_path)
    settings.secrets_file.write_text("site: hunter2")
    settings.secrets_file.chmod(0o644)
    assert "hunter2, password=[redacted]" == redactor(settings)("hunter2, password=hunter2")
    settings.secrets_file.chmod(0o600)
    assert "[redacted]" == redactor(settings)("hunter2")


def test_the_parameters_describe_themselves() -> None:
    """Tools are made of this schema: each parameter has a description and its bounds."""
    for flow in (run_playbook, handle_call_home, provision_machine, record_failure):
        properties = flow.parameters.properties
        assert all(shown.get("description") for shown in properties.values()), flow.name
    properties = run_playbook.parameters.properties
    assert {"limit", "playbook", "tags", "check"} == set(properties)
    assert 1 == properties["limit"]["minLength"]
    assert {"machine"} == set(provision_machine.parameters.properties)


@pytest.mark.parametrize(
    ("parameters", "expected"),
    [
        ({"machine_id": "m", "job_id": "j"}, Work(provisioning_id="j")),
        ({"machine": "node-1"}, Work(machine="node-1")),
        ({"limit": "node-1"}, Work()),
        ({}, Work()),
    ],
)
def test_a_runs_work_is_among_its_parameters(parameters: dict[str, str], expected: Work) -> None:
    """A provisioning, a machine by name, or nothing that could fail with the run."""
    assert expected == work_of(parameters)


def test_who_may_start_what_is_said_by_tags() -> None:
    """The agent starts what is no other part's; every deployment but the recorder is recorded."""
    listed = yaml.safe_load((PRODUCT / "prefect.yaml").read_text())["deployments"]
    tags = {deployment["name"]: deployment["tags"] for deployment in listed}
    expected = {
        "handle-call-home": ["internal"],
        "provision-machine": ["agent:write"],
        "run-playbook": ["agent:write"],
        "run-plan": ["agent:write", "operation"],
        "bootstrap-agent": ["agent:write"],
        "build-cluster": ["agent:write"],
        "deploy-expert": ["agent:write"],
        "recover-cluster": ["agent:write"],
        "upgrade-cluster": ["agent:write"],
        "place-experts": ["agent:write"],
        "serve-model": ["agent:write"],
        "add-model": ["agent:write"],
        "stop-model": ["agent:write"],
        "check-cluster": ["agent:write"],
        "backup-cluster": ["agent:write"],
        "setup-backup": ["agent:write"],
        "backup-home": ["agent:write"],
        "check-backup": ["agent:write"],
        "restore-cluster": ["internal"],
        "replace-machine": ["internal"],
        "move-control-node": ["internal"],
        "keep-standby": ["internal"],
        "remove-standby": ["internal"],
        "backup-volume": ["internal"],
        "restore-volume": ["internal"],
        "move-volume": ["internal"],
        "build-netboot-assets": ["agent:write"],
        "build-llama-cpp": ["agent:write"],
        "follow-addresses": ["internal"],
        "record-failure": ["internal"],
    }
    assert expected == tags
    assert {*tags, *deployed()} == {*recorded(), "record-failure"}
    assert "record-failure" not in recorded()


@pytest.mark.parametrize("is_cut", [True, False])
def test_waiting_for_one_machine_leaves_no_other_out(
    monkeypatch: pytest.MonkeyPatch, tmp_path: Path, is_cut: bool
) -> None:
    """With `serial` and the like Ansible stops for all, who are then to be run as well."""
    asked: list[tuple[str, ...]] = []

    def play(_: object, request: playbook_runs.PlaybookRun, *, on_event: object) -> PlaybookResult:
        asked.append(request.limit)
        if len(asked) > 1:
            return PlaybookResult(hosts={name: HostCounts(ok=1) for name in request.limit})
        away = TaskFailure(host="n1", task="x", role=None, message="timed out", unreachable=True)
        return PlaybookResult(failures=(away,), end=End.FAILED, cut_short=is_cut)

    monkeypatch.setattr(playbook_runs, "run", play)
    settings = Settings(home=tmp_path, transient_retries=2, transient_retry_delay=0)
    request = playbook_runs.PlaybookRun(
        playbook=tmp_path, limit=("n1", "n2", "n3"), flow_run_id="r"
    )
    log, run = logging.getLogger("test"), cast("Any", SimpleNamespace(settings=settings))
    result = run_with_retries(run, request, Reporter(log, None), log)
    assert End.SUCCESSFUL is result.end
    assert [("n1", "n2", "n3"), ("n1", "n2", "n3") if is_cut else ("n1",)] == asked


@pytest.mark.parametrize(("worked", "tries"), [(1, 2), (0, 3)])
def test_a_playbook_that_reboots_its_machine_is_not_tried_for_ever(
    monkeypatch: pytest.MonkeyPatch, tmp_path: Path, worked: int, tries: int
) -> None:
    """It went away at the same task again; one that never answered is still waited for."""
    asked: list[tuple[str, ...]] = []

    def play(_: object, request: playbook_runs.PlaybookRun, *, on_event: object) -> PlaybookResult:
        asked.append(request.limit)
        away = TaskFailure(host="n1", task="x", role=None, message="broken pipe", unreachable=True)
        counts = {"n1": HostCounts(ok=worked, unreachable=1)}
        return PlaybookResult(hosts=counts, failures=(away,), end=End.FAILED)

    monkeypatch.setattr(playbook_runs, "run", play)
    settings = Settings(home=tmp_path, transient_retries=2, transient_retry_delay=0)
    request = playbook_runs.PlaybookRun(playbook=tmp_path, limit=("n1",), flow_run_id="r")
    log, run = logging.getLogger("test"), cast("Any", SimpleNamespace(settings=settings))
    result = run_with_retries(run, request, Reporter(log, None), log)
    assert tries == len(asked)
    error = error_of(result, "site.yaml")
    assert error is not None
    assert "ansible.builtin.reboot" in error.remedy


def test_a_check_heals_no_failure() -> None:
    """Nor does another playbook, or one tag of it."""
    done = {"limit": "node-3", "playbook": None, "tags": [], "check": False}
    assert "run-playbook" == work_name("run-playbook", done)
    names = {
        work_name("run-playbook", done | special)
        for special in ({}, {"check": True}, {"playbook": "a b.yaml"}, {"tags": ["x"]})
    }
    assert 4 == len(names)


def test_attempts_of_long_ago_are_not_told_again() -> None:
    """Whoever took their entries out does not find them back after a Retry."""
    twice = failed((NOW - timedelta(hours=1), "a"), (NOW, "b"))
    assert [2] == [entry.attempt for entry in entries_of(run(), twice, "f", "", "http://url")]


def test_a_preview_that_fails_has_no_entry() -> None:
    """Who asked for it was told, and there is nothing to mend."""
    preview = run().model_copy(update={"tags": (PREVIEW,)})
    assert [] == entries_of(preview, failed((NOW, "no cluster")), "f", "", "http://url")


def test_a_machine_is_not_rebooted_for_ever() -> None:
    """Two power cuts in a row are bad luck, three failures over a reboot are the playbook's."""
    give_up_on_reboots(machine("node-1"), 2)
    with pytest.raises(PlaybookFailed, match="during each of the last 3 runs"):
        give_up_on_reboots(machine("node-1"), 3)


@pytest.mark.parametrize(
    "lost", [json.JSONDecodeError("Expecting value", "", 0), ValueError("Path /x does not exist.")]
)
def test_a_step_whose_result_a_power_cut_emptied_is_done_again(lost: ValueError) -> None:
    """Its result had not reached the disk; what failed for a reason is not repeated."""

    def step() -> str:
        raise lost

    assert "again" == unless_lost(step, lambda: "again")
    assert "kept" == unless_lost(lambda: "kept", step)
    lost = cast("Any", PlaybookFailed("no"))
    with pytest.raises(PlaybookFailed):
        unless_lost(step, lambda: "again")
