"""A mount that backups leave out: real flows, restic, tar and the runner's layout.

The members and the fakes are those of test_shared_folder.py.
"""

import os
import shutil
from pathlib import Path
from urllib.parse import quote

import pytest

from fleet.applications import records
from fleet.applications.compose import left_out
from fleet.applications.compose.release import release_of
from fleet.backups import losses, status, volume_status
from fleet.backups.volume_backups import SuspectFolder
from standalone.base.errors import BackupFailed, InvalidRequest
from tasks.backups.volumes.repository import VolumeRepository
from tests.integration.applications.test_shared_folder import A, Folder, House, house, on  # noqa: F401
from tests.support.backups import create_cheap_repository, settings_below
from tests.support.shared_folders import application, record

pytestmark = pytest.mark.root
# ruff: noqa: F811 - the imported fixture

# As a pattern, it would match the second name, and not itself.
SKIPPED, SIMILAR = "./-Aufnähmen, [1] *?\\n $x", "./-Aufnähmen, 1 abn $x"
FOLDER, OWNER = left_out.folder_of(SKIPPED), (1234, 4321, 0o42750)
CLIP = os.urandom(2 << 20)
FILMED = {".hidden": b"h", "day/clip": CLIP}


def deploy(settings, *skipped, machine="a"):
    made = application("scanner", *(each.replace("$", "$$") for each in (SKIPPED, SIMILAR)))
    made = left_out.with_choices(made, skipped)
    record(settings, made, machine, folder="/mnt/scanner")
    return made


def write(folder: Path, files: dict[str, bytes]) -> None:
    for name, content in files.items():
        (folder / name).parent.mkdir(parents=True, exist_ok=True)
        (folder / name).write_bytes(content)


def read(folder: Path) -> dict[str, bytes]:
    return {str(x.relative_to(folder)): x.read_bytes() for x in folder.rglob("*") if x.is_file()}


def access(path: Path) -> tuple[int, int, int]:
    return path.stat().st_uid, path.stat().st_gid, path.stat().st_mode


@pytest.fixture(scope="module")
def prepared(tmp_path_factory):
    """The backup `whole` is from before the choice, and `partial` from after it."""
    top = tmp_path_factory.mktemp("left-out") / "top"
    settings, volume = settings_below(top), top / "a/scanner"
    for each in ("home", "a", "b"):
        (top / each).mkdir()
    status.update(settings.home)
    create_cheap_repository(top / "repository")
    found, release = House(settings, top, []), release_of(deploy(settings), {"a": "a"}, {"a": ()})
    write(volume, {"release.json": release.encode(), f"files/{SIMILAR}/note": b"old"})
    write(volume / FOLDER, {"first": os.urandom(2 << 20)})
    os.chown(volume / FOLDER, *OWNER[:2])
    (volume / FOLDER).chmod(OWNER[2])
    found.whole = found.back_up("scanner")
    deploy(settings, SKIPPED)
    found.partial = found.back_up("scanner")  # a thousandth of the size, but nothing has shrunk
    (volume / FOLDER / "first").unlink()
    write(volume / FOLDER, FILMED)
    write(volume / "files" / SIMILAR, {"note": b"new"})
    shutil.copytree(top, top.with_name("original"), symlinks=True)
    return found


@pytest.fixture(autouse=True)
def owned(house):
    os.chown(house.top / "a/scanner" / FOLDER, *OWNER[:2])  # a copy is root's


def state(house, machine):
    """The other folder's note, and the files in the folder that is left out."""
    volume = house.top / machine / "scanner"
    assert OWNER == access(volume / FOLDER)
    return (volume / "files" / SIMILAR / "note").read_bytes(), read(volume / FOLDER)


def stored_bytes(house):
    return sum(each.stat().st_size for each in house.top.glob("repository/**/data/*/*"))


def test_a_backup_has_the_folder_without_its_files_and_says_so(house):
    backup, stored = house.back_up("scanner"), VolumeRepository(house.settings)
    found = {each.path for each in stored.contents(backup, "files", recursive=True)}
    assert {FOLDER, *(f"files/{SIMILAR[2:]}{end}" for end in ("", "/note"))} == found
    assert [(), (SKIPPED,), (SKIPPED,)] == [x.left_out for x in stored.backups("a/scanner")]
    (loss,) = losses.read(house.settings, [A])
    assert [(SKIPPED, ("scanner",))] == [(x.source, x.applications) for x in loss.unsaved]


def test_a_damaged_record_neither_ends_the_backups_nor_fills_them(house):
    (house.settings.home / "jobs/applications/scanner.json").write_text("{")
    assert (SKIPPED,) == house.back_up("scanner").left_out


def test_leaving_a_folder_out_does_not_hide_that_another_was_emptied(house):
    volume_status.update(house.settings, "a/scanner", size=100 << 20, left_out=())
    with pytest.raises(SuspectFolder, match=r"shrunk from 104\.9 MB to 2\.1 MB"):
        house.back_up("scanner")


