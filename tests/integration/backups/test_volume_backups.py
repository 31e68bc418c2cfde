"""Volumes through real restic. The member's part runs on this computer instead of over SSH."""

import fcntl
import os
import shutil
import signal
import subprocess
from base64 import b64decode
from collections.abc import Iterator
from datetime import UTC, datetime, timedelta
from pathlib import Path
from unittest.mock import Mock

import pytest

from catalogue.machines.previews.stored_data import refuse_mounts_in
from clients.repository_files.files import FolderFiles
from clients.repository_files.rclone import rclone_files
from fleet.applications import records
from fleet.applications.compose.application import Application
from fleet.applications.job_files import JobFile
from fleet.applications.records import Record, Version, WayBack
from fleet.backups import status, volume_status
from fleet.backups.volume_backups import SuspectFolder
from fleet.cluster.volumes import Volume
from fleet.home.settings import Settings
from standalone.base.errors import BackupFailed, InvalidRequest, Unreachable
from tasks.backups.volumes.check import check_volumes
from tasks.backups.volumes.folder import RemoteFolder
from tasks.backups.volumes.repository import PartlyRestored, VolumeRepository
from tests.support.backups import (
    FolderWithoutSsh,
    create_cheap_repository,
    settings_below,
    small_disk,
)
from tests.support.cluster import ready_machine

pytestmark = pytest.mark.root


VOLUME = Volume(name="data", machine="a", origin="a", path="/srv/data")


@pytest.fixture(scope="module")
def template(tmp_path_factory: pytest.TempPathFactory) -> Path:
    """A home with both repositories, which take seconds to create."""
    folder = tmp_path_factory.mktemp("volumes")
    settings = settings_below(folder)
    settings.home.mkdir()
    status.update(settings.home)
    create_cheap_repository(folder / "repository")
    own = VolumeRepository(settings).own(VOLUME.id)
    own.create()
    own.use_quick_key()
    return folder


@pytest.fixture
def home(template: Path, tmp_path: Path) -> Iterator[Settings]:
    with small_disk(tmp_path / "repository", "48m"):
        shutil.copytree(template, tmp_path, dirs_exist_ok=True)
        yield settings_below(tmp_path)


@pytest.fixture
def repository(home: Settings) -> VolumeRepository:
    return VolumeRepository(home)


@pytest.fixture
def data(tmp_path: Path) -> Path:
    folder = tmp_path / "it's $(data) [1]"
    folder.mkdir()
    (folder / "note").write_text("saved")
    return folder


@pytest.fixture
def volume() -> Volume:
    return VOLUME


def packs(repository: VolumeRepository) -> dict[Path, int]:
    folder = repository.own(VOLUME.id).repository.folder
    return {each: each.stat().st_size for each in folder.glob("data/*/*")}


def conditions(home: Settings) -> list[str]:
    found = volume_status.problems(
        [VOLUME], volume_status.read(home), datetime.now(UTC), timedelta(1)
    )
    return [each.kind for each in found]


def at(home: Settings, path: Path, shell: str = '"$@"') -> RemoteFolder:
    return FolderWithoutSsh(home, ready_machine("a", "192.0.2.1", ()), str(path), shell)


def listing(folder: Path) -> list[bytes]:
    fields = "%P %y %U:%G %m %l\\0"
    find = ["find", folder, "-name", ".muster-restore", "-prune", "-o", "-printf", fields]
    return sorted(subprocess.check_output(find).split(b"\0"))


