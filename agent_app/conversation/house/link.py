"""The stored connection to Home Assistant, and what is known of its devices."""

import asyncio
import re
import time
from collections.abc import AsyncIterator, Collection, Sequence
from contextlib import asynccontextmanager, suppress
from urllib.parse import urlsplit

from agent_app.conversation.house.address import addresses_in_the_house, urls_of
from agent_app.conversation.house.names import area_of
from agent_app.conversation.house.rights import tickable
from clients.errors import NotAllowed, ServiceUnreachable
from clients.home_assistant import HomeAssistant, Inventory, session
from fleet.base.frozen import Frozen
from fleet.base.messages import LANGUAGES, localized, translations
from fleet.home.connections import (
    Connection,
    change_connection,
    connections_file,
    read_connections,
    remove_connection,
    store_connection,
)
from fleet.home.settings import Settings
from fleet.rooms import records as rooms
from standalone.base.errors import InvalidRequest, MusterError

_KIND, _NAME = "house", "home-assistant"
_LOOK_SECONDS = 15.0
_FRESH_SECONDS, _RETRY_SECONDS = 300.0, 20.0
# Home Assistant may ban an address that keeps sending a wrong token.
_MOST_REFUSALS = 2


class HouseChoice(Frozen):
    """A device or an automation's sentence, which rooms and household keys reach if `allowed`."""

    id: str
    name: str
    allowed: bool


class HouseStatus(Frozen):
    """`devices` counts those that sentences reach, and `choices` are those that need a tick.
    `rooms_without_area` must name a place in each sentence. `problem` is by language.
    """

    url: str | None = None
    version: str = ""
    devices: int = 0
    choices: tuple[HouseChoice, ...] = ()
    rooms_without_area: tuple[str, ...] = ()
    problem: dict[str, str] | None = None


def connections_to(address: str, token: str) -> list[Connection]:
    """The connections that an address may mean. Raises InvalidRequest. Pure."""
    urls = urls_of(address)
    if not re.fullmatch(r"[!-~]{20,}", token.strip()):
        raise localized(InvalidRequest, "house-bad-token")
    return [Connection(kind=_KIND, name=_NAME, url=url, secret=token.strip()) for url in urls]


async def connect(settings: Settings, candidates: Sequence[Connection]) -> HouseStatus:
    """Store the first connection that answers. Raises MusterError."""
    for each in candidates[:-1]:
        with suppress(ServiceUnreachable):
            return await _connect(settings, each)
    return await _connect(settings, candidates[-1])


async def _connect(settings: Settings, new: Connection) -> HouseStatus:
    connection = _with_ticks_of(stored(settings), new)
    found = await examined(settings, connection)
    await asyncio.to_thread(store_connection, settings, connection)
    return found


def _with_ticks_of(old: Connection | None, new: Connection) -> Connection:
    """Keep the ticks for a new token or a new address. With both, the ids may be other devices."""
    if old and (
        old.secret == new.secret or urlsplit(old.url).hostname == urlsplit(new.url).hostname
    ):
        return new.model_copy(update={"allowed": old.allowed})
    return new


async def tick(settings: Settings, *, allow: Collection[str], deny: Collection[str]) -> None:
    """Change what rooms and household keys reach. Takes ids or names. Raises MusterError.

    Denying by id works while Home Assistant is down.
    """
    if (connection := stored(settings)) is None:
        raise localized(InvalidRequest, "house-disconnected")
    choices = [HouseChoice(id=each, name=each, allowed=True) for each in connection.allowed]
    if not {*allow, *deny}.issubset(connection.allowed):
        choices = (await examined(settings, connection)).choices
    added, removed = ({_id_of(each, choices) for each in said} for said in (allow, deny))

    def changed(now: Connection) -> Connection:
        return now.model_copy(update={"allowed": tuple(sorted({*now.allowed, *added} - removed))})

    await asyncio.to_thread(change_connection, settings, _KIND, _NAME, changed)


def _id_of(said: str, choices: Sequence[HouseChoice]) -> str:
    found = [each.id for each in choices if each.id == said]
    found = found or [each.id for each in choices if each.name.casefold() == said.casefold()]
    if not found:
        raise localized(InvalidRequest, "house-no-choice", name=said)
    if len(found) > 1:
        raise localized(InvalidRequest, "house-same-name", name=said, ids=", ".join(found))
    return found[0]


