"""The stored connection to Home Assistant, and what is known of its devices."""

import asyncio
import re
import time
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager

from agent_app.conversation.house.doors import doors_among
from agent_app.conversation.house.names import area_of
from agent_app.llm.location import is_outside
from clients.errors import NotAllowed, ServiceUnreachable
from clients.home_assistant import HomeAssistant, Inventory, session
from fleet.base.frozen import Frozen
from fleet.base.messages import LANGUAGES, localized, translations
from fleet.home.connections import Connection, read_connections, remove_connection
from fleet.home.settings import Settings
from fleet.rooms import records as rooms
from standalone.base.errors import InvalidRequest, MusterError

_KIND, _NAME = "house", "home-assistant"
_ADDRESS = re.compile(
    r"(?P<scheme>https?://)?(?P<host>[\w.-]+|\[[\da-f:]+\])(?P<port>:\d{1,5})?(?:/\S*)?",
    re.ASCII | re.IGNORECASE,
)
_LOOK_SECONDS = 15.0
_FRESH_SECONDS, _RETRY_SECONDS = 300.0, 20.0


class HouseStatus(Frozen):
    """`devices` counts those that sentences reach, and `guarded` names those that only the owner
    may move. `rooms_without_area` must name a place in each sentence. `problem` is by language.
    """

    url: str | None = None
    version: str = ""
    devices: int = 0
    guarded: tuple[str, ...] = ()
    rooms_without_area: tuple[str, ...] = ()
    problem: dict[str, str] | None = None


def connection_to(address: str, token: str) -> Connection:
    """Takes any address of Home Assistant's page, or a bare host. Raises InvalidRequest. Pure."""
    if not (found := _ADDRESS.fullmatch(address.strip())):
        raise localized(InvalidRequest, "house-bad-address")
    port = found["port"] or ("" if found["scheme"] else ":8123")
    url = f"{found['scheme'] or 'http://'}{found['host']}{port}".lower()
    if is_outside(url):
        raise localized(InvalidRequest, "house-outside")
    if not re.fullmatch(r"[!-~]{20,}", token.strip()):
        raise localized(InvalidRequest, "house-bad-token")
    return Connection(kind=_KIND, name=_NAME, url=url, secret=token.strip())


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
        async with asyncio.timeout(seconds), session(connection.url, connection.secret) as house:
            yield house
    except TimeoutError:
        raise localized(ServiceUnreachable, "house-unreachable", url=connection.url) from None


async def examined(settings: Settings, connection: Connection) -> HouseStatus:
    """Try a connection without changing anything. Raises MusterError."""
    async with reached(connection, _LOOK_SECONDS) as house:
        inventory = await house.inventory()
        await house.recognise(_NAME, "en", None)
    exposed = {name: each for name, each in inventory.devices.items() if each.is_exposed}
    guarded = (exposed[each] for each in doors_among(exposed, inventory))
    areas = {room: area_of(room, inventory) for room in rooms.read(settings)}
    return HouseStatus(
        url=connection.url,
        version=inventory.version,
        devices=len(exposed),
        guarded=tuple(sorted([*each.names, each.id][0] for each in guarded)),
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
        self._is_refused = False

    def is_connected(self) -> bool:
        """Whether a connection is stored. Rereads the file, which the page or CLI may change."""
        try:
            connection = stored(self._settings)
        except MusterError:  # `doctor` reports the file, and other commands must go on
            connection = None
        if connection != self.connection:
            self.connection, self.inventory = connection, Inventory(devices={})
            self.is_away, self._due, self._is_refused = False, 0.0, False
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

        A refused token is not sent again, because Home Assistant may ban this address.
        """
        if (asked := self.connection) is None:
            raise localized(InvalidRequest, "house-disconnected")
        if self._is_refused:
            raise localized(NotAllowed, "house-wrong-token")
        try:
            async with reached(asked, seconds) as house:
                yield house
        except MusterError as error:
            if asked == self.connection:
                self.is_away, self._due = True, time.monotonic() + _RETRY_SECONDS
                self._is_refused = isinstance(error, NotAllowed)
            raise
        self.is_away = False
