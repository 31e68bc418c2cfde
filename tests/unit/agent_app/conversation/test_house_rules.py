"""What could open the house, which names a sentence has, and which addresses are accepted."""

import pytest

from agent_app.conversation.house.doors import is_harmless
from agent_app.conversation.house.link import connection_to
from agent_app.conversation.house.names import area_of, is_order, is_trigger, mention_in
from clients.home_assistant import Area, Device, Inventory, Recognition
from standalone.base.errors import InvalidRequest

TOKEN = "t" * 40
HARMLESS = (
    Device(id="light.porch", names=("Front door light",)),
    Device(id="cover.study", kind="shutter"),
    Device(id="switch.a", names=("Outdoor plug",)),
    Device(id="switch.b", names=("Garage light",)),
    Device(id="switch.c", names=("NAS",), kind="outlet"),
    Device(id="scene.evening", members=("light.porch", "cover.study")),
)
OPENING = (
    Device(id="cover.garage", kind="garage"),
    Device(id="cover.skylight", kind="window"),
    Device(id="cover.of_no_class"),
    Device(id="cover.all", kind="shutter", members=("cover.study", "cover.garage")),
    Device(id="lock.front"),
    Device(id="switch.d", names=("Garagentor",)),
    Device(id="switch.e", names=("Türöffner",)),
    Device(id="switch.gate_relay"),
    Device(id="switch.relay_2", names=("Switch 2",)),
    Device(id="switch.g", names=("Gate",), kind="outlet"),
    Device(id="button.f"),
    Device(id="script.coming_home"),
    Device(id="scene.of_another_hub"),
    Device(id="scene.leaving", members=("light.porch", "lock.front")),
    Device(id="group.circle", members=("group.circle",)),
)
HOUSE = Inventory(
    devices={each.id: each for each in (*HARMLESS, *OPENING)},
    areas=(Area(names=("Office",)), Area(names=("Living Room", "Gute Stube"), device="tv")),
)


def test_only_devices_known_to_be_harmless_count_as_harmless() -> None:
    def turns_on(*targets: str, intent: str = "HassTurnOn") -> bool:
        return is_harmless(Recognition(is_match=True, intent=intent, targets=targets), HOUSE)

    assert [each.id for each in HARMLESS] == [*filter(turns_on, [*HOUSE.devices, "cover.new"])]
    assert not any([turns_on(), turns_on("light.porch", "lock.front")])
    assert not turns_on("light.porch", intent="")
    assert turns_on("lock.front", intent="HassGetState")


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


def test_an_automation_is_known_by_its_words() -> None:
    house = Inventory(devices={}, triggers=("[it's] (party|dance) time", "play {album} loudly"))
    assert all(is_trigger(each, house) for each in ("Party time!", "play Abbey Road loudly"))
    assert not any(is_trigger(each, house) for each in ("what time is it", "?"))


def test_a_room_finds_its_area_by_name_or_alias() -> None:
    found = [area_of(room, HOUSE) for room in ("living-room", "gutestube", "hall", None)]
    assert ["tv", "tv", None, None] == [each and each.device for each in found]


@pytest.mark.parametrize(
    ("address", "url"),
    [
        ("homeassistant.local", "http://homeassistant.local:8123"),
        (" HTTP://192.168.1.20:8123/lovelace/0 ", "http://192.168.1.20:8123"),
        ("https://ha.home.arpa/", "https://ha.home.arpa"),
    ],
)
def test_any_address_of_home_assistants_page_is_accepted(address: str, url: str) -> None:
    assert url == connection_to(address, f"{TOKEN}\n").url


@pytest.mark.parametrize(
    ("address", "token"),
    [("https://ha.example.org", TOKEN), ("http://me:pw@ha.local", TOKEN), ("ha.local", "")],
)
def test_an_outside_address_or_a_bad_token_is_refused(address: str, token: str) -> None:
    with pytest.raises(InvalidRequest):
        connection_to(address, token)
