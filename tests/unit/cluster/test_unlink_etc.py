"""The script that replaces earlier tasks' hard links to /etc, on folders of the test's own."""

import subprocess
import sys
from pathlib import Path

import pytest

from standalone.base.product import PRODUCT

SCRIPT = PRODUCT / "roles/nomad/files/unlink_etc.py"
CRONTAB = "cron.d/backup"


@pytest.fixture
def etc(tmp_path: Path) -> Path:
    """A machine's /etc, linked into the tasks of two allocations as Nomad does it."""
    etc = tmp_path / "etc"
    (etc / "cron.d").mkdir(parents=True)
    for name in (CRONTAB, "hosts"):
        (etc / name).write_text(name)
        (etc / name).chmod(0o640)
    for allocation in ("one", "two"):
        (task := tmp_path / "alloc" / allocation / "task").mkdir(parents=True)
        subprocess.run(["cp", "--archive", "--link", etc, task], check=True)
    return etc


def unlink(etc: Path, *options: str) -> str:
    command = [sys.executable, SCRIPT, etc, etc.with_name("alloc"), "--keep", etc / "hosts"]
    return subprocess.check_output([*command, *options], text=True).strip()


def test_tasks_get_equal_copies_and_the_machine_keeps_its_file(etc: Path) -> None:
    before = (etc / CRONTAB).stat()
    assert "Replaced 2 hard links." == unlink(etc)
    assert (before.st_ino, 1) == ((etc / CRONTAB).stat().st_ino, (etc / CRONTAB).stat().st_nlink)
    assert 3 == (etc / "hosts").stat().st_nlink
    (copy,) = (etc.parent / "alloc/one/task/etc/cron.d").iterdir()
    assert CRONTAB == copy.read_text()
    assert (before.st_mode, before.st_mtime_ns) == (copy.stat().st_mode, copy.stat().st_mtime_ns)
    assert "" == unlink(etc)


def test_check_mode_only_counts(etc: Path) -> None:
    assert "Found 2 hard links." == unlink(etc, "--check")
    assert 3 == (etc / CRONTAB).stat().st_nlink


def test_a_tasks_symlinks_are_not_followed(etc: Path) -> None:
    """The owner's own second link, outside the allocations, stays."""
    (own := etc.with_name("own")).mkdir()
    (own / "backup").hardlink_to(etc / CRONTAB)
    (etc.parent / "alloc/one/task/etc/more").symlink_to(own)
    (etc.parent / "alloc/one/other").mkdir()
    (etc.parent / "alloc/one/other/etc").symlink_to(own)
    assert "Replaced 2 hard links." == unlink(etc)
    assert (own / "backup").samefile(etc / CRONTAB)
