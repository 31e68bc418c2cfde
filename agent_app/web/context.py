"""Dependencies of the routes: services, requester and validated names."""

import asyncio
import uuid
from collections import deque
from dataclasses import dataclass, field
from typing import TYPE_CHECKING, Annotated, Any

from fastapi import Depends, Path, Request
from fastapi.requests import HTTPConnection

from agent_app.records import Origin
from agent_app.voice.call_state import CallState
from agent_app.web.auth.access import key_of
from agent_app.web.auth.roles import stored_name
from agent_app.web.auth.sign_ins import SignIns
from agent_app.web.auth.tickets import Tickets
from agent_app.web.live import Feeds
from agent_app.web.live_facts import LiveFacts
from clients.cluster.shared_connection import SharedConnection
from fleet.home.keys import Key, Keyring

if TYPE_CHECKING:
    from agent_app.services import Services
else:
    # FastAPI reads annotations; the web server itself needs none of what the services import.
    Services = Any

# Operators address a viewer's conversation with its prefix.
_NAME = r"^(key-[0-9a-f]{12}\.)?[A-Za-z0-9][A-Za-z0-9._-]{0,63}$"


@dataclass(frozen=True)
class Web:
    """The web server's own state. `closing` is set when it stops.

    `sockets` are the open WebSocket connections. `epoch` identifies this process, because signals
    are numbered from the start again after a restart.
    """

    services: Services
    sign_ins: SignIns
    keys: Keyring
    feeds: Feeds
    cluster: SharedConnection
    facts: LiveFacts
    tickets: Tickets = field(default_factory=Tickets)
    closing: asyncio.Event = field(default_factory=asyncio.Event)
    sockets: set[Any] = field(default_factory=set)
    calls: dict[str, CallState] = field(default_factory=dict)
    """The voice calls, by conversation."""
    transcripts: deque[tuple[str, str]] = field(default_factory=lambda: deque(maxlen=32))
    """The latest results of /v1/audio/transcriptions, each after its key's id."""
    epoch: str = field(default_factory=lambda: uuid.uuid4().hex[:12])

    async def say(
        self, key: Key, conversation: str, text: str, origin: Origin = Origin.CHAT
    ) -> str:
        """Begin a turn in one of the key's conversations, and return its id."""
        turn = self.services.conversations.say(
            stored_name(key, conversation),
            text,
            requester=key.requester,
            role=key.role,
            outside=key.outside,
            origin=origin,
        )
        return await self.services.on_main(turn)


async def _web(connection: HTTPConnection) -> Web:
    return connection.app.state.web


async def _services(request: Request) -> Services:
    return request.app.state.web.services


async def _requester(request: Request) -> str:
    return key_of(request.scope).requester


async def _key(request: Request) -> Key:
    return key_of(request.scope)


async def _conversation(request: Request, conversation: Annotated[str, Path(pattern=_NAME)]) -> str:
    return stored_name(key_of(request.scope), conversation)


UseWeb = Annotated[Web, Depends(_web)]
Use = Annotated[Services, Depends(_services)]
Requester = Annotated[str, Depends(_requester)]
UseKey = Annotated[Key, Depends(_key)]
ConversationName = Annotated[str, Depends(_conversation)]
"""The stored name of the conversation in the path."""
CONVERSATION_PATTERN = _NAME
