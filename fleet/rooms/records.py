"""Rooms with a microphone and a speaker: the owner's choices, and what each one does now."""

from collections.abc import Iterator, Mapping, Sequence
from contextlib import contextmanager
from datetime import UTC, datetime, time
from pathlib import Path
from typing import Annotated, Literal

from pydantic import Field, TypeAdapter

from fleet.base.frozen import Frozen
from fleet.home import active
from fleet.home.room_rights import FILE, RoomRights
from fleet.home.settings import Settings
from fleet.home.state.reading import read_json, read_or_warn
from fleet.machines.own_computer import own_machine
from fleet.machines.records import Machine
from fleet.rooms.card_identity import CardIdentity
from standalone.base.atomic_files import atomic_write
from standalone.base.locks import exclusively, is_held

NAME_PATTERN = r"^[a-z0-9][a-z0-9-]{0,31}$"
DEFAULT_CARD = "default"
Card = Annotated[str, Field(pattern=r"^[\w-]{1,32}(,DEV=[0-9]{1,2})?$")]
"""An ALSA card's name, such as `Device` or `HDMI,DEV=3`. It can change at a reboot."""
State = Literal["listening", "muted", "starting", "deaf", "silent", "off", "stopped"]
"""`deaf`: the microphone fails. `silent`: the speaker fails. `off`: the PC is unreachable.
`stopped`: the fault is on Muster's own computer."""
_LOCK_SECONDS = 10


class Room(RoomRights):
    """`machine` is a machine's id, or None for the computer that runs Muster.

    `quiet_hours` begin and end in local time. A card without an identity is opened by its name.
    """

    name: str = Field(pattern=NAME_PATTERN)
    machine: str | None = None
    capture: Card = DEFAULT_CARD
    playback: Card = DEFAULT_CARD
    capture_identity: CardIdentity | None = None
    playback_identity: CardIdentity | None = None
    language: str = "en"
    wake_word: str = "okay_nabu"
    camera: bool = False
    announce_urgent: bool = False
    quiet_hours: tuple[time, time] | None = (time(22), time(7))

    def is_quiet(self, now: time) -> bool:
        """Whether this local time lies in the quiet hours, which may span midnight."""
        if self.quiet_hours is None:
            return False
        start, end = self.quiet_hours
        return start <= now < end if start <= end else not end <= now < start

    def host(self, fleet: Sequence[Machine]) -> Machine | None:
        """The machine with its cards. None if that is gone, or is this host and not a member."""
        if self.machine is None:
            return own_machine(fleet)
        return next((each for each in fleet if each.id == self.machine), None)


class RoomStatus(Frozen):
    """A room's state. `reason` is in English, and may quote the machine."""

    state: State
    reason: str = ""
    since: datetime = Field(default_factory=lambda: datetime.now(UTC))


_ROOMS, _STATUSES = TypeAdapter(list[Room]), TypeAdapter(dict[str, RoomStatus])


def alsa_device(card: str) -> str:
    """The value of `-D` for arecord and aplay. `plughw` converts a rate that the card refuses."""
    return card if card == DEFAULT_CARD else f"plughw:CARD={card}"


def read(settings: Settings) -> dict[str, Room]:
    """The rooms by name. Raises DamagedFile."""
    stored = read_json(settings.home, settings.home / FILE, list[Room])
    return {room.name: room for room in stored or ()}


@contextmanager
def editing(settings: Settings) -> Iterator[dict[str, Room]]:
    """Yield the rooms by name, and store the changes. They apply within a second. Blocking."""
    with exclusively(settings.home / "rooms.lock", what="the rooms", timeout=_LOCK_SECONDS):
        yield (rooms := read(settings))
        text = _ROOMS.dump_json(list(rooms.values()), indent=2)
        _ROOMS.validate_json(text)  # `model_copy` checks nothing
        atomic_write(settings.home / FILE, text)


def mute_all(path: Path) -> None:
    """Mute the rooms in a copy of the file, and withdraw their rights. Raises ValueError."""
    least = {"muted": True, "may_approve": False, "camera": False, "outside": False}
    muted = [room.model_copy(update=least) for room in _ROOMS.validate_json(path.read_bytes())]
    atomic_write(path, _ROOMS.dump_json(muted, indent=2))


def leave_behind(home: Path, machine_id: str) -> None:
    """Tie the rooms of Muster's own computer to the former control node.

    Otherwise they would open the microphone of the new one.
    """
    stored = read_or_warn(home, home / FILE, list[Room]) or ()
    if any(room.machine is None for room in stored):
        tied = [room.model_copy(update={"machine": room.machine or machine_id}) for room in stored]
        atomic_write(home / FILE, _ROOMS.dump_json(tied, indent=2))


def trial_lock(settings: Settings, name: str) -> Path:
    """The lock that a test of the room's cards holds. A crash ends it, unlike a mute."""
    return settings.locks_dir / f"room-test-{name}.lock"


def in_effect(settings: Settings) -> dict[str, Room]:
    """The rooms as the service runs them. Raises DamagedFile.

    One that is being tested is muted, and so are all while another Muster may serve them.
    """
    is_silent = not active.may_speak(settings)
    return {
        name: room.model_copy(update={"muted": True})
        if is_silent or is_held(trial_lock(settings, name))
        else room
        for name, room in read(settings).items()
    }


def service_lock(settings: Settings) -> Path:
    """The lock that the room service holds while it runs."""
    return settings.locks_dir / "room-service.lock"


def statuses(settings: Settings) -> dict[str, RoomStatus]:
    """Each stored room's present state. Raises DamagedFile."""
    rooms = in_effect(settings)
    if rooms and is_held(service_lock(settings)):
        told = read_or_warn(settings.home, _status_path(settings), dict[str, RoomStatus]) or {}
        return {name: told.get(name, RoomStatus(state="starting")) for name in rooms}
    stopped = RoomStatus(state="stopped", reason="The room service is not running.")
    muted = RoomStatus(state="muted")
    return {name: muted if room.muted else stopped for name, room in rooms.items()}


def publish(settings: Settings, states: Mapping[str, RoomStatus]) -> None:
    """Replace the rooms' states. The caller holds `service_lock`. Raises OSError."""
    _status_path(settings).parent.mkdir(0o700, exist_ok=True)
    atomic_write(_status_path(settings), _STATUSES.dump_json(dict(states)))


def _status_path(settings: Settings) -> Path:
    return settings.home / "run" / "rooms.json"
