"""`/api/chat`: accepts a message and returns the turn's signals."""

import json
from collections.abc import AsyncIterator
from datetime import datetime
from typing import Annotated

from fastapi import APIRouter, Header, Query, Request, Response
from fastapi.responses import JSONResponse
from pydantic import BaseModel, Field
from sse_starlette import EventSourceResponse, ServerSentEvent

from agent_app.records import Message, namespace, personal_prefix
from agent_app.web.auth.roles import may_read
from agent_app.web.bodies import StrictBody
from agent_app.web.context import (
    CONVERSATION_PATTERN,
    ConversationName,
    Requester,
    Services,
    Use,
    UseKey,
    UseWeb,
)
from agent_app.web.problems import NoAnswerInTime
from agent_app.web.turns import StartedTurn, TurnResult
from fleet.base.web.pages import link_next_page
from fleet.home.keys import Key

MAIN = "main"
_PING_SECONDS = 15
_SUMMARIES = """
    SELECT substr(span.conversation, length(:prefix) + 1) AS name,
        substr(oldest.text, 1, 100) AS title, newest.at
    FROM (
        SELECT conversation, min(id) AS low, max(id) AS high FROM messages
        WHERE conversation GLOB :prefix || '*'
        AND (:prefix != '' OR conversation NOT GLOB :personal)
        GROUP BY conversation ORDER BY high DESC LIMIT :limit OFFSET :offset
    ) AS span
    JOIN messages AS oldest ON oldest.id = low JOIN messages AS newest ON newest.id = high
    ORDER BY high DESC
"""

router = APIRouter(tags=["conversation"])


class Said(StrictBody):
    """A chat message to the agent."""

    text: str = Field(min_length=1)
    conversation: str = Field(default=MAIN, pattern=CONVERSATION_PATTERN)


class ConversationSummary(BaseModel):
    """`title` is the start of the first message, and `at` the time of the last."""

    name: str
    title: str
    at: datetime


@router.post(
    "/api/chat",
    response_model=TurnResult,
    responses={200: {"content": {"text/event-stream": {}}}},
)
async def chat(
    said: Said,
    web: UseWeb,
    key: UseKey,
    accept: Annotated[str, Header()] = "*/*",
) -> Response:
    """Send a message. Streams one server-sent event per signal until `turn-end`. With `Accept:
    application/json`, returns one JSON document when the turn ends.
    """
    turn = StartedTurn(web, said.conversation, key)
    await turn.say(said.text)
    if "application/json" in accept and "text/event-stream" not in accept:
        return JSONResponse((await turn.result()).model_dump(mode="json"))
    return EventSourceResponse(_events(turn), ping=_PING_SECONDS)


@router.get("/api/conversations")
async def conversations(
    request: Request,
    response: Response,
    services: Use,
    key: UseKey,
    limit: Annotated[int, Query(ge=1, le=500)] = 100,
    offset: Annotated[int, Query(ge=0, le=2**62)] = 0,
) -> list[str]:
    """List conversation names, newest first. The `Link` header points to the next page."""
    found = [each.name for each in await _summaries(services, key, limit, offset)]
    if len(found) == limit:
        link_next_page(request, response, offset=offset + limit)
    return found


@router.get("/api/conversation-summaries")
async def conversation_summaries(
    services: Use,
    key: UseKey,
    limit: Annotated[int, Query(ge=1, le=500)] = 100,
    offset: Annotated[int, Query(ge=0, le=2**62)] = 0,
) -> list[ConversationSummary]:
    """The conversations with their titles, the newest first."""
    return await _summaries(services, key, limit, offset)


@router.get("/api/conversations/{conversation}/messages")
async def messages(
    request: Request,
    response: Response,
    conversation: ConversationName,
    services: Use,
    key: UseKey,
    limit: Annotated[int, Query(ge=1, le=500)] = 100,
    before: Annotated[int | None, Query(ge=0, le=2**62)] = None,
) -> list[Message]:
    """List a conversation's latest messages, oldest first. Page back with `before` (an id) or the
    `Link` header.
    """
    looking = services.log.messages(conversation, limit=limit, before=before)
    found = await services.on_main(looking)
    if len(found) == limit:
        link_next_page(request, response, before=found[0].id)
    own_name = {"conversation": conversation.removeprefix(namespace(key))}
    shown = (message for message in found if may_read(key, message.meta, message.at))
    return [message.model_copy(update=own_name) for message in shown]


@router.post("/api/conversations/{conversation}/interrupt", status_code=204)
async def interrupt(conversation: ConversationName, services: Use, requester: Requester) -> None:
    """Stop the current answer and pending approval previews. Running tools continue."""
    await services.on_main(services.stop(conversation, by=requester))


async def _events(turn: StartedTurn) -> AsyncIterator[ServerSentEvent]:
    try:
        async for signal in turn.signals():
            yield ServerSentEvent(signal.model_dump_json(), event=signal.kind, id=str(signal.seq))
    except NoAnswerInTime as error:
        told = {"detail": error.detail, "remedy": error.remedy}
        yield ServerSentEvent(json.dumps(told), event="error")


async def _summaries(
    services: Services, key: Key, limit: int, offset: int
) -> list[ConversationSummary]:
    values = {"prefix": namespace(key), "limit": limit, "offset": offset}
    values["personal"] = f"{personal_prefix('[0-9a-f]' * 12)}*"
    rows = await services.store.execute(_SUMMARIES, values)
    return [ConversationSummary(**dict(row)) for row in rows]
