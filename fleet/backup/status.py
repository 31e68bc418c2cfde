"""The outcome of a home's latest backup and check: `backup.json` in the home."""

import uuid
from datetime import datetime
from pathlib import Path
from typing import Any

from pydantic import Field, ValidationError

from fleet.host.atomic_files import atomic_write
from fleet.models import Frozen

FLOWS = {"backup": "backup-home", "check": "check-backup"}


class Status(Frozen):
    """`repository`, `saved_at` and `is_on_second_disk` describe the latest successful backup.

    `checked_at` is the time of the latest successful check of that repository.
    `failures` has the reason for each kind of work ("backup", "check") whose latest attempt from
    the command line failed. A failed flow run has its own entry in TODO.md instead.
    """

    home_id: str = Field(default_factory=lambda: uuid.uuid4().hex[:12])
    repository: str | None = None
    saved_at: datetime | None = None
    is_on_second_disk: bool = False
    checked_at: datetime | None = None
    failures: dict[str, str] = Field(default_factory=dict)


def read(home: Path) -> Status:
    """The home's status. Without a readable file, that of a new home without a backup."""
    try:
        return Status.model_validate_json((home / "backup.json").read_bytes())
    except (FileNotFoundError, ValidationError):
        return Status()


def update(home: Path, **changes: Any) -> Status:
    """Change some fields, and store the status."""
    status = read(home).model_copy(update=changes)
    atomic_write(home / "backup.json", status.model_dump_json(indent=2) + "\n")
    return status


def record(home: Path, work: str, failure: str | None) -> None:
    """Store why a backup or a check failed, or with None that it succeeded."""
    others = {name: text for name, text in read(home).failures.items() if name != work}
    update(home, failures=others | ({work: failure} if failure else {}))
