"""Timers and reminders: list, add, change, pause, resume, skip, cancel and dismiss."""

from contextlib import suppress
from datetime import datetime
from typing import Annotated

from fastapi import APIRouter, Path
from pydantic import Field

from agent_app.errors import UnknownReminder
from agent_app.records import namespace
from agent_app.reminders import changes
from agent_app.reminders import reminder as model
from agent_app.reminders.book import Change
from agent_app.reminders.names import rings_at
from agent_app.reminders.people import owner_of
from agent_app.reminders.reminder import Kind, Reminder
from agent_app.web.auth.roles import stored_name
from agent_app.web.bodies import StrictBody
from agent_app.web.context import CONVERSATION_PATTERN, Use, UseKey
from fleet.base.messages import LANGUAGES, localized
from fleet.home.keys import Key
from standalone.base.errors import InvalidRequest

ReminderId = Annotated[int, Path(ge=1, le=2**62)]
Words = Annotated[str, Field(max_length=1000)]

router = APIRouter(tags=["reminders"])


class NewReminder(StrictBody):
    """`when` is in words, such as "tomorrow at 8", an ISO time, a cron expression or a `rule`.

    For a timer, "5:00" is five minutes. It rings in the `conversation`, and in the `language`.
    """

    when: Words
    text: Words = ""
    kind: Kind = "reminder"
    conversation: str = Field(default="main", pattern=CONVERSATION_PATTERN)
    language: str = Field(default="en", pattern=f"^({'|'.join(LANGUAGES)})$")


class ReminderChange(StrictBody):
    """What is left out stays. A new time ends a ring, so "in 5 minutes" snoozes.

    "2 minutes more" and "2 minutes less" count from the old time.
    """

    when: Words = ""
    text: Words | None = None


class Skip(StrictBody):
    """The `day` in words, such as "on Friday" or "next week". Without it, the next ring."""

    day: Words = ""


class ShownReminder(Reminder):
    """A timer or reminder with its wording in each language. One that rings has an announcement."""

    title: dict[str, str]
    when: dict[str, str]
    announcement: dict[str, str] | None


@router.get("/api/reminders")
async def listing(services: Use, key: UseKey) -> list[ShownReminder]:
    """The key's timers and reminders: those that ring, then the others by their time.

    Those that it has set for other people come last.
    """
    found = await services.on_main(services.reminders.managed(key.requester))
    return [_shown(each, services.reminders.now(), key) for each in found]


@router.post("/api/reminders", status_code=201)
async def add(new: NewReminder, services: Use, key: UseKey) -> ShownReminder:
    """Set a timer or reminder."""
    adding = services.reminders.add(
        new.kind,
        new.when,
        new.text,
        owner=owner_of(key.requester),
        conversation=stored_name(key, new.conversation),
        language=new.language,
    )
    return _shown(await services.on_main(adding), services.reminders.now(), key)


@router.patch("/api/reminders/{reminder_id}")
async def change(
    reminder_id: ReminderId, new: ReminderChange, services: Use, key: UseKey
) -> ShownReminder:
    """Change the time or the text. A single time for a recurring one moves only its next ring."""
    old = await services.on_main(services.reminders.get(reminder_id, key.requester))
    changed = await services.on_main(services.reminders.change(old, new.when, new.text))
    return _shown(changed, services.reminders.now(), key)


@router.post("/api/reminders/{reminder_id}/pause")
async def pause(reminder_id: ReminderId, services: Use, key: UseKey) -> ShownReminder:
    """Pause a timer. It keeps the time that is left, and does not ring."""
    return await _changed(reminder_id, changes.paused, services, key)


@router.post("/api/reminders/{reminder_id}/resume")
async def resume(reminder_id: ReminderId, services: Use, key: UseKey) -> ShownReminder:
    """Let a paused timer run on."""
    return await _changed(reminder_id, changes.resumed, services, key)


@router.post("/api/reminders/{reminder_id}/skip")
async def skip(
    reminder_id: ReminderId, services: Use, key: UseKey, what: Skip | None = None
) -> ShownReminder:
    """Skip the next ring of a recurring reminder, or its rings on a day."""
    day = what.day if what else ""

    def skipped(reminder: Reminder, now: datetime) -> Reminder:
        rings = rings_at(reminder, day, now) if day else ()
        if day and not rings:
            raise localized(InvalidRequest, "reminder-not-then", day=day)
        return changes.skipped(reminder, now, rings)

    return await _changed(reminder_id, skipped, services, key)


@router.delete("/api/reminders/{reminder_id}", status_code=204)
async def cancel(reminder_id: ReminderId, services: Use, key: UseKey) -> None:
    """Delete a timer or reminder, with all its future rings."""
    found = await services.on_main(services.reminders.get(reminder_id, key.requester))
    await services.on_main(services.reminders.cancel(found))


@router.post("/api/reminders/{reminder_id}/dismiss", status_code=204)
async def dismiss(reminder_id: ReminderId, services: Use, key: UseKey) -> None:
    """End a ring. A recurring reminder stays. Does nothing if it does not ring, or is gone."""
    with suppress(UnknownReminder):
        found = await services.on_main(services.reminders.get(reminder_id, key.requester))
        await services.on_main(services.reminders.dismiss(found))


async def _changed(number: int, change: Change, services: Use, key: Key) -> ShownReminder:
    old = await services.on_main(services.reminders.get(number, key.requester))
    [changed] = await services.on_main(services.reminders.apply({old.id: change}))
    return _shown(changed, services.reminders.now(), key)


def _shown(reminder: Reminder, now: datetime, key: Key) -> ShownReminder:
    rings = LANGUAGES if reminder.ring else ()
    return ShownReminder(
        **dict(reminder) | {"conversation": reminder.conversation.removeprefix(namespace(key))},
        title={code: model.title(reminder, code) for code in LANGUAGES},
        when={code: model.due(reminder, now, code) for code in LANGUAGES},
        announcement={code: model.announcement(reminder, now, code) for code in rings} or None,
    )
