"""A rollback converts the agent's database, which 0.7.0's own code then restores and serves."""

import os
import shutil
import sqlite3
import subprocess
import sys
from collections.abc import Iterator
from contextlib import closing, contextmanager
from datetime import datetime
from pathlib import Path

import pytest

from agent_app.storage.downgrade import ASIDE, downgraded
from agent_app.storage.migrations import SCHEMA_DIR
from agent_app.storage.store import Store
from clients import sqlite
from clients.http_check import answers
from fleet.home.keys import KeyRole, digest_of
from fleet.home.settings import Settings
from runtime import rollback
from standalone.base.product import PRODUCT
from tests.support.agent import agent_settings
from tests.support.rollback_story import Family
from tests.support.updates import export_release
from tests.support.waiting import wait_for

SCRIPTS = sorted(each.name for each in SCHEMA_DIR.glob("*.sql"))
LAST_OF_RELEASE = "0120_lists.sql"
OWNERS_KEY = "the-owners-key"
DAILY = "DTSTART:20300101T070000\nRRULE:FREQ=DAILY;BYHOUR=7;BYMINUTE=0"
LETTER = "INSERT INTO letters VALUES (1, 'a.txt', 'ab', 1, 1, NULL, 'today', NULL)"


def variables(settings: Settings) -> dict[str, str]:
    names = ("home", "api_port", "prefect_port", "agent_port", "local_expert", "embedder")
    chosen = {f"MUSTER_{x.upper()}": str(getattr(settings, x)) for x in names}
    return os.environ | chosen | {"MUSTER_AGENT_KEYS": digest_of(OWNERS_KEY)}


@contextmanager
def agent(code: Path, settings: Settings) -> Iterator[None]:
    command = [sys.executable, "-m", "agent_app.app"]
    with subprocess.Popen(command, cwd=code, env=variables(settings)) as process:
        try:
            url = f"{settings.agent_url}/healthz"
            wait_for("the agent", lambda: process.poll() or answers(url, 5), 600)
            yield
        finally:
            process.terminate()


def database_until(last: str, folder: Path) -> Path:
    (scripts := folder / f"until-{last}").mkdir()
    for name in SCRIPTS[: SCRIPTS.index(last) + 1]:
        shutil.copy(SCHEMA_DIR / name, scripts)
    Store(scripts / "agent.db", scripts=scripts).close()
    return scripts / "agent.db"


def schema(database: Path) -> set[tuple[str, str]]:
    query = "SELECT s.name, c.name FROM sqlite_schema AS s LEFT JOIN pragma_table_info(s.name) AS c"
    with closing(sqlite3.connect(database)) as connection:
        return {*connection.execute(query)}


def convert(live: Path, older: Path) -> dict[str, int]:
    with downgraded(live, older) as result:
        result.write(older, older.parent / ASIDE, "1")
        return result.set_aside


@pytest.mark.timeout(1200)
def test_a_rollback_keeps_new_data_and_the_next_update_restores_the_omitted_rows(
    tmp_path: Path,
) -> None:
    def ask_release(*words: str) -> None:
        command = [sys.executable, "-m", "cli.self_update", *words]
        subprocess.run(command, cwd=release, env=variables(settings), check=True)

    release = export_release(tmp_path / "release", "d33fccc1")
    family = Family(settings := agent_settings(tmp_path / "home"))
    settings.chat_key_file.parent.mkdir(parents=True, exist_ok=True)
    settings.chat_key_file.write_text(OWNERS_KEY)
    for name in ("olga", "lost"):
        family.invite(name, KeyRole.OPERATOR)
    with agent(release, settings):
        family.write_before_the_update()
    ask_release("save", "1")
    with agent(PRODUCT, settings):
        family.write_after_the_update()
        before = family.reminders()
        assert {
            "letters": 1,
            "paused-timers": 1,
            "personal-messages": 2,
            "personal-reminders": 1,
            "series": 1,
        } == rollback.set_aside(settings, "1")
        for _ in range(2):
            rollback.prepare(settings, "1", converts=True)
    ask_release("restore", "1", "served")
    with agent(release, settings):
        family.check_the_release(before)
    with agent(PRODUCT, settings):
        family.check_the_next_update(before)


