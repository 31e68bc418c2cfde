"""The agent's web application: its middleware and routes."""

from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from functools import partial

import httpx
from fastapi import Depends, FastAPI
from starlette.middleware.cors import CORSMiddleware

from agent_app.web import page, problems, socket, voice_socket
from agent_app.web.api import (
    adding,
    app_address,
    application_access,
    application_entrance,
    approvals,
    audit,
    backups,
    browser_session,
    calendars,
    chat,
    cluster,
    conditions,
    console,
    debug,
    drawer,
    experts,
    facts,
    files,
    house,
    job_files,
    keys,
    lists,
    machines,
    manual,
    memory,
    model_servers,
    notifications,
    operations,
    prefect_link,
    recovery_kit,
    reminders,
    rooms,
    runs,
    saved_states,
    self_update,
    settings,
    status,
    store,
    tickets,
    time_zone,
    todo,
    tools,
    undo,
)
from agent_app.web.auth.access import Access
from agent_app.web.auth.output_filter import OutputFilter
from agent_app.web.auth.plain_http import PlainHttp
from agent_app.web.auth.sign_ins import SignIns
from agent_app.web.boundary import BodyLimit, Boundary
from agent_app.web.context import Services, Web
from agent_app.web.live import Answer, Feeds, url_of
from agent_app.web.live_facts import LiveFacts
from agent_app.web.protocols import audio, embeddings, gateway, gateway_agent
from agent_app.web.protocols.mcp_route import mcp_routes
from agent_app.web.protocols.openai_errors import OpenAIErrors
from clients.cluster.shared_connection import SharedConnection
from fleet.home.keys import Keyring
from fleet.home.pki.authority import phone_host

DESCRIPTION = """\
The HTTP API of Muster's agent. Errors are RFC 9457 problem documents whose
`remedy` says what to do next; every answer carries its request's id in `X-Request-ID`.
"""
# Their GET routes can be watched over `/ws`, so their responses must not depend on who asks.
LIVE_MODULES = (
    status,
    conditions,
    machines,
    cluster,
    job_files,
    experts,
    runs,
    todo,
    keys,
    settings,
    facts,
    backups,
    audit,
    rooms,
)
ROUTE_MODULES = (
    page,
    *LIVE_MODULES,
    store,
    tools,
    adding,
    app_address,
    application_access,
    application_entrance,
    recovery_kit,
    self_update,
    operations,
    notifications,
    chat,
    approvals,
    memory,
    reminders,
    lists,
    undo,
    calendars,
    model_servers,
    house,
    saved_states,
    files,
    drawer,
    debug,
    time_zone,
    browser_session,
    console,
    prefect_link,
    tickets,
    socket,
    voice_socket,
    audio,
    embeddings,
    manual,
)
# Each request to their routes is a step that can be undone.
HOUSEHOLD_MODULES = (memory, reminders, lists)


def create_app(services: Services) -> FastAPI:
    """Create the application. It may run on a different event loop than the services."""
    settings, live = services.settings, _live_app()
    web = Web(
        services,
        SignIns(services.store, settings.sign_in_life),
        Keyring(settings),
        Feeds(partial(_read, live)),
        SharedConnection(settings, lambda: services.on_main(services.api.cluster_contacts())),
        LiveFacts(services),
    )

    @asynccontextmanager
    async def lifespan(_: FastAPI) -> AsyncIterator[None]:
        await web.sign_ins.load()
        yield
        await web.facts.close()
        await web.cluster.close()

    app = FastAPI(
        title="Muster's agent",
        version=status.VERSION,
        description=DESCRIPTION,
        lifespan=lifespan,
        # These pages load scripts from the internet.
        docs_url=None,
        redoc_url=None,
    )
    live.state = app.state
    app.state.web = web
    app.state.services = services
    app.state.redact = services.gate.redact
    for module in ROUTE_MODULES:
        recorded = [Depends(undo.as_one_step)] if module in HOUSEHOLD_MODULES else []
        app.include_router(module.router, dependencies=recorded)
    app.include_router(gateway.routes(services.router, partial(gateway_agent.answer, web)))
    app.router.routes.extend(mcp_routes(web))
    problems.PROBLEMS.install(app)
    # The last one added is the outermost.
    app.add_middleware(BodyLimit)
    app.add_middleware(OutputFilter)
    app.add_middleware(
        Access, settings=services.settings, tickets=web.tickets, sign_ins=web.sign_ins
    )
    if phone_host(settings):
        app.add_middleware(PlainHttp, settings=settings)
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


def _live_app() -> FastAPI:
    """Build an in-process app with the GET routes that `/ws` polls. `/ws` checks the role."""
    app = FastAPI(openapi_url=None, redirect_slashes=False)
    for module in LIVE_MODULES:
        app.include_router(module.router)
    problems.PROBLEMS.install(app)
    app.add_middleware(Boundary)
    return app


async def _read(app: FastAPI, path: str) -> Answer:
    transport = httpx.ASGITransport(app, raise_app_exceptions=False)
    response = await transport.handle_async_request(httpx.Request("GET", url_of(path)))
    link = response.links.get("next", {}).get("url")
    next_page = link and f"{path.partition('?')[0]}?{link.partition('?')[2]}"
    return Answer(response.is_success, (await response.aread()).decode(), next_page)
