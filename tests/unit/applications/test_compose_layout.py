"""How the runner treats an application's files, from the owner's folder to the volume."""

import base64
import hashlib
import json
import os
import sqlite3
import subprocess
from contextlib import closing

import pytest
from engine import Failed
from layout import Layout
from project import ids_of

from fleet.applications.compose import portable
from fleet.applications.compose.release import release_of
from fleet.applications.compose.source import Source, on_disk
from fleet.applications.job import RUNNER
from standalone.base.product import PRODUCT


class App:
    """`own` is the owner's folder, and `live` the one that the container sees."""

    def __init__(self, top):
        self.own, self.volume, self.live = top / "own", top / "volume", top / "volume/files"
        (self.own / "data").mkdir(parents=True)
        self.volume.mkdir()
        self.mounts, self.user, self.service = ["./data:/data"], (0, 0), "app"

    def release(self, *overwrite):
        mounts = [
            {"type": "bind" if "/" in source else "volume", "source": source, "target": target}
            | {"read_only": bool(flags)}
            for source, target, *flags in (each.split(":") for each in self.mounts)
        ]
        services = {self.service: {"image": "app", "volumes": mounts}}
        config = {"name": "app", "services": services, "volumes": {"db": {}, "db2": {}}}
        choices = portable.ComposeChoices(name="app", overwrite=overwrite)
        made, _ = portable.application(config, Source("", on_disk(self.own)), {}, choices)
        return release_of(made, {"app": "app"}, {"app": []})

    def deploy(self, *overwrite):
        (self.volume / "release.json").write_text(text := self.release(*overwrite))
        changes = Layout(self.volume, json.loads(text)).changes()
        self.start()
        return changes

    def start(self):
        release = json.loads((self.volume / "release.json").read_text())
        Layout(self.volume, release).apply(lambda _: self.user)

    def compare(self):
        request = json.dumps({"folder": str(self.volume), "release": self.release()})
        command = [*RUNNER[:-1], PRODUCT / "roles/compose/files/muster-compose", "compare"]
        return json.loads(subprocess.check_output(command, input=request, text=True))["result"]


@pytest.fixture
def app(tmp_path):
    return App(tmp_path)


def put(path, text):
    """None deletes the file."""
    path.parent.mkdir(parents=True, exist_ok=True)
    path.unlink(missing_ok=True) if text is None else path.write_text(text)


def insert(folder, count):
    """The rows stay in the write-ahead log until the returned connection is closed."""
    database = sqlite3.connect(folder / "data/db")
    database.executescript("pragma journal_mode=wal; create table if not exists notes(text)")
    with database:
        database.executemany("insert into notes values(?)", [("x" * 200,)] * count)
    return closing(database)


def rows(folder, more=0):
    with insert(folder, more) as database:
        return database.execute("select count(*) from notes").fetchone()[0]


def access(path):
    return oct(path.stat().st_mode & 0o7777), path.stat().st_uid


@pytest.mark.parametrize("record", ["kept", "of 0.5.0", "emptied"])
def test_neither_a_restart_nor_a_deployment_replays_a_write_ahead_log(app, record):
    with insert(app.own, 3):
        app.deploy()
        files = json.loads(app.release())["files"]
        assert base64.b64decode(files["files/data/db-wal"])
        old = {path: hashlib.sha256(x.encode()).hexdigest() for path, x in files.items()}
        if record != "kept":
            put(app.volume / "written.json", json.dumps(old) * (record != "emptied"))
        rows(app.live, 1000)
        app.start()
        assert 1003 == rows(app.live)
        app.deploy()
    assert 1003 == rows(app.live)


def test_the_owners_new_log_is_not_put_beside_the_applications_database(app):
    rows(app.own, 3)
    app.deploy()
    rows(app.live, 1000)
    with insert(app.own, 1):
        assert ["files/data"] == app.deploy().conflicts
    assert 1003 == rows(app.live)


def test_the_owners_database_is_not_put_under_the_applications_log(app):
    rows(app.own, 3)
    app.deploy()
    rows(app.own, 1)
    with insert(app.live, 1000):
        assert ["files/data/db"] == app.deploy().held
    app.start()
    assert 1003 == rows(app.live)


