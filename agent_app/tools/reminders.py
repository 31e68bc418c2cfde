"""The tools for timers and reminders. Their arguments are the owner's own words.

Each answer is made from the stored row. A question or a time that cannot be read is a result and no
error, because an error would mark the conversation as untrusted.
"""

from collections.abc import Awaitable, Callable, Sequence
from dataclasses import replace
from datetime import datetime, timedelta
from functools import partial
from typing import Any

from agent_app.approvals.tool import FILLED_IN, Arguments, Tool, ToolSet, takes, tool
from agent_app.errors import ToolRefused, translated
from agent_app.markdown_text import literal
from agent_app.records import Caller, ToolResult
from agent_app.reminders import changes, names
from agent_app.reminders.agenda import occurrences
from agent_app.reminders.answers import Answers
from agent_app.reminders.book import Change, Reminders, sent_by
from agent_app.reminders.names import Meant
from agent_app.reminders.people import owner_of
from agent_app.reminders.questions import Question
from agent_app.reminders.reminder import Kind, Reminder, called, is_untrusted, placed
from agent_app.reminders.request import Request, split, timer_name
from agent_app.tools.people import recipient
from fleet.base.messages import localized, word_list
from fleet.base.times.doubts import ANSWER, TimeMissing
from fleet.base.times.finding import time_words
from fleet.base.times.periods import read_period
from fleet.base.times.reading import read
from standalone.base.errors import InvalidRequest

# A longer gap is more likely a clock that was set, or a host that slept.
_LONGEST_DELAY = timedelta(minutes=15)
_WORDS = {"type": "string", "maxLength": 1000}
_WHEN = _WORDS | {"description": "The owner's words for the time."}
_WHICH = _WORDS | {"description": "The owner's words for it."}
_FLAG = {"type": "boolean"}
_REMINDER = {
    "when": _WHEN,
    "text": _WORDS,
    "is_alarm": _FLAG,
    "person": _WORDS | {"description": FILLED_IN["description"]},
    "confirmed": FILLED_IN,
}
_CHANGE = {
    "which": _WHICH,
    "when": _WHEN,
    "text": _WORDS,
    "is_added": _FLAG | {"description": "Whether `when` is added to the old time."},
    "is_shortened": _FLAG | {"description": "Whether `when` is taken off the old time."},
    "confirmed": FILLED_IN,
}


class _Asking(Exception):
    """Ends a call with a question. `fields` go into its `Question`."""

    def __init__(self, text: str, **fields: object) -> None:
        self.text, self.fields = text, fields


