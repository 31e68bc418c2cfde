"""The environment variables of all Prefect processes: server, worker, flow runs,
`flows.runtime.register`.

The variables are a complete configuration, so Prefect does not read the user's own profile.
"""

import os
from pathlib import Path

from clients.prefect.access import auth_string
from fleet.base.telemetry import TELEMETRY_OFF
from fleet.home.settings import Settings

# How often a worker polls for runs. A call home should start soon, but each poll costs Prefect's
# server about 14 ms on a fast processor.
_WORKER_QUERY_SECONDS = "0.5"
# A certificate authority whose key nobody has. Prefect's clients use only plain HTTP to this host,
# but each loads the trusted certificates. That takes 50 ms for the public ones, six times per run.
_NOBODY = Path(__file__).with_name("nobody.pem")


def engine_socket(settings: Settings) -> Path:
    """The socket of the fork server, which starts flow runs with preloaded imports."""
    return settings.home / "run" / "engine.sock"


def results_dir(settings: Settings) -> Path:
    """The folder of stored step results, so that a retry does not repeat finished steps."""
    return settings.home / "prefect" / "storage"


def prefect_environment(settings: Settings) -> dict[str, str]:
    """Build a Prefect child process's environment, including its secrets."""
    variables = _without_proxy(settings.prefect_host) | {
        "PREFECT_HOME": str(settings.home / "prefect"),
        "PREFECT_PROFILES_PATH": str(settings.home / "prefect" / "profiles.toml"),
        "PREFECT_API_URL": f"{settings.prefect_url}/api",
        "PREFECT_SERVER_API_HOST": settings.prefect_host,
        "PREFECT_SERVER_API_PORT": str(settings.prefect_port),
        "PREFECT_SERVER_UI_API_URL": "/api",
        # Prefect creates this folder at its start. Its default is in site-packages, which may be
        # read-only.
        "PREFECT_SERVER_UI_STATIC_DIRECTORY": str(settings.home / "prefect" / "ui"),
        "PREFECT_SERVER_CORS_ALLOWED_ORIGINS": settings.prefect_url,
        "PREFECT_LOCAL_STORAGE_PATH": str(results_dir(settings)),
        "PREFECT_SERVER_SERVICES_DB_VACUUM_ENABLED": "events,flow_runs",
        "PREFECT_SERVER_SERVICES_DB_VACUUM_RETENTION_PERIOD": str(settings.run_life),
        **TELEMETRY_OFF,
        "PREFECT_SERVER_UI_SHOW_PROMOTIONAL_CONTENT": "false",
        # One heap for all threads. Otherwise each of the server's threads keeps unused memory.
        "MALLOC_ARENA_MAX": "1",
        # Saves two requests per client. Server and client always have the same version here.
        "PREFECT_CLIENT_SERVER_VERSION_CHECK_ENABLED": "false",
        "PREFECT_CLIENT_CSRF_SUPPORT_ENABLED": "false",
        "PREFECT_API_SSL_CERT_FILE": str(_NOBODY),
        "PREFECT_LOGGING_TO_API_BATCH_INTERVAL": "1",
        # If enabled, the worker may mark a run as cancelled and then start its process anyway.
        "PREFECT_WORKER_ENABLE_CANCELLATION": "false",
        # Otherwise a retry gets the last minute's events, and the earlier cancellation kills it.
        "PREFECT_SERVER_EVENTS_MAXIMUM_WEBSOCKET_BACKFILL": "PT0S",
        "PREFECT_LOGGING_COLORS": "false",
        "PREFECT_WORKER_QUERY_SECONDS": _WORKER_QUERY_SECONDS,
        # With the default of 30 s, the monitor would notice a stopped worker too late.
        "PREFECT_WORKER_HEARTBEAT_SECONDS": "10",
    }
    if secret := auth_string(settings):
        variables["PREFECT_SERVER_API_AUTH_STRING"] = secret
        variables["PREFECT_API_AUTH_STRING"] = secret
    if settings.prefect_database_url is not None:
        url = settings.prefect_database_url.get_secret_value()
        variables["PREFECT_SERVER_DATABASE_CONNECTION_URL"] = url
    return variables


def _without_proxy(host: str) -> dict[str, str]:
    """Return variables that keep Prefect's traffic, and so its data, off the HTTP proxy."""
    known = os.environ.get("no_proxy") or os.environ.get("NO_PROXY") or ""
    hosts = (
        known if known == "*" else ",".join(filter(None, (known, host, "127.0.0.1", "localhost")))
    )
    return {"no_proxy": hosts, "NO_PROXY": hosts}
