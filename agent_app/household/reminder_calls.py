"""Makes the calls for requests about timers, reminders and the day's plan. Pure.

Each function returns None if the request's values do not fit its intent.
"""

import calendar
import re
from collections.abc import Sequence
from datetime import datetime
from itertools import dropwhile, pairwise

from agent_app.household.frames import WEIGHTY, positions
from agent_app.household.grounding import called, last_days, named_in, strangers
from agent_app.household.reading import Reading, Waiting, call_of
from agent_app.household.request import Request
from agent_app.household.sentence import TIMES, Mark, Pieces, plain_words, spelt
from agent_app.household.vocabulary import has, is_a, pattern
from agent_app.reminders.changes import LONGEST_TIMER
from agent_app.reminders.names import named
from fleet.base.messages import fold
from fleet.base.times.periods import read_period
from fleet.base.times.reading import read
from fleet.base.times.zones import zones_named

_LONGEST_NAME, _LONGEST_BARE_NAME = 5, 2
_LONGEST_ASKING = 3
_RINGING = "ringing"


def timer(request: Request) -> Reading | None:
    length, inside = request.take_one(Mark.LENGTH, Mark.TIME, Mark.NUMBER), request.inside
    if not (request.says("nouns", "one_more") or _is_a_dish(request)):
        return None
    duration = request.sentence.said([length]) if length else ""
    reading = request.call("set_timer", duration=duration, name=request.value.strip('"“”„'))
    is_clause = has(spelt(inside), *WEIGHTY, "nouns", "further") or inside[_LONGEST_NAME:]
    is_zone = is_a(spelt(inside[-1:]), "zones") and zones_named(request.value)
    if is_clause or is_zone or _has_time(inside) or has(spelt(inside[1:]), "orders"):
        return request.refuse(reading, request.span)
    is_other = has(spelt(inside), "fleet", "particles", "altering", "progress") or has(
        request.sentence.masked, "devices"
    )
    return None if is_other else reading


def _is_a_dish(request: Request) -> bool:
    """Whether a sentence without the word "timer" asks for one, as "eggs 6 min" does."""
    inside, frame = request.inside, request.frame
    if not any(piece.word == Mark.LENGTH for piece in frame) or has(spelt(frame), "exceptions"):
        return False
    lengths = (read(request.sentence.said([p])) for p in frame if p.word == Mark.LENGTH)
    if any(said and (not said.length or said.length > LONGEST_TIMER) for said in lengths):
        return False  # "the course lasts 6 weeks"
    if not inside:
        return not all(p.word in Mark or is_a(p.word, "harmless", "time_leads") for p in frame)
    is_plain = not has(spelt(inside), "harmless", "orders", "abstract", "amending", *WEIGHTY)
    return is_plain and len(inside) <= _LONGEST_BARE_NAME and not request.sentence.is_question


def reminder(request: Request) -> Reading | None:
    pieces, span = request.sentence.pieces, request.span
    if has(request.sentence.masked, "others") and not has(spelt(request.inside), "others"):
        reading = request.call("set_reminder")
        return request.ask(reading, Waiting.NOTHING, "household-only-you")
    is_recalling = span and is_a(pieces[span.start - 1].word, "recalling")
    if (is_recalling or not request.says("reminding", "calendars")) and not _has_time(pieces):
        return None
    if has(request.sentence.masked, "not_reminding"):
        return None
    request.span = _whole_text(pieces, span)
    is_asking = (
        request.sentence.is_question
        and not _has_time(request.frame)
        and not request.says("text_openers")
    )
    if is_asking or pattern("questions").match(spelt(request.inside)):
        return None  # "remind me what a VLAN is"
    return _to_ring(request)


def _whole_text(pieces: Pieces, span: range) -> range:
    """Widen `span` to all that follows "remind me to", even words that look like a request."""
    words = [piece.word for piece in pieces]
    cue = min(positions(words, "reminding"), default=len(words))
    if cue == len(words):
        return span
    if span and span.start < cue:
        asking = positions(words[:cue], "requesting") & {*span[1:][-_LONGEST_ASKING:]}
        return range(span.start, min(asking, default=span.stop))
    start, latest = cue + 1, span.start if span else len(words)
    while start < latest and not _opens_the_text(words, start - 1):
        is_own = words[start] in Mark or is_a(words[start], "addressing", "text_openers")
        if not (is_own or _leads_a_time(words, start)):
            break
        start += 1
    if _has_time(pieces[start:latest]) and span:
        start = span.start
    if not (span or _opens_the_text(words, start - 1)):
        return span
    rest = " " + spelt(pieces[max(start, span.stop) :])
    closing = re.search(rf"(?: {pattern('closings').pattern})+$", rest)
    return range(start, len(words) - (len(closing[0].split()) if closing else 0))


