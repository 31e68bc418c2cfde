"""The short list, made from the agent's real tools, and how models may write its calls."""

import asyncio
import json
from dataclasses import replace
from unittest.mock import AsyncMock, Mock

import pytest
from voluptuous_openapi import convert_to_voluptuous

from agent_app.errors import ToolRefused
from agent_app.intents.matcher import Matcher
from agent_app.llm.experts import Expert
from agent_app.llm.messages import body_for
from agent_app.llm.text_tool_calls import TextToolCalls
from agent_app.llm.tool_list import asked_for, is_selection, listed_names
from agent_app.memory.embedder import choose_embedder
from agent_app.models import Role
from agent_app.pipeline.tool_calls import ModelTools
from agent_app.tools.selection import ToolSelector
from agent_app.tools.toolbox import Toolbox, as_offered, subjects
from agent_app.web.protocols.mcp_endpoint import listed
from tests.support import released

CALL = '{"name": "power", "arguments": {"action": "wake", "machine": "nas"}}'


@pytest.fixture
def tools(settings):
    return {each.name: each for each in released.unconnected_tools(settings)}


def test_every_tool_is_reached_with_its_own_arguments(tools):
    box = Toolbox(tools.values())
    assert {name for each in subjects().values() for name in each.actions.values()} <= tools.keys()
    offers = {each.name: each for each in box.listing()}
    for tool in (each for each in tools.values() if not each.by_hand):
        given = dict.fromkeys(asked_for(tool.parameters), 1)
        call = as_offered(tool.name, given)
        assert tool in offers[call["name"]].tools
        assert (tool.name, given) == box.resolve(**call)
    for offer in offers.values():
        convert_to_voluptuous(listed(offer).input_schema)
    assert "gets back the data" in offers["manage_application"].description


def test_another_actions_argument_is_dropped_only_if_empty(tools):
    box, call = Toolbox(tools.values()), {"action": "update", "machine": "nas"}
    assert ("update_machine", {"machine": "nas"}) == box.resolve("packages", call | {"package": ""})
    with pytest.raises(ToolRefused, match="package: there is no such field"):
        box.checked(*box.resolve("packages", call | {"package": "vlc"}))


def test_an_owners_operation_may_have_a_subjects_name(tools):
    box = Toolbox([*tools.values(), replace(tools["awake"], name="power")])
    assert ("power", {}) == box.resolve(**as_offered("power", {}))
    assert "wake_machine" == box.resolve(**json.loads(CALL))[0]


@pytest.mark.parametrize(
    ("model", "context", "is_few"),
    [("a-4b", 8192, True), ("a-8b", 8192, False), ("a-8b", 16_000, False)],
)
def test_each_models_list_fits_and_reaches_everything(tools, settings, model, context, is_few):
    expert = Expert(name="a", base_url="http://127.0.0.1:1/v1", model=model, context=context)
    embedder = choose_embedder(settings.model_copy(update={"embedder": "off"}))
    selector = ToolSelector(embedder, Matcher.load(), settings.home)
    log = Mock(messages=AsyncMock(return_value=[Mock(role=Role.USER, text="reboot lab-1")]))
    offering = ModelTools(Mock(tools=tools), log, Mock(), selector, Mock(in_use=lambda *_: expert))
    offered = asyncio.run(offering.schema(Mock(text="get a deleted file back"))).standard_tools
    functions = [{"type": "function", "function": each.to_default_dict()} for each in offered]
    body = body_for(expert, {"messages": [], "tools": functions}, guarded=True)
    names = {each.name for each in offered}
    assert (functions, is_few) == (body["tools"], is_selection(body))
    assert Toolbox(tools.values()).offers.keys() <= {*names, *listed_names(body)}
    assert not is_few or {"prepare_restore", "power"} <= names


@pytest.mark.parametrize("size", [1, 5, 999])
@pytest.mark.parametrize(
    ("text", "shown"),
    [
        (f"I will wake it. {CALL}", "I will wake it. "),
        (f"Sure:\n```json\n{CALL}\n```", "Sure:\n"),
        (f"Sure:\n[{json.dumps(json.loads(CALL), indent=2)}]", "Sure:\n"),
        (f"You could send `{CALL}` to it.", None),
        ('Such as {"name": "power", "watts": 5} or [1].', None),
        ("Run:\n```sh\nls\n```\nThen look.", None),
    ],
)
def test_a_bare_call_after_text_runs_and_other_text_streams(text, shown, size):
    reader = TextToolCalls(["power"])
    streamed = "".join(reader.take(text[at : at + size]) for at in range(0, len(text), size))
    assert (shown or text) == streamed
    assert ["power"] * bool(shown) == [call["name"] for call in reader.end()[0]]
