"""What the local network may ask for: the paths that nginx serves on a control node."""

from pathlib import Path

from starlette.exceptions import HTTPException
from starlette.responses import FileResponse
from starlette.staticfiles import StaticFiles
from starlette.types import ASGIApp, Receive, Scope, Send

from fleet.base.web.boundary import Boundary
from fleet.home.settings import Settings
from fleet.machines.installation import assets
from netboot import problems

_FILES = ("/assets/", "/debian/")
_API = ("/boot/", "/api/", "/first-boot/")
_PROBES = frozenset({"/healthz", "/readyz"})
_HEADERS = {"X-Content-Type-Options": "nosniff"}
# Each chunk is read in a thread, and on a busy host every switch between threads has to wait.
_CHUNK = 1 << 20


class Gate:
    """ASGI application: boot assets over HTTP and HTTPS, and `api` over HTTPS only.

    Files bypass the API's rate limit: one installation fetches hundreds of them.
    """

    def __init__(self, settings: Settings, api: ASGIApp) -> None:
        self._settings = settings
        self._api = api
        self._own = Boundary(self._serve, problems.PROBLEMS, _HEADERS)

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        is_allowed = scope["scheme"] == "https" and _is_api(scope["path"])
        await (self._api if is_allowed else self._own)(scope, receive, send)

    async def _serve(self, scope: Scope, receive: Receive, send: Send) -> None:
        if _is_api(scope["path"]):
            raise problems.HttpsNeeded(
                "Plain HTTP serves only boot files and packages.",
                remedy=f"Use {self._settings.api_url}.",
            )
        folder, name = _locate(self._settings, scope["path"])
        # StaticFiles refuses names and links that lead out of the folder.
        response = await StaticFiles(directory=folder, check_dir=False).get_response(name, scope)
        if isinstance(response, FileResponse):
            response.chunk_size = _CHUNK
        await response(scope, receive, send)


def _is_api(path: str) -> bool:
    return path.startswith(_API) or path in _PROBES


def _locate(settings: Settings, path: str) -> tuple[Path, str]:
    """The folder of an assets version, and a file's name in it. Raises HTTPException (404)."""
    if not path.startswith(_FILES):
        raise HTTPException(404)
    if path.startswith("/debian/"):
        return assets.live_dir(settings) / "debian", path.removeprefix("/debian/")
    version, _, name = path.removeprefix("/assets/").partition("/")
    if version == assets.LIVE:
        return assets.live_dir(settings), name
    try:
        return assets.version_dir(settings, version), name
    except assets.AssetsUnusable:
        raise HTTPException(404) from None
