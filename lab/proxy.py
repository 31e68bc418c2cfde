"""`python -m lab.proxy`: serve package archives, and nothing else, to lab machines.

The proxy listens on the gateway in the laboratory's namespace and connects from the host's network,
so machines need no route to the outside. They ask for

    http://<gateway>:3142/debian/…            Debian
    http://<gateway>:3142/debian-security/…   its security updates
    http://<gateway>:3142/hashicorp/…         Consul and Nomad

Its process also hosts the Wake-on-LAN listener, because every laboratory has one proxy.
"""

import asyncio
import contextlib
import logging
import socket
import ssl
import sys
from collections.abc import AsyncIterator, Callable
from dataclasses import dataclass, field
from functools import partial
from pathlib import Path

import httpx
import uvicorn
from starlette.applications import Starlette
from starlette.requests import Request
from starlette.responses import FileResponse, PlainTextResponse, Response, StreamingResponse
from starlette.routing import Route

from fleet.base.host.namespaces import open_listening_socket
from fleet.home.apt.sources import Mirrors, apt_proxy, find_mirrors
from fleet.home.settings import Settings, load_settings
from lab import wake
from lab.addresses import PROXY_PORT, lab_names, lab_subnet
from lab.proxy_cache import ArchiveCache, NotInArchive, UpstreamFailed, check_path, never_changes
from lab.proxy_process import record_proxy
from lab.store import fallback_folder
from standalone.base.errors import MusterError

log = logging.getLogger(__name__)

_TIMEOUT = httpx.Timeout(60.0, connect=15.0)
_PASSED_ON = ("if-modified-since", "if-none-match")
_PASSED_BACK = ("content-type", "content-length", "last-modified", "etag")
_PASSED_STATUS = frozenset({200, 304, 404})


@dataclass(frozen=True)
class Fallback:
    """A local repository that replaces HashiCorp's. Once built it stays in use, because the
    machines trust its key and have pinned its versions.
    """

    folder: Path
    build: Callable[[], None] | None = None
    _lock: asyncio.Lock = field(default_factory=asyncio.Lock)

    async def answer(self, path: str) -> Response:
        """Serve the file at a validated path, building the repository first if necessary."""
        async with self._lock:
            if self.build and not self.folder.exists():
                try:
                    await asyncio.to_thread(self.build)
                except MusterError as error:
                    log.error("%s", error)
                    return _say(502, error.detail)
        file = self.folder / path
        return FileResponse(file) if file.is_file() else _say(404, f"There is no /{path}.")


@dataclass(frozen=True)
class Archives:
    """Answers requests from the cache or from the mirrors."""

    mirrors: dict[str, str]
    cache: ArchiveCache
    client: httpx.AsyncClient
    fallback: Fallback | None = None

    async def answer(self, request: Request) -> Response:
        """Answer GET and HEAD for `/<archive>/<path>`."""
        archive, path = request.path_params["archive"], request.path_params["path"]
        mirror = self.mirrors.get(archive)
        if mirror is None:
            known = " and ".join(f"/{name}/" for name in self.mirrors)
            return _say(404, f"This proxy serves only {known}.")
        try:
            url = f"{mirror}/{check_path(path)}"
        except ValueError as error:
            return _say(400, f"Refused: {error}.")
        fallback = self.fallback if archive == "hashicorp" else None
        if fallback and fallback.folder.exists():
            return await fallback.answer(path)
        response = await self._from_mirror(request, archive, path, url)
        # The signing key is the first thing that a machine requests.
        if (
            fallback
            and fallback.build
            and path == "gpg"
            and httpx.codes.is_error(response.status_code)
        ):
            return await fallback.answer(path)
        return response

    async def _from_mirror(self, request: Request, archive: str, path: str, url: str) -> Response:
        try:
            if never_changes(path):
                return FileResponse(await self.cache.get(archive, path, url))
            return await self._pass_through(request, url)
        except NotInArchive:
            return _say(404, f"The mirror has no /{archive}/{path}.")
        except UpstreamFailed as error:
            log.warning("%s: %s", url, error)
            return _say(502, f"The mirror failed for /{archive}/{path}: {error}.")

    async def _pass_through(self, request: Request, url: str) -> Response:
        """Fetch a mutable file, such as InRelease, from the mirror without caching it."""
        headers = {name: request.headers[name] for name in _PASSED_ON if name in request.headers}
        try:
            outgoing = self.client.build_request(request.method, url, headers=headers)
            upstream = await self.client.send(outgoing, stream=True)
        except httpx.HTTPError as error:
            raise UpstreamFailed(f"{type(error).__name__} {error}".strip()) from error
        if upstream.status_code not in _PASSED_STATUS:
            await upstream.aclose()
            raise UpstreamFailed(f"it answered {upstream.status_code}")
        back = {name: upstream.headers[name] for name in _PASSED_BACK if name in upstream.headers}
        return StreamingResponse(_body(upstream), status_code=upstream.status_code, headers=back)


