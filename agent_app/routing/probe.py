"""Tests a model server before it is connected. Sends nothing about the fleet."""

import asyncio
import time

import httpx

from agent_app.llm.chunks import Answerer, calls_tools, content_of
from agent_app.llm.errors import ExpertFailed, Fault
from agent_app.llm.experts import Expert
from agent_app.llm.json_requests import ask_json
from agent_app.llm.messages import body_for
from agent_app.llm.relay import Upstream
from agent_app.llm.text_tool_calls import calls_in
from agent_app.routing.capabilities import Learned
from agent_app.routing.health_check import chat_models, read_capabilities
from fleet.models import Frozen

# Together below the 60 s after which a proxy usually ends the page's request.
_LIST_SECONDS, _ANSWER_SECONDS = 8.0, 45.0
_PING = {
    "name": "ping",
    "description": "Ping a host.",
    "parameters": {"type": "object", "properties": {"host": {"type": "string"}}},
}
_REQUEST = {
    "messages": [{"role": "user", "content": "Ping the host alpha with your tool."}],
    "tools": [{"type": "function", "function": _PING}],
    "max_tokens": 1_000,
}


class ServerTest(Frozen):
    """The server as it describes itself, and its models. A failed test has a `fault`, the
    server's `words` and perhaps an HTTP `status`.
    """

    expert: Expert
    models: list[str]
    called_tool: bool = False
    seconds: float = 0
    fault: Fault | None = None
    status: int | None = None
    words: str = ""


async def try_server(http: httpx.AsyncClient, expert: Expert, key: str) -> ServerTest:
    """Ask the server for its models, and one of them for a tool call."""
    listed = await ask_json(http, f"{expert.base_url}/models", key, seconds=_LIST_SECONDS)
    models, learned = chat_models(listed), await read_capabilities(http, expert, Learned(), key)
    expert = learned.completed_by(Learned(model=next(iter(models), None))).applied_to(expert)
    upstream = Upstream(http, expert, body_for(expert, _REQUEST), Answerer(), key=key)
    began = time.monotonic()
    try:
        async with asyncio.timeout(_ANSWER_SECONDS):
            result = {"called_tool": await _calls_tool(upstream)}
    except TimeoutError:
        result = {"fault": Fault.SILENT}
    except ExpertFailed as failure:
        result = {"fault": failure.fault, "status": failure.status, "words": failure.words}
    finally:
        await upstream.close()
    seconds = round(time.monotonic() - began, 1)
    return ServerTest(expert=expert, models=models, seconds=seconds).model_copy(update=result)


async def _calls_tool(upstream: Upstream) -> bool:
    await upstream.begin(last=True)
    text = ""
    while chunk := await upstream.next(_ANSWER_SECONDS):
        if calls_tools(chunk):
            return True
        text += content_of(chunk)
    return bool(calls_in(text, ["ping"]))
