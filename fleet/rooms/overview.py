"""The rooms with their machines and present states, for lists, conditions and previews."""

from collections.abc import Sequence
from contextlib import suppress

from fleet.base.messages import Text
from fleet.home.settings import Settings
from fleet.machines.records import Machine
from fleet.rooms import records as rooms
from standalone.base.errors import MusterError
from standalone.base.remote_text import sanitize


class ShownRoom(rooms.RoomStatus, rooms.Room):
    """`on` is its machine's name. It is empty if that is retired, or is not in the fleet."""

    on: str = ""
    is_retired: bool = False

    @property
    def summary(self) -> Text:
        state = "retired" if self.is_retired else self.state
        return Text("room-state", state=state)


def overview(settings: Settings, fleet: Sequence[Machine]) -> list[ShownRoom]:
    """All rooms, by name. Raises DamagedFile."""
    states, shown = rooms.statuses(settings), []
    for name, room in sorted(rooms.read(settings).items()):
        host, status = room.host(fleet), states.get(name, rooms.RoomStatus(state="starting"))
        shown.append(
            ShownRoom(
                **dict(room) | dict(status) | {"reason": sanitize(status.reason, 400)},
                on=host.name if host else "",
                is_retired=bool(room.machine and not host),
            )
        )
    return shown


def names_on(settings: Settings, machine: Machine) -> list[str]:
    """The machine's rooms. A damaged file must not stop an operation on the machine."""
    with suppress(MusterError, OSError):
        return sorted(name for name, room in rooms.read(settings).items() if room.host([machine]))
    return []
