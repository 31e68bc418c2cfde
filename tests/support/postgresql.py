"""A real PostgreSQL on a loopback port, for tests that start and stop it."""

import os
import shutil
import subprocess
import tempfile
from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from dataclasses import dataclass
from pathlib import Path

import pytest


@dataclass(frozen=True)
class Server:
    """One cluster of databases; it keeps its port and data from one start to the next."""

    port: int
    folder: Path
    programs: Path
    as_postgres: tuple[str, ...]

    def url(self, driver: str = "psycopg") -> str:
        """Its URL, without a database."""
        return f"postgresql+{driver}://muster@127.0.0.1:{self.port}"

    def start(self) -> None:
        """Start it; it takes connections when this returns."""
        options = (
            f"-p {self.port} -c listen_addresses=127.0.0.1 -c unix_socket_directories={self.folder}"
            " -c fsync=off"  # only a crash of the host would lose data
        )
        self._control("-o", options, "-l", str(self.folder / "log"), "start")

    def stop(self) -> None:
        """End it at once, as a crash would; what was committed is there at the next start."""
        self._control("-m", "immediate", "stop")

    def make(self) -> None:
        """Make the cluster."""
        program = str(self.programs / "initdb")
        options = ("-A", "trust", "-U", "muster", "--no-sync")
        _run([*self.as_postgres, program, "-D", self._data, *options])

    @property
    def _data(self) -> str:
        return str(self.folder / "data")

    def _control(self, *arguments: str) -> None:
        program = str(self.programs / "pg_ctl")
        _run([*self.as_postgres, program, "-D", self._data, "-w", *arguments])


@contextmanager
def postgresql(port: int) -> Iterator[Server]:
    """A new server, started; nothing of it is left on leaving, whether it runs then or not."""
    found = sorted(Path("/usr/lib/postgresql").glob("*/bin/postgres"))
    if not found:
        pytest.skip("PostgreSQL is not installed (Debian package postgresql)")
    folder = Path(tempfile.mkdtemp(prefix="muster-pg-"))
    as_postgres: tuple[str, ...] = ()
    if os.geteuid() == 0:
        as_postgres = ("setpriv", "--reuid=postgres", "--regid=postgres", "--clear-groups")
        shutil.chown(folder, "postgres", "postgres")
    server = Server(port, folder, found[-1].parent, as_postgres)
    try:
        server.make()
        server.start()
        try:
            yield server
        finally:
            if (folder / "data" / "postmaster.pid").exists():
                server.stop()
    finally:
        shutil.rmtree(folder)


def _run(command: Sequence[str]) -> None:
    done = subprocess.run(
        command, stdout=subprocess.DEVNULL, stderr=subprocess.PIPE, text=True, check=False, cwd="/"
    )
    assert done.returncode == 0, done.stderr