def test_overwriting_replaces_the_whole_database_once_and_keeps_the_old_one(app):
    rows(app.own, 3)
    app.deploy()
    assert (4, 1003) == (rows(app.own, 1), rows(app.live, 1000))
    app.deploy("./data")
    assert (5, 1003) == (rows(app.live, 1), rows(next(app.volume.glob("replaced/*/files"))))
    put(app.own / "data/app.ini", "")
    app.deploy("./data")
    assert 5 == rows(app.live)


@pytest.mark.parametrize(
    ("mount", "name", "owner", "machine", "expected", "is_conflict"),
    [
        ("./data:/d", "a.ini", "edited", "first", "edited", False),
        ("./data:/d", "a.ini", "first", "theirs", "theirs", False),
        ("./data:/d", "a.ini", "first", None, None, False),
        ("./data:/d", "a.ini", "edited", "theirs", "theirs", True),
        ("./data:/d", "a.ini", "edited", None, None, True),
        ("./data:/d", "a.ini", "same", "same", "same", False),
        ("./data:/d", "a.ini", None, "first", None, False),
        ("./data:/d", "a.ini", None, "theirs", "theirs", False),
        ("./data:/d", "diary.txt", None, "first", "first", False),
        ("./data:/d:ro", "diary.txt", None, "first", None, False),
        ("./data:/d:ro", "a.ini", "edited", "by hand", "edited", False),
        ("./data/a.ini:/a", "a.ini", "edited", "theirs", "theirs", True),
        ("./data/a.ini:/a", "a.ini", "first", None, "first", False),
        ("./:/all", "a.ini", "edited", "first", "edited", False),
    ],
)
def test_which_side_wins(app, *, mount, name, owner, machine, expected, is_conflict):
    app.mounts, own, live = [mount], app.own / "data" / name, app.live / "data" / name
    put(own, "first")
    app.deploy()
    put(own, owner)
    put(live, machine)
    for _ in range(2):
        assert is_conflict == bool(app.deploy().conflicts)
        assert expected == (live.read_text() if live.exists() else None)


def test_a_conflict_holds_back_other_data_but_not_configuration(app):
    names = ["data/journal", "data/manifest", "data/server.conf"]
    for name in names:
        put(app.own / name, "1")
    app.deploy()
    put(app.live / names[0], "theirs")
    for name in names:
        put(app.own / name, "2")
    app.deploy()
    assert ["theirs", "1", "2"] == [(app.live / name).read_text() for name in names]


def test_a_folder_that_has_become_too_large_to_send_loses_nothing(app):
    put(app.own / "data/app.ini", "1")
    app.deploy()
    put(app.own / "data/film", "x" * 600_000)
    app.deploy()
    assert ["app.ini"] == os.listdir(app.live / "data")


@pytest.mark.parametrize(("mount", "left"), [("./data:/d:ro", []), ("./data:/d", ["old"])])
def test_a_deleted_folder_leaves_a_read_only_mount(app, mount, left):
    app.mounts = [mount]
    put(app.own / "data/old/inner/index.html", "1")
    app.deploy()
    (app.own / "data/old").rename(app.own / "elsewhere")
    app.deploy()
    assert left == os.listdir(app.live / "data")


@pytest.mark.root
@pytest.mark.parametrize(("kind", "target"), [("secrets", "/run/secrets/b"), ("configs", "/b")])
def test_each_use_of_a_variables_file_has_its_own_mode_and_owner(app, kind, target):
    uses = [{"source": "b", "target": "/a"}, {"source": "b", "uid": "33", "mode": 0o400}]
    services = {"app": {"image": "app", kind: uses}}
    config = {"name": "app", "services": services, kind: {"b": {"environment": "PIN"}}}
    source, choices = Source("", on_disk(app.own)), portable.ComposeChoices(name="app")
    made, _ = portable.application(config, source, {"PIN": "4711"}, choices)
    put(app.volume / "release.json", release_of(made, {"app": "app"}, {"app": []}))
    app.start()
    files = {
        use["target"]: app.live / made.config[kind][use["source"]]["file"]
        for use in made.services["app"][kind]
    }
    found = {path: (file.read_text(), *access(file)) for path, file in files.items()}
    assert {"/a": ("4711", "0o444", 0), target: ("4711", "0o400", 33)} == found


