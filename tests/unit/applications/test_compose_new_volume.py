"""What the runner changes on a member for a new application's volume."""

import json

import new_volume
import pytest

from clients.cluster import new_volumes
from standalone.base.product import PRODUCT

CHECK = "ExecStartPre=/usr/local/sbin/nomad-check-volumes"


def settings(*, raw_exec=True, **volumes):
    plugin = {"raw_exec": {"config": {"enabled": raw_exec}}}
    return json.dumps({"client": {"host_volume": volumes}, "plugin": plugin})


@pytest.fixture
def member(tmp_path, monkeypatch):
    for name in "SETTINGS", "LOADED", "UNIT", "DROP_IN", "LINKS":
        monkeypatch.setattr(new_volume, name, tmp_path / name)
    monkeypatch.setattr(new_volume, "_reload_units", lambda: True)
    new_volume.UNIT.write_text(f"[Service]\n{CHECK} pc-1 first Zoo\nExecStart=nomad\n")
    for file in new_volume.SETTINGS, new_volume.LOADED:
        file.write_text(settings(first={"path": "/srv/first"}))
    return tmp_path


def test_the_next_start_checks_the_volume_and_deletes_its_link(member):
    folder = member / "srv/shop"
    for _ in range(2):
        assert new_volume.add_volume("shop", str(folder))
    assert f"\n{CHECK} pc-1 first shop Zoo\n" in new_volume.UNIT.read_text()
    assert f"rm -rf {new_volume.LINKS}\n" in new_volume.DROP_IN.read_text()
    offered = json.loads(new_volume.SETTINGS.read_text())["client"]["host_volume"]
    assert {"first": "/srv/first", "shop": str(folder)} == {
        k: x["path"] for k, x in offered.items()
    }
    assert folder == (new_volume.LINKS / folder.relative_to("/")).resolve()
    assert (0o700, 0o600) == tuple(x.stat().st_mode & 0o777 for x in (folder, new_volume.SETTINGS))


@pytest.mark.parametrize(
    ("file", "text"),
    [("UNIT", "[Service]\n"), ("SETTINGS", settings(raw_exec=False)), ("LOADED", "{}")],
)
def test_a_member_without_the_check_or_the_driver_is_left_to_the_role(member, file, text):
    (member / file).write_text(text)
    before = {each: each.read_text() for each in member.iterdir()}
    assert not new_volume.add_volume("shop", str(member / "shop"))
    assert before == {each: each.read_text() for each in member.iterdir()}


def test_the_role_the_runner_and_muster_agree():
    unit = (PRODUCT / "roles/nomad/templates/nomad.service.j2").read_text()
    assert new_volume._CHECK.search(unit)
    assert str(new_volume.LOADED) in unit
    assert "/srv/shop" == new_volumes.folder_of(f"{new_volume.LINKS}/srv/shop")
    assert "" == new_volumes.folder_of("/srv/shop")
