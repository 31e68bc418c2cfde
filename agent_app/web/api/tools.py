"""Tool calls from the web UI and scripts, with the same policy and approvals as chat."""

import uuid
from typing import Any, Literal

from fastapi import APIRouter
from pydantic import Field

from agent_app.records import Caller, Origin, Reach, ToolResult
from agent_app.web.api.chat import MAIN
from agent_app.web.auth.roles import stored_name
from agent_app.web.bodies import StrictBody
from agent_app.web.context import CONVERSATION_PATTERN, Use, UseKey, UseWeb
from fleet.base.frozen import Frozen
from fleet.base.messages import LANGUAGES

router = APIRouter(tags=["tools"])


class ToolDescription(Frozen):
    """A tool; `parameters` is the JSON schema of its arguments."""

    name: str
    description: str
    parameters: dict[str, Any]


class ToolCall(StrictBody):
    """The outcome of an approved call is posted to `conversation`, in `language` or English."""

    arguments: dict[str, Any] = Field(default_factory=dict)
    conversation: str = Field(default=MAIN, pattern=CONVERSATION_PATTERN)
    language: str = "en"
    origin: Literal["chat", "page"] = "chat"


@router.get("/api/tools")
async def tools(services: Use, key: UseKey) -> list[ToolDescription]:
    """List the tools that this API key may call."""
    return [ToolDescription.model_validate(tool) for tool in services.gate.tools_for(key.role)]


@router.post("/api/tools/{name}")
async def call_tool(
    name: str, web: UseWeb, key: UseKey, call: ToolCall | None = None
) -> ToolResult:
    """Call a tool. If it needs an approval, nothing runs yet and `data.approval` is its id."""
    call = call or ToolCall()
    language = call.language.lower().partition("-")[0]
    caller = Caller(
        conversation=stored_name(key, call.conversation),
        turn=uuid.uuid4().hex[:16],
        requester=key.requester,
        role=key.role,
        reach=Reach(outside=key.outside),
        origin=Origin(call.origin),
        language=language if language in LANGUAGES else "en",
    )
    result = await web.services.on_main(web.services.gate.call(name, call.arguments, caller))
    if caller.origin is Origin.PAGE:  # a harmless change has no approval or run to signal it
        web.feeds.refresh()
    return result
