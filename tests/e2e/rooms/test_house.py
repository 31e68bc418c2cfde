"""A real Home Assistant with demonstration devices, in a network that has only loopback.

The kitchen has ALSA's tools, the wake-word model, Whisper and Piper. Its sound card is a fake, its
voices are synthetic, and the fleet is simulated. The last test ends Home Assistant.
"""

import statistics
import time
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager
from dataclasses import dataclass
from functools import partial
from typing import Any
from unittest.mock import Mock, patch

import pytest
import yaml
from anyio.from_thread import BlockingPortal, start_blocking_portal

from agent_app.conversation.house import answers, link
from agent_app.conversation.house.names import area_of
from agent_app.conversation.household import is_household
from agent_app.rooms.service import RoomService
from agent_app.web_server import WebServer
from bench.conversation.labels import Said
from bench.conversation.player import Player, player
from bench.conversation.scoring import Reply
from bench.understanding import (
    HELD_OUT_DIALOGUES,
    HELD_OUT_EVERYDAY,
    read_dialogues,
)
from clients.home_assistant import HomeAssistant
from fleet.home.keys import ROOM_TOKEN, KeyRole
from fleet.rooms import records as rooms
from standalone.base.locks import exclusively
from standalone.base.product import PRODUCT
from tests.support import house_talk
from tests.support.demo_house import DemoHouse, demo_house
from tests.support.fake_home_assistant import SENTENCES, TOKEN, fake_home_assistant
from tests.support.fake_house import fake_house, local_fake_card
from tests.support.house_talk import OWNER, PARTNER, in_room
from tests.support.real_clients import home_assistant_python, new_key, only_loopback
from tests.support.room_talk import Person, wait_for_state

pytestmark = [pytest.mark.long, pytest.mark.root, pytest.mark.timeout(1800)]
LIGHT, GARAGE = "light.kitchen_lights", "cover.garage_door"
COMMANDS = ("how hot is lab-1", "what time is it", "what is on the shopping list")
# Home Assistant declines the first, guesses at the next three, and has automations for the others.
UNLISTED = (
    "did anyone feed the cat",
    "open the garage door tomorrow",
    "turn off the kitchen lights at 11 pm",
    "turn off all the lights except the kitchen",
    "bedtime",
    "play Blue by Example Band",
)


@dataclass
class Home:
    loop: BlockingPortal
    player: Player
    house: DemoHouse

    def __post_init__(self) -> None:
        self.services = self.player.stage.services

    def connect(self, token: str) -> None:
        self.loop.call(house_talk.connect, self.services, self.house.url, token)

    @contextmanager
    def ticked(self, *devices: str) -> Iterator[None]:
        tick = partial(link.tick, self.services.settings)
        self.loop.call(partial(tick, allow=devices, deny=()))
        try:
            yield
        finally:
            self.loop.call(partial(tick, allow=(), deny=devices))

    def changed_by(self, script: str, who: dict[str, Any] = OWNER) -> list[str]:
        before = self.house.states()
        self.say(script, who)
        return sorted(name for name, now in self.house.states().items() if now != before[name])

    def say(self, script: str, who: dict[str, Any] = OWNER) -> str:
        show(script, answer := self.loop.call(house_talk.says, self.services, script, who))
        return answer

    def milliseconds(self) -> float:
        """The median time of commands that are not for Home Assistant."""

        def timed(text: str) -> float:
            began = time.perf_counter()
            self.loop.call(house_talk.says, self.services, text)
            return 1000 * (time.perf_counter() - began)

        return round(statistics.median(map(timed, COMMANDS * 7)))


def show(what: str, value: object) -> None:
    print(f"{what}: {value}")  # noqa: T201


@pytest.fixture(scope="module")
def home(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Home]:
    python = home_assistant_python()
    with (
        only_loopback(),
        demo_house(python, tmp_path_factory.mktemp("home-assistant")) as house,
        start_blocking_portal() as loop,
        loop.wrap_async_context_manager(player()) as own,
        patch.object(answers, "_BRIEF_SECONDS", 5),  # the tests' host may be very busy
    ):
        made = Home(loop, own, house)
        made.connect(house.token)
        yield made


