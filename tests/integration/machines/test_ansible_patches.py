"""Each patch changes what Ansible does. If an assertion about `stock` fails, delete that patch."""

import os
import subprocess
import sys
from pathlib import Path

import pytest

from standalone.base.product import PRODUCT

PLAYBOOK = """
- hosts: localhost
  gather_facts: false
  tasks:
    - ansible.builtin.ping: {data: "{{ 'a' | basename }}"}
    - own: {}
      when: "'b' | basename == 'b'"
"""
OWN_MODULE = """#!/usr/bin/python3
from ansible.module_utils.basic import AnsibleModule
AnsibleModule({}).exit_json()
"""
# Stands for an Ansible whose private name has moved.
FAKE_MOVE = """
from ansible.plugins.callback import CallbackBase
from ansible.plugins.loader import module_utils_loader
module_utils_loader._get_paths = None
class CallbackModule(CallbackBase):
    CALLBACK_VERSION = 2.0
    CALLBACK_TYPE = "notification"
"""
PACKED = "ANSIBALLZ: Creating module"
FILTER_LOADED = "Loading FilterModule 'core'"


def make_site(folder: Path) -> Path:
    (folder / "site.yaml").write_text(PLAYBOOK)
    (folder / "library").mkdir()
    (folder / "library" / "own.py").write_text(OWN_MODULE)
    return folder


def play(site: Path, *arguments: str, is_patched: bool = True, status: int = 0) -> str:
    """Run the site's playbook on this host; return all that Ansible logs."""
    environment = {
        "PATH": os.environ["PATH"],
        "HOME": str(site),
        "LC_ALL": "C.UTF-8",
        "ANSIBLE_DEBUG": "1",
        "ANSIBLE_PIPELINING": "1",
        "MUSTER_LOCAL_PLAYS": "1",
        "MUSTER_MODULE_CACHE": str(site / "cache"),
    }
    if is_patched:
        environment["ANSIBLE_CALLBACK_PLUGINS"] = str(PRODUCT / "tasks/machines/ansible/plugins")
    done = subprocess.run(
        [Path(sys.executable).parent / "ansible-playbook", "site.yaml", *arguments],
        cwd=site,
        stdout=subprocess.PIPE,
        stderr=subprocess.STDOUT,
        text=True,
        check=False,
        timeout=240,
        env=environment,
    )
    assert status == done.returncode, done.stdout[-3000:]
    assert "Callback dispatch" not in done.stdout
    return done.stdout


@pytest.fixture(scope="module")
def site(tmp_path_factory: pytest.TempPathFactory) -> Path:
    return make_site(tmp_path_factory.mktemp("site"))


@pytest.fixture(scope="module")
def stock(site: Path) -> str:
    """The log of a second run without patches."""
    play(site, is_patched=False)
    return play(site, is_patched=False)


@pytest.fixture(scope="module")
def patched(site: Path) -> str:
    """The log of a second run with patches, under a limit."""
    play(site)
    return play(site, "--inventory=other,", "--limit=other")


def test_a_play_for_localhost_runs_under_a_limit(site: Path, patched: str) -> None:
    stock = play(site, "--inventory=other,", "--limit=other", is_patched=False)
    assert "ok: [localhost]" not in stock
    assert "ok: [localhost]" in patched


def test_workers_inherit_the_filters(stock: str, patched: str) -> None:
    assert FILTER_LOADED in stock[stock.index("TASK [") :]
    assert FILTER_LOADED not in patched[patched.index("TASK [") :]


def test_only_built_in_modules_come_from_the_cache(stock: str, patched: str) -> None:
    assert 2 == stock.count(PACKED)
    assert 1 == patched.count(PACKED)


def test_a_cache_is_ignored_if_others_can_write_it_or_modules_are_replaced(tmp_path: Path) -> None:
    play(make_site(tmp_path))
    (kept,) = (tmp_path / "cache").iterdir()
    kept.chmod(0o777)
    assert 2 == play(tmp_path).count(PACKED)

    kept.chmod(0o700)
    (tmp_path / "module_utils").mkdir()
    assert 2 == play(tmp_path).count(PACKED)


def test_ansible_still_has_no_variable_for_its_poll_interval() -> None:
    """With one, the interval belongs in ansible.cfg and `ansible_config.VARIABLES`."""
    from ansible.config.manager import ConfigManager  # noqa: PLC0415

    stock = ConfigManager().get_configuration_definition("DEFAULT_INTERNAL_POLL_INTERVAL")
    assert ([], 0.001) == (stock["env"], stock["default"])


def test_a_moved_name_ends_the_run_before_its_first_task(tmp_path: Path) -> None:
    (make_site(tmp_path) / "callback_plugins").mkdir()
    (tmp_path / "callback_plugins" / "fake_move.py").write_text(FAKE_MOVE)
    log = play(tmp_path, status=1)
    assert "Muster's patches do not fit this version of Ansible" in log
    assert "TASK [" not in log