def test_a_forgotten_file_replaces_the_folder_that_stood_in_for_it(app):
    app.mounts = ["./app.ini:/app.ini"]
    app.deploy()
    put(app.own / "app.ini", "1")
    app.deploy()
    assert "1" == (app.live / "app.ini").read_text()


def test_modes_links_and_empty_folders_are_copied_but_not_setuid(app):
    put(tool := app.own / "data/tool", "")
    tool.chmod(0o4750)
    (app.own / "data/empty").mkdir(0o700)
    (app.own / "data/log").symlink_to("/dev/stdout")
    app.deploy()
    assert ["0o750", "0o700"] == [access(app.live / "data" / x)[0] for x in ("tool", "empty")]
    assert "/dev/stdout" == os.readlink(app.live / "data/log")
    tool.chmod(0o600)
    app.deploy()
    assert "0o600" == access(app.live / "data/tool")[0]


@pytest.mark.root
@pytest.mark.parametrize(("user", "expected"), [(0, 1000), (1000, 1000), (33, 33)])
def test_owners_are_kept_unless_they_lock_the_service_out(app, user, expected):
    app.user, app.mounts = (user, user), ["./data:/data", "./new/cache:/cache"]
    put(key := app.own / "data/key", "")
    for path, mode in {key: 0o600, key.parent: 0o755}.items():
        os.chown(path, 1000, 1000)
        path.chmod(mode)
    app.deploy()
    found = [access(app.live / path) for path in ("data", "data/key", "new/cache")]
    assert [("0o755", expected), ("0o600", expected), ("0o755", user)] == found


@pytest.mark.parametrize("link", ["data/inner", "data/inner/app.ini"])
def test_nothing_is_written_through_a_containers_link(app, tmp_path, link):
    put(app.own / "data/inner/app.ini", "1")
    app.deploy()
    (app.live / link).rename(outside := tmp_path / "outside")
    (app.live / link).symlink_to(outside)
    put(app.own / "data/inner/app.ini", "2")
    assert app.deploy().conflicts
    assert "1" == (app.live / "data/inner/app.ini").read_text()
    app.mounts = [f"./{link}:/data"]
    with pytest.raises(Failed, match="is a link out of"):
        app.deploy()


def test_an_outside_path_that_has_become_a_link_is_refused(app, tmp_path):
    (link := tmp_path / "uploads").symlink_to(tmp_path / "private")
    release = json.loads(app.release()) | {"outside": [str(link)]}
    with pytest.raises(Failed, match="private, which was not approved"):
        Layout(app.volume, release).apply(lambda _: app.user)


@pytest.mark.parametrize(
    ("before", "filled", "after", "expected"),
    [
        ("./data:/d", "files/data", "./other:/d", ["./data"]),
        ("./data:/d", "", "./other:/d", []),
        ("./data:/d", "files/data", "./data:/elsewhere", []),
        ("./data:/d", "files/data", "./:/d", ["./data"]),
        ("db:/d", "volumes/db", "db2:/d", ["db"]),
        (":/d", "volumes/app-*", "db:/d", ["app:/d"]),
        (":/d", "volumes/app-*", ":/d", []),
        ("/dev/null:/d", "", "db:/e", []),
        ("/proc:/d", "", "db:/e", []),
        ("/usr/lib/os-release:/d", "", "db:/e", []),
    ],
)
def test_data_that_would_no_longer_be_mounted(app, before, filled, after, expected):
    app.mounts = [before]
    put(app.own / "data/sent", "the owner has this too")
    app.deploy()
    if filled:
        put(next(app.volume.glob(filled)) / "photo", "cat")
    app.mounts = [after]
    assert expected == app.compare()["unmounted"]


def test_renaming_a_service_loses_its_anonymous_volumes_only(app):
    app.mounts = [":/cache", "db:/db"]
    app.deploy()
    for folder in app.volume.glob("volumes/*"):
        put(folder / "photo", "cat")
    app.service = "web"
    assert ["app:/cache"] == app.compare()["unmounted"]


@pytest.mark.parametrize(
    ("user", "group", "expected"),
    [("www", "", (33, 34)), ("33", "", (33, 34)), ("7", "", (7, 0)), ("www", "video", (33, 44))],
)
def test_users_are_resolved_as_docker_does(user, group, expected):
    assert expected == ids_of(user, group, "broken\nwww:x:33:34::/:/bin/sh", "video:x:44:")
