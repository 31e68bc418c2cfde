"""The deployed applications: `jobs/applications/NAME.json` in the home.

An application's job and volume have its name. The record lasts as long as the volume.
"""

from pathlib import Path

from fleet.applications.compose import left_out
from fleet.applications.compose.application import Application
from fleet.applications.job_files import JobFile
from fleet.base.frozen import Frozen
from fleet.cluster.jobs import names as job_names
from fleet.home.state.reading import read_json
from standalone.base.atomic_files import atomic_write


class Version(Frozen):
    """An approved file, with the pinned images that it was deployed with."""

    file: JobFile
    images: tuple[str, ...] = ()
    revision: int = 0
    was_healthy: bool = False

    @property
    def application(self) -> Application:
        assert self.file.application  # noqa: S101 - for the type checker
        return self.file.application


class WayBack(Frozen):
    """The last healthy version before the present one, and the backup of its data."""

    version: Version
    backup: str
    time: str
    left_out: tuple[str, ...] = ()
    """The mounts that the backup lacks."""


class Record(Frozen):
    present: Version
    way_back: WayBack | None = None
    is_removed: bool = False
    """Its job was removed, and its data kept."""

    @property
    def images(self) -> set[str]:
        return {*self.present.images, *(self.way_back.version.images if self.way_back else ())}


def read(home: Path, name: str) -> Record | None:
    """None if no application has this name. Raises SetupFailed."""
    if name not in job_names.applications(home):
        return None
    return read_json(home, _folder(home) / f"{name}.json", Record)


def deployed(home: Path, name: str) -> JobFile | None:
    """The file that an application was last deployed from."""
    return record.present.file if (record := read(home, name)) else None


def left_out_of(home: Path, name: str) -> tuple[str, ...]:
    """The mounts that a volume's backups leave out; none unless it is an application's."""
    record = read(home, name)
    return left_out.of(record.present.application.config) if record else ()


def kept_backups(home: Path) -> set[str]:
    """The backups that must outlast their retention, because going back needs them."""
    found = (read_json(home, each, Record) for each in _folder(home).glob("*.json"))
    return {each.way_back.backup for each in found if each and each.way_back}


def write(home: Path, record: Record) -> None:
    _folder(home).mkdir(mode=0o700, parents=True, exist_ok=True)
    path = _folder(home) / f"{record.present.application.name}.json"
    atomic_write(path, record.model_dump_json(), 0o600)


def forget(home: Path, name: str) -> None:
    (_folder(home) / f"{name}.json").unlink(missing_ok=True)


def _folder(home: Path) -> Path:
    return home / "jobs" / "applications"
