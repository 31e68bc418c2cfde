"""Undoes the household's changes, and asks before a tool deletes several things."""

from collections.abc import Awaitable, Callable
from dataclasses import dataclass, field, replace
from datetime import datetime, timedelta
from functools import partial

from agent_app.approvals.tool import Arguments, Tool, ToolSet, takes, tool
from agent_app.errors import NeedsConfirmation, ToolRefused, translated
from agent_app.lists.undoing import ListItems
from agent_app.markdown_text import literal
from agent_app.memory.facts import Memory
from agent_app.memory.undoing import Memories, Messages
from agent_app.records import Caller, ToolResult
from agent_app.reminders.book import Reminders
from agent_app.reminders.undoing import StoredReminders
from agent_app.undo.entries import Step
from agent_app.undo.journal import Consent, Journal
from agent_app.undo.wording import report
from fleet.base.messages import localized, translate

_QUESTION_LIFETIME = timedelta(minutes=10)
_WHAT = {"type": "string", "enum": ["list", "timer", "reminder", "memory"]}
Call = Callable[[Caller], Awaitable[ToolResult]]


def household_journal(reminders: Reminders, memory: Memory) -> Journal:
    """The journal of all that can be undone."""
    subjects = ListItems(reminders.hub), StoredReminders(reminders), Memories(memory), Messages()
    return Journal(reminders.store, subjects)


@dataclass(frozen=True)
class _Question:
    """The calls of one turn that wait for a yes."""

    step: Step
    at: datetime
    calls: list[Call] = field(default_factory=list)


@dataclass(frozen=True)
class UndoTools(ToolSet):
    journal: Journal
    _questions: dict[tuple[str, str], _Question] = field(default_factory=dict)
    """By requester and conversation."""

    @tool(takes({"what": _WHAT}))
    async def undo_household(self, given: Arguments, caller: Caller) -> ToolResult:
        """Undo the owner's last change to a list, timer, reminder or memory."""
        if caller.tainted:
            raise localized(ToolRefused, "undo-tainted")
        undone = await self.journal.undo(caller.requester, kind=given.get("what"))
        if undone is None:
            return ToolResult(ok=False, text=translate("undo-nothing", caller.language))
        text = report(self.journal.subjects, undone, caller.language)
        return ToolResult(ok=bool(undone.made), text=literal(text))

    @tool()
    async def confirm_deletion(self, _: Arguments, caller: Caller) -> ToolResult:
        """Delete what the last answer asked about. Only the owner can confirm that."""
        if caller.by_model or caller.tainted:
            raise localized(ToolRefused, "undo-only-owner")
        self._drop_old_questions()
        question = self._questions.pop((caller.requester, caller.conversation), None)
        if question is None:
            return ToolResult(ok=False, text=translate("undo-no-question", caller.language))
        with self.journal.recording(question.step, Consent.GIVEN):
            results = [await self._asking(call, question.step, caller) for call in question.calls]
        text = "\n".join(each.text for each in results)
        data = {key: value for each in results for key, value in each.data.items()}
        return ToolResult(ok=all(each.ok for each in results), text=text, data=data)

    def recorded(self, other: Tool) -> Tool:
        """A tool whose changes can be undone, and which asks before it deletes several things."""

        async def run(given: Arguments, caller: Caller) -> ToolResult:
            step = Step(caller.requester, caller.turn)
            with self.journal.step(caller):
                return await self._asking(partial(other.run, given), step, caller)

        return replace(other, run=run)

    async def _asking(self, call: Call, step: Step, caller: Caller) -> ToolResult:
        """The call's result, or its question with the call that answers it."""
        try:
            return await call(caller)
        except NeedsConfirmation as error:
            self._drop_old_questions()
            place = caller.requester, caller.conversation
            if place not in self._questions or self._questions[place].step != step:
                self._questions[place] = _Question(step, self.journal.now())
            self._questions[place].calls.append(call)
            what = literal(translated(error, caller.language).detail)
            text = translate("undo-asking", caller.language, what=what)
            answer = {"tool": "confirm_deletion", "arguments": {}}
            return ToolResult(ok=False, text=text, data={"fix": answer})

    def _drop_old_questions(self) -> None:
        for place, question in [*self._questions.items()]:
            if self.journal.now() - question.at > _QUESTION_LIFETIME:
                del self._questions[place]
