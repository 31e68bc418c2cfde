"""Find the programs that still use Muster's databases, and would go on with the replaced ones."""

import os
import time
from contextlib import suppress
from pathlib import Path

import psutil

from fleet.home.settings import Settings
from standalone.base.errors import BackupFailed
from tasks.backups import postgresql
from tasks.backups.databases import databases_of

_POLL_SECONDS = 0.2


def wait_for_writers(settings: Settings) -> None:
    """Wait until nothing uses the databases. Raises BackupFailed with what still does."""
    deadline = time.monotonic() + settings.connect_timeout
    while found := _writers(settings):
        if time.monotonic() > deadline:
            raise BackupFailed(
                f"Muster's databases are still in use: {', '.join(found)}.",
                remedy="Stop these programs, then run the restore again.",
            )
        time.sleep(_POLL_SECONDS)


def _writers(settings: Settings) -> list[str]:
    databases = databases_of(settings)
    files = {str(file.resolve()) for each in databases for file in each.files}
    found = []
    for process in psutil.process_iter():
        with suppress(psutil.Error, OSError):  # it has ended, or is another user's
            if not files.isdisjoint(_open_files(process.pid)):
                found.append(f"process {process.pid} ({process.name()})")
    return found + [
        f"the PostgreSQL database {each.url.database} (connections: {count})"
        for each in databases
        if each.engine == "postgresql" and (count := postgresql.other_sessions(each.url))
    ]


def _open_files(pid: int) -> list[str]:
    """Unlike psutil's, this does not touch the files, which may be on a hanging mount."""
    paths = []
    for descriptor in Path(f"/proc/{pid}/fd").iterdir():
        with suppress(OSError):
            paths.append(os.readlink(descriptor))
    return paths
