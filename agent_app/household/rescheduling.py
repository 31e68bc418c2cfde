"""Reads a change to one reminder that a turn names by a few of its words, or points to. Pure.

A reminder's own words hide such a request from the classifier. So this takes a turn only if each
word is a verb of change, a time, a word of exactly one reminder, or one that changes nothing.
"""

import calendar
import re
from collections.abc import Iterator
from dataclasses import dataclass, replace
from itertools import pairwise

from agent_app.household.asides import Parted, partings
from agent_app.household.frames import WEIGHTY, positions
from agent_app.household.grounding import after_remark, called, last_reminder
from agent_app.household.reading import Situation, call_of
from agent_app.household.sentence import Mark, Sentence, spelt
from agent_app.household.vocabulary import expressions, has, is_a, pattern
from agent_app.intents.results import Match, edited
from agent_app.reminders.names import rings_at
from agent_app.reminders.reminder import Reminder
from fleet.base.messages import fold, translate
from fleet.base.times.placing import likely_moment
from fleet.base.times.reading import read

_LONGEST = 30
_ACTS = (
    *("moving", "dropping", "skipping", "excluding", "denying", "limiting", "ending"),
    *("delaying", "stopping", "beyond", "including", "exchanging"),
)
_LEAVING_OUT = frozenset({"dropping", "skipping", "excluding", "denying"})
_NOUNS = ("nouns", "stand_ins", "alarm_nouns", "waking", "reminding")


def rescheduled(sentence: Sentence, situation: Situation) -> Match | None:
    """The call that moves, limits, skips or cancels the reminder; None if any word is in doubt."""
    if not situation.reminders or sentence.is_question or sentence.pieces[_LONGEST:]:
        return None
    if call := _Change(sentence, situation).call():
        return call
    for parted in (*partings(sentence), *_with_a_reason(sentence)):
        call = _Change(parted.request, after_remark(parted.aside, situation)).call()
        if call and not parted.may_ask_more and (call := _despite(parted, call)):
            return call
    return None


def _despite(parted: Parted, call: Match) -> Match | None:
    """A remark may name the day to skip: "no school on Friday, so skip it that day"."""
    if not parted.may_matter:
        return call
    marks = [piece for piece in parted.aside if piece.word in Mark]
    is_open = call.tool == "skip_reminder" and "day" not in call.arguments
    is_day = spelt(marks) == Mark.DAY and not has(spelt(parted.aside), "keeping", "doubting")
    return edited(call, day=marks[0].value) if is_open and is_day else None


def _with_a_reason(sentence: Sentence) -> Iterator[Parted]:
    """A reason may lack its subject: "drop it, already paid"."""
    for at in range(1, len(sentence.pieces)):
        words = spelt(sentence.pieces[at:])
        is_weighty = has(words, *WEIGHTY, "orders", "subjects", "further", "reporting", "joints")
        if re.search(r"[,;.]", sentence.gap(at)) and has(words, "settled") and not is_weighty:
            yield Parted(replace(sentence, pieces=sentence.pieces[:at]), sentence.pieces[at:])


