"""What previews say about a shared folder. Nomad, the machines and the repository are fakes."""

from datetime import UTC, datetime
from types import SimpleNamespace
from unittest.mock import AsyncMock, Mock

import pytest

from catalogue.applications.lifecycle import remove_job
from catalogue.applications.previews import shared_folders
from catalogue.backups.volume_data import move_volume, restore_volume
from catalogue.cluster.jobs import roll_back_job
from catalogue.cluster.previews import replacing
from catalogue.requests import examine
from fleet.applications import sharing
from fleet.applications.compose.needs import needs
from fleet.applications.fit import Host
from fleet.applications.sharing import SharedFolder, User
from fleet.backups import folder_users, volume_status
from fleet.backups.choice import Dated
from fleet.backups.volume_backups import VolumeBackup
from fleet.cluster import volumes
from fleet.machines.cluster_label import LABEL
from standalone.base.errors import InvalidRequest
from tasks.backups.volumes import shared
from tests.support.cluster import ready_machine
from tests.support.shared_folders import application, record

PHOTOS, SAVED = "/srv/photos", datetime(2026, 1, 1, tzinfo=UTC)
NAMED = "/srv/photos is shared by gallery, scanner, and is in the backup of scanner. "
MEMBER = {"labels": {LABEL: "client"}}
FLEET = [ready_machine(name, "127.0.0.1", ()).model_copy(update=MEMBER) for name in "abc"]
SCANNER = application("scanner", PHOTOS, back_up=[PHOTOS])


@pytest.fixture
def look(settings, monkeypatch):
    """Scanner backs up the photos on a, and gallery mounts a folder in them."""
    record(settings, SCANNER, "a")
    record(settings, application("gallery", f"{PHOTOS}/2026"), "a")

    def job(_, name):
        return SimpleNamespace(name=name, is_application=True)

    monkeypatch.setattr(
        "catalogue.backups.previews.volume_placing.on_nomad", AsyncMock(return_value=[])
    )
    monkeypatch.setattr("clients.cluster.workload.snapshot", AsyncMock(return_value=None))
    monkeypatch.setattr("catalogue.operation.Cluster.repository", lambda _: "/srv/restic")
    monkeypatch.setattr("catalogue.operation.Cluster.job", job)

    def examined(entry, **given):
        if "volume" in given:
            backup = VolumeBackup(id="0a1b", time=SAVED, machine="a", volume=f"a/{given['volume']}")
            found = {"only": given.get("only", ""), "shown": "", "is_missing": False}
            found |= {"backup": backup if entry is restore_volume else None}
            given["plan"] = lambda: SimpleNamespace(is_there=False, choices=(), **found)
        return examine(settings, FLEET, entry, given)

    return examined


def lost_data(request):
    return [each for each in request.kinds if each.startswith("data:")]


def move(settings, name, machine):
    placement = volumes.read(settings)
    volumes.record_move(settings, placement.destination(placement.choose(name), machine))


@pytest.mark.parametrize(
    ("entry", "given", "fate", "lost"),
    [
        (roll_back_job, {"name": "scanner"}, "It stays as it is, with all", []),
        (roll_back_job, {"name": "gallery"}, "It stays as it is, with all", []),
        (remove_job, {"name": "scanner"}, "It stays as it is, with all", []),
        (remove_job, {"name": "gallery", "delete_data": True}, "It stays as it is, with all", []),
        (remove_job, {"name": "scanner", "delete_data": True}, "It stays as it is, but is NO", []),
        (restore_volume, {"volume": "gallery"}, "It stays as it is, with all", []),
        (restore_volume, {"volume": "scanner"}, "It is replaced", ["shared/gallery/srv/photos"]),
        (
            restore_volume,
            {"volume": "scanner", "only": "outside/srv-photos/a.jpg"},
            "It is replaced",
            ["shared/gallery/srv/photos"],
        ),
        (restore_volume, {"volume": "scanner", "machine": "b"}, "It goes to the same path", []),
        (
            restore_volume,
            {"volume": "gallery", "machine": "b"},
            "It stays on a",
            ["unmounted//srv/photos/2026"],
        ),
        (move_volume, {"volume": "scanner", "machine": "b"}, "It goes to the same path", []),
        (move_volume, {"volume": "gallery", "machine": "b"}, "It goes to the same path", []),
    ],
)
def test_each_preview_names_the_folder_and_all_its_users(look, entry, given, fate, lost):
    request = look(entry, **given)
    assert NAMED + fate in request.preview()
    assert "/srv/photos wird von gallery, scanner gemeinsam" in request.preview("de")
    assert [f"data:a/{each}" for each in lost] == lost_data(request)


def test_a_preview_says_who_moves_too_and_who_stays(look):
    assert "stay shared: gallery." in look(move_volume, volume="scanner", machine="b").preview()
    restore = look(restore_volume, volume="scanner", machine="b")
    assert "muster volume restore gallery --to b" in restore.preview()


def test_restoring_a_file_of_its_own_affects_no_other(look):
    request = look(restore_volume, volume="scanner", only="volumes/state/db")
    assert ([], False) == (lost_data(request), "gallery" in request.preview())


