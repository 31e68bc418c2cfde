"""What the owner does to rooms, and what Muster says about them. Sound is tested on a machine."""

from datetime import time
from types import SimpleNamespace

import pytest

from agent_app.approvals.validation import validate_arguments
from catalogue.disturbance import Disturbance
from catalogue.operation import Cluster, finish
from catalogue.parameters import values_in
from catalogue.requests import examine
from catalogue.rooms import setup as entries
from catalogue.situation import room_notes
from catalogue.state import HostActor
from fleet.base.finding import Finding
from fleet.home import control_node
from fleet.home.settings import Settings
from fleet.rooms import records as rooms
from fleet.rooms.overview import ShownRoom, overview
from flows.steps.operations import power_off
from flows.steps.target import Target
from standalone.base.errors import InvalidRequest
from tests.support.agent_matcher import MATCHER
from tests.support.interfaces import unconnected_tools
from tests.unit.cluster.test_cluster import pc
from tests.unit.health.test_muster_rules import items

PC = pc("pc-2")


@pytest.fixture
def house(tmp_path):
    settings = Settings(home=tmp_path)
    with rooms.editing(settings) as stored:
        stored["kueche"] = rooms.Room(name="kueche", machine=PC.id)
    return Cluster(settings, [PC])


def perform(entry, house, **given):
    """Return the room afterwards, and the packages that were asked for."""
    steps, installed = entry.steps(house, **values_in(entry.parameters, given)), []
    next(steps)
    actor = SimpleNamespace(result=HostActor().result, install=lambda _, x: installed.extend(x))
    assert "kueche" in finish(steps, actor).sentence("de")
    return rooms.read(house.settings).get("kueche"), installed


def test_only_the_given_switches_change(house):
    room, installed = perform(
        entries.set_room, house, room="Küche", camera="on", quiet_hours="21:30-7"
    )
    assert (["fswebcam"], True, False) == (installed, room.camera, room.may_approve)
    assert (time(21, 30), time(7)) == room.quiet_hours
    room, installed = perform(entries.set_room, house, room="kueche", quiet_hours="off")
    assert ([], True, None) == (installed, room.camera, room.quiet_hours)
    assert perform(entries.mute_room, house, room="kueche")[0].muted
    assert room == perform(entries.unmute_room, house, room="kueche")[0]
    assert perform(entries.remove_room, house, room="kueche")[0] is None


@pytest.mark.parametrize(
    ("entry", "given", "said"),
    [
        (entries.mute_room, {"room": "attic"}, "no room attic. Rooms: kueche"),
        (entries.set_room, {"room": "kueche"}, "No change"),
        (entries.set_room, {"room": "kueche", "quiet_hours": "22-25"}, "quiet_hours"),
        (entries.add_room, {"room": "attic", "machine": "pc-2"}, "already serves the room kueche"),
        (entries.add_room, {"room": "attic", "speaker": "file:|reboot"}, "speaker"),
    ],
)
def test_refusals(house, entry, given, said):
    with pytest.raises(InvalidRequest, match=said):
        examine(house.settings, house.fleet, entry, given)


def test_a_control_node_outside_its_fleet_is_told_to_enrol_itself(house, monkeypatch):
    monkeypatch.setattr(control_node, "addresses", lambda: frozenset({"192.0.2.1"}))
    with pytest.raises(InvalidRequest, match="its own sound cards") as refused:
        examine(house.settings, house.fleet, entries.add_room, {"room": "attic"})
    assert "muster machine add" in refused.value.remedy


@pytest.mark.parametrize(
    ("text", "entry", "room"),
    [
        ("Mute the kitchen.", entries.mute_room, "kitchen"),
        ("unmute the living room", entries.unmute_room, "living-room"),
        ("Schalte die Küche stumm", entries.mute_room, "kueche"),
        ("mute the room attic", entries.mute_room, "attic"),
    ],
)
def test_a_usual_name_is_enough_to_mute_a_room(house, text, entry, room):
    found = MATCHER.match(text, machines=["pc-2"])
    [tool] = [each for each in unconnected_tools(house.settings) if each.name == found.tool]
    given = values_in(entry.parameters, validate_arguments(tool, found.arguments))
    assert (entry.tool, room) == (found.tool, given["room"])


def test_a_machine_with_a_rooms_name_keeps_its_sentence():
    assert "mute" == MATCHER.match("mute the kitchen", machines=["kitchen"]).tool


def test_a_room_follows_its_renamed_machine_and_outlives_a_retired_one(house):
    [room] = overview(house.settings, [PC.model_copy(update={"name": "fridge"})])
    assert ("fridge", False) == (room.on, room.is_retired)
    [[found]] = items({"rooms": overview(house.settings, [])})
    assert "The PC of the room kueche is retired" == found.text
    with pytest.raises(InvalidRequest, match="is retired"):
        examine(house.settings, [], entries.test_room, {"room": "kueche"})


@pytest.mark.parametrize(
    ("change", "said"),
    [
        (Disturbance("reboot"), ["The room kueche cannot hear or ring while pc-2 is down."]),
        (Disturbance(retires=True), ["The room kueche needs another PC in place of pc-2."]),
        (Disturbance(removes=("htop",)), []),
    ],
)
def test_previews_name_the_room(house, change, said):
    notes = room_notes(house.settings, [PC, pc("pc-3")], {"pc-2": change, "pc-3": change})
    assert said == [each.to("en") for each in notes]


def test_the_machine_of_a_room_is_never_idle(house, monkeypatch):
    monkeypatch.setattr(power_off, "may_sleep", lambda _: True)
    monkeypatch.setattr(power_off, "ask_nomad", lambda *_: [])
    monkeypatch.setattr(power_off.systemd, "has_logins", lambda _: False)
    targets = [Target(house, each, "", is_control_node=False) for each in (PC, pc("pc-3"))]
    assert [False, True] == [*map(power_off._is_idle, targets)]


def seen(*states, **more):
    return ({"rooms": [ShownRoom(name="hall", on="pc-2", state=x, **more)]} for x in states)


def test_a_deaf_room_is_a_condition_until_it_listens():
    shown = items(*seen(*["deaf"] * 5, "starting", "listening"))
    assert [0, 0, 0, 0, 1, 1, 0] == [*map(len, shown)]
    assert "muster room test hall" in shown[4][0].remedy
    assert ["room_silent"] == [each.kind for each in items(*seen("silent", "silent"))[1]]
    assert [] == items(*seen(*["stopped"] * 5, muted=True))[4]


def test_an_offline_machine_explains_its_room():
    offline = Finding(kind="offline", machine="pc-2", text="Offline")
    [found] = items(*seen(*["off"] * 5), others=[offline])[4]
    assert "Offline, so the room hall cannot hear" == found.text.rstrip(".")
