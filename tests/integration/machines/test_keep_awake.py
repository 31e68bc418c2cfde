"""When a laptop is kept awake. A test host need not have logind, so a flock stands for its lock."""

import os
from datetime import UTC, datetime, timedelta
from pathlib import Path

import pytest
from sqlalchemy import update

from fleet.home import sleep
from fleet.machines.registry.tables import MachineRow
from monitor.keep_awake import KeepAwake
from standalone.base import locks
from tests.support.health import add_ready
from tests.support.waiting import wait_for

FAKE_SYSTEMD_INHIBIT = """#!/bin/sh
case $1 in *"$DENIED"*) echo "Failed to inhibit: Access denied" >&2; exit 1 ;; esac
shift 4
exec flock "$0" "$@"
"""


@pytest.fixture
def lock(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    (program := tmp_path / "systemd-inhibit").write_text(FAKE_SYSTEMD_INHIBIT)
    program.chmod(0o700)
    monkeypatch.setenv("PATH", str(tmp_path), prepend=os.pathsep)
    monkeypatch.setenv("DENIED", "nothing")
    monkeypatch.setattr(sleep, "_SYSTEMD", tmp_path)
    return program


@pytest.mark.parametrize(
    ("denied", "is_held"), [("nothing", True), ("lid", True), ("sleep", False)]
)
def test_an_installation_keeps_it_awake_but_not_for_ever(
    settings, make_registry, lock, monkeypatch, denied, is_held
):
    monkeypatch.setenv("DENIED", denied)
    registry, now = make_registry(settings.registry_url), datetime.now(UTC)
    add_ready(registry, "pc")
    (awake := KeepAwake(settings, registry)).poll(now)
    assert not locks.is_held(lock)
    with registry.write() as session:
        session.execute(update(MachineRow).values(state="installing"))
    awake.poll(now)
    shown = sleep.read_wakefulness(settings.home)
    assert shown is not None
    assert (is_held, True, not is_held) == (
        locks.is_held(lock),
        shown.is_installing,
        shown.is_refused,
    )
    awake.poll(now + timedelta(hours=7))
    wait_for("the release", lambda: not locks.is_held(lock))
    assert sleep.Wakefulness(host=shown.host) == sleep.read_wakefulness(settings.home)


def test_a_run_keeps_it_awake_until_the_next_could_have_started(settings, make_registry, lock):
    awake, now = KeepAwake(settings, make_registry(settings.registry_url)), datetime.now(UTC)
    with locks.hold(locks.run_lock_path(settings.locks_dir, "a"), what="a run", timeout=0):
        awake.poll(now)
    awake.poll(now + timedelta(seconds=10))
    assert locks.is_held(lock)
    awake.poll(now + timedelta(minutes=1))
    wait_for("the release", lambda: not locks.is_held(lock))
