"""Getting a file or a deleted application back, with real restic, sshd and Nomad.

The command plans, and its flow's code runs here. Prefect, Ansible and Docker are fakes.
"""

import shutil
from collections.abc import Iterator
from contextlib import closing, nullcontext
from datetime import UTC, datetime
from pathlib import Path
from unittest.mock import MagicMock

import pytest

from fleet.applications import records
from fleet.applications.sharing import User
from fleet.cluster import volumes
from fleet.machines.cluster_label import LABEL
from fleet.machines.registry import machines
from fleet.machines.registry.database import open_registry
from flows import place_volume
from standalone.base.errors import BackupFailed
from tasks.backups.volumes.folder import RemoteFolder
from tasks.backups.volumes.jobs import VolumeJobs
from tasks.backups.volumes.repository import VolumeRepository
from tests.conftest import free_port
from tests.support.backups import (
    create_cheap_repository,
    failure_of,
    muster,
    muster_json,
    settings_below,
)
from tests.support.loopback_member import Member, loopback_member
from tests.support.lost_files import ENTRIES, back_up, deleted_by_0_6_0, deploy, install_programs
from tests.support.nomad import dev_nomad
from tests.support.sample_fleet import add_machine

pytestmark = [pytest.mark.root, pytest.mark.timeout(600)]

LETTER = "post/Letter [1] to Zoe\u0308.txt"


@pytest.fixture(scope="module")
def nomad_url(tmp_path_factory: pytest.TempPathFactory) -> Iterator[str]:
    with dev_nomad(tmp_path_factory.mktemp("nomad"), "attic-3") as nomad:
        yield nomad.url


