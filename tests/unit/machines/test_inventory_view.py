"""The generated inventory: what stands in it, and when it is written."""

import threading
from datetime import UTC, datetime
from pathlib import Path

import pytest
import yaml
from hypothesis import given
from hypothesis import strategies as st

from fleet.cluster.inventory import refresh, render
from fleet.home import control_node
from fleet.home.settings import Settings
from fleet.machines.records import Machine
from fleet.machines.states import MachineState

NOW = datetime(2026, 1, 2, tzinfo=UTC)
KEY = "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIJ0FQvY6dCkVrGhPn3lVKf3dP1Vv0Yk5nJ2Q5rQ4yq1s"


def machine(name: str, **changes: object) -> Machine:
    facts: dict[str, object] = {
        "id": f"id-of-{name}",
        "name": name,
        "state": MachineState.CALLED_HOME,
        "reason": None,
        "address": "10.0.0.3",
        "mac": None,
        "boot_id": None,
        "ssh_host_keys": (KEY,),
        "hardware": None,
        "created_at": NOW,
        "updated_at": NOW,
        "ready_at": None,
    }
    return Machine.model_validate(facts | changes)


def test_a_machine_has_its_variables(tmp_path: Path) -> None:
    """Address, user, key, pinned host keys and id; nothing else."""
    settings = Settings(home=tmp_path / "home", ssh_user="admin")
    hosts = yaml.safe_load(render([machine("node-1")], settings))["machines"]["hosts"]
    options = hosts["node-1"].pop("ansible_ssh_common_args")
    del hosts["node-1"]["ansible_control_path"]
    assert {
        "ansible_host": "10.0.0.3",
        "ansible_user": "admin",
        "ansible_host_key_checking": True,
        "ansible_ssh_private_key_file": str(tmp_path / "home/keys/operator_ed25519"),
        "muster_address": "10.0.0.3",
        "muster_machine_id": "id-of-node-1",
        "muster_archive_key": str(tmp_path / "home/assets/live/boot/archive-key.asc"),
    } == hosts["node-1"]
    assert "StrictHostKeyChecking=yes" in options
    assert "HostKeyAlias=id-of-node-1" in options
    assert str(tmp_path / "home/known_hosts/id-of-node-1") in options


def test_machines_at_one_address_share_no_connection(tmp_path: Path) -> None:
    """Ansible would otherwise run one's tasks on the other, without checking its host key."""

    def socket(home: str, one: Machine) -> str:
        view = yaml.safe_load(render([one], Settings(home=tmp_path / home)))
        return view["machines"]["hosts"][one.name]["ansible_control_path"]

    first, reinstalled = machine("node-1"), machine("node-1", ssh_host_keys=("ssh-ed25519 new",))
    others = {socket("b", first), socket("a", machine("node-2")), socket("a", reinstalled)}
    assert 4 == len({socket("a", first), *others})


def test_a_control_node_knows_itself(tmp_path: Path) -> None:
    """Roles treat the computer that runs them differently: only it has this variable."""
    units = tmp_path / "units"
    units.mkdir()
    assert not control_node.addresses(units)
    (units / "muster.target").touch()
    own = control_node.addresses(units)
    fleet = [machine("control-1", address="127.0.0.1"), machine("node-1")]
    hosts = yaml.safe_load(render(fleet, Settings(home=tmp_path), own))["machines"]["hosts"]
    assert str(tmp_path) == hosts["control-1"]["muster_here"]["folders"]["home"]
    assert "muster_here" not in hosts["node-1"]


@pytest.mark.parametrize(
    "changes",
    [
        {"state": MachineState.RETIRED},
        {"state": MachineState.INSTALLING},
        {"state": MachineState.INSTALLED},
        {"address": None},
        {"ssh_host_keys": None},
        {"ssh_host_keys": ()},
    ],
)
def test_machines_that_cannot_be_managed_are_left_out(
    changes: dict[str, object], tmp_path: Path
) -> None:
    """Retired, being installed, or never called home."""
    text = render([machine("node-1", **changes)], Settings(home=tmp_path))
    assert {"machines": {"hosts": {}}} == yaml.safe_load(text)


def test_groups_are_below_all_machines(tmp_path: Path) -> None:
    """Those that can be managed are in their groups; a group called as a machine is left out."""
    fleet = [
        machine("node-1", labels={"rack": "attic", "old": ""}),
        machine("node-2", labels={"rack": "attic"}, address=None),
        machine("old"),
    ]
    view = yaml.safe_load(render(fleet, Settings(home=tmp_path)))["machines"]
    assert {"rack_attic": {"hosts": {"node-1": None}}} == view["children"]
    assert {"rack": "attic", "old": ""} == view["hosts"]["node-1"]["muster_labels"]


@given(st.permutations(["a", "b", "c", "d"]))
def test_order_does_not_matter(names: list[str]) -> None:
    """Equal machines make equal bytes."""
    settings = Settings(home=Path("/nowhere"))
    expected = render([machine(name) for name in sorted(names)], settings)
    assert expected == render([machine(name) for name in names], settings)


def test_remote_text_never_reaches_the_file(tmp_path: Path) -> None:
    """Hardware, reason and MAC may say what they like."""
    evil = "{{ lookup('pipe', 'id') }}"
    text = render(
        [machine("node-1", reason=evil, mac=evil, boot_id=evil, hardware={"cpu_model": evil})],
        Settings(home=tmp_path),
    )
    assert "lookup" not in text


def test_an_unchanged_view_is_not_written(tmp_path: Path) -> None:
    """The second refresh leaves content and time of the file alone."""
    settings = Settings(home=tmp_path)
    first = refresh(settings, lambda: [machine("b"), machine("a"), machine("c", address=None)])
    assert (True, ("a", "b")) == (first.changed, first.machines)
    before = first.path.stat()
    again = refresh(settings, lambda: [machine("a"), machine("b")])
    assert not again.changed
    assert (before.st_mtime_ns, before.st_ino) == (
        first.path.stat().st_mtime_ns,
        first.path.stat().st_ino,
    )
    assert refresh(settings, lambda: [machine("a")]).changed
    assert ["machines.yaml"] == [path.name for path in settings.inventory_dir.iterdir()]


def test_a_slow_run_takes_no_new_machine_out(tmp_path: Path) -> None:
    """Who begins first and writes last would write what it saw before the other's machine came."""
    settings = Settings(home=tmp_path)
    known = [machine("a")]
    late = threading.Thread(target=refresh, args=(settings, lambda: list(known)))

    def read_slowly() -> list[Machine]:
        seen = list(known)
        known.append(machine("b"))
        late.start()
        late.join(0.3)
        return seen

    view = refresh(settings, read_slowly)
    late.join(10)
    assert {"a", "b"} == set(yaml.safe_load(view.path.read_text())["machines"]["hosts"])