def make_app(
    mirrors: Mirrors, cache: ArchiveCache, *, hashicorp: str, fallback: Fallback | None = None
) -> Starlette:
    """Create the proxy's ASGI application, which closes the cache's client on shutdown."""

    @contextlib.asynccontextmanager
    async def lifespan(_: Starlette) -> AsyncIterator[None]:
        cache.remove_stale()
        yield
        await cache.client.aclose()

    by_name = {
        "debian": mirrors.debian,
        "debian-security": mirrors.security,
        "hashicorp": hashicorp.rstrip("/"),
    }
    archives = Archives(by_name, cache, cache.client, fallback)
    routes = [
        Route("/healthz", _healthz, methods=["GET"]),
        Route("/{archive}/{path:path}", archives.answer, methods=["GET"]),  # and HEAD
    ]
    return Starlette(routes=routes, lifespan=lifespan)


def make_client() -> httpx.AsyncClient:
    """The client for the mirrors, with the host's certificates and its HTTP proxy, if any."""
    return httpx.AsyncClient(
        proxy=apt_proxy(),
        timeout=_TIMEOUT,
        verify=ssl.create_default_context(),
        follow_redirects=True,
        headers={"Accept-Encoding": "identity", "User-Agent": "muster-lab"},
    )


def listen(settings: Settings) -> socket.socket:
    """The proxy's socket on the gateway. Raises SetupFailed if the network is down."""
    netns = lab_names(settings.home).netns
    return open_listening_socket(netns, lab_subnet(settings).gateway, PROXY_PORT)


def main(arguments: list[str], build_fallback: Callable[[Settings], None] | None = None) -> int:
    """Serve until SIGTERM; `--standalone` means that no supervisor restarts this process."""
    logging.basicConfig(level=logging.WARNING, format="%(asctime)s %(levelname)s %(message)s")
    settings = load_settings()
    try:
        mirrors = find_mirrors(settings)
        opened = listen(settings)
        wake.start_listener(settings)
        record_proxy(settings, standalone="--standalone" in arguments)
    except MusterError as error:
        log.error("%s", error)
        return 1
    cache = ArchiveCache(settings.cache_dir / "archives", make_client())
    build = partial(build_fallback, settings) if build_fallback else None
    fallback = Fallback(fallback_folder(settings), build)
    app = make_app(mirrors, cache, hashicorp=settings.hashicorp_mirror, fallback=fallback)
    config = uvicorn.Config(app, log_config=None, access_log=False, timeout_graceful_shutdown=2)
    uvicorn.Server(config).run(sockets=[opened])
    return 0


async def _healthz(_: Request) -> Response:
    return PlainTextResponse("muster lab proxy\n")


async def _body(upstream: httpx.Response) -> AsyncIterator[bytes]:
    """Forward bytes; an error closes the connection, so the client notices missing bytes."""
    try:
        async for chunk in upstream.aiter_raw():
            yield chunk
    finally:
        await upstream.aclose()


def _say(status: int, text: str) -> Response:
    return PlainTextResponse(f"{text}\n", status_code=status)


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
