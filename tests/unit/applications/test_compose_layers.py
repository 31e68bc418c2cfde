"""Databases in a container's own layer: how the runner finds them, and what Muster makes of it."""

import sqlite3
from contextlib import closing
from datetime import UTC, datetime, timedelta

import engine
import layers as runner
import pytest

from catalogue import guard
from catalogue.applications.previews.shared_folders import Placing
from clients.ssh.compose import Runner
from fleet.applications import layers
from fleet.applications.compose.application import Application
from fleet.applications.compose.checks import Database
from fleet.backups import folder_users
from fleet.home.settings import Settings
from monitor.application_watch import check_layers
from standalone.base.errors import ConfigurationFailed
from tests.support.applications import online, record

NOW = datetime(2027, 1, 1, tzinfo=UTC)
ARTICLES = Database(service="web", path="/data/db/articles")


@pytest.fixture
def layer(tmp_path, monkeypatch):
    """The folder of a container's layer. Docker is a fake, so the runner is called directly."""
    labels = {"com.docker.compose.service": "web"}
    upper = {"Data": {"UpperDir": str(tmp_path / "layer")}}
    container = {"Config": {"Labels": labels}, "GraphDriver": upper}
    monkeypatch.setattr(engine, "containers", lambda _: [container])
    monkeypatch.setattr(
        Runner, "databases", lambda _, name: tuple(Database(**x) for x in runner.databases(name))
    )
    return tmp_path / "layer"


def make_database(path):
    path.parent.mkdir(parents=True, exist_ok=True)
    with closing(sqlite3.connect(path)) as database:
        database.execute("create table articles (text)")


def test_databases_are_found_by_their_content_and_caches_are_not(layer):
    for path in "data/db/articles", "tmp/upload.db", "root/.cache/fonts.db":
        make_database(layer / path)
    for path in "pg/PG_VERSION", "pg/base/1/PG_VERSION", "app/notes.db":
        (layer / path).parent.mkdir(parents=True, exist_ok=True)
        (layer / path).write_text("1" * 512)
    (layer / "app/link.db").symlink_to(layer / "data/db/articles")
    assert ["/data/db/articles", "/pg"] == [each["path"] for each in runner.databases("reader")]


def test_the_condition_lasts_until_the_machine_reports_the_database_gone(
    layer, tmp_path, monkeypatch
):
    def conditions(minutes):
        check_layers(settings, [online("nas", "192.0.2.7")], NOW + timedelta(minutes=minutes))
        return [each.message("en") for each in layers.findings(settings)]

    def fail(*_):
        raise ConfigurationFailed("Docker does not answer.")

    record(settings := Settings(home=tmp_path / "home"), "reader", "nas")
    make_database(file := layer / "data/db/articles")
    (text,) = conditions(0)
    assert "reader keeps a database inside its container" in text
    move = Placing(folder_users.read(settings), ["reader"], "nas", "pc", is_move=True)
    (loss,) = guard.losses(move.disturbances(), guard.Situation())
    assert loss.needs_force
    assert "web:/data/db/articles is DELETED" in loss.text.to("en")
    file.unlink()
    with monkeypatch.context() as broken:
        broken.setattr(Runner, "databases", fail)
        assert [text] == conditions(10)
    assert [[text], []] == [conditions(15), conditions(20)]


@pytest.mark.parametrize(
    ("changes", "is_lost"),
    [
        ({}, False),
        ({"db": {"image": "db:2"}}, False),
        ({"web": {"image": "web:2"}}, True),
        ({"web": {"image": "web", "volumes": [{"type": "volume", "target": "/data"}]}}, False),
        ({"web": {"image": "web", "volumes": [{"type": "volume", "target": "/other"}]}}, True),
    ],
)
def test_a_recreated_container_loses_its_database_unless_it_gets_a_mount(changes, is_lost):
    services = {"web": {"image": "web"}, "db": {"image": "db"}}
    old, new = (Application(name="a", config={"services": services | x}) for x in ({}, changes))
    assert is_lost == bool(layers.lost_by([ARTICLES], old, new))
