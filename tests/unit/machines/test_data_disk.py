"""Which disk may be used or erased. These disks are fake; tests/e2e/kernel has real ones."""

import time
from types import SimpleNamespace

import pytest

from catalogue.machines.disks import use_disk
from catalogue.requests import examine, flow_parameters, title
from clients.ssh import data_disk
from clients.ssh.data_disk import BlockDisk, Disks, Filesystem
from fleet.cluster.volumes import Volume, moved_folder
from fleet.home.settings import Settings
from fleet.machines.data_disk import MOUNT, VARIABLE
from fleet.machines.hardware import Disk, Hardware
from fleet.machines.records import DiskSelector, GrantKind
from fleet.machines.registry.grant_rules import check_request
from fleet.machines.registry.tables import MachineRow
from standalone.base.errors import InvalidRequest, Unreachable
from tests.support.cluster import ready_machine

FLEET = [ready_machine(name, "127.0.0.1", ["ssh-ed25519 AAAA"]) for name in "ab"]
WIPE = {"machine": "a", "serial": "S2", "wipe": True}
PHOTOS = Filesystem(type="ntfs", label="Photos")


def disk(**changes):
    usual = {"path": "/dev/sdb", "serial": "S2", "size": 10**12, "contents": "1"}
    return BlockDisk.model_validate(usual | {"filesystems": [PHOTOS]} | changes)


@pytest.fixture
def ask(tmp_path, monkeypatch):
    def ask(given, *disks, **state):
        def look(_):
            if not disks:
                raise Unreachable("No answer.")
            return Disks(disks=disks, **state)

        monkeypatch.setattr(data_disk, "look", look)
        return examine(Settings(home=tmp_path), FLEET, use_disk, given)

    return ask


def test_the_approval_shows_what_is_erased_and_reaches_the_flow(ask):
    request = ask(WIPE, disk())
    assert title(use_disk, request.exact).startswith("Erase the disk S2 of a")
    assert "ERASES the disk S2, 1 TB (it holds: Photos ntfs)" in request.preview()
    assert request.exact["seen"] == flow_parameters(use_disk, request.exact, "me")["seen"]
    assert request.exact == ask(request.exact, disk(path="/dev/sdc")).exact


@pytest.mark.parametrize(
    ("given", "disks", "state", "reason"),
    [
        ({"wipe": False}, [disk()], {}, "holds Photos ntfs"),
        ({"serial": "sdb"}, [disk()], {}, "no disk"),
        ({}, [disk(), disk()], {}, "2 disks"),
        ({}, [disk(mounts=["/home"])], {}, "in use for /home"),
        ({}, [disk(is_busy=True)], {}, "in use"),
        ({}, [disk()], {"is_mounted": True}, "a data disk already"),
        ({}, [disk()], {"has_files": True}, "would hide"),
        ({}, [disk()], {"lacks": ["fdisk"]}, "fdisk"),
        ({}, [], {}, "has just seen"),
        ({"machine": "a,b"}, [disk()], {}, "several machines"),
        ({"when": "03:00"}, [disk()], {}, "cannot be scheduled"),
    ],
)
def test_refusals(ask, given, disks, state, reason):
    with pytest.raises(InvalidRequest, match=reason):
        ask(WIPE | given, *disks, **state)


@pytest.mark.parametrize(
    ("given", "found", "later"),
    [
        ({"machine": "b"}, disk(), 0),
        ({"serial": "S3"}, disk(serial="S3"), 0),
        ({}, disk(contents="2"), 0),
        ({}, disk(), 3600),
    ],
)
def test_an_approval_is_for_that_disk_as_it_was_and_expires(ask, monkeypatch, given, found, later):
    seen = ask(WIPE, disk()).exact["seen"]
    clock = SimpleNamespace(time=lambda: time.time() + later)
    monkeypatch.setattr("catalogue.machines.disks.time", clock)
    with pytest.raises(InvalidRequest, match="was not erased"):
        ask(WIPE | {"seen": seen} | given, found)


@pytest.mark.parametrize(
    ("by", "value"), [("serial", "S2"), ("id", "wwn-2"), ("smallest", ""), ("serial", "0x2")]
)
def test_an_installation_cannot_choose_the_data_disk(by, value):
    """The installer may know it by another form of its serial number."""
    row = MachineRow(name="a", smbios_uuid="u", mac="m", architecture="x86_64", state="ready")
    row.variables = {VARIABLE: {"uuid": "u", "serial": "S2", "ids": ["wwn-2"]}}
    disks = [Disk(serial="S1"), Disk(serial="0x2", by_id=("wwn-2",))]
    row.inspection = Hardware().model_copy(update={"disks": disks})
    check_request(row, GrantKind.INSTALL, DiskSelector(by="serial", value="S1"))
    with pytest.raises(InvalidRequest, match="data disk"):
        check_request(row, GrantKind.INSTALL, DiskSelector(by=by, value=value))


@pytest.mark.parametrize(
    ("path", "target", "serial", "expected"),
    [
        ("/srv/v", 1, "S2", f"{MOUNT}/volumes/v"),
        (f"{MOUNT}/volumes/v", 1, None, "/srv/v"),
        ("/mnt/v", 1, None, None),
        ("/srv/v", 0, "S2", None),
    ],
)
def test_a_volume_moves_to_the_data_disk_of_its_new_machine(path, target, serial, expected):
    volume = Volume(name="v", machine="a", origin="a", path=path)
    assert expected == moved_folder(volume, FLEET[target].model_copy(update={"data_disk": serial}))
