"""Run Prefect's server, with long polling and signing in by link.

A server that migrates its own database never frees some 35 MB. So a separate process migrates
first.
"""

import gc
import os
import sys
from contextlib import suppress

import uvicorn
from starlette.types import ASGIApp

from fleet.base.web.server import Server
from fleet.home.state.reading import DamagedFile
from runtime.prefect import patches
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
} | {
    "PREFECT_SERVER_EVENTS_PROACTIVE_GRANULARITY": "PT30S",
    # A worker's poll rewrites every deployment twice in this time, which is 60 s by default.
    "PREFECT_SERVER_SERVICES_FOREMAN_DEPLOYMENT_LAST_POLLED_TIMEOUT_SECONDS": "600",
}


def application() -> ASGIApp:
    """Prefect's application, behind LongPoll and SignIn. Prefect checks its password itself."""
    from prefect.server.api.server import create_app

    patches.lock_sqlite_at_begin()
    patches.poll_background_tasks_less_often()
    patches.use_bundled_collections()
    patches.let_machines_finish()
    # Prefect's automations call the inner application in memory.
    app = LongPoll(create_app(final=True))
    login = os.environ.get("PREFECT_SERVER_API_AUTH_STRING")
    return SignIn(app, login) if login else app


def serve() -> None:
    """Serve the application with the settings that `prefect server start` would use."""
    gc.disable()  # until the application is made: collecting took a quarter of the imports' time
    from prefect.context import refresh_global_settings_context
    from prefect.settings import get_current_settings

    os.environ.update(_INTERVALS | os.environ)
    refresh_global_settings_context()  # `up` has imported Prefect before
    app = application()
    gc.collect()
    gc.freeze()  # a full collection would otherwise scan all of Prefect's modules
    gc.set_threshold(20_000)  # one request exceeds the default
    gc.enable()
    settings = get_current_settings().server
    config = uvicorn.Config(
        app,
        host=settings.api.host,
        port=settings.api.port,
        timeout_keep_alive=settings.api.keepalive_timeout,
        ws_ping_interval=settings.api.websocket_ping_interval,
        ws_ping_timeout=settings.api.websocket_ping_timeout,
        log_level=settings.logging_level.lower(),
    )
    with suppress(KeyboardInterrupt):  # uvicorn raises it again after stopping in order
        Server(config).run()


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
