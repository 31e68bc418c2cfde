"""Locks that a death gives back, and processes found again by their mark."""

import fcntl
import logging
import multiprocessing
import os
import signal
import subprocess
import sys
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack
from datetime import UTC, datetime
from multiprocessing.synchronize import Event
from pathlib import Path
from typing import Any, cast

import psutil
import pytest

from fleet.base.processes import marked
from fleet.home.pki import authority
from fleet.home.settings import Settings
from fleet.machines.records import Machine
from flows.runtime.runs import Run, machines_held
from standalone.base import locks
from standalone.base.errors import DeadlineExceeded

context = multiprocessing.get_context("spawn")


def hold_until_killed(path: Path, holding: Event) -> None:
    with locks.hold(path, what="machine node-1", timeout=5):
        holding.set()
        signal.pause()


def test_a_lock_is_free_again_when_its_holder_is_killed(tmp_path: Path) -> None:
    """kill -9 releases the machine at once."""
    path = locks.machine_lock_path(tmp_path, "m1")
    holding = context.Event()
    holder = context.Process(target=hold_until_killed, args=(path, holding))
    holder.start()
    assert holding.wait(60)
    assert locks.is_held(path)
    told: list[str] = []
    with (
        pytest.raises(DeadlineExceeded, match="machine node-1"),
        locks.hold(path, what="machine node-1", timeout=0.3, waiting=told.append),
    ):
        pass
    assert ["waiting for machine node-1, which another run holds"] == told
    holder.kill()
    holder.join(60)
    with locks.hold(path, what="machine node-1", timeout=5):
        assert locks.is_held(path)
    assert not locks.is_held(path)


def test_a_lock_is_re_entrant_in_its_process(tmp_path: Path) -> None:
    """A flow that holds a machine may call a flow that takes it, and keeps it afterwards."""
    path = locks.machine_lock_path(tmp_path, "m1")
    with locks.hold(path, what="m", timeout=1):
        with locks.hold(path, what="m", timeout=1):
            pass
        assert locks.is_held(path)
    assert not locks.is_held(path)


def test_a_shared_lock_lasts_until_its_last_holder_leaves(tmp_path: Path) -> None:
    path = locks.machine_lock_path(tmp_path, "m1")
    with ExitStack() as second:
        with locks.hold(path, what="m", timeout=1):
            second.enter_context(locks.hold(path, what="m", timeout=1))
        assert locks.is_held(path)
    assert not locks.is_held(path)


def test_the_ca_admits_one_thread_at_a_time(settings: Settings) -> None:
    ca = authority.authority_of(settings)
    with ThreadPoolExecutor() as pool, authority.locked(ca):
        issued = pool.submit(authority.ensure, ca, ["muster.local"], datetime.now(UTC))
        with pytest.raises(TimeoutError):
            issued.result(0.5)
    assert issued.result()


def test_a_child_does_not_keep_the_lock(tmp_path: Path) -> None:
    """A process started while the lock is held does not inherit it."""
    path = locks.machine_lock_path(tmp_path, "m1")
    with locks.hold(path, what="m", timeout=1):
        child = subprocess.Popen([sys.executable, "-c", "input()"], stdin=subprocess.PIPE)
    try:
        assert not locks.is_held(path)
    finally:
        child.communicate(b"\n", timeout=60)


def test_held_runs_are_the_living_ones(tmp_path: Path) -> None:
    """Only runs whose lock is held count as alive."""
    locks.run_lock_path(tmp_path, "dead").touch()
    with locks.hold(locks.run_lock_path(tmp_path, "alive"), what="run", timeout=1):
        assert ["alive"] == locks.held_runs(tmp_path)


def test_the_files_of_ended_runs_are_removed(tmp_path: Path) -> None:
    """One for each run there ever was would fill the folder; those of living runs stay."""
    alive, dead = (locks.run_lock_path(tmp_path, name) for name in ("alive", "dead"))
    dead.touch()
    with locks.hold(alive, what="run", timeout=1):
        locks.forget_ended_runs(tmp_path)
        assert [alive] == list(tmp_path.iterdir())
        assert locks.is_held(alive)


def test_a_lock_holds_though_its_file_was_removed_meanwhile(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    """Whoever opened a file just before its removal does not take it for the lock."""
    path = locks.run_lock_path(tmp_path, "again")
    lock, removed = fcntl.flock, []

    def remove_first(descriptor: int, operation: int) -> None:
        if not removed:
            removed.append(path.unlink())
        lock(descriptor, operation)

    monkeypatch.setattr(fcntl, "flock", remove_first)
    with locks.hold(path, what="run", timeout=5):
        assert removed
        assert locks.is_held(path)


STUBBORN = "import signal; signal.signal(15, signal.SIG_IGN); print(flush=True); signal.pause()"


def test_only_marked_processes_are_ended() -> None:
    """A mark finds its process, also one that ignores SIGTERM, and no other."""
    marked_environment = os.environ | {marked.MACHINE_MARK: "m1,m2"}
    stubborn, bystander = (
        subprocess.Popen([sys.executable, "-c", STUBBORN], stdout=subprocess.PIPE, env=environment)
        for environment in (marked_environment, dict(os.environ))
    )
    try:
        for child in (stubborn, bystander):
            assert child.stdout is not None
            child.stdout.readline()
        assert [] == marked.marked_with_machine("m")
        found = marked.marked_with_machine("m2")
        assert [stubborn.pid] == [process.pid for process in found]
        assert 1 == marked.end(found, grace=0.5)
        assert -signal.SIGKILL == stubborn.wait(60)
        assert psutil.pid_exists(bystander.pid)
    finally:
        for child in (stubborn, bystander):
            child.kill()
            child.communicate(timeout=60)


def test_who_waits_for_a_machine_holds_no_other(tmp_path: Path) -> None:
    """A run over the fleet would keep all others from their work meanwhile."""
    settings = Settings(home=tmp_path, lock_timeout=4)
    now = datetime(2026, 11, 24, tzinfo=UTC)
    facts = {"state": "ready", "created_at": now, "updated_at": now}
    empty = ("reason", "address", "mac", "boot_id", "ssh_host_keys", "hardware", "ready_at")
    fleet = [
        Machine.model_validate({"id": name, "name": name} | facts | dict.fromkeys(empty))
        for name in ("a", "b", "c")
    ]
    paths = [locks.machine_lock_path(settings.locks_dir, each.id) for each in fleet]
    holding = context.Event()
    holder = context.Process(target=hold_until_killed, args=(paths[2], holding))
    holder.start()
    assert holding.wait(60)
    seen: list[list[bool]] = []
    log = logging.getLogger("waits")
    log.addFilter(lambda _: bool(seen.append([locks.is_held(path) for path in paths])))
    log.setLevel(logging.INFO)
    run = Run("r", settings, cast("Any", None))
    with pytest.raises(DeadlineExceeded, match="c was in use"), machines_held(run, fleet, log):
        pass
    assert [False, False, True] == seen[0]
    assert [True, True, True] == seen[-1]  # from half of the time on it keeps what it gets
    holder.kill()
    holder.join(60)
    with machines_held(run, fleet, log):
        assert all(locks.is_held(path) for path in paths)
    assert not any(locks.is_held(path) for path in paths)