def test_files_come_back_with_owners_modes_links_and_holes(home, repository, volume, data) -> None:
    with (data / "sparse").open("wb") as file:
        file.seek(64 << 20)
        file.write(b"end")
    (data / os.fsdecode(b"--odd\n\xff")).touch(0o600)
    (data / "hard").hardlink_to(data / "note")
    (data / "link").symlink_to("/nowhere")
    os.chown(data / "note", 1234, 4321)
    os.chown(data, 999, 999)
    data.chmod(0o2750)
    backup = repository.save(volume, at(home, data))
    new = data.parent / "new" / "data"
    assert "" == repository.restore(backup, at(home, new))
    assert listing(data) == listing(new)
    assert (new / "hard").samefile(new / "note")
    sparse = (new / "sparse").stat()
    has_holes = b"--sparse" in subprocess.check_output(["restic", "restore", "--help"])
    assert ((64 << 20) + 3, has_holes) == (sparse.st_size, sparse.st_blocks < 5000)
    assert (data / "note").stat().st_mtime_ns == (new / "note").stat().st_mtime_ns


def test_a_restore_keeps_what_it_replaces(home, repository, volume, data) -> None:
    """Also on a mount point, which cannot be renamed."""
    backup, expected = repository.save(volume, at(home, data)), listing(data)
    with small_disk(data.parent / "disk", "1m") as disk:
        for folder in (data, disk):
            (folder / "later").write_text("kept")
            kept = repository.restore(backup, at(home, folder))
            assert expected == listing(folder)
            assert "kept" == Path(kept, "later").read_text()


@pytest.mark.parametrize(
    ("shell", "error"),
    [
        ("exit 255", Unreachable),
        ('echo Welcome; "$@"', BackupFailed),
        ('rm -r "$4"; "$@"', BackupFailed),
    ],
)
def test_a_failed_session_is_no_backup(home, repository, volume, data, shell, error) -> None:
    with pytest.raises(error, match=r"on a:|^a did not answer"):
        repository.save(volume, at(home, data, shell))
    with pytest.raises(BackupFailed, match="has no backup"):
        repository.choose(volume)


def test_a_snapshot_with_another_time_is_not_stored(home, repository, volume, data) -> None:
    fake = data.with_name("restic")
    fake.write_text(f'#!/bin/sh\nexec {shutil.which("restic")} "$@" "--time=2099-01-01 00:00:00"')
    fake.chmod(0o755)
    with pytest.raises(BackupFailed, match="no valid backup"):
        repository.save(volume, at(home, data, f'PATH={fake.parent}:$PATH "$@"'))
    assert [] == repository.backups(volume)


def test_a_restore_without_room_changes_nothing(home, repository, volume, data) -> None:
    (data / "big").write_bytes(os.urandom(2 << 20))
    backup = repository.save(volume, at(home, data))
    with small_disk(data.parent / "disk", "1m") as disk:
        (disk / "present").touch()
        with pytest.raises(BackupFailed, match="needs room"):
            repository.restore(backup, at(home, disk))
        assert ["present"] == os.listdir(disk)


def test_a_full_repository_keeps_each_volumes_earlier_backups(
    home, repository, volume, data
) -> None:
    first = repository.save(volume, at(home, data))
    other = volume.model_copy(update={"origin": "b"})
    repository.save(other, at(home, data))
    (data / "big").write_bytes(os.urandom(64 << 20))
    with pytest.raises(BackupFailed, match="is full"):
        repository.save(volume, at(home, data))
    repository.prune_volumes()
    assert [first] == repository.backups(volume)
    assert 1 == len(repository.backups(other))
    assert [] == repository.snapshots(), "none passes for a backup of the home"
    (data / "big").write_bytes(os.urandom(30 << 20))
    assert repository.save(volume, at(home, data)) == repository.choose(volume)


def test_an_applications_way_back_outlasts_its_retention(
    home, repository, volume, data, monkeypatch
) -> None:
    needed, _ = (repository.save(volume, at(home, data)) for _ in range(2))
    version = Version(
        file=JobFile(text="", application=Application(name="shop", config={"services": {}}))
    )
    way = WayBack(version=version, backup=needed.id, time="")
    records.write(home.home, Record(present=version, way_back=way))
    monkeypatch.setattr("tasks.backups.volumes.repository.expired", lambda _, every, *__: every)
    monkeypatch.setattr("tasks.backups.volumes.repository.volume_ids", lambda _: [volume.id])
    repository.prune_volumes()
    assert [needed] == repository.backups(volume)


