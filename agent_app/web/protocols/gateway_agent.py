"""The gateway's model `muster`, which lets OpenAI clients chat with the agent.

The last user message becomes a normal turn; the agent stores the history itself.
"""

import json
import time
from collections.abc import AsyncIterator, Mapping, Sequence
from typing import Any

from fastapi import Request, Response
from fastapi.responses import JSONResponse, StreamingResponse

from agent_app.web.auth.access import key_of
from agent_app.web.context import Web
from agent_app.web.protocols.background_requests import text_of
from agent_app.web.protocols.gateway import AGENT, Problem, problem_of
from agent_app.web.protocols.openai_chats import conversation_for
from agent_app.web.turns import StartedTurn
from fleet.errors import MusterError
from fleet.messages import translate

_PREVIEW_SECONDS = 30.0
_SHOWN_LINES = 60


async def answer(web: Web, request: Request, body: Mapping[str, Any]) -> Response:
    """Answer the last user message, as a stream or a single response."""
    last = body["messages"][-1]
    text = text_of(last) if last.get("role") == "user" else ""
    if not text:
        message = f"The model `{AGENT}` answers a user's text; pictures go to an expert."
        return Problem(status=400, message=message, param="messages").response()
    key = key_of(request.scope)
    turn = StartedTurn(web, await conversation_for(web.services, key, body), key)
    try:
        await turn.say(text)
        if body.get("stream"):
            return StreamingResponse(_events(turn), media_type="text/event-stream")
        result = await turn.result()
        shown = previews(await turn.asked(_PREVIEW_SECONDS), result.text)
    except MusterError as error:
        return problem_of(error).response()
    message = {"role": "assistant", "content": f"{result.text}{shown}"}
    return JSONResponse(_document(turn.id, "chat.completion", {"message": message}, "stop"))


def previews(approvals: Sequence[Mapping[str, Any]], said: str) -> str:
    """The previews of pending approvals that the answer does not include. Pure.

    The web UI shows previews on approval cards; OpenAI clients need them as text.
    """
    texts: list[str] = []
    for approval in approvals:
        language = approval["language"]
        text = approval["previews"].get(language) or approval["preview"]
        if not approval["prepared"]:
            texts.append(translate("gateway-preview-pending", language))
        elif text.strip() and text.strip() not in said:
            lines = text.strip().splitlines()
            text = "\n".join([*lines[:_SHOWN_LINES], *(["…"] if len(lines) > _SHOWN_LINES else [])])
            is_markdown = approval["preview_format"] == "markdown"
            texts.append(text if is_markdown else f"```\n{text.replace('```', '´´´')}\n```")
    return "".join(f"\n\n{text}" for text in texts)


async def _events(turn: StartedTurn) -> AsyncIterator[str]:
    """Stream the answer's chunks as events, recovering dropped text from the final message."""
    sent = ""
    try:
        async for signal in turn.signals():
            piece = ""
            if signal.kind == "delta":
                piece = signal.data["text"]
            elif signal.kind == "message" and signal.data["role"] == "assistant":
                whole = signal.data["text"]
                piece = whole.removeprefix(sent.strip()) if whole.startswith(sent.strip()) else ""
            if piece:
                sent += piece
                yield _event(_document(turn.id, "chat.completion.chunk", _delta(piece), None))
        if shown := previews(await turn.asked(_PREVIEW_SECONDS), sent):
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
