"""How each job's newest allocations ended, with the tails of their logs.

Nomad deletes an allocation with its logs after an hour or less, and an ended job after four hours.
"""

import hashlib
import json
import time
from collections.abc import Callable, Mapping
from contextlib import suppress
from datetime import datetime
from pathlib import Path
from typing import Any, Literal

from fleet.applications import job_secrets
from fleet.applications.pauses import paused_in
from fleet.base.frozen import Frozen
from fleet.cluster.jobs.deployments import TaskLog
from fleet.cluster.jobs.secrets import Secrets
from fleet.home.ansible_secrets import forms_of, read_secrets
from fleet.home.settings import Settings
from fleet.home.state.reading import read_or_warn
from standalone.base.atomic_files import atomic_write
from standalone.base.redaction import Redactor

KEPT_ALLOCATIONS = 5
_KEPT_DAYS = 90


class Ended(Frozen):
    """An allocation that has ended. Its texts are redacted."""

    allocation: str
    machine: str
    at: datetime
    has_failed: bool
    troubles: tuple[str, ...] = ()
    logs: tuple[TaskLog, ...] = ()


class Record(Frozen):
    """One job's history, oldest first."""

    format: Literal[1] = 1
    job: str
    ended: tuple[Ended, ...] = ()

    def with_ended(self, *new: Ended) -> Record:
        """Add allocations and drop the oldest ones, but never the newest failure."""
        every = sorted((*self.ended, *new), key=lambda each: each.at)
        failed = [each for each in every if each.has_failed][-1:]
        kept = [each for each in every if each in every[-KEPT_ALLOCATIONS:] or each in failed]
        return self.model_copy(update={"ended": tuple(kept)})


class History:
    """The records in a Muster home, one private file per job."""

    def __init__(self, home: Path, redact: Callable[[str], str]) -> None:
        self._home, self._redact = home, redact
        self._folder = home / "jobs" / "history"
        self._stopped = home / "jobs" / "stopped"

    def redact(self, output: str) -> str:
        """Remove secrets from a job's output, also the values of jobs' secret variables."""
        return self._redact(job_secrets.hide_in_output(self._home, output))

    def secrets(self, job: str) -> Secrets:
        """The secrets of a job's deployed versions."""
        return job_secrets.read(self._home, job)

    def is_paused(self, job: str) -> bool:
        """Whether a backup has paused the job, now or a moment ago."""
        return job in paused_in(self._home)

    def read(self, job: str) -> Record:
        """A job's record; an empty one if there is none, or if it is damaged."""
        return read_or_warn(self._home, self._path(job), Record) or Record(job=job)

    def write(self, record: Record) -> None:
        """Store a record, and delete those that have not changed for a long time."""
        _write(self._path(record.job), record.model_dump_json())

    def keep_stopped(self, job: str, spec: Mapping[str, Any]) -> None:
        """Keep a job's specification, so that it can start again after Nomad has deleted it."""
        _write(self._stopped / self._path(job).name, json.dumps(spec))

    def forget_stopped(self, job: str) -> None:
        (self._stopped / self._path(job).name).unlink(missing_ok=True)

    def stopped(self) -> list[dict[str, Any]]:
        """The kept specifications, without damaged ones."""
        files = self._stopped.glob("*.json")
        return [spec for each in files if (spec := read_or_warn(self._home, each, dict[str, Any]))]

    def _path(self, job: str) -> Path:
        name = hashlib.sha256(job.encode(errors="replace")).hexdigest()[:32]
        return self._folder / f"{name}.json"


def _write(file: Path, text: str) -> None:
    file.parent.mkdir(mode=0o700, parents=True, exist_ok=True)
    atomic_write(file, text, 0o600)
    for path in file.parent.iterdir():
        with suppress(FileNotFoundError):
            if time.time() - path.stat().st_mtime > _KEPT_DAYS * 86400:
                path.unlink()


def history_of(settings: Settings) -> History:
    """The home's history, redacting the operator's secrets. Raises SetupFailed for their file."""
    return History(settings.home, Redactor(forms_of(read_secrets(settings.secrets_file))))
