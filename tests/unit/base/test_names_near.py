"""A machine's name as people type it, on the command line."""

import pytest

from cli.commands.machine_install import next_step, serial_of
from fleet.base.names import did_you_mean, same_names
from fleet.machines.hardware import read_hardware
from fleet.machines.records import Machine
from fleet.machines.states import MachineState
from tests.unit.netboot.test_doctor_rules import machine

NAMES = ("lab-1", "lab-11", "node-3", "web")


@pytest.mark.parametrize(
    ("said", "same", "words"),
    [
        ("lab1", ("lab-1",), "Did you mean lab-1?"),
        ("LAB_01", ("lab-1",), "Did you mean lab-1?"),
        ("lab11", ("lab-11",), "Did you mean lab-11?"),
        ("nod-3", (), "Did you mean node-3?"),
        ("node", (), "Did you mean node-3?"),
        ("printer", (), ""),
        ("", (), ""),
        ("---", (), ""),
    ],
)
def test_a_name_is_understood_or_a_near_one_is_named(said: str, same: tuple[str], words: str):
    """Nobody has to look up how exactly a machine is written."""
    assert same == same_names(said, NAMES)
    assert words == did_you_mean(said, NAMES)


def test_disks_and_inspection_send_nobody_in_a_circle():
    """A machine that cannot be inspected is not sent to its inspection."""
    called_home: Machine = machine(MachineState.READY, mac=None)
    assert "inspect" not in next_step(called_home, None, is_inspected=False)
    booted = machine(MachineState.DISCOVERED, smbios_uuid="u")
    assert "muster machine inspect node-3" in next_step(booted, None, is_inspected=False)
    assert "muster machine approve node-3" in next_step(booted, None, is_inspected=True)


def test_a_disk_without_a_serial_of_its_own_can_be_named() -> None:
    """Cheap disks have none, or all the same one."""
    same = {"serial": "AA000000000000000001"}
    names = [{"by_id": ["wwn-0x5001"]}, {"by_id": ["wwn-0x5002"]}]
    said = [{"serial": "WD-1"}, *(same | name for name in names), {}]
    disks = read_hardware({"disks": said}).disks
    assert [
        "WD-1",
        "none of its own: use --disk-by-id wwn-0x5001",
        "none of its own: use --disk-by-id wwn-0x5002",
        "none of its own: use --smallest-disk",
    ] == [serial_of(disk, disks) for disk in disks]
