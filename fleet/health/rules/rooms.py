"""Rules for the rooms in which Muster listens and speaks. Pure."""

from collections.abc import Iterator

from fleet.base.finding import Finding, Fix, id_of
from fleet.health.rule import Before, known, rule
from fleet.health.rules.own_state import Own
from fleet.rooms.overview import ShownRoom


@rule("warning", hold=120)
def room_deaf(own: Own, before: Before) -> Iterator[Finding]:
    """A room gets no audio, and is not muted or switched off; ends when it listens."""
    for room in known(own.rooms):
        if room.state == "starting":  # such as between two attempts
            yield from (old for old in before if old.subject == room.name)
        elif room.state in {"deaf", "off", "stopped"} and not (room.muted or room.is_retired):
            yield _finding(room)


@rule("warning", hold=30)
def room_silent(own: Own, _: Before) -> Iterator[Finding]:
    """A room's speaker cannot be played on; ends when it can."""
    return (_finding(room) for room in known(own.rooms) if room.state == "silent")


@rule("warning")
def room_without_machine(own: Own, _: Before) -> Iterator[Finding]:
    """A room's PC is retired; ends when the room is added on another PC, or removed."""
    return (Finding(subject=room.name) for room in known(own.rooms) if room.is_retired)


def _finding(room: ShownRoom) -> Finding:
    causes = {"off": (id_of("offline", room.on),), "stopped": ("page_down",)}
    is_card = room.state not in causes
    return Finding(
        machine=room.on,
        subject=room.name,
        values={"state": room.state},
        evidence=room.reason,
        causes=causes.get(room.state, ()),
        fix=Fix(tool="test_room", arguments={"room": room.name}) if is_card else None,
    )
