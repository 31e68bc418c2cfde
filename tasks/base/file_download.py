"""Download a large file from the Internet: retry, and report its progress.

After an interruption the file stays in `<target>.part`, and the next attempt continues there.
"""

import re
import time
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import IO
from urllib.parse import urlsplit

import httpx

from clients.download import (
    DownloadError,
    Interrupted,
    Refused,
    WrongHash,
    WrongSize,
    answer_to,
    download,
    extent,
)
from clients.model_hub import Location
from tasks.base.cache import SPARE_ROOM, Progress, require_room
from tasks.base.pip_download import DownloadFailed, HashMismatch

_READ_TIMEOUT = 30.0
# Attempts in a row without any new data.
_ATTEMPTS = 4
_FIRST_PAUSE = 0.5
_MAX_WAIT = 600
_ANOTHER = "another model with `muster model use`"
_REMEDIES = {
    401: "The server requires a login. Download the file yourself and add it by its path.",
    403: "Check that you have access to the file, and that no proxy blocks it.",
    404: "Check the URL.",
    429: "The server is limiting requests. Try again in a few minutes.",
}


class DownloadRefused(DownloadFailed):
    """The server does not have the file or denies access, so retrying soon is useless."""


def download_file(
    source: Location,
    target: Path,
    progress: Progress,
    *,
    what: str,
    sha256: str | None,
    size: int | None = None,
    pause: float = _FIRST_PAUSE,
) -> str:
    """Download `source` to `target`; returns the file's SHA-256.

    `size` (bytes) and `sha256` are the expected values, if known. Raises DownloadFailed if the
    server is unreachable, refuses or disconnects (the partial file is kept); HashMismatch for wrong
    content (the file is deleted); SetupFailed if the disk is full.
    """
    part = target.with_name(f"{target.name}.part")
    part.parent.mkdir(parents=True, exist_ok=True)
    host = urlsplit(source.url).hostname or source.url
    stalled = 0
    with _client(source) as client:
        while True:
            before = _length(part)
            try:
                with _appending(part, what) as file:
                    found = download(
                        client,
                        source.url,
                        file,
                        sha256=sha256,
                        size=size or source.size,
                        progress=_meter(part.parent, what, progress),
                    )
                break
            except WrongHash as error:
                part.unlink()
                raise HashMismatch(
                    f"{host} sent a wrong file for {what}: {error}. It was deleted.",
                    remedy=f"Try again; if it happens again, choose {_ANOTHER}.",
                ) from error
            except WrongSize as error:
                raise DownloadFailed(
                    f"{host} offers a wrong file for {what}: {error}.", remedy=f"Choose {_ANOTHER}."
                ) from error
            except DownloadError as error:
                stalled = 0 if _length(part) > before else stalled + 1
                if stalled >= _ATTEMPTS or not _may_pass(error):
                    raise _failed(what, host, error, _length(part)) from error
                if wait := _requested_wait(error):
                    progress(f"waiting {wait} s, as {host} requests", None)
                time.sleep(max(wait, pause * 2**stalled))
    part.replace(target)
    return found


@contextmanager
def beginning(
    source: Location, *, what: str
) -> Iterator[tuple[Callable[[int], bytes], int | None]]:
    """Stream a remote file from its start; yields a read function and the file's length.

    Raises DownloadFailed.
    """
    url = source.url
    host, kept = urlsplit(url).hostname or url, bytearray()
    try:
        with _client(source) as client, answer_to(client, "GET", url) as response:
            pieces = response.iter_raw()

            def read(count: int) -> bytes:
                while len(kept) < count and (piece := next(pieces, b"")):
                    kept.extend(piece)
                taken = bytes(kept[:count])
                del kept[:count]
                return taken

            yield read, extent(response)[1]
    except DownloadError as error:
        raise _failed(what, host, error) from error


def _client(source: Location) -> httpx.Client:
    # httpx drops the Authorization header when a redirect leads to another origin.
    return httpx.Client(follow_redirects=True, timeout=_READ_TIMEOUT, headers=source.headers)


def _may_pass(error: DownloadError) -> bool:
    if isinstance(error, Refused):
        return (
            error.response.is_server_error
            or error.response.status_code == httpx.codes.TOO_MANY_REQUESTS
        )
    return isinstance(error, Interrupted)


def _requested_wait(error: DownloadError) -> int:
    """Seconds to wait according to Retry-After, or to the RateLimit header of a 429."""
    if not isinstance(error, Refused):
        return 0
    response = error.response
    found = re.fullmatch(r"([0-9]{1,9})", response.headers.get("Retry-After", ""))
    if not found and response.status_code == httpx.codes.TOO_MANY_REQUESTS:
        found = re.search(r"\bt=([0-9]{1,9})", response.headers.get("RateLimit", ""))
    return min(int(found[1]), _MAX_WAIT) if found else 0


@contextmanager
def _appending(part: Path, what: str) -> Iterator[IO[bytes]]:
    """Open the partial file. It is removed again if nothing has arrived."""
    try:
        with part.open("a+b") as file:
            yield file
    except OSError:
        require_room(part.parent, what, SPARE_ROOM)  # the usual cause
        raise
    except DownloadError:
        if not _length(part):
            part.unlink(missing_ok=True)
        raise


def _meter(folder: Path, what: str, progress: Progress) -> Callable[[int, int | None], None]:
    """Follow one attempt: check the free space at its start, and report each new percent."""
    reported: tuple[str, int | None] | None = None

    def note(done: int, total: int | None) -> None:
        nonlocal reported
        if done == total:
            step = (f"verifying {what}", None)
        else:
            if reported is None:
                require_room(folder, what, (total or done) - done + SPARE_ROOM)
            step = (f"downloading {what}", min(99, done * 100 // total) if total else None)
        if step != reported:
            progress(*(reported := step))

    return note


def _length(path: Path) -> int:
    return path.stat().st_size if path.exists() else 0


def _failed(what: str, host: str, error: DownloadError, kept: int = 0) -> DownloadFailed:
    status = error.response.status_code if isinstance(error, Refused) else 0
    return (DownloadRefused if status in {401, 403, 404} else DownloadFailed)(
        f"{what} could not be downloaded from {host}: {error}.",
        remedy=_REMEDIES.get(status, "Check this host's Internet connection.")
        + (f" The next attempt continues after {kept >> 20} MiB." if kept >> 20 else ""),
    )
