"""The site folder: what is the user's own stays theirs, and every part of Muster finds it there."""

import hashlib
import json
import os
import subprocess
import sys
from pathlib import Path

import pytest

from cli.commands.init import init, make_site
from fleet.home.configuration import ansible_config
from fleet.home.configuration.site import (
    ansible_environment,
    ansible_variables,
    find_site,
    inventories,
)
from fleet.home.settings import CHECKOUT, load_settings
from fleet.machines.ansible.inventory_files import check_inventories
from standalone.base.errors import SetupFailed


@pytest.fixture
def site(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    """A site that `muster init` made, as the current folder."""
    make_site(tmp_path)
    monkeypatch.chdir(tmp_path)
    monkeypatch.delenv("MUSTER_CONFIG", raising=False)
    monkeypatch.delenv("MUSTER_SITE", raising=False)
    return tmp_path


def files_in(folder: Path) -> dict[str, bytes]:
    return {str(path): path.read_bytes() for path in folder.rglob("*") if path.is_file()}


def test_init_writes_only_what_is_missing(tmp_path: Path, capsys: pytest.CaptureFixture[str]):
    """An owner's files stay as they are, and a second call changes nothing and says so."""
    (tmp_path / "playbook.yaml").write_text("my own")
    (tmp_path / "notes.txt").write_text("mine")
    init(tmp_path)
    assert "my own" == (tmp_path / "playbook.yaml").read_text()
    before = files_in(tmp_path)
    assert {"muster.toml", ".gitignore", "static.yaml", "policy.yaml"} <= {
        Path(name).name for name in before
    }
    capsys.readouterr()
    init(tmp_path)
    assert before == files_in(tmp_path)
    assert "nothing was changed" in capsys.readouterr().out


def test_a_clone_is_not_made_a_site_of_its_own():
    """Its files are the product's, which the next update would touch."""
    with pytest.raises(SetupFailed, match="needs no other site"):
        init(CHECKOUT)


def test_a_site_has_playbook_policy_and_settings(site: Path):
    """The current folder counts if `muster init` made it; what a process passes on names it."""
    (site / "muster.toml").write_text("api_port = 8199\n")
    settings = load_settings()
    assert (site, site / "playbook.yaml", site / "policy.yaml", 8199) == (
        settings.site,
        settings.playbook,
        settings.agent_policy,
        settings.api_port,
    )
    assert str(site) == settings.to_environment()["MUSTER_SITE"]


def test_a_site_without_a_playbook_gets_the_products(site: Path):
    """Also where the folder is named, and another is the current one."""
    (site / "playbook.yaml").unlink()
    assert CHECKOUT / "playbook.yaml" == load_settings(site=site).playbook


def test_a_clone_is_its_own_site(tmp_path: Path, monkeypatch: pytest.MonkeyPatch):
    """Whoever edited playbook and inventory in place goes on with them."""
    monkeypatch.chdir(tmp_path)
    monkeypatch.delenv("MUSTER_SITE", raising=False)
    assert CHECKOUT == find_site(None)
    assert (CHECKOUT / "inventory",) == inventories(CHECKOUT)


def test_a_named_site_must_exist(tmp_path: Path):
    """A misspelt name would configure every machine with another playbook."""
    with pytest.raises(SetupFailed, match="no site folder"):
        load_settings(site=tmp_path / "huose")


@pytest.mark.skipif(os.geteuid() != 0, reason="gives a file to another user")
def test_the_site_of_another_user_is_taken_only_by_name(
    site: Path, monkeypatch: pytest.MonkeyPatch
):
    """Root who passes through a folder must not run its owner's playbook on all machines."""
    monkeypatch.delenv("SUDO_UID", raising=False)
    os.chown(site / ".muster-site", 4711, 4711)
    with pytest.raises(SetupFailed, match="another user"):
        find_site(None)
    assert site == find_site(".")
    monkeypatch.setenv("SUDO_UID", "4711")
    assert site == find_site(None)


def test_the_sites_roles_and_inventory_come_before_the_products(site: Path):
    """A role of the same name takes the product's place; an inventory's last source wins."""
    roles = ansible_variables(site)["ANSIBLE_ROLES_PATH"].split(os.pathsep)
    assert [str(site / "roles"), str(CHECKOUT / "roles")] == roles[:2]
    assert (CHECKOUT / "inventory", site / "inventory") == inventories(site)


def test_variables_without_an_inventory_are_refused(site: Path):
    """Ansible only says that it could not read the folder; `muster init` brings the file back."""
    (site / "inventory" / "static.yaml").unlink()
    (site / "inventory" / "host_vars").mkdir()
    with pytest.raises(SetupFailed, match=r"no inventory.*muster init"):
        check_inventories(inventories(site))
    make_site(site)
    check_inventories(inventories(site))


def test_the_sites_own_ansible_cfg_counts(site: Path):
    """What it does not set stays as the product has it, and its paths begin in the site."""
    (site / "ansible.cfg").write_text(
        "[defaults]\nforks = 50 ; many\nroles_path = galaxy:~/roles\n"
        "[ssh_connection]\nssh_args = -F ssh.cfg -o ProxyJump=gate\n"
    )
    outer = {"HOME": str(site), "PATH": os.environ["PATH"], "ANSIBLE_GATHERING": "explicit"}
    dump = subprocess.run(
        [str(Path(sys.executable).with_name("ansible-config")), "dump", "--format=json"],
        env=ansible_environment(site, site, outer),
        capture_output=True,
        check=True,
    )
    found = {each["name"]: each["value"] for each in json.loads(dump.stdout) if "name" in each}
    assert (50, "explicit") == (found["DEFAULT_FORKS"], found["DEFAULT_GATHERING"])
    assert (False, True) == (
        found["INJECT_FACTS_AS_VARS"],
        found["INVENTORY_ANY_UNPARSED_IS_FAILED"],
    )
    roles = [str(site / "roles"), str(site / "galaxy"), str(Path.home() / "roles")]
    assert [*roles, str(CHECKOUT / "roles")] == found["DEFAULT_ROLES_PATH"][:4]
    assert ["-F", str(site / "ssh.cfg"), "-o", "ProxyJump=gate"] == ansible_config.ssh_arguments(
        site
    )


def test_every_setting_of_the_products_ansible_cfg_reaches_such_a_site():
    """As a variable, or among the paths, which `ansible_variables` sets."""
    paths = {"inventory", "inventory_plugins", "callback_plugins", "roles_path"}
    names = ansible_config._settings(CHECKOUT / "ansible.cfg").keys()
    assert names == ansible_config.VARIABLES.keys() | paths


@pytest.mark.parametrize(
    ("name", "digest"),
    [
        ("playbook.yaml", "3f6c0b0b10c1e365298a2c541473f9aa9b3244d9841c4a043281875ddb7704c8"),
        (
            "inventory/static.yaml",
            "1f058d31e845821844d07c58803aaaf6a1d174820a61b4d44f6038fcc1a55c14",
        ),
        (
            "inventory/group_vars/control_nodes.yml",
            "b8f4e9452db9472fe400cbbee22f4fe732e0e5089d7bcd68707fb1d135ec4342",
        ),
    ],
)
def test_files_that_owners_edited_never_change(name: str, digest: str):
    """`git pull` stops at a file that both sides changed. New defaults go elsewhere: into a role,
    into inventory/group_vars/, or into cli/site/ for new sites.
    """
    assert digest == hashlib.sha256((CHECKOUT / name).read_bytes()).hexdigest()
