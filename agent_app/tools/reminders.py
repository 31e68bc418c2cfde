"""The tools for timers and reminders. Their arguments are the owner's own words.

Each answer is made from the stored row. A time that cannot be read is a result and no error,
because an error would mark the conversation as untrusted.
"""

from collections.abc import Awaitable, Callable, Sequence
from dataclasses import replace
from functools import partial

from agent_app.approvals.tool import Arguments, Tool, ToolSet, takes, tool
from agent_app.errors import ToolRefused, translated
from agent_app.records import Caller, ToolResult
from agent_app.reminders import reminder as model
from agent_app.reminders.book import Reminders, owner_of
from agent_app.reminders.reminder import Kind, Reminder, for_chat
from agent_app.reminders.sentences import split, timer_name
from agent_app.reminders.times import TimeMissing
from fleet.base.messages import localized, translate
from standalone.base.errors import InvalidRequest, MusterError

_WORDS = {"type": "string", "maxLength": 1000}
_WHEN = _WORDS | {"description": "The owner's words for the time."}
_WHICH = _WORDS | {"description": "The owner's words for it."}
_IS_ADDED = {"type": "boolean", "description": "Whether `when` is added to the old time."}


class ReminderTools(ToolSet):
    def __init__(self, reminders: Reminders) -> None:
        self._reminders = reminders

    def tools(self) -> list[Tool]:
        return [replace(each, run=partial(_answered, each.run)) for each in super().tools()]

    @tool(takes({"duration": _WHEN, "name": _WORDS}))
    async def set_timer(self, given: Arguments, caller: Caller) -> ToolResult:
        """Start a timer."""
        name = timer_name(given.get("name", ""))
        return await self._add("timer", given.get("duration", ""), name, caller)

    @tool(takes({"when": _WHEN, "text": _WORDS}))
    async def set_reminder(self, given: Arguments, caller: Caller) -> ToolResult:
        """Set a reminder or an alarm, once or recurring."""
        when, text = split(given.get("text", ""), given.get("when", "").strip())
        return await self._add("reminder", when, text, caller)

    @tool(takes({"which": _WHICH, "day": _WHEN}))
    async def list_reminders(self, given: Arguments, caller: Caller) -> ToolResult:
        """List the timers and reminders, with the time left."""
        own, language = await self._own(caller), caller.language
        now, day = self._reminders.now(), given.get("day")
        named = model.named(given.get("which", ""), own, now)
        found = [each for each in named if not day or model.is_at(each, day, now)]
        heading = [] if found else [translate("reminder-none", language, others=len(own))]
        listed = self._lines(found or own, language)
        text = "\n".join([*heading, *([listed] if own else [])])
        data = {"reminders": [each.model_dump(mode="json") for each in found]}
        return ToolResult(ok=True, text=text, data=data)

    @tool(takes({"which": _WHICH, "when": _WHEN, "text": _WORDS, "is_added": _IS_ADDED}))
    async def change_reminder(self, given: Arguments, caller: Caller) -> ToolResult:
        """Give a timer or reminder another time or text, or snooze it."""
        _require_untainted(caller)
        when, text = given.get("when", "").strip(), given.get("text") or None
        old = (await self._meant(given.get("which", ""), caller, may_be_all=False))[0]
        if not (when or text):
            raise localized(InvalidRequest, "reminder-change-what")
        when = f"{when} later" if given.get("is_added") else when
        changed = await self._reminders.change(old, when, text)
        return self._stored("reminder-changed", changed, caller)

    @tool(takes({"which": _WHICH}))
    async def cancel_reminder(self, given: Arguments, caller: Caller) -> ToolResult:
        """Cancel a timer or reminder, or all. One that rings is only silenced."""
        _require_untainted(caller)
        which, language, texts = given.get("which", ""), caller.language, []
        for each in await self._meant(which, caller, may_be_all=True):
            what = model.title(for_chat(each), language)
            if each.ring and not model.asks_for_all(which):
                await self._reminders.dismiss(each)
                texts.append(translate("reminder-dismissed", language, what=what))
                when = model.due(each, self._reminders.now(), language)
                if when:
                    texts.append(translate("reminder-stays", language, when=when))
            else:
                await self._reminders.cancel(each)
                texts.append(translate("reminder-cancelled", language, what=what))
        return ToolResult(ok=True, text="\n".join(texts))

    async def _add(self, kind: Kind, when: str, text: str, caller: Caller) -> ToolResult:
        _require_untainted(caller)
        try:
            if not when.strip():
                raise localized(TimeMissing, f"{kind}-when")
            added = await self._reminders.add(
                kind,
                when,
                text,
                owner=owner_of(caller.role, caller.requester),
                conversation=caller.conversation,
                language=caller.language,
            )
        except InvalidRequest as error:
            # The next turn may be the time alone.
            day = when if isinstance(error, TimeMissing) and kind == "reminder" else ""
            return _refusal(error, caller, reminder={"kind": kind, "when": day, "text": text})
        return self._stored(f"{kind}-set", added, caller)

    def _stored(self, key: str, reminder: Reminder, caller: Caller) -> ToolResult:
        now, language = self._reminders.now(), caller.language
        what, when = model.title(for_chat(reminder), language), model.due(reminder, now, language)
        line = model.line(for_chat(reminder), now, language)
        text = translate(key, language, what=what, when=when, line=line)
        return ToolResult(ok=True, text=text, data={"reminder": reminder.model_dump(mode="json")})

    async def _own(self, caller: Caller) -> list[Reminder]:
        return await self._reminders.listing(owner_of(caller.role, caller.requester))

    async def _meant(self, which: str, caller: Caller, *, may_be_all: bool) -> list[Reminder]:
        """The one that the words name, or that rings. Raises InvalidRequest, with the choices."""
        own, language = await self._own(caller), caller.language
        found = model.named(which, own, self._reminders.now())
        if found and may_be_all and model.asks_for_all(which):
            return found
        ringing = [each for each in found if each.ring]
        if len(ringing or found) == 1 or (ringing and may_be_all):
            return ringing or found
        key = "reminder-which" if found else "reminder-none"
        heading = translate(key, language, others=len(own))
        raise InvalidRequest(f"{heading}\n{self._lines(found or own, language)}".strip())

    def _lines(self, reminders: Sequence[Reminder], language: str) -> str:
        lines = [model.line(for_chat(e), self._reminders.now(), language) for e in reminders]
        return "\n".join(f"- {each}" if lines[1:] else each for each in lines)


async def _answered(
    run: Callable[[Arguments, Caller], Awaitable[ToolResult]], given: Arguments, caller: Caller
) -> ToolResult:
    try:
        return await run(given, caller)
    except ToolRefused:
        raise
    except InvalidRequest as error:
        return _refusal(error, caller)


def _refusal(error: MusterError, caller: Caller, **data: object) -> ToolResult:
    translated(error, caller.language)
    return ToolResult(ok=False, text=f"{error.detail} {error.remedy}".strip(), data=data)


def _require_untainted(caller: Caller) -> None:
    if caller.tainted:
        raise localized(ToolRefused, "reminder-untrusted")
