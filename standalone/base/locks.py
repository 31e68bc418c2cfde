"""Locks that the kernel releases when their holder dies, also by kill -9.

A process holds a machine's lock while it changes the machine. A flow run also holds a lock of its
own while its process lives, which shows whether a silent run is dead or only slow. Both are
`flock`s on files below `settings.locks_dir`. Caches and the laboratory use the same kind of
lock. The locks work within one host, which is enough: provisioning runs only on the control node.
"""

import fcntl
import os
import threading
import time
from collections.abc import Callable, Iterator
from contextlib import ExitStack, contextmanager
from functools import cache
from pathlib import Path

from standalone.base import progress
from standalone.base.errors import DeadlineExceeded

_POLL_SECONDS = 0.2
# One entry for each holder in this process. The last one to leave closes it.
_held: dict[Path, list[ExitStack]] = {}
_held_guard = threading.RLock()


def machine_lock_path(locks_dir: Path, machine_id: str) -> Path:
    return locks_dir / f"machine-{machine_id}.lock"


def run_lock_path(locks_dir: Path, flow_run_id: str) -> Path:
    return locks_dir / f"run-{flow_run_id}.lock"


@contextmanager
def hold(
    path: Path, *, what: str, timeout: float, waiting: Callable[[str], None] | None = None
) -> Iterator[None]:
    """Hold the lock at `path` for this process: its threads share it, and may re-enter.

    `what` names the locked thing in messages. If the lock is taken, `waiting` is called once with a
    message. Raises DeadlineExceeded after `timeout` seconds.
    """
    with _held_guard:
        if is_shared := path in _held:
            _held[path].append(_held[path][0])
    if not is_shared:
        # This may create the home, which other users must not read.
        path.parent.parent.mkdir(mode=0o700, parents=True, exist_ok=True)
        once = cache(lambda: waiting and waiting(f"waiting for {what}, which another run holds"))
        lock = exclusively(path, what=what, timeout=timeout, waiting=once, holder="run")
        with ExitStack() as taken:
            taken.enter_context(lock)
            with _held_guard:
                _held[path] = [taken.pop_all()]
    try:
        yield
    finally:
        with _held_guard:
            taken = _held[path].pop()
            if not _held[path]:
                del _held[path]
                taken.close()


@contextmanager
def exclusively(
    path: Path,
    *,
    what: str,
    timeout: float,
    waiting: Callable[[], object] = lambda: None,
    holder: str = "process",
) -> Iterator[int]:
    """Hold the lock at `path`, also against other threads; yields its descriptor.

    A child process that inherits the descriptor keeps the lock until it ends too. `waiting` is
    called repeatedly while the lock is taken. Raises DeadlineExceeded after `timeout` seconds.
    """
    path.parent.mkdir(parents=True, exist_ok=True)
    began = time.monotonic()
    while (descriptor := _take(path)) is None:
        waiting()
        progress.report()  # if anything has stalled, it is the holder
        if (waited := time.monotonic() - began) >= timeout:
            raise DeadlineExceeded(
                f"{what} was held by another {holder} for {timeout:.0f} s.",
                remedy=f"Wait for that {holder} or cancel it, then retry this one.",
            )
        time.sleep(min(_POLL_SECONDS, 0.01 + waited / 4))  # most locks are held briefly
    try:
        yield descriptor
    finally:
        os.close(descriptor)


def is_held(path: Path) -> bool:
    """Whether a living process holds the lock at `path`."""
    try:
        descriptor = os.open(path, os.O_RDONLY)
    except FileNotFoundError:
        return False
    try:
        fcntl.flock(descriptor, fcntl.LOCK_SH | fcntl.LOCK_NB)
    except BlockingIOError:
        return True
    finally:
        os.close(descriptor)
    return False


def is_ours(path: Path) -> bool:
    """Whether this process holds the lock at `path`, through `hold`."""
    return path in _held


def held_runs(locks_dir: Path) -> list[str]:
    """Return the ids of the flow runs that have a running process on this host."""
    paths = sorted(locks_dir.glob("run-*.lock"))
    return [path.stem.removeprefix("run-") for path in paths if is_held(path)]


def forget_ended_runs(locks_dir: Path) -> None:
    """Remove the lock files of flow runs whose process has ended."""
    for path in locks_dir.glob("run-*.lock"):
        descriptor = _take(path)
        if descriptor is not None:
            # The lock is held here, so a process that has just opened the file notices the removal.
            path.unlink()
            os.close(descriptor)


def _take(path: Path) -> int | None:
    """Try to lock `path`; return the descriptor that holds the lock, or None if taken."""
    # Not inherited across exec: a child must not keep the lock when its parent dies.
    descriptor = os.open(path, os.O_RDWR | os.O_CREAT | os.O_CLOEXEC, 0o600)
    try:
        fcntl.flock(descriptor, fcntl.LOCK_EX | fcntl.LOCK_NB)
        # A file that was removed between the two steps locks nothing.
        if os.path.samestat(os.fstat(descriptor), path.stat()):
            return descriptor
    except (BlockingIOError, FileNotFoundError):
        pass
    os.close(descriptor)
    return None