def _opens_the_text(words: Sequence[str], at: int) -> bool:
    """Whether the word at `at` introduces the reminder's text, unlike "about" in "about 5 pm"."""
    return is_a(words[at], "text_openers") and not _leads_a_time(words, at)


def _leads_a_time(words: Sequence[str], at: int) -> bool:
    following = dropwhile(lambda word: is_a(word, "time_leads"), words[at:])
    return is_a(words[at], "time_leads") and next(following, "") in TIMES


def alarm(request: Request) -> Reading | None:
    is_other = has(request.sentence.masked, "others_woken", "devices")
    if is_other or has(spelt(request.inside), "fleet", "progress", "negations"):
        return None
    if not (request.says("nouns") or _has_time(request.frame)):
        return None
    return _to_ring(request, is_alarm=True)


def _to_ring(request: Request, **arguments: object) -> Reading:
    """Build the `set_reminder` call from the request's times and text.

    Times that directly follow the text stay in it, because the tool parses the times inside a text.
    """
    sentence, span = request.sentence, request.span
    pieces, end = sentence.pieces, span.stop
    for at in range(span.stop, len(pieces)) if span else ():
        if pieces[at].word in TIMES:
            end = at + 1
        elif not is_a(pieces[at].word, "time_leads"):
            break
    is_pointing = is_a(spelt(request.inside), "pronouns", "unnamed")
    request.span = span if is_pointing else range(span.start, end)
    times = request.take(*TIMES) or request.take(Mark.NUMBER, most=1)
    when = " ".join(piece.value or sentence.said([piece]) for piece in times)
    when = _with_last_day(when, request)
    text = "" if is_pointing else request.value
    if pattern("conditions", "exceptions", "relating").match(spelt(request.inside)):
        when, text = "", f"{when} {text}".strip()  # the tool reads or asks about it
    reading = request.call("set_reminder", when=when, text=text, **arguments)
    further = positions([piece.word for piece in pieces], "further") - {0, 1, 2}
    shifts = [piece for piece, after in pairwise(pieces) if after.start == after.end]
    further |= _second_time(pieces, [*times, *shifts])
    return request.refuse(reading, range(min(further), len(pieces))) if further else reading


def _second_time(pieces: Pieces, times: Pieces) -> set[int]:
    """Where a time begins that is no part of the first: "at 6, and one more 10 minutes later"."""
    first = min((at for at, piece in enumerate(pieces) if piece.word in TIMES), default=0)
    last = max((at for at, piece in enumerate(pieces) if piece in times), default=0)
    return {at for at in range(first, last) if is_a(pieces[at].word, "seconding")}


def _with_last_day(when: str, request: Request) -> str:
    """Replace "that" in "two days before that" with the only day that the last answer names."""
    lead, _, last = when.rpartition(" ")
    if not is_a(fold(last), "pronouns"):
        return when
    days = last_days(request.situation.before, request.sentence.language)
    return f"{lead} {days.pop()}" if len(days) == 1 else when


def reminders(request: Request) -> Reading | None:
    masked = request.sentence.masked
    if has(masked, "fleet") and not _exists(request, request.value):
        return None
    noun = pattern("nouns").search(masked)
    kind = noun[0] if noun else "alarms" if has(masked, "waking") else ""
    is_general = all(
        is_a(word, "harmless", "quantities", "nouns", "states")
        for word in plain_words(request.value)
    )
    which = (None if is_general and kind else _which(request)) or kind
    is_spoken = has(_spoken(request.sentence.pieces), "nouns", "waking", "reminding")
    if not request.is_grounded and (meant := named_in(request.sentence.pieces, request.situation)):
        # "When was Rex last vaccinated" does not ask for the reminder to feed Rex.
        if not is_spoken and strangers(request.inside, meant):
            return None
        which, request.is_grounded = f"#{meant.id}", True
    if not (is_spoken or request.is_grounded or is_general):
        return None
    is_plan = Mark.DAY in masked and not is_spoken
    if (is_plan and not request.is_grounded) or not (which or request.says("reminding")):
        return None
    day = request.take_one(Mark.DAY, Mark.TIME)
    return request.call("list_reminders", which=which, day=day and request.sentence.said([day]))