@pytest.mark.parametrize("last", SCRIPTS[SCRIPTS.index(LAST_OF_RELEASE) : -1])
def test_every_script_since_the_release_can_be_undone(tmp_path: Path, last: str) -> None:
    wanted = schema(older := database_until(last, tmp_path))
    assert {} == convert(database_until(SCRIPTS[-1], tmp_path), older)
    assert wanted == schema(older)
    Store(older).close()


@pytest.mark.parametrize(
    ("more", "moved_to", "due", "cron"),
    [
        ("", "[]", "2030-01-05T07:00", "0 7 * * *"),
        ("\nEXDATE:20300104T070000", "[]", "2030-01-05T07:00", "0 7 * * *"),
        ("\nEXDATE:20300109T070000", "[]", "2030-01-05T07:00", None),
        ("\nEXDATE:20300105T070000", '["2030-01-05T09:00"]', "2030-01-05T09:00", "0 7 * * *"),
        ("\nEXDATE:20300105T070000", '["2030-01-05T06:00"]', "2030-01-05T06:00", None),
        ("", '["2030-01-06T09:00"]', "2030-01-05T07:00", None),
        ("", '["2029-12-01T09:00"]', "2029-12-01T09:00", None),
        (";UNTIL=20300201T070000", "[]", "2030-01-05T07:00", None),
    ],
)
def test_a_series_becomes_cron_only_if_the_times_stay_the_same(tmp_path, more, moved_to, due, cron):
    live, older = (database_until(x, tmp_path) for x in (SCRIPTS[-1], LAST_OF_RELEASE))
    with closing(sqlite3.connect(live)) as connection, connection:
        connection.execute(
            "INSERT INTO reminders (kind, text, owner, conversation, language, zone, rule,"
            " moved_to, due_at) VALUES ('reminder', '', '', 'main', 'en', 'UTC', ?, ?, ?)",
            (DAILY + more, moved_to, datetime.fromisoformat(f"{due}Z").timestamp()),
        )
    assert ({} if cron else {"series": 1}) == convert(live, older)
    assert {cron} == sqlite.values(older, "(SELECT cron FROM reminders)")


def test_reminders_keep_their_owners_through_0_8_0(tmp_path: Path) -> None:
    live, older = (database_until(x, tmp_path) for x in (SCRIPTS[-1], "0160_drawer.sql"))
    places = {"": "main", "operator:olga": "main", "room:hall": "room-hall"}
    with closing(sqlite3.connect(live)) as connection, connection:
        connection.executemany(
            "INSERT INTO reminders (kind, text, owner, conversation, language, zone, due_at)"
            " VALUES ('reminder', '', ?, ?, 'en', 'UTC', 1)",
            places.items(),
        )
    assert {} == convert(live, older)
    assert {""} == sqlite.values(older, "(SELECT owner FROM reminders)")
    Store(older).close()
    assert {*places} == sqlite.values(older, "(SELECT owner || recipient FROM reminders)")


def test_rows_set_aside_are_not_imported_into_a_new_database(tmp_path: Path) -> None:
    live, older = (database_until(x, tmp_path) for x in (SCRIPTS[-1], LAST_OF_RELEASE))
    sqlite.execute(live, [LETTER])
    assert {"letters": 1} == convert(live, older)
    older.unlink()
    Store(older).close()
    assert set() == sqlite.values(older, "letters")
    assert 1 == len([*(older.parent / ASIDE).iterdir()])


@pytest.mark.parametrize("fault", ["damaged", "too old"])
def test_a_database_that_cannot_be_converted_is_rewound(settings, tmp_path, fault) -> None:
    copy = settings.home / "before-update/1/databases/agent.db"
    copy.parent.mkdir(parents=True)
    database_until(SCRIPTS[0] if fault == "too old" else LAST_OF_RELEASE, tmp_path).rename(copy)
    Store(live := settings.agent_dir / "agent.db").close()
    if fault == "damaged":
        assert {} == rollback.set_aside(settings, "1")
        os.truncate(live, 8192)
    assert rollback.set_aside(settings, "1") is None
