"""Tests a model server before it is connected. Sends nothing about the fleet."""

import asyncio
import time
from collections.abc import Sequence
from typing import Any

import httpx

from agent_app.llm.chunks import Answerer, new_id
from agent_app.llm.errors import ExpertFailed, Fault
from agent_app.llm.experts import Expert
from agent_app.llm.json_requests import ask_json
from agent_app.llm.messages import Request, body_for
from agent_app.llm.portable import portable
from agent_app.llm.relay import Upstream
from agent_app.llm.text_tool_calls import calls_in
from agent_app.routing.capabilities import Learned
from agent_app.routing.completion import CompletionBuilder
from agent_app.routing.health_check import chat_models, read_capabilities
from fleet.base.frozen import Frozen

# Together below the 60 s after which a proxy usually ends the page's request.
_LIST_SECONDS, _ANSWER_SECONDS = 8.0, 45.0
_GREETING = {"role": "user", "content": "Say hello."}
_QUESTION = {"role": "user", "content": "How full is the disk of the machine alpha? Look it up."}
_RESULT = '{"ok": true, "text": "The disk of alpha is 40 % full."}'


class ServerTest(Frozen):
    """The server as it describes itself, and its models. A failed test has a `fault`, the
    server's `words` and perhaps an HTTP `status`. `is_slow` means that it answered, but did not
    finish the rounds with tools in time. With `runs_elsewhere`, all its models run on other hosts.
    """

    expert: Expert
    models: list[str]
    called_tool: bool = False
    is_slow: bool = False
    runs_elsewhere: bool = False
    seconds: float = 0
    fault: Fault | None = None
    status: int | None = None
    words: str = ""


async def try_server(
    http: httpx.AsyncClient,
    expert: Expert,
    key: str,
    prompt: str = "",
    tools: Sequence[Request] = (),
    *,
    answer_tokens: int = 1_024,
) -> ServerTest:
    """Ask the server for its models, and one of them for a tool call and an answer to its result.

    No tool runs. A greeting comes first, because an old PC reads the tools for minutes.
    """
    listed = await ask_json(http, f"{expert.base_url}/models", key, seconds=_LIST_SECONDS)
    models, learned = chat_models(listed), await read_capabilities(http, expert, Learned(), key)
    if learned.is_remote and not expert.model:
        return ServerTest(expert=expert, models=models, runs_elsewhere=True, fault=Fault.REFUSED)
    expert = learned.completed_by(Learned(model=next(iter(models), None))).applied_to(expert)

    async def ask(*, whole: bool = False, **request: Any) -> dict[str, Any]:
        """The answer's message; empty unless `whole`."""
        body = portable(body_for(expert, request, guarded=True), expert, answer_tokens)
        upstream, made = Upstream(http, expert, body, Answerer(), key=key), CompletionBuilder()
        try:
            await upstream.begin(last=True)
            while whole and (chunk := await upstream.next(_ANSWER_SECONDS)):
                made.take(chunk)
        finally:
            await upstream.close()
        return made.completion().choices[0].message.to_dict() if whole else {}

    began, result = time.monotonic(), dict[str, Any]()
    try:
        async with asyncio.timeout(_ANSWER_SECONDS):
            await ask(messages=[_GREETING])
            result["seconds"] = round(time.monotonic() - began, 1)
            asked = [{"role": "system", "content": prompt}, _QUESTION]
            reply = await ask(messages=asked, tools=[*tools], whole=True)
            if answered := _with_results(reply, [each["function"]["name"] for each in tools]):
                result["called_tool"] = True
                await ask(messages=[*asked, *answered], tools=[*tools])
    except TimeoutError:
        result |= {"is_slow": True} if result else {"fault": Fault.SILENT}
    except ExpertFailed as failure:
        result |= {"fault": failure.fault, "status": failure.status, "words": failure.words}
    return ServerTest(expert=expert, models=models, **result)


def _with_results(reply: dict[str, Any], names: Sequence[str]) -> list[dict[str, Any]]:
    """The reply and an invented result for each of its calls; nothing if it has none. Pure."""
    written = [
        {"type": "function", "function": {"name": call["name"], "arguments": call["arguments"]}}
        for call in calls_in(reply["content"] or "", names)
    ]
    made = reply.get("tool_calls") or written
    calls = [{**call, "id": call.get("id") or new_id()} for call in made]
    results = [{"role": "tool", "tool_call_id": call["id"], "content": _RESULT} for call in calls]
    return [{**reply, "content": None, "tool_calls": calls}, *results] if calls else []
