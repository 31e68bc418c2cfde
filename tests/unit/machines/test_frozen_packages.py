"""What is frozen is enough for a machine that has no other source of packages."""

import re

import yaml

from standalone.base.product import PRODUCT
from tasks.machines.assets.apt_index import CLUSTER, HEALTH, MDNS, SYSTEM

ROLE = PRODUCT / "roles" / "common"


def test_the_frozen_mirror_has_what_every_machine_gets() -> None:
    """The role's packages, those of its features among them: it runs where nothing else is near."""
    always = yaml.safe_load((ROLE / "defaults/main.yml").read_text())["common_packages"]
    wanted = yaml.safe_load((ROLE / "vars/main.yml").read_text())["__common_packages_wanted"]
    features = re.findall(r"\['([a-z0-9.+-]+)'\]", wanted)
    assert 3 == len(features)
    assert set() == {*always, *features} - {*SYSTEM, "ca-certificates"}


def test_the_frozen_mirror_has_the_packages_for_health() -> None:
    optional = yaml.safe_load((ROLE / "vars/main.yml").read_text())["__common_optional_packages"]
    assert set(HEALTH) == set(re.findall(r"'([a-z0-9.+-]+)'", optional)) - set(SYSTEM)


def test_the_frozen_mirror_has_what_every_member_gets() -> None:
    files = [PRODUCT / "roles/consul/tasks/dns.yml", PRODUCT / "roles/nomad/tasks/bridge.yml"]
    lists = [re.findall(r"common_install: (.*)", file.read_text())[0] for file in files]
    lists.append("[restic]")  # a volume's first backup installs it
    assert set(CLUSTER) == {name for each in lists for name in yaml.safe_load(each)}


def test_the_frozen_mirror_has_the_packages_for_mdns() -> None:
    [listed] = re.findall(r"common_install: (.*)", (ROLE / "tasks/mdns.yml").read_text())
    assert list(MDNS) == yaml.safe_load(listed)