def agenda(request: Request) -> Reading | None:
    sentence, situation = request.sentence, request.situation
    is_about = not all(is_a(piece.word, "harmless", "general") for piece in request.inside)
    if has(sentence.masked, "fleet") or is_a(sentence.pieces[0].word, "entering"):
        return None
    if is_about and not has(sentence.masked, "calendars", "scheduling"):
        if has(sentence.masked, "dating"):
            return None  # `occasion` has it if it is a reminder, and else the memory may
        request.span, is_about = range(0), False
    # "Is anything scheduled tonight?" may also mean the machines.
    is_open = has(sentence.masked, "scheduling") and not has(sentence.masked, "calendars")
    if is_open and situation.machines and not situation.reminders:
        return None
    days = request.take(Mark.DAY, Mark.TIME, Mark.LENGTH)
    texts = [" ".join(day.value for day in days), " ".join(sentence.said([day]) for day in days)]
    texts = [_with_its_week(text, situation.now) for text in texts]
    if not days and has(sentence.masked, "next_days", "rest_of_week"):
        day = "the next 4 days" if has(sentence.masked, "next_days") else "this week"
        return request.call("agenda", day=day, about=request.value if is_about else "")
    each_day = [sentence.said([day]) for day in days]
    is_listed = days[1:] and not is_about and has(fold(sentence.said(days)), "adding")
    if is_listed and all(read_period(each, situation.now) for each in each_day):
        calls = (call_of("agenda", sentence.language, day=each) for each in each_day)
        return request.answer(Reading(tuple(calls)))
    texts += _narrowest(each_day, situation.now)
    day = next((text for text in texts if read_period(text, situation.now)), texts[0])
    return request.answer(request.call("agenda", day=day, about=request.value if is_about else ""))


def _with_its_week(text: str, now: datetime) -> str:
    """From Friday on, replace "the coming week" with "next week"."""
    is_late = now.weekday() >= calendar.FRIDAY
    return pattern("coming_week").sub("next week", text) if is_late else text


def _narrowest(texts: Sequence[str], now: datetime) -> list[str]:
    """Of "next week, Monday to Friday", the period that lies within the other."""
    periods = {text: period for text in texts if (period := read_period(text, now))}
    return [
        text
        for text, inner in periods.items()
        if len(periods) == len(texts)
        and all(each.start <= inner.start and inner.end <= each.end for each in periods.values())
    ]


def occasion(request: Request) -> Reading | None:
    if request.inside and _exists(request, request.value):
        return request.call("agenda", about=request.value)
    about = _loosely_named(request)
    return request.call("agenda", about=about) if about else None


def _loosely_named(request: Request) -> str | None:
    """The number of the reminder that is "the boiler thing", or a part of a compound."""
    idle = ("determiners", "stand_ins", "clitics", "once_more")
    meant = called([p for p in request.inside if not is_a(p.word, *idle)], request.situation)
    request.is_grounded = meant is not None
    return f"#{meant.id}" if meant else None


def cancel(request: Request) -> Reading | None:
    is_waking = not request.inside and request.says("waking")
    which = "alarm" if is_waking else _which(request)
    # Without a name, only what was just spoken of is cancelled.
    is_guess = not has(_spoken(request.sentence.pieces), "nouns") and which == "timer"
    if not which or is_guess:
        return None
    times = [piece.value for piece in request.take(Mark.DAY, Mark.TIME)]
    return _if_plain(request, request.call("cancel_reminder", which=" ".join([which, *times])))


def silence(request: Request) -> Reading | None:
    is_own = not has(request.sentence.masked, "fleet")
    return request.call("cancel_reminder", which=_RINGING) if is_own else None


def pause(request: Request) -> Reading | None:
    return _changed(request, "pause_timer")


def resume(request: Request) -> Reading | None:
    is_paused = any(each.is_paused for each in request.situation.reminders)
    is_named = has(request.sentence.masked, "nouns")
    return _changed(request, "resume_timer") if is_paused or is_named else None


def skip(request: Request) -> Reading | None:
    day = request.take_one(Mark.DAY, Mark.TIME)
    return _changed(request, "skip_reminder", day=day and day.value) if request.inside else None


def lengthen(request: Request) -> Reading | None:
    return _shifted(request, "is_added", opposite="less")


def shorten(request: Request) -> Reading | None:
    return _shifted(request, "is_shortened", opposite="more")


