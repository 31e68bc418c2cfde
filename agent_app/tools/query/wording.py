"""Values, times and lists in the reader's language. Pure."""

from collections.abc import Iterable, Sequence
from datetime import UTC, datetime, timedelta

from agent_app.tools.query.attributes import ATTRIBUTES, Row
from fleet.base.durations import duration
from fleet.base.messages import join_and, translate
from fleet.base.plain_text import one_line
from fleet.machines.readings.table import Value
from fleet.machines.records import Machine

SHOWN = 8
"""The maximum number of items in an answer's text; the rest go into the details."""
FRESH = timedelta(minutes=2)
"""An answer gives the age of readings that are older."""


def moment(at: datetime, now: datetime, language: str) -> str:
    """A time in the zone of `now`, such as "yesterday 14:05"."""
    local = at.astimezone(now.tzinfo)
    days = (now.date() - local.date()).days
    return translate("query-moment", language, days=days, date=local.date(), time=f"{local:%H:%M}")


def listed(items: Sequence[str], language: str) -> str:
    more = [translate("query-more", language, count=len(items) - SHOWN)] if items[SHOWN:] else []
    return join_and([*items[:SHOWN], *more], language)


def describe(machine: Machine, names: Iterable[str], language: str = "en") -> list[str]:
    """A machine's attributes as "Cores: 4", leaving out the unknown ones."""
    return [
        f"{translate('query-label', language, attribute=name)}: "
        + value_text(name, value, datetime.now(UTC), language)
        for name in names
        if (value := ATTRIBUTES[name].read(Row(machine))) is not None
    ]


def value_text(name: str, value: Value, now: datetime, language: str) -> str:
    """An attribute's value with its unit."""
    unit = ATTRIBUTES[name].unit
    if value is None or value == "":
        return translate("query-word", language, word="unknown" if value is None else "none")
    if unit == "flag":
        return translate("query-word", language, word="yes" if value else "no")
    if isinstance(value, str):
        if name == "last_seen":
            return moment(datetime.fromisoformat(value), now, language)
        is_ours = name in {"status", "state"}
        return translate("query-word", language, word=value) if is_ours else one_line(value, 200)
    if name == "cpu_used":  # a percentage in data, but people read every load as a plain number
        unit, value = "number", value / 100
    if unit == "mb_s" and value < 1:
        unit, value = "kb_s", value * 1000
    if unit == "hours":
        return duration(value * 3600, language)
    return translate(
        "query-number", language, unit=unit, number=round(value, 2 if value < 1 else 1)
    )
