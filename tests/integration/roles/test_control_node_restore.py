"""A control node's disk dies. The playbook and `muster restore KIT` bring everything back.

The control node is the cluster's only server, and holds a job's volume. The backups are on a
second machine. The later tests break the restore on the same machines.
"""

import json
import subprocess
import time
from collections.abc import Iterator
from dataclasses import dataclass
from typing import Any

import pytest

from lab import machine
from lab.addresses import lab_names
from lab.control_node import MODEL
from lab.machine import console_command
from lab.store import load_record
from tests.support import s3
from tests.support.backups import stop_hourly_backups
from tests.support.control_node import NAME, Node, boot, close_connections, laboratory
from tests.support.waiting import wait_for

pytestmark = [pytest.mark.long, pytest.mark.timeout(3 * 3600)]

SECOND = "lab-1"
MEMORY = "the attic switch is on port 7"
_SECONDS = 1800
_KIT = "root/recovery_kit.json"
_HOST_KEY = "etc/ssh/ssh_host_ed25519_key.pub"
_JOB = """
job "notes" {
  group "notes" {
    volume "notes" {
      type   = "host"
      source = "notes"
    }
    task "notes" {
      driver = "exec"
      volume_mount {
        volume      = "notes"
        destination = "/data"
      }
      config {
        command = "/bin/sh"
        args    = ["-c", "[ -s /data/note ] || date +%s%N >/data/note; cat /data/note; sleep 1d"]
      }
      resources {
        cpu    = 20
        memory = 32
      }
    }
  }
}
"""
_RUN_FLOW = """
import sys
from cli.flow_run import run_to_end
from fleet.settings import load_settings
run_to_end(load_settings(), f"{sys.argv[1]}/{sys.argv[1]}", {})
"""


@dataclass(frozen=True)
class Before:
    """What the owner had: the kit, a named key, and the values that must come back."""

    kit: str
    key: str
    note: str
    host_key: str
    authority: str
    machines: list[str]
    schedules: list[str]


@dataclass(frozen=True)
class Recovered:
    node: Node
    before: Before
    report: dict[str, Any]


def muster(node: Node, *arguments: str) -> Any:
    return json.loads(node.inside("muster", *arguments, "--json", timeout=_SECONDS))


def run_flow(node: Node, name: str) -> str:
    """Run a flow as its schedule would, inside the hardened units, and return its log."""
    python = ("env", "MUSTER_CONFIG=/etc/muster/muster.toml", "/opt/muster/.venv/bin/python")
    return node.inside(*python, "-P", "-c", _RUN_FLOW, name, timeout=_SECONDS)


def ask(node: Node, key: str, path: str, **body: object) -> Any:
    answer = node.agent("POST" if body else "GET", f"/api/{path}", key, body or None)
    assert answer.status in {200, 201}, answer.body
    return json.loads(answer.body)


def make_control_node(settings, folder) -> Node:
    """A plain Debian 13, and one run of the playbook."""
    node = boot(settings, folder)
    node.offer_cluster_programs()
    variables = folder / "checkout" / "inventory" / "host_vars" / f"{NAME}.yml"
    variables.parent.mkdir(exist_ok=True)
    variables.write_text("nomad_host_volumes: {notes: /srv/notes}\n")
    run = node.play()
    assert 0 == run.code, run.output
    close_connections(folder)
    return node


def make_cluster(node: Node) -> None:
    machine.boot(node.settings, SECOND)
    command = muster(node, "machine", "add", SECOND)["command"]
    subprocess.run(console_command(node.settings, SECOND, ["sh", "-c", command]), check=True)
    wait_for(SECOND, lambda: {"ready"} == {each["state"] for each in node.machines()}, _SECONDS)
    node.inside("muster", "cluster", "create", "--yes", timeout=_SECONDS)
    assert f"1 server ({NAME})" in node.inside("muster", "cluster", "status")
    (node.root / "srv/notes.nomad").write_text(_JOB)
    node.inside("muster", "deploy", "/srv/notes.nomad", "--yes", timeout=_SECONDS)


def use_and_back_up(node: Node) -> Before:
    node.inside("muster", "run", "--on", SECOND, "--when", "0 3 29 2 *", "--yes", "--", "true")
    key = muster(node, "key", "new", "anna", "--role", "operator")["key"]
    ask(node, key, "memory", text=MEMORY)
    ask(node, key, "state/save", name="exam")
    kit = muster(node, "backup", "setup", "--yes")["kit"]
    stop_hourly_backups(lambda *words: node.inside("muster", *words))
    assert " are new." in run_flow(node, "backup-home")
    assert "the databases registry, prefect, agent" in run_flow(node, "check-backup")
    return Before(
        kit=node.inside("cat", kit),
        key=key,
        note=node.inside("cat", "/srv/notes/note").strip(),
        host_key=(node.root / _HOST_KEY).read_text(),
        authority=node.trust(),
        machines=[each["id"] for each in muster(node, "machine", "list")],
        schedules=[each["id"] for each in muster(node, "schedule", "list")],
    )


@pytest.fixture(scope="module")
def recovered(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Recovered]:
    folder = tmp_path_factory.mktemp("restore")
    with laboratory(folder, "10.214.39.0/24") as settings:
        node = make_control_node(settings, folder)
        make_cluster(node)
        before = use_and_back_up(node)
        machine.destroy(settings, NAME)

        node = make_control_node(settings, folder)
        (node.root / _KIT).write_text(before.kit)
        began = time.monotonic()
        report = muster(node, "restore", "recovery_kit.json", "--yes")
        print(f"`muster restore` took {time.monotonic() - began:.0f} s")  # noqa: T201
        yield Recovered(node, before, report)


