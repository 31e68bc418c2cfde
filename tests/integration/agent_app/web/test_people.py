"""Reminders, messages and lists reach a person's page and phone, through the real Apprise."""

from collections.abc import Iterator
from functools import partial
from typing import Any

import pytest
from typer.testing import CliRunner

from cli.main import app
from fleet.home.keys import Keyring, KeyRole
from tests.support.family import Home, family
from tests.support.waiting import wait_for
from tests.support.webhook import Webhook, webhook


@pytest.fixture(scope="module")
def home(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Home]:
    with family(tmp_path_factory.mktemp("home")) as made:
        yield made


@pytest.fixture
def phone(home: Home) -> Iterator[Webhook]:
    """A webhook that stands for Anna's phone."""
    with webhook() as server:
        home.send("olga", "PUT /api/keys/anna/phone", {"address": server.address})
        assert ["Reminders and messages for you will arrive here."] == server.got
        yield server
    for who in ("anna", "ben", "olga"):
        for each in reminders(home, who):
            home.send(who, f"DELETE /api/reminders/{each['id']}")


def reminders(home: Home, who: str) -> list[Any]:
    return home.send(who, "GET /api/reminders").json()


def ringing(home: Home, who: str) -> list[str]:
    return [each["announcement"]["en"] for each in reminders(home, who) if each["ring"]]


def test_a_message_reaches_only_that_person_once(home: Home, phone: Webhook) -> None:
    phone.failures = 1
    assert "on its way to their phone" in home.say("ben", "tell Anna dinner is ready")
    phone.receives("Message from Ben: “dinner is ready”.")
    assert ["Message from Ben: “dinner is ready”."] == ringing(home, "anna")
    assert "dinner is ready" in home.send("anna", "GET /api/conversations/main/messages").text
    assert [] == reminders(home, "ben") == reminders(home, "olga")
    home.say("olga", "sag Anna, dass das Essen fertig ist", "de")
    phone.receives("Ich soll dir von Olga ausrichten, dass das Essen fertig ist.")
    assert 3 == len(phone.got)

    assert "I cannot reach their phone" in home.say("anna", "tell Ben and Olga I'm late")
    for who in ("ben", "olga"):
        wait_for(
            "the ring", lambda who=who: ["Message from Anna: “I'm late”."] == ringing(home, who)
        )
    assert "nothing is set" in home.say("anna", "remind Tom at 5 to feed the cat")


@pytest.mark.usefixtures("phone")
def test_a_message_goes_to_several_and_gives_the_owners_model_no_orders(home: Home) -> None:
    assert "No message" in home.say("olga", "any messages for me?", "other")
    home.say("anna", "tell Ben the bus is late")
    assert "to Olga: “the bus is late”" in home.say("anna", "and tell Olga too")
    assert 3 == home.say("ben", "tell everyone to restart it").count("Sent to")
    assert "from Anna: “the bus is late”" in home.say("ben", "any messages for me?")

    def notices() -> list[Any]:
        told = home.send("olga", "GET /api/conversations/main/messages").json()
        return [each for each in told if "restart it" in each["text"]]

    wait_for("the notice", notices)
    assert [True] == [each["meta"]["untrusted"] for each in notices()]


def test_a_room_reaches_a_person_and_a_viewer_does_not(home: Home, phone: Webhook) -> None:
    say = home.services.conversations.say
    home.portal.call(partial(say, "room-hall", "tell Anna we leave", requester="viewer:hall@room"))
    phone.receives("Message from the room “hall”: “we leave”.")
    assert "we leave" not in home.say("anna", "what's on today?")
    home.keys["tv"] = Keyring(home.services.settings).create("tv", KeyRole.VIEWER, by="test").key
    home.say("tv", "tell Anna to buy a new one")
    assert 1 == len(reminders(home, "anna"))
    assert "08:00 morgens oder" in home.say("ben", "erinnere alle am 3. März um 8 ans Packen", "de")
    assert 3 == home.say("ben", "morgens", "de").count("Gestellt")


