"""The agent's web application: its middleware and routes."""

from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from functools import partial

from fastapi import FastAPI
from starlette.middleware.cors import CORSMiddleware

from agent_app.web import (
    approvals,
    audio,
    browser_session,
    chat,
    debug,
    files,
    gateway,
    gateway_talk,
    memory,
    page,
    problems,
    runs,
    saved_states,
    socket,
    status,
    ticket,
    voice_socket,
)
from agent_app.web.access import Access
from agent_app.web.boundary import BodyLimit, Boundary
from agent_app.web.context import Services, Web
from agent_app.web.mcp_endpoint import McpEndpoint
from agent_app.web.openai_errors import OpenAIErrors
from agent_app.web.sign_ins import SignIns

DESCRIPTION = """\
The HTTP API of Muster's agent. Errors are RFC 9457 problem documents whose
`remedy` says what to do next; every answer carries its request's id in `X-Request-ID`.
"""
ROUTE_MODULES = (
    page,
    status,
    runs,
    chat,
    approvals,
    memory,
    saved_states,
    files,
    debug,
    browser_session,
    ticket,
    socket,
    voice_socket,
    audio,
)


def create_app(services: Services) -> FastAPI:
    """Create the application. It may run on a different event loop than the services."""
    web = Web(services, SignIns(services.store, services.settings.sign_in_life))
    endpoint = McpEndpoint(web)

    @asynccontextmanager
    async def lifespan(app: FastAPI) -> AsyncIterator[None]:
        del app
        await web.sign_ins.load()
        async with endpoint.lifespan():
            yield

    app = FastAPI(
        title="Muster's agent",
        version=status.VERSION,
        description=DESCRIPTION,
        lifespan=lifespan,
        # These pages load scripts from the internet.
        docs_url=None,
        redoc_url=None,
    )
    app.state.web = web
    app.state.services = services
    app.state.redact = services.gate.redact
    for module in ROUTE_MODULES:
        app.include_router(module.router)
    app.include_router(gateway.routes(services.router, partial(gateway_talk.answer, web)))
    app.router.routes.append(endpoint.route)
    problems.PROBLEMS.install(app)
    # The last one added is the outermost.
    app.add_middleware(BodyLimit)
    app.add_middleware(
        Access, settings=services.settings, tickets=web.tickets, sign_ins=web.sign_ins
    )
    if services.settings.agent_origins:
        app.add_middleware(
            CORSMiddleware,
            allow_origins=list(services.settings.agent_origins),
            allow_methods=["*"],
            # OpenAI's and MCP's clients have headers of their own.
            allow_headers=["*"],
        )
    app.add_middleware(Boundary)
    app.add_middleware(OpenAIErrors)
    problems.document_problems(app)
    return app
