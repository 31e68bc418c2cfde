"""Download files from a Debian mirror, several at a time, and verify their SHA-256."""

import hashlib
import threading
import time
from collections.abc import Callable, Sequence
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import TypeVar

import httpx
from pydantic import Field
from tenacity import Retrying, retry_if_exception_type, stop_after_attempt, wait_exponential

from fleet.boot.assets import PlainPath, Sha256
from fleet.errors import SetupFailed
from fleet.host.apt_access import access_to
from fleet.models import Frozen
from fleet.redaction import Redactor
from tasks.assets.content_store import ContentStore
from tasks.cache import Progress

T = TypeVar("T")

_PARALLEL = 4
_ATTEMPTS = 4
_CHUNK = 1 << 18
_TIMEOUT = httpx.Timeout(30.0, pool=None)
_MEBIBYTE = 1 << 20
_LARGEST_INDEX = 64 * _MEBIBYTE
_TELL_SECONDS = 0.5
_redact = Redactor()


class MirrorFailed(SetupFailed):
    """The mirror is unreachable or gave no usable answer."""

    slug = "mirror-failed"
    title = "The Debian mirror did not deliver"


class NotOnMirror(MirrorFailed):
    """The mirror does not have this file."""

    slug = "not-on-mirror"
    title = "The Debian mirror lacks a file"


class _Transient(MirrorFailed):
    """A failure that is worth another attempt."""


class ArchiveFile(Frozen):
    """A file of the archive: its path below the mirror's URI, its size in bytes, its hash."""

    path: PlainPath
    size: int = Field(gt=0)
    sha256: Sha256


class DebianArchive:
    """A mirror of the archive at `uri`, an http or https URI without a trailing slash.

    Uses the proxy, the login and the certificates that apt has for this mirror. Call `close`, or
    use a `with` statement.
    """

    def __init__(self, uri: str) -> None:
        self._uri = uri
        limits = httpx.Limits(max_connections=_PARALLEL, max_keepalive_connections=_PARALLEL)
        access = access_to(uri)
        self._client = httpx.Client(
            proxy=access.proxy,
            trust_env=access.environment_decides,
            auth=access.login,
            verify=access.trusted(),
            timeout=_TIMEOUT,
            limits=limits,
            follow_redirects=True,
            headers={"Accept-Encoding": "identity"},
        )

    def __enter__(self) -> "DebianArchive":
        return self

    def __exit__(self, *_: object) -> None:
        self.close()

    def close(self) -> None:
        self._client.close()

    def read(self, path: str) -> bytes:
        """The content of a small file. Raises MirrorFailed, NotOnMirror."""
        return _patiently(lambda: self._read(path))

    def lacking(self, files: Sequence[ArchiveFile]) -> set[str]:
        """Return the paths of files that are missing on the mirror or have the wrong size."""
        with ThreadPoolExecutor(_PARALLEL) as pool:
            found = pool.map(lambda file: _patiently(lambda: self._has(file)), files)
            return {file.path for file, has in zip(files, found, strict=True) if not has}

    def fetch(self, files: Sequence[ArchiveFile], store: ContentStore, progress: Progress) -> int:
        """Download all files that the content store lacks; returns the number of bytes.

        Raises MirrorFailed or NotOnMirror, naming the file, and SetupFailed if the store cannot be
        written.
        """
        absent = store.missing({file.sha256 for file in files})
        wanted = list({file.sha256: file for file in files if file.sha256 in absent}.values())
        meter = _Meter(sum(file.size for file in wanted), progress)
        stop, failed = threading.Event(), list[BaseException]()

        def fetch_one(file: ArchiveFile) -> None:
            if not stop.is_set():
                try:
                    self._fetch(file, store, meter, stop)
                except BaseException as error:
                    failed.append(error)
                    stop.set()

        with ThreadPoolExecutor(_PARALLEL) as pool:
            largest_first = sorted(wanted, key=lambda file: -file.size)
            try:
                for _ in pool.map(fetch_one, largest_first):
                    pass
            finally:
                stop.set()  # after an interrupt, do not wait for whole files
        if failed:
            raise failed[0]  # the others stopped only because of it
        meter.finish()
        return meter.total

    def _fetch(
        self, file: ArchiveFile, store: ContentStore, meter: "_Meter", stop: threading.Event
    ) -> None:
        with store.incoming() as part:
            _patiently(lambda: self._download(file, part, meter, stop))
            store.keep(part, file.sha256)

    def _download(
        self, file: ArchiveFile, part: Path, meter: "_Meter", stop: threading.Event
    ) -> None:
        digest, size = hashlib.sha256(), 0
        try:
            with self._client.stream("GET", self._url(file.path)) as answer, part.open("wb") as out:
                self._check(answer, file.path)
                for chunk in answer.iter_raw(_CHUNK):
                    size += len(chunk)
                    if size > file.size or stop.is_set():
                        break
                    digest.update(chunk)
                    out.write(chunk)
                    meter.add(len(chunk))
        except httpx.HTTPError as error:
            meter.add(-size)
            raise _Transient(_words(self._told(file.path), error), remedy=_REMEDY) from error
        if stop.is_set():
            raise MirrorFailed(
                f"The download of {self._told(file.path)} was stopped: another one failed."
            )
        if size != file.size or digest.hexdigest() != file.sha256:
            meter.add(-min(size, file.size))
            raise _Transient(
                f"{self._told(file.path)} does not match the index: {size} bytes with SHA-256 "
                f"{digest.hexdigest()}, expected {file.size} with {file.sha256}.",
                remedy="The mirror may be updating: try again later.",
            )

    def _read(self, path: str) -> bytes:
        try:
            # Like apt: a proxy's cached index would not match the new signed Release.
            fresh = {"Cache-Control": "max-age=0"}
            with self._client.stream("GET", self._url(path), headers=fresh) as answer:
                self._check(answer, path)
                content = b""
                for chunk in answer.iter_raw(_CHUNK):
                    content += chunk
                    if len(content) > _LARGEST_INDEX:
                        raise MirrorFailed(f"{self._told(path)} is too large for an index.")
                return content
        except httpx.HTTPError as error:
            raise _Transient(_words(self._told(path), error), remedy=_REMEDY) from error

    def _has(self, file: ArchiveFile) -> bool:
        try:
            answer = self._client.head(self._url(file.path))
            self._check(answer, file.path)
        except NotOnMirror:
            return False
        except httpx.HTTPError as error:
            raise _Transient(_words(self._told(file.path), error), remedy=_REMEDY) from error
        announced = answer.headers.get("content-length")
        return announced is None or announced == str(file.size)

    def _check(self, answer: httpx.Response, path: str) -> None:
        if answer.status_code in {httpx.codes.NOT_FOUND, httpx.codes.GONE}:
            raise NotOnMirror(f"The mirror has no {self._told(path)}.", remedy=_REMEDY)
        if answer.status_code >= httpx.codes.INTERNAL_SERVER_ERROR:
            raise _Transient(f"{self._told(path)} answered {answer.status_code}.", remedy=_REMEDY)
        if answer.status_code != httpx.codes.OK:
            raise MirrorFailed(f"{self._told(path)} answered {answer.status_code}.", remedy=_REMEDY)

    def _url(self, path: str) -> str:
        return f"{self._uri}/{path}"

    def _told(self, path: str) -> str:
        """A file's URL for errors and logs, without the mirror's password."""
        return _redact(self._url(path))


