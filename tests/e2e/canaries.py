"""Secrets that can be recognised anywhere, and the places where they must not be."""

import base64
import io
import os
import sqlite3
import subprocess
import threading
import zipfile
from collections.abc import Iterable, Iterator, Mapping
from contextlib import closing
from pathlib import Path
from urllib.parse import quote

import httpx
from sqlalchemy import MetaData, create_engine, select

from fleet.home.settings import Settings

_LOOK_SECONDS = 0.05
# A process has its final command line soon after its first: fork, then exec.
_LOOKS = 4


class CommandLines:
    """Every command line on this host while it is watched, of machines in containers too."""

    def __init__(self) -> None:
        self.seen: set[str] = set()
        self._looks: dict[str, int] = {}
        self._ended = threading.Event()
        self._thread = threading.Thread(target=self._watch, name="command lines", daemon=True)

    def __enter__(self) -> CommandLines:
        self._thread.start()
        return self

    def __exit__(self, *error: object) -> None:
        self._ended.set()
        self._thread.join()

    def _watch(self) -> None:
        while not self._ended.wait(_LOOK_SECONDS):
            living = [name for name in os.listdir("/proc") if name.isdigit()]
            self._looks = {pid: self._looks.get(pid, 0) for pid in living}
            for pid, looks in self._looks.items():
                if looks < _LOOKS:
                    self._looks[pid] = looks + 1
                    self._note(pid)

    def _note(self, pid: str) -> None:
        try:
            line = Path("/proc", pid, "cmdline").read_bytes()
        except OSError:
            return
        self.seen.add(line.replace(b"\0", b" ").decode(errors="replace"))


def forms(secret: str) -> set[str]:
    """A secret as it may stand in a text: plain, in base64, in a URL."""
    return {secret, base64.b64encode(secret.encode()).decode().rstrip("="), quote(secret, safe="")}


def found_in(text: str, secrets: Mapping[str, str]) -> list[str]:
    """The names of the secrets that a text holds, in whatever form."""
    return [name for name, secret in secrets.items() if any(f in text for f in forms(secret))]


def files_with(places: Iterable[Path], secrets: Mapping[str, str]) -> list[str]:
    """The files below `places` that hold a secret, each with the secret's name.

    Another program reads them: closing a database's file here would release its locks. It gets the
    secrets by its standard input.
    """
    found = []
    for name, secret in secrets.items():
        done = subprocess.run(
            ["grep", "-rlaF", "-f", "-", "--", *map(str, places)],
            input="\n".join(forms(secret)),
            capture_output=True,
            text=True,
            check=False,
        )
        found += [f"{name} in {path}" for path in done.stdout.splitlines()]
    return found


def text_of_sqlite(path: Path) -> str:
    """Every value of every table, as the database reads them: pages may cut a text in two."""
    with closing(sqlite3.connect(f"file:{path}?mode=ro", uri=True, timeout=30)) as database:
        tables = database.execute("SELECT name FROM sqlite_master WHERE type = 'table'").fetchall()
        return "\n".join(
            _text(value)
            for (table,) in tables
            for row in database.execute(f'SELECT * FROM "{table}"')
            for value in row
        )


def text_of_server(url: str) -> str:
    """Every value of every table of a database on a server."""
    engine, tables = create_engine(url), MetaData()
    tables.reflect(engine)
    with engine.connect() as database:
        rows = [row for table in tables.tables.values() for row in database.execute(select(table))]
    engine.dispose()
    return "\n".join(_text(value) for row in rows for value in row)


def text_of_archive(archive: bytes) -> str:
    """Every member of a zip archive, unpacked."""
    with zipfile.ZipFile(io.BytesIO(archive)) as members:
        return "\n".join(_text(members.read(name)) for name in members.namelist())


def error_bodies(settings: Settings, known: Mapping[str, str]) -> Iterator[str]:
    """What agent and API say to requests that bear a secret and are wrong otherwise."""
    api, agent = settings.api_url, settings.agent_url
    wrong = (
        ("POST", f"{api}/api/v1/call-home", "a machine's token"),
        ("GET", f"{api}/api/v1/machines", "a machine's token"),
        ("GET", f"{api}/api/v1/machines/no-such", "the operator's key"),
        ("POST", f"{api}/api/v1/machines", "the operator's key"),
        ("GET", f"{agent}/api/status", "the operator's key"),
        ("POST", f"{agent}/api/chat", "the owner's key"),
        ("GET", f"{agent}/api/approvals/{known['site']}", "the owner's key"),
        ("POST", f"{agent}/v1/chat/completions", "the owner's key"),
        ("POST", f"{agent}/mcp", "the owner's key"),
    )
    for method, url, name in wrong:
        headers = {"Authorization": f"Bearer {known[name]}"}
        answer = httpx.request(method, url, headers=headers, content=b"{", trust_env=False)
        assert answer.is_error, (method, url, answer.text)
        yield f"{answer.headers} {answer.text}"


def _text(value: object) -> str:
    return value.decode(errors="replace") if isinstance(value, bytes) else str(value)
