"""Fetches query data from Muster's API; the answer notes the data's age and limitations."""

import asyncio
import math
from collections import Counter
from collections.abc import Awaitable, Callable, Iterator, Sequence
from datetime import datetime, timedelta
from typing import get_args

from agent_app.approvals.tool import Arguments, Tool, takes
from agent_app.errors import ToolRefused
from agent_app.records import Caller, ToolResult
from agent_app.tools.machines.conditions import Conditions
from agent_app.tools.machines.sentences import Said, state_words
from agent_app.tools.query import history
from agent_app.tools.query.answer import Table, TableAnswer
from agent_app.tools.query.arguments import FULL, NEEDS, Aggregate, Condition, Operator, Query
from agent_app.tools.query.attributes import ATTRIBUTES, Row
from agent_app.tools.query.wording import FRESH, SHOWN, listed, moment
from catalogue.fact import Call
from clients.muster_api import MusterApi
from fleet.base.durations import duration
from fleet.base.messages import localized, translate
from fleet.home.settings import Settings
from fleet.machines.operations.output import visible_to
from fleet.machines.readings.table import Value
from fleet.machines.records import Machine
from fleet.machines.selection import ALL, select
from fleet.models.graphics import cards_of

MOST_HISTORIES = 200
_PARALLEL = 8
TIMELINE_PAGE = 1000
_HISTORY_HOURS = 720
_TEXT = {"type": "string", "minLength": 1, "maxLength": 1000}
_ATTRIBUTE = {"type": "string", "enum": [*ATTRIBUTES]}
_CONDITION = {
    "attribute": _ATTRIBUTE,
    "operator": {"type": "string", "enum": [*get_args(Operator)]},
    "value": {
        "anyOf": [{"type": "number", "minimum": 0, "maximum": 1e12}, _TEXT],
        "description": "GB, percent (*_used), °C or hours; status is online, offline or off; "
        f"disk_used >= '{FULL}' finds full disks. "
        "Leave out value and operator for 'has any'.",
    },
    "negate": {"type": "boolean"},
}
PARAMETERS = takes(
    {
        "attributes": {"type": "array", "items": _ATTRIBUTE, "maxItems": len(ATTRIBUTES)},
        "machine": _TEXT | {"description": "Names, groups or labels, with commas. Default: all"},
        "exclude": _TEXT,
        "where": {"type": "array", "items": takes(_CONDITION, "attribute"), "maxItems": 40},
        "aggregate": {"type": "string", "enum": [*get_args(Aggregate)]},
        "limit": {"type": "integer", "minimum": 1, "maximum": 1000},
        "events": {"type": "string", "enum": [*history.EVENTS], "description": "Past changes"},
        "about": _TEXT | {"description": "The package or service in those events"},
        "since": _TEXT | {"description": "30m, 3h, 7d, today, yesterday, monday, or ISO time"},
        "until": _TEXT,
        "ignored": {"type": "array", "items": _TEXT, "description": "Has no effect."},
    }
)


def query_tool(api: MusterApi, settings: Settings) -> Tool:
    async def run(arguments: Arguments, caller: Caller) -> ToolResult:
        query = Query.model_validate(arguments)
        language = caller.language
        query.check()
        machines = _selected(query, await api.machines())
        query = query.with_limits(settings, machines)
        period = history.Period(query, datetime.now(settings.zone))
        if not machines:
            result = ToolResult(ok=True, text=translate("machines-none", language))
        elif query.has_period and query.needed:
            result = await _past_readings(api, query, machines, period, language)
        elif query.has_period or query.events or query.about:
            result = await _events(api, query, machines, period, caller)
        elif query.needed or query.aggregate != "list":
            result = await _present(api, query, machines, period.now, language)
            result = result.suggesting(_needed(result.data["machines"], settings, machines))
        else:
            is_all = query.machine == ALL and not query.exclude
            names = () if is_all else [each.name for each in machines]
            conditions = Conditions.of(await api.status(language), caller, names)
            result = conditions.added_to(
                _overview(machines, language, conditions.said), first=is_all
            )
        return result.model_copy(update={"untrusted": True})

    return Tool(
        name="query_fleet",
        description="Look up, filter, rank, sum or count the machines' hardware and health (RAM, "
        "disk space, temperature, kernel, updates), or list what changed, when and by whom. "
        "Without arguments: an overview.",
        parameters=PARAMETERS,
        run=run,
    )


def _needed(table: Table, settings: Settings, machines: Sequence[Machine]) -> Iterator[Call]:
    """The operations that the values in an answer call for."""
    for tool, need in NEEDS.items():
        condition = Condition.model_validate(need).with_limits(settings, machines)
        names = [m for m, row in table.items() if condition.holds(row.get(condition.attribute), m)]
        if names:
            yield tool, {"machine": ",".join(names)}


def _selected(query: Query, known: Sequence[Machine]) -> Sequence[Machine]:
    """Select the machines to query. Unlike operations, queries include unjoined machines."""

    def names(selection: str) -> set[str]:
        terms, every = set(filter(None, selection.split(","))), {each.name for each in known}
        if selection == ALL:
            return every
        return terms if terms <= every else {each.name for each in select(selection, known)}

    chosen = names(query.machine) - names(query.exclude)
    if known and not chosen:
        raise localized(ToolRefused, "selection-empty")
    return [machine for machine in known if machine.name in chosen]