def check_everything(node: Node, before: Before) -> None:
    status = json.loads(node.attempt("muster", "status", "--json").stdout)
    # These tests build no boot files.
    assert ["boot_files_missing"] == [each["kind"] for each in status["attention"]], status
    assert [(each, "ready", "online") for each in before.machines] == [
        (each["id"], each["state"], each["health"]["status"])
        for each in muster(node, "machine", "list")
    ]
    assert (before.host_key, before.authority) == (
        (node.root / _HOST_KEY).read_text(),
        node.trust(),
    )
    assert before.schedules == [each["id"] for each in muster(node, "schedule", "list")]
    # Through nginx, by the restored CA, with the named key.
    assert [MEMORY] == [each["text"] for each in ask(node, before.key, "memory")]
    assert ["exam"] == [each["name"] for each in ask(node, before.key, "state")]
    assert f"The cluster works: 1 server ({NAME})" in node.inside("muster", "cluster", "status")
    assert "flock" == node.systemds_agent()
    wait_for("the note", lambda: before.note in node.inside("muster", "cluster", "logs", "notes"))
    assert before.note == node.inside("cat", "/srv/notes/note").strip()
    assert "" == node.inside("systemctl", "--failed", "--plain", "--no-legend").strip()


def test_everything_is_back_and_nothing_needs_the_owner(recovered: Recovered) -> None:
    node = recovered.node
    check_everything(node, recovered.before)
    restored = {"monitoring: 2 online", "the volume notes in /srv/notes"}
    assert restored < set(recovered.report["restored"])
    assert any("muster assets build" in line for line in recovered.report["to_do"])
    wait_for("the model's job", lambda: f"expert-{MODEL}" == node.answering_expert())
    assert muster(node, "backup", "list", "--second")  # it was on the disk that died
    node.inside(
        "muster", "run", "--on", f"{NAME},{SECOND}", "--yes", "--", "true", timeout=_SECONDS
    )
    assert " are new." in run_flow(node, "backup-home")


def test_files_in_roots_folder_can_be_named(recovered: Recovered) -> None:
    node = recovered.node
    assert muster(node, "backup", "list", "recovery_kit.json")
    muster(node, "restore", "recovery_kit.json", "--to", "unpacked")
    assert recovered.before.host_key == node.inside("cat", f"unpacked/identity/{_HOST_KEY}")
    node.inside("muster", "cluster", "backup", "c.backup")
    assert "600 root" == node.inside("stat", "-c", "%a %U", "/root/c.backup").strip()
    (node.root / "root/no.backup").write_text("no backup")
    refused = node.attempt("muster", "cluster", "restore", "no.backup", "--yes")
    assert "no.backup cannot be read: truncated header" in refused.stderr


def test_a_wrong_password_stops_nothing(recovered: Recovered) -> None:
    node, kit = recovered.node, json.loads(recovered.before.kit)
    (node.root / "root/wrong.json").write_text(json.dumps(kit | {"password": "wrong"}))
    show = ("systemctl", "show", "-P", "MainPID", "muster-api", "muster-worker")
    running = node.inside(*show)
    refused = node.attempt("muster", "restore", "wrong.json", "--yes")
    assert (1, running) == (refused.returncode, node.inside(*show))
    assert "The password does not open" in refused.stderr


def kill_restore_at(node: Node, marker: str) -> None:
    """Kill a restore as soon as this path exists in the home's work folder."""
    script = (
        "muster restore recovery_kit.json --yes & "
        f"until [ -e /var/lib/muster/backup-work/{marker} ] || ! kill -0 $!; do sleep 0.02; done; "
        "kill -KILL $!"
    )
    node.inside("sh", "-c", script, timeout=_SECONDS)


def test_a_killed_restore_is_finished_while_the_agent_is_a_job(recovered: Recovered) -> None:
    """The job's agent must neither outlive the restore, nor start on half a home."""
    node, before = recovered.node, recovered.before
    ask(node, before.key, "memory", text="said after the backup")
    kill_restore_at(node, "restoring")
    assert "Finish it: muster restore" in node.attempt("muster", "machine", "list").stderr
    assert 0 != node.attempt("systemctl", "start", "muster-prepare").returncode
    kill_restore_at(node, "recovering/restored.json")
    assert "Finish it: muster restore" in node.attempt("muster", "backup", "now").stderr
    muster(node, "restore")
    check_everything(node, before)


def test_the_timers_files_are_restored_while_the_agent_is_a_job(recovered: Recovered) -> None:
    node, before = recovered.node, recovered.before
    node.inside("systemctl", "start", "muster-backup.service")
    ask(node, before.key, "memory", text="said after the backup")
    node.inside("muster", "machine", "add", "added-later")
    muster(node, "restore", "/var/backups/muster", "--yes")
    check_everything(node, before)


def test_the_nightly_run_reaches_s3_with_the_kits_keys(recovered: Recovered, tmp_path) -> None:
    """The server is on the control node's loopback. The laboratory has no route out."""
    node, keys = recovered.node, [f"{name}={value}" for name, value in s3.KEYS.items()]
    netns = lab_names(node.settings.home).machine_netns(load_record(node.settings, NAME).number)
    earlier = muster(node, "volume", "list", "notes")  # the second repository copies them back
    with s3.s3_server(netns, tmp_path):
        node.inside("env", *keys, "muster", "backup", "setup", s3.ADDRESS, timeout=_SECONDS)
        muster(node, "backup", "setup", "--second", "--machine", SECOND)
        log = run_flow(node, "backup-home")
        assert f"The volume notes on {NAME} is in backup" in log
        assert f"All backups have a copy in sftp:{SECOND}" in log
        assert "with the volumes notes" in run_flow(node, "check-backup")
    assert len(earlier) + 3 == len(list(tmp_path.glob("backups/muster/volume_*/snapshots/*")))
