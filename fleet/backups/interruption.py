"""How a restore or a replacement stops a backup that is in its way.

It holds a second lock while it waits for the backup lock. Work that can resume watches that one.
"""

import subprocess
import threading
import time
from collections.abc import Iterator
from contextlib import contextmanager
from contextvars import ContextVar
from pathlib import Path
from typing import Any

from fleet.home.settings import Settings
from standalone.base import locks

_POLL_SECONDS = 0.2
_watched = ContextVar[Path | None]("watched_lock", default=None)


class Interrupted(Exception):
    """Urgent work needs the backup lock. It is no MusterError, so nothing records a failure."""


def request_path(settings: Settings) -> Path:
    return settings.locks_dir / "backup-request.lock"


@contextmanager
def allowed(settings: Settings) -> Iterator[None]:
    """Let the block raise Interrupted."""
    token = _watched.set(request_path(settings))
    try:
        yield
    finally:
        _watched.reset(token)


def sleep(seconds: float) -> None:
    """Where that is `allowed`, a request ends the sleep with Interrupted."""
    request, end = _watched.get(), time.monotonic() + seconds
    while time.monotonic() < end:
        if request and locks.is_held(request):
            raise Interrupted
        time.sleep(_POLL_SECONDS)


@contextmanager
def kills(process: subprocess.Popen[Any]) -> Iterator[None]:
    """Where that is `allowed`, a request kills the process, and the block raises Interrupted."""
    if (request := _watched.get()) is None:
        yield
        return
    done, killed = threading.Event(), threading.Event()

    def watch() -> None:
        while not locks.is_held(request):
            if done.wait(_POLL_SECONDS):
                return
        killed.set()
        process.kill()

    watcher = threading.Thread(target=watch, name="backup-interruption", daemon=True)
    watcher.start()
    try:
        yield
    except Exception:
        if not killed.is_set():
            raise
    finally:
        done.set()
        watcher.join()
    if killed.is_set():
        raise Interrupted
