"""Download a large file from the Internet: resume, check the size, verify the hash.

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

from clients.model_hub import Location
from fleet.base.checksums import sha256_of
from tasks.base.cache import SPARE_ROOM, Progress, require_room
from tasks.base.pip_download import DownloadFailed, HashMismatch

_READ_TIMEOUT = 30.0
# Attempts in a row without any new data.
_ATTEMPTS = 4
_FIRST_PAUSE = 0.5
_MAX_WAIT = 600
_REMEDIES = {
    401: "The server requires a login. Download the file yourself and add it by its path.",
    403: "Check that you have access to the file, and that no proxy blocks it.",
    404: "Check the URL.",
    429: "The server is limiting requests. Try again in a few minutes.",
}
_RANGE = re.compile(r"bytes (?P<start>\d+)-\d+/(?P<total>\d+)")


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
    url, size = source.url, size or source.size
    host = urlsplit(url).hostname or url
    stalled, last, code = 0, "", 0
    with _client(source) as client:
        while True:
            before, wait = _length(part), 0
            try:
                if _resume(client, url, part, size, progress, what):
                    break
                last = "the connection ended early"
            except httpx.HTTPStatusError as error:
                code, wait = error.response.status_code, _requested_wait(error.response)
                last = f"it answered {code} {error.response.reason_phrase}".rstrip()
                if not error.response.is_server_error and code != httpx.codes.TOO_MANY_REQUESTS:
                    raise _failed(what, host, last, part, code) from error
            except httpx.HTTPError as error:
                last, code = str(error) or type(error).__name__, 0
            stalled = 0 if _length(part) > before else stalled + 1
            if stalled >= _ATTEMPTS:
                raise _failed(what, host, last, part, code)
            if wait:
                progress(f"waiting {wait} s, as {host} requests", None)
            time.sleep(max(wait, pause * 2**stalled))
    progress(f"verifying {what}", None)
    found = sha256_of(part)
    if sha256 is not None and found != sha256:
        part.unlink()
        raise HashMismatch(
            f"{host} sent a wrong file for {what}: its SHA-256 is {found}, not {sha256}. "
            "It was deleted.",
            remedy="Try again; if it happens again, choose another model with `muster model use`.",
        )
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
        with (
            _client(source) as client,
            client.stream("GET", url, headers={"Accept-Encoding": "identity"}) as response,
        ):
            response.raise_for_status()
            pieces = response.iter_raw()

            def read(count: int) -> bytes:
                while len(kept) < count and (piece := next(pieces, b"")):
                    kept.extend(piece)
                taken = bytes(kept[:count])
                del kept[:count]
                return taken

            yield read, _extent(response, 0)[1]
    except httpx.HTTPStatusError as error:
        reason = f"it answered {error.response.status_code}"
        raise _failed(what, host, reason, status=error.response.status_code) from error
    except httpx.HTTPError as error:
        raise _failed(what, host, str(error) or type(error).__name__) from error


def _client(source: Location) -> httpx.Client:
    # httpx drops the Authorization header when a redirect leads to another origin.
    return httpx.Client(follow_redirects=True, timeout=_READ_TIMEOUT, headers=source.headers)


def _requested_wait(response: httpx.Response) -> int:
    """Seconds to wait according to Retry-After, or to the RateLimit header of a 429."""
    found = re.fullmatch(r"([0-9]{1,9})", response.headers.get("Retry-After", ""))
    if not found and response.status_code == httpx.codes.TOO_MANY_REQUESTS:
        found = re.search(r"\bt=([0-9]{1,9})", response.headers.get("RateLimit", ""))
    return min(int(found[1]), _MAX_WAIT) if found else 0


def _resume(
    client: httpx.Client, url: str, part: Path, size: int | None, progress: Progress, what: str
) -> bool:
    """Resume a partial download; return whether the file is now complete."""
    have = _length(part)
    if size is not None and have == size:
        return True
    headers = {"Accept-Encoding": "identity"} | ({"Range": f"bytes={have}-"} if have else {})
    with client.stream("GET", url, headers=headers) as response:
        if response.status_code == httpx.codes.REQUESTED_RANGE_NOT_SATISFIABLE:
            part.unlink()  # longer than the file, so it belongs to another one
            return False
        response.raise_for_status()
        start, total = _extent(response, have)
        if size is not None and total not in {None, size}:
            raise DownloadFailed(
                f"The server's file for {what} has {total} bytes instead of {size}.",
                remedy="This is not the expected file. Choose another model with `muster model "
                "use`.",
            )
        total = total or size
        require_room(part.parent, what, (total or 0) - start + SPARE_ROOM)
        with part.open("r+b" if part.exists() else "wb") as file:
            file.truncate(start)
            file.seek(start)
            _write(response, file, total, progress, f"downloading {what}")
    return _length(part) == total if total is not None else True


def _write(
    response: httpx.Response, file: IO[bytes], total: int | None, progress: Progress, what: str
) -> None:
    reported = None
    for piece in response.iter_raw():
        try:
            file.write(piece)
            file.flush()
        except OSError:
            require_room(Path(file.name).parent, what, SPARE_ROOM)  # the usual cause
            raise
        percent = min(99, file.tell() * 100 // total) if total else None
        if percent != reported:
            reported = percent
            progress(what, percent)


def _extent(response: httpx.Response, have: int) -> tuple[int, int | None]:
    """Return the response's start offset and the total file size. Pure."""
    if response.status_code == httpx.codes.PARTIAL_CONTENT:
        found = _RANGE.fullmatch(response.headers.get("Content-Range", ""))
        if found is not None and int(found["start"]) == have:
            return have, int(found["total"])
        raise httpx.RemoteProtocolError("the server sent a different byte range than requested")
    length = response.headers.get("Content-Length", "")
    return 0, int(length) if length.isdigit() else None


def _length(path: Path) -> int:
    return path.stat().st_size if path.exists() else 0


def _failed(
    what: str, host: str, reason: str, part: Path | None = None, status: int = 0
) -> DownloadFailed:
    kept = _length(part) if part else 0
    return (DownloadRefused if status in {401, 403, 404} else DownloadFailed)(
        f"{what} could not be downloaded from {host}: {reason}.",
        remedy=_REMEDIES.get(status, "Check this host's Internet connection.")
        + (f" The next attempt continues after {kept >> 20} MiB." if kept >> 20 else ""),
    )