def test_an_unchanged_file_is_neither_read_nor_sent_again(home, repository, volume, data) -> None:
    (data / "big").write_bytes(os.urandom(1 << 20))
    first = repository.save(volume, at(home, data))
    assert ((1 << 20) + 5, 2) == (first.size, first.files)
    stored = sum(packs(repository).values())
    # Opening the file would break this lease.
    with (data / "big").open("rb") as file:
        fcntl.fcntl(file, fcntl.F_SETSIG, signal.SIGURG)
        fcntl.fcntl(file, fcntl.F_SETLEASE, fcntl.F_WRLCK)
        repository.save(volume, at(home, data))
        assert fcntl.F_WRLCK == fcntl.fcntl(file, fcntl.F_GETLEASE)
    assert sum(packs(repository).values()) < stored + 10_000


def test_an_interrupted_first_backup_continues(home, repository, volume, data, monkeypatch) -> None:
    """The repository has no room for a second copy of what the first attempt has sent."""
    (data / "big").write_bytes(os.urandom(36 << 20))
    add = FolderFiles.add

    def cut(*arguments) -> None:
        if sum(packs(repository).values()) > 15 << 20:
            raise Unreachable("cut")
        add(*arguments)

    with monkeypatch.context() as patch:
        patch.setattr(FolderFiles, "add", cut)
        with pytest.raises(Unreachable):
            repository.save(volume, at(home, data))
    sent = packs(repository)
    repository.prune_volumes(keep_unfinished=True)
    assert ([], sent) == (repository.backups(volume), packs(repository))
    repository.restore(repository.save(volume, at(home, data)), at(home, data.parent / "new"))
    assert (data / "big").read_bytes() == (data.parent / "new" / "big").read_bytes()


def test_a_bad_block_fails_the_check_and_costs_one_file(home, repository, volume, data) -> None:
    repository.save(volume, at(home, data))
    (data / "big: 1").write_bytes(os.urandom(1 << 20))
    backup = repository.save(volume, at(home, data))
    assert "Read 1.1 MB of 1.1 MB (100%)" in check_volumes(home).sentence()
    verified_at = volume_status.read(home)[volume.id].verified_at
    copy = shutil.copytree(repository.repository.folder, data.parent / "copy")
    with max(packs(repository), key=os.path.getsize).open("r+b") as pack:
        pack.seek(5000)
        pack.write(b"XXXX")
    with pytest.raises(BackupFailed, match="a/data failed its check"):
        check_volumes(home)
    assert backup.time < verified_at == volume_status.read(home)[volume.id].verified_at
    assert ["volume_backup_damaged"] == conditions(home)
    with pytest.raises(PartlyRestored, match=r"damaged files \(1\): big: 1\."):
        repository.restore(backup, at(home, data.parent / "new"))
    assert ["note"] == os.listdir(data.parent / "new")
    assert "volume_incomplete" in conditions(home)
    with pytest.raises(SuspectFolder, match="left out damaged files"):
        repository.save(volume, at(home, data))

    first = repository.repository
    both = first.model_copy(update={"second": first.model_copy(update={"address": str(copy)})})
    VolumeRepository(home, both).restore(backup, at(home, data.parent / "new"))
    assert (data / "big: 1").read_bytes() == (data.parent / "new" / "big: 1").read_bytes()
    assert ["volume_backup_damaged"] == conditions(home)


def test_lost_backups_are_reported_although_a_new_one_succeeds(home, repository, volume, data):
    repository.save(volume, at(home, data))
    shutil.rmtree(repository.own(volume.id).repository.folder)
    repository.save(volume, at(home, data))
    assert ["volume_backup_damaged"] == conditions(home)


