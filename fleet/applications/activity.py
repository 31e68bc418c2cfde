"""What Muster is doing to an application or a volume. Each activity is a lock, so none outlives
its process.
"""

import fcntl
import os
from collections.abc import Callable, Iterator
from contextlib import ExitStack, contextmanager
from pathlib import Path
from typing import Literal

from fleet.base.messages import localized
from fleet.home.settings import Settings
from standalone.base import locks
from standalone.base.errors import InvalidRequest

Activity = Literal["deploying", "restoring", "moving", "removing"]
_PLACING: tuple[Activity, ...] = ("restoring", "moving")


@contextmanager
def during(
    settings: Settings, name: str, activity: Activity, log: Callable[[str], None] | None = None
) -> Iterator[None]:
    """A restore or a move first waits for the copies that are under way."""
    path, timeout = _path(settings, activity, name), settings.lock_timeout
    with locks.hold(path, what=name, timeout=timeout, waiting=log):
        try:
            yield
        finally:
            path.touch()


@contextmanager
def in_place(settings: Settings, name: str) -> Iterator[None]:
    """Keep a volume from being restored or moved. Raises InvalidRequest if that has begun."""
    settings.locks_dir.mkdir(exist_ok=True)
    with ExitStack() as held:
        for activity in _PLACING:
            lock = os.open(_path(settings, activity, name), os.O_RDONLY | os.O_CREAT, 0o600)
            held.callback(os.close, lock)
            try:
                fcntl.flock(lock, fcntl.LOCK_SH | fcntl.LOCK_NB)
            except BlockingIOError:
                raise localized(InvalidRequest, f"access-{activity}", job=name) from None
        yield


def current(settings: Settings) -> dict[str, Activity]:
    """The activities that are under way, by name."""
    return {name: activity for activity, name, path in _known(settings) if locks.is_held(path)}


def placed(settings: Settings) -> set[str]:
    """The volumes that are being restored or moved."""
    return {name for name, activity in current(settings).items() if activity in _PLACING}


def since(settings: Settings, time: float) -> set[str]:
    """The names with an activity now, or with one that has ended after this Unix time."""
    ended = {name for _, name, path in _known(settings) if path.stat().st_mtime > time}
    return ended | current(settings).keys()


def _known(settings: Settings) -> Iterator[tuple[Activity, str, Path]]:
    for activity in ("deploying", *_PLACING, "removing"):
        for path in settings.locks_dir.glob(f"{activity}-*.lock"):
            yield activity, path.stem.partition("-")[2], path


def _path(settings: Settings, activity: Activity, name: str) -> Path:
    return settings.locks_dir / f"{activity}-{name}.lock"
