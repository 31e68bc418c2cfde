"""Home Assistant converts every MCP tool's schema, and gives up on a server if one fails."""

from voluptuous_openapi import convert_to_voluptuous

from agent_app.tools.toolbox import Toolbox
from agent_app.web.protocols.mcp_endpoint import _APPROVAL_TOOL, _SAY_TOOL, listed
from fleet.home.settings import Settings
from standalone.base.product import PRODUCT
from tests.support import interfaces


def test_every_tool_is_converted(tmp_path):
    settings = Settings(home=tmp_path, consul_url="http://127.0.0.1:1")
    tools = interfaces.unconnected_tools(settings)
    tools += interfaces.flow_tools(PRODUCT / "prefect.yaml", settings)
    converted, rejected = {}, {}
    for tool in (*map(listed, Toolbox(tools).listing()), _SAY_TOOL, _APPROVAL_TOOL):
        try:
            converted[tool.name] = convert_to_voluptuous(tool.input_schema)
        except (KeyError, ValueError) as error:
            rejected[tool.name] = error
    assert {} == rejected
    plan = {"steps": [{"tool": "install_package", "arguments": {"package": "jq"}}]}
    assert plan == converted["run_plan"](plan)
