"""A new control node gets the site, the settings and the ports of the Muster that it replaces."""

import json
import os
from pathlib import Path

import pytest
import yaml

from fleet.backups.contents import MANIFEST, Manifest
from standalone.base.errors import SetupFailed
from tasks.home.control_node import computer, install_plan, owner_settings, predecessor

PORTS = {"pxe_server_moved_https_listen": ["8143"], "pxe_server_moved_http_listen": ["8180"]}
GROUP_VARS = "inventory/group_vars/machines.yaml"


def write(folder: Path, files: dict[str, str]) -> None:
    for name, text in files.items():
        (folder / name).parent.mkdir(parents=True, exist_ok=True)
        (folder / name).write_text(text)


def read_backup(folder: Path, engine, site: dict[str, str]) -> predecessor.Predecessor:
    manifest = Manifest(
        muster="0.5.0",
        registry_revision="0001",
        databases={"registry": engine},
        site=None,
        files={},
        cluster_snapshot=None,
        count=len(site),
        places={"secrets": Path("site/secrets.yaml")},
    )
    write(folder / "site", site)
    write(folder, {MANIFEST: manifest.model_dump_json()})
    return predecessor.of_backup(folder)


def test_a_moved_control_node_passes_on_its_ports_but_not_its_address(tmp_path: Path) -> None:
    entry = PORTS | {predecessor.MOVED: "{{ lookup() }}", "pxe_server_address": "192.0.2.7"}
    site = {
        "inventory/installed-attic.yaml": yaml.dump({"control_nodes": {"hosts": {"attic": entry}}}),
        "muster.toml": "connect_timeout = 30",
        GROUP_VARS: "a: 1",
    }
    old = read_backup(tmp_path, "postgresql", site)
    assert PORTS | {predecessor.MOVED: {}} == old.variables
    assert ({"connect_timeout": 30}, [Path(GROUP_VARS)]) == (old.settings, list(old.files))


def test_a_laptop_keeps_what_describes_it(tmp_path: Path) -> None:
    toml = 'home = "/home/me"\nlan_http_port = 8180\ndns_token = "hush"'
    site = {"muster.toml": toml, "secrets.yaml": "", "roles/common/files/added": ""}
    old = read_backup(tmp_path, "sqlite", site)
    assert (PORTS, {"dns_token": "hush"}, {}) == (old.variables, old.settings, old.files)
    assert ("home", "lan_http_port") == old.left_out


def test_corrections_survive_another_attempt(tmp_path: Path) -> None:
    old = read_backup(tmp_path / "backup", "postgresql", {GROUP_VARS: "saved", "a.nomad": "saved"})
    write(site := tmp_path / "site", {"a.nomad": "corrected", "muster.toml": "voice = true"})
    predecessor.add_files(old, site)
    owner_settings.add({"voice": False, "offline": True}, site / "muster.toml")
    assert ["saved", "corrected"] == [(site / x).read_text() for x in (GROUP_VARS, "a.nomad")]
    assert {"voice": True, "offline": True} == owner_settings.read(site / "muster.toml")


@pytest.mark.parametrize(("age", "timeout"), [(60, 40), (-60, 30)])
def test_after_a_rollback_the_newer_settings_win(tmp_path: Path, age: int, timeout: int) -> None:
    moved = {"connect_timeout": 30, "stt_key": '{{ "“ä😀\x7f\\\n', "experts": ["a"]}
    legacy, file = tmp_path / "moved-settings.json", tmp_path / "site/muster.toml"
    write(tmp_path, {legacy.name: json.dumps(moved), "site/muster.toml": "connect_timeout = 40"})
    os.utime(legacy, (0, file.stat().st_mtime - age))
    owner_settings.add({}, file)
    assert not legacy.exists()
    assert moved | {"connect_timeout": timeout} == owner_settings.read(file)


def test_only_musters_own_nginx_may_hold_the_ports(tmp_path: Path) -> None:
    def check(program: str) -> None:
        listeners = dict.fromkeys((80, 443), f"{program} (process 7)")
        install_plan.check_ports(listeners, {}, owns_nginx=computer.owns_nginx(tmp_path))

    write(tmp_path, {"conf.d/muster-compose.conf": "", "sites-enabled/default": ""})
    check("nginx")
    with pytest.raises(SetupFailed, match="443 by caddy"):
        check("caddy")
    write(tmp_path, {"sites-enabled/blog": ""})
    with pytest.raises(SetupFailed, match="443 by nginx"):
        check("nginx")
