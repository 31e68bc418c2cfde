"""A backup that a closed laptop has missed is made up, through a real Prefect server."""

from contextlib import closing
from datetime import UTC, datetime, timedelta
from functools import partial

import pytest

from clients.prefect.client import Prefect
from fleet.backups import status
from fleet.backups.schedule import last_due
from monitor.missed_backup import MissedBackup
from tests.support.backups import settings_below

DAILY = {"backup_interval_hours": 24}


@pytest.mark.parametrize(
    ("chosen", "now", "due"),
    [
        ({}, "2027-01-10T02:46Z", "2027-01-10T01:47Z"),
        (DAILY, "2027-01-10T02:46Z", "2027-01-09T02:47Z"),
        ({}, "2027-01-10T02:47Z", "2027-01-10T02:47Z"),
        ({"backup_interval_hours": 6}, "2027-01-10T15:00Z", "2027-01-10T14:47Z"),
        (DAILY | {"backup_time": "22:00"}, "2027-03-28T12:00Z", "2027-03-27T21:00Z"),
        (DAILY | {"backup_time": "04:00"}, "2027-10-31T02:30Z", "2027-10-30T02:00Z"),
    ],
)
def test_the_last_scheduled_time(tmp_path, chosen, now, due):
    settings = settings_below(tmp_path, time_zone="Europe/Berlin", **chosen)
    assert datetime.fromisoformat(due) == last_due(settings, datetime.fromisoformat(now))


def test_one_run_after_each_wake_until_the_backup_exists(prefect, make_registry, tmp_path, request):
    settings, config = settings_below(tmp_path, **DAILY), tmp_path / "repository" / "config"
    registry, due = make_registry(settings.registry_url), datetime(2020, 1, 2, 2, 47, tzinfo=UTC)
    status.update(settings.home, saved_at=due - timedelta(days=1))
    config.parent.mkdir()
    config.touch()
    deployment = prefect.api("GET", "/deployments/name/backup-home/backup-home")

    def pause(is_paused: bool) -> None:
        prefect.api("PATCH", f"/deployments/{deployment['id']}", {"paused": is_paused})

    def end_runs() -> int:
        waiting = [run for run in client.recent_runs(flows=["backup-home"]) if not run.has_ended]
        for run in waiting:
            prefect.set_state(run.id, "CANCELLED")
        return sum("missed" in run.name for run in waiting)

    def awake(hour: int, *minutes: int) -> None:
        for minute in minutes:
            watch.poll(due + timedelta(hours=hour, minutes=minute))

    request.addfinalizer(lambda: pause(deployment["paused"]))
    with closing(Prefect(prefect.settings)) as client:
        watch = MissedBackup(settings, registry, client)
        pause(True)
        end_runs()
        awake(1, 0, 2)
        assert 0 == end_runs(), "the owner has paused the backups"
        pause(False)
        awake(2, 0, 1)
        assert 0 == end_runs(), "the network may not be back yet"
        config.unlink()
        awake(2, 2)
        assert 0 == end_runs(), "the disk is not plugged in"
        config.touch()
        awake(2, 3)
        assert 1 == end_runs()
        awake(2, 4, 6)
        assert 0 == end_runs(), "it was tried already"
        awake(3, 0, 2)
        awake(4, 0, 2)
        assert 1 == end_runs(), "the first of the two is still under way"
        status.update(settings.home, saved_at=due + timedelta(hours=4))
        awake(5, 0, 2)
        assert 0 == end_runs()
        status.update(settings.home, saved_at=due + timedelta(days=365))
        awake(6, 0, 2)
        assert 1 == end_runs(), "a backup from the future proves nothing"


def test_a_repository_that_is_back_catches_up_once(prefect, make_registry, tmp_path, request):
    settings, config = settings_below(tmp_path), tmp_path / "repository" / "config"
    registry, path = (
        make_registry(settings.registry_url),
        "/deployments/name/backup-home/backup-home",
    )
    deployment = prefect.api("GET", path)
    pause = partial(prefect.api, "PATCH", f"/deployments/{deployment['id']}")
    request.addfinalizer(lambda: pause({"paused": deployment["paused"]}))
    pause({"paused": False})
    status.record(settings.home, "copy", "It is off.")
    config.parent.mkdir()

    def started() -> int:
        watch.catch_up(datetime.now(UTC))
        waiting = [run for run in client.recent_runs(flows=["backup-home"]) if not run.has_ended]
        for run in waiting:
            prefect.set_state(run.id, "CANCELLED")
        return sum("catch up" in run.name for run in waiting)

    with closing(Prefect(prefect.settings)) as client:
        watch = MissedBackup(settings, registry, client)
        assert 0 == started()
        config.touch()
        assert (1, 0) == (started(), started())
