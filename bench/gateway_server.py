"""`python -m bench.gateway_server PORT name=url…`: run only the gateway, protected by a key."""

import hashlib
import sys
import tempfile
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from pathlib import Path

import uvicorn
from fastapi import FastAPI

from agent_app.routing.router import Router
from agent_app.web.auth.access import Access
from agent_app.web.auth.tickets import Tickets
from agent_app.web.protocols.gateway import routes
from bench.experts import KEY
from fleet.home.settings import Settings


def main() -> None:
    port, *entries = sys.argv[1:]
    with tempfile.TemporaryDirectory() as home:
        digest = hashlib.sha256(KEY.encode()).hexdigest()
        settings = Settings(experts=tuple(entries), home=Path(home), agent_keys=(digest,))
        router = Router(settings)

        @asynccontextmanager
        async def lifespan(_: FastAPI) -> AsyncIterator[None]:
            await router.start()
            yield
            await router.stop()

        app = FastAPI(lifespan=lifespan)
        app.add_api_route("/healthz", lambda: {"status": "ok"})
        app.include_router(routes(router))
        app.add_middleware(Access, settings=settings, tickets=Tickets())
        uvicorn.run(app, port=int(port), log_level="warning", access_log=False)


if __name__ == "__main__":
    main()
