"""Which disks are offered for an installation, and what counts as a change of them."""

from typing import Any

import pytest

from fleet.machines.hardware import Disk, Hardware, Partition
from fleet.machines.installation.disk_choice import choices, fingerprint

SSD = Disk(name="sda", serial="S1", by_id=("ata-one", "wwn-1"), size_bytes=250 * 10**9)
STICK = Disk(name="sdb", serial="USB", size_bytes=64 * 10**9, removable=True)


def like(**changes: Any) -> Disk:
    return SSD.model_copy(update=changes)


@pytest.mark.parametrize(
    ("disks", "offered"),
    [
        ((SSD, STICK), ["serial S1"]),
        ((like(transport="usb"),), []),
        ((like(unfit="it is read-only"),), []),
        ((like(size_bytes=8 * 10**9),), []),
        ((like(serial=None),), ["id ata-one"]),
        ((like(serial="$(reboot)"),), ["id ata-one"]),
        ((like(serial=None, by_id=()),), []),
        ((SSD, like(by_id=("ata-one", "wwn-2"))), ["id wwn-1", "id wwn-2"]),
    ],
)
def test_only_fit_disks_with_a_name_of_their_own_are_offered(disks, offered) -> None:
    found = choices(Hardware(disks=disks))
    assert offered == [f"{each.selector.by} {each.selector.value}" for each in found]


@pytest.mark.parametrize(
    ("disks", "is_same"),
    [
        ((SSD,), True),
        ((STICK, like(name="sdc", by_id=("wwn-1", "ata-one"))), True),
        ((like(serial="S2"),), False),
        ((like(partitions=(Partition(filesystem="ntfs"),)),), False),
        ((SSD, like(serial="S2")), False),
        ((STICK,), False),
    ],
)
def test_the_fingerprint_ignores_only_device_names_and_the_stick(disks, is_same) -> None:
    shown = fingerprint(Hardware(disks=(SSD, STICK)))
    assert is_same == (shown == fingerprint(Hardware(disks=disks)))
