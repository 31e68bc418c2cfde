"""The last copy of the store, `store/listing.json` in the home, and what it offers as updates."""

from collections.abc import Mapping
from datetime import datetime, timedelta
from functools import lru_cache
from pathlib import Path

from fleet.applications.compose.origin import Origin
from fleet.applications.store.entries import Entry
from fleet.base.frozen import Frozen
from fleet.base.messages import Text
from fleet.cluster.jobs.application_facts import StoreFacts
from fleet.home.settings import Settings
from standalone.base.atomic_files import atomic_write

_FRESH, _RETRY = timedelta(days=1), timedelta(hours=1)


class FolderResult(Frozen):
    """What reading one of `Apps/` gave: the `name` of an entry, or an `error`.

    `text` and `icon` change with the folder's two files. `size` is the Compose file's.
    """

    text: str
    icon: str = ""
    size: int
    name: str = ""
    error: str = ""


class Listing(Frozen):
    """`skipped` says which files are unusable. `error` is why the last try failed, if it did.

    `broken` repeats the reasons of the unreadable files, by folder.
    `stamp` changes with the files of a local store.
    `folders` spares reading unchanged files again, while Muster's version is `read_by`.
    """

    source: str
    entries: tuple[Entry, ...] = ()
    skipped: tuple[str, ...] = ()
    broken: Mapping[str, str] = {}
    read_at: datetime | None = None
    tried_at: datetime
    error: str = ""
    stamp: str = ""
    folders: Mapping[str, FolderResult] = {}
    read_by: str = ""

    @property
    def problem(self) -> Text | None:
        if not (self.error and self.read_at):
            return None
        return Text("store-stale", cause=self.error, day=f"{self.read_at:%F}")


def folder(home: Path) -> Path:
    return home / "store"


def read(settings: Settings) -> Listing | None:
    """None while the store is off or unread. It contacts nothing."""
    try:
        status = (path := folder(settings.home) / "listing.json").stat()
    except OSError:
        return None
    found = _parsed(path, status.st_ino, status.st_mtime_ns)
    return found if found and found.source == settings.app_store else None


@lru_cache(maxsize=1)
def _parsed(path: Path, *_version: int) -> Listing | None:
    return Listing.from_file(path)


def write(home: Path, listing: Listing) -> None:
    folder(home).mkdir(mode=0o700, parents=True, exist_ok=True)
    atomic_write(folder(home) / "listing.json", listing.model_dump_json())


def facts_of(settings: Settings, name: str, origin: Origin) -> StoreFacts:
    """An entry is an update if its services are no longer those that were approved."""
    offered = listing.entries if (listing := read(settings)) else ()
    newer = [x.version for x in offered if x.name == origin.name and x.digest != origin.digest]
    return StoreFacts(
        entry=origin.name, name=name, version=origin.version, update=next(iter(newer), None)
    )


def is_old(found: Listing, now: datetime) -> bool:
    """Whether a store at a URL should be downloaded again. Pure."""
    return not found.read_at or abs(now - found.tried_at) > (_RETRY if found.error else _FRESH)
