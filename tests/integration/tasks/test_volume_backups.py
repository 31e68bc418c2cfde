"""Volumes through real tar and restic. The script runs on this computer instead of over SSH."""

import os
import subprocess
from collections.abc import Iterator
from pathlib import Path

import pytest

from fleet.backup import status
from fleet.cluster.volumes import Volume
from fleet.errors import BackupFailed, Unreachable
from fleet.settings import Settings
from tasks.volumes.folder import RemoteFolder
from tasks.volumes.repository import VolumeRepository
from tests.support.backups import (
    FolderWithoutSsh,
    create_cheap_repository,
    settings_below,
    small_disk,
)
from tests.support.cluster import ready_machine

pytestmark = pytest.mark.root


@pytest.fixture(scope="module")
def home(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Settings]:
    folder = tmp_path_factory.mktemp("volumes")
    settings = settings_below(folder)
    settings.home.mkdir()
    status.update(settings.home)
    with small_disk(folder / "repository", "24m") as disk:
        create_cheap_repository(disk)
        yield settings


@pytest.fixture
def repository(home: Settings) -> VolumeRepository:
    return VolumeRepository(home)


@pytest.fixture
def data(tmp_path: Path) -> Path:
    folder = tmp_path / "it's $(data)"
    folder.mkdir()
    (folder / "note").write_text("saved")
    return folder


@pytest.fixture
def volume(data: Path) -> Volume:
    return Volume(name=data.parent.name, machine="a", origin="a", path=str(data))


def at(home: Settings, path: Path, shell: str = '"$@"') -> RemoteFolder:
    return FolderWithoutSsh(home, ready_machine("a", "192.0.2.1", ()), str(path), shell)


def listing(folder: Path) -> list[bytes]:
    fields = "%P %y %U:%G %m %l\\0"
    find = ["find", folder, "-name", ".muster-restore", "-prune", "-o", "-printf", fields]
    return sorted(subprocess.check_output(find).split(b"\0"))


def test_files_come_back_with_owners_modes_links_and_holes(home, repository, volume, data) -> None:
    with (data / "sparse").open("wb") as file:
        file.seek(9 << 30)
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
    assert ((9 << 30) + 3, True) == (sparse.st_size, sparse.st_blocks < 1000)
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
        ('"$@" | head -c 2048; exit 255', Unreachable),
        ('"$@"; exit 2', BackupFailed),
        ('rm -r "$4"; "$@"', BackupFailed),
    ],
)
def test_a_cut_or_failed_stream_is_no_backup(home, repository, volume, data, shell, error) -> None:
    with pytest.raises(error, match=r"on a:|^a did not answer"):
        repository.save(volume, at(home, data, shell))
    with pytest.raises(BackupFailed, match="has no backup"):
        repository.choose(volume)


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
    (data / "big").write_bytes(os.urandom(40 << 20))
    with pytest.raises(BackupFailed, match="is full"):
        repository.save(volume, at(home, data))
    repository.prune_volumes()
    assert [first] == repository.backups(volume)
    assert 1 == len(repository.backups(other))
    assert [] == repository.snapshots(), "none passes for a backup of the home"
    (data / "big").write_bytes(os.urandom(12 << 20))
    assert repository.save(volume, at(home, data)) == repository.choose(volume)
