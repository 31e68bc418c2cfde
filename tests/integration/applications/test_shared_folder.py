"""Two applications share a folder: real flows, restic, mounts and the runner's layout.

Each member is a mount namespace of this computer, without SSH. Nomad, Docker, Ansible and Prefect
are fakes.
"""

import json
import shutil
import subprocess
import sys
from contextlib import contextmanager, nullcontext
from dataclasses import dataclass, replace
from pathlib import Path
from types import SimpleNamespace
from unittest.mock import MagicMock

import outside
import pytest

from catalogue import guard
from fleet.applications import records
from fleet.applications.compose.release import release_of
from fleet.backups import losses, status
from fleet.cluster import volumes
from fleet.machines.cluster_label import LABEL
from flows import place_volume
from flows.steps.applications import deploy
from standalone.base.errors import BackupFailed, InvalidRequest
from tasks.backups import restore_volumes
from tasks.backups.volumes.repository import VolumeRepository
from tests.support.backups import FolderWithoutSsh, create_cheap_repository, settings_below
from tests.support.cluster import ready_machine
from tests.support.shared_folders import application, record

pytestmark = pytest.mark.root

MEMBER = {"labels": {LABEL: "server"}}
A, B = FLEET = [ready_machine(name, "127.0.0.1", ()).model_copy(update=MEMBER) for name in "ab"]
NAMES = ("gallery", "scanner")
START = f"""
import json, pathlib, sys
sys.path.insert(0, {str(Path(outside.__file__).parent)!r})
import layout, outside
folder = pathlib.Path(sys.argv[1])
outside.TABLES = folder.parent / "tables"
release = json.loads((folder / "release.json").read_text())
outside.redirect(folder, release)
layout.Layout(folder, release).apply(lambda _: (0, 0))
mounted = pathlib.Path(release["compose"]["services"]["web"]["volumes"][0]["source"])
print(json.dumps(sorted(str(each.relative_to(mounted)) for each in mounted.rglob("*"))))
"""


def on(files: Path, *command: str) -> list[str]:
    """A command that sees a machine's own files in /mnt."""
    script = 'mount --bind "$1" /mnt; shift; exec "$@"'
    return ["unshare", "--mount", "sh", "-ec", script, "sh", str(files), *command]


class Folder(FolderWithoutSsh):
    def command(self, action, *arguments):
        top = self.settings.home.parent
        joining = [x.replace(str(outside.TABLES), "/mnt/tables") for x in self.joining(action)]
        inner = super().command(action, *arguments)
        return on(top / self.machine.name, *joining, *inner)


@dataclass
class House:
    """Scanner and gallery on a. Scanner backs the photos up."""

    settings: object
    top: Path
    stopped: list[str]

    def sees(self, name):
        """Start an application as the runner does, and list the folder that it mounts."""
        volume = self.volume(name)
        command = on(self.top / volume.machine, sys.executable, "-Bc", START, volume.path)
        return json.loads(subprocess.check_output(command))

    def volume(self, name):
        return volumes.read(self.settings).choose(name)

    def back_up(self, name):
        volume = self.volume(name)
        machine = next(each for each in FLEET if each.name == volume.machine)
        folder = Folder(self.settings, machine, volume.path)
        return VolumeRepository(self.settings).save(volume, folder)

    def files_in_backup(self, name):
        found = VolumeRepository(self.settings).contents(self.back_up(name), recursive=True)
        return sorted(Path(each.path).name for each in found if each.path.endswith(".jpg"))

    def place(self, verb, name, **options):
        getattr(place_volume, f"{verb}_volume").fn.__wrapped__(name=name, **options)


@pytest.fixture(scope="module")
def prepared(tmp_path_factory):
    """Each test gets a copy at the same path."""
    top = tmp_path_factory.mktemp("shared") / "top"
    settings, photos = settings_below(top), "/mnt/photos"
    for each in ("home", "a", "b"):
        (top / each).mkdir()
    status.update(settings.home)
    create_cheap_repository(top / "repository")
    house = House(settings, top, [])
    for name in reversed(NAMES):
        made = application(name, photos, back_up=[photos] * (name == "scanner"))
        record(settings, made, "a", folder=f"/mnt/{name}")
        (top / "a" / name).mkdir()
        (top / "a" / name / "release.json").write_text(release_of(made, {"a": "a"}, {"a": ()}))
        (top / "a" / name / "state").write_text("old")
        house.sees(name)
        (top / "a/photos/old.jpg").write_text("old")
        kept = records.read(settings.home, name)
        way = kept.way_back.model_copy(update={"backup": house.back_up(name).id})
        records.write(settings.home, kept.model_copy(update={"way_back": way}))
    (top / "a/photos/wedding.jpg").write_text("new")
    (top / "a/scanner/state").write_text("new")
    shutil.copytree(top, top.with_name("original"), symlinks=True)
    return house


