"""The day's plan, and the routes to connect, share and remove calendars."""

import asyncio
from collections.abc import Sequence
from datetime import date, datetime, time, timedelta
from typing import Annotated

from fastapi import APIRouter, Query, Request
from pydantic import Field

from agent_app.records import Caller
from agent_app.reminders.agenda import occurrences
from agent_app.reminders.answers import Answers
from agent_app.reminders.reminder import Reminder, title
from agent_app.tools.agenda import wording
from agent_app.tools.agenda.diary import Diary, diary_of
from agent_app.web.api.audit import audited
from agent_app.web.bodies import StrictBody
from agent_app.web.context import Requester, Use, UseKey
from clients.calendars.copies import Calendars, CalendarState
from fleet.base.frozen import Frozen
from fleet.base.messages import LANGUAGES, translations
from fleet.base.times.periods import Period

Language = Annotated[str, Query(pattern=f"^({'|'.join(LANGUAGES)})$")]

router = APIRouter(tags=["calendars"])


class CalendarForm(StrictBody):
    """`url` is an ICS, webcal or CalDAV address. Rooms and household keys read it if `shared`.

    If a CalDAV account has several calendars, `name` must be that of one of them.
    A name that is taken needs `replace`.
    """

    name: str = Field(max_length=200)
    url: str = Field(max_length=4_000, repr=False)
    user: str = Field(default="", max_length=320)
    password: str = Field(default="", max_length=1_000, repr=False)
    shared: bool = False
    replace: bool = False


class Sharing(StrictBody):
    shared: bool


class PlanEntry(Frozen):
    """An event, or a reminder's ring. Its texts may be a stranger's."""

    at: datetime
    hours: str
    title: str
    place: str = ""
    is_reminder: bool = False
    is_over: bool = False


class PlanDay(Frozen):
    day: date
    entries: list[PlanEntry]


class DayPlan(Frozen):
    """`notes` say why it may be incomplete, such as the age of an old copy."""

    days: list[PlanDay]
    notes: list[str]
    has_calendar: bool


@router.get("/api/agenda")
async def agenda(
    services: Use,
    key: UseKey,
    days: Annotated[int, Query(ge=1, le=31)] = 2,
    language: Language = "en",
) -> DayPlan:
    """The events and reminders of some days from today. Only operators get unshared calendars."""
    now, calendars = services.reminders.now(), Calendars(services.settings)
    own = await services.on_main(services.reminders.listing(key.requester))
    who = Caller(
        conversation="", turn="", requester=key.requester, role=key.role, language=language
    )
    diary = await diary_of(calendars, who, now)
    dates = (now.date() + timedelta(days=offset) for offset in range(days))
    found = await asyncio.to_thread(lambda: [_day(each, own, diary) for each in dates])
    return DayPlan(days=found, notes=diary.notes(), has_calendar=diary.is_connected)


@router.get("/api/calendars")
def listing(services: Use, language: Language = "en") -> list[CalendarState]:
    """The connected calendars, without their addresses and passwords."""
    return Calendars(services.settings).states(language)


@router.post("/api/calendars", status_code=201)
async def add(
    form: CalendarForm, services: Use, requester: Requester, request: Request
) -> CalendarState:
    """Read a calendar and, if that works, connect it."""
    with audited(request, requester, "add_calendar", translations("calendar-audit-add")):
        added = await Calendars(services.settings).add(
            form.name, form.url, form.user, form.password, shared=form.shared, replace=form.replace
        )
    await asyncio.to_thread(services.gate.redact.refresh)
    return added


@router.post("/api/calendars/refresh", status_code=204)
async def refresh(services: Use) -> None:
    """Read all calendars now."""
    await Calendars(services.settings).refresh(only_due=False)


@router.patch("/api/calendars/{name:path}")
async def share(
    name: str, new: Sharing, services: Use, requester: Requester, request: Request
) -> CalendarState:
    """Let rooms and household keys read a calendar, or only operators."""
    what = translations(f"calendar-audit-{'share' if new.shared else 'unshare'}", name=name[:60])
    with audited(request, requester, "share_calendar", what):
        return await asyncio.to_thread(Calendars(services.settings).share, name, shared=new.shared)


@router.delete("/api/calendars/{name:path}", status_code=204)
async def remove(name: str, services: Use, requester: Requester, request: Request) -> None:
    """Forget a calendar's address, password and events. The calendar itself stays as it is."""
    what = translations("calendar-audit-remove", name=name[:60])
    with audited(request, requester, "remove_calendar", what):
        await asyncio.to_thread(Calendars(services.settings).remove, name)


def _day(day: date, own: Sequence[Reminder], diary: Diary) -> PlanDay:
    now, answers = diary.now, Answers(diary.now, diary.language)
    start = datetime.combine(day, time.min, now.tzinfo)
    period = Period(start, start + timedelta(days=1))
    found = [
        PlanEntry(
            at=at,
            hours=hours,
            title=wording.title(event, answers),
            place=event.place,
            is_over=event.end < now,
        )
        for at, hours, event in wording.entries(diary.within(period), period, answers)
    ]
    rings = occurrences([each for each in own if each.kind == "reminder"], period, now)
    for reminder in dict.fromkeys(each.reminder for each in rings):
        first, *later = (at for at, each in rings if each == reminder)
        text = reminder.text or title(reminder, diary.language)
        hours = f"{first:%H:%M}{' …' if later else ''}"
        found.append(PlanEntry(at=first, hours=hours, title=text, is_reminder=True))
    return PlanDay(day=day, entries=sorted(found, key=lambda each: each.at))