_REMEDY = "Check the mirror in this host's apt sources, or set MUSTER_DEBIAN_MIRROR."


class _Meter:
    """Counts bytes downloaded across threads, and periodically reports progress and speed."""

    def __init__(self, total: int, progress: Progress) -> None:
        self.total = total
        self._progress = progress
        self._done = 0
        self._began = self._told = time.monotonic()
        self._guard = threading.Lock()

    def add(self, count: int) -> None:
        with self._guard:
            self._done += count
            if time.monotonic() - self._told >= _TELL_SECONDS:
                self._tell()

    def finish(self) -> None:
        if self.total:
            with self._guard:
                self._tell()

    def _tell(self) -> None:
        self._told = time.monotonic()
        self._progress(
            describe_transfer(self._done, self.total, self._told - self._began),
            self._done * 100 // max(1, self.total),
        )


def describe_transfer(done: int, total: int, seconds: float) -> str:
    """A download's progress as text: `packages: 12.3 of 240.0 MiB, 8.1 MiB/s`."""
    rate = done / _MEBIBYTE / max(seconds, 0.001)
    return f"packages: {done / _MEBIBYTE:.1f} of {total / _MEBIBYTE:.1f} MiB, {rate:.1f} MiB/s"


def _patiently(call: Callable[[], T]) -> T:
    return Retrying(
        retry=retry_if_exception_type(_Transient),
        stop=stop_after_attempt(_ATTEMPTS),
        wait=wait_exponential(multiplier=0.5, max=8.0),
        reraise=True,
    )(call)


def _words(url: str, error: Exception) -> str:
    return f"{url} could not be fetched: {type(error).__name__} {error}".rstrip()
