"""The household's connections to other servers, with their secrets: `agent/connections.json`.

The page and the shell both change it, so read it anew for each use.
"""

from collections.abc import Callable, Iterator
from contextlib import contextmanager
from pathlib import Path

from pydantic import Field, TypeAdapter

from fleet.base.frozen import Frozen
from fleet.home.settings import Settings
from fleet.home.state.reading import read_json
from standalone.base import locks
from standalone.base.atomic_files import atomic_write
from standalone.base.errors import StorageFailed

_LOCK_SECONDS = 10.0


class Connection(Frozen):
    """Its `kind` and `name` identify it.

    Rooms and household keys may use a calendar that is `shared`, and the `allowed` devices of a
    Home Assistant.
    """

    kind: str
    name: str
    url: str = Field(repr=False)
    user: str = ""
    secret: str = Field(default="", repr=False)
    shared: bool = False
    allowed: tuple[str, ...] = ()

    def is_called(self, kind: str, name: str) -> bool:
        return (self.kind, self.name.casefold()) == (kind, name.casefold())


def connections_file(settings: Settings) -> Path:
    return settings.agent_dir / "connections.json"


def read_connections(settings: Settings, kind: str | None = None) -> list[Connection]:
    """Those of one kind, or all. Raises DamagedFile."""
    found = read_json(settings.home, connections_file(settings), list[Connection]) or []
    return [each for each in found if kind in {None, each.kind}]


def store_connection(settings: Settings, new: Connection) -> None:
    """Store a connection, replacing any of the same kind and name. Raises MusterError."""
    with _changing(settings) as known:
        known[:] = [*(each for each in known if not each.is_called(new.kind, new.name)), new]


def change_connection(
    settings: Settings, kind: str, name: str, change: Callable[[Connection], Connection]
) -> None:
    """Replace a connection by its changed copy, if it exists. Raises MusterError."""
    with _changing(settings) as known:
        known[:] = [change(each) if each.is_called(kind, name) else each for each in known]


def remove_connection(settings: Settings, kind: str, name: str) -> bool:
    """Remove a connection, and return whether it existed. Raises MusterError."""
    with _changing(settings) as known:
        count = len(known)
        known[:] = [each for each in known if not each.is_called(kind, name)]
    return len(known) < count


@contextmanager
def _changing(settings: Settings) -> Iterator[list[Connection]]:
    path, lock = connections_file(settings), settings.home / "settings.lock"
    try:
        for folder in (settings.home, path.parent):
            folder.mkdir(mode=0o700, parents=True, exist_ok=True)
        with locks.exclusively(lock, what="the settings", timeout=_LOCK_SECONDS):
            yield (known := read_connections(settings))
            atomic_write(path, TypeAdapter(list[Connection]).dump_json(known, indent=2), 0o600)
    except OSError as error:
        raise StorageFailed(f"{path} was not saved: {error.strerror}.") from None