def stored(settings: Settings) -> Connection | None:
    """The stored connection to Home Assistant, if any. Raises DamagedFile."""
    return next(iter(read_connections(settings, _KIND)), None)


def disconnect(settings: Settings) -> bool:
    """Delete the token. Returns whether there was one."""
    return remove_connection(settings, _KIND, _NAME)


@asynccontextmanager
async def reached(connection: Connection, seconds: float) -> AsyncIterator[HomeAssistant]:
    """Open a session with Home Assistant that times out after `seconds`. Raises MusterError."""
    try:
        async with asyncio.timeout(seconds):
            addresses = await addresses_in_the_house(connection.url)
            async with session(connection.url, connection.secret, addresses) as house:
                yield house
    except TimeoutError:
        raise localized(ServiceUnreachable, "house-unreachable", url=connection.url) from None


async def examined(settings: Settings, connection: Connection) -> HouseStatus:
    """Try a connection without changing anything. Raises MusterError."""
    async with reached(connection, _LOOK_SECONDS) as house:
        inventory = await house.inventory()
        await house.recognise(_NAME, "en", None)
    # A device that has gone stays listed, so that its tick can be removed.
    names = {each: each for each in connection.allowed} | tickable(inventory)
    choices = (HouseChoice(id=k, name=v, allowed=k in connection.allowed) for k, v in names.items())
    areas = {room: area_of(room, inventory) for room in rooms.read(settings)}
    return HouseStatus(
        url=connection.url,
        version=inventory.version,
        devices=sum(each.is_exposed for each in inventory.devices.values()),
        choices=tuple(sorted(choices, key=lambda each: (each.name.casefold(), each.id))),
        rooms_without_area=tuple(r for r, area in areas.items() if not (area and area.device)),
    )


async def status(settings: Settings) -> HouseStatus:
    """Ask the connected Home Assistant now. Raises DamagedFile."""
    if (connection := stored(settings)) is None:
        return HouseStatus()
    try:
        return await examined(settings, connection)
    except MusterError as error:
        return HouseStatus(url=connection.url, problem=translations("house-problem", error=error))


class Link:
    """The agent's connection to Home Assistant and its cached devices. Used on the agent's loop.

    `is_away` is true from a failure until the next success.
    """

    def __init__(self, settings: Settings) -> None:
        self._settings = settings
        self.connection: Connection | None = None
        self.inventory = Inventory(devices={})
        self.is_away = False
        self._due = 0.0
        self._refusals, self._stored_at = 0, 0

    def is_connected(self) -> bool:
        """Whether a connection is stored. Rereads the file, which the page or CLI may change."""
        try:
            stored_at = connections_file(self._settings).stat().st_mtime_ns
            connection = stored(self._settings)
        except MusterError, OSError:  # `doctor` reports the file, and other commands must go on
            stored_at, connection = 0, None
        if _login(connection) != _login(self.connection):
            self.inventory = Inventory(devices={})
        # Connecting again with the same token changes only the file's time.
        if (connection, stored_at) != (self.connection, self._stored_at):
            self.connection, self._stored_at = connection, stored_at
            self.is_away, self._due, self._refusals = False, 0.0, 0
        return connection is not None

    async def refresh(self) -> None:
        """Reload the devices if the cached list is stale. Raises MusterError."""
        if not self.is_connected() or time.monotonic() < self._due:
            return
        asked = self.connection
        async with self.session(_LOOK_SECONDS) as house:
            inventory = await house.inventory()
            for language in LANGUAGES:
                await house.prepare(language)
        if asked == self.connection:
            self.inventory, self._due = inventory, time.monotonic() + _FRESH_SECONDS

    @asynccontextmanager
    async def session(self, seconds: float) -> AsyncIterator[HomeAssistant]:
        """Open a session, and record whether it failed. Raises MusterError.

        A token that keeps being refused is not sent again until the owner connects again.
        """
        if (asked := self.connection) is None:
            raise localized(InvalidRequest, "house-disconnected")
        if self._refusals >= _MOST_REFUSALS:
            raise localized(NotAllowed, "house-wrong-token")
        try:
            async with reached(asked, seconds) as house:
                yield house
        except MusterError as error:
            if asked == self.connection:
                self.is_away, self._due = True, time.monotonic() + _RETRY_SECONDS
                self._refusals += isinstance(error, NotAllowed)
            raise
        self.is_away, self._refusals = False, 0


def _login(connection: Connection | None) -> tuple[str, str] | None:
    return (connection.url, connection.secret) if connection else None
