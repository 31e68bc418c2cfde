"""The address at which other programs reach the agent's OpenAI API."""

import asyncio
import ssl
from pathlib import Path
from typing import Annotated
from urllib.parse import urlsplit

from fastapi import APIRouter, Query

from agent_app.web.context import Use
from fleet.base.frozen import Frozen
from fleet.base.host.addresses import lan_address
from fleet.base.host.listening import http_url, is_loopback
from fleet.home.pki.authority import authority_of, phone_host
from fleet.home.settings import Settings

router = APIRouter(tags=["models"])
_EVERY_ADDRESS = frozenset({"0.0.0.0", "::"})  # noqa: S104 - compared, not bound
_HANDSHAKE_SECONDS = 3.0
_PAGE = r"^https?://([\w.-]+|\[[0-9a-fA-F:]+\])(:\d{1,5})?(/[\w.~%-]*)*$"


class AppAddress(Frozen):
    """`url` ends in /v1. With `is_local`, only programs on the agent's computer reach it. With
    `needs_ca`, its certificate is from Muster's CA, which `/ca.crt` serves.
    """

    url: str
    is_local: bool
    needs_ca: bool


@router.get("/api/app-address")
async def app_address(
    services: Use,
    page: Annotated[
        str | None, Query(pattern=_PAGE, max_length=500, description="The page's own address.")
    ] = None,
) -> AppAddress:
    """The base URL for clients of OpenAI's API, and what another computer needs to use it."""
    return await asyncio.to_thread(address_for, services.settings, page)


def address_for(settings: Settings, page: str | None) -> AppAddress:
    """Choose the address, and look at its certificate. Only a configured address is contacted."""
    base = base_url(settings, page, lan_address() if _listens_everywhere(settings) else None)
    is_configured = base == _public_url(settings)
    return AppAddress(
        url=f"{base}/v1",
        is_local=_is_local(base),
        needs_ca=is_configured and _is_signed_by(authority_of(settings).certificate, base),
    )


def base_url(settings: Settings, page: str | None, own_address: str | None) -> str:
    """The first address that other computers can use, else one for this computer.

    The page's own address may be a tunnel's end, so the configured one comes first.
    """
    host = (own_address or "127.0.0.1") if _listens_everywhere(settings) else settings.agent_host
    direct = http_url(host, settings.agent_port)
    public = _public_url(settings)
    known = [each.rstrip("/") for each in (public, page, direct) if each]
    local = public or direct
    return next((each for each in known if not _is_local(each)), local.rstrip("/"))


def _public_url(settings: Settings) -> str | None:
    """The configured address; the agent's own HTTPS if plain HTTP takes no key there."""
    if settings.agent_https_only and (host := phone_host(settings)):
        return http_url(host, settings.agent_tls_port).replace("http:", "https:", 1)
    return settings.agent_public_url and settings.agent_page_url


def _is_local(url: str) -> bool:
    try:
        host = urlsplit(url).hostname or ""
    except ValueError:  # no other computer can use it either
        return True
    return is_loopback(host) or host in _EVERY_ADDRESS


def _listens_everywhere(settings: Settings) -> bool:
    return settings.agent_host in _EVERY_ADDRESS


def _is_signed_by(ca_file: Path, url: str) -> bool:
    """Whether the server's certificate is from this CA; assumed if the server does not answer."""
    parts = urlsplit(url)
    if parts.scheme != "https" or not ca_file.exists():
        return False
    try:
        address = parts.hostname or "", parts.port or 443
        ssl.get_server_certificate(address, ca_certs=str(ca_file), timeout=_HANDSHAKE_SECONDS)
    except OSError as error:
        return not isinstance(error, ssl.SSLCertVerificationError)
    return True