class ReminderTools(ToolSet):
    def __init__(self, reminders: Reminders) -> None:
        self._reminders = reminders

    def tools(self) -> list[Tool]:
        return [replace(t, run=partial(_answered, t.name, t.run)) for t in super().tools()]

    @tool(takes({"duration": _WHEN, "name": _WORDS, "confirmed": FILLED_IN}))
    async def set_timer(self, given: Arguments, caller: Caller) -> ToolResult:
        """Start a timer."""
        request = _request(given, "duration", "name", caller)
        return await self._add("timer", request._replace(text=timer_name(request.text)), caller)

    @tool(takes(_REMINDER))
    async def set_reminder(self, given: Arguments, caller: Caller) -> ToolResult:
        """Set a reminder or an alarm, once or recurring."""
        more = {name: given[name] for name in ("is_alarm", "person") if given.get(name)}
        return await self._add("reminder", _request(given, "when", "text", caller), caller, **more)

    @tool(takes({"which": _WHICH, "day": _WHEN}))
    async def list_reminders(self, given: Arguments, caller: Caller) -> ToolResult:
        """List the timers and reminders, with the time left."""
        own, answers, day = await self._own(caller), self._answers(caller), given.get("day")
        named = names.named(given.get("which", ""), own, answers.now)
        found = [each for each in named if not day or names.rings_at(each, day, answers.now)]
        # A series' line names its next ring, which may not be on that day.
        if day and any(e.rule for e in found) and (period := read_period(day, answers.now)):
            return _listing(answers.plan(occurrences(found, period, answers.now), period), found)
        return _listing(answers.lines(found) or answers.none_of(own), found)

    @tool(takes(_CHANGE))
    async def change_reminder(self, given: Arguments, caller: Caller) -> ToolResult:
        """Give a timer or reminder another time or text, or snooze it."""
        which, when, text = given.get("which", ""), _new_time(given), given.get("text") or None
        old, answers = self._one(await self._meant(which, caller), caller), self._answers(caller)
        if not (when or text):
            raise _Asking(answers.about("reminder-change-what", old.reminder), asks="when")
        if text and time_words(text, caller.language) and not _is_confirmed(text, given, caller):
            question = answers.say("reminder-renamed-to-time", text=literal(text))
            raise _Asking(question, arguments={**given, "confirmed": [text]}, may_agree=True)
        if when and old.rings[1:]:
            question = answers.about("reminder-which-ring", old.reminder, old.rings)
            raise _Asking(question, asks="which")
        try:
            changed = await self._reminders.change(
                old.reminder,
                when,
                text,
                ring=next(iter(old.rings), None),
                is_snooze=names.has_listed(which, "ringing"),
            )
        except TimeMissing as error:
            raise _Asking(_worded(error, caller), asks="when") from None
        result = _stored("reminder-changed", [changed], self._answers(caller))
        for at in {*changed.moved_to} - {*old.reminder.moved_to}:
            local = placed(at, answers.now).astimezone(answers.now.tzinfo)
            result.data["reminder"]["moved"] = f"{local:%F at %H:%M}"
            if local != changed.due_at:
                once = answers.about("reminder-moved-once", changed, [local])
                result = ToolResult(ok=True, text=f"{result.text}\n{once}", data=result.data)
        return result

    @tool(takes({"which": _WHICH}))
    async def pause_timer(self, given: Arguments, caller: Caller) -> ToolResult:
        """Pause a timer."""
        timers = await self._timers(given.get("which", ""), caller, are_paused=False)
        changed = await self._reminders.apply({each.id: changes.paused for each in timers})
        return _stored("timer-paused", changed, self._answers(caller))

    @tool(takes({"which": _WHICH}))
    async def resume_timer(self, given: Arguments, caller: Caller) -> ToolResult:
        """Let a paused timer run on."""
        timers = await self._timers(given.get("which", ""), caller, are_paused=True)
        changed = await self._reminders.apply({each.id: changes.resumed for each in timers})
        return _stored("timer-resumed", changed, self._answers(caller))

    @tool(takes({"which": _WHICH, "day": _WHEN}))
    async def skip_reminder(self, given: Arguments, caller: Caller) -> ToolResult:
        """Skip the next ring of a recurring reminder, or its rings on a day."""
        which = f"{given.get('which', '')} {given.get('day', '')}".strip()
        found = [e for e in await self._meant(which, caller) if e.reminder.kind == "reminder"]
        if not found:
            raise localized(InvalidRequest, "reminder-no-series")
        once = [each if each.rings else names.next_of(each.reminder) for each in found]
        chosen = once if names.asks_for_all(which) else [self._one(once, caller)]
        return await self._remove(chosen, caller)

    @tool(takes({"which": _WHICH}))
    async def cancel_reminder(self, given: Arguments, caller: Caller) -> ToolResult:
        """Cancel a timer or reminder, or all. One that rings is only silenced."""
        which = given.get("which", "")
        found = await self._meant(which, caller)
        if names.asks_for_all(which):
            return await self._remove(found, caller)
        if not (ringing := _ringing(found)):
            return await self._remove([self._one(found, caller)], caller)
        for each in ringing:
            await self._reminders.dismiss(each.reminder)
        texts = (self._answers(caller).ended("reminder-dismissed", e.reminder) for e in ringing)
        return ToolResult(ok=True, text="\n".join(texts))

    async def _add(self, kind: Kind, request: Request, caller: Caller, **more: Any) -> ToolResult:
        """Store a timer or reminder, or ask for its time.

        The text is kept for the answer, and is not searched for a time again.
        """
        _require_untainted(caller)
        when, text, unused = request
        asks, text_key = ("duration", "name") if kind == "timer" else ("when", "text")
        waiting = {asks: when, text_key: text, "confirmed": [text], **more}
        people = more.pop("person", "").split(",")
        places = [self._place(name.strip(), caller) | more for name in people]
        if unused:
            may_agree = bool((said := read(when)) and said.is_complete)
            question = self._answers(caller).about_unused(request, may_agree=may_agree)
            raise _Asking(question, arguments=waiting, asks=asks, may_agree=may_agree)
        start = _when_said(caller, self._reminders.now())
        book = replace(self._reminders, now=lambda: start)
        try:
            if not when and not places[1:] and (person := places[0].get("recipient")):
                name = called(person, caller.language, "for")
                raise localized(TimeMissing, "reminder-when-for", for_whom=name)
            if not when:
                raise localized(TimeMissing, f"{kind}-when")
            added = [
                await book.add(kind, when, text, language=caller.language, **e) for e in places
            ]
        except InvalidRequest as error:
            if kind == "timer" or not isinstance(error, TimeMissing):
                waiting[asks] = ""
            raise _Asking(_worded(error, caller), arguments=waiting, asks=asks) from None
        return _stored(f"{kind}-set", added, Answers(start, caller.language))

    def _place(self, name: str, caller: Caller) -> dict[str, str]:
        """A new reminder's owner and conversation: the caller's, unless it is for someone else."""
        owner = owner_of(caller.requester)
        person = recipient(self._reminders.people, name, caller) if name else None
        if person and person.owner != owner:
            return sent_by(caller.requester, person)
        return {"owner": owner, "conversation": caller.conversation}

    async def _remove(self, found: Sequence[Meant], caller: Caller) -> ToolResult:
        """Delete each reminder, or only skip its rings if particular ones were named."""
        answers = self._answers(caller)
        left = await self._reminders.apply({each.reminder.id: _removal(each) for each in found})
        texts = (
            answers.ended("reminder-skipped", rest, each.rings)
            if each.rings
            else answers.about("reminder-cancelled", each.reminder)
            for each, rest in zip(found, left, strict=True)
        )
        return ToolResult(ok=True, text="\n".join(texts))

    async def _own(self, caller: Caller) -> list[Reminder]:
        return await self._reminders.managed(caller.requester)

    async def _meant(self, which: str, caller: Caller) -> list[Meant]:
        """The reminders that `which` may mean.

        If none, raises InvalidRequest with the existing ones; if its day is in doubt, TimeMissing.
        """
        _require_untainted(caller)
        own = await self._own(caller)
        if found := names.surely_meant(which, own, self._reminders.now()):
            return found
        raise InvalidRequest(self._answers(caller).none_of(own))

    async def _timers(self, which: str, caller: Caller, *, are_paused: bool) -> list[Reminder]:
        """The timer that is meant, or all timers, preferring those whose state is `are_paused`."""
        timers = [e for e in await self._meant(which, caller) if e.reminder.kind == "timer"]
        if not timers:
            raise localized(
                InvalidRequest, "timer-not-paused" if are_paused else "timer-not-running"
            )
        fitting = [e for e in timers if e.reminder.is_paused == are_paused and not e.reminder.ring]
        found = fitting or timers
        chosen = found if names.asks_for_all(which) else [self._one(found, caller)]
        return [each.reminder for each in chosen]

    def _one(self, found: Sequence[Meant], caller: Caller) -> Meant:
        """The only match, or the only one that rings.

        Otherwise asks the caller which one is meant.
        """
        if len(likely := _ringing(found) or found) == 1:
            return likely[0]
        choices = [each.reminder for each in found]
        raise _Asking(self._answers(caller).which_of(choices), asks="which", choices=choices)

    def _answers(self, caller: Caller) -> Answers:
        return Answers(self._reminders.now(), caller.language)


