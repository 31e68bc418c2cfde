"""Read a store in CasaOS's format: a zip file at a URL, or a zip file or a folder on this host.

Nothing is unpacked. Only `Apps/NAME/docker-compose.yml` and `icon.png` are read, up to a limit.
"""

import hashlib
import io
import os
import re
import tempfile
import zipfile
import zlib
from collections.abc import Callable, Iterator, Mapping
from contextlib import contextmanager, suppress
from dataclasses import dataclass
from datetime import UTC, datetime
from functools import partial
from pathlib import Path
from typing import IO

import httpx

from clients.download import DownloadError, download
from fleet.applications.compose.folders import MAX_BYTES
from fleet.applications.store import listing
from fleet.applications.store.entries import Entry, entry_of
from fleet.applications.store.listing import FolderResult, Listing
from fleet.base.messages import Text, localized
from fleet.base.plain_text import one_line
from fleet.home.settings import Settings
from standalone.base import locks
from standalone.base.atomic_files import atomic_write
from standalone.base.errors import InvalidRequest, MusterError, SetupFailed
from standalone.base.product import version

CASAOS = "https://cdn.jsdelivr.net/gh/IceWhaleTech/CasaOS-AppStore@gh-pages/store/main.zip"
MAX_ZIP_BYTES = 300 << 20
MAX_APPLICATIONS = 2000
_MAX_TEXT_BYTES = 64 << 20
_MAX_ICON_BYTES = 2 << 20
_MAX_ICON_SIDE = 2048
_ICON_SIDE = 96
_DOWNLOAD_SECONDS, _ICON_SECONDS = 600.0, 10.0
_MEMBER = re.compile(r"(?:^|/)Apps/([^/]+)/(?:docker-compose\.ya?ml|(icon\.png))$")
_FAILURES = (OSError, EOFError, RuntimeError, ValueError, zipfile.BadZipFile, zlib.error)


@dataclass(frozen=True)
class _File:
    """A file of the store. `version` changes with its content."""

    version: str
    open: Callable[[], IO[bytes]]


Files = Mapping[str, _File]


def current(settings: Settings, *, refresh: bool = False) -> Listing:
    """The store's listing. A download lasts a day, and for as long as the next one fails.

    Only changed files are read again, or all of them with `refresh`.
    Blocks. Raises InvalidRequest while the store is off, and SetupFailed if it was never read.
    """
    if not (source := settings.app_store):
        raise localized(InvalidRequest, "store-off")
    found = listing.read(settings)
    if refresh or not found or _is_due(found):
        (folder := listing.folder(settings.home)).mkdir(mode=0o700, parents=True, exist_ok=True)
        with locks.exclusively(folder / ".lock", what="the store", timeout=_DOWNLOAD_SECONDS):
            found = listing.read(settings)
            if refresh or not found or _is_due(found):
                found = _renewed(settings, source, found, refresh=refresh)
                listing.write(settings.home, found)
    if not found.read_at:
        raise localized(SetupFailed, "store-unreadable", source=source, cause=found.error)
    return found


def _is_due(found: Listing) -> bool:
    if not _url(found.source):
        return found.stamp != _stamp(Path(found.source))
    return listing.is_old(found, datetime.now(UTC))


def _url(source: str) -> str:
    return CASAOS if source == "casaos" else "" if source.startswith("/") else source


def _stamp(path: Path) -> str:
    with suppress(OSError):
        files = _in_folder(path) if path.is_dir() else {"": _on_disk(str(path))}
        versions = [(name, each.version) for name, each in files.items()]
        return hashlib.sha256(ascii(versions).encode()).hexdigest()
    return ""


def _in_folder(path: Path) -> Files:
    """A link could make a store show any file of this host."""
    inside = os.path.join(path.resolve(), "")
    names = (str(x) for x in sorted(path.glob("Apps/*/*"), key=lambda x: x.parts))
    found = (x for x in names if _MEMBER.search(x) and os.path.isfile(x))
    return {x: _on_disk(x) for x in found if os.path.realpath(x).startswith(inside)}


def _on_disk(path: str) -> _File:
    status = os.stat(path)
    return _File(f"{status.st_ctime_ns} {status.st_size}", partial(open, path, "rb"))


def _renewed(settings: Settings, source: str, old: Listing | None, *, refresh: bool) -> Listing:
    now, stamp = datetime.now(UTC), "" if _url(source) else _stamp(Path(source))
    tried = Listing(source=source, tried_at=now, stamp=stamp, read_by=version())
    known = old if old and old.read_by == tried.read_by and not refresh else tried
    try:
        with _opened(settings, source) as files:
            read = _read(files, known)
            _draw_icons(files, read, known, listing.folder(settings.home) / "icons")
    except (*_FAILURES, DownloadError) as error:
        cause = one_line(getattr(error, "strerror", "") or str(error) or type(error).__name__)
        failed = {"tried_at": now, "stamp": stamp, "error": cause.rstrip(".")}
        return (old or tried).model_copy(update=failed)
    return read.model_copy(update={"tried_at": now, "read_at": now, "stamp": stamp, "error": ""})


