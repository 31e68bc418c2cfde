"""Errors of SQLite and PostgreSQL, translated for the operator. Pure.

Only disk and server failures are translated; errors in Muster's own SQL are treated as bugs.
"""

import sqlite3

from standalone.base.errors import DatabaseBusy, DiskFull, StorageFailed

_KEPT = "Nothing of this request was saved."
# SQLite's primary result codes are the low byte of the extended ones.
_PRIMARY = 0xFF
_BUSY = frozenset({sqlite3.SQLITE_BUSY, sqlite3.SQLITE_LOCKED})
_BROKEN = frozenset({sqlite3.SQLITE_IOERR, sqlite3.SQLITE_READONLY, sqlite3.SQLITE_CANTOPEN})
# PostgreSQL's: disk_full; lock_not_available; connection lost, shutting down, or starting.
_PG_FULL = "53100"
_PG_BUSY = "55P03"
_PG_GONE = ("08", "57P")


def failure_of(error: BaseException) -> StorageFailed | None:
    """Translate a sqlite3, psycopg or SQLAlchemy exception into a disk or database failure; return
    None for any other.
    """
    # SQLAlchemy wraps the driver's exception.
    cause = getattr(error, "orig", None) or error
    if isinstance(cause, sqlite3.Error):
        return _failure_of_sqlite(getattr(cause, "sqlite_errorcode", 0) & _PRIMARY)
    state = getattr(cause, "sqlstate", "")
    if state == _PG_FULL:
        return _full()
    if state == _PG_BUSY:
        return _busy()
    # A connection that was refused or lost has no state.
    lost = state is None and type(cause).__name__ == "OperationalError"
    if lost or (isinstance(state, str) and state.startswith(_PG_GONE)):
        return StorageFailed(
            f"PostgreSQL is unreachable. {_KEPT}",
            remedy="Check that it runs at MUSTER_DATABASE_URL, then try again.",
        )
    return None


def _failure_of_sqlite(code: int) -> StorageFailed | None:
    if code == sqlite3.SQLITE_FULL:
        return _full()
    if code in _BUSY:
        return _busy()
    if code in _BROKEN:
        return StorageFailed(
            f"The database's file cannot be read or written. {_KEPT}",
            remedy="Check the disk, and who owns the files below MUSTER_HOME.",
        )
    return None


def _full() -> DiskFull:
    return DiskFull(
        f"There is no room left for the database. {_KEPT}",
        remedy="Make room on the disk that holds it, then try again.",
    )


def _busy() -> DatabaseBusy:
    return DatabaseBusy(
        f"Another program has been writing to the database for too long. {_KEPT}",
        remedy="Try again. If the database stays locked, find the program that is using it, such "
        "as a backup.",
    )
