"""The gateway's model `muster`, which lets OpenAI clients chat with the agent.

The last user message becomes a normal turn; the agent stores the history itself.
"""

import json
import time
from collections.abc import AsyncIterator, Awaitable, Callable, Mapping
from typing import Any

from fastapi import Request, Response
from fastapi.responses import JSONResponse, StreamingResponse

from agent_app.records import Origin, Signal
from agent_app.web.auth.access import key_of
from agent_app.web.context import Web
from agent_app.web.protocols.background_requests import own_words
from agent_app.web.protocols.closing import closing
from agent_app.web.protocols.gateway import AGENT, Problem, problem_of
from agent_app.web.protocols.openai_chats import conversation_for
from agent_app.web.turns import StartedTurn, TurnResult, result_of
from standalone.base.errors import MusterError

_PREVIEW_SECONDS = 30.0


async def answer(web: Web, request: Request, body: Mapping[str, Any]) -> Response:
    """Answer the last user message, as a stream or a single response."""
    last = body["messages"][-1]
    text = own_words(last) if last.get("role") == "user" else ""
    if not text:
        message = f"The model `{AGENT}` answers a user's text; pictures go to an expert."
        return Problem(status=400, message=message, param="messages").response()
    key = key_of(request.scope)
    # A voice satellite sends its transcript as a chat message. Voice may not approve everything.
    is_spoken = (key.id, text) in web.transcripts
    conversation = await conversation_for(web.services, key, body)
    turn = StartedTurn(web, conversation, key, Origin.VOICE if is_spoken else Origin.CHAT)

    async def close(result: TurnResult) -> str:
        language = web.services.matcher.language_of(result.text)
        return closing(result, await turn.asked(_PREVIEW_SECONDS), language, is_spoken=is_spoken)

    try:
        await turn.say(text)
        if body.get("stream"):
            return StreamingResponse(_events(turn, close), media_type="text/event-stream")
        result = await turn.result()
        shown = await close(result)
    except MusterError as error:
        return problem_of(error).response()
    message = {"role": "assistant", "content": f"{result.text}{shown}"}
    return JSONResponse(_document(turn.id, "chat.completion", {"message": message}, "stop"))


async def _events(
    turn: StartedTurn, close: Callable[[TurnResult], Awaitable[str]]
) -> AsyncIterator[str]:
    """Stream the answer's chunks as events, recovering dropped text from the final message."""
    sent, answers = "", list[Signal]()
    try:
        async for signal in turn.signals():
            piece = ""
            if signal.kind == "delta":
                piece = signal.data["text"]
            elif signal.kind == "message" and signal.data["role"] == "assistant":
                answers.append(signal)
                whole = signal.data["text"]
                piece = whole.removeprefix(sent.strip()) if whole.startswith(sent.strip()) else ""
            if piece:
                sent += piece
                yield _event(_document(turn.id, "chat.completion.chunk", _delta(piece), None))
        if shown := await close(result_of(turn.id, "", answers)):
            yield _event(_document(turn.id, "chat.completion.chunk", _delta(shown), None))
    except MusterError as error:
        yield _event(problem_of(error).body())
        return
    yield _event(_document(turn.id, "chat.completion.chunk", {"delta": {}}, "stop"))
    yield "data: [DONE]\n\n"


def _delta(text: str) -> dict[str, Any]:
    return {"delta": {"role": "assistant", "content": text}}


def _document(turn: str, kind: str, said: Mapping[str, Any], finish: str | None) -> dict[str, Any]:
    choice = {"index": 0, "finish_reason": finish, **said}
    return {
        "id": f"chatcmpl-{turn}",
        "object": kind,
        "created": int(time.time()),
        "model": AGENT,
        "choices": [choice],
    }


def _event(document: Mapping[str, Any]) -> str:
    return f"data: {json.dumps(document, ensure_ascii=False)}\n\n"
