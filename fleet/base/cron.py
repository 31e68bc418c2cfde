"""Cron expressions as Prefect's scheduler reads them, without the second that its import takes.

cronsim follows Debian's cron, and Prefect's copy of croniter differs from that in a few forms.
The tests compare this module with Prefect.
"""

import re
from datetime import UTC, datetime
from itertools import islice

from cronsim.cronsim import CronSim, Field

_LIMITS = {Field.HOUR: (0, 23), Field.DAY: (1, 31), Field.MONTH: (1, 12), Field.DOW: (0, 6)}
_RANGE = re.compile(r"(\w+)(?=[-/])(?:-(\w+))?(/\d+)?")
_DAYS_COMPARED = 400


def next_start(cron: str, now: datetime) -> datetime:
    """When Prefect starts the next run, in the zone of `now`. Raises CronSimError."""
    start = next(_prefect_runs(cron, now.replace(tzinfo=None))).replace(tzinfo=now.tzinfo, fold=0)
    # As in Prefect, a time that daylight saving skips moves forward.
    return start.astimezone(UTC).astimezone(now.tzinfo)


def is_portable(cron: str, now: datetime) -> bool:
    """Whether Prefect accepts an expression, and runs it when Debian's cron would."""
    _, _, *days = cron.upper().split()
    weekdays = days[-1].split(",")
    if "L" in days[-1] or len({"#" in term for term in weekdays}) > 1:
        return False
    daily, now = " ".join(["0", "0", *days]), now.replace(tzinfo=None)
    debian, prefect = (
        (read(cron, now).hours, list(islice(read(daily, now), _DAYS_COMPARED)))
        for read in (CronSim, _prefect_runs)
    )
    return debian == prefect


def _prefect_runs(cron: str, now: datetime) -> CronSim:
    minute, *given = cron.upper().split()
    hour, day, month, weekday = (
        ",".join(_prefect_term(field, term) for term in text.split(","))
        for field, text in zip(_LIMITS, given, strict=True)
    )
    if "#" in weekday:
        day = "*"
    runs = CronSim(f"{minute} {hour} {day} {month} {weekday}", now)
    # Either day field is enough for a run, unless one of them counts as "any".
    runs.day_and = (
        "*" in (*day.split(","), *weekday.split(","))
        or ("*" in weekday and runs.days >= {*range(1, 32)})
        or ("*" in day and all({each, each or 7} & runs.weekdays for each in range(7)))
    )
    return runs


def _prefect_term(field: Field, term: str) -> str:
    """Rewrite a range: for Prefect the week ends on Saturday, and equal ends mean everything."""
    if not (found := _RANGE.fullmatch(term)):
        return term
    lowest, highest = _LIMITS[field]
    first, last = field.int(found[1]), field.int(found[2]) if found[2] else highest
    if first % (highest + 1) == last % (highest + 1):
        first, last = lowest, highest
    return f"{first % (highest + 1)}-{last}{found[3] or ''}"
