"""A full repository is treated like one that is off. Real restic and SFTP, on a small disk."""

import json
import os
import subprocess
from collections.abc import Iterator
from contextlib import closing
from pathlib import Path

import pytest

from clients.restic import Restic
from clients.restic_errors import RepositoryFull
from fleet.backups import status, volume_status
from fleet.backups.repository import repository_of
from fleet.home.settings import Settings
from fleet.machines.registry.database import open_registry
from tasks.backups import second, setup
from tasks.backups.save import save
from tasks.backups.save_volumes import save_volume, save_volumes
from tasks.backups.volumes.repository import VolumeRepository
from tests.support.backup_keeper import fill, keeper
from tests.support.backups import FolderWithoutSsh, create_cheap_repository, settings_below
from tests.support.health import add_ready

pytestmark = [pytest.mark.root, pytest.mark.timeout(900)]


@pytest.fixture
def home(tmp_path: Path, monkeypatch) -> Settings:
    settings = settings_below(tmp_path, backup_repository=None)
    with closing(open_registry(settings.registry_url)) as registry:
        add_ready(registry, "pc")
    (notes := tmp_path / "notes").mkdir()
    (notes / "note").write_text("saved")
    (settings.home / "cluster").mkdir()
    (settings.home / "cluster/pc.volumes").write_text(json.dumps({"notes": {"path": str(notes)}}))
    monkeypatch.setattr("tasks.backups.save_volumes.RemoteFolder", FolderWithoutSsh)
    monkeypatch.setattr("tasks.backups.save_volumes.VolumeJobs.mounts", lambda _: [])
    return settings


@pytest.fixture
def disk(home: Settings, tmp_path: Path) -> Iterator[Path]:
    """The disk of the first repository, on the machine `shelf`.

    The second is the folder `roomy`.
    """
    with keeper(home, "shelf") as (first, found):
        create_cheap_repository(tmp_path / "roomy")
        setup.adopt(home, first)
        setup.adopt_second(home, setup.at_address(home, str(tmp_path / "roomy")))
        yield found


def is_reported(home: Settings) -> bool:
    full = f"The backup repository {repository_of(home).name} is full."
    return full == status.read(home.home).failures.get("copy")


def test_the_second_repository_takes_the_backups_until_there_is_room_again(
    home, disk, tmp_path
) -> None:
    assert save_volume(home, "notes").backup
    filler, roomy = fill(disk), str(tmp_path / "roomy")
    (tmp_path / "notes/note").write_bytes(os.urandom(2**16))
    (outcome,) = save_volumes(home)
    assert outcome.backup, outcome.failure
    assert is_reported(home)
    assert roomy == volume_status.read(home)["pc/notes"].saved_in
    assert roomy == save(home).repository
    assert not second.copy(home, prunes=False).succeeded
    assert is_reported(home)
    assert 2 == len(VolumeRepository(home, repository_of(home).second).backups("pc/notes"))

    filler.unlink()
    assert second.copy(home, prunes=False).succeeded
    assert {} == status.read(home.home).failures
    assert outcome.backup == VolumeRepository(home).backups("pc/notes")[-1].id


def test_a_first_backup_that_cannot_create_its_repository(home, disk) -> None:
    """One block has room for restic's key, but not for its `config`."""
    filler = fill(disk, leave=4096)
    outcome = save_volume(home, "notes")
    assert outcome.backup, outcome.failure
    assert is_reported(home)
    filler.unlink()
    copied = second.copy_volume(home, "notes", "pc")
    assert copied.succeeded, copied.text


def test_a_disk_without_room_for_a_folder_is_called_full(home, disk) -> None:
    """As on ext4, where a folder needs a block."""
    used = os.statvfs(disk).f_files - os.statvfs(disk).f_ffree
    subprocess.run(["mount", "-o", f"remount,nr_inodes={used}", disk], check=True)
    with pytest.raises(RepositoryFull):
        Restic(home, VolumeRepository(home).own("pc/notes").repository).create()
