"""The locks that restic finds after this computer has taken over from the control node `node`."""

import os
from concurrent.futures import ThreadPoolExecutor
from datetime import UTC, datetime, timedelta
from types import SimpleNamespace

import pytest

from clients.restic import Restic
from clients.restic_errors import RepositoryLocked
from fleet.backups import interruption
from fleet.backups.repository import repository_of
from fleet.home import active
from standalone.base import locks
from standalone.base.errors import BackupFailed
from tasks.backups import save
from tests.support.backups import create_cheap_repository, settings_below, use
from tests.support.restic_locks import fake_lock
from tests.support.standby import take_over_from
from tests.support.waiting import wait_for

MINUTE = timedelta(minutes=1)


@pytest.fixture
def home(tmp_path):
    """The takeover was a moment ago. `lock` leaves a lock of some age in the repository."""
    settings, folder = settings_below(tmp_path), tmp_path / "repository"
    use(settings, "attic")
    create_cheap_repository(folder)
    take_over_from(settings, "node", datetime.now(UTC))
    restic = Restic(settings, repository_of(settings))

    def lock(host, age, *, exclusive=True):
        return fake_lock(restic, folder, host, datetime.now(UTC) - age, exclusive=exclusive)

    return SimpleNamespace(settings=settings, restic=restic, lock=lock, folder=folder)


@pytest.mark.parametrize("exclusive", [True, False])
def test_the_dead_control_nodes_lock_does_not_stop_a_backup(home, exclusive):
    left = home.lock("Node.fritz.box", 8 * MINUTE, exclusive=exclusive)
    assert [save.save(home.settings).id] == [each.id for each in home.restic.snapshots()]
    assert not left.exists()


def test_other_locks_stay(home):
    take_over_from(home.settings, "node", datetime.now(UTC) - 10 * MINUTE)
    left = home.lock("node", 12 * MINUTE, exclusive=False)
    of_laptop = home.lock("laptop", 12 * MINUTE, exclusive=False)
    after_takeover = home.lock("node", 9 * MINUTE, exclusive=False)
    with pytest.raises(RepositoryLocked):
        home.restic.check()
    assert [False, True, True] == [x.exists() for x in (left, of_laptop, after_takeover)]


@pytest.mark.parametrize("is_renewed", [False, True])
def test_a_young_lock_is_removed_only_if_its_renewal_stays_away(home, monkeypatch, is_renewed):
    young, waited = home.lock("node", 3 * MINUTE), []

    def fake_sleep(seconds):
        waited.append((round(seconds / 60), young.exists()))
        if is_renewed:
            home.lock("node", timedelta(0))
            young.unlink()

    monkeypatch.setattr(interruption, "sleep", fake_sleep)
    home.restic.unlock()
    assert [(4, True)] == waited
    assert is_renewed == any((home.folder / "locks").iterdir())


def test_a_restore_ends_the_wait_and_a_command_with_a_deadline_does_not_wait(home):
    young = home.lock("node", 3 * MINUTE)
    Restic(home.settings, home.restic.repository, 60).unlock()
    with (
        locks.hold(interruption.request_path(home.settings), what="the request", timeout=0),
        interruption.allowed(home.settings),
        pytest.raises(interruption.Interrupted),
    ):
        home.restic.unlock()
    assert young.exists()


def test_a_muster_that_has_stepped_down_removes_no_lock(home):
    left = home.lock("node", 8 * MINUTE)
    active.step_down(home.settings, "cellar", "")
    with pytest.raises(RepositoryLocked):
        home.restic.check()
    assert left.exists()


def test_a_control_node_that_is_cut_off_ends_its_restic(home):
    """This backup would go on for as long as its input is open."""
    reading, writing = os.pipe()
    with ThreadPoolExecutor() as pool, open(reading), open(writing, "w"):
        backup = pool.submit(home.restic._run_locking, "backup", "--stdin", stdin=reading)
        wait_for("its lock", lambda: any((home.folder / "locks").iterdir()))
        active.set_cut_off(home.settings, is_cut_off=True)
        with pytest.raises(BackupFailed, match="no longer the active Muster"):
            backup.result(timeout=20)
