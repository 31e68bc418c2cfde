"""Groups of the owner's inventory in a selection, as the real ansible-inventory reads them."""

import subprocess
from pathlib import Path

import pytest

from fleet.cluster import inventory
from fleet.home.settings import Settings
from fleet.machines.ansible.inventory_groups import with_inventory_groups
from fleet.machines.records import Machine
from fleet.machines.selection import select
from standalone.base.errors import UnknownMachine
from standalone.base.product import PRODUCT
from tests.unit.machines.test_inventory_view import machine

FLEET = [machine("pc-1"), machine("pc-2"), machine("nas", labels={"rack": "attic"})]
INI = """
[Class-Room]
pc-[1:2]
unregistered
[school:children]
Class-Room
rack_attic
[rack_attic]
"""


@pytest.fixture
def settings(tmp_path: Path) -> Settings:
    (tmp_path / "home").mkdir()
    (tmp_path / "site/inventory").mkdir(parents=True)
    example = (PRODUCT / "cli/site/inventory/static.yaml").read_text()
    (tmp_path / "site/inventory/static.yaml").write_text(example)
    return Settings(home=tmp_path / "home", site=tmp_path / "site")


def names(settings: Settings, selection: str, fleet: list[Machine] = FLEET) -> list[str]:
    served = [each.model_dump_json() for each in with_inventory_groups(settings, fleet)]
    known = [Machine.model_validate_json(each) for each in served]
    return [each.name for each in select(selection, known)]


def test_ansible_is_asked_only_after_a_change(
    settings: Settings, monkeypatch: pytest.MonkeyPatch
) -> None:
    asked, run = [], subprocess.run
    monkeypatch.setattr(subprocess, "run", lambda *a, **k: asked.append(a) or run(*a, **k))
    assert (["nas"], 0) == (names(settings, "rack=attic"), len(asked))

    (settings.site / "inventory/hosts").write_text(INI)
    assert ["pc-1", "pc-2"] == names(settings, "Class-Room")
    assert ["nas"] == names(settings, "school,!class_room")
    assert ["pc-1"] == names(settings, "school", [machine("pc-1"), machine("nas")])
    assert 1 == len(asked)

    (settings.site / "inventory/hosts").write_text("[school]\npc-1 {broken\n")
    for _ in range(2):
        with pytest.raises(UnknownMachine):
            names(settings, "all,!school")
    assert 2 == len(asked)


def test_a_plugin_sees_the_registrys_machines(settings: Settings) -> None:
    rule = "plugin: ansible.builtin.constructed\ngroups:\n  pcs: \"'pc' in inventory_hostname\"\n"
    (settings.site / "inventory/rules.yml").write_text(rule)
    inventory.refresh(settings, lambda: FLEET)
    assert ["pc-1", "pc-2"] == names(settings, "pcs")
