"""The last image check and measured size of each application: `jobs/checks.json` in the home."""

from collections.abc import Mapping
from datetime import datetime, timedelta
from pathlib import Path

from pydantic import TypeAdapter

from fleet.host.atomic_files import atomic_write
from fleet.models import Frozen
from fleet.state.reading import read_or_warn

_FILE = "jobs/checks.json"
_DAY = timedelta(days=1)


class ImageCheck(Frozen):
    """It holds for as long as the `deployed` images stay the same."""

    at: datetime
    deployed: tuple[str, ...]
    newer: tuple[str, ...] = ()
    error: str = ""


class Checks(Frozen):
    images: ImageCheck | None = None
    size: int | None = None
    measured_at: datetime | None = None

    def of_images(self, deployed: tuple[str, ...]) -> ImageCheck | None:
        return self.images if self.images and {*self.images.deployed} == {*deployed} else None

    def needs_images(self, deployed: tuple[str, ...], now: datetime) -> bool:
        last = self.of_images(deployed)
        return not last or abs(now - last.at) >= (_DAY if last.error else 7 * _DAY)

    def needs_size(self, backed_up_at: datetime | None, now: datetime) -> bool:
        """A backup measures it too."""
        return all(abs(now - at) > _DAY for at in (self.measured_at, backed_up_at) if at)


def read(home: Path) -> dict[str, Checks]:
    return read_or_warn(home, home / _FILE, dict[str, Checks]) or {}


def write(home: Path, found: Mapping[str, Checks]) -> None:
    atomic_write(home / _FILE, TypeAdapter(dict[str, Checks]).dump_json(dict(found)))