async def _answered(
    name: str,
    run: Callable[[Arguments, Caller], Awaitable[ToolResult]],
    given: Arguments,
    caller: Caller,
) -> ToolResult:
    try:
        return await run(given, caller)
    except ToolRefused:
        raise
    except _Asking as asking:
        return _asking(name, given, asking)
    except TimeMissing as error:  # it is unclear which day's ring is meant
        waiting = {key: value for key, value in given.items() if key != "day"}
        waiting["which"] = f"{given.get('which', '')} {given.get('day', '')}{ANSWER}"
        return _asking(name, waiting, _Asking(_worded(error, caller), asks="which"))
    except InvalidRequest as error:
        return ToolResult(ok=False, text=_worded(error, caller))


def _asking(tool: str, given: Arguments, asking: _Asking) -> ToolResult:
    question = Question.model_validate({"tool": tool, "arguments": given} | asking.fields)
    data = {"reminder": {"pending": question.model_dump(mode="json")}}
    return ToolResult(ok=False, text=asking.text, data=data)


def _stored(key: str, stored: Sequence[Reminder], answers: Answers) -> ToolResult:
    text = "\n".join(answers.about(key, each) for each in stored)
    data = {} if stored[1:] else {"reminder": stored[0].model_dump(mode="json")}
    return ToolResult(ok=True, text=text, data=data)


