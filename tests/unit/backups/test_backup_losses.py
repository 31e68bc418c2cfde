"""What a machine's death would cost."""

from datetime import UTC, datetime

import pytest

from fleet.applications.compose.backup_choices import with_found
from fleet.backups import losses, volume_status
from fleet.backups.status import Status
from fleet.backups.volume_status import Latest
from fleet.cluster.volumes import Volume
from tests.support.cluster import ready_machine
from tests.support.shared_folders import application, record

OLD, NEW = datetime(2026, 3, 1, tzinfo=UTC), datetime(2026, 3, 2, tzinfo=UTC)
MOVED = Volume(name="notes", machine="pc", origin="former", path="/srv/notes")
COPIED = {"saved_at": NEW, "saved_in": "first", "copied_to": "second", "copy_saved_at": OLD}


def loss_of(last: Latest, held: list[str], **home) -> losses.MachineLoss:
    status = Status(repository="first", saved_at=NEW, **home)
    where = {"has_home": True, "repositories": ["first", "second"], "held": held}
    return losses.decide("pc", [MOVED], {MOVED.id: last}, status, **where)


@pytest.mark.parametrize(
    ("changes", "held", "expected"),
    [
        ({}, ["second"], ("changes", NEW)),
        ({}, ["first"], ("changes", OLD)),
        ({}, ["first", "second"], ("all", None)),
        ({"saved_at": None}, [], ("all", None)),
        ({"copied_to": None}, ["first"], ("all", None)),
        ({"copy_saved_at": None}, ["first"], ("unknown", None)),
        ({"saved_in": None}, ["second"], ("changes", NEW)),
        ({"saved_in": "given up"}, ["second"], ("all", None)),
        ({"damage": "A bad block."}, [], ("changes", OLD)),
        ({"damage": "A bad block."}, ["second"], ("unknown", None)),
    ],
)
def test_only_a_surviving_backup_counts(changes, held, expected):
    _, volume = loss_of(Latest(**COPIED | changes), held).data
    assert expected == (volume.extent, volume.since)


def test_a_second_repository_counts_once_it_has_a_copy():
    assert loss_of(Latest(), ["first"]).has_only_backups
    assert losses.sentence(loss_of(Latest(), ["first"], copy_saved_at=OLD), UTC).to("en") == (
        "If pc dies now, you lose: changes to Muster's home since 2026-03-01 00:00; "
        "all of the volume notes, which has no backup on another computer."
    )


def test_a_pc_that_waits_for_its_approval_is_left_out(settings):
    used = ready_machine("pc", "192.0.2.1", ())
    new = used.model_copy(update={"name": "new", "state": "discovered"})
    assert ["pc", None] == [each.machine for each in losses.of_fleet(settings, [used, new])]


def test_what_is_in_no_backup_is_lost_too(settings):
    gallery = application("gallery", "/mnt/photos", "/etc/localtime", "./config")
    record(settings, with_found(gallery, {"/etc/localtime": "none"}), "pc")
    record(settings, application("frame", "/mnt/photos/"), "pc")
    record(settings, application("player", "/srv/films/new"), "pc")
    record(settings, application("loader", "/srv/films", back_up=["/srv/films"]), "pc")
    record(settings, application("elsewhere", "/mnt/music"), "other")
    (loss,) = losses.read(settings, [ready_machine("pc", "192.0.2.1", ())])
    said = losses.sentence(loss, UTC).to("en")
    assert said.endswith("; all of /mnt/photos (used by frame, gallery), which is in no backup.")
    assert ["/mnt/photos"] == [each.source for each in loss.unsaved]


@pytest.mark.parametrize(("mounts", "lost"), [((), 1), (("/srv/tv/outside/srv-films",), 0)])
def test_a_folder_counts_as_saved_once_a_backup_has_seen_it(settings, mounts, lost):
    volume = record(settings, application("tv", "/srv/films", back_up=["/srv/films"]), "pc")
    volume_status.update(settings, volume.id, saved_at=NEW, mounts=mounts)
    (loss,) = losses.read(settings, [ready_machine("pc", "192.0.2.1", ())])
    assert ["/srv/films"] * lost == [each.source for each in loss.unsaved]
