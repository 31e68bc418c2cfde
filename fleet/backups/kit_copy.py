"""Whether the owner holds a recovery kit away from Muster's computer: `kit-download.json`.

The home's own kit dies with its disk, and nothing else opens the backups.
"""

import hashlib
import json
from contextlib import suppress
from datetime import UTC, datetime
from pathlib import Path

from fleet.backups import status
from fleet.backups.repository import Repository, is_configured, repository_of
from fleet.base.frozen import Frozen
from fleet.base.messages import Text
from fleet.cluster import standby_report
from fleet.home.settings import Settings
from fleet.home.state.reading import read_or_warn
from standalone.base.atomic_files import atomic_write
from standalone.base.errors import BackupFailed

_FILE = "kit-download.json"


class KitDownload(Frozen):
    """The last kit that has left this computer. `opens` identifies each of its repositories.

    Releases up to 0.7.0 have only `digest`, which identifies the whole kit.
    """

    at: datetime
    by: str
    digest: str
    opens: tuple[str, ...] = ()


def present_kit(settings: Settings) -> Repository:
    """The recovery kit of the repository in use, even one set in the settings.

    Raises BackupFailed.
    """
    repository, latest = repository_of(settings), status.read(settings.home)
    if repository.home_id or latest.repository is None:  # a new home's id is not stored yet
        return repository
    return repository.model_copy(update={"home_id": latest.home_id})


def record(home: Path, kit: Repository, by: str) -> None:
    """Record that the owner has a copy of this kit. `home` need not be in its final place yet."""
    opens = tuple(map(_access, kit.both))
    held = KitDownload(at=datetime.now(UTC), by=by, digest=_digest(kit), opens=opens)
    atomic_write(home / _FILE, held.model_dump_json(indent=2) + "\n", 0o600)


def opened(home: Path, kit: Repository) -> list[Repository]:
    """The kit's repositories that the owner's copy of the kit also opens."""
    if (held := _read(home)) is None:
        return []
    if held.digest == _digest(kit):
        return list(kit.both)
    if held.digest == _digest(kit.model_copy(update={"second": None})):
        return [kit]
    return [each for each in kit.both if _access(each) in held.opens]


def is_missing(home: Path, kit: Repository) -> bool:
    """Whether some repository cannot be opened with the owner's copy of the kit.

    The local repository does not count, since it is lost with the home anyway.
    """
    known = opened(home, kit)
    return any(not each.is_own and each not in known for each in kit.both)


def kept_at(home: Path, kit: Repository) -> datetime | None:
    """When the owner took the kit; None if there is no copy or it is out of date."""
    held = _read(home)
    return held.at if held and opened(home, kit) and not is_missing(home, kit) else None


def is_due(settings: Settings) -> bool:
    """Whether backups are set up, but the owner still has to copy the kit. Raises BackupFailed."""
    return is_configured(settings) and is_missing(settings.home, repository_of(settings))


def reminder(settings: Settings) -> str:
    """The reminder to copy the kit that ends a set-up; empty if the owner has the kit."""
    with suppress(BackupFailed):  # a damaged kit has its own condition, and fails no deployment
        if is_due(settings):
            return Text("kit-last-step", standby=standby_report.has_copy(settings)).to("en")
    return ""


def _read(home: Path) -> KitDownload | None:
    return read_or_warn(home, home / _FILE, KitDownload)


def _digest(kit: Repository) -> str:
    return hashlib.sha256(kit.model_dump_json(exclude={"home_id"}).encode()).hexdigest()


def _access(repository: Repository) -> str:
    """A digest of a repository's address and credentials.

    The SFTP host is left out, because a restore finds a machine's new address by itself.
    """
    login = repository.sftp and repository.sftp.model_dump(exclude={"host"})
    parts = [repository.address, repository.password, repository.environment, login]
    return hashlib.sha256(json.dumps(parts, sort_keys=True).encode()).hexdigest()
