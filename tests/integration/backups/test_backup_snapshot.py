"""The cluster's snapshot in a backup of the home. The cluster is a fake."""

import asyncio

import pytest

from fleet.backups.overview import cluster_folder
from fleet.backups.recovery import newest_cluster_backup
from fleet.backups.repository import repository_of
from fleet.cluster import credentials
from tasks.backups import save
from tests.support.backups import settings_below, use

EARLIER = [
    "cluster-2020-01-01.backup",
    "restored-cluster.backup",
    *(f"cluster-2020-01-0{day}-120000-auto.backup" for day in (3, 2, 1)),
]


@pytest.fixture
def home(tmp_path):
    settings = settings_below(tmp_path)
    use(settings, "server")
    credentials.folder_of(settings).mkdir()
    credentials.mark_as_formed(settings)
    cluster_folder(settings).mkdir()
    for name in EARLIER:
        (cluster_folder(settings) / name).write_text("old")
    return settings


def test_the_snapshot_stays_in_the_home_and_displaces_only_its_kind(home, tmp_path, monkeypatch):
    async def snapshot(_settings, _members, file):
        file.write_text("fresh")

    monkeypatch.setattr(save.cluster_backups, "save", snapshot)
    assert [] == save.assemble(home, repository_of(home), tmp_path / "parts")
    newest = newest_cluster_backup(home)
    assert "fresh" == newest.read_text()
    assert {*EARLIER[:-1], newest.name} == {each.name for each in cluster_folder(home).iterdir()}


def test_a_cluster_that_hangs_leaves_the_earlier_snapshots(home, tmp_path, monkeypatch):
    monkeypatch.setattr(save.cluster_backups, "save", lambda *_: asyncio.Event().wait())
    monkeypatch.setattr(save, "_SNAPSHOT_SECONDS", 0.01)
    [warning] = save.assemble(home, repository_of(home), tmp_path / "parts")
    assert "did not answer in time" in warning
    for folder in cluster_folder(home), tmp_path / "parts/home/backups":
        assert {*EARLIER} == {each.name for each in folder.iterdir()}
