"""A reminder is its key's or room's own, in the whole agent, also if 0.8.0 has stored it."""

import shutil
import sqlite3
from collections.abc import Iterator
from contextlib import closing
from dataclasses import replace
from datetime import UTC, datetime, timedelta
from functools import partial
from pathlib import Path
from typing import Any
from unittest.mock import AsyncMock

import pytest

from agent_app.records import Caller
from agent_app.reminders.ringing import Ringer
from agent_app.storage.migrations import SCHEMA_DIR
from agent_app.storage.store import Store
from fleet.home.keys import Keyring, KeyRole, digest_of, room_in
from fleet.rooms import records as rooms
from tests.support.family import Home, family
from tests.support.waiting import wait_for
from tests.support.webhook import webhook

OWNERS_KEY = "the-owners-key"
KITCHEN, HALL = "viewer:kitchen@room", "operator:hall@room"
# text, owner, conversation, sender, recipient
OF_0_8_0 = [
    ("old lawyer", "", "main", "", ""),
    ("old bread", "", "room-kitchen", "", ""),
    ("old cellar", "", "room-removed", "", ""),
    ("old yoga", "", "main", "", ""),
    ("old keys", "", "main", "household:ben", "olga"),
    ("old diary", "household:anna", "person-0123456789ab.main", "", ""),
    ("old secret", "household:gone", "person-ba9876543210.main", "", ""),
]


def write_as_0_8_0(folder: Path) -> None:
    (scripts := folder / "schema").mkdir()
    for script in (each for each in SCHEMA_DIR.glob("*.sql") if each.name < "0170"):
        shutil.copy(script, scripts)
    Store(path := folder / "agent/agent.db", scripts=scripts).close()
    with closing(sqlite3.connect(path)) as database, database:
        database.executemany(
            "INSERT INTO reminders (text, owner, conversation, sender, recipient, kind, language, "
            "zone, due_at) VALUES (?, ?, ?, ?, ?, 'reminder', 'en', 'UTC', 4000000000)",
            OF_0_8_0,
        )
        database.execute(
            "INSERT INTO tool_calls (at, tool, arguments, conversation, turn, requester, origin, "
            """outcome) VALUES (?, 'set_reminder', '{"text": "at 5 to old yoga"}', 'main', '1', """
            "'operator:olga', 'chat', 'ok')",
            [datetime.now(UTC).isoformat()],
        )


@pytest.fixture(scope="module")
def home(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Home]:
    write_as_0_8_0(folder := tmp_path_factory.mktemp("home"))
    with family(folder, agent_keys=digest_of(OWNERS_KEY)) as made:
        made.keys["owner"] = OWNERS_KEY
        with rooms.editing(made.services.settings) as stored:
            stored["kitchen"] = rooms.Room(name="kitchen")
            stored["hall"] = rooms.Room(name="hall", may_approve=True)
        made.portal.call(made.services.reminders.ring_due)
        yield made


def listed(home: Home, who: str) -> list[Any]:
    return home.send(who, "GET /api/reminders?owner=all").json()


def texts(home: Home, who: str) -> str:
    return ", ".join(each["text"] for each in listed(home, who))


def conversation(home: Home, who: str) -> str:
    return home.send(who, "GET /api/conversations/main/messages").text


def in_room(home: Home, requester: str, tool: str, **arguments: str) -> str:
    caller = Caller(conversation=f"room-{room_in(requester)}", turn=tool, requester=requester)
    return home.portal.call(partial(home.services.gate.call, tool, arguments, caller)).text


def invite(home: Home, name: str, role: KeyRole) -> None:
    home.keys[name] = Keyring(home.services.settings).create(name, role, by="test").key


def test_the_reminders_of_0_8_0_go_to_whoever_set_them(home: Home) -> None:
    def old(who: str) -> list[str]:
        return [each["text"] for each in listed(home, who) if each["text"].startswith("old")]

    invite(home, "gone", KeyRole.HOUSEHOLD)
    assert {
        "owner": ["old lawyer", "old cellar"],
        "olga": ["old yoga", "old keys"],
        "anna": ["old diary"],
        "ben": ["old keys"],
        "gone": [],
    } == {who: old(who) for who in ("owner", "olga", "anna", "ben", "gone")}
    heard = in_room(home, KITCHEN, "list_reminders")
    assert ("old bread" in heard, "old lawyer" in heard) == (True, False)


