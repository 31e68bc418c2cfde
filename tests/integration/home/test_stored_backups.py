"""The backups that 2e81fa88 wrote are restored with nothing but their recovery kit."""

import os
import stat
from contextlib import closing
from pathlib import Path

import pytest

from fleet.backups import volume_status
from fleet.cluster import volumes
from fleet.home.settings import Settings
from fleet.machines.registry import machines
from fleet.machines.registry.database import open_registry
from tasks.backups.volumes.repository import VolumeRepository
from tests.support.backups import FolderWithoutSsh, muster_json, settings_below
from tests.support.cluster import ready_machine
from tests.support.stored_homes import unpack_backup


@pytest.fixture(scope="module")
def restored(tmp_path_factory: pytest.TempPathFactory) -> Settings:
    folder = tmp_path_factory.mktemp("restored")
    settings = settings_below(folder, backup_repository=None, backup_password=None)
    muster_json(
        settings, "backup", "restore", unpack_backup("2e81fa88", folder / "backup"), "--yes"
    )
    return settings


def test_the_home_and_the_site_come_back(restored: Settings) -> None:
    with closing(open_registry(restored.registry_url)) as registry, registry.read() as session:
        assert ["lab-1", "node-2"] == [each.name for each in machines.listing(session)]
    assert "[]\n" == (restored.site / "playbook.yaml").read_text()
    assert volume_status.read(restored)["lab-1/notes"].saved_at


def test_the_repository_passes_the_check(restored: Settings) -> None:
    checked = muster_json(restored, "backup", "check")
    assert ["registry", "prefect", "agent"] == checked["databases"]


@pytest.mark.root
def test_a_volume_that_was_stored_as_one_tar_file_comes_back(
    restored: Settings, tmp_path: Path
) -> None:
    repository, data = VolumeRepository(restored), tmp_path / "notes"
    backup = repository.choose(volumes.read(restored).choose("notes"))
    machine = ready_machine("lab-1", "192.0.2.1", ())
    repository.restore(backup, FolderWithoutSsh(restored, machine, str(data)))

    found = {os.fsencode(path.name): path.lstat() for path in (data, *data.iterdir())}
    assert {
        b"notes": ("drwxr-s---", 999, 999),
        b"note": ("-rw-r-----", 1234, 4321),
        b"hard": ("-rw-r-----", 1234, 4321),
        b"link": ("lrwxrwxrwx", 0, 0),
        b"private": ("drwx------", 0, 0),
        b"sparse": ("-rw-r--r--", 0, 0),
        b"caf\xe9": ("-rw-r--r--", 0, 0),
    } == {name: (stat.filemode(s.st_mode), s.st_uid, s.st_gid) for name, s in found.items()}
    assert ("saved\n", 1_700_000_000) == ((data / "link").read_text(), found[b"note"].st_mtime)
    assert (data / "hard").samefile(data / "note")
    assert bytes(1 << 26) + b"end" == (data / "sparse").read_bytes()
    assert found[b"sparse"].st_blocks < 1000

    assert "private" == repository.contents(backup)[0].path
    (data / "note").unlink()
    repository.restore(backup, folder := FolderWithoutSsh(restored, machine, str(data)), "note")
    assert "saved\n" == (data / "note").read_text()
    (data / "sparse").unlink()
    newer = repository.save(volume := volumes.read(restored).choose("notes"), folder)
    assert {backup, newer} == set(repository.backups(volume))