@pytest.fixture
def house(prepared, monkeypatch):
    shutil.rmtree(prepared.top)
    shutil.copytree(prepared.top.with_name("original"), prepared.top, symlinks=True)
    prepared.stopped.clear()
    run = MagicMock(settings=prepared.settings)
    run.records.fleet.return_value = FLEET

    def fake_jobs(_settings, _fleet, volume):
        @contextmanager
        def stopped():
            prepared.stopped.append(volume.name)
            yield

        jobs = MagicMock(volume=volume, stopped=stopped, is_drained=lambda _: False)
        jobs.mounts.return_value = [SimpleNamespace(job=volume.name)]
        return jobs

    def check(_run, disturbances, accepted):
        guard.enforce(guard.losses(disturbances, guard.Situation()), accepted)

    fakes = {
        "current_run": lambda: run,
        "run_step": lambda _, work: work(),
        "waiting_step": lambda _, wait, **__: wait(),
        "logged_as_step": nullcontext,
        "check": check,
        "_copy": place_volume._copy.__wrapped__,
        "VolumeJobs": fake_jobs,
        "RemoteFolder": Folder,
    }
    unused = "get_run_logger label_run machines_held _offer _pull_first _save_home applications"
    unused += " require_fit runner_updates complete Runner differences on_jobs"
    fakes |= {name: MagicMock() for name in unused.split()}
    for module in (place_volume, restore_volumes, deploy):
        for name in fakes.keys() & vars(module).keys():
            monkeypatch.setattr(module, name, fakes[name])
    monkeypatch.setattr(deploy.Lifecycle, "_start", MagicMock())
    prepared.scanner = deploy.Lifecycle(run, MagicMock(), MagicMock(), "scanner")
    return prepared


BOTH = ["old.jpg", "wedding.jpg"]


def test_a_rollback_leaves_the_others_photo_and_no_second_copy(house):
    house.scanner.go_back()
    assert "old" == (house.top / "a/scanner/state").read_text()
    assert [BOTH, BOTH] == [house.sees(name) for name in NAMES]
    assert 1 == len(list(house.top.glob("a/**/old.jpg")))
    assert BOTH == house.files_in_backup("scanner")


def test_a_restore_asks_for_the_others_files_and_sets_them_aside_out_of_sight(house):
    with pytest.raises(InvalidRequest, match="gallery LOSES its present files"):
        house.place("restore", "scanner", accept=list(guard.KINDS))
    house.place("restore", "scanner", accept=["data:a/shared/gallery/mnt/photos"])
    assert ["scanner", "gallery"] == house.stopped
    assert [["old.jpg"]] * 2 == [house.sees(name) for name in NAMES]
    assert list(house.top.glob("a/photos.muster-restore/*/wedding.jpg"))


def test_restoring_the_other_application_leaves_the_folder_alone(house):
    house.place("restore", "gallery")
    assert (["gallery"], BOTH) == (house.stopped, house.sees("scanner"))


def test_a_move_and_a_move_back_take_both_and_their_folder(house):
    house.place("move", "gallery", to="b")
    assert ["b", "b"] == [house.volume(name).machine for name in NAMES]
    assert BOTH == house.files_in_backup("scanner"), "also before the application has started"
    (house.top / "b/photos/third.jpg").touch()
    house.place("move", "scanner", to="a")
    assert ["a", "a"] == [house.volume(name).machine for name in NAMES]
    assert [["old.jpg", "third.jpg", "wedding.jpg"]] * 2 == [house.sees(name) for name in NAMES]


