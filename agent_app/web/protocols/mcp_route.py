"""The MCP routes. The first request imports the MCP library, which takes 15 MB of memory."""

import asyncio
from importlib import import_module

from starlette.routing import Route
from starlette.types import Receive, Scope, Send

from agent_app.web.context import Web


class _OnDemand:
    def __init__(self, web: Web) -> None:
        self._web = web

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        module = await asyncio.to_thread(import_module, "agent_app.web.protocols.mcp_endpoint")
        await module.McpEndpoint(self._web).answer(scope, receive, send)


def mcp_routes(web: Web) -> list[Route]:
    """Build the routes. Without sessions there is no stream for a GET, nor anything to DELETE."""
    return [
        Route(path, _OnDemand(web), methods=["POST"], include_in_schema=False)
        for path in ("/mcp", "/mcp/v2")
    ]
