"""Decisions about the backups of volumes, and what a member may ask for."""

import hashlib
import io
from contextlib import suppress
from datetime import UTC, datetime, timedelta

import pytest
from hypothesis import given
from hypothesis import strategies as st

from clients.cluster.volume_jobs import Mount
from clients.repository_files.files import FolderFiles
from clients.repository_files.rclone import remote_of
from fleet.backups.repository import Repository
from fleet.backups.volume_backups import VolumeBackup, expired, inner_path, share_to_check
from fleet.backups.volume_problems import is_only_on
from fleet.backups.volume_repositories import of_volume
from standalone.base.errors import BackupFailed, InvalidRequest
from standalone.member.volume_backup.link import receive, send
from tasks.backups.save_volumes import pause_for
from tasks.backups.volumes.transfer import Pause, Reading, Saving
from tests.support.cluster import ready_machine

NOW = datetime(2026, 6, 17, tzinfo=UTC)
DIGEST = hashlib.sha256(b"x").hexdigest()


@pytest.mark.parametrize(
    ("address", "prefix"),
    [
        ("/mnt/usb/", "/mnt/usb/"),
        ("sftp:nas:/repositories/h", "sftp:nas:/repositories/h/"),
        ("rest:http://u:p@nas:8000/u/", "rest:http://u:p@nas:8000/u/"),
        ("rest:http://nas/u/muster", "rest:http://nas/u/muster_"),
        ("b2:bucket", "b2:bucket:/"),
        ("rclone:drive:", "rclone:drive:"),
    ],
)
def test_a_volumes_address_and_password_never_change(address, prefix):
    found = of_volume(Repository(address=address, password="made-up"), "h", "a/data")
    assert (f"{prefix}volume_h_a_data", "600a143a84418fa0") == (found.address, found.password[:16])


@pytest.mark.parametrize(
    ("address", "endpoint", "region"),
    [
        ("s3:http://nas:9000/bucket/a", "http://nas:9000", None),
        ("s3:s3.eu-west-1.amazonaws.com/bucket/a", None, "eu-west-1"),
        ("s3://s3.example.org/bucket/a", "https://s3.example.org", None),
    ],
)
def test_an_s3_address_is_translated_for_rclone(address, endpoint, region):
    remote, options = remote_of(address, {})
    assert ":s3:bucket/a" == remote
    assert (endpoint, region) == (options.get("S3_ENDPOINT"), options.get("S3_REGION"))


@pytest.mark.parametrize(
    ("address", "is_alone"),
    [
        ("sftp:a:/repositories/h", True),
        ("rest:https://u:p@192.0.2.1:8000/", True),
        ("s3:http://A.local:9000/bucket", True),
        ("sftp:b:/a", False),
        ("/mnt/usb", False),
    ],
)
def test_a_repository_on_the_volumes_machine_is_recognised(address, is_alone):
    machine = ready_machine("a", "192.0.2.1", ())
    assert is_alone == is_only_on(Repository(address=address, password="p"), None, machine)


def test_retention_keeps_the_newest_of_each_day_week_and_month(settings):
    keep = {"backup_keep_daily": 3, "backup_keep_weekly": 3, "backup_keep_monthly": 2}
    made = [VolumeBackup(id=str(n), time=NOW - timedelta(days=n), machine="a") for n in range(90)]
    old = expired(settings.model_copy(update=keep), made, NOW)
    assert [0, 1, 2, 3, 10, 17] == [int(each.id) for each in made if each not in old]
    assert [] == expired(settings, made[-1:]), "the last one stays, however old"


def test_a_new_volume_does_not_displace_the_last_backup_of_a_deleted_one(settings):
    times = [NOW - timedelta(days=5, seconds=n) for n in (3, 1)] + [NOW]
    last, *newer = (VolumeBackup(id=str(n), time=at, machine="a") for n, at in enumerate(times))
    assert [last] == expired(settings, [last, *newer], NOW)
    assert [] == expired(settings, [last, *newer], NOW, [last.time + timedelta(seconds=1)])


def test_flawed_backups_displace_no_good_one(settings):
    def made(days, **more):
        return [VolumeBackup(id=str(n), time=NOW + timedelta(n), machine="a", **more) for n in days]

    good, torn = made(range(-900, -800)), made(range(-800, 0), is_inconsistent=True)
    old = expired(settings, good + torn + made(range(1, 800)), NOW)
    assert expired(settings, good, NOW) + expired(settings, torn, NOW) == old
    assert set(torn) <= set(expired(settings, torn + made(range(800)), NOW + timedelta(800)))


@pytest.mark.parametrize(("gigabytes", "shares"), [(0, 1), (4, 1), (5, 2), (16, 4), (2000, 8)])
def test_eight_checks_in_a_row_read_everything(gigabytes, shares):
    read = {share_to_check(gigabytes * 10**9, checks) for checks in range(3, 11)}
    assert {(each, shares) for each in range(shares)} == read


def test_writers_are_paused_unless_they_opt_out():
    def job(name, **asks):
        return Mount(allocation=name, job=name, status="", wants_stop=False, commands={}, **asks)

    live, reader = job("live", wants_no_pause=True), job("reader", is_read_only=True)
    assert pause_for([live, reader]) is None
    assert Pause(seconds=300) == pause_for([reader])
    expected = Pause(seconds=600, allocations=("db",), spared=("live",), jobs=("db",))
    assert expected == pause_for([live, job("db", max_pause=" 10M")])
    with pytest.raises(BackupFailed, match="such as 30s"):
        pause_for([job("db", max_pause="0")])


@pytest.mark.parametrize(
    "asked",
    [
        {"what": "delete", "name": f"data/{DIGEST}"},
        {"what": "read", "name": "../config", "start": 0, "end": None},
        {"what": "read", "name": "config", "start": -1, "end": None},
        {"what": "list", "kind": ".."},
        {"what": "add", "name": "config"},
        {"what": "add", "name": f"keys/{DIGEST}"},
        {"what": "add", "name": f"data/{'0' * 64}"},
    ],
)
def test_a_member_can_only_read_and_add_in_its_volumes_repository(tmp_path, asked):
    files, snapshot = FolderFiles(tmp_path), {"what": "add", "name": f"snapshots/{DIGEST}"}
    saving = Saving(
        files, str, machine="a", tags="", inspect=str, on_pause=str, newest=str, times=[NOW]
    )
    with pytest.raises(ValueError, match="not allowed"):
        saving(asked, b"x")
    saving(snapshot, b"x")
    for finished_or_restoring in saving, Reading(files, str):
        with pytest.raises(ValueError, match="not allowed"):
            finished_or_restoring(snapshot, b"x")


@given(st.text(), st.binary(), st.integers(min_value=1, max_value=50))
def test_a_message_arrives_whole_or_not_at_all(text, body, lost):
    send(stream := io.BytesIO(), {"text": text}, body)
    assert ({"text": text}, body) == receive(io.BytesIO(stream.getvalue()))
    with pytest.raises(EOFError):
        receive(io.BytesIO(stream.getvalue()[:-lost]))


@given(st.text("./a"))
def test_a_path_stays_inside_its_volume(text):
    with suppress(InvalidRequest):
        path = inner_path(text)
        assert not path or not {"", ".", ".."} & set(path.split("/"))
