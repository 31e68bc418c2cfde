"""The repository on Muster's own computer. Real restic and SFTP; a volume's part runs here."""

import json
import logging
import os
import shutil
from contextlib import closing
from datetime import UTC, datetime, timedelta
from pathlib import Path
from types import SimpleNamespace
from unittest.mock import Mock

import pytest

from fleet.backups import status, volume_status
from fleet.backups.local import lacks_place
from fleet.backups.repository import Repository, own_kit, repository_of
from fleet.backups.standing_schedules import have_work
from fleet.cluster import volumes
from fleet.home import control_node
from fleet.home.settings import Settings
from fleet.machines import data_disk
from fleet.machines.registry.database import open_registry
from flows import backup_home
from monitor.missed_backup import MissedBackup
from tasks.backups import first_backup, local, setup
from tasks.backups.save import save
from tasks.backups.save_volumes import save_volume
from tasks.backups.timer_files import source_of
from tasks.backups.volumes.repository import VolumeRepository
from tests.support.backup_keeper import keeper
from tests.support.backups import (
    FolderWithoutSsh,
    create_cheap_repository,
    muster_json,
    settings_below,
    small_disk,
)
from tests.support.cluster import ready_machine
from tests.support.health import add_ready

pytestmark = [pytest.mark.root, pytest.mark.timeout(900)]
USB = {data_disk.VARIABLE: {"serial": "USB1", "uuid": "1", "ids": []}}


@pytest.fixture
def home(tmp_path: Path, monkeypatch) -> Settings:
    settings = settings_below(tmp_path, backup_repository=None)
    open_registry(settings.registry_url).close()
    (notes := tmp_path / "usb/notes").mkdir(parents=True)
    (notes / "note").write_text("saved")
    (settings.home / "cluster").mkdir()
    (settings.home / "cluster/pc.volumes").write_text(json.dumps({"notes": {"path": str(notes)}}))
    monkeypatch.setenv("XDG_DATA_HOME", str(tmp_path / "system"))
    monkeypatch.setattr(data_disk, "MOUNT", str(notes.parent))
    monkeypatch.setattr("tasks.backups.save_volumes.RemoteFolder", FolderWithoutSsh)
    monkeypatch.setattr("tasks.backups.save_volumes.VolumeJobs.mounts", lambda _: [])
    return settings


def add_pc(home: Settings) -> None:
    with closing(open_registry(home.registry_url)) as registry:
        add_ready(registry, "pc")


def note_in(home: Settings, source: VolumeRepository) -> str:
    folder, pc = home.home.with_name("restored"), ready_machine("pc", "192.0.2.1", ())
    backup = source.choose(volumes.read(home).choose("notes"))
    source.restore(backup, FolderWithoutSsh(home, pc, str(folder)))
    return (folder / "note").read_text()


def test_the_system_disk_gets_a_copy_of_what_shares_the_usb_disk(home, monkeypatch, caplog) -> None:
    monkeypatch.setattr("fleet.home.control_node.addresses", lambda: {"127.0.0.1"})
    monkeypatch.setattr("tasks.backups.identity.save", lambda *_: None)
    with keeper(home, "pc", variables=USB) as (on_usb, _):
        setup.adopt(home, on_usb)
        first_backup.make(home, volumes.read(home).choose("notes"), logging.getLogger())
    assert "would be lost" not in caplog.text
    assert status.read(home.home).is_on_second_disk
    assert "saved" == note_in(home, VolumeRepository.reachable(home))


def test_a_second_repository_that_the_owner_removed_is_not_added_again(home) -> None:
    with keeper(home, "pc") as (on_pc, _):
        setup.adopt(home, on_pc)
        setup.adopt_second(home, None)
        save(home, prunes=False)
    assert repository_of(home).second is None


