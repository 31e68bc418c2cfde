"""Home Assistant converts every MCP tool's schema, and gives up on a server if one fails."""

from dataclasses import replace
from typing import Literal

from prefect.utilities.callables import parameter_schema
from pydantic import Field
from voluptuous_openapi import convert_to_voluptuous

from agent_app.web.protocols.mcp_endpoint import _APPROVAL_TOOL, _SAY_TOOL, described
from fleet.home.settings import CHECKOUT, Settings
from tests.integration.agent_app.tools.test_agent_tool_schemas import every_kind
from tests.support import released


def test_every_tool_is_converted(tmp_path):
    settings = Settings(home=tmp_path, consul_url="http://127.0.0.1:1")
    tools = released.unconnected_tools(settings)
    tools += released.flow_tools(CHECKOUT / "prefect.yaml", settings)
    converted, rejected = {}, {}
    for tool in (*map(described, tools), _SAY_TOOL, _APPROVAL_TOOL):
        try:
            converted[tool.name] = convert_to_voluptuous(tool.input_schema)
        except (KeyError, ValueError) as error:
            rejected[tool.name] = error
    assert {} == rejected
    plan = {"steps": [{"tool": "install_package", "arguments": {"package": "jq"}}]}
    assert plan == converted["run_plan"](plan)


def test_any_parameter_of_an_owners_flow_is_converted(settings):
    def rare(only: Literal["this"], even: int = Field(default=2, multiple_of=2)): ...

    tool = released.unconnected_tools(settings)[0]
    for flow in (every_kind, rare):
        schema = parameter_schema(flow).model_dump()
        converted = convert_to_voluptuous(described(replace(tool, parameters=schema)).input_schema)
        assert set(schema["properties"]) == set(map(str, converted.schema))