def test_an_archives_headers_do_not_count_as_lost_data(home, repository, volume, data) -> None:
    for number in range(800):
        (data / str(number)).write_text("small")
    with subprocess.Popen(["tar", "-cC", data, "--posix", "."], stdout=subprocess.PIPE) as tar:
        options = ("--stdin", "--stdin-filename=volume.tar", f"--tag={repository.tags(volume.id)}")
        repository._run("backup", *options, stdin=tar.stdout)
    assert 801 == repository.save(volume, at(home, data)).files


def test_one_file_or_folder_is_listed_and_restored(home, repository, volume, data) -> None:
    (data / "a" / "b").mkdir(parents=True)
    for name in "[x]*", "x":
        (data / "a" / "b" / name).write_text("old")
    os.chown(data / "a", 999, 999)
    backup, folder = repository.save(volume, at(home, data)), at(home, data)
    assert [("a", None), ("note", 5)] == [(e.path, e.size) for e in repository.contents(backup)]
    assert ["a/b/[x]*", "a/b/x"] == [e.path for e in repository.contents(backup, "/a/b/")]
    with pytest.raises(InvalidRequest, match="has no 'a/c'"):
        repository.contents(backup, "a/c")
    shutil.rmtree(data / "a")
    (data / "note").write_text("later")
    assert "" == repository.restore(backup, folder, "a/b/[x]*")
    assert (["[x]*"], 999) == (os.listdir(data / "a" / "b"), (data / "a").stat().st_uid)
    assert ["[x]*"] == os.listdir(Path(repository.restore(backup, folder, "a/b"), "a/b"))
    assert ["old", "later"] == [(data / name).read_text() for name in ("a/b/x", "note")]
    (data / "a").symlink_to((data / "a").rename(data.parent / "outside"))
    with pytest.raises(BackupFailed, match="symbolic link"):
        repository.restore(backup, folder, "a/b")


def test_a_lost_mount_or_an_emptied_folder_is_not_saved(home, repository, volume, data) -> None:
    with small_disk(data, "4m"):
        (data / "big").write_bytes(bytes(3 << 20))
        good = repository.save(volume, at(home, data))
    with pytest.raises(SuspectFolder, match="not mounted any more"):
        repository.save(volume, at(home, data))
    (home.home / "volume-backups.json").unlink()
    with pytest.raises(SuspectFolder, match=r"shrunk from 3\.1 MB to 5 B"):
        repository.save(volume, at(home, data))
    assert [good] == repository.backups(volume)
    repository.save(volume, at(home, data), as_is=True)
    assert repository.save(volume, at(home, data)) == repository.choose(volume)


def test_a_disk_of_fstab_must_be_mounted(home, repository, volume, data, tmp_path) -> None:
    (tmp_path / "fstab").write_text(f"UUID=1 {tmp_path} ext4 nofail 0 2\n")
    folder = at(home, data, f'LIBMOUNT_FSTAB={tmp_path}/fstab "$@"')
    for attempt in folder.prepare, lambda: repository.save(volume, folder):
        with pytest.raises(SuspectFolder, match="is not mounted"):
            attempt()


def test_a_rest_server_keeps_volumes_too(home, volume, data, tmp_path) -> None:
    """rclone serves the folder. The address `rclone:` takes the same way as object storage."""
    with rclone_files(f"rclone:{tmp_path}/repository", os.environ) as served:
        login = b64decode(served.http.get("config").request.headers["Authorization"][6:]).decode()
        rest = f"rest:http://{login}@127.0.0.1:{served.http.base_url.port}/"
        for address in rest, f"rclone:{tmp_path}/repository":
            repository = VolumeRepository(settings_below(tmp_path, backup_repository=address))
            (data / "note").write_text(address)
            repository.restore(repository.save(volume, at(home, data)), at(home, tmp_path / "new"))
            assert address == (tmp_path / "new" / "note").read_text()


