"""Backups between the hourly ones, with real restic. The member's part runs without SSH."""

import json
import os
import shutil
import socket
from collections.abc import Iterator
from contextlib import closing
from datetime import UTC, datetime, timedelta
from functools import partial
from pathlib import Path

import pytest

from catalogue.backups.previews import volume_placing
from clients.cluster.volume_jobs import Mount
from clients.prefect.client import Prefect
from clients.repository_files.files import FolderFiles
from fleet.backups import contents, frequent, losses, places, status, volume_status
from fleet.backups.overview import Listing, StoredBackup
from fleet.backups.repository import Repository, SftpLogin, own_kit, write_kit
from fleet.backups.volume_history import history_of
from fleet.backups.volume_status import Latest
from fleet.cluster import volumes
from fleet.home.settings import Settings
from fleet.machines.readings.records import Downtime, Health, Wake
from fleet.machines.registry.database import open_registry
from monitor.frequent_backups import FrequentBackups
from standalone.base import locks
from tasks.backups import second
from tasks.backups.frequent import save_changed
from tasks.backups.save_volumes import save_volumes
from tasks.backups.volumes.repository import VolumeRepository
from tests.support.backups import (
    PASSWORD,
    FolderWithoutSsh,
    create_cheap_repository,
    settings_below,
)
from tests.support.health import add_ready

pytestmark = [pytest.mark.root, pytest.mark.timeout(900)]
NOTES = "pc/notes"
KEY = "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA"


@pytest.fixture(scope="module")
def template(tmp_path_factory: pytest.TempPathFactory) -> Path:
    folder = tmp_path_factory.mktemp("frequent")
    settings = settings_below(folder, backup_repository=None)
    add_machine(settings, "pc", Health(status="online"))
    status.update(settings.home)
    create_cheap_repository(folder / "a")
    own = VolumeRepository(settings, at(folder / "a")).own(NOTES)
    own.create()
    own.use_quick_key()
    shutil.copytree(folder / "a", folder / "b")
    return folder


@pytest.fixture
def home(template: Path, tmp_path: Path, monkeypatch) -> Settings:
    """The volume has had its hourly backup, which both repositories have."""
    shutil.copytree(template, tmp_path, dirs_exist_ok=True)
    settings = settings_below(tmp_path, backup_repository=None, lock_timeout=120)
    pair(settings, at(tmp_path / "a"), at(tmp_path / "b"))
    (tmp_path / "notes").mkdir()
    (tmp_path / "notes/photo").write_bytes(os.urandom(1 << 20))
    (settings.home / "cluster").mkdir()
    listed = {"notes": {"path": str(tmp_path / "notes")}}
    (settings.home / "cluster/pc.volumes").write_text(json.dumps(listed))
    for module in "save_volumes", "frequent":
        monkeypatch.setattr(f"tasks.backups.{module}.RemoteFolder", FolderWithoutSsh)
    monkeypatch.setattr("tasks.backups.save_volumes.VolumeJobs.mounts", lambda _: [])
    hourly(settings)
    return settings


def add_machine(home: Settings, name: str, health: Health, **columns: object) -> None:
    with closing(open_registry(home.registry_url)) as registry:
        add_ready(registry, name, stored_health=health, **columns)


def at(folder: Path) -> Repository:
    return Repository(address=str(folder), password=PASSWORD)


def pair(home: Settings, first: Repository, other: Repository) -> None:
    own = {"second": other, "home_id": status.read(home.home).home_id}
    write_kit(own_kit(home), first.model_copy(update=own))


def hourly(home: Settings) -> None:
    assert [None] == [each.failure for each in save_volumes(home, only_due=True, prunes=False)]
    copied = second.copy(home, prunes=False)
    assert copied
    assert copied.succeeded, copied.text
    volume_status.update(home, NOTES, seconds=1.0)  # a busy host must not change the interval


def round_after(home: Settings, note: str | None = None) -> list[str]:
    if note:
        home.home.with_name("notes").joinpath("note").write_text(note)
    saved = save_changed(home, datetime.now(UTC) + frequent.ROUND)
    if saved:
        volume_status.update(home, NOTES, seconds=1.0)
    return saved


