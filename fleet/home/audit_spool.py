"""A file of audit reports that have yet to reach the registry, one JSON line each."""

import fcntl
import os
from collections.abc import Iterable, Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from datetime import UTC, datetime
from functools import partial
from pathlib import Path
from typing import BinaryIO

from pydantic import ValidationError

from fleet.base.frozen import Frozen
from fleet.home.audit import AuditReport
from fleet.home.state.reading import warn_once

DEFERRED = Path("run/audit.jsonl")
"""The home's spool. A restore leaves `run` in place."""


class Spooled(Frozen):
    at: datetime
    report: AuditReport


@dataclass(frozen=True)
class AuditSpool:
    """Methods raise OSError. A report may be delivered twice, which still makes one entry."""

    path: Path

    def add(self, report: AuditReport) -> None:
        self.extend([Spooled(at=datetime.now(UTC), report=report)])

    def extend(self, reports: Iterable[Spooled]) -> None:
        self.path.parent.mkdir(mode=0o700, exist_ok=True)
        with self._locked() as file:
            # The line break comes first, since a crash may have cut the previous line short.
            file.writelines(f"\n{each.model_dump_json()}".encode() for each in reports)

    def read(self) -> list[Spooled]:
        found = list[Spooled]()
        for line in self.path.read_bytes().splitlines() if self.path.exists() else ():
            try:
                found += [Spooled.model_validate_json(line)] if line else []
            except ValidationError:
                warn_once(f"A line of {self.path} cannot be read. The audit log may lack an entry.")
        return found

    def clear(self) -> None:
        """Leave a line break, so that delivery differs from an emptied file."""
        with self.path.open("r+b") as file:
            file.truncate(file.write(b"\n"))

    @contextmanager
    def taken(self) -> Iterator[list[Spooled]]:
        """The reports. They are removed if the block succeeds, and writers wait until then."""
        if not self.read():
            yield []
            return
        with self._locked():
            yield self.read()
            self.clear()

    @contextmanager
    def _locked(self) -> Iterator[BinaryIO]:
        with open(self.path, "ab", opener=partial(os.open, mode=0o600)) as file:
            fcntl.flock(file, fcntl.LOCK_EX)
            yield file
