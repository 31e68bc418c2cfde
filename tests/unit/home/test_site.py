"""The site folder: what is the user's own stays theirs, and every part of Muster finds it there."""

import json
import os
import shutil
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
from fleet.home.settings import load_settings
from fleet.machines.ansible.inventory_files import check_inventories
from runtime import own_site
from standalone.base.errors import SetupFailed
from standalone.base.product import PRODUCT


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


def test_init_in_a_clone_fills_its_site(tmp_path: Path, monkeypatch: pytest.MonkeyPatch):
    monkeypatch.setattr("cli.commands.init.OWN_SITE", tmp_path)
    init(PRODUCT)
    assert (tmp_path / "policy.yaml").exists()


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
    assert PRODUCT / "playbook.yaml" == load_settings(site=site).playbook


def test_a_clone_has_a_site_of_its_own(tmp_path: Path, monkeypatch: pytest.MonkeyPatch):
    """A control node that 0.7.0 installed names the clone itself."""
    monkeypatch.chdir(tmp_path)
    assert PRODUCT / "site" == find_site(None)
    monkeypatch.setattr("fleet.home.configuration.site.OWN_SITE", tmp_path)
    assert (tmp_path, tmp_path) == (find_site(PRODUCT), load_settings(site=PRODUCT).site)


@pytest.mark.parametrize("name", ["muster.toml", "policy.yaml"])
def test_a_file_beside_the_clones_site_is_not_ignored(name: str, tmp_path: Path, monkeypatch):
    (site := tmp_path / "site").mkdir()
    monkeypatch.setattr(own_site, "PRODUCT", tmp_path)
    monkeypatch.setattr(own_site, "OWN_SITE", site)
    (tmp_path / name).touch()
    own_site.prepare(["--site", str(tmp_path.parent), "up"])
    with pytest.raises(SetupFailed, match=f"does not read {name}"):
        own_site.prepare([f"--site={site}", "up"])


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
    assert [str(site / "roles"), str(PRODUCT / "roles")] == roles[:2]
    assert (PRODUCT / "inventory", site / "inventory") == inventories(site)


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
    assert [*roles, str(PRODUCT / "roles")] == found["DEFAULT_ROLES_PATH"][:4]
    assert ["-F", str(site / "ssh.cfg"), "-o", "ProxyJump=gate"] == ansible_config.ssh_arguments(
        site
    )


def test_every_setting_of_the_products_ansible_cfg_reaches_such_a_site():
    """As a variable, or among the paths and plugins, which Muster names itself."""
    paths = {"enable_plugins", "inventory", "inventory_plugins", "callback_plugins", "roles_path"}
    names = ansible_config._settings(PRODUCT / "ansible.cfg").keys()
    assert names == ansible_config.VARIABLES.keys() | paths


@pytest.mark.parametrize("has_site", [True, False])
def test_ansible_by_hand_reads_the_clones_site(tmp_path: Path, has_site: bool):
    shutil.copy(PRODUCT / "ansible.cfg", tmp_path)
    shutil.copytree(PRODUCT / "inventory", tmp_path / "inventory")
    if has_site:
        (own := tmp_path / "site/inventory/host_vars").mkdir(parents=True)
        (own / "../static.yaml").resolve().write_text("machines: {hosts: {nas: }}")
        (own / "nas.yaml").write_text("room: attic")
    listed = subprocess.check_output(
        [Path(sys.executable).with_name("ansible-inventory"), "--list"],
        cwd=tmp_path,
        env={"HOME": str(tmp_path), "MUSTER_HOME": str(tmp_path), "LC_ALL": "C.UTF-8"},
        stdin=subprocess.DEVNULL,
    )
    assert has_site == (b'"room": "attic"' in listed)
