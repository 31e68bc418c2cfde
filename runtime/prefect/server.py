"""Run Prefect's server with less memory and CPU.

A server that migrates its own database never frees some 35 MB. So a separate process migrates
first.

On SQLite, simultaneous requests wait for each other instead of failing with "database is locked".
"""

import gc
import os
import sys
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from functools import cache
from typing import Any

from fleet.home.state.reading import DamagedFile
from runtime.prefect.database import ensure_prepared
from runtime.prefect.long_poll import LongPoll
from runtime.prefect.sign_in import SignIn

# Housekeeping that Prefect does every 5 to 20 s by default. No run waits for it.
_INTERVALS = {
    f"PREFECT_SERVER_SERVICES_{service}_LOOP_SECONDS": "60"
    for service in (
        "LATE_RUNS",
        "PAUSE_EXPIRATIONS",
        "CLEANUP_RECONCILER",
        "CANCELLATION_CLEANUP",
        "REPOSSESSOR",
        "FOREMAN",
    )
} | {"PREFECT_SERVER_EVENTS_PROACTIVE_GRANULARITY": "PT30S"}


def lock_sqlite_at_begin() -> None:
    """Make Prefect's SQLite transactions take the write lock when they begin.

    Most of them begin DEFERRED, read, and then write. If another connection has written in between,
    SQLite fails at once without using its busy timeout, and Prefect answers 503. BEGIN IMMEDIATE
    waits for the lock. Plain reads use no transaction and never wait.
    """
    from prefect.server.database.configurations import SQLITE_BEGIN_MODE, AioSqliteConfiguration

    begin = AioSqliteConfiguration.begin_transaction

    @asynccontextmanager
    async def immediate(
        self: Any, session: Any, with_for_update: bool = False
    ) -> AsyncIterator[Any]:
        async with begin(self, session, with_for_update) as transaction:
            # Only for this BEGIN: a nested reading session would wait for our own lock.
            token = SQLITE_BEGIN_MODE.set("IMMEDIATE")
            try:
                await session.connection()
            finally:
                SQLITE_BEGIN_MODE.reset(token)
            yield transaction

    AioSqliteConfiguration.begin_transaction = immediate


def reduce_idle_work() -> None:
    """Cut the periodic work for which Prefect has no setting."""
    from prefect.server.api import background_workers, server
    from prefect.types import _datetime

    from fleet.base.web.server import Server
    from runtime.prefect.background import QuietDocket, QuietWorker

    vars(server)["Docket"], vars(background_workers)["Worker"] = QuietDocket, QuietWorker
    vars(sys.modules["uvicorn.main"])["Server"] = Server
    # It opens every time zone's file, for each schedule that is read.
    vars(_datetime)["available_timezones"] = cache(vars(_datetime)["available_timezones"])


def reduce_request_work() -> None:
    """Cut the overhead of each request."""
    from fastapi.dependencies import utils
    from prefect.server.utilities.database import UUID
    from prefect.server.utilities.server import PrefectRouter
    from sqlalchemy.sql.operators import OperatorClass
    from starlette.routing import Match

    matches = PrefectRouter.matches

    def with_prefix(self: PrefectRouter, scope: Any) -> tuple[Match, Any]:
        """FastAPI would build and try each route of each router."""
        is_possible = self.prefix.partition("{")[0] in scope["path"]
        return matches(self, scope) if is_possible else (Match.NONE, {})

    async def without_thread(dependency: Any, /, **values: Any) -> Any:
        """Prefect's synchronous dependencies only read headers and settings."""
        return dependency(**values)

    PrefectRouter.matches = with_prefix
    vars(utils)["run_in_threadpool"] = without_thread
    # Otherwise SQLAlchemy 2.1 builds a deprecation warning for each comparison of ids.
    UUID.operator_classes = OperatorClass.ANY


def use_bundled_collections() -> None:
    """Keep Prefect from fetching its catalogue from GitHub, for which it has no setting."""
    from prefect.server.api.collections import KNOWN_VIEWS

    # Without a URL, Prefect reads its bundled copy. It has none of the other views.
    KNOWN_VIEWS.clear()
    KNOWN_VIEWS["aggregate-worker-metadata"] = ""


def serve() -> None:
    """Run Prefect's own command, with LongPoll and SignIn in front of its application."""
    gc.disable()  # until the application is made: collecting took a quarter of the imports' time
    from prefect.context import refresh_global_settings_context

    os.environ.update(_INTERVALS | os.environ)
    refresh_global_settings_context()  # `up` has imported Prefect before
    from prefect.cli import app
    from prefect.server.api import server
    from prefect.server.database.orm_models import FlowRun

    from runtime.prefect.worker import remember_environment

    # Prefect 3.8's scheduler bulk-inserts runs with a `state` key, and stores the states itself.
    # SQLAlchemy 2.1 rejects the key unless it has a handler, so no schedule would create a run.
    vars(FlowRun)["state"].inplace.bulk_dml(lambda *_: None)
    lock_sqlite_at_begin()
    reduce_idle_work()
    reduce_request_work()
    remember_environment()
    use_bundled_collections()

    make = server.create_app
    login = os.environ.get("PREFECT_SERVER_API_AUTH_STRING")

    def wrapped(*words: Any, **more: Any) -> Any:
        made = make(*words, **more)
        # Only the served application: Prefect's automations call it in memory.
        if not more.get("final"):
            return made
        gc.collect()
        gc.freeze()  # a full collection would otherwise scan all of Prefect's modules
        gc.set_threshold(20_000)  # one request exceeds the default of 700
        gc.enable()
        return SignIn(LongPoll(made), login) if login else LongPoll(made)

    server.create_app = wrapped  # type: ignore[assignment]
    sys.argv = ["prefect", "server", "start"]
    app()


def main() -> None:
    """Migrate the database if needed, then serve."""
    try:
        os.environ.update(ensure_prepared(os.environ))
    except DamagedFile as error:
        sys.exit(str(error))
    print("starting Prefect's server", flush=True)  # noqa: T201
    serve()


if __name__ == "__main__":
    main()
