"""Reminders ring once: the real database and conversation log, with a clock that the test sets."""

import asyncio
import shutil
import sqlite3
from collections.abc import Iterator
from contextlib import closing, contextmanager
from datetime import UTC, datetime, timedelta
from functools import partial
from itertools import product
from pathlib import Path
from typing import Any
from unittest.mock import AsyncMock
from zoneinfo import ZoneInfo

import pytest

from agent_app.conversation.conversations import Conversations
from agent_app.events import Hub
from agent_app.lists.store import Lists
from agent_app.memory.conversation import ConversationLog
from agent_app.records import Role
from agent_app.reminders import changes
from agent_app.reminders.book import MOST, Reminders
from agent_app.reminders.reminder import Kind, Reminder
from agent_app.reminders.ringing import Ringer
from agent_app.storage.migrations import SCHEMA_DIR
from agent_app.storage.store import Store
from standalone.base.errors import InvalidRequest, MusterError

RELEASED = Path(__file__).parents[3] / "data/home-d33fccc1/agent/agent.sql"
BERLIN = ZoneInfo("Europe/Berlin")


class Home:
    """The agent's reminders. `notified` stands for the API, and holds each request's key."""

    def __init__(self, path: Path) -> None:
        self.path, self.now = path, datetime(2027, 1, 4, 14, 0, tzinfo=BERLIN)
        self.notified: list[str] = []
        self.is_api_down = False
        self.start()

    def start(self) -> None:
        self.store, hub = Store(self.path), Hub()
        self.book, self.log = (
            Reminders(self.store, hub, lambda: self.now),
            ConversationLog(self.store),
        )
        tell = Conversations(hub, self.log, AsyncMock()).tell
        self.ringer = Ringer(self.book, tell, self._notify)

    def restart(self) -> None:
        self.store.close()
        self.start()

    async def _notify(self, key: str, _text: str) -> None:
        if self.is_api_down:
            raise MusterError("The API does not answer.")
        self.notified.append(key)

    def add(self, when: str, text: str = "tea", kind: Kind = "reminder", **more: Any) -> Reminder:
        given = {"owner": "", "conversation": "kitchen", "language": "en"} | more
        return asyncio.run(self.book.add(kind, when, text, **given))

    def passes(self, **length: float) -> list[str]:
        """Let time pass at once, and return the new notices."""
        before = len(self.notices())
        self.now = (self.now.astimezone(UTC) + timedelta(**length)).astimezone(self.now.tzinfo)
        asyncio.run(self.ringer.ring())
        asyncio.run(self.ringer.send_notifications())
        return self.notices()[before:]

    def notices(self) -> list[str]:
        return [each.text for each in asyncio.run(self.log.messages("kitchen", limit=500))]

    def stored(self) -> list[Reminder]:
        return asyncio.run(self.book.listing("owner"))


@pytest.fixture
def home(tmp_path: Path) -> Iterator[Home]:
    made = Home(tmp_path / "agent.db")
    yield made
    made.store.close()


def test_it_rings_once_and_stays_until_it_is_dismissed(home: Home) -> None:
    home.add("9 minutes", "pasta", "timer")
    home.restart()
    assert [] == home.passes(seconds=539)
    assert ["Your timer “pasta” is up (9 minutes)."] == home.passes(seconds=1)
    home.restart()
    assert ([], 1) == (home.passes(hours=1), len(home.notified))
    [ringing] = home.stored()
    assert ringing.ring is not None
    assert not ringing.ring.is_late
    asyncio.run(home.book.dismiss(ringing))
    assert [] == home.stored()


def test_what_was_missed_rings_once_and_says_so(home: Home) -> None:
    home.add("every day at 07:00", "Tabletten", language="de")
    assert [
        "Erinnerung: „Tabletten“. Das kommt verspätet: Es war heute um 07:00 fällig."
    ] == home.passes(days=30)
    assert [] == home.passes(hours=16)
    assert ["Erinnerung: „Tabletten“."] == home.passes(hours=1)


