"""The connected calendars and their local copies. Only `add` and `refresh` use the network."""

import asyncio
import hashlib
import logging
import os
import re
import sys
from dataclasses import dataclass
from datetime import UTC, datetime, timedelta
from functools import lru_cache
from pathlib import Path
from urllib.parse import unquote, urlsplit

from clients.calendars.records import MOST_BYTES, MOST_EVENTS, Contents, Event, Fault, Source
from fleet.base.frozen import Frozen
from fleet.base.messages import localized, translate
from fleet.base.processes.children import Stop, run_child
from fleet.home.connections import Connection, read_connections, remove_connection, store_connection
from fleet.home.settings import Settings
from standalone.base.atomic_files import atomic_write
from standalone.base.errors import InvalidRequest, MusterError, NameTaken, StorageFailed
from standalone.base.product import PRODUCT

log = logging.getLogger(__name__)

KIND, MOST_CALENDARS = "calendar", 20
REFRESH, RETRY, OLD = timedelta(minutes=15), timedelta(minutes=5), timedelta(hours=1)
_SECONDS, _LONGEST_NAME, _MOST_OUTPUT = 120.0, 60, 64 << 20
_LIMITS = {"megabytes": MOST_BYTES >> 20, "events": MOST_EVENTS}


class Copy(Frozen):
    """The events as they were `read_at` a time. `fault` is why the last attempt failed."""

    events: tuple[Event, ...] = ()
    skipped: tuple[str, ...] = ()
    read_at: datetime | None = None
    tried_at: datetime | None = None
    fault: Fault | None = None
    digest: str = ""

    def is_due(self, now: datetime) -> bool:
        pause = RETRY if self.fault else REFRESH
        return not (self.tried_at and self.tried_at <= now < self.tried_at + pause)


class CalendarState(Frozen):
    """A calendar without its secrets. `skipped` are the titles of events that cannot be read."""

    name: str
    server: str
    shared: bool
    events: int
    skipped: tuple[str, ...]
    read_at: datetime | None
    problem: str | None