def _shifted(request: Request, direction: str, opposite: str) -> Reading | None:
    span, words = request.span, spelt(request.frame).split()
    following = spelt(request.sentence.pieces[span.stop : span.stop + 2])
    if span and words.count(Mark.LENGTH) > 1 and is_a(following, "lasting"):
        request.span = range(span.start, span.stop + 2)  # "the timer for 20 minutes"
    length = request.take_one(Mark.LENGTH)
    if length is None or opposite in words or request.says("one_more"):
        return None
    # The words of "5 more minutes" have their direction already.
    is_directed = any(piece.start == piece.end == length.end for piece in request.frame)
    said = request.sentence.said([length])
    when = said if read(said) else length.value  # the "minute" of "another minute"
    arguments = {"when": when, direction: not is_directed}
    if is_directed and not (request.inside or request.situation.before.answer or _which(request)):
        return request.call("change_reminder", **arguments)  # the tool says if no timer runs
    return _changed(request, "change_reminder", **arguments)


def move(request: Request) -> Reading | None:
    said, own = request.sentence.said, request.situation.reminders
    times = request.take(*TIMES)
    when = " ".join(
        said([time]) if time.word != Mark.TIME else _with_at(time.value, said([time]))
        for time in times
    )
    if not times and (number := request.take_one(Mark.NUMBER)):
        which = _which(request) or ""
        meant = named(which, own, request.situation.now) if which else own
        is_timer = all(each.kind == "timer" for each in meant)
        when = f"{said([number])} minutes" if is_timer else said([number])
    if not (when or has(spelt(request.inside), "nouns")):
        return None
    return _changed(request, "change_reminder", when=when)


def _with_at(whole: str, core: str) -> str:
    """A time without its preposition, unless it is a bare number: "5" needs its "at"."""
    return whole if core.isdigit() else core


def snooze(request: Request) -> Reading | None:
    if has(request.sentence.masked, "fleet"):
        return None
    time = request.take_one(Mark.LENGTH, Mark.TIME)
    when = request.sentence.said([time]) if time else "5 minutes"
    is_named = request.inside and not is_a(spelt(request.inside), "pronouns")
    which = _which(request) if is_named else _RINGING
    is_added = not time or (time.word == Mark.LENGTH and "more" not in spelt(request.frame).split())
    return (
        request.call("change_reminder", which=which, when=when, is_added=is_added)
        if which
        else None
    )


def _changed(request: Request, tool: str, **arguments: object) -> Reading | None:
    if (which := _which(request)) is None:
        return None
    return _if_plain(request, request.call(tool, which=which, **arguments))


def _if_plain(request: Request, reading: Reading) -> Reading:
    """Refuse "all alarms except the first", unless those words are a reminder's text."""
    sentence = request.sentence
    frame = fold(" ".join(sentence.said([piece]) for piece in request.frame))
    if has(frame, "countermanding") and has(frame, "dropping", "moving", "discarding"):
        return request.refuse(reading, range(len(sentence.pieces)))
    is_qualified = has(spelt(request.inside), *WEIGHTY, "further")
    if is_qualified and not _exists(request, request.value):
        return request.refuse(reading, request.span)
    return reading


def _which(request: Request) -> str | None:
    """The words for the timers or reminders meant; None if the sentence means none."""
    inside, situation = spelt(request.inside), request.situation
    if has(inside, "wake_up_calls"):
        return re.sub(r"(?i)wake.?up( call)?", "alarm", request.value)
    last = situation.before.data.get("reminder", {}) if situation.before.is_done else {}
    if is_a(inside, "pointing") and "id" in last:
        return f"#{last['id']}"
    if request.value and not is_a(fold(request.value), "pronouns"):
        is_named = has(_spoken(request.inside), "nouns") or request.says("calendars", "reminding")
        is_other = has(inside, "fleet") or re.search(r"\w\.timer|, ", request.value)
        is_known = _exists(request, request.value)
        is_loose = not is_known and has(inside, "stand_ins")
        loosely = _loosely_named(request) if is_loose else None
        return loosely or (request.value if is_known or (is_named and not is_other) else None)
    if noun := pattern("nouns").search(_spoken(request.frame)):
        return noun[0]
    before = situation.before
    if "id" in last:
        return f"#{last['id']}"
    is_running = any(each.kind == "timer" for each in situation.reminders)
    return "timer" if is_running and (before.is_about_reminders or not before.calls) else None


def _exists(request: Request, which: str) -> bool:
    """Whether the words name something by its text, unlike "the one" or "everything"."""
    found = named(which, request.situation.reminders, request.situation.now)
    is_general = all(is_a(p.word, "harmless", "quantities") for p in request.inside)
    request.is_grounded = bool(found) and not is_general
    return request.is_grounded


def _spoken(pieces: Pieces) -> str:
    """The words without those that `grounding` has added."""
    return spelt([piece for piece in pieces if piece.end > piece.start])


def _has_time(pieces: Pieces) -> bool:
    return any(piece.word in TIMES for piece in pieces)
