"""What backups, checks and restores share: their lock, their folders and their progress."""

import shutil
from collections.abc import Callable, Iterator
from contextlib import AbstractContextManager, contextmanager, nullcontext
from datetime import datetime
from pathlib import Path

from fleet import todo
from fleet.backup import contents, status
from fleet.host import locks
from fleet.settings import Settings

Steps = Callable[[str], AbstractContextManager[Callable[[str], None]]]
"""Reports a named step while it runs, and yields a function that shows its progress."""


def quietly(_name: str) -> AbstractContextManager[Callable[[str], None]]:
    """The `Steps` that report nothing."""
    return nullcontext(lambda _text: None)


def locked(settings: Settings) -> AbstractContextManager[None]:
    """Allow one backup, check or restore of a home at a time."""
    path = contents.lock_path(settings)
    return locks.hold(path, what="The backup lock", timeout=settings.lock_timeout)


@contextmanager
def scratch(settings: Settings, name: str) -> Iterator[Path]:
    """An empty private folder in the home, which is deleted afterwards. Needs the lock."""
    folder = contents.work_folder(settings) / name
    folder.parent.mkdir(mode=0o700, exist_ok=True)
    if folder.exists():
        shutil.rmtree(folder)
    folder.mkdir(mode=0o700)
    try:
        yield folder
    finally:
        shutil.rmtree(folder, ignore_errors=True)


def succeeded(settings: Settings, work: str, began: datetime) -> None:
    """Resolve earlier failures of a "backup" or a "check", by the command line or by its flow."""
    status.record(settings.home, work, None)
    if settings.todo_file.exists():
        note = f"a {work} succeeded {began:%F %TZ}"
        resolves = todo.Resolution(lambda entry: entry.flow == status.FLOWS[work], began, note)
        todo.update(settings.todo_file, resolves=resolves)
