"""Whose changes "undo that" takes back, and when it asks first: through the chat and the API."""

from collections.abc import Iterator

import pytest

from fleet.home.keys import Keyring, KeyRole
from tests.support.family import Home, family


@pytest.fixture(scope="module")
def home(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Home]:
    with family(tmp_path_factory.mktemp("home")) as made:
        yield made


def stored(home: Home, who: str, route: str) -> str:
    return home.send(who, f"GET /api/{route}").raise_for_status().text


def test_after_a_sentence_that_changed_nothing_an_undo_names_the_change_and_asks(
    home: Home,
) -> None:
    home.say("olga", "add soap to the shopping list")
    home.say("ben", "remind me every day at 8 am to take the pills")
    home.say("ben", "add soap to the shopping list")
    asked = home.say("ben", "undo that")
    assert "pills" in stored(home, "ben", "reminders")
    assert asked.startswith("You added Reminder “take the pills”")
    home.say("ben", "no")
    assert "pills" in stored(home, "ben", "reminders")
    assert asked.endswith("Shall I undo it?")
    home.say("ben", "undo that")
    assert "Took away Reminder “take the pills”" in home.say("ben", "yes")


def test_the_last_thing_said_is_undone_at_once_whatever_came_after_it(home: Home) -> None:
    home.say("anna", "add nails to the hardware list")
    home.say("anna", "add glue to the hardware list", "other-device")
    home.say("ben", "add rope to the hardware list")
    assert "Took away “nails” on the hardware list." == home.say("anna", "undo that")


def test_a_list_that_another_has_cleared_comes_back(home: Home) -> None:
    home.say("olga", "add tent and stove to the camping list")
    home.say("anna", "clear the camping list")
    home.say("anna", "yes")
    home.say("olga", "add matches to the camping list")
    asked = home.say("olga", "bring back the camping list")
    assert asked.startswith("Anna deleted “tent” and “stove” on the camping list.")
    assert "Brought back “tent” and “stove”" in home.say("olga", "yes")
    assert "matches" in stored(home, "olga", "lists")


def test_the_page_offers_only_the_part_of_a_step_that_the_key_may_change(home: Home) -> None:
    home.say("olga", "remember that the present is in the attic")
    home.say("anna", "add figs to the shopping list and remind me tomorrow at 9 am to buy a scarf")
    assert "scarf" in stored(home, "anna", "changes?limit=1")
    shown = home.send("ben", "GET /api/changes").json()
    assert "Added: “figs” on the shopping list." == shown[0]["summary"]["en"]
    assert "Anna" == shown[0]["by"]["en"]
    assert not [word for word in ("scarf", "memory") if word in str(shown)]
    for number in range(int(shown[0]["step"].lstrip("#")) + 2):
        home.send("ben", "POST /api/undo", {"step": f"#{number}"})
    assert "figs" not in stored(home, "ben", "lists")
    assert "attic" in stored(home, "olga", "memory")
    assert "scarf" in stored(home, "anna", "reminders")
    assert "scarf" in home.say("anna", "undo that")


@pytest.mark.parametrize("role", [KeyRole.HOUSEHOLD, KeyRole.VIEWER])
def test_a_new_key_with_an_old_name_has_nothing_of_the_old_one(home: Home, role: KeyRole) -> None:
    keys = Keyring(home.services.settings)
    home.keys["cleo"] = keys.create("cleo", role, by="test").key
    for text in (
        "my locker code is 4711",
        "remind me tomorrow at 9 am to see the lawyer",
        "cancel the lawyer reminder",
    ):
        home.say("cleo", text)
    keys.revoke("cleo")
    home.keys["cleo"] = keys.create("cleo", role, by="test").key
    seen = [home.send("cleo", "GET /api/changes").text, home.send("cleo", "POST /api/undo").text]
    seen += [stored(home, "cleo", "conversations/main/messages"), home.say("cleo", "undo that")]
    seen.append(home.say("cleo", "what is my locker code?"))
    keys.revoke("cleo")
    assert not [each for each in seen if "lawyer" in each or "4711" in each]
