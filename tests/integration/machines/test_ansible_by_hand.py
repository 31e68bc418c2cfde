"""What Ansible's own programs make of the checkout, without a machine."""

import json
import os
import subprocess
import sys
from datetime import UTC, datetime
from pathlib import Path

import pytest

from fleet.base.names import RESERVED_NAMES
from fleet.cluster.inventory import render
from fleet.home.settings import Settings
from fleet.machines.registry import machines
from runtime.opening import registry
from standalone.base.product import PRODUCT
from tests.support.sample_fleet import add_machine
from tests.unit.machines.test_inventory_view import machine

PROGRAMS = Path(sys.executable).parent


def run_by_hand(
    home: Path, program: str, *arguments: str, **more: str
) -> subprocess.CompletedProcess[str]:
    """Run one of Ansible's programs in the checkout, as somebody whose MUSTER_HOME is `home`."""
    kept = {name: value for name, value in os.environ.items() if not name.startswith("ANSIBLE_")}
    environment = {
        "MUSTER_HOME": str(home),
        "ANSIBLE_NOCOLOR": "1",
        "PYTHONWARNINGS": "ignore:DSA is deprecated",  # about one of Ansible's own imports
        "PATH": f"{PROGRAMS}:{os.environ['PATH']}",
    }
    return subprocess.run(
        [str(PROGRAMS / program), *arguments],
        capture_output=True,
        text=True,
        check=False,
        cwd=PRODUCT,
        timeout=280,
        env=kept | environment | more,
    )


def write_view(home: Path, text: str) -> None:
    (home / "inventory").mkdir()
    (home / "inventory" / "machines.yaml").write_text(text)


def test_inventory_without_machines_is_no_cause_for_warnings(tmp_path: Path) -> None:
    """Before the first machine the inventory is quiet and has no hosts; its groups are reserved."""
    done = run_by_hand(tmp_path, "ansible-inventory", "--list")
    assert done.stderr == ""
    inventory = json.loads(done.stdout)
    assert inventory["_meta"]["hostvars"] == {}
    assert set(inventory) - {"_meta"} <= RESERVED_NAMES


def test_playbook_without_machines_is_no_cause_for_warnings(tmp_path: Path) -> None:
    """Before the first machine the playbook has nothing to do and nothing to warn of."""
    done = run_by_hand(tmp_path, "ansible-playbook", "playbook.yaml")
    assert (done.returncode, done.stderr) == (0, "")


def test_the_home_may_stand_in_the_settings(tmp_path: Path) -> None:
    """As it does for every other command."""
    write_view(tmp_path, "machines: {hosts: {node-1: {ansible_host: 192.0.2.7}}}")
    config = tmp_path / "muster.toml"
    config.write_text(f'home = "{tmp_path}"\n')
    listed = ("ansible-inventory", "--list")
    done = run_by_hand(tmp_path, *listed, MUSTER_HOME="", MUSTER_CONFIG=str(config))
    assert "node-1" in json.loads(done.stdout)["_meta"]["hostvars"]


def test_machines_of_the_view_join_the_hand_kept_groups(tmp_path: Path) -> None:
    """A machine of the view is in `machines`, with the group's variables, and in its own groups."""
    labelled = machine("node-1", address="192.0.2.7", labels={"media": "", "rack": "attic"})
    write_view(tmp_path, render([labelled], Settings(home=tmp_path)))
    done = run_by_hand(tmp_path, "ansible-inventory", "--list")
    assert done.stderr == ""
    inventory = json.loads(done.stdout)
    assert inventory["media"]["hosts"] == inventory["rack_attic"]["hosts"] == ["node-1"]
    assert {"media", "rack_attic"} <= set(inventory["machines"]["children"])
    variables = inventory["_meta"]["hostvars"]["node-1"]
    assert variables["ansible_host"] == "192.0.2.7"
    assert "common_authorized_keys" in variables


@pytest.mark.parametrize("role", ["consul", "nomad"])
def test_members_use_the_registrys_address_despite_ansible_host(tmp_path: Path, role: str) -> None:
    """A control node's `ansible_host` is its card to the home network, not the one to the PCs."""
    server = machine("control-1", address="192.0.2.1", labels={"cluster": "server"})
    write_view(tmp_path, render([server], Settings(home=tmp_path)))
    hosts = {"control-1": {"ansible_host": "198.51.100.1"}, "other": {"ansible_host": "192.0.2.2"}}
    (own := tmp_path / "own.yaml").write_text(json.dumps({"cluster_server": {"hosts": hosts}}))
    done = run_by_hand(
        *(tmp_path, "ansible", "control-1", "-i", "inventory", "-i", str(own), "-c", "local"),
        *("-e", f"@roles/{role}/defaults/main.yml", "-m", "ansible.builtin.debug"),
        *("-a", f"msg='{{{{ {role}_address }}}} joins {{{{ {role}_servers | join(\",\") }}}}'"),
    )
    assert "192.0.2.1 joins 192.0.2.1,192.0.2.2" in done.stdout, done.stdout + done.stderr


def test_ssh_avoids_an_ansible_host_that_the_machine_has_left(settings, tmp_path):
    hosts = {"stale": {"ansible_host": "127.0.0.2"}, "card": {"ansible_host": "127.0.0.9"}}
    with registry(settings) as opened, opened.write() as session:
        for name in hosts:
            add_machine(session, settings, name, hours=1)
            for address in ("127.0.0.2", "127.0.0.3", "127.0.0.4"):
                machines.readdress(session, name, address, now=datetime.now(UTC))
        fleet = machines.listing(session)
    enrolled = [machine(m.name, address=m.address, variables=m.variables) for m in fleet]
    write_view(tmp_path, render(enrolled, settings))
    (own := tmp_path / "own.yaml").write_text(json.dumps({"machines": {"hosts": hosts}}))
    done = run_by_hand(
        *(tmp_path, "ansible", "all", "-i", "inventory", "-i", str(own), "-m", "raw"),
        *("-a", "is-{{inventory_hostname}}", "-e", "ansible_ssh_executable=echo"),
    )
    assert "127.0.0.4 is-stale" in done.stdout, done.stdout + done.stderr
    assert "127.0.0.9 is-card" in done.stdout


def test_unsafe_text_in_the_view_stays_text(tmp_path: Path) -> None:
    """A value marked `!unsafe` is printed as it stands, its braces never evaluated."""
    write_view(tmp_path, "machines: {hosts: {node-1: {model: !unsafe '{{ 6 * 7 }}'}}}")
    ask = ("node-1", "--connection", "local", "-m", "ansible.builtin.debug", "-a", "var=model")
    done = run_by_hand(tmp_path, "ansible", *ask)
    assert done.returncode == 0, done.stderr
    assert "{{ 6 * 7 }}" in done.stdout


@pytest.mark.parametrize("text", ["machines: [", "just words", ""])
def test_a_broken_view_is_an_error(tmp_path: Path, text: str) -> None:
    """A view that cannot be read stops the playbook; it never passes for a fleet of none."""
    write_view(tmp_path, text)
    done = run_by_hand(tmp_path, "ansible-playbook", "playbook.yaml")
    assert done.returncode != 0
    assert "registry.yaml" in done.stderr
