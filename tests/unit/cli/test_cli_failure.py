"""Which exceptions are the host's fault, and what is told of them."""

import errno
import os
import shutil
import sqlite3
import subprocess
from pathlib import Path

import pytest

from cli.commands.assets_build import build_by_flow
from fleet.home.settings import Settings
from runtime.opening import registry
from runtime.terminal.failure import host_error
from standalone.base.errors import DiskFull, MusterError, SetupFailed


def os_error(number: int) -> OSError:
    return OSError(number, os.strerror(number), "/home/TODO.md")


@pytest.mark.parametrize(
    ("error", "kind", "words"),
    [
        (os_error(errno.ENOSPC), DiskFull, "Make room"),
        (os_error(errno.EACCES), SetupFailed, "its owner"),
        (os_error(errno.EROFS), SetupFailed, "MUSTER_HOME"),
    ],
)
def test_a_fault_of_the_host_has_a_remedy(error: OSError, kind: type[MusterError], words: str):
    """A full disk, and what belongs to another user, are told with the file and what to do."""
    fault = host_error(error)
    assert isinstance(fault, kind)
    assert "/home/TODO.md" in fault.detail
    assert words in fault.remedy


def test_a_program_that_is_missing_or_slow_is_named():
    """On a host that is not Debian, or that has much to do."""
    with pytest.raises(FileNotFoundError) as missing:
        subprocess.run(["no-such-program"], check=False)
    fault = host_error(missing.value)
    assert "no-such-program" in str(fault)
    slow = host_error(subprocess.TimeoutExpired(["python", "-m", "flows.runtime.register"], 120.0))
    assert "`python -m flows.runtime.register` took longer than 120 s" in str(slow)


def test_a_full_disk_under_the_database_is_a_full_disk():
    """SQLite says so in words of its own."""
    error = sqlite3.OperationalError("database or disk is full")
    error.sqlite_errorcode = sqlite3.SQLITE_FULL
    assert isinstance(host_error(error), DiskFull)


@pytest.mark.parametrize("error", [KeyError("x"), os_error(errno.ENOENT), AssertionError()])
def test_a_mistake_of_ours_stays_unexpected(error: Exception):
    """Its traceback is worth more than a guess."""
    assert host_error(error) is None


def test_anothers_home_is_told_before_its_registry_is_tried(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
):
    """SQLite would only say that it cannot open or write a file."""
    monkeypatch.setattr(os, "access", lambda *_: False)
    with pytest.raises(SetupFailed) as told, registry(Settings(home=tmp_path)):
        pass
    assert "its owner" in told.value.remedy


def test_a_run_that_would_fail_for_want_of_a_package_is_not_started(
    settings: Settings, monkeypatch: pytest.MonkeyPatch
):
    """It would say so only after it had fetched all of Debian's installer."""
    monkeypatch.setattr("runtime.packages.missing_packages", lambda _: ("gpg",))
    monkeypatch.setattr(os, "geteuid", lambda: 1000)
    monkeypatch.setattr(shutil, "which", lambda _: "/usr/bin/dpkg-query")
    with pytest.raises(SetupFailed) as told:
        build_by_flow(settings)
    assert "apt-get install gpg" in told.value.remedy
