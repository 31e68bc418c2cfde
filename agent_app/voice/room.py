"""What a connected room says unasked: rings, messages from other rooms and urgent conditions."""

import asyncio
from functools import partial

from agent_app.background import repeating
from agent_app.records import room_conversation
from agent_app.reminders.people import room_owner
from agent_app.reminders.reminder import announcement, for_chat
from agent_app.reminders.ringing import rings_aloud
from agent_app.services import Services
from agent_app.voice.announcer import Announcer
from fleet.base.messages import translate
from fleet.base.plain_text import one_line
from fleet.machines.operations.output import without_logs
from fleet.rooms import records as rooms

RING_PAUSE_SECONDS = 6.0
URGENT_SECONDS = 30.0
_MOST_URGENT = 3
_LONGEST_CONDITION = 160


async def attend(services: Services, room: str, announcer: Announcer) -> None:
    """Speak in the room until cancelled."""
    services.speakers[room] = say = announcer.say
    services.chimes[room] = announcer.chime
    try:
        async with (
            repeating(partial(_ring, services, room, announcer), 1),
            repeating(partial(announce_urgent, services, room), URGENT_SECONDS),
        ):
            await asyncio.Future()
    finally:
        if services.speakers.get(room) is say:  # a newer call may have replaced it
            del services.speakers[room], services.chimes[room]


async def _ring(services: Services, room: str, announcer: Announcer) -> None:
    known, now = await services.reminders.listing(room_owner(room)), services.reminders.now()
    texts = [announcement(for_chat(e), now, e.language) for e in known if rings_aloud(e, room, now)]
    if texts and announcer.is_free:  # whoever talks now may be stopping it
        await announcer.say(" ".join(texts), "ring")
        await asyncio.sleep(RING_PAUSE_SECONDS)


async def announce_urgent(services: Services, name: str) -> None:
    """Post each critical condition once in the room's conversation, whose notices are spoken."""
    room = (await asyncio.to_thread(rooms.read, services.settings)).get(name)
    if not (room and room.announce_urgent) or room.is_quiet(services.reminders.now().time()):
        return
    attention = (await services.api.status(room.language)).attention
    for each in [each for each in attention if each.severity == "critical"][:_MOST_URGENT]:
        what = one_line(without_logs(each.line), _LONGEST_CONDITION)
        meta = {"key": f"urgent-{each.id}-{each.since}", "untrusted": True}
        text = translate("room-talk-urgent", room.language, what=what)
        await services.conversations.tell(room_conversation(name), text, meta)