def test_a_crash_before_the_delivery_loses_nothing_and_one_after_it_doubles_nothing(home: Home):
    home.add("in 1 minute")
    home.now += timedelta(minutes=1)
    asyncio.run(home.book.ring_due())
    home.restart()
    assert ["Reminder: “tea”."] == home.passes(seconds=5)
    asyncio.run(home.store.execute("UPDATE reminders SET owes_notice = 1, owes_notification = 1"))
    home.restart()
    assert ([], 1) == (home.passes(seconds=5), len({*home.notified}))


def test_the_notification_waits_for_the_api_and_the_ring_does_not(home: Home) -> None:
    home.add("in 1 minute")
    home.is_api_down = True
    with pytest.raises(MusterError):
        home.passes(minutes=1)
    assert ["Reminder: “tea”."] == home.notices()
    home.is_api_down = False
    assert ([], [], 1) == (home.passes(minutes=1), home.passes(minutes=1), len(home.notified))


def test_a_viewers_reminder_sends_no_notification(home: Home) -> None:
    home.add("in 1 minute", owner="viewer:anna")
    assert (["Reminder: “tea”."], []) == (home.passes(minutes=1), home.notified)


@pytest.mark.parametrize(
    ("month", "day", "expected"),
    [
        (3, 27, "27 02:30 CET, 27 07:00 CET, 28 03:30 CEST, 28 07:00 CEST, 29 02:30 CEST"),
        (10, 30, "30 02:30 CEST, 30 07:00 CEST, 31 02:30 CEST, 31 07:00 CET, 01 02:30 CET"),
    ],
)
def test_daylight_saving_neither_moves_nor_drops_nor_doubles_a_ring(
    home: Home, month: int, day: int, expected: str
) -> None:
    home.now = datetime(2027, month, day, tzinfo=BERLIN)
    home.add("every day at 02:30")
    home.add("every day at 07:00")
    rings = [f"{home.now:%d %H:%M %Z}" for _ in range(106) for _ in home.passes(minutes=30)]
    assert expected == ", ".join(rings)


def test_a_recurring_one_follows_the_sites_time_zone(home: Home) -> None:
    home.add("every day at 07:00")
    home.now = home.now.astimezone(london := ZoneInfo("Europe/London"))
    home.passes(seconds=1)
    assert datetime(2027, 1, 5, 7, tzinfo=london) == home.stored()[0].due_at


def test_a_change_of_the_time_zone_keeps_a_move_and_a_skip(home: Home) -> None:
    series = home.add("every day at 07:00")
    asyncio.run(home.book.change(series, "tomorrow at 9 am"))
    wednesday = [datetime(2027, 1, 6, 6, tzinfo=UTC)]
    asyncio.run(home.book.apply({series.id: partial(changes.skipped, rings=wednesday)}))
    home.now = home.now.astimezone(ZoneInfo("Europe/London"))
    rings = [f"{home.now:%a %H:%M}" for _ in range(70) for _ in home.passes(hours=1)]
    assert ["Tue 09:00", "Thu 07:00"] == rings


def rings_within(home: Home, hours: int) -> list[str]:
    return [f"{home.now:%d %H:%M}" for _ in range(2 * hours) for _ in home.passes(minutes=30)]


@pytest.mark.parametrize("days", [365, 1, -365])
@pytest.mark.parametrize(
    ("when", "expected"),
    [
        ("every day at 8 am", ["05 08:00", "06 08:00"]),
        ("on the 5th of every month at 8 am", ["05 08:00"]),
        ("tomorrow at 8 am", ["05 08:00"]),
    ],
)
def test_it_rings_at_its_time_after_a_wrong_clock(
    home: Home, days: int, when: str, expected: list[str]
) -> None:
    home.add(when)
    home.passes(days=days)
    home.restart()
    assert [] == home.passes(days=-days)
    assert expected == rings_within(home, 44)


@pytest.mark.parametrize("when", ["every day at 3 pm", "on the 4th of every month at 3 pm", "3 pm"])
@pytest.mark.parametrize("step", [timedelta(days=400), timedelta(minutes=31)])
def test_a_clock_that_was_behind_repeats_no_ring(home: Home, when: str, step: timedelta) -> None:
    home.add(when)
    assert ["04 15:00"] == rings_within(home, 1)
    home.passes(minutes=30)
    assert [] == home.passes(seconds=-step.total_seconds()) + home.passes(minutes=1)
    assert [] == home.passes(seconds=step.total_seconds()) + rings_within(home, 2)
    assert home.stored()[0].ring


