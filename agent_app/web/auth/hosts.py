"""The page's own host names on a LAN, and what a browser shows under any other."""

from collections.abc import Mapping, Sequence
from datetime import UTC, datetime
from html import escape
from pathlib import Path
from urllib.parse import urlsplit

from starlette.responses import HTMLResponse

from fleet.base.host.addresses import own_addresses
from fleet.base.messages import LANGUAGES, translate
from fleet.home.own_names import own_names, serves_lan
from fleet.home.pki.page import https_urls
from fleet.home.settings import Settings

_RESOLVER = Path("/etc/resolv.conf")
# Nobody can register these, and routers put their clients' names below them.
_PRIVATE_DOMAINS = ("lan", "home", "home.arpa", "internal", "localdomain")
_PAGE = """<!doctype html>
<html lang="{language}">
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="color-scheme" content="light dark">
<title>{title}</title>
<body style="font: 1rem/1.5 system-ui; max-width: 36rem; margin: 12vh auto; padding: 0 1rem">
<h1 style="font-size: 1.4rem; overflow-wrap: anywhere">{title}</h1>
{link}<p>{address}</p>
<p>{proxy}</p>
"""
_POLICY = "default-src 'none'; style-src 'unsafe-inline'; frame-ancestors 'none'; base-uri 'none'"


def is_own_host(settings: Settings, name: str) -> bool:
    """Whether this host, without a port, is a present name or address of Muster."""
    name = name.lower().strip("[]").removesuffix(".")
    if name == settings.domain:
        return True
    if not serves_lan(settings):
        return False
    own = own_names(settings)
    if name in (*own.all, settings.agent_host):
        return True
    host, _, domain = name.partition(".")
    if host in own.host_names:
        return domain in _PRIVATE_DOMAINS or domain in _search_domains()
    return name in own_addresses()


def refusal_page(settings: Settings, headers: Mapping[str, Sequence[str]]) -> HTMLResponse:
    """Explain a refused host name. Another site may read this, so it names no address."""
    codes = (tag.strip()[:2] for tag in ",".join(headers.get("accept-language", ())).split(","))
    language = next((code for code in codes if code in LANGUAGES), "en")
    texts = {
        part: escape(translate(f"wrong-host-{part}", language, host=headers["host"][0]))
        for part in ("title", "address", "proxy")
    }
    link, name = "", own_names(settings).mdns
    urls = https_urls(settings, datetime.now(UTC))
    if url := next((f"{each}/" for each in urls if urlsplit(each).hostname == name), None):
        label = translate("wrong-host-open", language, name=name)
        link = f'<p><a href="{escape(url)}">{escape(label)}</a></p>\n'
    content = _PAGE.format(language=language, link=link, **texts)
    return HTMLResponse(content, 403, {"Content-Security-Policy": _POLICY})


def _search_domains() -> list[str]:
    """The domains that the router has named, such as fritz.box."""
    try:
        lines = _RESOLVER.read_text(encoding="ascii", errors="replace").lower().splitlines()
    except OSError:
        return []
    named = (line.split()[1:] for line in lines if line.startswith(("search", "domain")))
    return [domain.removesuffix(".") for domains in named for domain in domains]
