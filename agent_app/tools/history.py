"""One history of a period, from the audit log, the flow runs and the machines' timelines."""

import re
from collections.abc import Iterable
from dataclasses import dataclass
from datetime import datetime

from agent_app.approvals.tool import Arguments, ToolSet, takes, tool
from agent_app.records import Caller, ToolResult
from agent_app.tools.machines.query import TIMELINE_PAGE, of_each
from agent_app.tools.query.arguments import Query
from agent_app.tools.query.history import Period, event_text, matches
from agent_app.tools.runs.run_tools import machines_of
from clients.muster_api import MusterApi
from clients.prefect.client import AsyncPrefect
from clients.prefect.failures import PREVIEW
from clients.prefect.responses import FlowRun
from fleet.base.messages import translate
from fleet.base.plain_text import one_line
from fleet.home.flow_names import shown
from fleet.home.settings import Settings
from standalone.base.errors import MusterError

_PAGE, _MOST_PAGES, _SHOWN = 200, 10, 60
_OUTCOMES = {"COMPLETED": "ok", "FAILED": "failed", "CRASHED": "failed", "CANCELLED": "cancelled"}
_TEXT = {"type": "string", "maxLength": 253}
_ARGUMENTS = {
    "since": _TEXT | {"default": "7d", "description": "3h, 7d, yesterday, monday, or ISO time"},
    "until": _TEXT,
    "about": _TEXT | {"description": "Only this machine, application, package or person."},
}


@dataclass(frozen=True)
class Line:
    at: datetime
    text: str
    run: str = ""


Found = tuple[list[Line], bool]
"""A source's lines, and whether they reach back to the start of the period."""


@dataclass(frozen=True)
class HistoryTools(ToolSet):
    api: MusterApi
    prefect: AsyncPrefect
    settings: Settings

    @tool(takes(_ARGUMENTS), timeout=120.0)
    async def read_history(self, given: Arguments, caller: Caller) -> ToolResult:
        """What changed or happened in a period, and who did it: deployments, runs, the audit log
        and machines' events.
        """
        span = Query(since=given["since"], until=given.get("until", ""))
        period, language = Period(span, datetime.now(self.settings.zone)), caller.language
        lines, notes = list[Line](), list[str]()
        for source, read in ("audit", self._audit), ("runs", self._runs), ("events", self._events):
            try:
                found, is_whole = await read(period, language)
            except MusterError:
                found, is_whole = [], False
            lines += found
            if not is_whole:
                notes.append(translate("history-incomplete", language, source=source))
        lines = merged(lines, period, given.get("about", ""))
        if lines[_SHOWN:]:
            notes.append(translate("history-more", language, count=len(lines) - _SHOWN))
        head = translate("history-head", language, count=len(lines), period=period.text(language))
        shown = (
            f"- {each.at.astimezone(self.settings.zone):%F %R} {one_line(each.text, 200)}"
            + (f" [run {each.run}]" if each.run else "")
            for each in lines[:_SHOWN]
        )
        return ToolResult(ok=True, text="\n".join([head, *shown, *notes]), untrusted=True)

    async def _audit(self, period: Period, language: str) -> Found:
        lines, before = list[Line](), None
        for _ in range(_MOST_PAGES):
            page = await self.api.audit(limit=_PAGE, before=before)
            for each in page:
                outcome = translate("history-outcome", language, outcome=each.outcome)
                what = f"{each.titles.get(language, each.what)} ({each.who}, {each.entrance})"
                lines.append(Line(each.at, f"{what}: {outcome}. {each.detail}", each.run))
            if len(page) < _PAGE or _is_before(page[-1].at, period):
                return lines, True
            before = page[-1].id
        return lines, False

    async def _runs(self, period: Period, language: str) -> Found:
        lines = list[Line]()
        for number in range(_MOST_PAGES):
            page = await self.prefect.recent_runs(limit=_PAGE, offset=number * _PAGE)
            dated = [
                (r.start_time or r.expected_start_time or r.created or period.now, r) for r in page
            ]
            for at, run in dated:
                if not _is_routine(run):
                    state = _OUTCOMES.get(run.state_type, "started")
                    outcome = translate("history-outcome", language, outcome=state)
                    what = " ".join(filter(None, [run.deployment or run.flow, machines_of(run)]))
                    lines.append(Line(at, f"{shown(what)} ({run.name}): {outcome}.", run.id))
            if len(page) < _PAGE or _is_before(dated[-1][0], period):
                return lines, True
        return lines, False

    async def _events(self, period: Period, language: str) -> Found:
        timelines = await of_each(await self.api.machines(), self.api.timeline)
        lines = [
            Line(event.at, event_text(machine, event, language))
            for machine, events in timelines.items()
            for event in events
            if matches(event, "all")
        ]
        cut = (events[0].at for events in timelines.values() if len(events) >= TIMELINE_PAGE)
        return lines, all(_is_before(at, period) for at in cut)


def merged(lines: Iterable[Line], period: Period, about: str) -> list[Line]:
    """The period's lines with the word `about`, newest first; of each run, the first. Pure."""
    word = re.compile(rf"(?i)(?<![\w-]){re.escape(about)}(?![\w-])" if about else "")
    found: dict[object, Line] = {}
    for line in lines:
        if line.at in period and word.search(line.text):
            found.setdefault(line.run or line, line)
    return sorted(found.values(), key=lambda each: each.at, reverse=True)


def _is_before(at: datetime, period: Period) -> bool:
    return period.start is not None and at < period.start


def _is_routine(run: FlowRun) -> bool:
    """Previews, and Muster's own hourly and nightly runs unless they failed."""
    is_own = "auto-scheduled" in run.tags and not run.is_operation
    return PREVIEW in run.tags or (is_own and _OUTCOMES.get(run.state_type) != "failed")
