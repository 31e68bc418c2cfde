"""A control node that is also one of its own machines."""

import re
import subprocess
import sys
from pathlib import Path

import pytest
import yaml

from standalone.base.product import PRODUCT
from standalone.updater.control_node import OF_MEMBERS

OWN_ROLES = {"provisioning_api", "pxe_server", "bootstrap_agent"}


@pytest.mark.parametrize("is_self", [True, False])
def test_the_playbook_does_not_read_its_own_moved_settings(tmp_path: Path, is_self: bool) -> None:
    unreadable = f"{{{{ lookup('file', '{tmp_path}/of-root.json') | from_json }}}}"
    variables = {"provisioning_api_moved_settings": unreadable}
    variables |= {"muster_here": "yes"} if is_self else {}
    play = {"hosts": "localhost", "roles": ["provisioning_api"]}
    (file := tmp_path / "play.yaml").write_text(yaml.safe_dump([play | {"vars": variables}]))
    command = [sys.executable, "-m", "ansible", "playbook", "--check", "--tags=always", file]
    done = subprocess.run(
        command, cwd=PRODUCT, input="", capture_output=True, text=True, check=False
    )
    assert (is_self, is_self) == (done.returncode == 0, "of-root" not in done.stdout), done


def test_a_rollback_keeps_the_units_of_the_members_roles() -> None:
    roles = [each for each in PRODUCT.glob("roles/*") if each.name not in OWN_ROLES]
    text = "".join(file.read_text() for role in roles for file in role.rglob("*.yml"))
    units = set(re.findall(r"muster-[a-z-]+\.(?:service|timer|socket|path)", text))
    assert "muster-job-names.service" in units
    assert [] == [each for each in units if not OF_MEMBERS.match(each)]
    assert not OF_MEMBERS.match("muster-dnsmasq.service")
