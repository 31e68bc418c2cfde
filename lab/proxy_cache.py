"""Cache archive files on disk; each is fetched once, even if many machines ask at the same time.

Only files that never change are kept: the pool, and indices by hash. A file is renamed into place
only when it is complete.
"""

import asyncio
import hashlib
import os
import re
import time
import uuid
from contextlib import suppress
from dataclasses import dataclass, field
from pathlib import Path

import httpx

from standalone.base.atomic_files import sync_paths

_SEGMENT = re.compile(r"[A-Za-z0-9_+~@=,-][A-Za-z0-9_+~:@=,.-]{0,254}")
_BY_HASH = re.compile(r"(?:.*/)?by-hash/(?P<kind>MD5Sum|SHA1|SHA256|SHA512)/(?P<digest>[0-9a-f]+)")
_MAX_SEGMENTS = 32
_STALE_AFTER = 3600.0
_UNUSED_AFTER = 90 * 86_400.0
_CHUNK = 1 << 18


class UpstreamFailed(Exception):
    """The mirror returned no usable response; the message gives the reason."""


class NotInArchive(Exception):
    """The mirror does not have this file."""


def check_path(path: str) -> str:
    """Return `path` if it can be a file of a Debian archive; it is then safe in URLs and folders.

    Raises ValueError for empty, `.` or `..` parts, hidden names, unusual characters, and too many
    parts.
    """
    parts = path.split("/")
    if len(parts) > _MAX_SEGMENTS or not all(_SEGMENT.fullmatch(part) for part in parts):
        raise ValueError("this is not a path of a Debian archive")
    return path


def never_changes(path: str) -> bool:
    """Whether the archive file at this path is immutable, and so can be cached."""
    return path.startswith("pool/") or _BY_HASH.fullmatch(path) is not None


@dataclass
class ArchiveCache:
    """Files below `folder`, fetched with `client`. Use one cache per event loop."""

    folder: Path
    client: httpx.AsyncClient
    _fetches: dict[Path, asyncio.Task[None]] = field(default_factory=dict)

    async def get(self, archive: str, path: str, url: str) -> Path:
        """Return the cached file for a validated path, fetching it from `url` on a miss.

        A fetch continues if its request is cancelled. Raises NotInArchive, UpstreamFailed.
        """
        target = self.folder / archive / path
        if target.is_file():
            with suppress(OSError):
                os.utime(target)  # when it was last used
            return target
        fetch = self._fetches.get(target)
        if fetch is None:
            fetch = asyncio.create_task(self._fetch(url, path, target))
            self._fetches[target] = fetch
            fetch.add_done_callback(lambda done: self._forget(target, done))
        await asyncio.shield(fetch)
        return target

    def remove_stale(self) -> None:
        """Remove files unused for three months, and abandoned partial downloads.

        Recent partial downloads may still be active.
        """
        now = time.time()
        for file in self.folder.rglob("*"):
            limit = _STALE_AFTER if file.parent == self._incoming else _UNUSED_AFTER
            with suppress(OSError):  # another proxy may remove it at the same time
                if file.is_file() and now - file.stat().st_mtime > limit:
                    file.unlink()

    @property
    def _incoming(self) -> Path:
        return self.folder / ".incoming"

    def _forget(self, target: Path, fetch: asyncio.Task[None]) -> None:
        del self._fetches[target]
        if not fetch.cancelled():
            fetch.exception()  # avoids a warning if no request is waiting any more

    async def _fetch(self, url: str, path: str, target: Path) -> None:
        self._incoming.mkdir(parents=True, exist_ok=True)
        part = self._incoming / uuid.uuid4().hex
        try:
            await self._download(url, part)
            await asyncio.to_thread(_put_in_place, part, target, path)
        except httpx.HTTPError as error:
            raise UpstreamFailed(f"{type(error).__name__} {error}".strip()) from error
        except OSError as error:
            raise UpstreamFailed(f"the cache cannot be written: {error.strerror}") from error
        finally:
            part.unlink(missing_ok=True)

    async def _download(self, url: str, part: Path) -> None:
        async with self.client.stream("GET", url) as response:
            _check_answer(response)
            with part.open("wb") as stream:
                async for chunk in response.aiter_raw(_CHUNK):
                    stream.write(chunk)
            announced = response.headers.get("content-length")
            if announced is not None and int(announced) != part.stat().st_size:
                raise UpstreamFailed(f"it sent {part.stat().st_size} bytes instead of {announced}")


def _check_answer(response: httpx.Response) -> None:
    if response.status_code == httpx.codes.NOT_FOUND:
        raise NotInArchive
    if response.status_code != httpx.codes.OK:
        raise UpstreamFailed(f"it answered {response.status_code}")
    if response.headers.get("content-type", "").startswith("text/html"):
        raise UpstreamFailed("it answered with a web page")


def _put_in_place(part: Path, target: Path, path: str) -> None:
    """Verify a download against the digest in `path`, if any, and move it to `target`."""
    by_hash = _BY_HASH.fullmatch(path)
    if by_hash is not None:
        kind = by_hash["kind"].removesuffix("Sum").lower()
        with part.open("rb") as stream:
            digest = hashlib.file_digest(stream, lambda: hashlib.new(kind, usedforsecurity=False))
        if digest.hexdigest() != by_hash["digest"]:
            raise UpstreamFailed("the file does not match the digest in its name")
    sync_paths(part)
    target.parent.mkdir(parents=True, exist_ok=True)
    part.replace(target)
