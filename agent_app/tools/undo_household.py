"""Undoes the household's changes, and asks before a tool deletes several things."""

from collections.abc import Awaitable, Callable
from dataclasses import dataclass, field, replace
from datetime import datetime, timedelta
from functools import partial

from agent_app.approvals.tool import Arguments, Tool, ToolSet, takes, tool
from agent_app.errors import NeedsConfirmation, ToolRefused, translated
from agent_app.lists.undoing import ListItems
from agent_app.lists.words import list_named
from agent_app.markdown_text import literal
from agent_app.memory.conversation import ConversationLog
from agent_app.memory.facts import Memory
from agent_app.memory.undoing import Memories, Messages
from agent_app.records import Caller, ToolResult
from agent_app.reminders.book import Reminders
from agent_app.reminders.undoing import StoredReminders
from agent_app.undo.entries import Recorded, Step
from agent_app.undo.journal import Consent, Journal
from agent_app.undo.wording import offer, report
from fleet.base.messages import localized, translate
from fleet.home.keys import Keyring

_QUESTION_LIFETIME = timedelta(minutes=10)
# After so long, another person may be speaking, and "that" is no longer clear.
_JUST_SAID = timedelta(minutes=30)
_NARROWING = {
    "what": {"type": "string", "enum": ["list", "timer", "reminder", "memory"]},
    "list": {"type": "string", "maxLength": 100},
    "deleted": {"type": "boolean"},
    "ask": {"type": "boolean"},
}
Call = Callable[[Caller], Awaitable[ToolResult]]


def household_journal(reminders: Reminders, memory: Memory, keys: Keyring) -> Journal:
    """The journal of all that can be undone."""
    subjects = ListItems(reminders.hub), StoredReminders(reminders), Memories(memory), Messages()

    def created_at(requester: str) -> datetime | None:
        return next((key.created_at for key in keys.listing() if key.requester == requester), None)

    return Journal(reminders.store, subjects, created_at)


@dataclass(frozen=True)
class _Question:
    """The calls of one turn that wait for a yes."""

    step: Step
    at: datetime
    calls: list[Call] = field(default_factory=list)


@dataclass(frozen=True)
class UndoTools(ToolSet):
    journal: Journal
    log: ConversationLog
    _questions: dict[tuple[str, str], _Question] = field(default_factory=dict)
    """By requester and conversation."""

    @tool(takes(_NARROWING))
    async def undo_household(self, given: Arguments, caller: Caller) -> ToolResult:
        """Undo a change to a list, timer, reminder or memory."""
        if caller.tainted:
            raise localized(ToolRefused, "undo-tainted")
        said = await self._just_said(given, caller)
        if said and not given.get("ask"):
            return await self._undo(said, caller)
        found = said or await self.journal.latest(caller, partial(self._fits, given))
        if found is None and given.get("deleted"):  # "restore the list" also fits a tick
            any_change = {**given, "deleted": False}
            found = await self.journal.latest(caller, partial(self._fits, any_change))
        if found is None:
            return ToolResult(ok=False, text=translate("undo-nothing", caller.language))
        text = offer(self.journal.subjects, found, caller, self.journal.now())
        asked = self._ask(text, partial(self._undo, found), caller, "undo-yes")
        return asked.model_copy(update={"untrusted": found.step.asker != caller.requester})

    @tool()
    async def confirm_deletion(self, _: Arguments, caller: Caller) -> ToolResult:
        """Delete or undo what the last answer asked about. Only the owner can confirm that."""
        if caller.by_model or caller.tainted:
            raise localized(ToolRefused, "undo-only-owner")
        self._drop_old_questions()
        question = self._questions.pop((caller.requester, caller.conversation), None)
        if question is None:
            return ToolResult(ok=False, text=translate("undo-no-question", caller.language))
        await self.journal.carry_over(question.step, step := Step(caller.requester, caller.turn))
        with self.journal.recording(step, Consent.GIVEN):
            results = [await self._asking(call, caller) for call in question.calls]
        return ToolResult(
            ok=all(each.ok for each in results),
            text="\n".join(each.text for each in results),
            data={key: value for each in results for key, value in each.data.items()},
            untrusted=any(each.untrusted for each in results),
        )

    def recorded(self, other: Tool) -> Tool:
        """A tool whose changes can be undone, and which asks before it deletes several things."""

        async def run(given: Arguments, caller: Caller) -> ToolResult:
            with self.journal.step(caller):
                return await self._asking(partial(other.run, given), caller)

        return replace(other, run=run)

    async def _just_said(self, given: Arguments, caller: Caller) -> Recorded | None:
        """The change that the caller made in this turn or the one before it, if it fits."""
        turns = caller.turn, await self.log.previous_turn(caller.conversation, caller.turn)
        steps = {Step(caller.requester, turn) for turn in turns}
        since = self.journal.now() - _JUST_SAID
        return await self.journal.latest(
            caller, lambda each: each.step in steps and each.at > since and self._fits(given, each)
        )

    def _fits(self, given: Arguments, found: Recorded) -> bool:
        """Whether a step has a change of the sort that the request names."""
        named = list_named(given.get("list", ""))
        return any(
            given.get("what") in {None, self.journal.subjects[each.table].kind(each.row)}
            and (named is None or named.key == each.row.get("key"))
            and (each.after is None or not given.get("deleted"))
            for each in found.changes
        )

    async def _undo(self, found: Recorded, caller: Caller) -> ToolResult:
        undone = await self.journal.undo(caller, lambda each: each.number == found.number)
        if undone is None:
            return ToolResult(ok=False, text=translate("undo-nothing", caller.language))
        text = literal(report(self.journal.subjects, undone, caller.language))
        is_anothers = found.step.asker != caller.requester
        return ToolResult(ok=bool(undone.made), text=text, untrusted=is_anothers)

    async def _asking(self, call: Call, caller: Caller) -> ToolResult:
        """The call's result, or its question about deleting several things."""
        try:
            return await call(caller)
        except NeedsConfirmation as error:
            what = translated(error, caller.language).detail
            text = translate("undo-asking", caller.language, what=what)
            return self._ask(text, call, caller, "title-confirm-deletion")

    def _ask(self, text: str, call: Call, caller: Caller, label: str) -> ToolResult:
        """Keep a call for the caller's yes, and return the question with that answer."""
        self._drop_old_questions()
        place, step = (caller.requester, caller.conversation), Step(caller.requester, caller.turn)
        if place not in self._questions or self._questions[place].step != step:
            self._questions[place] = _Question(step, self.journal.now())
        self._questions[place].calls.append(call)
        answer = {"tool": "confirm_deletion", "arguments": {}}
        data = {"fix": answer, "fix_label": translate(label, caller.language)}
        return ToolResult(ok=False, text=literal(text), data=data)

    def _drop_old_questions(self) -> None:
        for place, question in [*self._questions.items()]:
            if self.journal.now() - question.at > _QUESTION_LIFETIME:
                del self._questions[place]
