"""The whole agent against scripted servers with the published habits of providers."""

import asyncio
import json
from dataclasses import replace
from pathlib import Path
from typing import Any

import httpx
import pytest

from agent_app.llm.connected import Server
from agent_app.llm.fallback_requests import fallback_request
from agent_app.llm.json_requests import ask_json
from agent_app.routing.records import AllFailed, BrokenOff
from agent_app.routing.router import Router
from agent_app.web.api.model_servers import findings
from tests.support.agent import Stage, agent_settings, run_agent
from tests.support.agent_router import GOOD, HELLO, ask, heard, run, settings
from tests.support.scripted_expert import Script, ScriptedExpert

SIGNATURE = {"google": {"thought_signature": "c2ln"}}
CALL = Script(say=(), calls=[("withdraw_request", '{"number": 7}')])
SCHEMA = {"properties": {"pattern": {"anyOf": [{"type": "string", "pattern": "a(?!b)"}]}}}
TOOLS = [{"type": "function", "function": {"name": "find", "parameters": SCHEMA}}]
NO_EFFORT = Script(
    status=400,
    message="Function tools with reasoning_effort are not supported for x in /v1/chat/completions. "
    "To use function tools, use /v1/responses or set reasoning_effort to 'none'.",
)


def sign(chunk: dict[str, Any]) -> None:
    for choice in chunk["choices"]:
        for call in choice["delta"].get("tool_calls", ()):
            call.update({"extra_content": SIGNATURE} if "id" in call else {})


def demanding(body: dict[str, Any]) -> Script:
    calls = [call for each in body["messages"] for call in each.get("tool_calls", ())]
    if '"pattern": "' in json.dumps(body):
        return Script(status=400, message="regex lookaround is not supported")
    if "tools" in body and body.get("reasoning_effort") != "none":
        return NO_EFFORT
    if any(call.get("extra_content") != SIGNATURE for call in calls):
        return Script(status=400, message="Function call is missing a thought_signature")
    if body["max_tokens"] < 1_500:
        return Script(say=(), finish="length")
    return GOOD if calls or "tools" not in body else CALL


def findings_for(home: Path, server: ScriptedExpert) -> list[str]:
    async def scene(router: Router) -> list[str]:
        test = await router.try_server(Server(name="a", base_url=server.url), "Help.", TOOLS)
        await router.release()
        return [each.removeprefix("model-server-") for each in findings(test, has_key=False)]

    with server:
        return run(scene(Router(settings(home))))


def test_a_turn_with_a_call_meets_every_demand(tmp_path: Path) -> None:
    limits = [Script(status=429, retry_after="1")]

    def limited(body: dict[str, Any]) -> Script:
        return limits.pop() if limits and demanding(body) is GOOD else demanding(body)

    async def scene(stage: Stage) -> None:
        assert "I am well." == (await stage.says("@a have a look at things", "c"))[0]

    with ScriptedExpert(limited, dialect=sign) as server:
        run_agent(agent_settings(tmp_path, f"a={server.url}"), scene)
    assert ([], "tool") == (limits, server.requests[-1]["messages"][-1]["role"])


def test_the_test_has_a_second_round(tmp_path: Path) -> None:
    server = ScriptedExpert(demanding, dialect=sign)
    assert ["answers", "only-named", "plain"] == findings_for(tmp_path, server)
    assert "pattern" in server.requests[-1]["tools"][0]["function"]["parameters"]["properties"]
    assert ["failed"] == findings_for(tmp_path, ScriptedExpert(demanding))


def test_the_test_says_what_is_missing(tmp_path: Path) -> None:
    never = Script(status=400, message="'reasoning_effort' does not support 'none'")
    reasons = ScriptedExpert([GOOD, NO_EFFORT, never])
    assert ["responses-only"] == findings_for(tmp_path, reasons)
    unlisted = ScriptedExpert(Script(status=404), pages={"/v1/models": lambda _: {}})
    assert ["needs-model"] == findings_for(tmp_path, unlisted)


def test_a_slow_reader_passes_the_test(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("agent_app.routing.probe._ANSWER_SECONDS", 3)
    slow = ScriptedExpert([GOOD, Script(fault="hang")])
    assert ["answers", "only-named", "slow", "plain"] == findings_for(tmp_path, slow)


def test_a_long_rate_limit_is_not_waited_for(tmp_path: Path) -> None:
    with (
        ScriptedExpert(Script(status=429, retry_after="3600")) as server,
        pytest.raises(AllFailed, match="429"),
    ):
        ask(Router(settings(tmp_path, f"a={server.url}")))


def test_a_server_may_pause_for_a_call_while_it_is_healthy(tmp_path: Path) -> None:
    async def scene(server: ScriptedExpert) -> None:
        router = Router(settings(tmp_path, f"a={server.url}"))
        await router.start()
        request = HELLO | {"tools": TOOLS}
        assert "I am well." == await heard(await router.stream(request, conversation="c"))
        await anext(hung := await router.stream(request, conversation="c"))
        server.health = 500
        with pytest.raises(BrokenOff, match="said nothing"):
            await heard(hung)
        await router.stop()

    with ScriptedExpert([replace(GOOD, pause=1), Script(fault="hang", after=1)]) as server:
        run(scene(server))


def test_a_signature_is_removed_for_a_server_that_refuses_it() -> None:
    body = {"messages": [{"tool_calls": [{"id": "a", "extra_content": SIGNATURE}]}]}
    plain = fallback_request(body, "invalid: property 'extra_content' is unsupported")
    assert {"messages": [{"tool_calls": [{"id": "a"}]}]} == plain


def test_models_are_listed_with_anthropic_s_headers() -> None:
    def answer(request: httpx.Request) -> httpx.Response:
        is_own = request.headers.get("x-api-key") == "k" and "anthropic-version" in request.headers
        return httpx.Response(200 if is_own else 401, json={"data": []})

    http = httpx.AsyncClient(transport=httpx.MockTransport(answer))
    assert {"data": []} == asyncio.run(ask_json(http, "http://127.0.0.1/v1/models", "k"))