@dataclass(frozen=True)
class Calendars:
    """Methods raise MusterError. Those that are not async read files."""

    settings: Settings

    def connections(self) -> list[Connection]:
        return sorted(read_connections(self.settings, KIND), key=lambda each: each.name.casefold())

    def copy_of(self, connection: Connection) -> Copy:
        try:
            status = (path := self._path(connection)).stat()
        except OSError:
            return Copy()
        return _loaded(path, (status.st_ino, status.st_mtime_ns, status.st_size))

    def states(self, language: str = "en") -> list[CalendarState]:
        return [self._state(each, language) for each in self.connections()]

    async def add(
        self,
        name: str,
        address: str,
        user: str = "",
        password: str = "",
        *,
        shared: bool = False,
        replace: bool = False,
    ) -> CalendarState:
        """Read a calendar, and connect it if that works.

        Raises NameTaken if a calendar has that name, unless this one is to `replace` it.
        """
        new = connection_of(name, address, user, password, shared=shared)
        if not replace:
            self.require_free(new.name)
        if sum(not each.is_called(KIND, new.name) for each in self.connections()) >= MOST_CALENDARS:
            raise localized(InvalidRequest, "calendar-too-many", most=MOST_CALENDARS)
        found = await self._read(new, Copy())
        if found.fault:
            raise _refusal(found.fault, ", ".join(map(repr, found.choices))[:1000])
        new = new.model_copy(update={"url": found.url})
        await asyncio.to_thread(store_connection, self.settings, new)
        await asyncio.to_thread(self._keep, new, found, Copy())
        return await asyncio.to_thread(self._state, new, "en")

    def require_free(self, name: str) -> None:
        """Raises NameTaken if a calendar has this name."""
        for each in self.connections():
            if each.is_called(KIND, name):
                raise localized(NameTaken, "calendar-name-taken", name=each.name)

    def share(self, name: str, *, shared: bool) -> CalendarState:
        changed = self._named(name).model_copy(update={"shared": shared})
        store_connection(self.settings, changed)
        return self._state(changed, "en")

    def remove(self, name: str) -> CalendarState:
        """Forget its address, password and events."""
        state = self._state(self._named(name), "en")
        remove_connection(self.settings, KIND, state.name)
        self._tidy()
        return state

    async def refresh(self, *, only_due: bool = True) -> None:
        """Read the calendars one after the other. A failure keeps the last copy."""
        for each in await asyncio.to_thread(self.connections):
            old = await asyncio.to_thread(self.copy_of, each)
            if not only_due or old.is_due(datetime.now(UTC)):
                await asyncio.to_thread(self._keep, each, await self._read(each, old), old)

    async def _read(self, connection: Connection, known: Copy) -> Contents:
        now = datetime.now(UTC)
        source = Source(**dict(connection), password=connection.secret, now=now, known=known.digest)
        ended = await run_child(
            [sys.executable, "-m", "clients.calendars.worker"],
            stdin=source.model_dump_json().encode(),
            environment=os.environ | {"PYTHONPATH": str(PRODUCT)},
            timeout=_SECONDS,
            limit=_MOST_OUTPUT,
        )
        if ended.exit_code or ended.cut:
            return Contents(fault=Fault.SILENT if ended.stopped is Stop.TIME else Fault.UNREADABLE)
        return await asyncio.to_thread(Contents.model_validate_json, ended.stdout)

    def _keep(self, connection: Connection, found: Contents, known: Copy) -> None:
        """Save a refresh's result. `known` is the copy that the source was compared with."""
        now, path, old = datetime.now(UTC), self._path(connection), self.copy_of(connection)
        read = known if found.digest == known.digest else found
        new = Copy(
            events=read.events, skipped=read.skipped, digest=read.digest, read_at=now, tried_at=now
        )
        if found.fault:
            new = old.model_copy(update={"tried_at": now, "fault": found.fault})
        if new.fault and new.fault != old.fault:
            log.warning("calendar %s: %s", connection.name, _refusal(new.fault))
        try:
            path.parent.mkdir(mode=0o700, exist_ok=True)
            atomic_write(path, new.model_dump_json(exclude_defaults=True), 0o600)
        except OSError as error:
            raise StorageFailed(f"{path} was not saved: {error.strerror}.") from None
        self._tidy()  # it may have been removed or replaced meanwhile

    def _tidy(self) -> None:
        wanted = {*map(self._path, self.connections())}
        for path in {*self._folder.glob("*.json")} - wanted:
            path.unlink(missing_ok=True)

    def _named(self, name: str) -> Connection:
        if found := next((e for e in self.connections() if e.is_called(KIND, name.strip())), None):
            return found
        raise localized(InvalidRequest, "calendar-unknown", name=name[:_LONGEST_NAME])

    def _state(self, connection: Connection, language: str) -> CalendarState:
        copy = self.copy_of(connection)
        fault = copy.fault and f"calendar-fault-{copy.fault}"
        return CalendarState(
            name=connection.name,
            server=urlsplit(connection.url).hostname or "",
            shared=connection.shared,
            events=len(copy.events),
            skipped=copy.skipped,
            read_at=copy.read_at,
            problem=fault and translate(fault, language, choices="", **_LIMITS),
        )

    @property
    def _folder(self) -> Path:
        return self.settings.agent_dir / "calendars"

    def _path(self, connection: Connection) -> Path:
        identity = f"{connection.name}\n{connection.user}\n{connection.url}"
        return self._folder / f"{hashlib.sha256(identity.encode()).hexdigest()[:32]}.json"


def connection_of(name: str, address: str, user: str, password: str, *, shared: bool) -> Connection:
    """A form's values, tidied. Raises InvalidRequest. Pure."""
    name, address = " ".join(name.split()), address.strip().strip("<>\"'")
    if not (0 < len(name) <= _LONGEST_NAME and name.isprintable() and name.strip(".")) or (
        "://" in name
    ):
        raise localized(InvalidRequest, "calendar-bad-name", most=_LONGEST_NAME)
    address = re.sub(r"(?i)^webcals?://", "https://", address)
    try:
        parts = urlsplit(address if "://" in address else f"https://{address}")
        is_valid = parts.scheme in {"http", "https"} and parts.hostname and parts.port != 0
    except ValueError:
        raise _refusal(Fault.ADDRESS) from None
    if not (is_valid and address.isprintable()) or " " in parts.netloc:
        raise _refusal(Fault.ADDRESS)
    return Connection(
        kind=KIND,
        name=name,
        url=parts._replace(netloc=parts.netloc.rpartition("@")[2], fragment="").geturl(),
        user=user.strip() or unquote(parts.username or ""),
        secret=password or unquote(parts.password or ""),
        shared=shared,
    )


def _refusal(fault: Fault, choices: str = "") -> MusterError:
    return localized(InvalidRequest, f"calendar-fault-{fault}", choices=choices, **_LIMITS)


@lru_cache(maxsize=MOST_CALENDARS)
def _slot(_path: Path) -> dict[object, Copy]:
    return {}


def _loaded(path: Path, version: object) -> Copy:
    """Load a calendar's copy, caching only its newest version.

    A damaged file gives an empty copy, so the calendar is downloaded again.
    """
    if (copy := (slot := _slot(path)).get(version)) is None:
        slot.clear()
        copy = slot[version] = Copy.from_file(path) or Copy()
    return copy
