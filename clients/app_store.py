"""Read a store in CasaOS's format: a zip file at a URL, or a zip file or a folder on this host.

Nothing is unpacked. Only `Apps/NAME/docker-compose.yml` and `icon.png` are read, up to a limit.
"""

import hashlib
import io
import re
import tempfile
import zipfile
import zlib
from collections.abc import Callable, Iterator, Mapping
from contextlib import contextmanager, suppress
from datetime import UTC, datetime
from functools import partial
from pathlib import Path
from typing import IO

import httpx

from clients.download import DownloadError, download
from fleet.applications.compose.folders import MAX_BYTES
from fleet.applications.store import listing
from fleet.applications.store.entries import Entry, entry_of
from fleet.applications.store.listing import Listing
from fleet.base.messages import Text, localized
from fleet.base.plain_text import one_line
from fleet.home.settings import Settings
from standalone.base import locks
from standalone.base.atomic_files import atomic_write
from standalone.base.errors import InvalidRequest, MusterError, SetupFailed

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

Files = Mapping[str, Callable[[], IO[bytes]]]


def current(settings: Settings, *, refresh: bool = False) -> Listing:
    """The store's listing. A download lasts a day, and for as long as the next one fails.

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
                listing.write(settings.home, found := _renewed(settings, source, found))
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
        files = [(x, x.stat()) for x in (sorted(_in_folder(path)) if path.is_dir() else [path])]
        versions = [(str(name), x.st_mtime_ns, x.st_size) for name, x in files]
        return hashlib.sha256(ascii(versions).encode()).hexdigest()
    return ""


def _in_folder(path: Path) -> Iterator[Path]:
    """A link could make a store show any file of this host."""
    found = (x for x in path.glob("Apps/*/*") if _MEMBER.search(x.as_posix()) and x.is_file())
    return (each for each in found if each.resolve().is_relative_to(path.resolve()))


def _renewed(settings: Settings, source: str, old: Listing | None) -> Listing:
    now = datetime.now(UTC)
    tried = Listing(source=source, tried_at=now, stamp="" if _url(source) else _stamp(Path(source)))
    try:
        with _opened(settings, source) as files:
            entries, skipped, broken = _read(files, listing.folder(settings.home) / "icons")
    except (*_FAILURES, DownloadError) as error:
        cause = one_line(getattr(error, "strerror", "") or str(error) or type(error).__name__)
        failed = {"tried_at": now, "stamp": tried.stamp, "error": cause.rstrip(".")}
        return (old or tried).model_copy(update=failed)
    read = {"entries": entries, "skipped": skipped, "broken": broken, "read_at": now}
    return tried.model_copy(update=read)


@contextmanager
def _opened(settings: Settings, source: str) -> Iterator[Files]:
    if not (url := _url(source)) and Path(source).is_dir():
        yield {x.as_posix(): partial(x.open, "rb") for x in sorted(_in_folder(Path(source)))}
        return
    folder = listing.folder(settings.home)
    with tempfile.TemporaryFile(dir=folder) if url else open(source, "rb") as file:
        if url:
            _download(settings, url, file, MAX_ZIP_BYTES, _DOWNLOAD_SECONDS, redirects=True)
        with zipfile.ZipFile(file) as archive:
            # Python inflates the other methods without a limit.
            usual = {zipfile.ZIP_STORED, zipfile.ZIP_DEFLATED}
            members = (each for each in archive.infolist() if each.compress_type in usual)
            yield {each.filename: partial(archive.open, each) for each in members}


def _download(
    settings: Settings, url: str, file: IO[bytes], limit: int, seconds: float, *, redirects: bool
) -> None:
    if settings.offline:
        raise ValueError("the setting `offline` forbids downloads")
    with httpx.Client(timeout=min(seconds, 20.0), follow_redirects=redirects) as client:
        download(client, url, file, limit=limit, seconds=seconds)


def _read(files: Files, icons: Path) -> tuple[tuple[Entry, ...], tuple[str, ...], dict[str, str]]:
    """The entries, and `skipped` and `broken` for their listing. Replaces the icons."""
    found = [(match, opener) for name, opener in files.items() if (match := _MEMBER.search(name))]
    texts = {match[1]: opener for match, opener in found if not match[2]}
    pictures = {match[1]: opener for match, opener in found if match[2]}
    if len(texts) > MAX_APPLICATIONS:
        raise ValueError(f"it has more than {MAX_APPLICATIONS} applications, the limit")
    entries, skipped, size = dict[str, tuple[Entry, str]](), list[str](), 0
    broken = dict[str, str]()
    for folder, opener in texts.items():
        with opener() as file:
            size += len(data := file.read(MAX_BYTES + 1))
        if size > _MAX_TEXT_BYTES:
            raise ValueError(f"its Compose files exceed {_MAX_TEXT_BYTES >> 20} MiB, the limit")
        try:
            entry = entry_of(folder, data)
        except MusterError as error:
            skipped.append(error.detail)
            broken[one_line(folder, 60)] = error.detail
            continue
        if entries.setdefault(entry.name, (entry, folder))[1] != folder:
            skipped.append(Text("store-twice", file=one_line(folder, 60), name=entry.name).to("en"))
    if not entries:
        raise ValueError(". ".join(["it has no usable Apps/NAME/docker-compose.yml", *skipped[:1]]))
    icons.mkdir(exist_ok=True)
    for name, (_, folder) in entries.items():
        (path := icons / f"{name}.png").unlink(missing_ok=True)
        if folder in pictures:
            with suppress(*_FAILURES), pictures[folder]() as file:
                path.write_bytes(_redrawn(file.read(_MAX_ICON_BYTES)))
    return tuple(entry for entry, _ in entries.values()), tuple(skipped), broken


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
