"""Download a file over HTTP, within a size limit and a deadline; resume it, and verify its hash.

The caller's client decides on proxies, logins, certificates and redirects, and the caller on
retries. An error here is a clause without the URL, which may contain a password.
"""

import hashlib
import math
import os
import re
import time
from collections.abc import Callable, Iterator, Mapping
from contextlib import contextmanager
from typing import IO

import httpx

_BLOCK = 1 << 20
_RANGE = re.compile(r"bytes (?P<start>\d+)-\d+/(?P<total>\d+)")


class DownloadError(Exception):
    """Why a file did not arrive."""


class Interrupted(DownloadError):
    """The connection failed or ended early. Another attempt continues where this one stopped."""


class Refused(DownloadError):
    """The server answered with something else than the file."""

    def __init__(self, response: httpx.Response) -> None:
        code = response.status_code
        super().__init__(f"it answered {code} {httpx.codes.get_reason_phrase(code)}".rstrip())
        self.response = response


class TooSlow(DownloadError):
    """The deadline has passed."""


class WrongSize(DownloadError):
    """The file exceeds the limit, or does not have the expected size."""


class WrongHash(DownloadError):
    """The file does not have the expected content."""


def download(
    client: httpx.Client,
    url: str,
    file: IO[bytes],
    *,
    sha256: str | None = None,
    size: int | None = None,
    limit: int | None = None,
    seconds: float = math.inf,
    headers: Mapping[str, str] | None = None,
    progress: Callable[[int, int | None], None] = lambda _done, _total: None,
) -> str:
    """Complete `file` from `url`, and return its SHA-256. Raises DownloadError.

    `sha256` and `size` are the expected values, if known. The file never grows beyond `size` or
    `limit` bytes. `progress` gets the bytes so far and their total, if known: before the first
    write, after each one, and before the hash is computed. It may raise to end the download.
    """
    deadline = time.monotonic() + seconds
    have = file.seek(0, os.SEEK_END)
    if have != size:
        resume = {"Range": f"bytes={have}-"} if have else {}
        with answer_to(client, "GET", url, {**(headers or {}), **resume}) as response:
            if response.status_code == httpx.codes.REQUESTED_RANGE_NOT_SATISFIABLE:
                file.truncate(0)  # longer than the server's file, so it belongs to another one
            have, total = extent(response, have)
            if size is not None and total not in {None, size}:
                raise WrongSize(f"it has {total} bytes instead of {size}")
            total = total or size
            _require_within(total or 0, size, limit)
            file.truncate(file.seek(have))
            progress(have, total)
            for piece in response.iter_raw():
                _require_within(have + len(piece), size, limit)
                if time.monotonic() > deadline:
                    raise TooSlow(f"it takes longer than {seconds:.0f} seconds")
                have += file.write(piece)
                file.flush()
                progress(have, total)
        if total not in {None, have}:
            raise Interrupted("the connection ended early")
    progress(have, have)
    found = _sha256(file)
    if sha256 not in {None, found}:
        raise WrongHash(f"its SHA-256 is {found}, not {sha256}")
    return found


@contextmanager
def answer_to(
    client: httpx.Client, method: str, url: str, headers: Mapping[str, str] | None = None
) -> Iterator[httpx.Response]:
    """Stream a file's uncompressed response. Raises Refused, and Interrupted also while reading."""
    headers = {"Accept-Encoding": "identity", **(headers or {})}
    expected = {httpx.codes.OK}
    if "Range" in headers:
        expected |= {httpx.codes.PARTIAL_CONTENT, httpx.codes.REQUESTED_RANGE_NOT_SATISFIABLE}
    try:
        with client.stream(method, url, headers=headers) as response:
            if method == "HEAD":
                response.read()  # otherwise the connection would not be reused
            if response.status_code not in expected:
                raise Refused(response)
            yield response
    except (httpx.HTTPError, httpx.InvalidURL) as error:
        raise Interrupted(str(error) or type(error).__name__) from error


def extent(response: httpx.Response, have: int = 0) -> tuple[int, int | None]:
    """Where the response starts in the file, and the file's size, if known. Pure.

    Raises Interrupted if it neither starts the file nor continues after `have` bytes.
    """
    if response.status_code == httpx.codes.OK:
        length = response.headers.get("Content-Length", "")
        return 0, int(length) if length.isdigit() else None
    found = _RANGE.fullmatch(response.headers.get("Content-Range", ""))
    if found is None or int(found["start"]) != have:
        raise Interrupted("the server cannot continue the partial file")
    return have, int(found["total"])


def _sha256(file: IO[bytes]) -> str:
    digest = hashlib.sha256()
    file.seek(0)
    while block := file.read(_BLOCK):
        digest.update(block)
    return digest.hexdigest()


def _require_within(length: int, size: int | None, limit: int | None) -> None:
    if size is not None and length > size:
        raise WrongSize(f"it has more than {size} bytes")
    if limit is not None and length > limit:
        raise WrongSize(f"it is larger than {limit >> 20} MiB, the limit")