def stored(home: Settings, name: str) -> list[str]:
    """The kind of each backup in a repository, oldest first."""
    backups = VolumeRepository(home, at(home.home.with_name(name))).backups(NOTES)
    return ["frequent" if each.is_frequent else "hourly" for each in backups]


def files_below(folder: Path) -> dict[Path, int]:
    """The change time of each file, except SSH's files and SQLite's, which a mere read changes."""
    found = (each for each in folder.rglob("*") if each.is_file() and ".db" not in each.name)
    return {each: each.stat().st_ctime_ns for each in found if "ssh" not in each.parts}


def last(home: Settings) -> Latest:
    return volume_status.read(home)[NOTES]


def test_a_change_is_backed_up_and_the_possible_loss_counts_from_that_backup(
    home, tmp_path
) -> None:
    assert [NOTES] == round_after(home, "written after the hourly backup")
    assert ["hourly", "frequent"] == stored(home, "a")
    repository = VolumeRepository(home)
    backup = repository.choose(volumes.read(home).choose("notes"))
    fleet = places.known_fleet(home)
    repository.restore(backup, FolderWithoutSsh(home, fleet[0], str(tmp_path / "new")))
    assert "written after the hourly backup" == (tmp_path / "new/note").read_text()
    assert [backup.time] == [each.since for each in losses.read(home, fleet, fleet)[0].data]
    copy = VolumeRepository(home, at(tmp_path / "b")).backups(NOTES)[-1]
    assert copy.time == losses.last_backup(home, last(home), {str(tmp_path / "a")})
    assert 0 < (last(home).added_bytes or 0) < 20_000


def test_an_unchanged_volume_writes_nothing_and_needs_no_lock(home, tmp_path) -> None:
    round_after(home, "once")
    before = files_below(tmp_path)
    with locks.exclusively(contents.lock_path(home), what="a check", timeout=0):
        assert [] == round_after(home)
    assert before == files_below(tmp_path)


def test_an_upgraded_home_gets_frequent_backups_before_its_next_hourly_one(home) -> None:
    known = last(home).model_dump_json(include={"saved_at", "saved_in", "size", "files"})
    (home.home / "volume-backups.json").write_text(f'{{"{NOTES}": {known}}}')
    assert [[NOTES], []] == [round_after(home), round_after(home)]


def test_a_round_keeps_no_computer_awake(home, monkeypatch) -> None:
    seen, add = set[tuple[bool, bool]](), FolderFiles.add

    def watching(*arguments) -> None:
        seen.add((locks.is_held(contents.lock_path(home)), contents.keeps_awake(home)))
        add(*arguments)

    monkeypatch.setattr(FolderFiles, "add", watching)
    round_after(home, "new")
    assert {(True, False)} == seen
    hourly(home)
    assert (True, True) in seen


@pytest.fixture
def sleeper(home: Settings) -> Iterator[socket.socket]:
    """Move the first repository to a sleeping machine, and yield that machine's SSH socket."""
    with socket.create_server(("127.0.0.2", 0)) as port:
        port.setblocking(False)
        now = datetime.now(UTC)
        downtime = Downtime(kind="asleep", by="", at=now, until=now)
        asleep = Health(status="off", downtime=downtime, wake=Wake(at=now, succeeded=True))
        add_machine(home, "shelf", asleep, address="127.0.0.2", ssh_host_keys=[KEY])
        login = SftpLogin(
            host="127.0.0.2", port=port.getsockname()[1], user="b", private_key="", host_keys=(KEY,)
        )
        shelf = Repository(address="sftp:shelf:/r", password=PASSWORD, sftp=login)
        pair(home, shelf, at(home.home.with_name("b")))
        volume_status.update(home, NOTES, saved_in=shelf.name)
        yield port


