"""What each living flow run is doing. A run keeps this in its lock file, for the monitor."""

from contextlib import suppress
from pathlib import Path

from pydantic import ValidationError

from fleet.base.frozen import Frozen
from standalone.base import locks


class LiveRun(Frozen):
    """A run's step that has gone longest without progress, since the monotonic `moved_at`."""

    name: str
    step: str
    moved_at: float
    output: tuple[str, ...] = ()


def write(locks_dir: Path, run_id: str, run: LiveRun) -> None:
    """In place, because the lock belongs to the file. A full disk must not fail the run."""
    with suppress(OSError):
        locks.run_lock_path(locks_dir, run_id).write_text(run.model_dump_json(), "utf-8")


def read(locks_dir: Path) -> dict[str, LiveRun | None]:
    """The living runs by id; None for one that has written nothing, or is writing now."""
    found: dict[str, LiveRun | None] = dict.fromkeys(locks.held_runs(locks_dir))
    for run_id in found:
        with suppress(OSError, ValidationError):
            stored = locks.run_lock_path(locks_dir, run_id).read_bytes()
            found[run_id] = LiveRun.model_validate_json(stored)
    return found
