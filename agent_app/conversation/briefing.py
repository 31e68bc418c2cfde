"""What a tool-calling model is told about the present, in front of the owner's sentence."""

import asyncio
import re
from collections import defaultdict
from collections.abc import Awaitable, Callable, Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime
from typing import Any

from agent_app.approvals.validation import truncated
from agent_app.conversation.turns import Turn
from agent_app.intents.selections import Site
from agent_app.llm.experts import Expert
from agent_app.memory.conversation import ConversationLog
from agent_app.records import ToolResult
from agent_app.routing.router import Router
from agent_app.tools.machines.conditions import is_approval
from agent_app.tools.toolbox import as_offered, compact, in_full_for
from clients.muster_api import MusterApi
from fleet.health.conditions import Condition, Status
from fleet.machines.operations.output import for_anybody
from fleet.machines.records import Machine
from standalone.base.errors import MusterError

_MOST_NAMES, _MOST_CONDITIONS = 20, 8
_RECENT_MESSAGES = 6
_LONGEST_QUOTE = 3_000
_FLEET_SECONDS = 2.0
_UNIT = re.compile(r"([\w@-]{1,24})\.service")
_UNANSWERED = "Muster's API has not answered, so do not say that all is well."
_NO_FLEET = "This person lives in the house, and may neither see nor change its computers."

Briefing = list[str]
"""Notes for one turn. They follow the fixed prompt, which the server has cached."""


@dataclass(frozen=True)
class Briefer:
    router: Router
    api: MusterApi
    log: ConversationLog
    site: Callable[[], Awaitable[Site]]
    redact: Callable[[str], str]

    async def outline(self, turn: Turn) -> Briefing:
        """The names and the faults, in few tokens and without text that machines wrote."""
        if not turn.sees_fleet:
            return [_NO_FLEET]
        site = await self.site()
        names = {"Machines": site.machines, "Groups": site.groups, "Applications": site.jobs}
        notes = [" ".join(f"{kind}: {_listed(some)}." for kind, some in names.items() if some)]
        try:
            async with asyncio.timeout(_FLEET_SECONDS):
                conditions = (await self.api.status()).attention
        except MusterError, TimeoutError:
            return [*filter(None, notes), _UNANSWERED]
        faults = [*dict.fromkeys(fault_of(each) for each in conditions if not is_approval(each))]
        return [*filter(None, notes), f"Faults: {_listed(faults, _MOST_CONDITIONS)}."]

    async def brief(self, turn: Turn) -> Briefing:
        """All notes, for a model that reads quickly."""
        expert = self.router.in_use(turn.conversation, turn.text, turn.reach)
        if expert is None or not expert.tools:
            return []
        site, now = await self.site(), datetime.now(self.router.settings.zone)
        notes = [f"Now: {now:%A, %Y-%m-%d %H:%M %Z}."]
        if not turn.sees_fleet:
            return [*notes, _NO_FLEET]
        if turn.guest:
            return notes
        notes.append(f"Groups: {_listed(site.groups)}. Applications: {_listed(site.jobs)}.")
        try:
            async with asyncio.timeout(_FLEET_SECONDS):
                notes.append(fleet_summary(await self.api.machines()))
                conditions = open_conditions(await self.api.status(), expert)
            conditions = conditions if turn.by_operator else for_anybody(conditions)
            notes.append(f"Open conditions: {self._quoted(turn, conditions) or 'none.'}")
        except MusterError, TimeoutError:
            notes.append(_UNANSWERED)
        recent = await self.log.messages(turn.conversation, limit=_RECENT_MESSAGES)
        outputs = (each.meta.get("details") for each in reversed(recent))
        if results := "\n".join(filter(None, outputs)):
            notes.append(f"Output behind your last answers: {self._quoted(turn, results)}")
        return notes

    def _quoted(self, turn: Turn, text: str) -> str:
        """Mark text that machines wrote as data, and the answer as made from it."""
        if not text:
            return ""
        turn.meta["untrusted"] = True
        text = truncated(self.redact(text), _LONGEST_QUOTE)
        return ToolResult(ok=True, text=text, untrusted=True).marked


def open_conditions(status: Status, expert: Expert | None = None) -> str:
    """The most severe conditions, one on each line, with the call that fixes it."""

    def call(tool: str, arguments: Mapping[str, Any]) -> str:
        return compact(as_offered(tool, arguments, in_full_for(expert)))

    lines = [
        each.line + (f" Fix: {call(each.fix.tool, each.fix.arguments)}" if each.fix else "")
        for each in status.attention
        if not is_approval(each)
    ]
    more = [f"More: {call('todo', {})}"] if lines[_MOST_CONDITIONS:] else []
    return "\n".join([*lines[:_MOST_CONDITIONS], *more])


def fleet_summary(machines: Sequence[Machine]) -> str:
    """List machine names by status, on one line without machine-supplied text."""
    names: defaultdict[str, list[str]] = defaultdict(list)
    for machine in machines:
        names[f"{machine.state}, health {machine.health.status}"].append(machine.name)
    parts = [f"{status}: {_listed(some)}" for status, some in names.items()]
    return f"Machines: {'; '.join(parts) or 'none'}."


def fault_of(condition: Condition) -> str:
    """A condition in two or three words: its machine, and its service or its kind."""
    unit = _UNIT.fullmatch(condition.subject)
    return f"{condition.machine or ''} {unit[1] if unit else condition.kind}".strip()


def _listed(names: Sequence[str], most: int = _MOST_NAMES) -> str:
    more = f" and {len(names) - most} more" if names[most:] else ""
    return (", ".join(names[:most]) or "none") + more
