"""Which turns reach a fake Home Assistant. `e2e/rooms/test_house.py` has the real one."""

import asyncio
import json
import socket
from collections.abc import Iterator
from contextlib import AsyncExitStack
from functools import partial
from typing import Any

import pytest
from typer.testing import CliRunner

from agent_app.conversation.house import address, answers, link
from agent_app.records import Origin
from bench.conversation.player import player
from cli.commands import house as house_command
from clients.errors import NotAllowed
from fleet.home.keys import KeyRole
from standalone.base.errors import InvalidRequest
from tests.support import house_talk
from tests.support.fake_home_assistant import (
    PROCESS,
    RECOGNISE,
    TOKEN,
    FakeHomeAssistant,
    fake_home_assistant,
)
from tests.support.house_talk import OWNER, PARTNER, in_room

NOT_TICKED, NOT_ALL = "Only the owner can", "did not understand all of that"


class Family:
    def __init__(self, runner: asyncio.Runner, stack: AsyncExitStack) -> None:
        self.run = runner.run
        self.services = self.run(stack.enter_async_context(player())).stage.services
        self.link = self.services.pipelines.understanding.house

    def say(self, script: str, who: dict[str, Any] = OWNER) -> str:
        return self.run(house_talk.says(self.services, script, who))


@pytest.fixture(scope="module")
def family() -> Iterator[Family]:
    with asyncio.Runner() as runner:
        stack = AsyncExitStack()
        yield Family(runner, stack)
        runner.run(stack.aclose())


@pytest.fixture
def house(family: Family, monkeypatch: pytest.MonkeyPatch) -> Iterator[FakeHomeAssistant]:
    monkeypatch.setattr(answers, "_BRIEF_SECONDS", 30)
    monkeypatch.setattr(answers, "_FULL_SECONDS", 30)
    with fake_home_assistant() as fake:
        family.run(house_talk.connect(family.services, fake.url, TOKEN))
        fake.requests.clear()
        yield fake
        link.disconnect(family.services.settings)


def test_a_room_is_answered_by_the_built_in_agent_in_its_area(family, house) -> None:
    kitchen = in_room(family.services, "kitchen")
    assert r"HassTurnOff \*done\*." == family.say("turn off the light", kitchen)
    [sent] = house.got(PROCESS)
    assert ("lamp", "conversation.home_assistant") == (sent["device_id"], sent["agent_id"])


def test_a_device_is_not_taken_for_a_service_nor_its_pronoun_for_a_machine(family, house) -> None:
    assert "HassTurnOff" in family.say("turn off the Christmas tree")
    assert "HassTurnOn" in family.say("how hot is lab-1 // turn off the light // turn it back on")


def test_two_words_are_tried_in_both_languages(family, house) -> None:
    assert "HassTurnOn" in family.say("Licht an")


def test_switching_a_device_does_not_cancel_a_reminder_that_names_it(family, house) -> None:
    reminder = "remind me in two hours to turn off the light"
    assert "HassTurnOff" in family.say(f"{reminder} // turn off the light")
    assert "Cancelled" in family.say("cancel the reminder to turn off the light")


def test_undo_after_switching_a_device_does_not_undo_an_earlier_change(family, house) -> None:
    assert "cannot undo" in family.say("add tea to the list // turn off the light // undo that")


def test_without_home_assistant_a_light_is_not_taken_for_a_machine(family) -> None:
    for text in ("turn off the light", "turn off all the lights", "Mach das Licht aus"):
        family.say(text)
    assert [] == family.run(family.services.approval_queue.open())


@pytest.mark.parametrize(
    "order",
    [
        "open the garage door tomorrow",
        "turn off all the lights except the kitchen",
        "turn on the kitchen lights for 5 minutes",
        "every night turn off the kitchen lights",
        "if nobody is home, turn off the kitchen lights",
    ],
)
def test_an_order_that_is_not_matched_whole_is_never_sent(family, house, order) -> None:
    answer = family.say(order)
    assert [] == house.got(PROCESS)
    assert NOT_ALL in answer


def test_a_timer_may_be_named_after_a_device(family, house) -> None:
    assert "Started" in family.say("set a timer for the kitchen lights for 5 minutes")


