"""The tool that says which rooms listen, and the camera of the room that a request comes from."""

import asyncio
from collections.abc import Callable, Mapping
from dataclasses import dataclass

from agent_app.approvals.tool import Arguments, ToolSet, takes, tool
from agent_app.errors import ToolRefused
from agent_app.records import Caller, ToolResult
from clients.muster_api import MusterApi
from clients.ssh.room_devices import RoomDevices
from fleet.base.messages import localized, translate
from fleet.home.settings import Settings
from fleet.rooms import records as rooms
from fleet.rooms.overview import overview


@dataclass(frozen=True)
class RoomTools(ToolSet):
    """`chimes` plays a sound at once, for each connected room."""

    api: MusterApi
    settings: Settings
    chimes: Mapping[str, Callable[[], None]]

    @tool(takes({}))
    async def list_rooms(self, _: Arguments, caller: Caller) -> ToolResult:
        """The rooms with a microphone and a speaker, and whether each one listens."""
        found = await asyncio.to_thread(overview, self.settings, await self.api.machines())
        lines = [f"- {each.name}: {each.summary.to(caller.language)}" for each in found]
        return ToolResult(ok=True, text="\n".join(lines) or translate("room-none", caller.language))

    async def take_picture(self, caller: Caller) -> bytes:
        """One picture of the caller's room, and never without a sound. Raises MusterError."""
        room = (await asyncio.to_thread(rooms.read, self.settings)).get(caller.room or "")
        if not (room and room.camera):
            raise localized(ToolRefused, "room-camera-off")
        host = room.host(await self.api.machines())
        if room.machine and not host:
            raise localized(ToolRefused, "room-machine-retired", room=room.name)
        # Untrusted text, which includes an earlier picture, may have made a model ask.
        if (caller.tainted and caller.by_model) or room.name not in self.chimes:
            raise localized(ToolRefused, "room-camera-unasked")
        self.chimes[room.name]()
        return await asyncio.to_thread(RoomDevices(self.settings, host).picture)
