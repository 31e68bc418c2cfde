"""What each room may do. Its key has these rights; `fleet/rooms/` has the rest of its record."""

from pathlib import Path

from fleet.base.frozen import Frozen
from fleet.home.settings import Settings
from fleet.home.state.reading import read_json

FILE = Path("rooms.json")


class RoomRights(Frozen):
    """With `outside`, a room's speech and questions may go to servers outside the house."""

    name: str
    muted: bool = False
    may_approve: bool = False
    outside: bool = False


def of_room(settings: Settings, name: str) -> RoomRights | None:
    """A room's rights; None for an unknown room. Raises DamagedFile."""
    stored = read_json(settings.home, settings.home / FILE, list[RoomRights])
    return next((room for room in stored or () if room.name == name), None)
