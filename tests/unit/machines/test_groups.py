"""Groups of machines: from labels, and from hardware."""

from typing import Any

import pytest

from fleet.machines.groups import FROM_HARDWARE, changed, groups_of, parse_changes, without_groups
from fleet.machines.hardware import Disk, Gpu, Hardware
from standalone.base.errors import InvalidRequest
from tests.unit.machines.test_inventory_view import machine

GIB = 1024**3


@pytest.mark.parametrize(
    ("hardware", "groups"),
    [
        (None, ()),
        (Hardware(), ()),
        (Hardware(x86_64_level=1, memory_bytes=2 * GIB), ("cpu_v1", "ram_low")),
        (Hardware(x86_64_level=3, memory_bytes=4_127_195_136), ("cpu_v3",)),
        (Hardware(gpus=(Gpu(pci_id="10de:1eb8"),)), ("gpu",)),
        (Hardware(gpus=(Gpu(pci_id="1002:744c", memory_bytes=24 * GIB),)), ("gpu",)),
        (Hardware(gpus=(Gpu(pci_id="1002:15d8", memory_bytes=GIB // 2),)), ()),
        (Hardware(gpus=(Gpu(pci_id="1002:9610", driver="radeon"),)), ()),
        (Hardware(gpus=(Gpu(pci_id="8086:2e32"), Gpu())), ()),
        (Hardware(disks=(Disk(health="passed"), Disk(health="failing"))), ("disk_failing",)),
    ],
)
def test_hardware_makes_groups(hardware: Hardware | None, groups: tuple[str, ...]) -> None:
    """What is not known makes none."""
    assert groups == groups_of({}, hardware)
    assert set(groups) <= FROM_HARDWARE


def test_labels_make_groups() -> None:
    """With their value, in letters that Ansible takes."""
    labels = {"server": "", "rack": "attic-2", "gpu": ""}
    assert ("gpu", "rack_attic_2", "ram_low", "server") == groups_of(
        labels, Hardware(memory_bytes=1)
    )


def test_labels_are_written_as_for_kubectl() -> None:
    """Set, set with a value, and removed."""
    changes = parse_changes(["server", "rack=attic", "desktop-"])
    assert {"server": "", "rack": "attic", "desktop": None} == changes
    assert {"server": "", "rack": "attic"} == changed({"desktop": "", "rack": "old"}, changes, ())


@pytest.mark.parametrize(
    "text", ["", "=", "-", "a=", "=b", "Server", "a b", "a=b c", "a=b=c", "1a", "a" * 40, "{{a}}"]
)
def test_what_is_no_label_is_refused(text: str) -> None:
    """Nothing that Ansible, YAML or a shell could read otherwise becomes a group."""
    with pytest.raises(InvalidRequest, match="not a valid label"):
        parse_changes([text])


@pytest.mark.parametrize(
    ("changes", "why"),
    [
        ({"all": ""}, "Ansible"),
        ({"ungrouped": ""}, "Ansible"),
        ({"control": "nodes"}, "reserved group name"),
        ({"printer": ""}, "name of a machine"),
        ({"gone": None}, "no label 'gone'"),
        ({"gpu": None}, "follows from its hardware"),
        ({f"k{number}": "" for number in range(33)}, "at most"),
    ],
)
def test_a_group_that_means_something_else_is_refused(
    changes: dict[str, str | None], why: str
) -> None:
    """With the reason."""
    with pytest.raises(InvalidRequest, match=why):
        changed({}, changes, {"printer", "node-1"})


AWAY: dict[str, Any] = {"address": None}
FLEET = [
    machine("node-1", labels={"media": ""}),
    machine("node-2", labels={"media": "", "new": ""}, **AWAY),
    machine("gpu"),
    machine("node-4", labels={"gpu": ""}),
]


@pytest.mark.parametrize(
    ("limit", "expected"),
    [
        ("media", "node-1"),
        ("media, node-1,node-4", "node-1,node-4"),
        ("new", "node-2"),
        ("gpu", "gpu"),
        ("machines", "machines"),
        ("node-9,media", "node-9,node-1"),
    ],
)
def test_a_group_in_a_limit_means_its_machines(limit: str, expected: str) -> None:
    """Those that can be managed, if any can; a machine's own name comes first."""
    assert expected == without_groups(limit, FLEET)
