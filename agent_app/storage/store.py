"""The agent's database: one SQLite file (WAL), one thread that uses it, numbered schema scripts.

Data that must survive a crash is committed before it is announced. Each commit costs an
fsync, so consecutive writes may share one. A separate thread checkpoints the WAL.
"""

import asyncio
import logging
import sqlite3
from collections import deque
from collections.abc import Callable, Iterator, Mapping, Sequence
from concurrent.futures import Future, ThreadPoolExecutor
from contextlib import closing, contextmanager, suppress
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

from agent_app.storage.downgrade import ASIDE, take_back
from agent_app.storage.migrations import SCHEMA_DIR, upgrade
from fleet.base.database_errors import failure_of
from standalone.base.atomic_files import atomic_write
from standalone.base.errors import DiskFull, SetupFailed

Values = Sequence[Any] | Mapping[str, Any]

_BUSY_SECONDS = 10.0
# Work that waits for a neighbour's commit waits no longer than this.
_LONGEST_WAIT = 0.2
# Pages of the write-ahead log that other commits take over themselves: only when the thread that
# does it otherwise cannot keep up (40 MB).
_FORCED_CHECKPOINT = 10_000
# Commits between two takings-over: about a thousand pages.
_COMMITS_A_CHECKPOINT = 250

log = logging.getLogger(__name__)


@dataclass
class _Request[T]:
    work: Callable[[sqlite3.Connection], T]
    shares: bool = False
    done: Future[T] = field(default_factory=Future)


class Store:
    """The database at `path`, created and migrated when it is opened.

    Scripts `schema/NNNN_*.sql` are applied once each, in the order of their names, each in a
    transaction of its own. Raises SetupFailed when the file is damaged or newer than this code.
    """

    def __init__(self, path: Path, *, scripts: Path = SCHEMA_DIR) -> None:
        path.parent.mkdir(parents=True, exist_ok=True, mode=0o700)
        self.path = path
        self._thread = ThreadPoolExecutor(max_workers=1, thread_name_prefix="store")
        self._checkpoints = ThreadPoolExecutor(max_workers=1, thread_name_prefix="checkpoint")
        self._requests: deque[_Request[Any]] = deque()
        self._commits = self._changes = 0
        try:
            self._connection = self._thread.submit(_open, path, scripts).result()
        except sqlite3.DatabaseError as error:
            self._thread.shutdown()
            raise SetupFailed(
                f"The agent's database {path} cannot be used: {error}",
                remedy="Restore it from a backup, or move it away to start with an empty database.",
            ) from error
        except BaseException:
            self._thread.shutdown()
            raise

    async def run[T](
        self, work: Callable[[sqlite3.Connection], T], *, shares: bool = False, lazily: bool = False
    ) -> T:
        """Do `work` in a transaction, in the database's own thread; committed on return.

        Work runs in submission order, and is committed even if the caller is cancelled. With
        `shares`, consecutive calls may share a transaction; if that fails each is retried alone, so
        such work must have no side effect outside the database. With `lazily`, the work also waits
        briefly to share the next call's commit.
        """
        request = _Request(work, shares=shares)
        request.done.set_running_or_notify_cancel()
        self._requests.append(request)
        if lazily:
            asyncio.get_running_loop().call_later(_LONGEST_WAIT, self._wake)
        else:
            self._wake()
        return await asyncio.shield(asyncio.wrap_future(request.done))

    async def execute(self, query: str, values: Values = ()) -> list[sqlite3.Row]:
        """Run one statement, like `run`, and return its rows."""
        return await self.run(lambda connection: connection.execute(query, values).fetchall())

    def close(self) -> None:
        """Finish pending work and close the database."""
        self._wake()
        self._thread.submit(self._connection.close).result()
        self._thread.shutdown()
        self._checkpoints.shutdown()

    def _wake(self) -> None:
        with suppress(RuntimeError):  # closed meanwhile, after all that was asked for
            self._thread.submit(self._do_requests)

    def _do_requests(self) -> None:
        while self._requests:
            group = [self._requests.popleft()]
            while group[0].shares and self._requests and self._requests[0].shares:
                group.append(self._requests.popleft())
            if len(group) == 1 or not self._do_together(group):
                for request in group:
                    self._do_alone(request)
            self._note_commit()

    def _do_alone(self, request: _Request[Any]) -> None:
        try:
            result = self._transact(request.work)
        except BaseException as error:
            request.done.set_exception(error)
        else:
            request.done.set_result(result)

    def _do_together(self, group: list[_Request[Any]]) -> bool:
        """Run all work in one transaction; roll back and return False if any of it fails."""
        try:
            results = self._transact(
                lambda connection: [request.work(connection) for request in group]
            )
        except Exception:
            return False
        for request, result in zip(group, results, strict=True):
            request.done.set_result(result)
        return True

    def _transact[T](self, work: Callable[[sqlite3.Connection], T]) -> T:
        connection = self._connection
        connection.execute("BEGIN IMMEDIATE")
        try:
            result = work(connection)
            # Fails when a deferred constraint does not hold, or the disk is full.
            connection.execute("COMMIT")
        except BaseException:
            if connection.in_transaction:
                connection.execute("ROLLBACK")
            raise
        return result

    def _note_commit(self) -> None:
        changes = self._connection.total_changes
        self._commits += changes != self._changes
        self._changes = changes
        if self._commits >= _COMMITS_A_CHECKPOINT:
            self._commits = 0
            with suppress(RuntimeError):  # the store is being closed, which takes all over
                self._checkpoints.submit(_checkpoint, self.path)


@contextmanager
def unless_the_disk_is_full() -> Iterator[None]:
    """Leave the block silently if a write finds no room."""
    try:
        yield
    except sqlite3.Error as error:
        if not isinstance(failure_of(error), DiskFull):
            raise


def _checkpoint(path: Path) -> None:
    """Checkpoint the write-ahead log without blocking readers or writers."""
    try:
        with closing(sqlite3.connect(path, timeout=_BUSY_SECONDS)) as connection:
            connection.execute("PRAGMA wal_checkpoint(PASSIVE)").fetchone()
    except sqlite3.Error as error:  # the next commits do it themselves, at the latest
        log.warning("the write-ahead log was not taken over: %s", error)


def _create(path: Path) -> None:
    """The file appears with its first page, so that an empty one always means damage."""
    for end in ("-wal", "-shm", "-journal"):  # of a database that was moved away
        Path(f"{path.resolve()}{end}").unlink(missing_ok=True)
    with closing(sqlite3.connect(":memory:")) as new:
        new.execute("PRAGMA user_version = 0")
        atomic_write(path.resolve(), new.serialize(), 0o600)


def _open(path: Path, scripts: Path) -> sqlite3.Connection:
    if not path.exists():
        _create(path)
    elif path.stat().st_size <= 1:  # SQLite would start anew
        raise sqlite3.DatabaseError("the file is empty")
    connection = sqlite3.connect(path, timeout=_BUSY_SECONDS, isolation_level=None)
    connection.row_factory = sqlite3.Row
    try:
        connection.execute("PRAGMA journal_mode = WAL")
        connection.execute("PRAGMA synchronous = FULL")
        connection.execute(f"PRAGMA wal_autocheckpoint = {_FORCED_CHECKPOINT}")
        connection.execute("PRAGMA foreign_keys = ON")
        connection.execute("PRAGMA temp_store = MEMORY")  # reading must work on a full disk
        upgrade(connection, path, scripts)
        take_back(connection, path.parent / ASIDE, scripts)
    except BaseException:
        connection.close()
        raise
    return connection
