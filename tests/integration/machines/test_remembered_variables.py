"""Variables that operations have set: in the registry, and as Ansible reads them."""

import json
import os
import subprocess
import sys
from pathlib import Path

from fleet.cluster import inventory
from fleet.home.configuration.site import ansible_environment
from fleet.home.settings import Settings
from fleet.machines import owner_keys
from fleet.machines.registry import machines
from fleet.machines.registry.database import Registry
from fleet.machines.registry.variables import remember
from tests.support.enrolled import key
from tests.support.health import add_ready


def test_variables_and_their_keys_are_set_and_removed_but_never_served(registry: Registry) -> None:
    add_ready(registry, "pc-1")
    steps = [
        (("zone", "UTC"), True),
        (("zone", "UTC"), False),
        (("users", {"sudo": True}, "anna"), True),
        (("users", False, "bob"), True),
        (("users", None, "anna"), True),
        (("units", {}, "cron"), True),
        (("units", None, "cron"), True),
        (("zone", None), True),
        (("unset", None, "key"), False),
    ]
    for arguments, changes in steps:
        with registry.write() as session:
            assert changes == remember(session, "pc-1", *arguments), arguments
    with registry.read() as session:
        machine = machines.get(session, "pc-1")
    assert {"users": {"bob": False}} == machine.variables
    assert "bob" not in f"{machine!r}{machine.model_dump_json()}"


def test_ansible_takes_no_value_for_a_template(sqlite_url: str, make_registry, tmp_path: Path):
    settings, registry = Settings(home=tmp_path / "home"), make_registry(sqlite_url)
    add_ready(registry, "pc-1", address="127.0.0.1", ssh_host_keys=[key("a")])
    user, own = {"ssh_keys": ["{{ 6 * 7 }}", "no"]}, f"{key('b')} {{% raw %}}"
    owner_keys.update(settings, lambda _: [own])
    with registry.write() as session:
        remember(session, "pc-1", "common_users", user, "anna")
        inventory.refresh(settings, lambda: machines.listing(session))
    program = Path(sys.executable).with_name("ansible")
    subprocess.run(
        [program, "pc-1", "-m", "debug", "-a", "var=muster_remembered", "--tree", tmp_path],
        env=ansible_environment(settings.site, settings.home, os.environ),
        stdin=subprocess.DEVNULL,
        capture_output=True,
        check=True,
    )
    read = json.loads((tmp_path / "pc-1").read_text())["muster_remembered"]
    assert {"common_users": {"anna": user}, "common_owner_keys": [own]} == read