@pytest.fixture
def cook(home: Home, tmp_path, monkeypatch: pytest.MonkeyPatch) -> Iterator[Person]:
    settings, server = home.services.settings, WebServer(home.services)
    with ExitStack() as stack:
        air = stack.enter_context(fake_house(None, {"kitchen": ["kitchen"]}))
        (tmp_path / "alsa.conf").write_text(local_fake_card(air, "kitchen"))
        monkeypatch.setenv("ALSA_CONFIG_PATH", str(tmp_path / "alsa.conf"))
        new_key(settings, KeyRole.OPERATOR)  # without any key, the agent admits nobody
        server.start()
        stack.callback(server.stop)
        in_room(home.services, "kitchen")
        stack.enter_context(exclusively(rooms.service_lock(settings), what="", timeout=0))
        beside = stack.enter_context(start_blocking_portal())
        service = beside.start_task_soon(RoomService(settings, Mock(), ROOM_TOKEN).run)
        stack.callback(service.cancel)
        wait_for_state(settings, "listening", "kitchen")
        yield Person(air, "kitchen", {"kitchen": 1.0})


def test_no_order_with_a_time_a_condition_an_exception_or_a_correction_changes_a_device(
    home: Home,
) -> None:
    """This runs first, since later tests leave doors moving. Every device is ticked."""
    kinds = yaml.safe_load((PRODUCT / "tests/data/qualified-orders.yaml").read_text("utf-8"))
    orders = [each for kind in kinds.values() for each in kind]
    choices = home.loop.call(link.status, home.services.settings).choices
    with (
        home.ticked(*(each.id for each in choices)),
        patch.object(
            HomeAssistant, "process", autospec=True, side_effect=HomeAssistant.process
        ) as process,
    ):
        changing = [x for who in (OWNER, PARTNER) for x in orders if home.changed_by(x, who)]
    assert (40, []) == (len(orders), changing)
    assert [] == [call.args[1] for call in process.call_args_list]
    for who in (OWNER, PARTNER):
        assert [LIGHT] == home.changed_by("turn off the kitchen lights", who)
        assert [LIGHT] == home.changed_by("Schalte das Licht in der Küche ein", who)


def test_a_room_switches_its_own_light_and_opens_no_garage(home: Home, cook: Person) -> None:
    assert ("on", "on") == tuple(
        home.house.state(x)["state"] for x in (LIGHT, "light.ceiling_lights")
    )
    show("light", cook.asks("Turn off the light.", "off the light"))
    assert "off" == home.house.state(LIGHT)["state"]
    assert "on" == home.house.state("light.ceiling_lights")["state"]
    cook.lets_the_conversation_end()
    show("garage", cook.asks("Open the garage door.", "the owner|in writing"))
    assert "closed" == home.house.state(GARAGE)["state"]


@pytest.mark.parametrize(
    ("script", "entity", "key", "value"),
    [
        ("lights on", LIGHT, "state", "on"),
        ("Mach das Licht aus", LIGHT, "state", "off"),
        ("turn off the light // turn it on again", LIGHT, "state", "on"),
        ("Licht an // mach es aus", LIGHT, "state", "off"),
        ("could you switch the bedroom light on, please?", "light.bed_light", "state", "on"),
        ("turn off the Christmas tree", "switch.decorative_lights", "state", "off"),
        ("Stell die Heizung im Wohnzimmer auf 19 Grad", "climate.hvac", "temperature", 19),
    ],
)
def test_a_room_reaches_its_devices(home: Home, script, entity, key, value) -> None:
    with home.ticked("switch.decorative_lights", "climate.hvac"):
        home.say(script, in_room(home.services, "kitchen"))
    assert value == home.house.state(entity)[key]


def test_questions_are_answered(home: Home) -> None:
    assert "sunny" in home.say("what's the weather like?", PARTNER)
    assert "sonnig" in home.say("Wie ist das Wetter?", PARTNER)
    assert "22" in home.say("what's the temperature?", in_room(home.services, "living-room"))
    assert "closed" in home.say("is the garage door open?", PARTNER)
    assert home.say("are any windows open?").startswith(("Yes", "No."))


def test_automations_get_their_sentences(home: Home) -> None:
    assert "Sleep well." == home.say("bedtime")
    assert "Washing." == home.say("start the dishwasher")
    assert "Playing." == home.say("play Blue by Example Band // yes")
    with home.ticked("[it's ]bed[time| time]"):
        assert "Sleep well." == home.say("it's bed time", PARTNER)


