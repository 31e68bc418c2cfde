"""Which backup a restore takes by default, and what the owner should know about it. Pure."""

from collections.abc import Iterable
from datetime import datetime, timedelta
from typing import Literal

from fleet.base.frozen import Frozen
from fleet.base.messages import Text

_CLOCK_SKEW = timedelta(minutes=10)


class Dated(Frozen):
    """A backup of the home or of a volume."""

    id: str
    time: datetime
    is_inconsistent: bool = False
    """Its files were read while jobs wrote to them, because the pause failed."""
    is_frequent: bool = False
    """It was made between the hourly backups, and expires within hours."""

    def flaw(self, now: datetime) -> Literal["inconsistent", "future"] | None:
        if self.is_inconsistent:
            return "inconsistent"
        return "future" if is_future(self.time, now) else None


def is_future(time: datetime | None, now: datetime) -> bool:
    """Whether the clock was wrong then, or is wrong now."""
    return time is not None and time > now + _CLOCK_SKEW


def best_first[B: Dated](backups: Iterable[B], now: datetime) -> list[B]:
    """Newest first, but those from the future after the others, and inconsistent ones last."""
    return sorted(
        backups, key=lambda b: (not b.is_inconsistent, not is_future(b.time, now), b.time)
    )[::-1]


def cautions(chosen: str, backups: Iterable[Dated], now: datetime) -> list[Text]:
    """The flaw of the backup with this id and, if it is the default, why a later one is not."""
    if not (ranked := best_first(backups, now)):
        return []
    named = [("backup-flawed", each) for each in ranked if each.id == chosen]
    if ranked[0].id == chosen != (latest := max(ranked, key=lambda each: each.time)).id:
        named.append(("backup-skipped", latest))
    return [
        Text(f"{key}-{flaw}", backup=each.id, day=f"{each.time:%F}")
        for key, each in named
        if (flaw := each.flaw(now))
    ]
