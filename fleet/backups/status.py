"""The outcome of a home's latest backup and check: `backup.json` in the home."""

import uuid
from datetime import datetime
from pathlib import Path
from typing import Any

from pydantic import Field

from fleet.backups.repository import KIT, Repository
from fleet.base.frozen import Frozen
from fleet.home.state.reading import read_or_warn
from standalone.base.atomic_files import atomic_write

FLOWS = {"backup": "backup-home", "check": "check-backup"}
_ID_FILE = "home-id.json"


class _HomeId(Frozen):
    home_id: str


class Status(Frozen):
    """`repository`, `saved_at` and `is_on_second_disk` describe the latest successful backup.

    `checked_at` is the time of the latest successful check of the first repository.
    `failures` has the reason for each kind of work ("backup", "check") whose latest attempt from
    the command line failed. A failed flow run has its own entry in TODO.md instead. The second
    repository's work ("copy", "second_check") is always recorded here.
    """

    home_id: str = Field(default_factory=lambda: uuid.uuid4().hex[:12])
    repository: str | None = None
    saved_at: datetime | None = None
    is_on_second_disk: bool = False
    checked_at: datetime | None = None
    copied_at: datetime | None = None
    copy_saved_at: datetime | None = None
    """The `saved_at` of the newest backup that the repository other than `repository` has."""
    checks: int = 0
    second_checks: int = 0
    """Passed checks select the next share of the data, so a damaged share is read again."""
    failures: dict[str, str] = Field(default_factory=dict)
    declines_copy: bool = False
    """The owner has ended the copies, so the local repository does not take them over."""


def read(home: Path) -> Status:
    """The home's status. A damaged file loses the outcomes, but not the home's id.

    The kit's id wins, because a restore with that kit finds only the backups under its id.
    """
    stored = read_or_warn(home, home / "backup.json", Status) or Status()
    for known in (Repository.from_file(home / KIT), read_or_warn(home, home / _ID_FILE, _HomeId)):
        if known and known.home_id:
            return stored.model_copy(update={"home_id": known.home_id})
    return stored


def update(home: Path, **changes: Any) -> Status:
    """Change some fields, and store the status."""
    status = read(home).model_copy(update=changes)
    if _HomeId.from_file(home / _ID_FILE) != (own := _HomeId(home_id=status.home_id)):
        atomic_write(home / _ID_FILE, own.model_dump_json() + "\n")
    atomic_write(home / "backup.json", status.model_dump_json(indent=2) + "\n")
    return status


def record(home: Path, work: str, failure: str | None) -> None:
    """Store why a backup or a check failed, or with None that it succeeded."""
    others = {name: text for name, text in read(home).failures.items() if name != work}
    update(home, failures=others | ({work: failure} if failure else {}))
