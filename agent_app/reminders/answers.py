"""The wording of the tools' answers and questions, as Markdown. Pure."""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from datetime import datetime, time, timedelta
from itertools import groupby

from babel.dates import format_date

from agent_app.markdown_text import literal
from agent_app.reminders.agenda import Occurrence
from agent_app.reminders.reminder import Reminder, due, for_chat, line, title
from agent_app.reminders.request import Request
from fleet.base.durations import exact_duration
from fleet.base.messages import join_and, translate
from fleet.base.times.periods import Period
from fleet.base.times.wording import describe_moment


@dataclass(frozen=True)
class Answers:
    """Words the reminder tools' answers. `now` is in the site's zone.

    With `has_calendar`, an answer that there is nothing also covers the calendar's events.
    """

    now: datetime
    language: str
    has_calendar: bool = False

    def say(self, key: str, **values: object) -> str:
        return translate(key, self.language, **values)

    def about(self, key: str, reminder: Reminder, rings: Sequence[datetime] = ()) -> str:
        """Translate `key` with the values `what`, `when`, `line`, `left` and `rings`."""
        shown, now, language = for_chat(reminder), self.now, self.language
        return self.say(
            key,
            what=title(shown, language),
            when=due(shown, now, language),
            line=line(shown, now, language),
            left=exact_duration(reminder.seconds_left or 0, language),
            rings=join_and([describe_moment(at, now, language) for at in rings], language),
        )

    def lines(self, reminders: Sequence[Reminder]) -> str:
        lines = [line(for_chat(each), self.now, self.language) for each in reminders]
        return "\n".join(f"- {each}" if lines[1:] else each for each in lines)

    def none_of(self, known: Sequence[Reminder]) -> str:
        """The answer that no reminder matches, followed by the existing ones."""
        return f"{self.say('reminder-none', others=len(known))}\n{self.lines(known)}".strip()

    def unknown(self, similar: Sequence[Reminder]) -> str:
        """The answer that no reminder answers the question, followed by the similar ones."""
        if self.has_calendar and not similar:
            return self.say("calendar-unknown-event")
        heading = self.say("reminder-agenda-unknown", similar=len(similar))
        return f"{heading}\n{self.lines(similar)}".strip()

    def which_of(self, choices: Sequence[Reminder]) -> str:
        return f"{self.say('reminder-which')}\n{self.lines(choices)}"

    def about_unused(self, request: Request, *, may_agree: bool) -> str:
        """The question about words in the text that may belong to the time."""
        words = " … ".join(map(literal, request.unused))
        key = "reminder-text-or-time" if may_agree else "reminder-time-unread"
        return self.say(key, words=words, when=literal(request.when), text=literal(request.text))

    def ended(self, key: str, reminder: Reminder, rings: Sequence[datetime] = ()) -> str:
        """The answer that a ring was silenced or skipped, with the time of the next one."""
        said = self.about(key, reminder, rings)
        return f"{said}\n{self.about('reminder-stays', reminder)}" if reminder.due_at else said

    def plan(
        self,
        found: Sequence[Occurrence],
        period: Period,
        events: Sequence[tuple[datetime, str]] = (),
    ) -> str:
        """A paragraph for each day, with a line for each reminder and all its times on that day.

        `events` are further lines, each with the time that places it.
        """
        rings = groupby(found, key=lambda each: each.at.date())
        lines = [*events, *(each for _, own in rings for each in self._lines_of_a_day([*own]))]
        lines.sort(key=lambda each: each[0])
        days = [[*own] for _, own in groupby(lines, key=lambda each: each[0].date())]
        paragraphs = (
            [self.say("reminder-agenda-day", day=self.day(own[0][0])), *(text for _, text in own)]
            for own in days
        )
        return "\n\n".join(map("\n- ".join, paragraphs)) or self._free(period)

    def _free(self, period: Period) -> str:
        prefix = "calendar" if self.has_calendar else "reminder-agenda"
        if period.end <= self.now:
            return self.say(f"{prefix}-past")
        first, last = max(period.start, self.now), period.end - timedelta(seconds=1)
        kind = "day" if first.date() >= last.date() else "days"
        is_part = not period.start.time() == period.end.time() == time.min
        return self.say(
            f"{prefix}-free-{'hours' if is_part else kind}",
            first=self.day(first),
            last=self.day(last),
            start=f"{period.start:%H:%M}",
            end=f"{period.end:%H:%M}",
        )

    def _lines_of_a_day(self, found: Sequence[Occurrence]) -> Iterator[tuple[datetime, str]]:
        for reminder in dict.fromkeys(each.reminder for each in found):
            rings = [each.at for each in found if each.reminder == reminder]
            shown = for_chat(reminder)
            what = (reminder.kind == "reminder" and shown.text) or title(shown, self.language)
            yield rings[0], f"{join_and([f'{at:%H:%M}' for at in rings], self.language)}: {what}"

    def day(self, at: datetime) -> str:
        which = {0: "today", 1: "tomorrow"}.get((at.date() - self.now.date()).days, "other")
        day = format_date(at, "full", self.say("when-locale"))
        return self.say("reminder-day", which=which, day=day)
