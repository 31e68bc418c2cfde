"""Download files from a Debian mirror, several at a time, and verify their SHA-256."""

import io
import threading
import time
from collections.abc import Callable, Iterator, Sequence
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager, suppress

import httpx
from pydantic import Field
from tenacity import Retrying, retry_if_exception_type, stop_after_attempt, wait_exponential

from clients.download import DownloadError, Refused, WrongHash, WrongSize, answer_to, download
from fleet.base.checksums import Sha256
from fleet.base.frozen import Frozen
from fleet.home.apt.access import access_to
from fleet.machines.installation.assets import PlainPath
from standalone.base.errors import SetupFailed
from standalone.base.redaction import Redactor
from tasks.base.cache import Progress
from tasks.machines.assets.content_store import ContentStore

_PARALLEL = 4
_ATTEMPTS = 4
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
        )

    def __enter__(self) -> DebianArchive:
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
                    _patiently(lambda: self._download(file, store, meter, stop))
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

    def _download(
        self, file: ArchiveFile, store: ContentStore, meter: _Meter, stop: threading.Event
    ) -> None:
        def note(done: int, _total: int | None) -> None:
            if stop.is_set():
                told = self._told(file.path)
                raise MirrorFailed(f"The download of {told} was stopped: another one failed.")
            meter.note(file, done)

        with store.incoming() as part, self._asking(file.path) as url:
            try:
                with part.open("w+b") as into:
                    download(
                        self._client, url, into, sha256=file.sha256, size=file.size, progress=note
                    )
            except (WrongSize, WrongHash) as error:
                raise _Transient(
                    f"{self._told(file.path)} does not match the index: {error}.",
                    remedy="The mirror may be updating: try again later.",
                ) from error
            store.keep(part, file.sha256)

    def _read(self, path: str) -> bytes:
        # Like apt: a proxy's cached index would not match the new signed Release.
        content, fresh = io.BytesIO(), {"Cache-Control": "max-age=0"}
        with self._asking(path) as url:
            try:
                download(self._client, url, content, limit=_LARGEST_INDEX, headers=fresh)
            except WrongSize as error:
                raise MirrorFailed(f"{self._told(path)} is too large for an index.") from error
        return content.getvalue()

    def _has(self, file: ArchiveFile) -> bool:
        with (
            suppress(NotOnMirror),
            self._asking(file.path) as url,
            answer_to(self._client, "HEAD", url) as answer,
        ):
            return answer.headers.get("content-length") in {None, str(file.size)}
        return False

    @contextmanager
    def _asking(self, path: str) -> Iterator[str]:
        """Yield a file's URL, and turn a failed request for it into MirrorFailed."""
        told = self._told(path)
        try:
            yield self._url(path)
        except Refused as error:
            status = error.response.status_code
            if status in {httpx.codes.NOT_FOUND, httpx.codes.GONE}:
                raise NotOnMirror(f"The mirror has no {told}.", remedy=_REMEDY) from error
            kind = _Transient if error.response.is_server_error else MirrorFailed
            raise kind(f"{told} answered {status}.", remedy=_REMEDY) from error
        except DownloadError as error:
            raise _Transient(f"{told} could not be fetched: {error}.", remedy=_REMEDY) from error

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
        self._done: dict[str, int] = {}
        self._began = self._told = time.monotonic()
        self._guard = threading.Lock()

    def note(self, file: ArchiveFile, done: int) -> None:
        with self._guard:
            self._done[file.sha256] = min(done, file.size)
            if time.monotonic() - self._told >= _TELL_SECONDS:
                self._tell()

    def finish(self) -> None:
        if self.total:
            with self._guard:
                self._tell()

    def _tell(self) -> None:
        self._told, done = time.monotonic(), sum(self._done.values())
        text = describe_transfer(done, self.total, self._told - self._began)
        self._progress(text, done * 100 // max(1, self.total))


def describe_transfer(done: int, total: int, seconds: float) -> str:
    """A download's progress as text: `packages: 12.3 of 240.0 MiB, 8.1 MiB/s`."""
    rate = done / _MEBIBYTE / max(seconds, 0.001)
    return f"packages: {done / _MEBIBYTE:.1f} of {total / _MEBIBYTE:.1f} MiB, {rate:.1f} MiB/s"


def _patiently[T](call: Callable[[], T]) -> T:
    return Retrying(
        retry=retry_if_exception_type(_Transient),
        stop=stop_after_attempt(_ATTEMPTS),
        wait=wait_exponential(multiplier=0.5, max=8.0),
        reraise=True,
    )(call)
