"""A timer or reminder, and how it is worded. Pure."""

import re
from datetime import UTC, datetime, timedelta
from functools import lru_cache
from typing import Literal

from pydantic import Field, computed_field

from agent_app.markdown_text import literal
from fleet.base.durations import exact_duration
from fleet.base.frozen import Frozen
from fleet.base.messages import translate, word_list
from fleet.base.times.rules import Rule
from fleet.base.times.wording import describe_moment, describe_rule
from fleet.home.keys import OWNER, is_operator, room_in

Kind = Literal["timer", "reminder"]
SOON = timedelta(hours=3)
_LATE = timedelta(minutes=1)
_parsed = lru_cache(maxsize=256)(Rule.parse)


class Ring(Frozen):
    """A ring that nobody has dismissed. It was due at `due_at`, and began `at`."""

    due_at: datetime
    at: datetime
    is_late: bool

    @classmethod
    def of(cls, due_at: datetime, at: datetime) -> Ring:
        return cls(due_at=due_at, at=at, is_late=at - due_at > _LATE)


class Reminder(Frozen):
    """`text` is a timer's name, and `seconds` its length. `due_at` is the next ring, if any.

    A series has a `rule`, as RFC 5545 text. A paused timer has `seconds_left` and no `due_at`.
    `conversation` and `language` are those in which it was set. One for another person rings in
    their conversation, and has their name as its `recipient` and a requester as its `sender`.
    """

    id: int
    kind: Kind
    text: str
    owner: str
    conversation: str
    language: str
    is_alarm: bool = False
    is_message: bool = False
    sender: str = ""
    recipient: str = ""
    seconds: int | None = None
    seconds_left: int | None = None
    due_at: datetime | None = None
    rule: str | None = None
    ring: Ring | None = None
    moved_to: tuple[datetime, ...] = Field(default=(), exclude=True)
    """A series' rings outside its rule. Like the rule, one without a zone follows the site's."""
    is_local: bool = Field(default=False, exclude=True)
    """Whether a single ring was set by the site's wall clock, and so follows its zone."""
    owner_key: str | None = Field(default=None, exclude=True)
    sender_key: str | None = Field(default=None, exclude=True)
    """The ids of the named keys. None until the book has looked them up."""
    rung_until: datetime | None = Field(default=None, exclude=True)
    """The start of the last ring, which outlasts its dismissal."""
    owes_notice: bool = Field(default=False, exclude=True)
    owes_notification: bool = Field(default=False, exclude=True)

    @computed_field
    @property
    def cron(self) -> str | None:
        """The rule as a cron expression, if there is one that says the same."""
        return self.series.cron if self.series else None

    @computed_field
    @property
    def is_paused(self) -> bool:
        return self.seconds_left is not None

    @property
    def series(self) -> Rule | None:
        return _parsed(self.rule) if self.rule else None

    @property
    def is_over(self) -> bool:
        """Whether it neither rings now nor ever will."""
        return not (self.due_at or self.ring or self.is_paused)

    @property
    def rings_several_times_a_day(self) -> bool:
        return self.series is not None and self.series.shortest_gap < timedelta(days=1)

    def but(self, **fields: object) -> Reminder:
        return self.model_copy(update=fields)

    def ring_after(self, moment: datetime) -> datetime | None:
        """A series' first ring after a moment, which is in the site's zone."""
        regular = self.series.after(moment) if self.series else None
        moved = (at for each in self.moved_to if (at := placed(each, moment)) > moment)
        return min((at for at in (regular, *moved) if at), default=None)

    def rings_between(self, start: datetime, end: datetime) -> list[datetime]:
        """The pending rings from `start`, which is in the site's zone, until `end`."""
        if self.due_at is None:
            return []
        moved = [placed(at, start) for at in self.moved_to]
        regular = self.series.between(start, end) if self.series else []
        first = max(start, self.due_at)
        return sorted({at for at in (self.due_at, *moved, *regular) if first <= at < end})


