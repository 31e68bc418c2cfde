"""Setting up backups ends with the recovery kit in the owner's hands."""

import json
import os
import pty
import subprocess
import sys
from collections.abc import Iterator
from contextlib import closing
from datetime import UTC, datetime
from pathlib import Path

import pytest

from fleet.backups import status
from fleet.backups.repository import Repository, own_kit, read_kit, write_kit
from fleet.home.settings import Settings
from fleet.machines.registry.database import open_registry
from tests.support.backups import (
    PASSWORD,
    create_cheap_repository,
    failure_of,
    muster,
    settings_below,
)

pytestmark = pytest.mark.timeout(600)
NAS = Repository(address="rest:https://nas.example/muster", password=PASSWORD)


@pytest.fixture
def home(tmp_path: Path) -> Settings:
    settings = settings_below(tmp_path, backup_repository=None)
    open_registry(settings.registry_url).close()
    return settings


@pytest.fixture
def backed_up(home: Settings) -> Settings:
    write_kit(own_kit(home), NAS)
    status.update(home.home, repository=NAS.name, saved_at=datetime.now(UTC))
    return home


@pytest.fixture
def stick(tmp_path: Path) -> Iterator[Path]:
    image, folder = tmp_path / "stick.img", tmp_path / "stick"
    folder.mkdir()
    subprocess.run(["mkfs.ext4", "-q", image, "8M"], check=True, capture_output=True)
    subprocess.run(["mount", "-o", "loop", image, folder], check=True)
    yield folder
    subprocess.run(["umount", folder], check=True)


def critical(home: Settings) -> list[str]:
    shown = json.loads(muster(home, "status", "--json").stdout)["attention"]
    return [each["kind"] for each in shown if each["severity"] == "critical"]


def test_a_backup_without_its_kit_is_critical(backed_up: Settings) -> None:
    assert "kit_missing" in critical(backed_up)
    assert "muster backup kit FOLDER" in failure_of(backed_up, "backup", "kit")
    assert PASSWORD == json.loads(muster(backed_up, "backup", "kit", "-").stdout)["password"]
    assert "kit_missing" in critical(backed_up), "it may have been printed into a file here"
    assert 0 == muster(backed_up, "backup", "kit", "--copied").returncode
    assert "kit_missing" not in critical(backed_up)


@pytest.mark.root
def test_only_a_copy_on_another_disk_counts(backed_up: Settings, tmp_path: Path, stick) -> None:
    def refusal(folder: Path) -> str:
        return failure_of(backed_up, "backup", "kit", folder)

    assert "not on another disk" in refusal(tmp_path)
    assert "cannot be written" in refusal(stick / "missing")
    write_kit(file := stick / "recovery_kit.json", NAS.model_copy(update={"password": "other"}))
    assert "may open other backups" in refusal(stick)
    file.unlink()
    write_kit(own_kit(backed_up), Repository(address=str(stick), password=PASSWORD))
    assert "on the disk with the backups" in refusal(stick)
    assert "kit_missing" in critical(backed_up)

    write_kit(own_kit(backed_up), NAS)
    assert 0 == muster(backed_up, "backup", "kit", stick).returncode
    assert (NAS.address, 0o600) == (read_kit(file).address, file.stat().st_mode & 0o777)
    assert "kit_missing" not in critical(backed_up)


def test_a_set_up_in_a_terminal_asks_until_the_kit_has_left(home: Settings, tmp_path) -> None:
    create_cheap_repository(tmp_path / "repository")
    keyboard, terminal = pty.openpty()
    os.write(keyboard, f"\n{tmp_path}\ncopied\n".encode())
    command = [sys.executable, "-P", "-m", "cli", "backup", "setup", tmp_path / "repository"]
    environment = os.environ | home.to_environment()
    streams = {"stdin": terminal, "stdout": terminal, "stderr": subprocess.PIPE}
    with closing(os.fdopen(keyboard, "rb")), closing(os.fdopen(terminal, "rb")):
        done = subprocess.run(command, env=environment, check=False, **streams)
    assert (0, True) == (done.returncode, b"not on another disk" in done.stderr), done.stderr
    assert 0 == muster(home, "backup", "kit").returncode