@pytest.mark.parametrize(
    ("backup", "is_left_out"), [("partial", True), ("whole", True), ("partial", False)]
)
def test_a_restore_in_place_leaves_its_files_untouched(house, backup, is_left_out):
    deploy(house.settings, *[SKIPPED] * is_left_out)
    before = (clip := house.top / "a/scanner" / FOLDER / "day/clip").stat()
    house.place("restore", "scanner", backup=getattr(house, backup).id, accept=["job"])
    assert (b"old", FILMED) == state(house, "a")
    assert (before.st_ino, before.st_ctime_ns) == (clip.stat().st_ino, clip.stat().st_ctime_ns)
    shutil.rmtree(clip.parent)
    assert house.back_up("scanner").id  # the size of the restored backup raises no alarm


def test_a_rollback_leaves_its_files_untouched(house):
    kept = records.read(house.settings.home, "scanner")
    way = kept.way_back.model_copy(update={"backup": house.partial.id})
    records.write(house.settings.home, kept.model_copy(update={"way_back": way}))
    house.scanner.go_back()
    assert (b"old", FILMED) == state(house, "a")


def test_only_a_backup_that_has_its_files_restores_them(house):
    stored, folder = VolumeRepository(house.settings), Folder(house.settings, A, "/mnt/scanner")
    with pytest.raises(InvalidRequest, match="which was left out"):
        stored.restore(house.partial, folder, FOLDER)
    stored.restore(house.partial, folder, "files")
    stored.restore(house.whole, folder, f"{FOLDER}/first")
    assert {"first", *FILMED} == {*state(house, "a")[1]}


def test_a_move_carries_it_there_and_back_but_not_through_the_repository(house):
    before = stored_bytes(house)
    house.place("move", "scanner", to="b", accept=["job"])
    assert (b"new", FILMED) == state(house, "b")
    shutil.rmtree(house.top / "b/scanner" / FOLDER / "day")
    house.place("move", "scanner", to="a", accept=["job"])
    assert (b"new", {".hidden": b"h"}) == state(house, "a")
    assert 0 < stored_bytes(house) - before < len(CLIP) / 10


def test_a_move_whose_copy_fails_changes_nothing_and_can_be_repeated(house, monkeypatch):
    command, faults = Folder.command, {}

    def faulty(folder, action, *arguments):
        wrapper = ["sh", "-c", faults[action], "sh"] if action in faults else []
        return wrapper + command(folder, action, *arguments)

    monkeypatch.setattr(Folder, "command", faulty)
    for action, fault in {"pack": '"$@"; exit 2', "unpack": 'ulimit -f 100; "$@"'}.items():
        faults[action] = fault
        with pytest.raises(BackupFailed):
            house.place("move", "scanner", to="b", accept=["job"])
        assert ("a", (b"new", FILMED)) == (house.volume("scanner").machine, state(house, "a"))
        faults.clear()
    house.place("move", "scanner", to="b", accept=["job"])
    assert (b"new", FILMED) == state(house, "b")


def test_a_move_fills_a_disk_that_the_target_mounts_in_it(house, monkeypatch):
    command, inner = Folder.command, f"/mnt/scanner/{FOLDER}/day"
    for each in (f"scanner/{FOLDER}/day", "disk", "scanner.muster-restore"):
        (house.top / "b" / each).mkdir(0o700, parents=True)
    mount = ["sh", "-ec", 'mount --bind /mnt/disk "$1"; shift; exec "$@"', "sh", inner]

    def with_disk(folder, *arguments):
        words, start = command(folder, *arguments), len(on(house.top))
        return words[:start] + mount * (folder.machine.name == "b") + words[start:]

    monkeypatch.setattr(Folder, "command", with_disk)
    house.place("move", "scanner", to="b", accept=["job"])
    assert {"clip": CLIP} == read(house.top / "b/disk")
    assert (b"new", {".hidden": b"h"}) == state(house, "b")


def test_a_link_in_its_place_is_moved_as_a_link(house):
    (folder := house.top / "a/scanner" / FOLDER).rename(house.top / "a/private")
    folder.symlink_to("/mnt/private")
    house.place("move", "scanner", to="b", accept=["job"])
    assert Path("/mnt/private") == (house.top / "b/scanner" / FOLDER).readlink()
    assert [] == list(house.top.glob("b/**/clip"))


def test_a_restore_elsewhere_needs_consent_and_gives_an_empty_folder_with_its_owner(house):
    with pytest.raises(InvalidRequest, match="runs WITHOUT it"):
        house.place("restore", "scanner", to="b", accept=["job"])
    consent = "data:" + quote(f"a/unmounted/{SKIPPED} (scanner)")
    house.place("restore", "scanner", to="b", accept=["job", consent])
    assert (b"old", {}) == state(house, "b")
    assert [] == house.sees("scanner")
    assert (b"new", FILMED) == state(house, "a")
