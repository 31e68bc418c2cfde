"""The policy file holds as it stands, and a broken one does no harm."""

import os
from pathlib import Path

import pytest

from agent_app.approvals.policy_file import PolicyFile
from standalone.base.errors import SetupFailed


@pytest.fixture
def path(tmp_path: Path) -> Path:
    made = tmp_path / "policy.yaml"
    made.write_text('deny: [{tool: "ssh"}]\nallow: [{tool: "ansible"}]')
    return made


def test_a_change_holds_at_once(path: Path) -> None:
    """The next call is judged by the new rules, and the owner is told."""
    told: list[tuple[str, str]] = []
    policy = PolicyFile(path, lambda level, text: told.append((level, text)))
    assert "ssh" == policy.current().deny[0].tool
    path.write_text('deny: [{tool: "ansible"}]')
    assert "ansible" == policy.current().deny[0].tool
    assert [("info", f"The policy {path} was read again.")] == told


@pytest.mark.parametrize("broken", ["deny: [", "allow: [{risk: destructive}]", "x: 1", "", None])
def test_a_broken_file_leaves_the_last_good_rules(path: Path, broken: str | None) -> None:
    """It is said once, until the file is mended; a file that is gone denies what it denied."""
    told: list[str] = []
    policy = PolicyFile(path, lambda level, text: told.append(f"{level}: {text}"))
    path.unlink() if broken is None else path.write_text(broken)
    for _ in range(3):
        assert "ssh" == policy.current().deny[0].tool
        assert () == policy.current().allow
    assert 1 == len(told)
    assert told[0].startswith("error: ")
    assert policy.problem is not None
    path.write_text("{}")
    assert () == policy.current().deny
    assert policy.problem is None


def test_a_file_that_is_replaced_is_read(path: Path) -> None:
    """Editors write a new file and rename it, perhaps with the time and size of the old."""
    policy = PolicyFile(path, lambda *_: None)
    new = path.with_name("new")
    new.write_text('deny: [{tool: "abc"}]')
    status = path.stat()
    os.utime(new, ns=(status.st_atime_ns, status.st_mtime_ns))
    new.replace(path)
    assert "abc" == policy.current().deny[0].tool


def test_one_that_is_broken_from_the_start_stops_the_agent(path: Path) -> None:
    """There are no last good rules, and none at all would allow what was denied."""
    path.write_text("deny: [")
    with pytest.raises(SetupFailed, match="cannot be read"):
        PolicyFile(path, lambda *_: None)


def test_a_broken_file_opens_nothing_and_what_it_denies_counts(path: Path) -> None:
    """One misspelt rule does not switch off its neighbours, nor those of before."""
    policy = PolicyFile(path, lambda *_: None)
    path.write_text("deny: [vision, {tol: x}]\nallow: [{tool: ssh}]")
    rules = policy.current()
    assert (["ssh", "vision"], ()) == ([rule.tool for rule in rules.deny], rules.allow)
    assert "line 1: there is no field “tol”" in (policy.problem or "")


def test_a_rule_for_no_tool_is_refused_at_the_start_and_later(path: Path) -> None:
    """By its line, with the nearest name; tools made of flows are known only once Prefect is."""
    path.write_text("deny:\n  - tool: shh\n")
    with pytest.raises(SetupFailed, match="line 2: there is no tool “shh”"):
        PolicyFile(path, lambda *_: None).check(["ansible", "ssh"])
    path.write_text("deny: [flow_run_playbok]")
    policy = PolicyFile(path, lambda *_: None)
    policy.check(["ansible", "ssh"])
    policy.current(["ansible", "ssh"])
    assert policy.problem is None
    policy.current(["ansible", "ssh", "flow_run_playbook"])
    assert "Did you mean “flow_run_playbook”" in (policy.problem or "")
    path.write_text("deny: [flow_run_playbook]")
    policy.current(["ansible", "ssh", "flow_run_playbook"])
    assert policy.problem is None


@pytest.mark.parametrize("name", ["policy.yaml", "Policy.yml"])
def test_a_policy_that_is_created_later_applies_at_once(tmp_path: Path, name: str):
    policy = PolicyFile(None, lambda *_: None, tmp_path / "policy.yaml")
    assert not policy.current().deny
    (tmp_path / name).write_text("deny: [{tool: ssh}]")
    assert ["ssh"] == [rule.tool for rule in policy.current().deny]
