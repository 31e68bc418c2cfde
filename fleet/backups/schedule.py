"""When Muster backs itself up, and how long it keeps the backups."""

from collections.abc import Collection
from datetime import datetime, timedelta
from itertools import count
from zoneinfo import ZoneInfo

from fleet.backups.choice import is_future
from fleet.base.cron import next_start
from fleet.home.settings import Settings

# As in prefect.yaml.
_USUAL_TIME, _USUAL_ZONE = "02:47", "UTC"
# Prefect's worker takes a run some seconds before its time.
_EARLY = timedelta(minutes=1)
_PAUSE_SECONDS_PER_HOUR = 10
DAILY = 24
MISSED_TAG = "missed-backup"


def cron_of(settings: Settings, every: int | None = None) -> tuple[str, str]:
    """The cron line and the time zone of the flow `backup-home`, or of another interval."""
    chosen, every = settings.backup_time, every or settings.backup_interval_hours
    hour, minute = map(int, (chosen or _USUAL_TIME).split(":"))
    hours = "*" if every == 1 else ",".join(map(str, range(hour % every, 24, every)))
    return f"{minute} {hours} * * *", settings.zone.key if chosen else _USUAL_ZONE


def last_due(settings: Settings, now: datetime, every: int | None = None) -> datetime:
    """The latest time up to `now` at which a backup was scheduled."""
    cron, zone = cron_of(settings, every)
    # Runs are at least an hour apart, so these steps skip none.
    before = ((now - timedelta(minutes=30 * n)).astimezone(ZoneInfo(zone)) for n in count(1))
    return next(due for each in before if (due := next_start(cron, each)) <= now)


def is_due(
    settings: Settings, last: datetime | None, now: datetime, every: int | None = None
) -> bool:
    """Whether a scheduled time has come since `last`."""
    if last is None or is_future(last, now):
        return True
    return last + _EARLY < last_due(settings, now + _EARLY, every)


def interval_after(pause_seconds: float) -> int:
    """The hours between backups that pause a volume's jobs for this long. Pure."""
    fitting = (n for n in (1, 2, 4, 6, 12) if pause_seconds <= n * _PAUSE_SECONDS_PER_HOUR)
    return next(fitting, DAILY)


def periods(settings: Settings) -> tuple[tuple[str, str, int], ...]:
    """Each period's name in restic, the time format that identifies one, and how many to keep."""
    return (
        ("daily", "%F", settings.backup_keep_daily),
        ("weekly", "%G-%V", settings.backup_keep_weekly),
        ("monthly", "%Y-%m", settings.backup_keep_monthly),
    )


def retention(settings: Settings, future: Collection[datetime] = ()) -> tuple[str, ...]:
    """The options of `restic forget`. The last two days are always kept.

    restic counts the periods of backups from the `future` too, so each count grows by theirs.
    """
    counts = (
        f"--keep-{name}={kept + len({each.strftime(period) for each in future})}"
        for name, period, kept in periods(settings)
    )
    return ("--keep-within=2d", *counts)
