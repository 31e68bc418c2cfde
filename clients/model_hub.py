"""Model files from the Hugging Face Hub, or from the owner's `models_folder`. Blocking.

huggingface_hub sends the token (`HF_TOKEN` or `hf auth login`), waits as long as a 429 asks, and
retries network and server errors. It does not retry 401, 403 or 404.
"""

import os
import re
from collections.abc import Callable, Iterator
from contextlib import contextmanager, suppress
from http import HTTPStatus
from pathlib import Path
from typing import Any
from urllib.parse import urlsplit

import huggingface_hub as hub
from pydantic import Field

from clients.errors import NotFound, Refused, ServiceUnreachable
from fleet.base.checksums import sha256_of
from fleet.base.frozen import Frozen
from fleet.home.settings import Settings
from fleet.models.description import _HUB, HubFile
from standalone.base.errors import MusterError, SetupFailed

Progress = Callable[[str, int | None], None]

_COMMIT = re.compile("[0-9a-f]{40}")
_TRUE = {"1", "ON", "YES", "TRUE"}
_MAX_COMMITS = 200
_LIST_SECONDS = 20.0


class Offline(SetupFailed):
    slug = "offline"
    title = "A model is missing, and downloads are turned off"


class Location(Frozen):
    """How to request a file. `headers` may contain the owner's token."""

    url: str
    size: int | None = None
    sha256: str | None = None
    headers: dict[str, str] = Field(default_factory=dict[str, str], repr=False)


def is_offline(settings: Settings) -> bool:
    """Whether the setting `offline` or `HF_HUB_OFFLINE` forbids downloads."""
    return bool(settings.offline) or os.environ.get("HF_HUB_OFFLINE", "").upper() in _TRUE


def _require_online(settings: Settings, what: object, hint: str = "") -> None:
    """Raise Offline, naming the missing file, if downloads are forbidden."""
    if is_offline(settings):
        cause = "the setting `offline`" if settings.offline else "HF_HUB_OFFLINE"
        raise Offline(
            f"{what} is not on this host, and {cause} forbids downloading it.",
            remedy=f"Turn off {cause}, or {hint or _folder_hint(settings, what)}.",
        )


def find(settings: Settings, wanted: HubFile) -> Path | None:
    """Return the file from `models_folder` or the cache, unverified and without any request."""
    return next(_copies(settings, wanted), None)


def download(settings: Settings, wanted: HubFile, progress: Progress = lambda *_: None) -> Path:
    """Return the file, verified if it has a `sha256`; download it unless it is on this host.

    Raises Offline, ServiceUnreachable, Refused, NotFound, or SetupFailed (wrong content, full
    disk).
    """

    def fetch(source: HubFile) -> str:
        return hub.hf_hub_download(
            source.repo,
            source.file,
            revision=source.revision,
            cache_dir=_cache(settings),
            endpoint=_endpoint(),
            tqdm_class=_progress_bar(f"downloading {wanted}", progress),
        )

    with _translated_errors(settings, wanted):
        for path in _copies(settings, wanted):
            is_cached = path.is_relative_to(_cache(settings))
            if _matches(path, wanted):
                return _under_pinned_commit(settings, wanted, path) if is_cached else path
            if not is_cached:
                raise SetupFailed(
                    f"{path} is damaged or another version: its SHA-256 is not {wanted.sha256}.",
                    remedy=f"Replace it with the file of revision {wanted.revision}, or delete it.",
                )
            path.resolve().unlink(missing_ok=True)
        _require_online(settings, wanted)
        progress(f"downloading {wanted}", 0)
        path = Path(_at_commit_or_main(wanted, fetch))
        if not _matches(path, wanted):
            path.resolve().unlink(missing_ok=True)
            raise SetupFailed(
                f"{_host()} sent a wrong file for {wanted}: its SHA-256 is not {wanted.sha256}.",
                remedy="The file was deleted. Check HF_ENDPOINT and your proxy, then try again.",
            )
        return _under_pinned_commit(settings, wanted, path)