def test_a_wrong_clock_loses_no_moved_ring(home: Home) -> None:
    asyncio.run(home.book.change(home.add("every day at 7 am"), "tomorrow at 9 am"))
    home.passes(days=30)
    home.passes(days=-30)
    assert ["05 09:00", "06 07:00"] == rings_within(home, 44)


@pytest.mark.parametrize(
    ("when", "zone", "expected"),
    [
        ("every day at 4 pm", "Asia/Dubai", ["04 18:30", "05 16:00"]),
        ("every day at 2:30 pm and 4 pm", "Asia/Tokyo", ["04 23:30", "05 14:30", "05 16:00"]),
        ("every day at 2:30 pm", "America/New_York", ["05 14:30"]),
        ("every day at 4 pm London time", "America/New_York", ["04 11:00", "05 11:00"]),
        ("tomorrow at 7 am", "America/New_York", ["05 07:00"]),
        ("tomorrow at 7 am London time", "America/New_York", ["05 02:00"]),
        ("in 3 hours", "America/New_York", ["04 11:00"]),
    ],
)
def test_a_new_zone_keeps_what_the_wall_clock_showed(
    home: Home, when: str, zone: str, expected: list[str]
) -> None:
    home.add(when)
    rings_within(home, 1)
    home.now = home.now.astimezone(ZoneInfo(zone))
    assert expected == rings_within(home, 32)


@contextmanager
def full_disk(store: Store) -> Iterator[None]:
    """Every write to the tables fails as SQLITE_FULL: it needs a page, and may not have one."""

    def fill(connection: sqlite3.Connection) -> None:
        tables = "reminders", "messages", "list_mentions"
        connection.execute("CREATE TABLE filler (bytes BLOB)")
        for table, event in product(tables, ("INSERT", "UPDATE", "DELETE")):
            connection.execute(
                f"CREATE TRIGGER filling_{table}_{event} AFTER {event} ON {table} "
                "BEGIN INSERT INTO filler VALUES (zeroblob(100000)); END"
            )
        connection.execute("PRAGMA max_page_count = 1")

    asyncio.run(store.run(fill))
    yield
    asyncio.run(store.execute("PRAGMA max_page_count = 100000"))


def test_on_a_full_disk_it_rings_once_and_can_be_stopped(home: Home) -> None:
    home.add("in 1 minute", "oven")
    home.add("every day at 3 pm", "pills")
    with full_disk(home.store):
        assert ["Reminder: “oven”."] == home.passes(minutes=1)
        asyncio.run(home.book.dismiss(home.stored()[0]))
        assert ["pills"] == [each.text for each in home.stored()]
        assert [1, 0, 1] == [len(home.passes(hours=hours)) for hours in (1, 1, 23)]
        with pytest.raises(sqlite3.OperationalError, match="full"):
            home.add("in 1 minute")
    assert [] == home.passes(minutes=1)
    asyncio.run(home.log.append("kitchen", "", Role.NOTICE, "There is room again."))
    home.restart()
    assert ([], 4, 3) == (home.passes(minutes=1), len(home.notices()), len(home.notified))
    assert ["pills"] == [each.text for each in home.stored()]


def test_a_list_can_be_read_on_a_full_disk(home: Home) -> None:
    lists = Lists(home.store, Hub())
    asyncio.run(lists.add(None, ["tea"]))
    with full_disk(home.store):
        assert ["tea"] == [each.text for each in asyncio.run(lists.read(None, "main")).items]


def test_a_paused_timer_survives_a_restart_and_does_not_ring(home: Home) -> None:
    timer = home.add("9 minutes", "pasta", "timer")
    home.passes(minutes=4)
    asyncio.run(home.book.apply({timer.id: changes.paused}))
    home.restart()
    assert [] == home.passes(days=2)
    asyncio.run(home.book.apply({timer.id: changes.resumed}))
    assert ([], 1) == (home.passes(seconds=299), len(home.passes(seconds=1)))


