"""The room service: connects each stored room's sound cards to the agent's voice socket.

It reads the agent's token from stdin, and ends when that closes or no room is to listen.
"""

import asyncio
import logging
import sys
import time
from collections import deque
from functools import cache

from clients.muster_api import MusterApi
from clients.ssh.room_devices import RoomDevices
from clients.ssh.sound import SoundCards, SoundFailed
from clients.voice.connection import Endpoint
from clients.voice.probe import require_wake_word
from clients.voice.session import talk_live
from fleet.base.processes.async_tasks import cancel_all
from fleet.home import control_node
from fleet.home.keys import room_secret
from fleet.home.settings import Settings, load_settings
from fleet.machines.records import Machine
from fleet.rooms import records as rooms
from fleet.rooms.gate import Gate, House, wake_word_detector
from fleet.rooms.records import Room, RoomStatus, State
from standalone.base.errors import MusterError
from standalone.base.locks import exclusively

log = logging.getLogger("rooms")

PURE_SILENCE_SECONDS = 30.0
_POLL_SECONDS = 0.5
_MAX_RETRY_SECONDS = 15
_LOCK_SECONDS = 30
# A card that cannot be opened says so within this many chunks of the other one.
_TRIAL_CHUNKS = 50
_require_wake_word = cache(require_wake_word)


class RoomService:
    """Keeps one task for each room that is not muted, and publishes the rooms' states."""

    def __init__(self, settings: Settings, api: MusterApi, token: str) -> None:
        self._settings = settings
        self._api = api
        self._token = token
        self._house = House()
        self._served: dict[Room, asyncio.Task[None]] = {}
        self._states: dict[str, RoomStatus] = {}

    async def run(self) -> None:
        """Follow the stored rooms until none is to listen. Raises DamagedFile."""
        published = None
        try:
            # A room that is only being tested keeps the service, which takes seconds to start.
            while not all(room.muted for room in rooms.read(self._settings).values()):
                await self._follow(rooms.in_effect(self._settings))
                if published != self._states:
                    states = dict(self._states)
                    try:
                        await asyncio.to_thread(rooms.publish, self._settings, states)
                        published = states
                    except OSError as error:  # a full disk must not end the conversations
                        log.debug("the rooms' states are not stored: %s", error)
                await asyncio.sleep(_POLL_SECONDS)
        finally:
            await cancel_all(*self._served.values())

    async def _follow(self, stored: dict[str, Room]) -> None:
        """Restart the rooms that have changed."""
        changed = [room for room in self._served if stored.get(room.name) != room]
        await cancel_all(*map(self._served.pop, changed))
        self._states = {name: state for name, state in self._states.items() if name in stored}
        for room in stored.values():
            if room.muted:
                self._report(room, "muted")
            elif room not in self._served:
                self._report(room, "starting")
                self._served[room] = asyncio.create_task(self._serve(room))

    def _report(self, room: Room, state: State, reason: str = "") -> None:
        before = self._states.get(room.name)
        if before and before.state == state:
            self._states[room.name] = before.model_copy(update={"reason": reason})
        else:
            self._states[room.name] = RoomStatus(state=state, reason=reason)
            log.info("%s: %s %s", room.name, state, reason)

    async def _serve(self, room: Room) -> None:
        """Each attempt looks the machine and its cards up: either may have moved."""
        try:
            await asyncio.to_thread(_require_wake_word)
        except MusterError as error:
            self._report(room, "stopped", str(error))
            return
        delay = 1
        while True:
            began = time.monotonic()
            try:
                await self._attempt(room)
            except SoundFailed as error:
                self._report(room, error.state, error.detail)
            except MusterError as error:
                self._report(room, "stopped", str(error))
            except Exception as error:
                log.exception("%s failed", room.name)
                self._report(room, "stopped", f"{type(error).__name__}; see the agent's log.")
            has_lasted = time.monotonic() - began > 4 * _MAX_RETRY_SECONDS
            delay = 1 if has_lasted else min(2 * delay, _MAX_RETRY_SECONDS)
            await asyncio.sleep(delay)

    async def _attempt(self, room: Room) -> None:
        """A failed card ends the call too, so that reminders become notifications instead."""
        host = await self._host(room)
        room = await asyncio.to_thread(RoomDevices(self._settings, host).located, room)
        cards = SoundCards(self._settings, host)
        jobs = cards.record(room.capture), cards.keep_playing(room.playback)
        tasks = [*map(asyncio.create_task, jobs), asyncio.create_task(self._converse(room, cards))]
        try:
            await asyncio.gather(*tasks)
        finally:
            await cancel_all(*tasks)

    async def _host(self, room: Room) -> Machine | None:
        # A control node's agent cannot open devices, so it logs in to its own computer.
        if room.machine is None and not control_node.addresses():
            return None
        if machine := room.host(await self._api.machines()):
            return machine
        raise SoundFailed("off", "Its computer is not one of Muster's machines.")

    async def _converse(self, room: Room, cards: SoundCards) -> None:
        await cards.is_playing.wait()
        for _ in range(_TRIAL_CHUNKS):
            await cards.read()
        endpoint = Endpoint(
            self._settings.agent_url,
            room_secret(self._token, room.name),
            conversation=f"room-{room.name}",
            language=room.language,
        )
        gate = Gate(wake_word_detector(room.wake_word), house=self._house)
        is_connected = deque([False], maxlen=1)
        talking = asyncio.create_task(talk_live(endpoint, cards, gate, is_connected.append))
        try:
            while not talking.done():
                if cards.zeros_seconds >= PURE_SILENCE_SECONDS:
                    self._report(room, "deaf", "The microphone delivers pure silence.")
                else:
                    self._report(room, "listening" if is_connected[0] else "starting")
                await asyncio.wait([talking], timeout=_POLL_SECONDS)
            talking.result()
        finally:
            await cancel_all(talking)


async def serve(settings: Settings) -> None:
    """Run until the agent closes stdin, or no room is to listen."""
    agent = asyncio.StreamReader()
    loop = asyncio.get_running_loop()
    await loop.connect_read_pipe(lambda: asyncio.StreamReaderProtocol(agent), sys.stdin)
    token = (await agent.readline()).decode().strip()
    api = MusterApi(settings)
    tasks = [
        loop.create_task(RoomService(settings, api, token).run()),
        loop.create_task(agent.read()),
    ]
    try:
        done, _ = await asyncio.wait(tasks, return_when=asyncio.FIRST_COMPLETED)
        done.pop().result()
    finally:
        await cancel_all(*tasks)
        await api.close()


def main() -> int:
    logging.basicConfig(stream=sys.stderr)
    log.setLevel(logging.INFO)
    try:
        settings = load_settings()
        with exclusively(rooms.service_lock(settings), what="the rooms", timeout=_LOCK_SECONDS):
            asyncio.run(serve(settings))
    except MusterError as error:
        log.error("%s", error)
        return 1
    return 0


if __name__ == "__main__":
    sys.exit(main())
