"""Rooms in which Muster listens and speaks, through a PC's microphone and speaker."""
# ruff: noqa: PLC0415 - these are slow to import

from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from datetime import time
from typing import TYPE_CHECKING, Annotated, Any, Literal

from catalogue.operation import Change, Cluster, ClusterSteps, StateSteps, operation, refusal
from catalogue.parameters import Arg
from catalogue.state import State
from fleet.base.messages import LANGUAGES, Text, fold, paragraphs

if TYPE_CHECKING:
    from catalogue.actors import ClusterActor
    from clients.ssh.room_devices import RoomDevices
    from fleet.home.settings import Settings
    from fleet.rooms.records import Room

_CLOCK = r"([01]?\d|2[0-3])(:[0-5]\d)?"
_CARD = r"[\w-]{1,32}(,DEV=[0-9]{1,2})?"
_CARD_RULE = "Give a card's name from `arecord -l` or `aplay -l`, NAME,DEV=N, or default."
_FIRMWARE = "firmware-sof-signed"
_RELEASE_SECONDS = 15
_LEVELS = {"high": 99, "good": 3, "low": 1, "none": 0}

Name = Annotated[
    str,
    Arg(
        "The room's name.",
        example="kitchen",
        pattern=r"[a-z0-9][a-z0-9-]{0,31}",
        rule="Use up to 32 letters, digits and -.",
        clean=lambda name: "-".join(fold(name).split()),
    ),
]
On = Annotated[
    str,
    Arg("The PC in the room. Default: its present one, or Muster's own", "pc-2", r"[\w.-]{1,253}"),
]
Microphone = Annotated[
    str, Arg("Its card. Default: the best one", "Device", _CARD, rule=_CARD_RULE)
]
Speaker = Annotated[str, Arg("Its card. Default: the best one", "PCH", _CARD, rule=_CARD_RULE)]
Language = Annotated[str, Arg(f"{' or '.join(LANGUAGES)}.", "en", "|".join(LANGUAGES))]
Switch = Literal["on", "off", "keep"]
QuietHours = Annotated[
    str, Arg("No announcements in these hours, or off.", "22:00-07:00", f"off|{_CLOCK}-{_CLOCK}")
]


# A microphone is for the owner to switch on, so no model may ask for it.
@operation("room add", asks=True, by_hand=True, can_wait=False)
def add_room(
    cluster: Cluster,
    room: Name,
    machine: On = "",
    microphone: Microphone = "",
    speaker: Speaker = "",
    language: Language = "",
) -> ClusterSteps:
    """Let Muster listen and speak in a room.

    For a room that exists, it looks for the cards again, also on another PC. Its switches stay.
    """
    from clients.ssh.room_devices import RoomDevices
    from clients.voice.probe import require_wake_word
    from fleet.rooms import records as rooms

    settings, known = cluster.settings, rooms.read(cluster.settings)
    before = known.get(room, rooms.Room(name=room))
    host = cluster.named(machine) if machine else _devices(cluster, before).machine
    for other in known.values():
        if other.name != room and other.host(cluster.fleet) == host and (host or not other.machine):
            raise refusal("room-machine-taken", room=other.name)
    require_wake_word()
    lines = [Text("room-will-add", machine=host.name if host else "none")]
    if host:
        lines.append(Text("room-will-firmware"))
    lines.append(Text("room-will-take-sound", room=room))
    if before.camera:
        lines.append(Text("room-will-camera", value="on"))
    actor = yield Change(paragraphs(lines), pins={"machine": host.name} if host else {})
    if host:
        actor.install(host, ["alsa-utils", "fswebcam"] if before.camera else ["alsa-utils"])
    chosen, notes = _choose(actor, RoomDevices(settings, host), before, microphone, speaker)
    chosen |= {"machine": host and host.id} | ({"language": language} if language else {})
    with rooms.editing(settings) as stored:
        stored[room] = stored.get(room, before).model_copy(update=chosen)
    wake_word = before.wake_word.replace("_", " ").title()
    return actor.result(room, "room-added", detail=wake_word, notes=notes)


