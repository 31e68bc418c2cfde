"""Backups on a computer that has no restic. The download and restic are real."""

import pytest

from clients.restic import Restic
from fleet.backups.repository import Repository
from fleet.home.settings import Settings
from standalone.base.errors import SetupFailed
from tests.support.backups import create_cheap_repository


def test_the_pinned_release_opens_a_repository(settings: Settings, tmp_path, monkeypatch) -> None:
    create_cheap_repository(folder := tmp_path / "repository")
    monkeypatch.setenv("PATH", str(tmp_path))
    Restic(settings, Repository(address=str(folder), password="any")).probe()


def test_another_processor_gets_the_remedy(settings: Settings, tmp_path, monkeypatch) -> None:
    monkeypatch.setenv("PATH", str(tmp_path))
    monkeypatch.setattr("platform.machine", lambda: "aarch64")
    with pytest.raises(SetupFailed, match="apt-get install restic"):
        Restic(settings, Repository(address=str(tmp_path), password="any"))