@contextmanager
def _opened(settings: Settings, source: str) -> Iterator[Files]:
    if not (url := _url(source)) and Path(source).is_dir():
        yield _in_folder(Path(source))
        return
    folder = listing.folder(settings.home)
    with tempfile.TemporaryFile(dir=folder) if url else open(source, "rb") as file:
        if url:
            _download(settings, url, file, MAX_ZIP_BYTES, _DOWNLOAD_SECONDS, redirects=True)
        with zipfile.ZipFile(file) as archive:
            # Python inflates the other methods without a limit.
            usual = {zipfile.ZIP_STORED, zipfile.ZIP_DEFLATED}
            members = (each for each in archive.infolist() if each.compress_type in usual)
            yield {
                each.filename: _File(f"{each.CRC} {each.file_size}", partial(archive.open, each))
                for each in members
            }


def _download(
    settings: Settings, url: str, file: IO[bytes], limit: int, seconds: float, *, redirects: bool
) -> None:
    if settings.offline:
        raise ValueError("the setting `offline` forbids downloads")
    with httpx.Client(timeout=min(seconds, 20.0), follow_redirects=redirects) as client:
        download(client, url, file, limit=limit, seconds=seconds)


def _by_folder(files: Files, *, icons: bool) -> Files:
    found = ((match, file) for name, file in files.items() if (match := _MEMBER.search(name)))
    return {match[1]: file for match, file in found if bool(match[2]) == icons}


def _read(files: Files, known: Listing) -> Listing:
    """Update the `known` listing from the files, parsing only those that have changed."""
    texts, pictures = _by_folder(files, icons=False), _by_folder(files, icons=True)
    if len(texts) > MAX_APPLICATIONS:
        raise ValueError(f"it has more than {MAX_APPLICATIONS} applications, the limit")
    before = {entry.name: entry for entry in known.entries}
    entries, folders = dict[str, Entry](), dict[str, FolderResult]()
    skipped, size = list[str](), 0
    for folder, file in texts.items():
        if (result := known.folders.get(folder)) and result.text == file.version:
            entry = before.get(result.name)
        else:
            result, entry = _parsed(folder, file)
        if (size := size + result.size) > _MAX_TEXT_BYTES:
            raise ValueError(f"its Compose files exceed {_MAX_TEXT_BYTES >> 20} MiB, the limit")
        if entry is None:
            skipped.append(result.error)
        elif entries.setdefault(entry.name, entry) is not entry:
            skipped.append(Text("store-twice", file=one_line(folder, 60), name=entry.name).to("en"))
            continue  # its entry is not kept, so it is read again next time
        icon = pictures[folder].version if folder in pictures else ""
        folders[folder] = result.model_copy(update={"icon": icon})
    if not entries:
        raise ValueError(". ".join(["it has no usable Apps/NAME/docker-compose.yml", *skipped[:1]]))
    broken = {one_line(folder, 60): each.error for folder, each in folders.items() if each.error}
    read = {"entries": tuple(entries.values()), "skipped": tuple(skipped), "broken": broken}
    return known.model_copy(update=read | {"folders": folders})


def _parsed(folder: str, file: _File) -> tuple[FolderResult, Entry | None]:
    with file.open() as opened:
        data = opened.read(MAX_BYTES + 1)
    try:
        entry = entry_of(folder, data)
    except MusterError as error:
        return FolderResult(text=file.version, size=len(data), error=error.detail), None
    return FolderResult(text=file.version, size=len(data), name=entry.name), entry


def _draw_icons(files: Files, read: Listing, known: Listing, icons: Path) -> None:
    """Replace the icons, except those that were drawn from the same file."""
    pictures = _by_folder(files, icons=True)
    drawn = {(folder, x.name, x.icon) for folder, x in known.folders.items() if x.icon}
    icons.mkdir(exist_ok=True)
    for folder, each in read.folders.items():
        path = icons / f"{each.name}.png"
        if each.error or ((folder, each.name, each.icon) in drawn and path.exists()):
            continue
        path.unlink(missing_ok=True)
        if folder in pictures:
            with suppress(*_FAILURES), pictures[folder].open() as file:
                path.write_bytes(_redrawn(file.read(_MAX_ICON_BYTES)))


def icon(settings: Settings, name: str) -> bytes:
    """An application's icon as a PNG that Muster has drawn; empty if there is none. Blocks.

    CasaOS's zip file has no icons. They come from the store's own server, and from no other.
    """
    found = listing.read(settings)
    if not (found and (entry := next((x for x in found.entries if x.name == name), None))):
        return b""
    if not (path := listing.folder(settings.home) / "icons" / f"{name}.png").exists():
        file, url = io.BytesIO(), re.sub(r"\.svg$", ".png", entry.icon)
        server = re.match("https?://[^/]+/", _url(found.source))
        if server and url.startswith(server[0]) and not found.error:
            with suppress(ValueError, DownloadError):
                _download(settings, url, file, _MAX_ICON_BYTES, _ICON_SECONDS, redirects=False)
        path.parent.mkdir(exist_ok=True)
        atomic_write(path, _redrawn(file.getvalue()))
    return path.read_bytes()


def _redrawn(data: bytes) -> bytes:
    """Only the pixels reach a browser."""
    from PIL import Image  # noqa: PLC0415 - slow

    drawn = io.BytesIO()
    with (
        suppress(*_FAILURES, SyntaxError, Image.DecompressionBombError),
        Image.open(io.BytesIO(data), formats=("PNG", "JPEG")) as image,
    ):
        if max(image.size) <= _MAX_ICON_SIDE:
            (small := image.convert("RGBA")).thumbnail((_ICON_SIDE, _ICON_SIDE))
            Image.frombytes("RGBA", small.size, small.tobytes()).save(drawn, "PNG")
    return drawn.getvalue()
