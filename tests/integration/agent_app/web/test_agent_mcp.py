"""`/mcp` with the official client over real HTTP."""

import asyncio
from collections.abc import Awaitable, Callable, Iterator
from typing import Any

import httpx2
import pytest
from mcp.client.client import Client
from mcp.client.streamable_http import streamable_http_client
from mcp_types import CallToolResult

from agent_app.records import Approval, ApprovalState, Origin
from tests.support.agent_web import WebStage, web_stage


@pytest.fixture(scope="module")
def stage(tmp_path_factory: pytest.TempPathFactory) -> Iterator[WebStage]:
    with web_stage(tmp_path_factory.mktemp("agent")) as running:
        yield running


def with_client(
    stage: WebStage,
    work: Callable[[Client], Awaitable[Any]],
    *,
    mode: str = "auto",
    key: str = "",
    url: str = "",
) -> Any:
    """What `work` gives, done with a client of the official package."""

    async def run() -> Any:
        headers = {"Authorization": f"Bearer {key or stage.key}"}
        async with (
            httpx2.AsyncClient(headers=headers, trust_env=False, timeout=20) as http,
            Client(
                streamable_http_client(f"{url or stage.url}/mcp", http_client=http), mode=mode
            ) as client,
        ):
            return await work(client)

    return asyncio.run(asyncio.wait_for(run(), 30))


def call(stage: WebStage, name: str, arguments: dict[str, Any], **more: Any) -> CallToolResult:
    return with_client(stage, lambda client: client.call_tool(name, arguments), **more)


def text_of(result: CallToolResult) -> str:
    return "\n".join(getattr(part, "text", "") for part in result.content)


@pytest.mark.parametrize("mode", ["auto", "legacy"])
def test_the_tools_are_the_gates(stage: WebStage, mode: str) -> None:
    """A client of either protocol era reaches every tool, and sees how to ask on."""
    listed = with_client(stage, lambda client: client.list_tools(), mode=mode)
    tools = {tool.name: tool for tool in listed.tools}
    behind = tools.pop("use_tool").input_schema["properties"]["name"]["enum"]
    assert {*stage.gate.tools, "approval_state", "say"} == {*tools, *behind}


@pytest.mark.parametrize("mode", ["auto", "legacy"])
def test_reading_runs_and_is_marked(stage: WebStage, mode: str) -> None:
    """A reading tool runs at once; what a machine said is marked as data."""
    result = call(stage, "look", {"machine": "lab-1"}, mode=mode)
    assert not result.is_error
    assert "<untrusted-output>\nlab-1 is ready.\n</untrusted-output>" == text_of(result)


def test_a_write_asks_and_runs_after_approval(stage: WebStage) -> None:
    """The answer names the approval; a person decides it; the client learns the outcome."""
    asked = call(stage, "change", {"machine": "lab-1"})
    assert asked.structured_content is not None
    approval_id = asked.structured_content["approval"]
    assert approval_id in text_of(asked)
    assert stage.url in text_of(asked)
    assert [] == stage.tools.ran
    approval: Approval = stage.do(stage.approval_queue.get(approval_id))
    assert (Origin.MCP, "mcp") == (approval.origin, approval.conversation)
    assert "open" == state_of(stage, approval_id)["state"]
    stage.do(prepared(stage, approval_id))
    with stage.client() as client:
        client.post(f"/api/approvals/{approval_id}/approve").raise_for_status()
    stage.do(ended(stage, approval_id))
    told = call(stage, "approval_state", {"approval": approval_id})
    assert text_of(told).startswith("<untrusted-output>\n")
    outcome = told.structured_content or {}
    assert "done" == outcome["state"]
    assert "lab-1 is changed." in outcome["result"]
    assert ["changed lab-1"] == stage.tools.ran


def test_the_place_to_decide_is_where_the_client_asks(stage: WebStage) -> None:
    """An agent that listens on all addresses names the one by which it was reached."""
    there = stage.url.replace("127.0.0.1", "localhost")
    asked = call(stage, "change", {"machine": "lab-2"}, url=there)
    assert f"decides it at {there} " in text_of(asked)


def state_of(stage: WebStage, approval_id: str) -> dict[str, Any]:
    found = call(stage, "approval_state", {"approval": approval_id}).structured_content
    assert found is not None
    return found


async def prepared(stage: WebStage, approval_id: str) -> None:
    async with asyncio.timeout(60):
        while not (await stage.approval_queue.get(approval_id)).prepared:
            await asyncio.sleep(0.02)


async def ended(stage: WebStage, approval_id: str) -> None:
    async with asyncio.timeout(60):
        while (await stage.approval_queue.get(approval_id)).state is not ApprovalState.DONE:
            await asyncio.sleep(0.02)


@pytest.mark.parametrize(
    ("name", "arguments", "words"),
    [
        ("nope", {}, "no tool"),
        ("look", {}, "machine"),
        ("look", {"machine": 7}, "machine"),
        ("look", {"machine": "x", "sudo": True}, "sudo"),
        ("approval_state", {}, "approval"),
        ("approval_state", {"approval": "none"}, "no"),
    ],
)
def test_what_does_not_fit_is_an_error_with_words(
    stage: WebStage, name: str, arguments: dict[str, Any], words: str
) -> None:
    """The client's model reads what was wrong and can mend it."""
    result = call(stage, name, arguments)
    assert result.is_error
    assert words in text_of(result)


def test_approvals_of_conversations_are_not_an_mcp_clients(stage: WebStage) -> None:
    """A client learns nothing of what was asked elsewhere."""
    with stage.client(Accept="application/json") as client:
        answer = client.post("/api/chat", json={"text": "change lab-9"}).json()
    result = call(stage, "approval_state", {"approval": answer["approvals"][0]["id"]})
    assert result.is_error


def test_a_client_cannot_approve_for_itself(stage: WebStage) -> None:
    """Among the tools there is none that decides an approval."""
    listed = with_client(stage, lambda client: client.list_tools())
    assert [] == [tool.name for tool in listed.tools if tool.name in {"approve", "deny"}]


def test_the_key_is_wanted(stage: WebStage) -> None:
    """Without the right key there is no session and no tool."""
    with pytest.raises(BaseException) as told:  # noqa: PT011 - the client wraps it in its own groups
        call(stage, "look", {"machine": "lab-1"}, key="wrong")
    assert any("error response" in text for text in _texts(told.value))


def _texts(error: BaseException) -> list[str]:
    inner = getattr(error, "exceptions", ())
    return [str(error), *(text for each in inner for text in _texts(each))]


def test_many_clients_at_once(stage: WebStage) -> None:
    """Forty calls over their own connections are each answered with their own result."""

    async def one(number: int) -> str:
        headers = {"Authorization": f"Bearer {stage.key}"}
        async with (
            httpx2.AsyncClient(headers=headers, trust_env=False, timeout=30) as http,
            Client(streamable_http_client(f"{stage.url}/mcp", http_client=http)) as client,
        ):
            return text_of(await client.call_tool("look", {"machine": f"node-{number}"}))

    async def all_of_them() -> list[str]:
        async with asyncio.timeout(50):
            return await asyncio.gather(*(one(number) for number in range(40)))

    for number, text in enumerate(asyncio.run(all_of_them())):
        assert f"\nnode-{number} is ready." in text