@operation("room test", is_harmless=True, can_wait=False)
def test_room(cluster: Cluster, room: Name) -> ClusterSteps:
    """Unmute a room's cards, play a sound, and measure the microphone's level for 3 seconds."""
    found = _named(cluster.settings, room)
    devices = _devices(cluster, found)
    actor = yield Change(Text("room-will-test"))
    return actor.result(room, "room-tested", notes=_try(actor, devices, devices.located(found))[1])


@operation("room set", asks=True, by_hand=True, can_wait=False)
def set_room(
    cluster: Cluster,
    room: Name,
    may_approve: Annotated[Switch, Arg("Whoever speaks there may approve changes.")] = "keep",
    camera: Annotated[Switch, Arg("“What do you see?” takes a picture.")] = "keep",
    announce_urgent: Annotated[Switch, Arg("Urgent conditions are spoken there.")] = "keep",
    outside: Annotated[Switch, Arg("Its speech may go to servers outside the house.")] = "keep",
    quiet_hours: QuietHours = "",
    language: Language = "",
) -> ClusterSteps:
    """Change what a room may do."""
    found = _named(cluster.settings, room)
    switches = {"may_approve": may_approve, "camera": camera, "announce_urgent": announce_urgent}
    switches["outside"] = outside
    given: dict[str, str] = {name: x for name, x in switches.items() if x != "keep"}
    changes: dict[str, Any] = {name: value == "on" for name, value in given.items()}
    if quiet_hours:
        given["quiet_hours"], changes["quiet_hours"] = quiet_hours, _hours(quiet_hours)
    if language:
        given["language"] = changes["language"] = language
    if not given:
        raise refusal("room-nothing-given", room=room)
    host = _devices(cluster, found).machine if camera == "on" else None
    lines = [Text(f"room-will-{name.replace('_', '-')}", value=x) for name, x in given.items()]
    actor = yield Change(paragraphs(lines))
    if host:
        actor.install(host, ["fswebcam"])
    _store(cluster.settings, room, **changes)
    return actor.result(room, "room-changed")


@operation("room mute", is_harmless=True, needs_fleet=False, inverse="unmute_room")
def mute_room(state: State, room: Name) -> StateSteps:
    """Switch a room's microphone off."""
    found = _named(state.settings, room)
    actor = yield Change(Text("room-will-mute"))
    _store(state.settings, room, muted=True)
    return actor.result(room, "room-muted", undo=None if found.muted else {})


@operation(
    "room unmute",
    is_harmless=True,
    by_hand=True,
    needs_fleet=False,
    needs_own_key=True,
    inverse="mute_room",
)
def unmute_room(state: State, room: Name) -> StateSteps:
    """Let a muted room listen again."""
    found = _named(state.settings, room)
    actor = yield Change(Text("room-will-unmute"))
    _store(state.settings, room, muted=False)
    return actor.result(room, "room-unmuted", undo={} if found.muted else None)


@operation("room remove", asks=True, needs_fleet=False)
def remove_room(state: State, room: Name) -> StateSteps:
    """Stop listening in a room, and forget its switches. The PC's packages stay."""
    from fleet.rooms import records as rooms

    _named(state.settings, room)
    actor = yield Change(Text("room-will-remove"))
    with rooms.editing(state.settings) as stored:
        stored.pop(room, None)
    return actor.result(room, "room-removed")