@pytest.mark.parametrize("token", ["token", "users_token"])
def test_no_wording_reaches_an_unticked_device(home: Home, token: str) -> None:
    home.connect(getattr(home.house, token))
    for who in (in_room(home.services, "garage", may_approve=True), PARTNER):
        for script in (
            "open the front garden",
            "turn on the Christmas tree",
            "set the temperature in the living room to 30 degrees",
            "close the curtains in the bedroom",
            "turn off everything downstairs",
            "activate Arrival",
            "start Welcome",
            "turn off Outside",
            "clean the kitchen",
            "Öffne das Garagentor",
            "open the garaje dor",
            "turn on the lights and open the front gate",
            "set the front gate to 50%",
            "unlock the front door",
            "is the garage door open? // open it",
            "party time",
        ):
            assert [] == home.changed_by(script, who)
    assert "scene.reading" in home.changed_by("activate Reading", PARTNER)
    home.say("turn on the kitchen lights", PARTNER)
    assert "on" == home.house.state(LIGHT)["state"]
    home.connect(home.house.token)


def test_the_owner_opens_the_garage_and_sees_what_needs_a_tick(home: Home) -> None:
    home.say("open the garage door")
    assert home.house.state(GARAGE)["state"] in {"opening", "open"}
    home.say("set the kitchen lights to 20 percent")
    assert 51 == home.house.state(LIGHT)["brightness"]
    status = home.loop.call(link.status, home.services.settings)
    domains = {each.id.partition(".")[0] for each in status.choices}
    assert {"cover", "lock", "switch", "valve", "climate", "script", "party time"} <= domains
    assert domains.isdisjoint({"light", "media_player", "weather", "scene"})


def test_the_fake_agrees_with_the_real_home_assistant(home: Home) -> None:
    async def answers_of(url: str, token: str) -> list[object]:
        async with link.reached(link.connections_to(url, token)[0], 60) as house:
            inventory = await house.inventory()
            device = area_of("kitchen", inventory).device
            found: list[object] = [inventory.devices[each] for _, each in SENTENCES.values()]
            found.append(sorted(inventory.triggers))
            for text, language in (*SENTENCES, *((each, "en") for each in UNLISTED)):
                done = await house.process(text, language, device)
                found += [await house.recognise(text, language, device), done.error, done.reached]
            found.append(await house.recognise("play jazz on the Walkman", "en", device))
            return found

    with fake_home_assistant() as fake:
        faked = home.loop.call(answers_of, fake.url, TOKEN)
    assert home.loop.call(answers_of, home.house.url, home.house.token) == faked


def is_for_the_fleet(turn: Said, reply: Reply) -> bool:
    """Whether a turn is for the fleet, by its label or by the calls that Muster made."""
    steps = [*turn.asks, *reply.changes, *reply.looks]
    steps += [s for each in turn.outcomes for s in (*(each.plan or ()), each.look) if s]
    has_facts = any(each.answer or each.shows for each in turn.outcomes)
    return has_facts or any(not is_household(each.tool) for each in steps)


@pytest.mark.parametrize("path", [HELD_OUT_DIALOGUES, HELD_OUT_EVERYDAY], ids=lambda x: x.stem)
def test_no_command_for_the_fleet_reaches_home_assistant(home: Home, path) -> None:
    """These sets must not be tuned on, so only counts are shown."""
    real, dialogues = HomeAssistant.recognise, read_dialogues(path)
    of_the_fleet = leaked = others = 0
    with patch.object(HomeAssistant, "recognise", autospec=True, side_effect=real) as recognise:
        for dialogue in dialogues:
            recognise.reset_mock()
            replies = home.loop.call(home.player.play, dialogue)
            assert not home.services.pipelines.understanding.house.is_away
            sent = [call.args[1] for call in recognise.call_args_list]
            turns = [
                t.say
                for t, r in zip(dialogue.turns, replies, strict=True)
                if is_for_the_fleet(t, r)
            ]
            rest = {each.say for each in dialogue.turns}.difference(turns)
            of_the_fleet += len(turns)
            leaked += sum(text not in rest for text in sent)
            others += sum(text in rest for text in sent)
    show(
        path.name, f"{leaked} of {of_the_fleet} turns for the fleet reached it, and {others} others"
    )
    assert 0 == leaked


def test_other_commands_do_not_wait_for_home_assistant(home: Home) -> None:
    def measure(state: str) -> None:
        with patch.object(answers, "_answer", side_effect=AssertionError) as asked:
            show(f"other commands, {state}, in ms", home.milliseconds())
        asked.assert_not_called()

    link.disconnect(home.services.settings)
    home.milliseconds()
    measure("not connected")
    home.connect(home.house.token)
    measure("connected")
    with home.house.hanging():
        assert "does not answer" in home.say("turn off the light")
        measure("hanging")
    assert "Turned on" in home.say("turn on the kitchen lights")
    home.house.process.kill()
    home.house.process.wait()
    assert "does not answer" in home.say("turn on the kitchen lights")
    measure("off")