def test_a_fuzzy_match_is_no_match(family, house) -> None:
    guess = {"match": True, "fuzzy_match": True, "source": "builtin", "intent": {"name": "Hass"}}
    house.results[RECOGNISE] = {"results": [guess]}
    assert NOT_ALL in family.say("turn off the light tonight")
    assert [] == house.got(PROCESS)


def test_words_in_a_wildcard_are_sent_only_after_a_yes(family, house) -> None:
    kitchen, order = in_room(family.services, "kitchen"), "play jazz at six on the Walkman"
    assert "“jazz at six” word for word" in family.say(order, kitchen)
    assert "“Blue” and “Us tonight”" in family.say("play Blue by Us tonight")
    for reply in ("no", "yes, tomorrow", "no // yes", "what time is it // yes"):
        family.say(f"{order} // {reply}", kitchen)
    assert [] == house.got(PROCESS)
    family.say(f"{order} // yes // yes", kitchen)
    assert [order] == [each["text"] for each in house.got(PROCESS)]


def test_an_automations_template_is_expanded(family, house) -> None:
    for script in ("bedtime", "start the dishwasher", "play Blue by Example Band // yes"):
        assert "Automation" in family.say(script)


def test_others_and_speech_reach_only_what_the_owner_has_ticked(family, house) -> None:
    orders = ("turn off the Christmas tree", "open the garage door", "party time")
    approver = in_room(family.services, "hall", may_approve=True)
    for who in (approver, PARTNER, OWNER | {"origin": Origin.VOICE}):
        assert all(NOT_TICKED in family.say(each, who) for each in orders)
    assert [] == house.got(PROCESS)
    assert "HassGetState" in family.say("is the garage door open", PARTNER)
    assert "HassTurnOn" in family.say("open the garage door")

    tick = partial(link.tick, family.services.settings)
    family.run(tick(allow=["switch.decorative_lights", "party time"], deny=[]))
    assert [True, False, True] == ["done" in family.say(each, PARTNER) for each in orders]
    family.run(tick(allow=[], deny=["party time"]))
    assert NOT_TICKED in family.say("party time", PARTNER)


def test_a_terse_unknown_sentence_is_forwarded_unless_an_operator_said_it(family, house) -> None:
    family.say("next song")
    family.say("next track", PARTNER)
    assert [["next track"]] == [each["sentences"] for each in house.got(RECOGNISE)]


def test_an_unmatched_remark_is_never_sent_to_be_acted_on(family, house) -> None:
    family.say("I left the garage door open")
    assert [] == house.got(PROCESS)


def test_muster_answers_what_home_assistant_declines(family, house) -> None:
    assert "I don't know" in family.say("who has painted the garden gate?")
    assert house.got(RECOGNISE)


def test_sentences_for_the_fleet_or_for_muster_or_from_a_program_are_not_forwarded(
    family, house
) -> None:
    for script in (
        "turn off lab-1",
        "switch off the computer in the kitchen",
        "install htop on lab-2 // and on the other one",
        "is the fan of lab-3 loud?",
        "the fan in one of the lenovos never stops",
        "wer ist grad angemeldet",
        "get back the essay ben deleted yesterday",
        "remind me in two hours to close the garage door",
        "put light bulbs on the shopping list",
    ):
        family.say(script)
    family.say("turn off the light", OWNER | {"origin": Origin.MCP})
    family.say("turn off the light", OWNER | {"role": KeyRole.VIEWER})
    draft = family.services.conversations.draft
    family.run(draft("main", "turn off the light, ", role=KeyRole.OPERATOR, outside=False))
    assert [] == house.got(RECOGNISE) + house.got(PROCESS)


def test_after_a_timeout_the_result_is_unknown(family, house, monkeypatch) -> None:
    monkeypatch.setattr(answers, "_FULL_SECONDS", 2)
    house.hangs_at = PROCESS
    assert "I do not know whether" in family.say("turn off the light")


def test_only_sentences_for_the_house_wait_for_a_hanging_home_assistant(
    family, house, monkeypatch
) -> None:
    monkeypatch.setattr(answers, "_FULL_SECONDS", 0.2)
    house.hangs_at = RECOGNISE
    assert "does not answer" in family.say("turn off the light")
    house.requests.clear()
    assert "does not answer" not in family.say("next track", PARTNER)
    assert [] == house.got(RECOGNISE)


