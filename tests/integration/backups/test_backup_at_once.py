"""A change of access starts a backup, through a real Prefect server."""

from contextlib import closing
from datetime import UTC, datetime
from functools import partial

from clients.prefect.client import Prefect
from fleet.backups import status
from fleet.home.connections import Connection, store_connection
from fleet.home.keys import Keyring, KeyRole
from fleet.rooms import records as rooms
from monitor.missed_backup import MissedBackup
from tests.support.backups import settings_below
from tests.support.waiting import wait_for


def test_a_revocation_and_a_mute_are_saved_at_once(prefect, make_registry, tmp_path, request):
    def started() -> int:
        waiting = [run for run in client.recent_runs(flows=["backup-home"]) if not run.has_ended]
        for run in waiting:
            prefect.set_state(run.id, "CANCELLED")
        return sum("home-only" in run.tags for run in waiting)

    def set_room(*, muted: bool) -> None:
        with rooms.editing(settings) as stored:
            stored["hall"] = rooms.Room(name="hall", muted=muted)

    def has_time_passed() -> bool:
        config.touch()
        return config.stat().st_mtime > status.read(settings.home).saved_at.timestamp()

    settings, config = settings_below(tmp_path), tmp_path / "repository" / "config"
    registry = make_registry(settings.registry_url)
    deployment = prefect.api("GET", "/deployments/name/backup-home/backup-home")
    pause = partial(prefect.api, "PATCH", f"/deployments/{deployment['id']}")
    request.addfinalizer(lambda: pause({"paused": deployment["paused"]}))
    pause({"paused": False})
    config.parent.mkdir()
    config.touch()
    Keyring(settings).create("lost", KeyRole.OPERATOR, by="owner")
    set_room(muted=False)
    status.update(settings.home, saved_at=datetime.now(UTC))
    wait_for("the files' clock to pass the backup", has_time_passed, 5)

    with closing(Prefect(prefect.settings)) as client:
        started()
        (watch := MissedBackup(settings, registry, client)).start()
        try:
            Keyring(settings).revoke("lost")
            wait_for("a backup after the revocation", started, 60)
        finally:
            watch.stop()
        watch.save_withdrawal()
        assert 0 == started(), "it was tried already"
        config.unlink()
        set_room(muted=True)
        watch.save_withdrawal()
        assert 0 == started(), "the disk is not plugged in"
        config.touch()
        watch.save_withdrawal()
        assert 1 == started()
        store_connection(settings, Connection(kind="calendar", name="Work", url="http://localhost"))
        watch.save_withdrawal()
        assert 1 == started()