def test_each_disk_in_a_volume_gets_its_own_files_back(home, repository, volume, data) -> None:
    """Only the innermost disk has room for its files."""
    with (
        small_disk(data / "a" / "disk [1]", "1m") as disk,
        small_disk(disk / "inner", "8m") as inner,
    ):
        notes = [each / "note" for each in (data, data / "a", disk, inner)]
        for note in notes:
            note.write_text("saved")
        (inner / "big").write_bytes(bytes(2 << 20))
        os.chown(data / "a", 999, 999)
        backup, expected = repository.save(volume, folder := at(home, data)), listing(data)
        os.chown(data / "a", 0, 0)
        for only, spared in ("a/disk [1]/inner/note", 3), ("a", 1), ("", 0):
            for note in notes:
                note.write_text("spoilt")
                note.with_name("later").touch()
            kept = repository.restore(backup, folder, only)
            assert ["spoilt"] * spared + ["saved"] * (4 - spared) == [n.read_text() for n in notes]
        assert (expected, True, True) == (listing(data), disk.is_mount(), inner.is_mount())
        assert ["spoilt"] * 3 == [Path(each, "note").read_text() for each in kept.split(", ")]
        assert str(inner) in volume_status.read(home)[volume.id].mounts
        assert backup.files == repository.save(volume, folder).files, "without replaced files"
    repository.restore(backup, folder)
    with pytest.raises(SuspectFolder, match="not mounted any more"):
        repository.save(volume, folder)


def test_a_disk_that_the_backup_lacks_keeps_its_files(home, repository, volume, data) -> None:
    backup = repository.save(volume, at(home, data))
    with small_disk(data / "a" / "disk", "1m") as disk:
        (disk / "film").touch()
        repository.restore(backup, at(home, data))
        assert ["film"] == os.listdir(disk)


def test_a_missing_or_read_only_inner_disk_is_refused_early(home, repository, volume, tmp_path):
    folder = at(home, tmp_path / "data", f'LIBMOUNT_FSTAB={tmp_path}/fstab "$@"')
    (tmp_path / "fstab").write_text(f"UUID=1 {tmp_path}/data/disk ext4 nofail 0 2\n")
    with small_disk(tmp_path / "data" / "disk", "1m") as disk:
        (disk / "film").touch()
        repository.check_restore(backup := repository.save(volume, folder), folder)
        subprocess.run(["mount", "-o", "remount,ro", disk], check=True)
        with pytest.raises(BackupFailed, match="not a writable folder"):
            repository.check_restore(backup, folder)
    for restored_or_moved in backup, None:
        with pytest.raises(BackupFailed, match="is not mounted"):
            repository.check_restore(restored_or_moved, folder)
    repository.check_restore(backup, folder, "elsewhere")


def test_a_volume_with_a_mount_is_not_deleted(home, data, monkeypatch) -> None:
    monkeypatch.setattr(
        "catalogue.machines.probes.output",
        lambda _, *words: subprocess.check_output(words, text=True),
    )
    shell = Mock(settings=home, machine=at(home, data).machine, user="root")
    refuse_mounts_in(shell, str(data))
    for place in data / "disk", Path(f"{data}.muster-restore/before/disk"):
        with small_disk(place, "1m"), pytest.raises(InvalidRequest, match="Unmount them"):
            refuse_mounts_in(shell, str(data))


def test_a_backup_from_the_future_is_the_last_choice(home, repository, volume, data, monkeypatch):
    with monkeypatch.context() as patch:
        clock = Mock(now=lambda zone: datetime.now(zone) + timedelta(days=365))
        patch.setattr("tasks.backups.volumes.transfer.datetime", clock)
        ahead = repository.save(volume, at(home, data))
    assert (ahead, ["volume_backup_future"]) == (repository.choose(volume), conditions(home))
    made = [repository.save(volume, at(home, data)) for _ in range(2)]
    repository.prune_volumes()
    assert [*made, ahead] == repository.backups(volume)
    assert (made[1], []) == (repository.choose(volume), conditions(home))