def test_one_refused_login_passes(family, house) -> None:
    house.refusals = 1
    assert "has refused the token" in family.say("turn off the light")
    assert "HassTurnOff" in family.say("turn off the light")


def test_a_token_that_stays_refused_rests_until_the_owner_connects_again(family, house) -> None:
    before, house.refusals = house.logins, 2
    for _ in range(3):
        assert "has refused the token" in family.say("turn off the light")
    assert before + 2 == house.logins
    family.run(house_talk.connect(family.services, house.url, TOKEN))
    assert "HassTurnOff" in family.say("turn off the light")


@pytest.mark.parametrize(
    ("command", "result", "answer"),
    [
        (PROCESS, {"response": {"speech": None}}, "I do not know whether"),
        (RECOGNISE, {"results": ["yes"]}, "does not answer like Home Assistant"),
    ],
)
def test_json_of_another_shape_is_explained(family, house, command, result, answer) -> None:
    house.results[command] = result
    assert answer in family.say("turn off the light")


def test_a_bare_name_is_resolved_and_tried_on_both_ports(family, house, monkeypatch) -> None:
    port, resolve = house.url.removeprefix("http://127.0.0.1"), socket.getaddrinfo
    monkeypatch.setattr(socket, "getaddrinfo", lambda _, *a, **k: resolve("127.0.0.1", *a, **k))
    with socket.socket() as closed:
        closed.bind(("127.0.0.1", 0))
        monkeypatch.setattr(address, "_USUAL_PORTS", (f":{closed.getsockname()[1]}", port))
        family.run(house_talk.connect(family.services, "ha.fritz.box", TOKEN))
    assert f"http://ha.fritz.box{port}" == link.stored(family.services.settings).url
    assert "HassTurnOff" in family.say("turn off the light")


@pytest.mark.parametrize(
    "question",
    [
        "did anyone feed the cat",
        "hat jemand die Katze gefüttert",
        "Wo ist der Ersatzschlüssel?",
        "who has the car key",
    ],
)
def test_an_unanswered_household_question_gets_no_fleet_suggestions(family, question) -> None:
    answer = family.say(question)
    assert answer.startswith(("I don't know", "Das weiß ich nicht"))
    assert "\n1. " not in answer


def test_fleet_answers_need_words_about_the_fleet(family) -> None:
    remark = "where is the ladder // the ladder is not in the garage, Tom borrowed it"
    assert "quorum" not in family.say(remark)
    assert "newest backup" in family.say("are my photos safe if this thing dies?")


def test_the_shell_connects_ticks_and_disconnects(family, monkeypatch) -> None:
    settings = family.services.settings
    monkeypatch.setattr(house_command, "settings", lambda: settings)
    run = partial(CliRunner().invoke, house_command.app)
    with fake_home_assistant() as fake:
        assert isinstance(run(["connect", fake.url], f"not-{TOKEN}\n").exception, NotAllowed)
        assert link.stored(settings) is None
        assert "[ ] Garage Door" in run(["connect", fake.url], f"{TOKEN}\n").output
        assert 4 == json.loads(run(["status", "--json"]).output)["devices"]
        assert isinstance(run(["allow", "garage door", "garage"]).exception, InvalidRequest)
        assert () == link.stored(settings).allowed
        assert "[x] Garage Door (cover.garage_door)" in run(["allow", "garage door"]).output
        assert "[x] Garage Door" in run(["connect", fake.url], f"{TOKEN}\n").output
    assert "Saved" in run(["deny", "cover.garage_door"]).output
    assert () == link.stored(settings).allowed
    down = run(["status"])
    assert (1, True) == (down.exit_code, "does not answer" in down.output)
    assert "Disconnected" in run(["disconnect"]).output
    assert link.stored(settings) is None


def test_without_a_connection_a_light_is_answered_with_how_to_connect(family) -> None:
    for order in (
        "switch the porch light on",
        "mach die Lampe im Bad aus",
        "turn on the light for 5 minutes",
    ):
        assert "Home Assistant" in family.say(order)
    for other in ("switch off lab-1", "remind me at 9 pm to turn the light off"):
        assert "Home Assistant" not in family.say(other)
