"""What needs a tick, which names a sentence has, and which addresses are accepted."""

import asyncio
import socket
from unittest.mock import patch

import pytest

from agent_app.conversation.house.address import addresses_in_the_house
from agent_app.conversation.house.automations import is_trigger, started_by
from agent_app.conversation.house.link import connections_to
from agent_app.conversation.house.names import area_of, has_order, is_order, mention_in
from agent_app.conversation.house.rights import needs_no_tick, tickable, unticked
from clients.home_assistant import Area, Device, Inventory, Recognition
from standalone.base.errors import InvalidRequest

TOKEN = "t" * 40
OPEN = (
    Device(id="light.porch", names=("Front door light",)),
    Device(id="media_player.radio"),
    Device(id="sensor.gas"),
    Device(id="scene.evening", members=("light.porch", "media_player.radio")),
)
TICKABLE = (
    Device(id="valve.gas"),
    Device(id="climate.sauna"),
    Device(id="climate.office"),
    Device(id="vacuum.upstairs"),
    Device(id="vacuum.downstairs"),
    Device(id="cover.study"),
    Device(id="cover.all", members=("cover.study", "cover.garage")),
    Device(id="cover.garage", is_exposed=False),
    Device(id="lock.front", members=("light.porch",)),
    Device(id="switch.relay", names=("Gate and light",)),
    Device(id="switch.outlet", names=("NAS",)),
    Device(id="script.coming_home"),
    Device(id="scene.of_another_hub"),
)
MIXED = (
    Device(id="scene.leaving", members=("light.porch", "group.circle")),
    Device(id="group.circle", members=("scene.leaving", "valve.gas")),
)
HOUSE = Inventory(
    devices={each.id: each for each in (*OPEN, *TICKABLE, *MIXED)},
    areas=(Area(names=("Office",)), Area(names=("Living Room", "Gute Stube"), device="tv")),
    triggers=("party time",),
)


def test_all_but_lights_media_and_readings_needs_a_tick() -> None:
    assert {"party time", *(each.id for each in TICKABLE)} == tickable(HOUSE).keys()


@pytest.mark.parametrize(
    ("intent", "targets", "ticked", "missing"),
    [
        ("HassTurnOn", "light.porch scene.evening", "", []),
        ("HassGetState", "lock.front", "", []),
        ("HassClimateGetTemperature", "", "", []),
        ("HassLightSet", "light.porch valve.gas", "", []),
        ("HassMediaPause", "", "", []),
        ("HassTurnOn", "light.porch switch.relay", "", ["Gate and light"]),
        ("HassTurnOn", "light.porch switch.relay", "switch.relay", []),
        ("HassTurnOn", "cover.new", "", ["cover.new"]),
        ("HassTurnOn", "scene.leaving", "scene.leaving", ["valve.gas"]),
        ("HassTurnOn", "scene.leaving", "valve.gas", []),
        ("HassTurnOn", "cover.all", "cover.all cover.study", ["cover.garage"]),
        ("HassClimateSetTemperature", "climate.office valve.gas", "climate.office", []),
        ("HassClimateSetTemperature", "", "climate.office", ["climate.sauna"]),
        ("HassVacuumCleanArea", "vacuum.upstairs", "vacuum.upstairs", ["vacuum.downstairs"]),
        ("HassTurnOn", "", "", None),
        ("", "light.porch", "", None),
    ],
)
def test_an_order_needs_the_ticks_of_all_that_it_may_reach(
    intent, targets, ticked, missing
) -> None:
    found = Recognition(is_match=True, intent=intent, targets=targets.split())
    assert missing == ([] if needs_no_tick(found) else unticked(found, HOUSE, ticked.split()))


@pytest.mark.parametrize(
    ("text", "rest", "is_mention"),
    [
        ("Turn off the office light", "turn off the thing light", True),
        ("turn off the office", "turn off the office", False),
        ("turn off the light of office-2", "turn off the light of office-2", True),
        ("turn off the NAS", "turn off the nas", False),
        ("everything off in the living-room", "everything off in the thing", True),
        ("Küchenlicht an", "kuechenlicht an", True),
    ],
)
def test_a_machines_name_is_not_taken_for_an_area(text: str, rest: str, is_mention: bool) -> None:
    found = mention_in(text, HOUSE, ["office", "office-2", "nas"])
    assert (rest, is_mention) == (found.rest, bool(found))


def test_an_order_begins_with_its_verb_or_is_terse() -> None:
    assert all(map(is_order, ["Could you dim it?", "lights off, please", "Öffne das Tor"]))
    assert not any(map(is_order, ["I left the light on", "don't open the gate"]))


def test_an_order_may_follow_a_time_or_a_condition() -> None:
    assert has_order("every night turn off the lights", ["every night"], HOUSE)
    assert has_order("Falls es regnet, schließe das Fenster", [], HOUSE)
    assert not has_order("the ladder is in the garage, make a note", [], HOUSE)


def test_an_automation_is_known_by_its_template() -> None:
    playing = "(play|put on) {album} by {artist}"
    templates = ("[it's ]bed[time| time]", "start the (dish|clothes)washer", playing, "(a", "{any}")
    assert all(is_trigger(each, templates) for each in ("Bedtime!", "start the dishwasher"))
    assert not any(is_trigger(each, templates) for each in ("time", "bedtime tomorrow", "?"))
    assert {playing: ("Blue", "Us tonight")} == started_by("put on Blue by Us tonight", [playing])


def test_a_room_finds_its_area_by_name_or_alias() -> None:
    found = [area_of(room, HOUSE) for room in ("living-room", "gutestube", "hall", None)]
    assert ["tv", "tv", None, None] == [each and each.device for each in found]


@pytest.mark.parametrize(
    ("address", "urls"),
    [
        ("ha.fritz.box", ["http://ha.fritz.box:8123", "http://ha.fritz.box"]),
        (" HTTP://192.168.1.20:8123/lovelace/0 ", ["http://192.168.1.20:8123"]),
        ("https://ha.home.arpa/", ["https://ha.home.arpa"]),
    ],
)
def test_any_address_of_home_assistants_page_is_accepted(address: str, urls: list[str]) -> None:
    assert urls == [each.url for each in connections_to(address, f"{TOKEN}\n")]


@pytest.mark.parametrize(("address", "token"), [("http://me:pw@ha.local", TOKEN), ("ha.local", "")])
def test_a_bad_address_or_a_bad_token_is_refused(address: str, token: str) -> None:
    with pytest.raises(InvalidRequest):
        connections_to(address, token)


def test_a_host_is_judged_by_its_addresses() -> None:
    def inside(url: str, *addresses: str) -> list[str]:
        found = [(0, 0, 0, "", (each, 0)) for each in addresses]
        with patch.object(socket, "getaddrinfo", return_value=found):
            return asyncio.run(addresses_in_the_house(url))

    assert ["fd00::5", "10.0.0.5"] == inside(
        "https://ha.test", "2001:db8::5", "fd00::5", "10.0.0.5"
    )
    with pytest.raises(InvalidRequest, match="outside the house"):
        inside("http://ha.local", "203.0.113.5")
