"""Either repository is enough. Real restic; a folder that is moved away is a disk that is off."""

import json
import multiprocessing
import os
import shutil
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing, contextmanager
from datetime import UTC, datetime, timedelta
from pathlib import Path

import psutil
import pytest

from clients.repository_files.files import FolderFiles
from fleet.applications import records
from fleet.applications.compose.application import Application
from fleet.applications.job_files import JobFile
from fleet.backups import interruption, losses, overview, problems, status, volume_status
from fleet.backups.repository import Repository, SftpLogin, own_kit, repository_of, write_kit
from fleet.base.finding import Finding
from fleet.cluster import volumes
from fleet.cluster.jobs import names as job_names
from fleet.health.conditions import conditions
from fleet.home.settings import Settings
from fleet.machines.registry import machines
from fleet.machines.registry.database import open_registry
from standalone.base import locks
from standalone.base.errors import BackupFailed
from tasks.backups import fetch, second
from tasks.backups.restore_volumes import restore_missing, source_of
from tasks.backups.save import save
from tasks.backups.save_volumes import save_volume, save_volumes
from tasks.backups.volumes.repository import VolumeRepository
from tests.conftest import free_port
from tests.support.backups import (
    PASSWORD,
    FolderWithoutSsh,
    create_cheap_repository,
    muster,
    muster_json,
    settings_below,
)
from tests.support.cluster import ready_machine
from tests.support.health import add_ready
from tests.support.waiting import wait_for

pytestmark = [pytest.mark.root, pytest.mark.timeout(900)]
PC, NOTES = ready_machine("pc", "192.0.2.1", ()), "pc/notes"
SHELF_KEY = "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA"


@pytest.fixture(scope="module")
def template(tmp_path_factory: pytest.TempPathFactory) -> Path:
    """A home and two empty repositories, which take seconds to create."""
    folder = tmp_path_factory.mktemp("either")
    settings = settings_below(folder, backup_repository=None)
    with closing(open_registry(settings.registry_url)) as registry:
        add_ready(registry, "pc")
    status.update(settings.home)
    create_cheap_repository(folder / "a")
    own = VolumeRepository(settings, at(folder / "a")).own(NOTES)
    own.create()
    own.use_quick_key()
    shutil.copytree(folder / "a", folder / "b")
    return folder


@pytest.fixture
def home(template: Path, tmp_path: Path, monkeypatch) -> Settings:
    shutil.copytree(template, tmp_path, dirs_exist_ok=True)
    settings = settings_below(tmp_path, backup_repository=None, lock_timeout=120)
    pair(settings, at(tmp_path / "a"), at(tmp_path / "b"))
    add_volume(settings, "notes")
    for module in "save_volumes", "restore_volumes":
        monkeypatch.setattr(f"tasks.backups.{module}.RemoteFolder", FolderWithoutSsh)
    monkeypatch.setattr("tasks.backups.save_volumes.VolumeJobs.mounts", lambda _: [])
    return settings


def at(folder: Path) -> Repository:
    return Repository(address=str(folder), password=PASSWORD)


def pair(home: Settings, first: Repository, other: Repository | None) -> None:
    own = {"second": other, "home_id": status.read(home.home).home_id}
    write_kit(own_kit(home), first.model_copy(update=own))


def add_volume(home: Settings, name: str) -> None:
    (folder := home.home.with_name(name)).mkdir()
    (folder / "note").write_text("first")
    (file := home.home / "cluster/pc.volumes").parent.mkdir(exist_ok=True)
    known = json.loads(file.read_text()) if file.exists() else {}
    file.write_text(json.dumps(known | {name: {"path": str(folder)}}))


@contextmanager
def off(folder: Path) -> Iterator[None]:
    away = folder.rename(folder.with_suffix(".off"))
    yield
    assert not folder.exists(), "something was created in its place"
    away.rename(folder)


def on_shelf(home: Settings) -> Repository:
    """A repository on a machine of the fleet, where nothing listens."""
    with closing(open_registry(home.registry_url)) as registry:
        add_ready(registry, "shelf", address="127.0.0.1", ssh_host_keys=[SHELF_KEY])
    login = SftpLogin(
        host="127.0.0.1", port=free_port(), user="backup", host_keys=(SHELF_KEY,), private_key=""
    )
    return Repository(address="sftp:shelf:/repositories/1", password=PASSWORD, sftp=login)


