"""Ansible's packed modules are kept between runs, with ansible-playbook itself on this host."""

import os
import subprocess
import sys
from pathlib import Path

from fleet.home.settings import CHECKOUT

PLAYBOOK = "- {hosts: localhost, gather_facts: false, tasks: [ansible.builtin.ping: {}, own: {}]}"
OWN_MODULE = """#!/usr/bin/python3
from ansible.module_utils.basic import AnsibleModule
AnsibleModule({}).exit_json()
"""


def modules_packed(site: Path) -> int:
    """Run the site's playbook; return how many modules Ansible had to pack."""
    done = subprocess.run(
        [Path(sys.executable).parent / "ansible-playbook", "site.yaml"],
        cwd=site,
        capture_output=True,
        text=True,
        check=True,
        timeout=120,
        env={
            "PATH": os.environ["PATH"],
            "HOME": str(site),
            "LC_ALL": "C.UTF-8",
            "ANSIBLE_DEBUG": "1",
            "ANSIBLE_PIPELINING": "1",
            "ANSIBLE_CALLBACK_PLUGINS": str(CHECKOUT / "tasks/machines/ansible/plugins"),
            "MUSTER_MODULE_CACHE": str(site / "cache"),
        },
    )
    assert "Callback dispatch" not in done.stderr, done.stderr
    return (done.stdout + done.stderr).count("ANSIBALLZ: Creating module")


def test_only_unchanged_built_in_modules_come_from_a_private_cache(tmp_path: Path) -> None:
    (tmp_path / "site.yaml").write_text(PLAYBOOK)
    (tmp_path / "library").mkdir()
    (tmp_path / "library" / "own.py").write_text(OWN_MODULE)
    assert 2 == modules_packed(tmp_path)
    assert 1 == modules_packed(tmp_path)

    (kept,) = (tmp_path / "cache").iterdir()
    kept.chmod(0o777)
    assert 2 == modules_packed(tmp_path)

    kept.chmod(0o700)
    (tmp_path / "module_utils").mkdir()
    assert 2 == modules_packed(tmp_path)


def test_the_modules_of_the_role_common_are_packed_before_their_tasks(tmp_path: Path) -> None:
    (tmp_path / "roles" / "common").mkdir(parents=True)
    play = "- hosts: localhost\n  gather_facts: false\n  roles: [common]\n"
    (tmp_path / "site.yaml").write_text(play)
    modules_packed(tmp_path)
    (tmp_path / "site.yaml").write_text(f"{play}  tasks: [stat: {{path: /}}]")
    assert 0 == modules_packed(tmp_path)