def _when_said(caller: Caller, now: datetime) -> datetime:
    """The moment from which a time counts. A busy host may take a minute to understand a turn."""
    said = caller.said_at
    is_recent = said is not None and timedelta(0) <= now - said <= _LONGEST_DELAY
    return said.astimezone(now.tzinfo) if said and is_recent else now


def _request(given: Arguments, time_key: str, text_key: str, caller: Caller) -> Request:
    when, text = given.get(time_key, "").strip(), given.get(text_key, "")
    if _is_confirmed(text, given, caller):
        return Request(when, text)
    return split(text, when, caller.language)


def _is_confirmed(text: str, given: Arguments, caller: Caller) -> bool:
    """Whether the owner has agreed that these words are text. A model cannot agree for them."""
    return given.get("confirmed") == [text] and not caller.by_model


def _new_time(given: Arguments) -> str:
    """A change's `when`, with its direction in words."""
    when = given.get("when", "").strip()
    said = read(when)
    if not when or (said and said.length and said.length < timedelta(0)):
        return when
    is_added = given.get("is_added") and not (said and said.is_added)
    if not (is_added or given.get("is_shortened")):
        return when
    directions = word_list("reminder-earlier" if given.get("is_shortened") else "reminder-later")
    tried = [f"{when} {direction}" for direction in directions]
    return next(filter(read, tried), tried[0])


def _removal(meant: Meant) -> Change:
    return partial(changes.skipped, rings=meant.rings) if meant.rings else changes.cancelled


def _ringing(found: Sequence[Meant]) -> list[Meant]:
    return [each for each in found if each.reminder.ring and not each.rings]


def _listing(text: str, found: Sequence[Reminder]) -> ToolResult:
    data = {"reminders": [each.model_dump(mode="json") for each in found]}
    return ToolResult(ok=True, text=text, data=data, untrusted=any(map(is_untrusted, found)))


def _worded(error: InvalidRequest, caller: Caller) -> str:
    translated(error, caller.language)
    return f"{error.detail} {error.remedy}".strip()


def _require_untainted(caller: Caller) -> None:
    if caller.tainted:
        raise localized(ToolRefused, "reminder-untrusted")