@dataclass
class _Change:
    sentence: Sentence
    situation: Situation

    def __post_init__(self) -> None:
        pieces = self.sentence.pieces
        words = [piece.word for piece in pieces]
        spoken = (fold(self.sentence.said([piece])) for piece in pieces)
        once = positions(words, "one_time")
        once |= {at for at, said in enumerate(spoken) if is_a(said, "one_time")}
        phrases = once | positions(words, "same_time")
        self.own = [piece for at, piece in enumerate(pieces) if at not in phrases]
        words = [piece.word for piece in self.own]
        skipping = positions(words, "skipping")
        self.acts = {act for act in _ACTS if positions(words, act) - skipping}
        self.acts |= {"skipping"} if skipping else set()
        if self.acts - {"including"}:
            self.acts.discard("including")  # "not on Fridays either"
        known = {at for kind in (*_ACTS, *_NOUNS, "glue") for at in positions(words, kind)}
        lengths = positions(words, "lengths") if self.acts & {"moving", "delaying"} else set()
        self.length = [piece for at, piece in enumerate(self.own) if at in lengths]
        rest = [piece for at, piece in enumerate(self.own) if at not in known | lengths]
        self.times = [piece for piece in rest if piece.word in {Mark.DAY, Mark.TIME}]
        self.name = [piece for piece in rest if piece not in self.times]
        # The time in "the 6:30 alarm" says which one is meant.
        named = (time for time, noun in pairwise(self.own) if is_a(noun.word, "nouns"))
        self.clock = next((e for e in named if e in self.times and e.word == Mark.TIME), None)
        self.times = [time for time in self.times if time != self.clock]
        self.days = self.sentence.said(self.times)
        if re.fullmatch(r"\d\d?\.", self.days):  # a day of the month needs its preposition
            self.days = translate("reminder-on-the", self.sentence.language, day=self.days)
        for act in ("excluding", "denying"):  # "except Fridays" is one time
            if hit := pattern(act).match(fold(self.days)):
                self.days = self.days.split(maxsplit=len(hit[0].split()))[-1]
                self.acts = (self.acts | {act}) - {"including"}
        if self.times and has(fold(self.times[0].value), "ending"):
            self.acts.add("ending")
        self.is_once = bool(once)

    def call(self) -> Match | None:
        is_plural = any(is_a(p.word, "nouns") and p.word.endswith(("s", "en")) for p in self.own)
        if (
            not (self.acts or self.is_once)
            or is_plural
            or any(piece.word in Mark for piece in self.name)
        ):
            return None
        if (reminder := self._meant()) is None or reminder.kind != "reminder":
            return None
        if self.length or "delaying" in self.acts:
            return self._delayed(reminder)
        if self.acts <= {"exchanging", "limiting"} and not has(self.sentence.masked, "same_time"):
            return self._once_at(reminder)
        acts = self.acts - {"exchanging"}
        if acts - {"ending"} == {"moving"} and not (reminder.rule and "ending" in acts):
            return self._moved(reminder)
        return self._lessened(reminder)

    def _lessened(self, reminder: Reminder) -> Match | None:
        if has(self.sentence.masked, "same_time"):
            return None
        if self.acts == {"dropping"} and not (self.times or self.is_once):
            # Its words alone may also be an item's or a memory's.
            is_last = reminder == last_reminder(self.situation) and not has(
                self.sentence.masked, "ambiguous_dropping"
            )
            is_plain = self.name and (has(spelt(self.own), "stand_ins") or is_last)
            return self._call("cancel_reminder", reminder) if is_plain else None
        if self.acts == {"including"}:
            return self._widened(reminder)
        return self._thinned(reminder) if reminder.rule else None

    def _meant(self) -> Reminder | None:
        now = self.situation.now
        if not self.name and has(spelt(self.own), "waking", "alarm_nouns"):
            found = [each for each in self.situation.reminders if each.is_alarm]
        else:
            one = called(self.name, self.situation) if self.name else last_reminder(self.situation)
            found = [one] if one else []
        if self.clock:
            found = [e for e in found if rings_at(e, self.sentence.said([self.clock]), now)]
        if "moving" not in self.acts and found[1:] and self.days:
            found = [each for each in found if rings_at(each, self.days, now)]
        return found[0] if len(found) == 1 else None

    def _moved(self, reminder: Reminder) -> Match | None:
        """The times must be where it goes, and not say which ring is meant."""
        if len(self.times) != 1 or (reminder.rule and (self.is_once or not self.name)):
            return None
        [time] = self.times
        before = spelt(self.own[: self.own.index(time)])
        before = re.sub(r"( (on|at|the|den|am|um))+$", "", before)
        is_goal = len(before.split()) - 1 in positions(spelt(self.own).split(), "moving")
        if not (is_goal or is_a(before.rpartition(" ")[2], "destinations")):
            return None
        if time.word == Mark.TIME and has(self.sentence.masked, "same_time"):
            return None
        if not _has_no_range(when := self.days):
            return None
        return self._call("change_reminder", reminder, when=time.value if when.isdigit() else when)

    def _delayed(self, reminder: Reminder) -> Match | None:
        """As in "push it back a day". "Move it by a day" has no direction."""
        length = self.sentence.said(self.length)
        is_later = "delaying" in self.acts and self.acts <= {"delaying", "moving"}
        is_sound = (
            is_later
            and not (self.times or reminder.rule)
            and (said := read(length))
            and said.is_length
        )
        return (
            self._call("change_reminder", reminder, when=length, is_added=True)
            if is_sound
            else None
        )

    def _once_at(self, series: Reminder) -> Match | None:
        """As in "on Tuesday wake me at 8 instead": that day's ring moves."""
        now, when = self.situation.now, " ".join(time.value for time in self.times)
        said, is_asked = read(when), self.is_once or "exchanging" in self.acts
        if not (is_asked and series.rule and said and said.names_a_day and said.has_clock):
            return None
        at = likely_moment(when, now)
        if at is None or len(rings_at(series, f"{at:%F}", now)) != 1:
            return None
        which = f"#{series.id} {at:%F}"
        return call_of("change_reminder", self.sentence.language, which=which, when=when)

    def _widened(self, series: Reminder) -> Match | None:
        """As in "and on Saturdays too"."""
        rule, said = series.series, read(self.days) if len(self.times) == 1 else None
        if not (rule and said and said.given == {"repeats", "weekdays"}) or self.is_once:
            return None
        if (
            (rule.unit, rule.interval) != ("weeks", 1)
            or rule.skipped
            or rule.lead
            or not rule.weekdays
        ):
            return None
        days = (calendar.Day(day).name for day in sorted({*rule.weekdays, *said.weekdays}))
        return self._call("change_reminder", series, when=f"every {', '.join(days).lower()}")

    def _thinned(self, series: Reminder) -> Match | None:
        """One day goes once, "Fridays" go for good, and "until" ends the series."""
        if not self.times:
            is_once = self.is_once and self.acts <= {"dropping", "skipping"}
            return self._call("skip_reminder", series) if is_once else None
        if self.times[1:] or not (said := read(days := self.days)) or said.has_clock:
            return None
        is_stop = self.acts == {"stopping", "beyond"}
        if is_stop or ("ending" in self.acts and self.acts <= {"ending", "limiting", "moving"}):
            when = f"until {days}" if is_stop else self.times[0].value
            is_end = (end := read(when)) and end.given == {"until"} and not self.is_once
            return self._call("change_reminder", series, when=when) if is_end else None
        acts = self.acts - {"limiting"}
        if len(acts) != 1 or not acts <= _LEAVING_OUT or not _has_no_range(days):
            return None
        if said.repeats or (acts == {"excluding"} and not self.is_once):
            when = next(filter(read, (f"{word} {days}" for word in expressions("excepting"))), "")
            is_sound = when and not self.is_once and "limiting" not in self.acts
            return self._call("change_reminder", series, when=when) if is_sound else None
        return self._call("skip_reminder", series, day=days)

    def _call(self, tool: str, reminder: Reminder, **arguments: object) -> Match:
        return call_of(tool, self.sentence.language, which=f"#{reminder.id}", **arguments)


def _has_no_range(time: str) -> bool:
    return bool(said := read(time)) and not said.given & {"start", "until", "exceptions"}