def test_after_a_replacement_both_share_the_restored_folder(house):
    shutil.rmtree(house.top / "a")
    house.place("restore", "gallery", to="b", along=["scanner"])
    assert not losses.read(house.settings, [B])[0].unsaved
    (house.top / "b/photos/third.jpg").touch()
    assert [["old.jpg", "third.jpg"]] * 2 == [house.sees(name) for name in NAMES]


def test_restored_one_by_one_they_share_it_too(house):
    house.place("restore", "scanner", to="b")
    house.place("restore", "gallery", to="b")
    assert [["old.jpg"]] * 2 == [house.sees(name) for name in NAMES]


def test_a_new_disk_gets_the_folder_at_its_path(house):
    shutil.rmtree(house.top / "a")
    (house.top / "a").mkdir()
    assert 2 == len(restore_volumes.restore_missing(house.settings, A))
    assert [["old.jpg"]] * 2 == [house.sees(name) for name in NAMES]


def test_a_move_replaces_no_strangers_files(house):
    (house.top / "b/photos").mkdir()
    (house.top / "b/photos/mine.jpg").touch()
    with pytest.raises(InvalidRequest, match="has other files there"):
        house.place("move", "scanner", to="b")
    assert not house.stopped


def test_a_failed_move_parts_none_from_the_others(house):
    (house.top / "b/scanner.muster-restore").mkdir(mode=0o755)
    with pytest.raises(BackupFailed, match="not root's private folder"):
        house.place("move", "gallery", to="b")
    assert ["a", "a"] == [house.volume(name).machine for name in NAMES]


def test_a_restore_follows_no_link(house):
    (house.top / "a/photos").rename(house.top / "a/secrets")
    (house.top / "a/photos").symlink_to("secrets")
    with pytest.raises(BackupFailed, match="behind a symbolic link"):
        house.place("restore", "scanner", accept=["data:a/shared/gallery/mnt/photos"])
    assert (house.top / "a/secrets/wedding.jpg").exists()


def test_a_path_that_has_left_the_backup_is_no_missing_disk(house):
    record(
        house.settings, made := application("scanner", "/mnt/photos"), "a", folder="/mnt/scanner"
    )
    (house.top / "a/scanner/release.json").write_text(release_of(made, {"a": "a"}, {"a": ()}))
    house.sees("scanner")
    assert [] == house.files_in_backup("scanner")


@pytest.fixture
def small_disk(house, monkeypatch):
    """Gallery has 3 MB in its backup. Each command finds its files on a disk of 4 MB."""
    (house.top / "a/gallery/film").write_bytes(b"x" * 3_000_000)
    kept = records.read(house.settings.home, "gallery")
    way = kept.way_back.model_copy(update={"backup": house.back_up("gallery").id})
    records.write(house.settings.home, kept.model_copy(update={"way_back": way}))
    script = """mkdir -p /mnt/disk; mount -t tmpfs -o size=4m none /mnt/disk
        cp -a /mnt/gallery/. /mnt/disk; mount --no-mtab --move /mnt/disk /mnt/gallery; exec "$@" """

    def command(self, *arguments):
        inner = FolderWithoutSsh.command(self, *arguments)
        return on(house.top / "a", "sh", "-ec", script, "sh", *inner)

    monkeypatch.setattr(Folder, "command", command)


def test_a_rollback_without_room_stops_nothing(house, small_disk, monkeypatch):
    monkeypatch.setattr(deploy.Lifecycle, "_stop", lambda self: house.stopped.append(self.name))
    with pytest.raises(BackupFailed) as refused:
        replace(house.scanner, name="gallery").go_back()
    assert [] == house.stopped
    assert "needs 3 MB beside the present files" in refused.value.detail


def test_a_restore_without_room_stops_nothing_but_a_small_file_fits(house, small_disk):
    with pytest.raises(BackupFailed) as refused:
        house.place("restore", "gallery")
    assert [] == house.stopped
    assert "needs 3 MB beside the present files" in refused.value.detail
    repository, folder = VolumeRepository(house.settings), Folder(house.settings, A, "/mnt/gallery")
    backup = repository.choose(house.volume("gallery"))
    repository.check_space(backup, folder, "state")
    with (house.top / "a/gallery/film").open("wb") as sparse:
        sparse.truncate(9_000_000)
    repository.check_space(backup.model_copy(update={"size": 9_000_000}), folder)