async def _present(
    api: MusterApi, query: Query, machines: Sequence[Machine], now: datetime, language: str
) -> ToolResult:
    is_estimate = bool({"power", "energy"} & {*query.needed})
    energy = {each.id: each.energy for each in await api.fleet_health()} if is_estimate else {}
    table = {
        m.name: {name: ATTRIBUTES[name].read(Row(m, energy.get(m.id))) for name in query.needed}
        for m in machines
    }
    result = TableAnswer(query, table, now, language, {}).result()
    if is_estimate:
        result = _noted(result, translate("query-estimate", language))
    if "gpu" in query.needed:
        # Only what was seen on the running machine: a report from its boot may be outdated.
        shown = [
            m for m in machines if m.name in result.data["machines"] and m.health.readings.system
        ]
        cards = [card.sentence(m.name, language) for m in shown for card in cards_of(m)]
        result = _noted(result, " ".join(cards[:SHOWN])) if cards else result
    live = [name for name in query.needed if ATTRIBUTES[name].live]
    measured = {
        m.name: m.health.readings.at
        for m in machines
        if m.health.readings.at and any(table[m.name][name] is not None for name in live)
    }
    if old := [
        f"{m} ({moment(at, now, language)})" for m, at in measured.items() if now - at > FRESH
    ]:
        return _noted(result, translate("query-stale", language, machines=listed(old, language)))
    return result


async def _past_readings(
    api: MusterApi, query: Query, machines: Sequence[Machine], period: history.Period, language: str
) -> ToolResult:
    hours = (period.now - period.start).total_seconds() / 3600 if period.start else math.inf
    fetched = max(1, math.ceil(min(hours, _HISTORY_HOURS)))
    found = await of_each(machines, lambda machine: api.health_history(machine, fetched))
    table: dict[str, dict[str, Value]] = {machine: {} for machine in found}
    past: dict[str, dict[str, str]] = {}
    for name in query.needed:
        statistic, series = history.statistic_for(query, name), ATTRIBUTES[name].series or ""
        past[name] = {"statistic": statistic, "period": period.text(language)}
        for machine, stored in found.items():
            middle = timedelta(seconds=stored.step_seconds / 2)
            samples = [sample for sample in stored.samples if sample.at + middle in period]
            table[machine][name] = history.summarise(samples, series, statistic)
    step = duration(max(each.step_seconds for each in found.values()), language)
    result = TableAnswer(query, table, period.now, language, past).result()
    return _noted(result, translate("query-resolution", language, step=step))


async def _events(
    api: MusterApi,
    query: Query,
    machines: Sequence[Machine],
    period: history.Period,
    caller: Caller,
) -> ToolResult:
    language = caller.language
    # Filter before searching, or a match would reveal a word of a command's output.
    timelines = {
        name: [visible_to(caller.role, event) for event in events]
        for name, events in (await of_each(machines, api.timeline)).items()
    }
    result = history.answer_events(query, timelines, period, language)
    oldest = [events[0].at for events in timelines.values() if len(events) >= TIMELINE_PAGE]
    if oldest and (period.start is None or period.start < max(oldest)):
        return _noted(result, translate("query-events-cut", language, count=TIMELINE_PAGE))
    return result


def _overview(machines: Sequence[Machine], language: str, said: Said) -> ToolResult:
    counts = Counter(machine.health.status for machine in machines)
    parts = [
        f"{n} {translate('query-word', language, word=word)}" for word, n in counts.most_common()
    ]
    head = translate(
        "query-machines", language, count=len(machines), machines=listed(parts, language)
    )
    lines = []
    for machine in machines:
        readings = machine.health.readings
        count = readings.pending_updates
        updates = [translate("health-updates", language, count=count)] if count else []
        is_usual = machine.state == "ready" and machine.health.status != "offline"
        if updates or not is_usual or readings.warnings(machine.health.limits):
            lines.append("; ".join([f"- {state_words(machine, language, said=said)}", *updates]))
    more = [translate("list-more", language, count=len(lines) - SHOWN)] if lines[SHOWN:] else []
    text = "\n".join([head, *lines[:SHOWN], *more])
    details = "\n".join(lines) if more else None
    return ToolResult(ok=True, text=text, details=details, data={"status": dict(counts)})


async def of_each[T](
    machines: Sequence[Machine], fetch: Callable[[str], Awaitable[T]]
) -> dict[str, T]:
    if len(machines) > MOST_HISTORIES:
        raise localized(ToolRefused, "query-too-many", most=MOST_HISTORIES)
    slots = asyncio.Semaphore(_PARALLEL)

    async def one(machine: Machine) -> tuple[str, T]:
        async with slots:
            return machine.name, await fetch(machine.id)

    return dict(await asyncio.gather(*map(one, machines)))


def _noted(result: ToolResult, note: str) -> ToolResult:
    separator = "\n\n" if "\n" in result.text else " "
    return result.model_copy(update={"text": f"{result.text}{separator}{note}"})
