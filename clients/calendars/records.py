"""A calendar's events, the ways in which reading one fails, and the limits."""

from datetime import datetime, timedelta, tzinfo
from enum import StrEnum

from pydantic import Field

from fleet.base.frozen import Frozen

PAST, FUTURE = timedelta(days=366), timedelta(days=731)
MOST_BYTES = 20 << 20
MOST_EVENTS, MOST_IN_A_SERIES = 30_000, 2_500


class Fault(StrEnum):
    """Each has a message `calendar-fault-…`. None quotes the address, which is a secret."""

    ADDRESS = "address"
    UNREACHABLE = "unreachable"
    SILENT = "silent"
    CERTIFICATE = "certificate"
    INSECURE = "insecure"
    PASSWORD = "password"  # noqa: S105 - a name
    GONE = "gone"
    SERVER = "server"
    NO_CALENDAR = "no-calendar"
    SEVERAL = "several"
    CUT = "cut"
    TOO_LARGE = "too-large"
    UNREADABLE = "unreadable"


class Unreadable(Exception):
    """A calendar cannot be read. `choices` are the names of the account's calendars."""

    def __init__(self, fault: Fault, choices: tuple[str, ...] = ()) -> None:
        super().__init__(fault)
        self.fault, self.choices = fault, choices


class Event(Frozen):
    """One occurrence. Its times have no zone if it floats or `is_all_day`; `end` is exclusive."""

    title: str
    start: datetime
    end: datetime
    place: str = ""
    is_all_day: bool = False
    is_private: bool = False

    def placed(self, zone: tzinfo | None) -> Event:
        """The event with its times converted to a zone."""
        start, end = (
            at.astimezone(zone) if at.tzinfo else at.replace(tzinfo=zone)
            for at in (self.start, self.end)
        )
        return self.model_copy(update={"start": start, "end": end})


class Source(Frozen):
    """`name` picks one of an account's calendars. `known` is the `digest` of the local copy."""

    name: str
    url: str = Field(repr=False)
    user: str = ""
    password: str = Field(default="", repr=False)
    now: datetime
    known: str = ""


class Contents(Frozen):
    """What a source gave. `url` is the calendar's own, and `skipped` are titles of events.

    If the `digest` is the one that was `known`, nothing has changed, and there are no events.
    """

    url: str = Field(default="", repr=False)
    events: tuple[Event, ...] = ()
    skipped: tuple[str, ...] = ()
    fault: Fault | None = None
    choices: tuple[str, ...] = ()
    digest: str = ""
