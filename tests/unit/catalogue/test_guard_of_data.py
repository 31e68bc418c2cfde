"""The guard with a home's records of backups and volumes, and consent by subject."""

import json
from datetime import UTC, datetime
from types import SimpleNamespace

import pytest

from catalogue import guard
from catalogue.disturbance import Disturbance
from catalogue.entries import operations
from catalogue.machines.commands import disturbance_of
from catalogue.machines.previews import leaving
from catalogue.requests import assess, examine
from fleet.backups import status, volume_status
from fleet.backups.repository import Repository, SftpLogin, keepers, own_kit, write_kit
from fleet.backups.volume_problems import is_only_on
from fleet.home.settings import Settings
from standalone.base.errors import InvalidRequest
from standalone.member.probes.deletion import mounts_in, reached

WIPE, RETIRE = Disturbance(wipes=True), Disturbance(retires=True)
SAVED = datetime(2026, 3, 14, 12, tzinfo=UTC)


def fake_machine(name, **more):
    usual = {"address": "192.0.2.7", "labels": {}, "data_disk": None, "ssh_host_keys": ()}
    return SimpleNamespace(name=name, id=name, state="ready", **usual | more)


NAS, PC = fake_machine("nas"), fake_machine("pc", data_disk="S2")


@pytest.fixture
def settings(tmp_path):
    made = Settings(home=tmp_path)
    login = SftpLogin(host="192.0.2.7", user="u", host_keys=("key",), private_key="")
    write_kit(own_kit(made), Repository(address="sftp:nas:/r", password="p", sftp=login))
    folders = {"notes": {"path": "/srv/notes"}, "films": {"path": "/srv/muster-disk/volumes/films"}}
    (tmp_path / "cluster").mkdir()
    (tmp_path / "cluster/pc.volumes").write_text(json.dumps(folders))
    volume_status.update(made, "pc/notes", saved_at=SAVED)
    return made


def cost(settings, machine, change):
    return assess(settings, [machine], {machine.name: change})


def rm(path):
    return disturbance_of(["sh", "-c", f"sudo rm -rf {path}"])


@pytest.mark.parametrize(
    ("machine", "change", "expected"),
    [
        (NAS, WIPE, "backups"),
        (NAS, RETIRE, "backups"),
        (NAS, Disturbance("off"), ""),
        (NAS, rm("/var/lib/muster-backups/repositories"), "backups"),
        (fake_machine("nas", data_disk="S1"), WIPE, "backups"),
        (fake_machine("renamed", ssh_host_keys=("key",)), WIPE, "backups"),
        (fake_machine("other"), WIPE, ""),
        (PC, WIPE, "volume/notes"),
        (PC, RETIRE, "disk/S2 volume/films volume/notes"),
        (PC, rm("/*"), "disk/S2 volume/films volume/notes"),
        (PC, rm("/srv/x/../notes/*"), "volume/notes"),
        (PC, rm("/srv/notes/cache /srv/note srv"), ""),
    ],
)
def test_which_data_a_change_costs(settings, machine, change, expected):
    found = cost(settings, machine, change)
    assert [f"data:{machine.name}/{each}" for each in expected.split()] == found.kinds
    assert not {*found.warnings("en")} & {*found.warnings("de")}


def test_retiring_a_non_member_names_each_volumes_last_backup(settings):
    request = examine(settings, [PC], operations()["retire-machine"], {"machine": "pc"})
    films, notes, _ = request.warnings()
    assert films.endswith("It has no backup.")
    assert "Its last backup is from 2026-03-1" in notes
    assert request.kinds == cost(settings, PC, leaving.retirement(settings, PC)).kinds


@pytest.mark.parametrize("address", ["sftp:me@nas:/r", "rest:http://me:secret@192.0.2.7:8000/"])
def test_a_second_repository_counts_once_it_has_a_copy(settings, address):
    second = Repository(address="rest:http://me:secret@far/", password="p")
    write_kit(own_kit(settings), Repository(address=address, password="p", second=second))
    assert cost(settings, NAS, WIPE).warnings()[0].endswith("There is no other copy.")
    status.update(settings.home, copied_at=SAVED)
    assert cost(settings, NAS, WIPE).warnings()[0].endswith("is in rest:http://far/.")


@pytest.mark.parametrize("stored", [guard.KINDS, ["data"], ["data:pc/backups"], []])
def test_only_its_own_consent_accepts_a_loss_of_data(settings, stored):
    found = cost(settings, NAS, leaving.reinstallation(settings, NAS)).losses
    guard.enforce(found, ["data:nas/backups"])
    with pytest.raises(InvalidRequest, match="nas keeps Muster's backups"):
        guard.enforce(found, stored)


@pytest.mark.parametrize(
    ("accepted", "job", "passes"),
    [
        ("job:test", "test", True),
        ("job:test", "database", False),
        ("job", "database", True),
        ("job:report", "report/periodic-1798444800", True),
        ("job:a%2Cquorum", "a,quorum", True),
    ],
)
def test_consent_for_one_job_covers_no_other(accepted, job, passes):
    [loss] = guard.losses({"": Disturbance(interrupts=(job,))}, guard.Situation())
    assert passes == guard.covers([accepted], loss.consents)


def test_a_mount_in_a_deleted_folder_is_refused(settings):
    change = Disturbance(deletes=("/home/media",), mounts=("/home/media/share",))
    with pytest.raises(InvalidRequest, match=r"Refused.*mounted at /home/media/share"):
        cost(settings, NAS, change)


def test_a_deletion_reaches_through_links_and_bind_mounts(tmp_path):
    (link := tmp_path / "link").symlink_to("/people/anna/notes")
    table = mounts_in(
        "1 0 8:1 / / rw - ext4 /dev/sda1 rw\n"
        "2 1 8:2 / /people rw - ext4 /dev/sda2 rw\n"
        "3 2 8:1 /films /people/anna/my\\040films rw - ext4 /dev/sda1 rw\n"
        "4 1 8:2 /anna/photos /photos rw - ext4 /dev/sda2 rw\n"
        "5 2 0:9 / /people/annabel rw - tmpfs none rw\n"
    )
    inside = [str(link), "/photos/2026", "/films"]
    found = reached(["/people/anna"], [*inside, "/anna", "/people/annabel"], table)
    assert {"mounts": ["/people/anna/my films"], "paths": inside} == found


@pytest.mark.parametrize(
    ("address", "is_held"),
    [
        ("sftp:me@nas:/b", True),
        ("sftp:me@nas.local:/b", True),
        ("sftp://me@NAS.fritz.box.:2222//b", True),
        ("rest:http://nas.local:8000/", True),
        ("rest:https://me:p%40ss@192.0.2.7/", True),
        ("s3:nas:9000/bucket", True),
        ("sftp:nas@far:/nas", False),
        ("sftp:nas-2.local:/b", False),
        ("b2:nas:b", False),
        ("/mnt/nas", False),
    ],
)
def test_guard_conditions_and_waking_agree_on_the_backup_machine(settings, address, is_held):
    write_kit(own_kit(settings), kit := Repository(address=address, password="p"))
    assert is_held == bool(cost(settings, NAS, WIPE).losses)
    assert is_held == is_only_on(kit, None, NAS)
    assert [NAS] * is_held == keepers(settings, [NAS])
