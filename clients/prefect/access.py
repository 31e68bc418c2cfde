"""Prefect's password, and links that sign a browser in to Prefect's UI without showing it.

Anyone who may use Prefect can run commands as Muster's user, and as root on every machine.

A link carries a ticket: the time and a random part, signed with the password. So every program that
knows the password can make a link. `runtime/prefect/sign_in.py` redeems it.
"""

import hmac
import secrets
import time
from base64 import b64encode
from collections.abc import Generator

import httpx

from fleet.home.settings import Settings

USER = "admin"
TICKET_SECONDS = 600


def auth_string(settings: Settings) -> str | None:
    """Prefect's `user:password`: the setting, or else what `up` has generated for this home."""
    if settings.prefect_auth_string is not None:
        return settings.prefect_auth_string.get_secret_value()
    try:
        return f"{USER}:{settings.prefect_password_file.read_text(encoding='ascii').strip()}"
    except OSError, UnicodeDecodeError:  # `up` makes a missing file, and reports a damaged one
        return None


def encoded(login: str) -> str:
    """`user:password` as HTTP's Basic scheme and Prefect's UI want it."""
    return b64encode(login.encode()).decode()


class PrefectAuth(httpx.Auth):
    """Reads the password for each request, because a client may be older than the password."""

    def __init__(self, settings: Settings) -> None:
        self._settings = settings

    def auth_flow(self, request: httpx.Request) -> Generator[httpx.Request, httpx.Response]:
        if login := auth_string(self._settings):
            request.headers["Authorization"] = f"Basic {encoded(login)}"
        yield request


def sign_in_link(settings: Settings, flow_run_id: str | None = None) -> str:
    """A link to Prefect's UI, or to a run there, that signs one browser in within ten minutes."""
    url = settings.prefect_run_url(flow_run_id) if flow_run_id else f"{settings.prefect_url}/"
    login = auth_string(settings)
    return f"{url}#ticket={make_ticket(login, time.time())}" if login else url


def make_ticket(login: str, now: float) -> str:
    return _signed(login, f"{int(now)}.{secrets.token_urlsafe(6)}")


def issued_at(login: str, ticket: str) -> int | None:
    """When a ticket was made, in Unix time; None unless this password signed it. Pure."""
    body = ticket.rpartition(".")[0]
    if not (ticket.isascii() and hmac.compare_digest(ticket, _signed(login, body))):
        return None
    return int(body.partition(".")[0])


def _signed(login: str, body: str) -> str:
    return f"{body}.{hmac.digest(login.encode(), body.encode(), 'sha256')[:16].hex()}"
