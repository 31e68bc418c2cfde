"""What the household's reader is given, and what it returns."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from datetime import datetime
from enum import StrEnum
from typing import Any

from agent_app.intents.results import Match
from agent_app.lists.store import Item
from agent_app.lists.words import ListName
from agent_app.reminders.reminder import Reminder

LIST_CHANGES = frozenset(
    {"add_to_list", "remove_from_list", "replace_on_list", "tick_off", "untick", "clear_list"}
)
LIST_TOOLS = LIST_CHANGES | {"read_list", "find_on_list"}
REMINDER_CHANGES = frozenset(
    {"set_timer", "set_reminder", "change_reminder", "cancel_reminder", "skip_reminder"}
    | {"pause_timer", "resume_timer"}
)
CHANGES = LIST_CHANGES | REMINDER_CHANGES | {"undo_household"}
DISCARDING = frozenset({"cancel_reminder", "skip_reminder", "remove_from_list", "clear_list"})


class Waiting(StrEnum):
    """Why a call was not made. Stored in the call's `intent`, where the next turn finds it."""

    YES = "household_offer"
    ITEMS = "household_items"
    LIST = "household_list"
    UNIT = "household_unit"
    NOTHING = "household_refused"


@dataclass(frozen=True)
class Before:
    """The conversation's last calls, whether they were made, their result, and the last answer."""

    calls: Sequence[Match] = ()
    is_done: bool = False
    data: Mapping[str, Any] = field(default_factory=dict)
    answer: str = ""

    @property
    def tool(self) -> str:
        return (self.calls[-1].tool or "") if self.calls else ""

    @property
    def is_about_reminders(self) -> bool:
        return self.tool in {*REMINDER_CHANGES, "list_reminders"}


@dataclass(frozen=True)
class Situation:
    """What exists, so that a sentence can refer to it."""

    now: datetime
    reminders: Sequence[Reminder] = ()
    lists: Mapping[ListName, Sequence[Item]] = field(default_factory=dict)
    machines: Sequence[str] = ()
    before: Before = field(default_factory=Before)


@dataclass(frozen=True)
class Reading:
    """The calls that a turn asks for, in order. With a `question`, none is made."""

    calls: tuple[Match, ...]
    question: str = ""

    def asking(self, waiting: Waiting, question: str) -> Reading:
        calls = (call.model_copy(update={"intent": waiting.value}) for call in self.calls)
        return Reading(tuple(calls), question)


def call_of(tool: str, language: str, **arguments: object) -> Match:
    """A call without its empty arguments."""
    given = {name: value for name, value in arguments.items() if value}
    return Match(intent=tool, tool=tool, arguments=given, language=language)