def test_a_series_ends_after_its_last_ring(home: Home) -> None:
    home.add("every day at 7 am until Wednesday")
    assert [1, 1, 0] == [len(home.passes(days=1)) for _ in range(3)]
    asyncio.run(home.book.dismiss(home.stored()[0]))
    assert [] == home.stored()


def test_a_time_that_has_rung_does_not_ring_again_when_its_row_comes_back(home: Home) -> None:
    due_at = home.add("every day at 3 pm").due_at
    assert due_at is not None
    assert 1 == len(home.passes(hours=1))
    asyncio.run(home.book.dismiss(home.stored()[0]))
    asyncio.run(home.store.execute("UPDATE reminders SET due_at = ?", (due_at.timestamp(),)))
    assert ([], 1) == (home.passes(hours=1), len(home.passes(hours=23)))


def test_snoozing_keeps_the_recurrence(home: Home) -> None:
    home.add("every day at 3 pm")
    home.passes(hours=1)
    assert asyncio.run(home.book.change(home.stored()[0], "5 more minutes")).ring is None
    assert (1, 1) == (len(home.passes(minutes=5)), len(home.passes(hours=23, minutes=55)))


def test_the_limits_are_stated_and_one_key_cannot_use_up_anothers(home: Home) -> None:
    for _ in range(MOST):
        home.add("in 1 hour", owner="viewer:anna")
    with pytest.raises(InvalidRequest, match="100 timers and reminders"):
        home.add("in 1 hour", owner="viewer:anna")
    with pytest.raises(InvalidRequest, match="200 characters"):
        home.add("in 1 hour", "x" * 201)
    with pytest.raises(InvalidRequest, match="24 hours"):
        home.add("25 hours", kind="timer")
    with pytest.raises(InvalidRequest, match="at most hourly"):
        home.add("every 5 minutes")
    assert "a b" == home.add("in 1 hour", "a\x1b[31m\n\0b\u202e").text


def test_a_database_from_before_reminders_opens(tmp_path: Path) -> None:
    (scripts := tmp_path / "schema").mkdir()
    for script in (each for each in SCHEMA_DIR.glob("*.sql") if each.name < "0101"):
        shutil.copy(script, scripts)
    Store(tmp_path / "agent.db", scripts=scripts).close()
    home = Home(tmp_path / "agent.db")
    with closing(home.store):
        assert [home.add("at five")] == home.stored()


@pytest.mark.parametrize(
    ("change", "expected"),
    [
        ("id = 1", ["Tue 12 19:00", "Tue 19 19:00"]),
        ("due_at = due_at + 7200", ["Tue 12 21:00", "Tue 19 19:00"]),  # moved once
        ("due_at = due_at + 86400", ["Wed 13 19:00", "Tue 19 19:00"]),
        ("cron = '0 19 12,14 1 5'", ["Tue 12 19:00", "Thu 14 19:00", "Fri 15 19:00"]),
    ],
)
def test_the_rows_of_0_7_0_become_rules_and_ring_as_before(
    tmp_path: Path, change: str, expected: list[str]
) -> None:
    with closing(sqlite3.connect(tmp_path / "agent.db", isolation_level=None)) as database:
        database.execute("PRAGMA synchronous = OFF")
        database.executescript(RELEASED.read_text())
        database.execute(f"UPDATE reminders SET {change} WHERE id = 1")
    home = Home(tmp_path / "agent.db")
    home.now = datetime(2027, 1, 9, tzinfo=UTC)
    with closing(home.store):
        home.passes(seconds=0)
        bins, passport = asyncio.run(home.store.execute("SELECT * FROM reminders ORDER BY id"))
        rings = home.stored()[0].rings_between(home.now, home.now + timedelta(days=12))
    assert (None, True) == (bins["cron"], "\nRRULE:FREQ=" in bins["rule"])
    assert expected == [f"{at:%a %d %H:%M}" for at in rings]
    assert (None, 1827651600) == (passport["rule"], passport["due_at"])
