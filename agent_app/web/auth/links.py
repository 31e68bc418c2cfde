"""The addresses in a sign-in link, and their QR codes."""

import socket
from datetime import UTC, datetime
from urllib.parse import urlsplit

import segno
from pydantic import BaseModel
from starlette.types import Scope

from agent_app.web.auth.access import LOCAL, headers_of, key_of, sent_key
from agent_app.web.auth.sign_ins import LINK_SECONDS
from agent_app.web.problems import KeyNeeded
from fleet.base.host.addresses import own_addresses
from fleet.base.host.listening import is_loopback
from fleet.home.pki.authority import authority_of, read_facts
from fleet.home.pki.page import https_urls, trust_url
from fleet.home.settings import Settings


class Trust(BaseModel):
    """Where a device gets the browser CA, and the fingerprint to compare."""

    url: str
    sha256: str


class SignInLink(BaseModel):
    """A link that signs one browser in, within `expires_in` seconds.

    `url_by_address` is the same link for a device that cannot resolve `.local` names. With `trust`,
    the device needs the browser CA first.
    """

    url: str
    expires_in: int
    url_by_address: str | None = None
    trust: Trust | None = None


class Invitation(SignInLink):
    """A sign-in link for a named key. With `is_local`, only the agent's computer reaches it.

    `code` and `trust_code` are the QR codes of `url` and of `trust.url`: rows in which 1 is dark.
    """

    is_local: bool
    code: list[str]
    trust_code: list[str]


def require_sent_key(scope: Scope) -> None:
    """Raise KeyNeeded for a browser's session, which could otherwise renew itself for ever."""
    if key_of(scope) != LOCAL and sent_key(headers_of(scope)) is None:
        raise KeyNeeded(
            "Creating a sign-in link requires an API key.",
            remedy="`./muster sign-in` prints a sign-in link.",
        )


def invitation_for(settings: Settings, token: str) -> Invitation:
    """Like `link_for`."""
    link = link_for(settings, token)
    host = urlsplit(link.url).hostname or ""
    return Invitation(
        **dict(link),
        is_local=is_loopback(host) or host in {"0.0.0.0", "::"},  # noqa: S104 - compared, not bound
        code=_qr_rows(link.url),
        trust_code=_qr_rows(link.trust.url) if link.trust else [],
    )


def _qr_rows(text: str) -> list[str]:
    return ["".join(map(str, row)) for row in segno.make(text, micro=False).matrix_iter()]


def link_for(settings: Settings, token: str) -> SignInLink:
    """The link at the page's best address. It may wait for DNS."""
    own = https_urls(settings, datetime.now(UTC))
    # After the `#` no browser sends it anywhere, and no server logs it.
    urls = [f"{page}/#sign-in={token}" for page in own or [settings.agent_page_url]]
    if settings.domain and urlsplit(urls[0]).hostname == settings.domain:
        if len(urls) == 1 or _addresses_of(settings.domain) & own_addresses():
            return SignInLink(url=urls[0], expires_in=LINK_SECONDS)
        del urls[0]
    ca_file, trust = authority_of(settings).browser_certificate, None
    if own and ca_file.exists():
        trust = Trust(url=trust_url(settings), sha256=read_facts(ca_file).fingerprint)
    other = urls[-1] if urls[1:] else None
    return SignInLink(url=urls[0], expires_in=LINK_SECONDS, url_by_address=other, trust=trust)


def _addresses_of(name: str) -> set[str]:
    try:
        return {str(found[4][0]) for found in socket.getaddrinfo(name, None)}
    except OSError:
        return set()
