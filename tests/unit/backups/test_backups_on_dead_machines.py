"""Plans, advice and the guard count no backup on a machine that is dead but not retired."""

import json
from datetime import UTC, datetime

import pytest

from catalogue.applications.previews import placing
from catalogue.home.previews.moving import backup_advice
from catalogue.machines.previews.stored_data import stored_on
from catalogue.operation import Cluster
from fleet.applications.compose.application import Application
from fleet.backups import losses, volume_status
from fleet.backups.repository import Repository, own_kit, repository_of, write_kit
from fleet.backups.volume_problems import is_only_on
from fleet.home.settings import Settings
from fleet.machines.readings.records import Health
from fleet.machines.records import Machine
from tests.support.applications import online

A, B, PC = (online(name, f"192.0.2.{n}") for n, name in enumerate(("a", "b", "pc"), 1))
FIRST, SECOND = "sftp:a:/backups", "sftp:b:/backups"
SAVED, COPIED = (datetime(2026, 3, day, 12, tzinfo=UTC) for day in (14, 10))


@pytest.fixture
def settings(tmp_path) -> Settings:
    made = Settings(home=tmp_path, time_zone="UTC")
    second = Repository(address=SECOND, password="p")
    write_kit(own_kit(made), Repository(address=FIRST, password="p", second=second))
    (tmp_path / "cluster").mkdir()
    (tmp_path / "cluster/pc.volumes").write_text(json.dumps({"notes": {"path": "/srv/notes"}}))
    copy = {"copied_to": SECOND, "copy_saved_at": COPIED}
    volume_status.update(made, "pc/notes", saved_at=SAVED, saved_in=FIRST, **copy)
    return made


@pytest.fixture
def fleet(dead: str, monkeypatch) -> list[Machine]:
    offline = {"health": Health(status="offline")}
    made = [x.model_copy(update=offline) if x.name in dead.split() else x for x in (A, B, PC)]
    monkeypatch.setattr("fleet.backups.places.known_fleet", lambda _: made)
    return made


@pytest.mark.parametrize(
    ("dead", "warning"), [("", ""), ("a", "only be on b itself"), ("a b", "cannot be backed up")]
)
def test_a_plan_warns_of_backups_on_a_dead_machine(settings, fleet, warning) -> None:
    application = Application(name="diary", config={"services": {}})
    found = placing.plan(Cluster(settings, fleet), application, placing.Place(B, [])).warnings
    assert warning in str(found)
    assert bool(warning) == bool(found)


@pytest.mark.parametrize(("dead", "warns"), [("", False), ("a", True)])
def test_a_move_beside_the_last_living_copy_warns(settings, fleet, warns) -> None:
    assert warns == ("also keeps" in " ".join(x.to("en") for x in backup_advice(settings, B)))
    assert warns == is_only_on(repository_of(settings), SECOND, B, losses.dead(settings, fleet))


@pytest.mark.usefixtures("fleet")
@pytest.mark.parametrize(
    ("dead", "time"), [("b", "2026-03-14 12:00"), ("a", "2026-03-10 12:00"), ("a b", "")]
)
def test_the_guard_names_the_last_backup_that_is_left(settings, time) -> None:
    assert [time] == [each.copy for each in stored_on(settings, PC) if each.kind == "volume"]