def test_no_room_or_other_operator_finds_or_changes_the_owners_reminder(home: Home) -> None:
    home.say("owner", "remind me tomorrow at 3 pm to call the notary", "own")
    [number] = [each["id"] for each in listed(home, "owner") if "notary" in each["text"]]
    for room in KITCHEN, HALL:
        assert "notary" not in in_room(home, room, "agenda", day="tomorrow")
        assert "Cancelled" not in in_room(home, room, "cancel_reminder", which="notary")
    for said in "what's on tomorrow?", "list my reminders", "cancel the notary reminder":
        assert "call the notary" not in home.say("olga", said, "olgas")
    for route in "reminders?owner=all", "agenda?day=tomorrow", "changes":
        assert "notary" not in home.send("olga", f"GET /api/{route}").text
    assert 404 == home.send("olga", f"DELETE /api/reminders/{number}").status_code
    assert "call the notary" in texts(home, "owner")


def test_a_rooms_reminder_is_its_own_until_it_is_muted(home: Home) -> None:
    in_room(home, HALL, "set_reminder", when="in 2 hours", text="air the flat")
    assert "air the flat" in in_room(home, "viewer:hall@room", "list_reminders")
    assert "air the flat" not in in_room(home, KITCHEN, "list_reminders") + texts(home, "owner")
    with rooms.editing(home.services.settings) as stored:
        stored["hall"] = rooms.Room(name="hall", muted=True)
    assert "air the flat" in texts(home, "owner")


def test_an_operators_ring_reaches_no_other_operator(home: Home) -> None:
    home.send("olga", "POST /api/reminders", {"when": "in 1 second", "text": "buy the ring"})
    wait_for("the ring", lambda: "buy the ring" in conversation(home, "olga"))
    assert "buy the ring" not in conversation(home, "owner")
    ringer = Ringer(home.services.reminders, AsyncMock(), notify := AsyncMock())
    home.portal.call(ringer.send_notifications)
    home.portal.call(ringer.notify_people)
    assert "A reminder or message for Olga is waiting on the page." == notify.call_args.args[1]
    with webhook() as phone:
        home.send("olga", "PUT /api/keys/olga/phone", {"address": phone.address})
        home.say("anna", "tell Olga the taxi is here")
        phone.receives("the taxi is here")
    home.send("olga", "PUT /api/keys/olga/phone", {"address": ""})


@pytest.mark.parametrize("role", [KeyRole.HOUSEHOLD, KeyRole.OPERATOR])
def test_a_new_key_with_an_old_name_gets_nothing(home: Home, role: KeyRole) -> None:
    invite(home, "cleo", role)
    home.say("ben", "tell Cleo I am sorry")
    home.say("ben", "remind Cleo tomorrow at 3 pm to water the fern")
    home.say("cleo", "remind Anna tomorrow at 3 pm to return my book")
    assert "water the fern" in texts(home, "ben")
    wait_for("the ring", lambda: "I am sorry" in conversation(home, "cleo"))
    Keyring(home.services.settings).revoke("cleo")
    assert "water the fern" not in texts(home, "ben")
    invite(home, "cleo", role)
    assert ("", True) == (texts(home, "cleo"), "return my book" in texts(home, "anna"))
    assert "I am sorry" not in conversation(home, "cleo")
    Keyring(home.services.settings).revoke("cleo")


def test_a_refused_message_blocks_no_other_and_is_reported(home: Home) -> None:
    book, clock = home.services.reminders, [datetime.now(UTC)]
    with webhook() as phone:
        home.send("olga", "PUT /api/keys/anna/phone", {"address": phone.address})
        phone.refused = "casino"
        home.say("ben", "tell Anna the casino has called")
        home.say("anna", "remind me in 1 second to take the insulin")
        phone.receives("take the insulin")

        later = replace(book, now=lambda: clock[0].astimezone(book.now().tzinfo))
        ringer = Ringer(later, home.services.conversations.tell, notify := AsyncMock())
        for _ in range(6):
            clock[0] += timedelta(minutes=1)
            home.portal.call(ringer.notify_people)
    for who in "ben", "owner":
        said = home.send(who, "GET /api/conversations/main/messages").json()
        [told] = [each["text"] for each in said if "has not reached the phone" in each["text"]]
        assert ("for Anna" in told, "casino" in told) == (True, False)
    assert "for Anna has not reached" in str(notify.call_args_list)