def test_a_rollback_that_ends_the_folders_backup_says_so(look, settings):
    record(settings, SCANNER, "a", earlier=application("scanner", PHOTOS))
    assert "NO LONGER backed up" in look(roll_back_job, name="scanner").preview()


def test_another_applications_folder_on_the_target_is_a_loss(look, settings):
    record(settings, application("frame", PHOTOS), "b")
    request = look(move_volume, volume="scanner", machine="b")
    assert ["data:b/shared/frame/srv/photos"] == lost_data(request)


@pytest.fixture
def replacement(look, settings, monkeypatch):
    """The preview of replacing a, given the free memory of b and c."""
    monkeypatch.setattr(replacing, "look", lambda *_: replacing.Outage(FLEET[0], FLEET[1:]))
    monkeypatch.setattr(replacing, "_backups", lambda *_: [Dated(id="0a1b", time=SAVED)])

    def preview(b, c):
        monkeypatch.setattr(replacing, "_hosts", lambda *_: [Host("b", b), Host("c", c)])
        change = replacing.change(replacing.Cluster(settings, FLEET), "a")
        targets = dict(each.split()[:2] for each in change.pins["restores"])
        return targets, change.preview.to("en"), change.disturbs.abandons

    return preview


def test_a_replacement_keeps_them_together(replacement):
    targets, preview, abandons = replacement(4000, 3999)
    assert ({"gallery": "b", "scanner": "b"}, ()) == (targets, abandons)
    assert NAMED + "It goes to the same path on b" in preview


def test_a_replacement_avoids_a_machine_whose_application_has_that_path(replacement, settings):
    record(settings, application("frame", PHOTOS), "b")
    assert {"gallery": "c", "scanner": "c"} == replacement(4000, 1000)[0]


def test_without_room_for_both_a_replacement_says_who_loses_the_folder(replacement):
    targets, preview, abandons = replacement(500, 500)
    assert (2, (f"{PHOTOS}/2026",)) == (len({*targets.values()}), abandons)
    assert "gallery does not go there, and no longer shares it" in preview


def test_a_replacement_says_who_loses_a_folder_without_a_backup(replacement, settings):
    record(settings, application("player", "/mnt/music"), "a")
    assert "/mnt/music (used by player) is in no backup" in replacement(4000, 0)[1]


def test_a_returned_machines_notice_names_the_folder(look, settings):
    shell = Mock(settings=settings, machine=FLEET[0], run=lambda _: Mock(exit_code=0))
    move(settings, "scanner", "b")
    assert [] == shared.left_over(shell, "scanner"), "gallery still uses it"
    move(settings, "gallery", "b")
    (said,) = shared.left_over(shell, "scanner")
    assert "in /srv/photos there too: it has the files that gallery, scanner had" in said
    move(settings, "scanner", "a")
    move(settings, "gallery", "a")
    assert "in /srv/photos.muster-restore there" in shared.left_over(shell, "scanner")[0]


@pytest.mark.parametrize("path", [PHOTOS, f"{PHOTOS}/2026"])
def test_a_folder_gets_no_second_backup(look, settings, path):
    second = application("gallery", path, back_up=[path])
    with pytest.raises(InvalidRequest, match="already in the backup of scanner"):
        shared_folders.require_one_backup(folder_users.read(settings), second, "a")
    record(settings, second, "a")  # as 0.6.0 allowed
    shared_folders.require_one_backup(users := folder_users.read(settings), second, "a")
    routes = [sharing.route(users, x.name, "b", ["gallery", "scanner"]) for x in users]
    assert [PHOTOS] == [path for each in routes for path in each.written]


def test_a_folder_that_0_6_0_has_moved_into_a_volume_is_not_shared(look, settings):
    move(settings, "scanner", "b")
    volume_status.update(settings, "a/scanner", saved_at=SAVED, mounts=())
    back = shared_folders.Placing(folder_users.read(settings), ["scanner"], "b", "a")
    assert ((PHOTOS, "gallery"),) == back.disturbances()["a"].replaces
    move(settings, "gallery", "b")
    assert [] == sharing.shared_by(users := folder_users.read(settings), "scanner")
    assert {f"{PHOTOS}/2026": ["gallery"]} == sharing.unsaved_on(users, "b")


def test_only_backed_up_folders_tie_applications_together():
    users = [
        User("loader", "a", ("/srv/new",), ("/srv/new",)),
        User("sorter", "a", ("/srv/new", "/srv/films", "/mnt/nas")),
        User("player", "a", ("/srv/films",), ("/srv/films",)),
        User("copier", "a", ("/mnt",)),
        User("other", "a", ("/srv/films2",)),
        User("far", "b", ("/srv/films",)),
    ]
    assert ["player", "sorter"] == sharing.companions(users, "loader")
    assert [SharedFolder("/mnt/nas", ("copier", "sorter"))] == sharing.shared_by(users, "copier")


def test_a_folder_that_comes_along_need_not_be_on_the_target():
    gallery = application("gallery", f"{PHOTOS}/2026")
    assert "path" in {each.kind for each in needs(gallery, gallery)}
    assert {"direct"} == {each.kind for each in needs(gallery, gallery, [PHOTOS])}
