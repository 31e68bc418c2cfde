"""What can go wrong in a control node's restore, on a clone of a household. In this order.

`e2e/household/test_household.py` restores a dead control node onto another PC.
"""

import json
import shutil
from collections.abc import Iterator
from typing import Any

import pytest

from lab.addresses import lab_names
from lab.store import load_record
from tests.support import s3
from tests.support.backups import keep_kit
from tests.support.control_node import NAME, Node
from tests.support.household import clones
from tests.support.household.checks import problems
from tests.support.household.house import KEEPER, House

pytestmark = [pytest.mark.long, pytest.mark.root, pytest.mark.timeout(2 * 3600)]

MEMORY = "the attic switch is on port 7"
_SECONDS = 1800
_KIT = "recovery_kit.json"
_HOST_KEY = "etc/ssh/ssh_host_ed25519_key.pub"
_RUN_FLOW = """
import sys
from runtime.terminal.flow_run import run_to_end
from fleet.home.settings import load_settings
run_to_end(load_settings(), f"{sys.argv[1]}/{sys.argv[1]}", {})
"""


def run_flow(node: Node, name: str) -> str:
    """Run a flow as its schedule would, inside the hardened units, and return its log."""
    python = ("env", "MUSTER_CONFIG=/etc/muster/muster.toml", "/opt/muster/.venv/bin/python")
    return node.inside(*python, "-P", "-c", _RUN_FLOW, name, timeout=_SECONDS)


def ask(node: Node, key: str, path: str, **body: object) -> Any:
    answer = node.agent("POST" if body else "GET", f"/api/{path}", key, body or None)
    assert answer.status in {200, 201}, answer.body
    return json.loads(answer.body)


@pytest.fixture(scope="module")
def house() -> Iterator[House]:
    with clones.three_pcs() as house:
        node, key = house.node, house.laptop.key
        shutil.copy(house.laptop.settings.home / _KIT, node.root / "root")
        house.muster("cluster", "agent", "--yes")
        assert "flock" == node.systemds_agent()
        ask(node, key, "memory", text=MEMORY)
        ask(node, key, "state/save", name="exam")
        assert " are new." in run_flow(node, "backup-home")
        assert "the databases registry, prefect, agent" in run_flow(node, "check-backup")
        yield house


def check_everything(house: House) -> None:
    node, key = house.node, house.laptop.key
    assert {} == problems(house, with_playbook=False, with_backup=False)
    assert [("ready", "online")] * len(house.pcs) == [
        (each["state"], each["health"]["status"]) for each in node.machines()
    ]
    # Through nginx, by the restored CA, with the named key.
    assert [MEMORY] == [each["text"] for each in ask(node, key, "memory")]
    assert ["exam"] == [each["name"] for each in ask(node, key, "state")]
    assert f"The cluster works: 1 server ({NAME})" in house.muster("cluster", "status")
    assert "flock" == node.systemds_agent()
    assert "" == node.inside("systemctl", "--failed", "--plain", "--no-legend").strip()


def test_files_in_roots_folder_can_be_named(house: House) -> None:
    node = house.node
    assert house.muster("backup", "list", _KIT, "--json")
    house.muster("backup", "restore", _KIT, "--to", "unpacked")
    host_key = (node.root / _HOST_KEY).read_text()
    assert host_key == node.inside("cat", f"unpacked/identity/{_HOST_KEY}")
    house.muster("cluster", "backup", "c.backup")
    assert "600 root" == node.inside("stat", "-c", "%a %U", "/root/c.backup").strip()
    (node.root / "root/no.backup").write_text("no backup")
    refused = house.attempt("cluster", "restore", "no.backup", "--yes")
    assert "no.backup cannot be read: truncated header" in refused.stderr


def test_a_wrong_password_stops_nothing(house: House) -> None:
    node = house.node
    kit = json.loads((node.root / "root" / _KIT).read_text())
    (node.root / "root/wrong.json").write_text(json.dumps(kit | {"password": "wrong"}))
    show = ("systemctl", "show", "-P", "MainPID", "muster-api", "muster-worker")
    running = node.inside(*show)
    refused = house.attempt("backup", "restore", "wrong.json", "--yes")
    assert (1, running) == (refused.returncode, node.inside(*show))
    assert "The password does not open" in refused.stderr


def kill_restore_at(node: Node, marker: str) -> None:
    """Kill a restore as soon as this path exists in the home's work folder."""
    script = (
        f"muster backup restore {_KIT} --yes & "
        f"until [ -e /var/lib/muster/backup-work/{marker} ] || ! kill -0 $!; do sleep 0.02; done; "
        "kill -KILL $!"
    )
    node.inside("sh", "-c", script, timeout=_SECONDS)


def test_a_killed_restore_is_finished_while_the_agent_is_a_job(house: House) -> None:
    """The job's agent must neither outlive the restore, nor start on half a home."""
    node = house.node
    ask(node, house.laptop.key, "memory", text="said after the backup")
    kill_restore_at(node, "restoring")
    assert "Finish it: muster backup restore" in house.attempt("machine", "list").stderr
    assert 0 != node.attempt("systemctl", "start", "muster-prepare").returncode
    kill_restore_at(node, "recovering/restored.json")
    assert "Finish it: muster backup restore" in house.attempt("backup", "create").stderr
    assert "monitoring: 3 online" in house.muster("backup", "restore", "--json")["restored"]
    check_everything(house)


def test_the_local_repository_leads_to_the_backups_while_the_agent_is_a_job(house: House) -> None:
    house.muster("backup", "create")
    ask(house.node, house.laptop.key, "memory", text="said after the backup")
    house.muster("machine", "add", "added-later")
    house.muster("backup", "restore", "/var/backups/muster", "--yes")
    check_everything(house)


def test_the_nightly_run_reaches_s3_with_the_kits_keys(house: House, tmp_path) -> None:
    """The server is on the control node's loopback. The laboratory has no route out."""
    node, keys = house.node, [f"{name}={value}" for name, value in s3.KEYS.items()]
    netns = lab_names(house.lab.home).machine_netns(load_record(house.lab, NAME).number)
    # The second repository copies them back.
    earlier = [house.muster("volume", "list", name, "--json") for name in house.applications]
    with s3.s3_server(netns, tmp_path):
        node.inside("env", *keys, "muster", "backup", "setup", s3.ADDRESS, timeout=_SECONDS)
        house.muster("backup", "setup", "--second", "--machine", KEEPER)
        keep_kit(house.muster)
        log = run_flow(node, "backup-home")
        assert f"The volume notes on {NAME} is in backup" in log
        assert f"All backups have a copy in sftp:{KEEPER}" in log
        assert "with the volumes notes" in run_flow(node, "check-backup")
    snapshots = list(tmp_path.glob("backups/muster/volume_*/snapshots/*"))
    assert sum(len(each) + 3 for each in earlier) == len(snapshots)