def test_a_sleeping_repository_is_left_alone_and_the_other_steps_in(home, sleeper) -> None:
    hourly_at = last(home).saved_at
    assert [NOTES] == round_after(home, "while the shelf sleeps")
    assert ["hourly", "frequent"] == stored(home, "b")
    with pytest.raises(BlockingIOError):
        sleeper.accept()
    assert ({}, None) == (status.read(home.home).failures, last(home).failure)
    assert hourly_at == losses.last_backup(home, last(home), {str(home.home.with_name("b"))})
    listed = VolumeRepository(home, at(home.home.with_name("b"))).own(NOTES).listed()
    assert listed[0]["id"] == listed[1]["parent"], "or restic has read every file again"


def test_a_repository_on_the_volumes_machine_is_copied_at_once(home, tmp_path, monkeypatch):
    monkeypatch.setattr(frequent, "is_on", lambda x, _: x.folder == tmp_path / "a")
    round_after(home, "new")
    assert ["hourly", "frequent"] == stored(home, "a") == stored(home, "b")
    assert last(home).saved_at == last(home).copy_saved_at


def test_a_failure_is_left_to_the_hourly_backup(home, monkeypatch) -> None:
    """A job that asks to be stopped for its backups is never stopped for a frequent one."""
    job = Mount(allocation="1", job="notes", status="running", wants_stop=True, commands={})
    with monkeypatch.context() as patch:
        patch.setattr("tasks.backups.save_volumes.VolumeJobs.mounts", lambda _: [job])
        assert [] == round_after(home, "new")
    assert ([], None) == (round_after(home), last(home).failure)
    hourly(home)
    assert [NOTES] == round_after(home, "newer")


def test_an_emptied_volume_gets_no_frequent_backup(home, tmp_path) -> None:
    (tmp_path / "notes/photo").unlink()
    assert ([], ["hourly"]) == (round_after(home), stored(home, "a"))


def test_thinning_spares_the_hourly_backups_and_one_that_a_preview_named(home, monkeypatch):
    for note in "abc":
        round_after(home, note)
    hourly(home)
    assert ["hourly", *["frequent"] * 3, "hourly"] == stored(home, "a") == stored(home, "b")
    first, _, chosen, *_ = backups = VolumeRepository(home).backups(NOTES)
    listed = tuple(map(StoredBackup.model_validate, backups))
    listing = Listing(backups=listed, read_at=datetime.now(UTC))
    history = history_of(volumes.read(home), [NOTES], "notes")
    wanted = volume_placing.Wanted("notes", "", "", "", backup=chosen.id)
    volume_placing._backup(home, history, listing, wanted, None)
    monkeypatch.setattr(frequent, "KEPT", timedelta(milliseconds=1))
    hourly(home)
    assert ["hourly", "frequent", "hourly", "hourly"] == stored(home, "a") == stored(home, "b")
    VolumeRepository(home).prune_volumes()
    assert [first, chosen] == VolumeRepository(home).backups(NOTES)[:2]
    (mark,) = home.locks_dir.glob("named-backup-*")
    os.utime(mark, (0, 0))
    hourly(home)
    assert ["hourly"] * 4 == stored(home, "a") == stored(home, "b")
    assert not mark.exists()


def test_each_round_is_one_process_and_no_prefect_run(prefect, tmp_path, request, capfd) -> None:
    """The volume's machine is not in the fleet, so the round has nothing to do."""
    settings, start = settings_below(tmp_path), datetime(2027, 1, 9, 11, 47, tzinfo=UTC)
    settings.home.mkdir()
    volume_status.update(settings, NOTES, saved_at=start)
    deployment = prefect.api("GET", "/deployments/name/backup-home/backup-home")
    pause = partial(prefect.api, "PATCH", f"/deployments/{deployment['id']}")
    request.addfinalizer(lambda: pause({"paused": deployment["paused"]}))
    with closing(Prefect(prefect.settings)) as client:
        watch = FrequentBackups(settings, client)

        def exit_code(minute: int) -> int | None:
            child = watch.poll(start + timedelta(minutes=minute))
            return child and child.wait()

        pause({"paused": False})
        assert [None, 0, None, 0] == [exit_code(each) for each in (9, 10, 19, 20)]
        with locks.exclusively(contents.lock_path(settings), what="a check", timeout=0):
            assert exit_code(30) is None
        assert 0 == exit_code(31)
        pause({"paused": True})
        assert exit_code(40) is None
    assert "" == capfd.readouterr().err
