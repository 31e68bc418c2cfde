"""Dump and load PostgreSQL databases with its own programs. Each function raises BackupFailed."""

import os
import re
from collections.abc import Sequence
from pathlib import Path
from typing import Any

from sqlalchemy import URL

from standalone.base.errors import BackupFailed
from standalone.base.failure_output import cause_in
from standalone.base.programs import captured
from standalone.base.redaction import Redactor

_SECONDS = 3600
_PSQL = ("psql", "--no-psqlrc", "--quiet", "--set=ON_ERROR_STOP=1")
_ESCAPES = dict[str, str](zip("bfnrtv", "\b\f\n\r\t\v", strict=True))
_OTHER_SESSIONS = (
    "SELECT count(*) FROM pg_stat_activity WHERE datname = current_database() "
    "AND pid <> pg_backend_pid() AND usesysid IS NOT NULL"
)


def dump(url: URL, copy: Path) -> None:
    """Write a consistent copy. It is not compressed, so that restic stores only what changed."""
    copy.touch(mode=0o600)
    _run("pg_dump", "--format=custom", "--compress=0", f"--file={copy}", url=url)


def verify(copy: Path) -> None:
    """Read a whole dump."""
    _run("pg_restore", f"--file={os.devnull}", str(copy))


def load(url: URL, copy: Path, afterwards: Sequence[str], *, commit: bool) -> None:
    """Replace the database's contents and run more statements, in one transaction.

    Without `commit` the transaction is rolled back, which proves that the dump can be loaded.
    """
    script = copy.with_suffix(".sql")
    _run("pg_restore", "--no-owner", "--no-privileges", f"--file={script}", str(copy))
    before = ["BEGIN", "DROP SCHEMA public CASCADE", "CREATE SCHEMA public"]
    after = ["SET search_path = public", *afterwards, "COMMIT" if commit else "ROLLBACK"]
    _run(*_PSQL, *_commands(before), f"--file={script}", *_commands(after), url=url)
    script.unlink()


def execute(url: URL, statements: Sequence[str]) -> None:
    """Run statements in one transaction."""
    _run(*_PSQL, *_commands(["BEGIN", *statements, "COMMIT"]), url=url)


def values(url: URL, table: str) -> set[str]:
    """The contents of a table that has one column."""
    return set(_run(*_PSQL, *_commands([f"COPY {table} TO STDOUT"]), url=url).splitlines())


def dumped_values(copy: Path, table: str) -> set[str]:
    """Like `values`, for a dump."""
    script = _run("pg_restore", "--data-only", f"--table={table}", "--file=-", str(copy))
    rows = re.search(r"(?ms) FROM stdin;\n(.*?)^\\\.$", script)
    return set(rows[1].splitlines() if rows else ())


def rows(url: URL, table: str, columns: Sequence[str]) -> list[tuple[str | None, ...]]:
    """Some columns of a table, as text."""
    copy = f"COPY {table} ({', '.join(columns)}) TO STDOUT"
    return _parsed(_run(*_PSQL, *_commands([copy]), url=url))


def dumped_rows(copy: Path, table: str, columns: Sequence[str]) -> list[tuple[str | None, ...]]:
    """Like `rows`, for a dump."""
    script = _run("pg_restore", "--data-only", f"--table={table}", "--file=-", str(copy))
    found = re.search(r"(?ms)^COPY \S+ \((.*?)\) FROM stdin;\n(.*?)^\\\.$", script)
    names = found[1].replace('"', "").split(", ") if found else []
    if not found or not set(columns) <= set(names):
        raise BackupFailed(f"The dump {copy.name} lacks columns of the table {table}.")
    return [tuple(row[names.index(each)] for each in columns) for row in _parsed(found[2])]


def _parsed(copied: str) -> list[tuple[str | None, ...]]:
    """The rows in COPY's text format. Pure."""

    def value(field: str) -> str | None:
        unescaped = re.sub(r"\\(.)", lambda found: _ESCAPES.get(found[1], found[1]), field)
        return None if field == r"\N" else unescaped

    return [tuple(map(value, line.split("\t"))) for line in copied.split("\n") if line]


def other_sessions(url: URL) -> int:
    """How many other programs are connected to the database."""
    return int(_run(*_PSQL, "--tuples-only", *_commands([_OTHER_SESSIONS]), url=url))


def connection_of(url: URL) -> dict[str, Any]:
    """The arguments of `psycopg.connect`."""
    return {"conninfo": _libpq_url(url), "password": _password(url) or None, "connect_timeout": 30}


def _password(url: URL) -> str:
    return str(url.password or url.query.get("password", ""))


def _commands(statements: Sequence[str]) -> list[str]:
    return [f"--command={statement}" for statement in statements]


def _run(program: str, *arguments: str, url: URL | None = None) -> str:
    environment, password = {"PGCONNECT_TIMEOUT": "30", **os.environ}, ""
    if url is not None:
        password = _password(url)
        environment |= {"PGPASSWORD": password} if password else {}
        arguments = ("--no-password", f"--dbname={_libpq_url(url)}", *arguments)
    try:
        done = captured([program, *arguments], env=environment, timeout=_SECONDS)
    except FileNotFoundError:
        remedy = "Run as root: apt-get install postgresql-client"
        raise BackupFailed(f"{program} is missing.", remedy=remedy) from None
    if done.returncode:
        where = f" for the database {url.database}" if url else ""
        cause = cause_in(Redactor([password])(done.stderr))
        raise BackupFailed(
            f"{program} failed{where}: {cause}",
            remedy="Check that PostgreSQL runs, that Muster's user owns the database, and that "
            f"{program} is not older than the server or the backup.",
        )
    return done.stdout


def _libpq_url(url: URL) -> str:
    """The URL without its driver and password. asyncpg calls libpq's `sslmode` `ssl`."""
    query = {"sslmode" if k == "ssl" else k: v for k, v in url.query.items() if k != "password"}
    plain = URL.create("postgresql", url.username, None, url.host, url.port, url.database, query)
    return plain.render_as_string()
