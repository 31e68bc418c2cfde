"""The tool `agenda`. It answers from the local copies, and never waits for a calendar's server.

Anybody can send an invitation, so an answer that quotes an event is untrusted.
"""

import asyncio
from collections.abc import Sequence

from agent_app.approvals.tool import Arguments, ToolSet, takes, tool
from agent_app.markdown_text import literal
from agent_app.records import Caller, ToolResult
from agent_app.reminders import names
from agent_app.reminders.agenda import occurrences, period_in
from agent_app.reminders.answers import Answers
from agent_app.reminders.book import Reminders
from agent_app.reminders.questions import Question
from agent_app.reminders.reminder import Reminder, is_untrusted
from agent_app.tools.agenda import wording
from agent_app.tools.agenda.diary import Diary, diary_of
from agent_app.tools.agenda.search import events_named
from clients.calendars.copies import Calendars
from clients.calendars.records import Event
from fleet.base.times.periods import Period

MOST_ENTRIES = 40
_WORDS = {"type": "string", "maxLength": 1000}
_DAY = _WORDS | {"description": "The owner's words for the time."}
_ABOUT = _WORDS | {"description": "The owner's words for it."}


class AgendaTools(ToolSet):
    def __init__(self, reminders: Reminders, calendars: Calendars) -> None:
        self._reminders, self._calendars = reminders, calendars

    @tool(takes({"day": _DAY, "about": _ABOUT}))
    async def agenda(self, given: Arguments, caller: Caller) -> ToolResult:
        """What is on today, on a day or in a week; or when the event that it is `about` is."""
        own = await self._reminders.listing(caller.requester)
        diary = await diary_of(self._calendars, caller, self._reminders.now())
        day, about = given.get("day", "").strip(), given.get("about", "").strip()
        result = await asyncio.to_thread(_answer, day, about, own, diary)
        return (
            result.model_copy(update={"untrusted": True}) if any(map(is_untrusted, own)) else result
        )


def _answer(day: str, about: str, own: Sequence[Reminder], diary: Diary) -> ToolResult:
    answers = Answers(diary.now, diary.language, has_calendar=bool(diary.copies))
    named = names.named(about, own, diary.now)
    events = events_named(about, diary) if about and "#" not in about else []
    if about and not (named or events):
        return ToolResult(ok=False, text=diary.noted(answers.unknown(names.mentioning(about, own))))
    if about and not day:
        dates = wording.dates(events, answers, about)
        text = diary.noted(f"{dates}\n\n{answers.lines(named)}".strip())
        data = {"reminders": [each.model_dump(mode="json") for each in named]}
        return ToolResult(ok=True, text=text, data=data, untrusted=bool(events))
    if (period := period_in(day, diary.now)) is None:
        given = {"day": day} | ({"about": about} if about else {})
        question = Question(tool="agenda", arguments=given, asks="day")
        text = answers.say("reminder-agenda-unclear", text=literal(day[:80]))
        data = {"reminder": {"pending": question.model_dump(mode="json")}}
        return ToolResult(ok=False, text=text, data=data)
    if events and not named and {*events}.isdisjoint(diary.within(_left(period, diary))):
        text = f"{answers.say('calendar-not-then')}\n\n{wording.dates(events, answers)}"
        return ToolResult(ok=True, text=diary.noted(text, period), untrusted=True)
    return _plan(period, named, {*events} if about else None, diary, answers)


def _left(period: Period, diary: Diary) -> Period:
    """The part of a period that is still to come, or all of it if it is already over."""
    return Period(diary.now, period.end) if period.start < diary.now < period.end else period


def _plan(
    period: Period, own: Sequence[Reminder], only: set[Event] | None, diary: Diary, answers: Answers
) -> ToolResult:
    left = _left(period, diary)
    events = [each for each in diary.within(left) if only is None or each in only]
    entries, found = wording.entries(events, left, answers), occurrences(own, period, diary.now)
    shown = entries[:MOST_ENTRIES]
    lines = [(e.at, f"{e.hours}: {wording.described(e.event, answers)}") for e in shown]
    text = answers.plan(found, period, lines)
    if more := len(entries) - len(shown):
        text += f"\n\n{answers.say('calendar-more', count=more)}"
    data = {"occurrences": [{"at": at.isoformat(), "id": e.id, "text": e.text} for at, e in found]}
    if shown:
        data["events"] = [e.model_dump(mode="json") for e in dict.fromkeys(e.event for e in shown)]
    return ToolResult(ok=True, text=diary.noted(text, period), data=data, untrusted=bool(shown))