def _choose(
    actor: ClusterActor, devices: RoomDevices, room: Room, microphone: str, speaker: str
) -> tuple[dict[str, Any], dict[str, str]]:
    """Find and try the cards. Returns the room's fields for them, and the result's notes."""
    from fleet.rooms.records import DEFAULT_CARD
    from fleet.rooms.sound_cards import worth_trying

    found = {
        field: actor.step(f"find the {field} cards", lambda f=field: devices.cards(f.title()))
        for field in ("capture", "playback")
    }
    if not all(found.values()) and devices.needs_firmware():
        if devices.machine:
            actor.install(devices.machine, [_FIRMWARE])
        name = devices.machine.name if devices.machine else "none"
        raise refusal("room-firmware", machine=name, package=_FIRMWARE)
    first, *spares = (
        [microphone] if microphone else worth_trying(found["capture"]) or [DEFAULT_CARD]
    )
    speaker = speaker or next((each.card for each in found["playback"]), DEFAULT_CARD)
    trial = room.model_copy(update={"capture": first, "playback": speaker})
    microphone, notes = _try(actor, devices, trial, spares)
    chosen: dict[str, Any] = {}
    attached = devices.attached()
    for field, card in (("capture", microphone), ("playback", speaker)):
        chosen |= {field: card, f"{field}_identity": attached.get(card.partition(",")[0])}
        if others := [f"{x.card} ({x.title})" for x in found[field] if x.card != card]:
            notes[f"room-other-{field}"] = ", ".join(others)
    if {microphone, speaker} != {DEFAULT_CARD} and devices.has_sound_server():
        notes["room-desktop"] = room.name
    return chosen, notes


def _try(
    actor: ClusterActor, devices: RoomDevices, room: Room, spares: Sequence[str] = ()
) -> tuple[str, dict[str, str]]:
    """Try both cards. Returns the microphone and the result's notes.

    One of the `spares` replaces a microphone that delivers pure silence. A muted room is not
    listened to.
    """
    levels: dict[str, int] = {}
    microphones = (room.capture, *spares)

    def unmute() -> list[str]:
        captures = [name for card in microphones for name in devices.unmute(card, "Capture")]
        return devices.unmute(room.playback, "Playback") + captures

    with _released(devices.settings, room.name):
        unmuted = actor.step("unmute", unmute)
        notes = {"room-unmuted": ", ".join(unmuted)} if unmuted else {}
        actor.step("play a sound", lambda: devices.play(room.playback, (523, 659, 784), 0.35))
        notes["room-played"] = room.playback
        if room.muted:
            return room.capture, notes | {"room-is-muted": room.name}
        for card in microphones:
            levels[card] = actor.step("listen: say something now", lambda c=card: devices.level(c))
            if levels[card]:
                break
    card, level = max(levels.items(), key=lambda each: each[1])
    verdict = next(name for name, least in _LEVELS.items() if level >= least)
    return card, notes | {"room-level": f"{card}: {level} %", f"room-level-{verdict}": ""}


@contextmanager
def _released(settings: Settings, name: str) -> Iterator[None]:
    """The room service leaves the room's cards alone meanwhile."""
    from fleet.rooms import records as rooms
    from standalone.base.locks import exclusively
    from standalone.base.polling import attempts

    with exclusively(rooms.trial_lock(settings, name), what=f"The room {name}", timeout=120):
        for _ in attempts(_RELEASE_SECONDS):  # a card that stays busy is reported as such
            status = rooms.statuses(settings).get(name)
            if not status or status.state in {"muted", "stopped"}:
                break
        yield


def _named(settings: Settings, name: str) -> Room:
    from fleet.rooms import records as rooms

    if name not in (known := rooms.read(settings)):
        raise refusal("room-unknown", room=name, names=", ".join(known) or "-")
    return known[name]


def _devices(cluster: Cluster, room: Room) -> RoomDevices:
    from clients.ssh.room_devices import RoomDevices
    from fleet.home import control_node

    if not (host := room.host(cluster.fleet)) and room.machine:
        raise refusal("room-machine-retired", room=room.name)
    if not host and control_node.addresses():  # its units have PrivateDevices
        raise refusal("room-host-unenrolled", room=room.name)
    return RoomDevices(cluster.settings, host)


def _store(settings: Settings, name: str, **changes: object) -> None:
    from fleet.rooms import records as rooms

    with rooms.editing(settings) as stored:
        stored[name] = _named(settings, name).model_copy(update=changes)


def _hours(text: str) -> tuple[time, ...] | None:
    ends = () if text == "off" else text.split("-")
    return tuple(time(*map(int, each.split(":"))) for each in ends) or None  # pyrefly: ignore
