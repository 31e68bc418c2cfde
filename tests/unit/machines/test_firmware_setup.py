"""The warnings about a PC's firmware, and which kernel options it may have."""

from datetime import UTC, datetime
from typing import Any

import pytest

from fleet.machines import firmware_setup
from fleet.machines.hardware import read_hardware
from fleet.machines.installation import kernel_options
from standalone.base.errors import InvalidRequest

NOW = datetime(2026, 11, 24, tzinfo=UTC)
DISK = {"name": "sda", "serial": "A", "size_bytes": 250 * 10**9}
RAID = {"raid_controller": "8086:2822", "remapped_nvme": 0}


@pytest.mark.parametrize(
    ("facts", "keys"),
    [
        ({}, []),
        ({"clock": int(NOW.timestamp()) + 14 * 3600}, []),
        ({"clock": 0}, ["firmware-clock"]),
        ({"clock": 2**40}, ["firmware-clock"]),
        (RAID | {"disks": [DISK]}, []),
        (RAID | {"disks": [DISK | {"transport": "usb"}]}, ["firmware-raid"]),
        (RAID | {"disks": [DISK], "remapped_nvme": 1}, ["firmware-hides-nvme"]),
    ],
)
def test_warnings(facts: dict[str, Any], keys: list[str]) -> None:
    found = firmware_setup.warnings(read_hardware(facts), NOW)
    assert keys == [each.key for each in found]
    assert all(each.to("en").isascii() for each in found)


@pytest.mark.parametrize(
    "options",
    [["a=$(id)"], ['a="b"'], ["a;b"], ["a\n"], ["---"], ["a/b=c"], ["initrd=x"], ["a"] * 13],
)
def test_an_option_cannot_change_a_boot_script(options: list[str]) -> None:
    with pytest.raises(InvalidRequest, match="cannot be used as a kernel option"):
        kernel_options.checked(options)
