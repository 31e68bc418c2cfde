"""The home of a cluster that cce39396 built opens whole, in a network with no way out."""

import json
import subprocess
from collections.abc import Iterator
from contextlib import closing
from datetime import UTC, datetime
from pathlib import Path

import pytest

from clients.cluster import runner_updates
from fleet.applications import job_secrets, records, runners
from fleet.applications.compose.release import release_of
from fleet.backups import volume_status
from fleet.cluster import credentials, servers, volumes
from fleet.home.settings import Settings
from fleet.machines.records import Machine
from fleet.machines.registry import machines
from fleet.machines.registry.database import open_registry
from standalone.base.errors import ConfigurationFailed
from tasks.backups.volumes.repository import VolumeRepository
from tests.support.backups import FolderWithoutSsh
from tests.support.empty_network import empty_network
from tests.support.stored_homes import unpack_cluster

pytestmark = pytest.mark.root

SECRET = "made-up-password"
NEXT_DAY = datetime(2027, 1, 1, tzinfo=UTC)


@pytest.fixture
def old(tmp_path: Path) -> Iterator[Settings]:
    with empty_network():
        yield Settings(home=unpack_cluster("cce39396", tmp_path / "stored"))


@pytest.fixture
def fleet(old: Settings) -> list[Machine]:
    with closing(open_registry(old.registry_url)) as registry, registry.read() as session:
        return machines.listing(session)


def test_the_cluster_keeps_its_members_and_secrets(old: Settings, fleet: list[Machine]) -> None:
    def files() -> dict[Path, bytes]:
        return {x: x.read_bytes() for x in credentials.folder_of(old).rglob("*") if x.is_file()}

    before, members = files(), servers.members(fleet)
    assert credentials.is_formed(old)
    assert {"lab-1": True, "lab-2": False} == {x.name: servers.is_server(x) for x in members}
    assert {"consul": "1.8.7", "nomad": "1.11.3"} == credentials.versions(old)
    assert not credentials.prepare(old, members, NEXT_DAY)
    assert before.items() <= files().items()


def test_the_application_keeps_its_files_and_its_secret(old: Settings) -> None:
    present = records.read(old.home, "notes").present
    [image] = present.images
    release = json.loads(release_of(present.application, {"busybox": image}, {image: []}))
    assert present.was_healthy
    assert b"notes\n" == present.application.files["index.html"]
    assert SECRET == release["compose"]["services"]["web"]["environment"]["PASSWORD"]
    assert "is [redacted]" == job_secrets.hide_in_output(old.home, f"is {SECRET}")


def test_the_volume_stays_where_it_was_moved(old: Settings, fleet: list[Machine]) -> None:
    placement = volumes.read(old)
    [volume] = placement.volumes
    assert ("lab-2/notes", "lab-1", "/srv/notes") == (volume.id, volume.machine, volume.path)
    assert placement.is_applied("lab-1")
    assert placement.is_applied("lab-2")
    assert "lab-2 notes\n" == runners.blocked_volumes(old, fleet, "")
    assert 3865 == volume_status.read(old)[volume.id].size


def test_the_backups_from_both_machines_are_restored(
    old: Settings, fleet: list[Machine], tmp_path: Path
) -> None:
    repository, volume = VolumeRepository(old), volumes.read(old).choose("notes")
    images = records.read(old.home, "notes").images
    assert "f281073f" == repository.choose(volume).id
    for backup, word in zip(repository.backups(volume), ("before", "after"), strict=True):
        repository.restore(backup, FolderWithoutSsh(old, fleet[0], str(data := tmp_path / word)))
        note, chain = data / "volumes/data/note", data / "tls.pem"
        assert (f"{word} the move\n", 33) == (note.read_text(), note.stat().st_uid)
        assert f"NOTES_PASSWORD={SECRET}\n" == (data / "files/.env").read_text()
        assert images == {*json.loads((data / "release.json").read_text())["pins"].values()}
        verify = ["openssl", "verify", "-no_check_time", "-verify_hostname", "notes.local"]
        trust = ["-CAfile", old.home / "ca/browser-ca.crt", "-untrusted", chain]
        subprocess.run([*verify, *trust, chain], check=True)


def test_the_application_does_not_start_while_its_runner_is_out_of_reach(
    old: Settings, fleet: list[Machine]
) -> None:
    runner_updates.require(old, fleet, "a-plain-job")
    with pytest.raises(ConfigurationFailed, match=r"cannot be updated on lab-1.*unreachable"):
        runner_updates.require(old, fleet, "notes")
    assert [("lab-1", "notes")] == runners.waiting(old, fleet)

    runners.record(old, fleet[0], is_installed=True)
    runner_updates.require(old, fleet, "notes")
    assert [] == runners.waiting(old, fleet)
