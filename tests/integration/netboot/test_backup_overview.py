"""What the API reports about backups, with real restic."""

import os
from collections.abc import Iterator
from contextlib import closing
from datetime import UTC, datetime, timedelta
from pathlib import Path

import pytest
from fastapi.testclient import TestClient

from clients.prefect.client import Prefect
from clients.restic import Restic
from fleet.backups import contents, overview, status
from fleet.backups.overview import BackupOverview, Listing
from fleet.backups.repository import Repository
from fleet.home import todo
from fleet.home.keys import digest_of
from fleet.home.local_keys import ensure_local_keys, read_key
from fleet.home.settings import Settings
from fleet.machines.registry.database import open_registry
from netboot.app import create_app
from netboot.backup_index import BackupIndex
from standalone.base import locks
from tasks.backups.fetch import check
from tasks.backups.save import save
from tests.support.backups import PASSWORD, create_cheap_repository, settings_below, small_disk, use
from tests.support.waiting import wait_for

KIT = "/api/v1/backups/recovery-kit"


@pytest.fixture
def home(tmp_path: Path) -> Settings:
    settings = settings_below(tmp_path)
    use(settings, "first")
    return settings


@pytest.fixture
def api(home: Settings) -> Iterator[TestClient]:
    digests = (ensure_local_keys(home).operator_digest, digest_of("another"))
    settings = home.model_copy(update={"api_keys": digests})
    headers = {"Authorization": f"Bearer {read_key(home.operator_key_file)}"}
    with (
        closing(open_registry(home.registry_url)) as registry,
        closing(Prefect(home)) as prefect,
        TestClient(create_app(settings, registry, prefect), headers=headers) as client,
    ):
        yield client


def state_with(api: TestClient, count: int) -> BackupOverview:
    def read() -> BackupOverview | None:
        found = BackupOverview.model_validate(api.get("/api/v1/backups").json())
        return found if found.listing.read_at and len(found.listing.backups) == count else None

    return wait_for(f"{count} backups", read, 120)


def test_restic_runs_again_only_after_a_backup(
    home: Settings, api: TestClient, monkeypatch: pytest.MonkeyPatch
) -> None:
    calls, real = list[str](), Restic.of_home
    monkeypatch.setattr(Restic, "of_home", lambda *given: calls.append("") or real(*given))
    assert state_with(api, 0).listing.error is None  # the first backup creates the repository
    create_cheap_repository(home.home.parent / "repository")
    saved = save(home)
    state_with(api, 1)
    check(home)
    states = [state_with(api, 1) for _ in range(20)]
    assert 2 == len(calls)
    assert None not in {states[0].backup.succeeded_at, states[0].check.succeeded_at}
    assert ["registry", "agent"] == api.get(f"/api/v1/backups/{saved.id}").json()["databases"]
    assert 422 == api.get("/api/v1/backups/00000000").status_code
    assert PASSWORD not in api.get("/api/v1/backups").text


def test_a_backup_is_listed_while_the_next_one_runs(home: Settings, api: TestClient) -> None:
    """The first run saves the home, and may then spend hours on the volumes."""
    create_cheap_repository(home.home.parent / "repository")
    state_with(api, 0)
    saved = save(home)
    with locks.exclusively(contents.lock_path(home), what="a backup", timeout=1):
        state = state_with(api, 1)
        assert (True, saved.id) == (state.is_busy, state.listing.backups[0].id)
        assert api.get(f"/api/v1/backups/{saved.id}").is_success


def test_a_failed_set_up_is_shown_until_it_is_ticked(home: Settings) -> None:
    entry = todo.Entry(datetime.now(UTC), "setup-backup", "nas", "open", "No room.", "r", 1, "", "")
    todo.update(home.todo_file, [entry])
    assert "No room." == overview.read(home, Listing()).setup_failure
    home.todo_file.write_text(home.todo_file.read_text().replace("[ ]", "[x]"))
    assert overview.read(home, Listing()).setup_failure is None


@pytest.mark.root
def test_a_full_repository_still_lists_its_backups(home: Settings, api: TestClient) -> None:
    with small_disk(home.home.parent / "repository", "2m") as disk:
        create_cheap_repository(disk)
        save(home)
        with pytest.raises(OSError, match="No space"):
            (disk / "filler").write_bytes(bytes(3_000_000))
        assert 0 == state_with(api, 1).listing.free_bytes


def test_a_repository_that_hangs_delays_no_request(
    home: Settings, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    (tmp_path / "restic").write_text("#!/bin/sh\nexec sleep 60\n")
    (tmp_path / "restic").chmod(0o755)
    monkeypatch.setenv("PATH", f"{tmp_path}:{os.environ['PATH']}")
    monkeypatch.setattr("netboot.backup_index._WAIT_SECONDS", 0)
    monkeypatch.setattr("netboot.backup_index.RESTIC_SECONDS", 1)
    index = BackupIndex()
    assert Listing() == index.listing(home)
    assert "timed out after 1 s" in wait_for("the error", lambda: index.listing(home).error, 60)


def test_only_the_homes_own_key_gets_the_kit(home: Settings, api: TestClient) -> None:
    refused = api.post(KIT, json={"by": "me"}, headers={"Authorization": "Bearer another"})
    assert (401, None) == (refused.status_code, overview.read(home, Listing()).kit_downloaded_at)
    assert PASSWORD == api.post(KIT, json={"by": "me"}).json()["password"]
    assert overview.read(home, Listing()).kit_downloaded_at
    moved = settings_below(home.home.parent, backup_repository="/mnt/another")
    assert overview.read(moved, Listing()).kit_downloaded_at is None


def test_the_first_step_needs_a_backup_and_its_kit(home: Settings, api: TestClient) -> None:
    create_cheap_repository(home.home.parent / "repository")
    save(home)
    assert not api.get("/api/v1/first-steps").json()["has_backup"]
    api.post(KIT, json={"by": "me"})
    assert api.get("/api/v1/first-steps").json()["has_backup"]


def test_a_dismissed_failure_counts_until_a_success(home: Settings) -> None:
    at = datetime.now(UTC)
    entry = todo.Entry(at, "backup-home", "-", "back up", "It is full.", "run", 1, "", "")
    todo.update(home.todo_file, [entry])
    home.todo_file.write_text(home.todo_file.read_text().replace("[ ]", "[x]"))
    failures = [
        overview.outcome("backup", success, status.Status(), todo.read(home.todo_file)).failure
        for success in (None, at - timedelta(days=1), at + timedelta(minutes=1))
    ]
    assert ["It is full.", "It is full.", None] == failures


@pytest.mark.parametrize(
    ("address", "shown"),
    [
        ("/mnt/a=b", "/mnt/a=b"),
        ("sftp:me@nas:/backups", "sftp:me@nas:/backups"),
        ("rest:https://me:secret@nas/", "rest:https://nas/"),
        ("rest:https://me:sec/ret@nas/", "rest:https://nas/"),
        ("rclone::s3,secret_access_key=secret:bucket", "rclone:…"),
    ],
)
def test_an_address_is_shown_without_credentials(address: str, shown: str) -> None:
    assert shown == overview.shown_address(Repository(address=address, password=PASSWORD))
