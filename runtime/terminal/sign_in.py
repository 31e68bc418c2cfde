"""The links that sign a browser in, as lines for a terminal."""

import ipaddress
import sys
from collections.abc import Sequence
from typing import TYPE_CHECKING, Any
from urllib.parse import quote, urlsplit

from standalone.base.errors import InvalidRequest, SetupFailed

if TYPE_CHECKING:
    from fleet.home.settings import Settings

_SECONDS = 40.0  # the agent may wait for DNS
_BORDER = 2
_UNENCRYPTED = "  This address is not encrypted. For HTTPS: ./muster up --phone, or a proxy."
# A QR code needs dark modules on a light background, whatever the terminal's colours are.
_INK, _PLAIN = "\x1b[30;107m", "\x1b[0m"


def sign_in_lines(settings: Settings, key: str = "") -> list[str]:
    """Return lines with a sign-in link, plus a second link and QR code if phones can connect.

    Print the lines verbatim, not through rich. Empty if the agent is disabled. Raises SetupFailed
    if the agent gives no link.
    """
    if not settings.agent:
        return []
    made, page = new_link(settings, key), urlsplit(settings.agent_page_url)
    if not (made.get("trust") or is_for_phones(made["url"])):
        return link_lines(made)
    here = settings.agent_url.replace("//0.0.0.0:", "//127.0.0.1:")
    lines = []
    if page.port == settings.agent_port:  # no proxy in between
        lines = link_lines(made, at=here)
        made = new_link(settings, key)
    if settings.domain and made.get("trust"):
        lines.append(
            f"{settings.domain} is not used yet: it needs its certificate (./muster ca show), and "
            f"must resolve to {page.hostname}."
        )
    return [*lines, *phone_lines(made, code=sys.stdout.isatty())]


def prefect_lines(settings: Settings) -> list[str]:
    """Return lines with a link that signs a browser in to Prefect's UI."""
    from clients.prefect.access import TICKET_SECONDS, sign_in_link

    life = _life({"expires_in": TICKET_SECONDS})
    return [f"Open Prefect's UI: {sign_in_link(settings)}", f"  {life} --prefect"]


def link_lines(link: dict[str, Any], *, at: str | None = None) -> list[str]:
    """Format the sign-in link; `at` is an alternative address for the same page. Pure."""
    url = link["url"] if at is None else f"{at}/#{urlsplit(link['url']).fragment}"
    return [f"Open Muster's page: {url}", f"  {_life(link)}"]


def phone_lines(link: dict[str, Any], *, code: bool) -> list[str]:
    """Lines that show the links for a phone; with their QR codes if `code` is true. Pure.

    The step to trust is unencrypted, so its code must not hold the token.
    """
    url, trust, other = link["url"], link.get("trust"), link.get("url_by_address")
    drawn = qr_lines(url) if code else []
    if not trust:
        plain = [_UNENCRYPTED] if url.startswith("http:") else []
        return [f"On a phone or another computer: {url}", f"  {_life(link)}", *plain, *drawn]
    half = len(trust["sha256"]) // 2 + 1
    return [
        "On a phone or another computer:",
        f"1. The first time, install Muster's browser CA: {trust['url']}",
        f"   Its SHA-256 must be {trust['sha256'][:half]}",
        f"                       {trust['sha256'][half:]}",
        *(qr_lines(trust["url"]) if code else []),
        f"2. Sign in: {url}",
        *([f"   If that name is not found: {other}"] if other else []),
        f"   {_life(link)}",
        *(drawn or ["   On a terminal, that command also prints QR codes."]),
    ]


def _life(link: dict[str, Any]) -> str:
    minutes = round(link["expires_in"] / 60)
    again = f"./muster sign-in {link.get('key', '')}".rstrip()
    return f"The link works once, for {minutes} minutes. A new one: {again}"


def is_for_phones(url: str) -> bool:
    """Whether a phone can reach this address: neither loopback nor a name without a dot. Pure."""
    host = urlsplit(url).hostname or ""
    try:
        address = ipaddress.ip_address(host)
    except ValueError:
        return "." in host.rstrip(".") and not host.endswith(".localhost")
    return not address.is_loopback and not address.is_unspecified


def qr_lines(text: str) -> list[str]:
    """Render a QR code in half-block characters, two QR rows per text line. Pure."""
    import segno

    rows = [
        list(row) for row in segno.make(text, error="l", micro=False).matrix_iter(border=_BORDER)
    ]
    if len(rows) % 2:
        rows.append([0] * len(rows[0]))
    return [
        f"{_INK}{_half_blocks(rows[at], rows[at + 1])}{_PLAIN}" for at in range(0, len(rows), 2)
    ]


def _half_blocks(upper: Sequence[int], lower: Sequence[int]) -> str:
    blocks = {(False, False): " ", (True, False): "▀", (False, True): "▄", (True, True): "█"}
    return "".join(blocks[bool(a), bool(b)] for a, b in zip(upper, lower, strict=True))


def new_link(settings: Settings, key: str = "") -> dict[str, Any]:
    """Request a sign-in link for the owner, or for a named key. Raises SetupFailed."""
    import httpx

    from fleet.base.messages import localized
    from fleet.home.local_keys import read_key

    headers = {"Authorization": f"Bearer {read_key(settings.chat_key_file)}"}
    if key:
        from fleet.home.keys import Keyring

        key = Keyring(settings).named(key).name
    route = f"keys/{quote(key)}/invitation" if key else "sign-in-links"
    url = f"{settings.agent_url}/api/{route}"
    try:
        with httpx.Client(trust_env=False, timeout=_SECONDS) as client:
            answer = client.post(url, headers=headers)
    except httpx.TransportError as error:
        raise SetupFailed(
            f"Muster's agent at {settings.agent_url} is unreachable.",
            remedy=f"Start it with `./muster up`; its log is {settings.logs_dir / 'agent.log'}.",
        ) from error
    if key and answer.status_code == httpx.codes.UNPROCESSABLE_ENTITY:
        raise localized(InvalidRequest, "access-invite-not-named", name=key)
    if not answer.is_success:
        raise SetupFailed(
            f"The agent at {settings.agent_url} refused to make a sign-in link (HTTP status "
            f"{answer.status_code}).",
            remedy="That agent may belong to another Muster installation. Start this installation "
            "with `./muster up`.",
        )
    return answer.json() | {"key": key}
