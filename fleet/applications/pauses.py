"""The jobs that a backup has paused on purpose, so that no alert is raised for them."""

import time
from collections.abc import Collection, Mapping
from contextlib import suppress
from pathlib import Path

from fleet.applications import activity
from fleet.base.frozen import Frozen
from fleet.home.settings import Settings
from fleet.home.state.reading import read_or_warn
from standalone.base.atomic_files import atomic_write

# A health check that failed in the pause needs its next turn to pass.
_RECOVERY_SECONDS = 60.0


class _Pauses(Frozen):
    until: Mapping[str, float] = {}


def announce(settings: Settings, jobs: Collection[str], seconds: float) -> None:
    """Record that the jobs' pause ends within `seconds`. The caller holds the backup lock."""
    until = _current(settings.home) | dict.fromkeys(jobs, time.time() + seconds + _RECOVERY_SECONDS)
    with suppress(OSError):  # a needless alert is better than no backup
        _path(settings.home).parent.mkdir(mode=0o700, exist_ok=True)
        atomic_write(_path(settings.home), _Pauses(until=until).model_dump_json())


def paused_jobs(settings: Settings) -> set[str]:
    """The names of the jobs that are paused, or were a moment ago, also by a restore or a move."""
    return paused_in(settings.home) | activity.placed(settings)


def paused_in(home: Path) -> set[str]:
    return set(_current(home))


def _current(home: Path) -> dict[str, float]:
    stored = read_or_warn(home, _path(home), _Pauses) or _Pauses()
    return {job: until for job, until in stored.until.items() if until > time.time()}


def _path(home: Path) -> Path:
    return home / "run" / "paused-jobs.json"