def placed(at: datetime, now: datetime) -> datetime:
    """A time in UTC. One without a zone is read in the zone of `now`."""
    return at.replace(tzinfo=at.tzinfo or now.tzinfo).astimezone(UTC)


def as_local(at: datetime, now: datetime) -> datetime:
    """The naive local time, or UTC for the second occurrence of a time that DST repeats."""
    local = at.astimezone(now.tzinfo)
    return at.astimezone(UTC) if local.fold else local.replace(tzinfo=None)


def is_untrusted(reminder: Reminder) -> bool:
    """Whether the reminder is for an operator, but was written by a key with fewer rights."""
    is_theirs = is_operator(reminder.owner or OWNER)
    return is_theirs and bool(reminder.sender) and not is_operator(reminder.sender)


def for_chat(reminder: Reminder) -> Reminder:
    """The reminder with its text escaped for Markdown."""
    return reminder.but(text=literal(reminder.text))


def called(who: str, language: str, joint: Literal["from", "for", "to"]) -> str:
    """A key's name or a requester after a preposition, as in "from Anna" or "for the owner"."""
    if room := room_in(who):
        return translate("people-room", language, room=room)
    name = who.rpartition(":")[2]
    is_owner = who in {OWNER, "local"} or re.fullmatch(r"[0-9a-f]{8}", who)
    return translate(f"people-{joint}", language, name=name.title(), is_owner=bool(is_owner))


def title(reminder: Reminder, language: str) -> str:
    """A reminder's title, as in "Timer “pasta” (9 minutes)"."""
    length = exact_duration(reminder.seconds or 0, language)
    text, kind = reminder.text, "alarm" if reminder.is_alarm else reminder.kind
    if reminder.is_message:
        return translate(
            "people-message", language, text=text, name=called(reminder.sender, language, "from")
        )
    what = translate(f"{kind}-title", language, named=bool(text), text=text, length=length)
    if not reminder.recipient:
        return what
    return f"{what} {called(reminder.recipient, language, 'for')}"


def due(reminder: Reminder, now: datetime, language: str) -> str:
    """When a reminder rings, as in "every day at 07:00"; empty if it rings no more."""
    if reminder.seconds_left is not None:
        left = exact_duration(reminder.seconds_left, language)
        return translate("timer-is-paused", language, left=left)
    if reminder.due_at is None:
        return ""
    first = describe_moment(reminder.due_at, now, language)
    if reminder.series is None:
        return first
    rule = describe_rule(reminder.series, now, language)
    return translate("reminder-repeats", language, rule=rule, first=first)


def line(reminder: Reminder, now: datetime, language: str) -> str:
    """A reminder's line in a list: its title, when it rings, and the time left if that is soon."""
    what, when = title(reminder, language), due(reminder, now, language)
    if not when:
        return translate("reminder-line-ringing", language, what=what)
    left = reminder.due_at - now if reminder.due_at else None
    if left is None or (reminder.kind == "reminder" and (reminder.rule or left > SOON)):
        return translate("reminder-line", language, what=what, when=when)
    if reminder.kind == "reminder" and left > _LATE:
        left = timedelta(minutes=round(left / timedelta(minutes=1)))
    rest = exact_duration(left.total_seconds(), language)
    return translate(f"{reminder.kind}-line-soon", language, what=what, when=when, left=rest)


def announcement(reminder: Reminder, now: datetime, language: str) -> str:
    """The text for a ringing reminder. If it rings late, the text says when it was due."""
    length = exact_duration(reminder.seconds or 0, language)
    text = reminder.text
    said = translate(f"{reminder.kind}-rings", language, named=bool(text), text=text, length=length)
    if reminder.sender:
        key = "people-message-rings" if reminder.is_message else "people-reminder-rings"
        if reminder.is_message and text.partition(" ")[0] in word_list("people-conjunctions"):
            key = "people-clause-rings"
        name = called(reminder.sender, language, "from")
        said = translate(key, language, name=name, named=bool(text), text=text)
    if reminder.ring is None or not reminder.ring.is_late:
        return said
    when = describe_moment(reminder.ring.due_at, now, language)
    return translate("reminder-late", language, said=said, when=when)
