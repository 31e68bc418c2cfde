"""Builds a tool-calling model's context: fixed tools first, notes for the sentence last."""

import asyncio
import json
from collections import defaultdict
from collections.abc import Awaitable, Callable, Sequence
from dataclasses import dataclass

from agent_app.approvals.gate import Gate
from agent_app.conversation.turns import Turn
from agent_app.intents.meaning.interpreter import Interpretation, Verdict
from agent_app.llm.messages import USE_TOOL, fitting_tools
from agent_app.tools.manual.search import manual
from agent_app.tools.model import Tool
from fleet.conditions.finding import id_of
from fleet.conditions.model import Status
from fleet.errors import MusterError
from fleet.models import Machine
from fleet.selection import group_names

# Chat templates put the tools first, so only a fixed list lets the server reuse what it has read.
# A small context leaves out the last ones.
_FIXED_TOOLS = (
    USE_TOOL,
    "query_fleet",
    "search_manual",
    "remember",
    "ssh",
    "code_runner",
    "vision",
)
_READING_TOOLS = ("troubleshoot", "cluster", "cluster_jobs")
_TOOLS_BY_MEANING = 4
# The budget, in tokens of names and descriptions, for tools that share words with the sentence.
_TOOLS_BY_WORDS = 160
_PASSAGES, _LONGEST_PASSAGE = 2, 600
_MOST_NAMES = 20
_FLEET_SECONDS = 2.0


@dataclass(frozen=True)
class Briefing:
    """Notes for one request, and the names of the tools to offer; None offers all.

    With `reads_only`, the sentence requests no change, so the model may make none.
    """

    notes: tuple[str, ...] = ()
    tools: tuple[str, ...] | None = None
    reads_only: bool = False


@dataclass(frozen=True)
class Briefer:
    """Selects the notes and tools for a model request. `machines` lists registered machines."""

    gate: Gate
    machines: Callable[[], Awaitable[Sequence[Machine]]]
    status: Callable[[], Awaitable[Status]] | None = None

    async def brief(self, turn: Turn, meaning: Interpretation | None) -> Briefing:
        """Select the notes and tools for a turn. If `meaning` is None, offer all tools."""
        if meaning is None:
            return Briefing()
        notes = []
        try:
            async with asyncio.timeout(_FLEET_SECONDS):
                notes.append(fleet_summary(await self.machines()))
                notes += [conditions_summary(await self.status())] if self.status else []
        except (MusterError, TimeoutError):
            notes.append("Muster's API has not answered, so do not say that all is well.")
        passages = await asyncio.to_thread(lambda: manual().search(turn.text, limit=_PASSAGES))
        notes += [f"From the manual ({p.link}): {p.text[:_LONGEST_PASSAGE]}" for p in passages]
        reads_only = meaning.verdict is Verdict.NO_REQUEST
        names = _READING_TOOLS if reads_only else self._related(turn.text, meaning)
        more = [name for name in dict.fromkeys(names) if name not in _FIXED_TOOLS]
        if tools := [self.gate.tools[name] for name in more if name in self.gate.tools]:
            notes.append("\n".join([f"Tools for {USE_TOOL}:", *map(_described, tools)]))
        return Briefing(tuple(notes), _FIXED_TOOLS, reads_only)

    def _related(self, text: str, meaning: Interpretation) -> Sequence[str]:
        # Tools without examples, such as the site's own flows, are found by their descriptions.
        described = [
            {"function": {"name": tool.name, "description": tool.description[:200]}}
            for tool in self.gate.tools.values()
            if not tool.by_hand
        ]
        by_words = [t["function"]["name"] for t in fitting_tools(described, text, _TOOLS_BY_WORDS)]
        return (
            *(each.intent.action.tool or "" for each in meaning.ranking[:_TOOLS_BY_MEANING]),
            *by_words,
        )


def _described(tool: Tool) -> str:
    """A tool on one line, without the arguments that Muster fills in."""
    arguments = {
        name: schema
        for name, schema in tool.parameters.get("properties", {}).items()
        if not schema.get("description", "").startswith("Leave this out")
    }
    required = tool.parameters.get("required", ())
    described = {"description": tool.description, "arguments": arguments, "required": required}
    return f"{tool.name} {json.dumps(described, ensure_ascii=False, separators=(',', ':'))}"


def conditions_summary(status: Status) -> str:
    """Name the open conditions by kind and machine, without machine-supplied text."""
    if not status.attention:
        return f"No condition needs the owner; {len(status.muted)} are muted."
    names = dict.fromkeys(id_of(each.kind, each.machine or "") for each in status.attention)
    return (
        f"Not all is well. Open conditions ({len(status.attention)}): "
        f"{', '.join([*names][:_MOST_NAMES])}. query_fleet without arguments describes them."
    )


def fleet_summary(machines: Sequence[Machine]) -> str:
    """List machine names by status, and groups, on one line without machine-supplied text."""
    names: defaultdict[str, list[str]] = defaultdict(list)
    for machine in machines:
        names[f"{machine.state}, health {machine.health.status}"].append(machine.name)
    names["groups"] = group_names(machines)
    parts = [
        f"{status} ({len(some)}): {', '.join(some[:_MOST_NAMES])}"
        for status, some in names.items()
        if some
    ]
    return f"The fleet now: {'; '.join(parts) or 'no machines'}."
