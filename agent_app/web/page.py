"""Serves the web UI's static files under a strict Content-Security-Policy.

Browsers revalidate the HTML on each load, usually by ETag. Asset URLs contain a digest, so assets
stay cached until one of them changes.
"""

import gzip
import hashlib
import posixpath
import re
from collections.abc import Mapping
from dataclasses import dataclass
from datetime import UTC, datetime
from functools import cache
from html import escape
from pathlib import Path
from typing import Annotated

from fastapi import APIRouter, Header, Request, Response
from fastapi.responses import HTMLResponse, RedirectResponse

from agent_app.web import tls
from agent_app.web.auth.access import headers_of
from agent_app.web.auth.sign_ins import cookie_name, sent_cookie
from agent_app.web.context import UseWeb
from agent_app.web.page_texts import text_modules
from agent_app.web.problems import UnknownFile
from fleet.home.pki.page import https_urls

STATIC = Path(__file__).parents[1] / "ui"
CONTENT_SECURITY_POLICY = "; ".join(
    (
        "default-src 'none'",
        "script-src 'self'",
        "style-src 'self'",
        "connect-src 'self'",
        "img-src 'self'",
        "manifest-src 'self'",
        "base-uri 'none'",
        "form-action 'none'",
        "frame-ancestors 'none'",
        "require-trusted-types-for 'script'",
        "trusted-types 'none'",
    )
)
_MEDIA_TYPES: Mapping[str, str] = {
    ".css": "text/css; charset=utf-8",
    ".js": "text/javascript; charset=utf-8",
    ".svg": "image/svg+xml",
}
_IMPORT = re.compile(r'from ?"(\.[^"]+)"')

router = APIRouter()
router.include_router(tls.router)


@dataclass(frozen=True)
class Parts:
    """The HTML page and its static assets by name. `version` changes if any file does."""

    version: str
    html: bytes
    files: Mapping[str, bytes]


def read_parts(folder: Path) -> Parts:
    """Load the page's files, rewriting `static/` to `static/<version>/` in the HTML."""
    paths = sorted(path for path in folder.rglob("*") if path.suffix in _MEDIA_TYPES)
    files = {path.relative_to(folder).as_posix(): path.read_bytes() for path in paths}
    files |= text_modules()
    # Otherwise the browser needs one round trip for each level of imports.
    modules = _static_imports("main.js", files)
    preloads = "".join(f'<link rel="modulepreload" href="static/{name}">\n' for name in modules)
    html = (folder / "index.html").read_bytes().replace(b"</head>", f"{preloads}</head>".encode())
    digest = hashlib.sha256(html)
    for name, content in files.items():
        digest.update(f"{name}:{len(content)}:".encode() + content)
    version = digest.hexdigest()[:16]
    return Parts(version, html.replace(b'"static/', f'"static/{version}/'.encode()), files)


def _static_imports(entry: str, files: Mapping[str, bytes]) -> list[str]:
    """The module and all that must load before it can run."""
    found = [entry]
    for name in found:
        for relative in _IMPORT.findall(files[name].decode()):
            if (imported := posixpath.normpath(f"{name}/../{relative}")) not in found:
                found.append(imported)
    return found


@cache
def _parts() -> Parts:
    return read_parts(STATIC)


@cache
def _compressed(name: str) -> bytes:
    return gzip.compress(_parts().files[name], mtime=0)


def overview_paths(accept_language: str) -> list[str]:
    """The live documents that decide the overview's layout; one that came later would shift it."""
    codes = (tag.strip()[:2] for tag in accept_language.split(","))
    language = next((code for code in codes if f"texts/{code}.js" in _parts().files), "en")
    return [
        "/api/fleet",
        "/api/new-pcs",
        "/api/first-steps",
        f"/api/conditions?language={language}",
    ]


@router.api_route("/", methods=["GET", "HEAD"], include_in_schema=False)
async def page(
    request: Request, web: UseWeb, if_none_match: Annotated[str, Header()] = ""
) -> Response:
    """Serve the web UI's HTML page."""
    cookie = sent_cookie(headers_of(request.scope), cookie_name(web.services.settings))
    if cookie and web.keys.get(web.sign_ins.holder(cookie)):
        # A large fleet takes about as long to read as the browser needs for the scripts.
        for path in overview_paths(request.headers.get("accept-language", "")):
            web.feeds.prefetch(path)
    parts = _parts()
    tag = f'"{parts.version}"'
    headers = {
        "Content-Security-Policy": CONTENT_SECURITY_POLICY,
        "Cache-Control": "no-cache",
        "ETag": tag,
    }
    # A compressing proxy marks the tag as weak.
    if tag in [each.strip().removeprefix("W/") for each in if_none_match.split(",")]:
        return Response(status_code=304, headers=headers)
    return Response(parts.html, media_type="text/html; charset=utf-8", headers=headers)


@router.api_route("/trust", methods=["GET", "HEAD"], include_in_schema=False)
def trust(web: UseWeb) -> Response:
    """Serve the steps to HTTPS. Their script asks for this path over HTTPS until that works."""
    pages = https_urls(web.services.settings, datetime.now(UTC))
    if not pages:  # no CA to install: the page is on loopback, or under a name of the owner's
        return RedirectResponse("./")
    html = (STATIC / "trust.html").read_text(encoding="utf-8")
    html = html.replace('"static/', f'"static/{_parts().version}/')
    probed = " ".join(("connect-src", *(f"{each}/trust" for each in pages)))
    headers = {
        "Content-Security-Policy": CONTENT_SECURITY_POLICY.replace("connect-src 'self'", probed),
        "Cross-Origin-Resource-Policy": "cross-origin",
    }
    return HTMLResponse(html.replace("$pages", escape(" ".join(pages))), headers=headers)


@router.api_route("/static/{version}/{name:path}", methods=["GET", "HEAD"], include_in_schema=False)
async def part(version: str, name: str, accept_encoding: Annotated[str, Header()] = "") -> Response:
    """Serve a static asset."""
    parts = _parts()
    if version != parts.version or name not in parts.files:
        raise UnknownFile(
            "The requested file is not part of this version of the web page.",
            remedy="Reload the page.",
        )
    headers = {"Cache-Control": "public, max-age=31536000, immutable", "Vary": "Accept-Encoding"}
    media_type = _MEDIA_TYPES[Path(name).suffix]
    if "gzip" in accept_encoding:
        headers["Content-Encoding"] = "gzip"
        return Response(_compressed(name), media_type=media_type, headers=headers)
    return Response(parts.files[name], media_type=media_type, headers=headers)


@router.api_route("/healthz", methods=["GET", "HEAD"], include_in_schema=False)
async def healthz() -> dict[str, str]:
    """Answer a liveness probe."""
    return {"status": "alive"}