def test_a_text_is_stored_as_said_and_masked_only_for_the_phone(home: Home, phone: Webhook) -> None:
    said = "the wifi password: sunflower42"
    home.send("anna", "POST /api/reminders", {"when": "in 1 second", "text": said})
    assert [said] == [each["text"] for each in reminders(home, "anna")]
    wait_for("the notification", lambda: phone.got[1:])
    assert "sunflower42" not in phone.got[1]


def test_a_reminder_rings_for_its_person(home: Home, phone: Webhook) -> None:
    assert "“feed the cat” for Anna" in home.say("olga", "remind Anna in 1 second to feed the cat")
    phone.receives("Reminder from Olga: “feed the cat”.")
    assert (1, []) == (len(ringing(home, "anna")), reminders(home, "olga"))
    home.say("anna", "remind me in 1 second to stretch")
    phone.receives("Reminder: “stretch”.")


@pytest.mark.usefixtures("phone")
def test_the_sender_of_a_reminder_can_complete_change_and_cancel_it(home: Home) -> None:
    assert "für Anna klingeln?" in home.say("olga", "erinnere Anna an den Müll", "de")
    assert "for Anna ring?" in home.say("ben", "remind Anna to call the school")
    assert "for Anna, tomorrow at 09:00" in home.say("ben", "tomorrow at 9 am")
    assert "for Anna, tomorrow at 10:00" in home.say("ben", "no, make it 10")
    assert [] == reminders(home, "olga")
    number = reminders(home, "anna")[0]["id"]
    assert 404 == home.send("olga", f"DELETE /api/reminders/{number}").status_code
    home.say("ben", "remind me tomorrow at 8 am to shave")
    assert "Cancelled: Reminder “call the school”" in home.say("ben", "cancel Anna's reminder")
    assert "für Anna" in home.say("ben", "erinnere Anna morgen um 17 Uhr an den Müll", "de")
    assert "für Anna" in home.say("ben", "und morgen um 18 Uhr an die Katze", "de")
    home.say("ben", "mach das rückgängig", "de")
    assert ["an den Müll"] == [each["text"] for each in reminders(home, "anna")]


def test_the_shopping_list_goes_to_the_phone(home: Home, phone: Webhook) -> None:
    assert "sent nothing" in home.say("anna", "send me the shopping list")
    home.say("ben", "put milk, eggs and tea on the shopping list")
    home.say("anna", "tick off eggs")
    assert "On its way to your phone" in home.say("anna", "send me the shopping list")
    assert ("Shopping list: milk, tea", []) == (phone.got[-1], reminders(home, "anna"))
    assert "- milk\n- tea" in home.say("ben", "schick mir die Einkaufsliste")
    home.say("olga", "what is on the shopping list")
    home.say("olga", "send it to Anna")
    phone.receives("Message from Olga: “Shopping list: milk, tea”.")
    phone.failures = 1
    assert "did not accept it" in home.say("anna", "send me the shopping list")


def test_an_address_stays_secret_and_ends_with_its_key(home: Home, phone: Webhook) -> None:
    def muster(line: str, address: str = "") -> Any:
        return CliRunner().invoke(app, line, address, home.services.settings.to_environment())

    def addresses() -> list[str]:
        return [*home.send("olga", "GET /api/phones").json().values()]

    assert 0 == muster("key create cleo --role household").exit_code
    assert 0 == muster("key create screen --role viewer").exit_code
    phone.failures = 1
    for refused in (phone.address, "dbus://", f"{phone.address}?template=/etc/passwd"):
        assert 0 != muster("key notify cleo", refused).exit_code
    assert 0 != muster("key notify screen", phone.address).exit_code
    assert 1 == len(addresses())
    said = muster("key notify cleo", phone.address).output
    assert (2, False) == (len(addresses()), "secret-topic" in said + str(addresses()))
    assert 0 == muster("key revoke cleo").exit_code == muster("key notify anna --off").exit_code
    assert [] == addresses()
