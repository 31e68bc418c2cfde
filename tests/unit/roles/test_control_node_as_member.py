"""A control node that is also one of its own machines."""

import subprocess
import sys
from pathlib import Path

import pytest
import yaml

from fleet.settings import CHECKOUT


@pytest.mark.parametrize("is_self", [True, False])
def test_the_playbook_does_not_read_its_own_moved_settings(tmp_path: Path, is_self: bool) -> None:
    unreadable = f"{{{{ lookup('file', '{tmp_path}/of-root.json') | from_json }}}}"
    variables = {"provisioning_api_moved_settings": unreadable}
    variables |= {"muster_here": "yes"} if is_self else {}
    play = {"hosts": "localhost", "roles": ["provisioning_api"]}
    (file := tmp_path / "play.yaml").write_text(yaml.safe_dump([play | {"vars": variables}]))
    command = [sys.executable, "-m", "ansible", "playbook", "--check", "--tags=always", file]
    done = subprocess.run(
        command, cwd=CHECKOUT, input="", capture_output=True, text=True, check=False
    )
    assert (is_self, is_self) == (done.returncode == 0, "of-root" not in done.stdout), done