def ids_in(home: Settings, folder: Path) -> tuple[list[str], list[str]]:
    stored = VolumeRepository(home, at(folder))
    return [each.id for each in stored.snapshots()], [each.id for each in stored.backups(NOTES)]


def restored(home: Settings, wanted: str | None = None) -> str:
    volume, folder = volumes.read(home).choose("notes"), home.home.with_name("restored")
    source = source_of(home, volume, wanted)
    source.restore(source.choose(volume, wanted), FolderWithoutSsh(home, PC, str(folder)))
    return (folder / "note").read_text()


def test_backups_go_on_while_either_is_off_and_both_catch_up(home, tmp_path) -> None:
    a, b, note = tmp_path / "a", tmp_path / "b", tmp_path / "notes/note"

    def back_up(text: str) -> None:
        note.write_text(text)
        save(home, prunes=False)
        assert save_volume(home, "notes").backup

    def last_backup_without(lost: Path) -> datetime | None:
        where = {"has_home": False, "repositories": [str(a), str(b)], "held": [str(lost)]}
        known, latest = volumes.read(home).volumes, volume_status.read(home)
        return losses.decide("pc", known, latest, status.read(home.home), **where).data[0].since

    back_up("in both")
    assert second.copy(home, prunes=False).succeeded
    with off(b):
        back_up("only in a")
    with off(a):
        back_up("only in b")
        assert not second.copy(home).succeeded
        assert overview.read(home, overview.Listing()).backup.succeeded_at
        assert "only in b" == restored(home)
        newest = fetch.opened(home, None, second=False).snapshots()[-1]

    assert "only in b" == restored(home), "the first is back, but has not caught up"
    assert newest == fetch.opened(home, None, second=False).snapshots()[-1]
    assert last_backup_without(b) < last_backup_without(a)
    assert second.copy(home, prunes=False).succeeded
    assert ids_in(home, a) == ids_in(home, b)
    assert [3, 3] == list(map(len, ids_in(home, a)))
    assert last_backup_without(b) == last_backup_without(a)
    assert {} == status.read(home.home).failures
    assert str(a) == save(home, prunes=False).repository


def test_a_volume_that_began_in_the_second_reaches_the_first(home, tmp_path) -> None:
    add_volume(home, "new")
    with off(tmp_path / "a"):
        made = muster_json(home, "volume", "backup", "new", "--yes")
    assert not made["second"]["succeeded"]
    assert second.copy(home, prunes=False).succeeded
    assert [made["backup"]] == [each.id for each in VolumeRepository(home).backups("pc/new")]


def test_a_rollback_finds_its_backup_in_the_second_also_after_pruning(home, tmp_path) -> None:
    first, note = VolumeRepository(home), tmp_path / "notes/note"
    day = (datetime.now(UTC) - timedelta(days=4)).replace(hour=10)
    times = {"needed": day, "expired": day + timedelta(hours=1), "daily": day + timedelta(hours=2)}
    for text, when in (times | {"today": datetime.now(UTC)}).items():
        note.write_text(text)
        options = (f"--tag={first.tags(NOTES)}", f"--time={when.astimezone():%F %T}")
        first.own(NOTES)._run("backup", *options, str(note.parent))
    needed, _, *later = ids_in(home, tmp_path / "a")[1]
    application = Application(name="notes", config={"services": {}})
    version = records.Version(file=JobFile(text="", application=application))
    way_back = records.WayBack(version=version, backup=needed, time="")
    records.write(home.home, records.Record(present=version, way_back=way_back))
    job_names.remember(home.home, "notes")

    assert second.copy(home, prunes=False).succeeded
    first.prune_volumes()
    assert second.copy(home, prunes=False).succeeded
    assert [needed, *later] == ids_in(home, tmp_path / "a")[1], "the expired one has come back"
    assert second.copy(home).succeeded
    with off(tmp_path / "a"):
        assert "needed" == restored(home, needed)
    assert [needed, *later] == ids_in(home, tmp_path / "a")[1] == ids_in(home, tmp_path / "b")[1]
    for file in (tmp_path / "b").glob("volume_*/snapshots/*"):  # the ids that restic shows there
        assert source_of(home, volumes.read(home).choose("notes"), file.name).repository.is_swapped


