"""What backups, checks and restores share: their lock, their folders and their progress."""

import logging
import shutil
from collections.abc import Callable, Iterator
from contextlib import AbstractContextManager, ExitStack, contextmanager, nullcontext, suppress
from datetime import datetime
from pathlib import Path

from fleet.backups import contents, interruption, status
from fleet.home import todo
from fleet.home.settings import Settings
from standalone.base import locks, progress
from standalone.base.polling import wait_until

logger = logging.getLogger(__name__)

_LOCK = "The backup lock"
_INTERRUPTED = "A restore or a replacement goes first. This continues afterwards."
Steps = Callable[[str], AbstractContextManager[Callable[[str], None]]]
"""Reports a named step while it runs, and yields a function that shows its progress."""


def quietly(_name: str) -> AbstractContextManager[Callable[[str], None]]:
    """The `Steps` that report nothing."""
    return nullcontext(lambda _text: None)


def locked(settings: Settings) -> AbstractContextManager[None]:
    """Allow one backup, check or restore of a home at a time."""
    path = contents.lock_path(settings)
    return locks.hold(path, what=_LOCK, timeout=settings.lock_timeout, waiting=progress.report)


@contextmanager
def urgently(settings: Settings) -> Iterator[None]:
    """Like `locked`, but interrupt a holder that is `resumable`."""
    request, timeout = interruption.request_path(settings), settings.lock_timeout
    with ExitStack() as held:
        is_ours = locks.is_ours(contents.lock_path(settings))
        with nullcontext() if is_ours else locks.hold(request, what=_LOCK, timeout=timeout):
            held.enter_context(locked(settings))
        yield


def resumable[T](settings: Settings, act: Callable[[], T], *, timeout: float | None = None) -> T:
    """Call `act` under the lock. If urgent work interrupts it, call it again after that work.

    If this process holds the lock already, the outer holder decides about interruptions.
    """
    path, request = contents.lock_path(settings), interruption.request_path(settings)
    if locks.is_ours(path):
        with locked(settings):
            return act()
    timeout = timeout or settings.lock_timeout
    while True:
        with (
            locks.hold(path, what=_LOCK, timeout=timeout, waiting=progress.report),
            suppress(interruption.Interrupted),
            interruption.allowed(settings),
        ):
            return act()
        logger.warning(_INTERRUPTED)
        progress.report(_INTERRUPTED)
        timeout = settings.lock_timeout
        wait_until(lambda: not locks.is_held(request), what="a restore to begin", timeout=timeout)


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
