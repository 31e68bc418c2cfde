"""The WebSocket `/ws/voice`: audio and RTVI messages in pipecat's protobuf frames.

docs/reference/agent-api.md describes the protocol.
"""

import asyncio
import importlib
from typing import Annotated, Literal

from fastapi import APIRouter, Query, WebSocket, status

from agent_app.errors import translated
from agent_app.records import room_conversation
from agent_app.voice.call_state import CallState
from agent_app.voice.connection import REPLACED, VoiceConnection
from agent_app.web.api.chat import MAIN
from agent_app.web.auth.access import key_of
from agent_app.web.auth.roles import may_reach, stored_name
from agent_app.web.context import CONVERSATION_PATTERN, UseWeb, Web
from fleet.base.messages import LANGUAGES, translate
from fleet.home.keys import outside_denied, room_of

MAX_CALLS = 8

router = APIRouter()


@router.websocket("/ws/voice")
async def voice(
    socket: WebSocket,
    web: UseWeb,
    conversation: Annotated[str, Query(pattern=CONVERSATION_PATTERN)] = MAIN,
    language: str = "en",
    mode: Literal["hands-free", "push-to-talk"] = "hands-free",
) -> None:
    """Handle a voice call. A new call replaces the conversation's previous call."""
    key = key_of(socket.scope)
    room = room_of(key)
    conversation = room_conversation(room) if room else stored_name(key, conversation)
    await socket.accept()
    connection = VoiceConnection(socket)
    sending = asyncio.create_task(connection.pump())
    language = language.lower().replace("_", "-").partition("-")[0]
    others = sum(not each.room for each in web.calls.values())  # rooms are connected all day
    if language not in LANGUAGES:
        reason = f"Unsupported language. Use one of {', '.join(LANGUAGES)}."
        connection.fail(reason, status.WS_1008_POLICY_VIOLATION)
    elif not may_reach(key, web.services.settings.stt_url, web.services.settings.tts_url):
        reason = str(translated(outside_denied(), language))
        connection.fail(reason, status.WS_1008_POLICY_VIOLATION)
    elif not room and others >= MAX_CALLS and conversation not in web.calls:
        reason = translate("call-too-many", language, count=MAX_CALLS)
        connection.fail(reason, status.WS_1013_TRY_AGAIN_LATER)
    else:
        state = CallState(
            connection, conversation, key.requester, language, role=key.role, outside=key.outside
        )
        await _serve(web, state, hands_free=mode == "hands-free")
    await sending


async def _serve(web: Web, state: CallState, *, hands_free: bool) -> None:
    if previous := web.calls.get(state.conversation):
        previous.connection.fail(translate("call-replaced", previous.language), REPLACED)
    web.calls[state.conversation] = state
    try:
        # The audio libraries are loaded by the first call, off the event loop.
        await asyncio.to_thread(importlib.import_module, "agent_app.voice.call")
        from agent_app.voice.call import run_call  # noqa: PLC0415

        await web.services.on_main(run_call(web.services, state, hands_free=hands_free))
    finally:
        await state.connection.close()
        if web.calls.get(state.conversation) is state:
            del web.calls[state.conversation]
