"""Says sentences to an agent as different people, while a Home Assistant is connected."""

import asyncio
import uuid
from typing import Any

from agent_app.conversation.house import link
from agent_app.records import Origin
from agent_app.services import Services
from fleet.home.keys import ROOM_TOKEN, Keyring, KeyRole, room_secret
from fleet.rooms import records as rooms
from tests.support.agent import TURN_SECONDS, answer_of

OWNER: dict[str, Any] = {"requester": "test", "role": KeyRole.OPERATOR}
PARTNER: dict[str, Any] = {"requester": "key:partner", "role": KeyRole.HOUSEHOLD}


def in_room(services: Services, name: str, *, may_approve: bool = False) -> dict[str, Any]:
    with rooms.editing(services.settings) as stored:
        stored[name] = rooms.Room(name=name, may_approve=may_approve)
    key = Keyring(services.settings).authenticate(room_secret(ROOM_TOKEN, name))
    return {"requester": key.requester, "role": key.role, "origin": Origin.VOICE}


async def connect(services: Services, url: str, token: str) -> None:
    await link.connect(services.settings, link.connections_to(url, token))
    await services.pipelines.understanding.house.refresh()


async def says(services: Services, script: str, who: dict[str, Any] = OWNER) -> str:
    """The answer to the last of these turns, which " // " parts, in a new conversation."""
    conversation, signals = uuid.uuid4().hex, []
    for text in script.split(" // "):
        with services.hub.watching() as watcher:
            turn, signals = await services.conversations.say(conversation, text, **who), []
            async with asyncio.timeout(TURN_SECONDS):
                while not signals or signals[-1].kind != "turn-end":
                    if (signal := await watcher.next()).data.get("turn") == turn:
                        signals.append(signal)
    return answer_of(signals)