def locate(settings: Settings, wanted: HubFile) -> Location:
    """Return a large file's URL at the newest commit that matches the pinned SHA-256.

    For callers that read only the file's start, or resume a download after a restart:
    huggingface_hub does neither. Raises like `download`.
    """
    from huggingface_hub.errors import EntryNotFoundError  # noqa: PLC0415
    from huggingface_hub.utils import build_hf_headers  # noqa: PLC0415

    def url(revision: str) -> str:
        return hub.hf_hub_url(wanted.repo, wanted.file, revision=revision, endpoint=_endpoint())

    def search(source: HubFile) -> Location | None:
        for revision in _revisions(source):
            with suppress(EntryNotFoundError):
                found = hub.get_hf_file_metadata(url(revision), retry_on_errors=True)
                # The ETag of a large file is its SHA-256.
                if wanted.sha256 in {None, found.etag}:
                    pinned = url(found.commit_hash or revision)
                    sha256 = found.etag if re.fullmatch("[0-9a-f]{64}", found.etag or "") else None
                    headers = build_hf_headers()
                    return Location(url=pinned, size=found.size, sha256=sha256, headers=headers)
        return None

    _require_online(settings, wanted)
    with _translated_errors(settings, wanted):
        if location := _at_commit_or_main(wanted, search):
            return location
    version = f" with the SHA-256 {wanted.sha256}" if wanted.sha256 else ""
    raise NotFound(
        f"{_host()} has no {wanted}{version}.",
        remedy=f"Choose another model, or {_folder_hint(settings, wanted)}.",
    )


def list_files(settings: Settings, repo: str) -> dict[str, int]:
    """The paths of a repository's files, with their sizes or 0. Raises like `download`."""
    hint = "download its GGUF file yourself and add that by its path"
    _require_online(settings, repo, hint)
    with _translated_errors(settings, repo, hint):
        found = hub.HfApi(_endpoint()).model_info(repo, timeout=_LIST_SECONDS, files_metadata=True)
    return {each.rfilename: each.size or 0 for each in found.siblings or ()}


def _at_commit_or_main[T](wanted: HubFile, request: Callable[[HubFile], T]) -> T:
    """Make a request, and repeat it for `main` if the hub does not know the pinned commit."""
    try:
        return request(wanted)
    except OSError as error:
        # A mirror's 404 lacks the header that would make it a RevisionNotFoundError.
        if _status(error) != HTTPStatus.NOT_FOUND or not _COMMIT.fullmatch(wanted.revision):
            raise
    return request(wanted.model_copy(update={"revision": "main"}))


def _copies(settings: Settings, wanted: HubFile) -> Iterator[Path]:
    """Yield the owner's copy of a file, the cached one, and those cached for other commits."""
    if settings.models_folder and (own := settings.models_folder / str(wanted)).is_file():
        yield own
    cached = hub.try_to_load_from_cache(wanted.repo, wanted.file, _cache(settings), wanted.revision)
    if isinstance(cached, str):
        yield Path(cached)
    if _COMMIT.fullmatch(wanted.revision):
        commits = sorted(_snapshots(settings, wanted).glob("*"))
        yield from filter(Path.is_file, (commit / wanted.file for commit in commits))


def _under_pinned_commit(settings: Settings, wanted: HubFile, path: Path) -> Path:
    """Link a cached file into the pinned commit's folder: a model's files must be side by side."""
    link = _snapshots(settings, wanted) / wanted.revision / wanted.file
    if link == path or not _COMMIT.fullmatch(wanted.revision):
        return path
    with suppress(OSError):  # the cache may be read-only
        link.parent.mkdir(parents=True, exist_ok=True)
        if not link.exists():
            link.unlink(missing_ok=True)
            link.symlink_to(os.path.relpath(path.resolve(), link.parent.resolve()))
    return link if link.resolve() == path.resolve() else path


