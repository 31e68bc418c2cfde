"""The short list, made from the agent's real tools, and how models may write its calls."""

import json
import re
from dataclasses import replace
from unittest.mock import Mock

import pytest
from voluptuous_openapi import convert_to_voluptuous

from agent_app.errors import ToolRefused
from agent_app.llm.experts import Expert
from agent_app.llm.messages import body_for
from agent_app.llm.text_tool_calls import TextToolCalls
from agent_app.llm.tool_list import asked_for, listed_names
from agent_app.pipeline.tool_calls import ModelTools, result_for_model
from agent_app.records import ToolResult
from agent_app.tools.toolbox import NOT_OFFERED, Toolbox, as_offered, subjects
from agent_app.web.protocols.mcp_endpoint import listed
from tests.support import interfaces

CALL = '{"name": "power", "arguments": {"action": "wake", "machine": "nas"}}'


@pytest.fixture
def tools(settings):
    return {each.name: each for each in interfaces.unconnected_tools(settings)}


def test_every_tool_is_reached_with_its_own_arguments(tools):
    box = Toolbox(tools.values())
    assert {name for each in subjects().values() for name in each.actions.values()} <= tools.keys()
    offers = {each.name: each for each in box.listing()}
    for tool in (each for each in tools.values() if not (each.by_hand or each.name in NOT_OFFERED)):
        given = dict.fromkeys(asked_for(tool.parameters), 1)
        call = as_offered(tool.name, given)
        assert tool in offers[call["name"]].tools
        assert (tool.name, given) == box.resolve(**call)
    for offer in offers.values():
        convert_to_voluptuous(listed(offer).input_schema)
    assert "gets back the data" in offers["manage_application"].description


def test_each_line_shows_its_arguments_in_the_order_that_llama_cpp_admits(tools):
    """Its grammar takes the required arguments and then the others, each in the schema's order."""
    offers = Toolbox(tools.values()).listing()
    for offer in offers:
        keys, required = [*offer.parameters["properties"]], offer.parameters.get("required", ())
        assert sorted(keys, key=lambda key: key not in required) == keys
        for named in re.findall(r"^\w+ \[(.*?)\]:", offer.description, re.MULTILINE):
            shown = named.replace("?", "").split(", ")
            assert sorted(shown, key=keys.index) == shown
    assert any("change [which?, when?, text?" in each.description for each in offers)


def test_an_own_model_sees_only_calls_that_its_server_admits(tools):
    expert = Expert(name="a", base_url="http://127.0.0.1:1/v1", source="local", llama_cpp=True)
    offered = ModelTools(Mock(tools=tools), Mock(), Mock(), Mock()).functions(expert)
    functions = [{"type": "function", "function": each.to_default_dict()} for each in offered]
    earlier = [
        {"name": "convert_units", "arguments": '{"quantity": "3 miles"}'},
        {"name": "reminders", "arguments": '{"action": "change", "when": "6", "which": "oven"}'},
    ]
    said = {"role": "assistant", "tool_calls": [{"id": "1", "function": e} for e in earlier]}
    body = body_for(expert, {"messages": [said], "tools": functions}, guarded=True)
    assert [
        ("use_tool", '{"name": "convert_units", "arguments": {"quantity": "3 miles"}}'),
        ("reminders", '{"action": "change", "which": "oven", "when": "6"}'),
    ] == [(*call["function"].values(),) for call in body["messages"][0]["tool_calls"]]
    assert 0 == body["temperature"]

    fix = {"tool": "wake_machine", "arguments": {"machine": "nas"}}
    result = ToolResult(ok=True, text="It is off.", data={"fix": fix})
    assert [json.loads(CALL)] == result_for_model(result)["next"]
    wrapped = {"name": "use_tool", "arguments": json.loads(CALL)}
    assert [wrapped] == result_for_model(result, expert)["next"]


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
    ("model", "context"), [("a-4b", 4096), ("a-4b", 8192), ("a-8b", 8192), ("a-8b", 16_000)]
)
def test_each_models_list_fits_and_reaches_everything(tools, model, context):
    expert = Expert(name="a", base_url="http://127.0.0.1:1/v1", model=model, context=context)
    offered = ModelTools(Mock(tools=tools), Mock(), Mock(), Mock()).functions(expert)
    functions = [{"type": "function", "function": each.to_default_dict()} for each in offered]
    body = body_for(expert, {"messages": [], "tools": functions}, guarded=True)
    assert functions == body["tools"]
    box, names = Toolbox(tools.values()), {each.name for each in offered}
    assert (box.offers | box.others).keys() <= {*names, *listed_names(body)}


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
