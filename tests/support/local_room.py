"""A room on this computer, for an agent that runs in the test's process. Its card is a fake."""

import os
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager
from pathlib import Path
from unittest.mock import Mock, patch

from anyio.from_thread import start_blocking_portal

from agent_app.rooms.service import RoomService
from agent_app.services import Services
from agent_app.web_server import WebServer
from fleet.home.keys import ROOM_TOKEN, Keyring, KeyRole
from fleet.rooms import records as rooms
from standalone.base.locks import exclusively
from tests.support.fake_house import fake_house, local_fake_card
from tests.support.room_talk import Person, wait_for_state


@contextmanager
def local_room(services: Services, folder: Path, name: str = "kitchen") -> Iterator[Person]:
    """Somebody who stands in the room, which is listening."""
    settings, server = services.settings, WebServer(services)
    # An agent without any key refuses rooms too.
    Keyring(settings).create("somebody", KeyRole.OPERATOR, by="test")
    with ExitStack() as stack:
        air = stack.enter_context(fake_house(None, {name: [name]}))
        (alsa := folder / "alsa.conf").write_text(local_fake_card(air, name))
        stack.enter_context(patch.dict(os.environ, ALSA_CONFIG_PATH=str(alsa)))
        server.start()
        stack.callback(server.stop)
        with rooms.editing(settings) as stored:
            stored[name] = rooms.Room(name=name)
        stack.enter_context(exclusively(rooms.service_lock(settings), what="", timeout=0))
        beside = stack.enter_context(start_blocking_portal())
        service = beside.start_task_soon(RoomService(settings, Mock(), ROOM_TOKEN).run)
        stack.callback(service.cancel)
        wait_for_state(settings, "listening", name)
        yield Person(air, name, {name: 1.0})