def test_a_better_place_gets_the_local_backups(home, tmp_path) -> None:
    add_pc(home)
    local.start(home)
    earlier = save(home, prunes=False)
    assert not earlier.is_on_second_disk
    assert save_volume(home, "notes").backup
    own = repository_of(home)
    own_kit(home).unlink()
    local.start(home)
    assert own == repository_of(home)

    for name in "a", "b":
        create_cheap_repository(tmp_path / name)
    setup.adopt(home, setup.at_address(home, str(tmp_path / "a")))
    assert own == repository_of(home).second
    (tmp_path / "usb/notes/note").write_text("while a was off")
    (tmp_path / "a").rename(tmp_path / "off")
    assert save_volume(home, "notes").backup
    (tmp_path / "off").rename(tmp_path / "a")
    setup.adopt_second(home, setup.at_address(home, str(tmp_path / "b")))
    shutil.rmtree(tmp_path / "system")
    assert [earlier.id] == [each.id for each in VolumeRepository(home).snapshots()]
    assert "while a was off" == note_in(home, VolumeRepository(home))
    assert str(tmp_path / "a") == volume_status.read(home)["pc/notes"].saved_in


def test_any_new_place_gets_the_earlier_backups(home, tmp_path) -> None:
    for name in "a", "b":
        create_cheap_repository(tmp_path / name)
    setup.adopt(home, setup.at_address(home, str(tmp_path / "a")))
    earlier = save(home, prunes=False)
    setup.adopt(home, setup.at_address(home, str(tmp_path / "b")))
    assert [earlier.id] == [each.id for each in VolumeRepository(home).snapshots()]


def test_a_control_node_backs_itself_up_unasked(home, tmp_path, monkeypatch) -> None:
    """The flow runs without Prefect, which is a fake. Then only the folder is left."""
    (folder := tmp_path / "backups").mkdir()
    monkeypatch.setattr(control_node, "BACKUPS", folder)
    monkeypatch.setattr(backup_home, "current_run", lambda: Mock(settings=home))
    monkeypatch.setattr(backup_home, "get_run_logger", Mock)
    monkeypatch.setattr(backup_home, "run_step", lambda _, call: call())
    scheduled = SimpleNamespace(name="backup-home", paused=False, schedules=[Mock()])
    prefect = Mock(recent_runs=lambda flows: [], deployments=lambda: [scheduled])
    prefect.create_run.side_effect = lambda *_, **__: backup_home.backup_home.fn.__wrapped__()
    assert have_work(home)["backup-home"]
    (home.home / "secrets.yaml").write_text("saved:")
    with closing(open_registry(home.registry_url)) as registry:
        watch, began = MissedBackup(home, registry, prefect), datetime.now(UTC)
        for minutes in range(6):
            watch.poll(began + timedelta(minutes=minutes))
    assert lacks_place(home)
    assert not status.read(home.home).is_on_second_disk

    shutil.rmtree(home.home)
    muster_json(home, "backup", "restore", folder, "--yes")
    assert "saved:" == (home.home / "secrets.yaml").read_text()
    assert repository_of(home).is_own


def test_a_control_nodes_folder_leads_to_the_restored_home(home, tmp_path, monkeypatch) -> None:
    """The new control node has backed up its own empty home before the restore."""
    create_cheap_repository(tmp_path / "elsewhere")
    setup.adopt(home, setup.at_address(home, str(tmp_path / "elsewhere")))
    save(home, prunes=False)
    (folder := tmp_path / "backups").mkdir()
    monkeypatch.setattr(control_node, "BACKUPS", folder)
    new = settings_below(tmp_path / "new", backup_repository=None)
    open_registry(new.registry_url).close()
    local.start(new)
    muster_json(new, "backup", "restore", own_kit(home), "--yes")
    save(new, prunes=False)
    assert repository_of(home).address == Repository.from_file(source_of(folder)).address


def test_after_a_move_a_change_needs_no_backup_of_the_home_first(home, tmp_path, monkeypatch):
    add_pc(home)
    local.start(home)
    shutil.rmtree(tmp_path / "system")
    monkeypatch.setenv("XDG_DATA_HOME", str(tmp_path / "other-computer"))
    assert save_volume(home, "notes").backup


def test_the_local_repository_leaves_a_tenth_of_its_disk_free(home, tmp_path) -> None:
    add_pc(home)
    (tmp_path / "usb/notes/film").write_bytes(os.urandom(28 * 2**20))
    with small_disk(tmp_path / "system", "30m") as disk:
        local.start(home)
        assert "is full" in str(save_volume(home, "notes").failure)
        assert shutil.disk_usage(disk).free >= 3 * 2**20
