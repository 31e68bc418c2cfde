"""The MCP routes. The first request imports the MCP library, which takes 15 MB of memory."""

import asyncio
from importlib import import_module

from starlette.routing import Route
from starlette.types import Receive, Scope, Send

from agent_app.web.context import Web


class _OnDemand:
    def __init__(self, web: Web, *, is_short: bool) -> None:
        self._web, self._is_short = web, is_short

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        module = await asyncio.to_thread(import_module, "agent_app.web.protocols.mcp_endpoint")
        await module.McpEndpoint(self._web, is_short=self._is_short).answer(scope, receive, send)


def mcp_routes(web: Web) -> list[Route]:
    """Build the routes. Without sessions there is no stream for a GET, nor anything to DELETE."""
    return [
        Route(path, _OnDemand(web, is_short=is_short), methods=["POST"], include_in_schema=False)
        for path, is_short in (("/mcp", False), ("/mcp/v2", True))
    ]
