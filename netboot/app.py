"""The API as one ASGI application."""

from collections.abc import AsyncIterator, Sequence
from contextlib import asynccontextmanager
from typing import Any

from fastapi import FastAPI
from fastapi.openapi.utils import get_openapi

from clients.prefect.client import Prefect
from fleet.base.web.boundary import Boundary
from fleet.base.web.problems import Problem
from fleet.home import active
from fleet.home.settings import Settings
from fleet.machines.registry.database import Registry
from monitor.sender import Sender
from netboot import problems
from netboot.access import is_operator
from netboot.api import (
    backups,
    call_home,
    changes,
    conditions,
    docs,
    first_steps,
    machines,
    monitoring,
    new_pcs,
    probes,
    provisionings,
    reading_limits,
    screen_route,
    stick_route,
)
from netboot.api import doctor as diagnosis
from netboot.api import settings as settings_routes
from netboot.api.limits import BodyLimit, RateLimit, parse_rate
from netboot.api.peers import Peers, parse_networks
from netboot.api.read_only import ReadOnly
from netboot.boot import (
    grub_route,
    inspection_route,
    installed_disk,
    report_route,
    script_route,
    seed_route,
    start_route,
    waiting_route,
)
from netboot.boot.fallback import BootFallback
from netboot.boot_lookups import BootLookups
from netboot.dispatch.outbox import Outbox
from netboot.first_boot import route
from netboot.metrics import CountRequests, Metrics
from netboot.moved_machines import MovedMachines
from netboot.services import Services
from netboot.writer import GroupWriter

TITLE = "Muster"
VERSION = "1"
DESCRIPTION = """\
The API of Muster's control plane, for machines and operators. Errors are RFC 9457 problem documents
whose `remedy` says what to do next. Every response carries its request id in `X-Request-ID`.
"""
_SAFE_HEADERS = {"X-Content-Type-Options": "nosniff", "Cache-Control": "no-store"}


def create_app(
    settings: Settings,
    registry: Registry,
    orchestrator: Prefect,
    outbox: Outbox | None = None,
    senders: Sequence[Sender] = (),
) -> FastAPI:
    """The FastAPI application. The caller opens and closes the registry, client and outbox.

    Raises SetupFailed for an invalid setting.
    """
    writer = GroupWriter(registry)
    services = Services(
        settings,
        registry,
        orchestrator,
        outbox,
        writer,
        Metrics(registry, settings),
        BootLookups(writer),
        MovedMachines(settings, writer),
        senders,
    )
    app = FastAPI(
        title=TITLE,
        version=VERSION,
        description=DESCRIPTION,
        lifespan=_lifespan,
        # FastAPI's own pages load scripts from the internet; netboot.api.docs serves one without.
        docs_url=None,
        redoc_url=None,
    )
    app.state.services = services
    # Routes are matched in this order. Boot scripts come first: a whole classroom of PCs asks for
    # them at the same moment.
    for module in (
        script_route,
        start_route,
        grub_route,
        installed_disk,
        seed_route,
        waiting_route,
        report_route,
        inspection_route,
        call_home,
        provisionings,
        machines,
        new_pcs,
        changes,
        monitoring,
        first_steps,
        conditions,
        reading_limits,
        settings_routes,
        backups,
        screen_route,
        stick_route,
        route,
        diagnosis,
        probes,
        docs,
    ):
        # `include_router` would analyse each route again, while the first request waits.
        app.routes.extend(module.router.routes)
    problems.PROBLEMS.install(app)
    # The middleware added last is the outermost.
    if not active.is_active(settings):  # the process restarts when that changes
        app.add_middleware(ReadOnly, settings=settings)
    app.add_middleware(BodyLimit, limit=settings.body_limit)
    app.add_middleware(
        RateLimit,
        rate=parse_rate(settings.rate_limit),
        is_operator=lambda key: is_operator(key, settings.api_keys),
    )
    app.add_middleware(Peers, trusted=parse_networks(settings.trusted_proxies))
    app.add_middleware(Boundary, problems.PROBLEMS, _SAFE_HEADERS)
    app.add_middleware(BootFallback, metrics=services.metrics)
    app.add_middleware(CountRequests, metrics=services.metrics)
    _document_schemas(app)
    return app


@asynccontextmanager
async def _lifespan(app: FastAPI) -> AsyncIterator[None]:
    yield
    app.state.services.moved.close()
    app.state.services.writer.close()


def _document_schemas(app: FastAPI) -> None:
    """Add the schemas that routes refer to but no route returns, which FastAPI leaves out."""

    def document() -> dict[str, Any]:
        if app.openapi_schema is None:
            schema = get_openapi(
                title=app.title, version=app.version, description=app.description, routes=app.routes
            )
            template = "#/components/schemas/{model}"
            schemas = schema.setdefault("components", {}).setdefault("schemas", {})
            for name, model in (("Problem", Problem), ("Report", report_route.Report)):
                found = model.model_json_schema(ref_template=template)
                schemas |= found.pop("$defs", {}) | {name: found}
            app.openapi_schema = schema
        return app.openapi_schema

    app.openapi = document  # type: ignore[method-assign]
