"""What a database's error is told as."""

import sqlite3

import psycopg
import pytest
from sqlalchemy.exc import OperationalError, ProgrammingError

from agent_app.web import problems as agent_problems
from fleet.base.database_errors import failure_of
from netboot import problems
from standalone.base.errors import DatabaseBusy, DiskFull, StorageFailed


def sqlite_error(code: int) -> sqlite3.OperationalError:
    error = sqlite3.OperationalError("what SQLite says")
    error.sqlite_errorcode = code
    return error


@pytest.mark.parametrize(
    ("error", "kind"),
    [
        (sqlite_error(sqlite3.SQLITE_FULL), DiskFull),
        (sqlite_error(sqlite3.SQLITE_BUSY), DatabaseBusy),
        (sqlite_error(sqlite3.SQLITE_BUSY_SNAPSHOT), DatabaseBusy),
        (sqlite_error(sqlite3.SQLITE_IOERR_FSYNC), StorageFailed),
        (sqlite_error(sqlite3.SQLITE_READONLY), StorageFailed),
        (psycopg.errors.DiskFull("x"), DiskFull),
        (psycopg.errors.LockNotAvailable("x"), DatabaseBusy),
        (psycopg.errors.AdminShutdown("x"), StorageFailed),
        (psycopg.errors.CannotConnectNow("x"), StorageFailed),
        (psycopg.OperationalError("connection refused"), StorageFailed),
        (sqlite_error(sqlite3.SQLITE_ERROR), None),
        (sqlite3.IntegrityError("x"), None),
        (psycopg.errors.UndefinedTable("x"), None),
        (psycopg.errors.SerializationFailure("x"), None),
        (OSError(5, "disk"), None),
        (KeyError("x"), None),
    ],
)
@pytest.mark.parametrize("wrapped", [False, True], ids=["bare", "by SQLAlchemy"])
def test_faults_from_outside_are_told_as_what_they_are(
    error: Exception, kind: type[StorageFailed] | None, wrapped: bool
) -> None:
    """Full, busy and gone are told; an error in a statement of ours is no such fault."""
    if wrapped:
        error = (OperationalError if kind else ProgrammingError)("SELECT", {}, error)
    found = failure_of(error)
    assert kind is (type(found) if found else None)


@pytest.mark.parametrize("room", [problems, agent_problems], ids=["API", "agent"])
def test_both_servers_say_that_it_may_be_tried_again(room) -> None:
    """A full disk is a 503 with what to do about it, and nothing of the statement in it."""
    answer = room.answer_to(OperationalError("INSERT x", {}, sqlite_error(sqlite3.SQLITE_FULL)))
    assert answer is not None
    assert (503, "disk-full") == (answer.status, answer.slug)
    assert "Make room" in answer.remedy
    assert "INSERT" not in f"{answer.detail} {answer.remedy}"