def _snapshots(settings: Settings, wanted: HubFile) -> Path:
    return _cache(settings) / f"models--{wanted.repo.replace('/', '--')}" / "snapshots"


def _revisions(wanted: HubFile) -> Iterator[str]:
    """Yield the named revision, then its commit history, which is fetched lazily."""
    yield wanted.revision
    if wanted.sha256:
        commits = hub.HfApi(_endpoint()).list_repo_commits(wanted.repo, revision=wanted.revision)
        yield from (commit.commit_id for commit in commits[1:_MAX_COMMITS])


def _matches(path: Path, wanted: HubFile) -> bool:
    return wanted.sha256 is None or sha256_of(path) == wanted.sha256


def _progress_bar(what: str, progress: Progress) -> Any:
    """A tqdm class that calls `progress` instead of drawing."""
    from tqdm import tqdm  # noqa: PLC0415

    class Bar(tqdm):
        def __init__(self, **options: Any) -> None:
            super().__init__(total=options["total"], disable=True)

        def update(self, n: float | None = 1) -> None:
            self.n += n or 0
            progress(what, min(99, int(self.n * 100 / self.total)) if self.total else None)

        def update_transfer(self, *_: Any, **__: Any) -> None:
            """Ignore Xet transfer updates, which would otherwise open a second progress bar."""

        set_transfer_postfix_str = update_transfer

    return Bar


@contextmanager
def _translated_errors(settings: Settings, wanted: object, hint: str = "") -> Iterator[None]:
    import httpx2  # noqa: PLC0415

    try:
        yield
    except (httpx2.HTTPError, OSError, RuntimeError, ValueError) as error:
        raise _explain(error, wanted, hint or _folder_hint(settings, wanted)) from None


def _explain(error: Exception, wanted: object, hint: str) -> MusterError:
    """Translate a huggingface_hub error, whose message may contain signed URLs."""
    if isinstance(error, OSError) and error.errno:
        return SetupFailed(
            f"{wanted} could not be stored or read: {error}.",
            remedy="Free some space, or set MUSTER_CACHE_DIR to a writable folder.",
        )
    cause, status = error.__cause__ or error, _status(error)
    reason = f"HTTP {status}" if status else re.sub(r"\w+://\S+", "…", str(cause))[:200]
    detail = f"{wanted} could not be downloaded from {_host()}: {reason.rstrip('.') or 'timeout'}."
    match status:
        case HTTPStatus.UNAUTHORIZED | HTTPStatus.FORBIDDEN:
            remedy = "Check its name. If it is gated or private, request access and set HF_TOKEN"
            return Refused(detail, remedy=f"{remedy}. If your network blocks it, {hint}.")
        case HTTPStatus.NOT_FOUND:
            return NotFound(detail, remedy=f"Check its name and HF_ENDPOINT, or {hint}.")
        case HTTPStatus.TOO_MANY_REQUESTS:
            remedy = "Try again in five minutes, or set HF_TOKEN for a higher rate limit."
            return ServiceUnreachable(detail, remedy=remedy)
        case _:
            remedy = f"Check the network, set HF_ENDPOINT to a mirror, or {hint}."
            return ServiceUnreachable(detail, remedy=remedy)


def _status(error: Exception) -> int | None:
    return getattr(getattr(error.__cause__ or error, "response", None), "status_code", None)


def _folder_hint(settings: Settings, what: object) -> str:
    return f"copy the file to {settings.models_folder or '$MUSTER_MODELS_FOLDER'}/{what}"


def _cache(settings: Settings) -> Path:
    return settings.cache_dir / "hub"


def _endpoint() -> str:
    return (os.environ.get("HF_ENDPOINT") or _HUB).rstrip("/")


def _host() -> str:
    return urlsplit(_endpoint()).hostname or "HF_ENDPOINT"
