"""The last checks of each application's images, size and layers: `jobs/checks.json` in the home."""

from collections.abc import Mapping
from datetime import datetime, timedelta
from pathlib import Path

from pydantic import TypeAdapter

from fleet.base.frozen import Frozen
from fleet.home.state.reading import read_or_warn
from standalone.base.atomic_files import atomic_write
from standalone.base.remote_text import sanitize

_FILE = "jobs/checks.json"
_DAY, _MINUTE = timedelta(days=1), timedelta(minutes=1)


class ImageCheck(Frozen):
    """It holds for as long as the `deployed` images stay the same."""

    at: datetime
    deployed: tuple[str, ...]
    newer: tuple[str, ...] = ()
    error: str = ""


class Database(Frozen):
    """A database file or folder in the own layer of a service's container."""

    service: str
    path: str

    def __str__(self) -> str:
        return sanitize(f"{self.service}:{self.path}", 200)


class LayerCheck(Frozen):
    """`revision` is that of the release at the time."""

    at: datetime
    revision: int
    databases: tuple[Database, ...] = ()


class Checks(Frozen):
    images: ImageCheck | None = None
    layers: LayerCheck | None = None
    size: int | None = None
    measured_at: datetime | None = None

    def of_images(self, deployed: tuple[str, ...]) -> ImageCheck | None:
        return self.images if self.images and {*self.images.deployed} == {*deployed} else None

    def needs_images(self, deployed: tuple[str, ...], now: datetime) -> bool:
        last = self.of_images(deployed)
        return not last or abs(now - last.at) >= (_DAY if last.error else 7 * _DAY)

    def needs_layers(self, revision: int, now: datetime) -> bool:
        """Often at first, while its owner sets it up. A revision is the time of its release."""
        is_new = timedelta(seconds=abs(now.timestamp() - revision / 1e9)) < 60 * _MINUTE
        last, every = self.layers, _MINUTE if is_new else 10 * _MINUTE
        return not last or last.revision != revision or abs(now - last.at) >= every

    def needs_size(self, backed_up_at: datetime | None, now: datetime) -> bool:
        """A backup measures it too."""
        return all(abs(now - at) > _DAY for at in (self.measured_at, backed_up_at) if at)


def read(home: Path) -> dict[str, Checks]:
    return read_or_warn(home, home / _FILE, dict[str, Checks]) or {}


def write(home: Path, found: Mapping[str, Checks]) -> None:
    atomic_write(home / _FILE, TypeAdapter(dict[str, Checks]).dump_json(dict(found)))
