"""The camera of a room on this computer. fswebcam is a fake that prints a drawn picture."""

import asyncio
import os
from types import SimpleNamespace

import pytest

from agent_app.records import Caller
from agent_app.tools import vision
from agent_app.tools.rooms import RoomTools
from fleet.home.settings import Settings
from fleet.rooms import records as rooms
from standalone.base.errors import MusterError
from tests.integration.agent_app.tools.test_agent_vision import draw

KITCHEN = Caller(conversation="room-kitchen", turn="t", requester="viewer:kitchen@room")


@pytest.fixture
def house(tmp_path, monkeypatch):
    """`events` lists the sounds and the pictures in their order."""
    settings, events = Settings(home=tmp_path / "home"), tmp_path / "events"
    (tmp_path / "frame").write_bytes(draw("a cat", form="JPEG"))
    (fake := tmp_path / "fswebcam").write_text(
        f"#!/bin/sh\necho picture >> {events}; cat {tmp_path}/frame"
    )
    fake.chmod(0o755)
    monkeypatch.setenv("PATH", f"{tmp_path}:{os.environ['PATH']}")
    with rooms.editing(settings) as stored:
        stored["kitchen"] = rooms.Room(name="kitchen", camera=True)
        stored["hall"] = rooms.Room(name="hall")

    async def machines():
        return []

    async def ask(messages, _):
        return messages[1]["content"][0]["image_url"]["url"][:11]

    chimes = dict.fromkeys(stored, lambda: events.write_text("sound\n"))
    tools = RoomTools(SimpleNamespace(machines=machines), settings, chimes)
    [tool] = vision.make_tools(settings, ask, camera=tools.take_picture)
    return SimpleNamespace(look=tool.run, events=events, home=settings.home, tools=tools)


def test_one_picture_follows_a_sound_and_is_not_stored(house):
    before = set(house.home.rglob("*"))
    assert "data:image/" == asyncio.run(house.look({}, KITCHEN)).text
    assert ["sound", "picture"] == house.events.read_text().split()
    assert before == set(house.home.rglob("*"))


@pytest.mark.parametrize(
    ("given", "caller", "said"),
    [
        ({}, {"requester": "viewer:hall@room"}, "may not use the camera"),
        ({}, {"tainted": True, "by_model": True}, "only when somebody in the room asks"),
        ({}, {"requester": "owner"}, "picture"),
        ({"machine": "pc-2"}, {}, "room"),
    ],
)
def test_no_picture_otherwise(house, given, caller, said):
    with pytest.raises(MusterError, match=said):
        asyncio.run(house.look(given, KITCHEN.model_copy(update=caller)))
    assert not house.events.exists()


def test_the_chat_lists_the_rooms(house):
    [tool] = house.tools.tools()
    assert asyncio.run(tool.run({}, KITCHEN)).text.startswith("- hall: Cannot hear")
