"""Answers history queries: periods, timeline events and stored health metrics. Pure."""

import re
from collections.abc import Mapping, Sequence
from datetime import datetime, timedelta
from statistics import fmean

from pydantic import ValidationError

from agent_app.errors import ToolRefused
from agent_app.records import ToolResult
from agent_app.tools.query.arguments import Query
from agent_app.tools.query.wording import SHOWN, moment
from fleet.base.messages import localized, translate
from fleet.base.plain_text import one_line
from fleet.machines.operations.results import MachineResult
from fleet.machines.readings.records import Sample
from fleet.machines.records import Event

WEEKDAYS = ("monday", "tuesday", "wednesday", "thursday", "friday", "saturday", "sunday")
# Kinds of timeline events, and outcomes of operations.
EVENTS: Mapping[str, tuple[str, ...]] = {
    "all": (),
    "installed": ("installed",),
    "removed": ("removed",),
    "updated": ("updated", "updated-rebooted", "updated-reboot-required"),
    "restarted": ("rebooted", "updated-rebooted", "reboot-scheduled", "restarted"),
    "offline": ("offline", "off"),
    "online": ("online", "woken"),
    "off": ("off", "off-scheduled"),
    "failed": ("failed", "job-failed", "job-crashed"),
    "added": ("added", "discovered"),
    "renamed": ("renamed",),
    "configured": ("ready",),
}
_BOOKKEEPING = re.compile(
    r"operation-(?!finished).*|installer-.*|submitted|job-settled|seed-fetched"
)
_AGO = re.compile(r"([0-9]+(?:\.[0-9]+)?) *([mhdw])")
_MINUTES = {"m": 1, "h": 60, "d": 1440, "w": 10080}


def time_of(text: str, now: datetime) -> datetime:
    """Resolve `3h`, `yesterday`, a weekday or an ISO time in the time zone of `now`."""
    word = text.strip().lower()
    midnight = now.replace(hour=0, minute=0, second=0, microsecond=0)
    days = {"today": 0, "yesterday": 1, "last-night": 0.25, "month": now.day - 1}
    days |= {name: (now.weekday() - number) % 7 for number, name in enumerate(WEEKDAYS)}
    if word in days:
        return midnight - timedelta(days=days[word])
    try:
        if ago := _AGO.fullmatch(word):
            seconds = float(ago[1]) * _MINUTES[ago[2]] * 60
            return datetime.fromtimestamp(now.timestamp() - seconds, now.tzinfo)
        found = datetime.fromisoformat(word.upper())
        return found.replace(tzinfo=found.tzinfo or now.tzinfo).astimezone(now.tzinfo)
    except ValueError, OverflowError, OSError:
        raise localized(ToolRefused, "query-bad-time", text=one_line(text, 40)) from None


class Period:
    """The time span of a query. Without a `start` it reaches back as far as the records do."""

    def __init__(self, query: Query, now: datetime) -> None:
        self.now = now
        self.start = time_of(query.since, now) if query.since else None
        self.end = time_of(query.until, now) if query.until else None
        if self.start and self.start > min(self.end or now, now):
            raise localized(ToolRefused, "query-bad-time", text=query.since)

    def __contains__(self, at: datetime) -> bool:
        return (not self.start or self.start <= at) and (not self.end or at < self.end)

    def text(self, language: str) -> str:
        start, end = (at and moment(at, self.now, language) for at in (self.start, self.end))
        kind = "between" if start and end else "since" if start else "until" if end else "ever"
        return translate("query-period", language, kind=kind, start=start, end=end)


def statistic_for(query: Query, name: str) -> str:
    """Choose a series' aggregate: the peak for "was it above 80", the mean for "how hot"."""
    signs = {each.operator[0] for each in query.where if each.attribute == name}
    if ">" in signs or query.aggregate == "most":
        return "peak"
    return "low" if "<" in signs or query.aggregate == "least" else "mean"


def summarise(samples: Sequence[Sample], series: str, statistic: str) -> float | None:
    values = [value for each in samples if (value := getattr(each, series)) is not None]
    return {"peak": max, "low": min, "mean": fmean}[statistic](values) if values else None


def matches(event: Event, kind: str, about: str = "") -> bool:
    """Whether an event is of a kind in EVENTS, and mentions the package or service `about`."""
    result = _result(event)
    outcome = result.outcome if result else event.kind
    if about and not re.search(rf"(?i)(?<![\w+.-]){re.escape(about)}(?![\w+-])", event.message):
        return False
    if kind == "all":
        return not _BOOKKEEPING.fullmatch(event.kind)
    # A service's restart is not the machine's.
    return outcome in EVENTS[kind] and (outcome != "restarted" or bool(about))


def event_text(machine: str, event: Event, language: str) -> str:
    result = _result(event)
    text = one_line(result.sentence(language) if result else event.message).rstrip(".")
    return text if machine in text else f"{machine}: {text}"


def event_line(machine: str, event: Event, now: datetime, language: str) -> str:
    """Format an event with its time and requester."""
    data = event.data or {}
    by = one_line(str(data.get("requested_by") or data.get("by") or ""), 80)
    return translate(
        "query-event",
        language,
        text=event_text(machine, event, language),
        at=moment(event.at, now, language),
        by=by,
        has_by=bool(by),
    )


def answer_events(
    query: Query, timelines: Mapping[str, Sequence[Event]], period: Period, language: str
) -> ToolResult:
    """The matching events, newest first."""
    found = [
        (machine, event)
        for machine, events in timelines.items()
        for event in events
        if event.at in period and matches(event, query.events or "all", query.about)
    ]
    found.sort(key=lambda each: (each[1].at, each[1].id), reverse=True)
    kept = found[: query.limit or 200]
    lines = [event_line(*each, period.now, language) for each in kept]
    span = period.text(language)
    if not found:
        text = translate("query-no-events", language, period=span)
    elif len(lines) == 1 and query.aggregate != "count":
        text = f"{lines[0]}."
    else:
        machines = len({machine for machine, _ in found})
        head = translate(
            "query-events",
            language,
            count=len(found),
            machines=machines,
            period=span,
            latest=lines[0],
        )
        text = "\n".join([head, *(f"- {line}" for line in lines[1:SHOWN])])
    if found and query.aggregate == "any":
        text = translate("query-verdict", language, yes=True, text=text)
    events = [
        {"machine": machine, "at": event.at.isoformat(), "kind": event.kind, "text": line}
        for (machine, event), line in zip(kept, lines, strict=True)
    ]
    details = "\n".join(lines) if lines[SHOWN:] else None
    return ToolResult(
        ok=True, text=text, details=details, data={"events": events, "count": len(found)}
    )


def _result(event: Event) -> MachineResult | None:
    try:
        return MachineResult.model_validate((event.data or {})["result"])
    except KeyError, ValidationError:
        return None