def test_a_machine_that_is_off_is_named_once(home, tmp_path) -> None:
    shelf = on_shelf(home)
    add_volume(home, "more")
    pair(home, shelf, None)
    for name in "notes", "more":
        assert save_volume(home, name).failure.startswith("shelf is off")
    shown = muster(home, "status").stdout
    assert (1, False) == (shown.count("shelf is off"), "answer: " in shown), shown

    pair(home, shelf, at(tmp_path / "b"))
    assert save_volume(home, "notes").backup
    assert second.copy_volume(home, "notes", "pc").text.startswith("shelf is off")
    now = datetime.now(UTC)
    with closing(open_registry(home.registry_url)) as registry, registry.read() as session:
        found = problems.find(home, session, (), now)
    offline = Finding(kind="offline", machine="shelf", text="shelf is offline")
    (only,) = conditions([offline, *found], (), now)
    assert "shelf is offline, so new backups have no second copy until it is back" in only.text


def retire_shelf(home: Settings) -> str:
    """Returns the preview."""
    preview = muster_json(home, "machine", "retire", "shelf", "--plan", "--force")["preview"]
    with closing(open_registry(home.registry_url)) as registry, registry.write() as session:
        machines.retire(session, "shelf", now=datetime.now(UTC))
    return preview


@pytest.mark.parametrize("is_first", [True, False])
def test_a_retired_machines_repository_is_dropped(home, tmp_path, is_first) -> None:
    shelf, other = on_shelf(home), at(tmp_path / "b")
    pair(home, *((shelf, other) if is_first else (other, shelf)))
    saved_at = save_volume(home, "notes").backup and volume_status.read(home)[NOTES].saved_at
    second.copy(home)
    assert f"Backups then go only to {other.name}" in retire_shelf(home)
    # `machine retire` does the first at once; the API's retirement leaves it to the next backup.
    second.retire(home) if is_first else save(home, prunes=False)
    assert [other.name] == [each.name for each in repository_of(home).both]
    assert {} == status.read(home.home).failures
    assert saved_at == volume_status.read(home)[NOTES].saved_at


def test_nobody_is_told_to_switch_a_retired_machine_on(home) -> None:
    pair(home, on_shelf(home), None)
    assert "It has the only backup repository" in retire_shelf(home)
    with pytest.raises(BackupFailed, match=r"^shelf is retired.* muster backup setup$"):
        save(home)


def test_a_restore_interrupts_a_backup_which_then_continues(home, tmp_path, monkeypatch) -> None:
    """The backup's process sends one pack, and then stalls until its member is killed."""
    pair(home, at(tmp_path / "a"), None)
    assert save_volume(home, "notes").backup
    shutil.rmtree(tmp_path / "notes")
    add_volume(home, "films")
    (tmp_path / "films/big").write_bytes(os.urandom(40 << 20))
    add, sending, note = FolderFiles.add, tmp_path / "sending", tmp_path / "notes/note"

    def slowly(files: FolderFiles, name: str, content: bytes) -> None:
        add(files, name, content)
        if name.startswith("data/") and not note.exists():
            sending.touch()
            (member,) = psutil.Process().children()
            wait_for("the interruption", lambda: member.status() == psutil.STATUS_ZOMBIE, 60)

    def back_up() -> None:
        monkeypatch.setattr(FolderFiles, "add", slowly)
        os._exit(not next(x.backup for x in save_volumes(home) if x.volume == "films"))

    backup = multiprocessing.get_context("fork").Process(target=back_up, daemon=True)
    backup.start()
    wait_for("the backup", sending.exists, 300)
    assert ["notes"] == [each.name for each in restore_missing(home, PC)]
    backup.join()
    assert 0 == backup.exitcode
    assert volume_status.read(home)["pc/films"].saved_at.timestamp() > note.stat().st_ctime
    stored = (tmp_path / "a").glob("volume_*_films/data/*/*")
    assert sum(each.stat().st_size for each in stored) < 45 << 20


def test_a_copy_gives_way_without_a_failure(home, tmp_path, caplog) -> None:
    made = save_volume(home, "notes").backup
    with ThreadPoolExecutor(1) as pool:
        with locks.hold(interruption.request_path(home), what="the request", timeout=0):
            copied = pool.submit(second.copy, home, prunes=False)
            wait_for("the interruption", lambda: "goes first" in caplog.text, 300)
            assert not locks.is_held(home.locks_dir / "backup.lock")
            assert {} == status.read(home.home).failures
        assert copied.result().succeeded
    assert [made] == ids_in(home, tmp_path / "b")[1]