@pytest.fixture
def member(nomad_url: str, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Iterator[Member]:
    settings = settings_below(tmp_path, nomad_url=nomad_url, prefect_port=free_port())
    create_cheap_repository(tmp_path / "repository")
    monkeypatch.setattr(RemoteFolder, "cache", str(tmp_path / "member-cache"))
    with closing(open_registry(settings.registry_url)) as registry:
        with registry.write() as session:
            add_machine(session, settings, "attic-3", hours=None)
            machines.label(session, "attic-3", {LABEL: "server"}, now=datetime.now(UTC))
        with loopback_member(settings, registry, tmp_path) as made:
            install_programs(made)
            yield made


@pytest.fixture
def stops(member: Member, monkeypatch: pytest.MonkeyPatch) -> MagicMock:
    """Lets the flow run here, and records whether it stops jobs."""
    run = MagicMock(settings=member.settings)
    with member.registry.read() as session:
        run.records.fleet.return_value = machines.listing(session)
    unused = ("get_run_logger", "label_run", "check", "_offer", "_save_home", "applications")
    fakes = {name: MagicMock() for name in (*unused, "machines_held", "differences")} | {
        "current_run": lambda: run,
        "run_step": lambda _, work: work(),
        "logged_as_step": nullcontext,
        "_copy": place_volume._copy.__wrapped__,
        "_pull_first": lambda *_, **__: {},
    }
    for name, fake in fakes.items():
        monkeypatch.setattr(place_volume, name, fake)
    monkeypatch.setattr(VolumeJobs, "stopped", stopped := MagicMock())
    return stopped


def plan(member: Member, *words: object) -> dict:
    return muster_json(member.settings, "volume", "restore", "wiki", "--plan", *words)


def perform(planned: dict) -> str:
    return place_volume.restore_volume.fn.__wrapped__(**planned["parameters"])


def test_a_missing_file_returns_from_the_newest_backup_that_has_it(member, stops) -> None:
    data = deploy(member, {LETTER: "draft", "entries.txt": "old"})
    back_up(member)
    (data / LETTER).write_text("final")
    newest = back_up(member)
    shutil.rmtree(data / "post")
    back_up(member)
    (data / "entries.txt").write_text("new")

    for typed in f"wiki:/data/{LETTER}", f"{ENTRIES}/{LETTER}", "[1] to zoë":
        planned = plan(member, "--only", typed)
        assert newest == planned["parameters"]["backup"]
        assert f"/data/{LETTER} is missing" in planned["preview"]
    (found,) = muster_json(member.settings, "volume", "find", "wiki", "letter")
    assert (f"/data/{LETTER}", newest) == (found["container_path"], found["backup"])

    perform(planned)
    assert ("final", "new") == ((data / LETTER).read_text(), (data / "entries.txt").read_text())
    (data / LETTER).write_text("written since the approval")
    assert "stays as it is" in perform(planned)
    assert "written since the approval" == (data / LETTER).read_text()
    stops.assert_not_called()


def test_only_a_whole_path_replaces_a_file(member, stops) -> None:
    data = deploy(member, {"a/note.txt": "saved", "b/note.txt": "", "list.txt": ""})
    back_up(member)
    (data / "a/note.txt").write_text("changed")
    for typed, error in {
        "note": "/data/a/note.txt, /data/b/note.txt",
        "list": "/data/list.txt, which is not missing",
        "record": "has no",
        "/data/../record.json": "not a path inside",
    }.items():
        words = ("volume", "restore", "wiki", "--plan", "--only", typed)
        assert error in " ".join(failure_of(member.settings, *words).split())
    assert "record.json" not in muster(member.settings, "volume", "files", "wiki").stdout
    assert "record.json" in muster(member.settings, "volume", "files", "wiki", ".").stdout
    perform(plan(member, "--only", "/data/a/note.txt"))
    assert "saved" == (data / "a/note.txt").read_text()
    stops.assert_called_once()


def test_a_shared_folder_is_found_in_the_backups_of_its_keeper(member, monkeypatch) -> None:
    deploy(member, {"entries.txt": ""})
    back_up(member)
    photos = ("/srv/photos",)
    users = [User("wiki", "attic-3", photos), User("scanner", "attic-3", photos, joined=photos)]
    monkeypatch.setattr("fleet.backups.folder_users.read", lambda _: users)
    for words in ("find", "wiki", "cake"), ("restore", "wiki", "--plan", "--only", "/photos/cake"):
        said = muster(member.settings, "volume", *words).stderr
        assert "/srv/photos is in the backups of scanner" in " ".join(said.split())


@pytest.mark.parametrize("obstacle", ["file", "link"])
def test_what_a_running_job_puts_in_the_way_stays(member, tmp_path, obstacle) -> None:
    data = deploy(member, {"post/letter": "saved"})
    back_up(member)
    (outside := tmp_path / "outside").mkdir()
    if obstacle == "link":
        shutil.rmtree(data / "post")
        (data / "post").symlink_to(outside)
    else:
        (data / "post/letter").write_text("newer")
    with member.registry.read() as session:
        machine = machines.get(session, "attic-3")
    folder = RemoteFolder(member.settings, machine, str(member.folder), only_adds=True)
    repository = VolumeRepository(member.settings)
    with pytest.raises(BackupFailed, match=r"symbolic link|stays as it is"):
        repository.restore(repository.backups("attic-3/wiki")[0], folder, f"{ENTRIES}/post/letter")
    assert [] == list(outside.iterdir())
    assert obstacle == "link" or "newer" == (data / "post/letter").read_text()


@pytest.mark.usefixtures("stops")
def test_a_deleted_application_returns_on_another_member(member, tmp_path) -> None:
    settings, folder = member.settings, tmp_path / "returned"
    backup = deleted_by_0_6_0(member, tmp_path / "old", {"entries.txt": "kept"})
    assert "Deleted: wiki" in muster(settings, "volume", "list").stderr
    for which in "wiki", "--deleted":
        assert [backup] == [each["id"] for each in muster_json(settings, "volume", "list", which)]
    (settings.home / "volume-backups.json").unlink()  # now only its repository remains
    assert [backup] == [each["id"] for each in muster_json(settings, "volume", "list", "--deleted")]
    assert "/data/entries.txt" in muster(settings, "volume", "files", "wiki", "/data").stdout
    assert "--to MACHINE" in failure_of(settings, "volume", "restore", "wiki", "--plan")

    perform(plan(member, "--to", "attic-3", "--path", folder))
    assert "kept" == (folder / ENTRIES / "entries.txt").read_text()
    volume = volumes.read(settings).choose("wiki")
    assert ("attic-3", "attic-1/wiki") == (volume.machine, volume.id)
    record = records.read(settings.home, "wiki")
    assert record
    assert record.is_removed
    assert [] == muster_json(settings, "volume", "list", "--deleted")


def test_a_new_application_of_that_name_gets_the_deleted_ones_data(member, stops, tmp_path) -> None:
    old = deleted_by_0_6_0(member, tmp_path / "old", {"entries.txt": "kept", "photo": "smile"})
    data = deploy(member, {"entries.txt": "fresh"})
    new = back_up(member)
    listed = muster_json(member.settings, "volume", "list", "wiki")
    assert [(old, "wiki"), (new, None)] == [(each["id"], each["deleted"]) for each in listed]
    assert new == plan(member)["parameters"]["backup"]

    perform(plan(member, "--only", "photo"))
    assert ("smile", "fresh") == ((data / "photo").read_text(), (data / "entries.txt").read_text())
    stops.assert_not_called()

    planned = plan(member, "--from", "attic-1")
    assert planned == plan(member, "--backup", old)
    assert "an earlier wiki, which was deleted" in planned["preview"]
    perform(planned)
    assert "kept" == (data / "entries.txt").read_text()
