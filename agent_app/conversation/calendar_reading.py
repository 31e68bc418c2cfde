"""What a connected calendar adds to the household's reading of a turn."""

import asyncio
from functools import reduce

from agent_app.conversation.sentence import Sentence
from agent_app.household.reading import Before, Reading, Waiting, call_of
from agent_app.household.vocabulary import has
from agent_app.intents.results import edited
from agent_app.markdown_text import literal
from agent_app.memory.wording import question_in
from agent_app.reminders import names
from agent_app.reminders.answers import Answers
from agent_app.tools.agenda import wording
from agent_app.tools.agenda.diary import Diary, diary_of
from agent_app.tools.agenda.search import (
    asks_for_more,
    asks_for_the_next,
    events_named,
    has_word,
    names_something,
)
from agent_app.tools.agenda.wishes import before_the_errand, event_to_add, parted
from clients.calendars.copies import Calendars
from fleet.base.messages import fold, translate
from fleet.base.times.finding import find
from fleet.base.times.periods import read_period

_LONGEST = 300
# "Is the dentist on Tuesday?" looks like a question for that date.
_OPEN = (["agenda"], ["add_to_date"])
_CHANGES = frozenset({"cancel_reminder", "change_reminder", "skip_reminder"})


async def asked_event(
    sentence: Sentence, reading: Reading | None, before: Before
) -> Reading | None:
    """The call for "when is the dentist?" or "is there football on Friday?", if it is an event."""
    text = sentence.text
    is_open = reading is None or [call.tool for call in reading.calls] in _OPEN
    if not (is_open and _may_be_about_an_event(sentence)):
        return None
    is_question = question_in(text) or text.rstrip().endswith("?")
    is_sequel = not reading and before.is_done and before.tool == "agenda" and asks_for_more(text)
    if not (is_question or is_sequel or (reading and asks_for_the_next(text))):
        return None
    if not (diary := await _diary(sentence)).copies:
        return None
    if is_sequel:
        return Reading((call_of("agenda", sentence.language, **before.calls[-1].arguments),))
    arguments = await asyncio.to_thread(_search_in, text, diary)
    return Reading((call_of("agenda", sentence.language, **arguments),)) if arguments else None


async def dates_of(sentence: Sentence, about: str) -> str:
    """The dates of the events that `asked_event` found, as untrusted Markdown."""
    diary = await _diary(sentence)
    events = await asyncio.to_thread(events_named, about, diary)
    answers = Answers(diary.now, diary.language)
    return diary.noted(wording.dates(events, answers, about))


async def timed_by_an_event(sentence: Sentence, reading: Reading | None) -> Reading | None:
    """The call for "remind me an hour before the dentist", with the time of that event."""
    calls = reading.calls if reading and not reading.question else ()
    if [call.tool for call in calls] != ["set_reminder"]:
        return None
    text = " ".join(calls[0].arguments.get(key, "") for key in ("when", "text")).strip()
    found = find(text, sentence.language)
    if found.unused or not (found.said and found.said.shift and found.said.given == {"shift"}):
        return None
    diary, name = await _diary(sentence), before_the_errand(found.rest)
    for event in await asyncio.to_thread(events_named, name, diary):
        if found.said.shift.after(event.start) > diary.now:
            clock = "" if event.is_all_day else f" {event.start:%H:%M}"
            when = f"{found.when} {event.start:%Y-%m-%d}{clock}"
            # The text is the person's own, and never the event's.
            return Reading((edited(calls[0], when=when, text=text, confirmed=[text]),))
    return None


async def read_only(sentence: Sentence, reading: Reading | None) -> Reading | None:
    """Muster's answer to a wish to add, move or delete an event; None for any other turn."""
    text, language = sentence.text, sentence.language
    tools = {call.tool for call in reading.calls} if reading else set()
    if has_word(text, "reminders") or len(tools) > 1 or not _may_be_about_an_event(sentence):
        return None
    is_adding = tools <= {"set_reminder", "agenda"} and event_to_add(text, language) is not None
    is_changing = tools <= _CHANGES if reading else has_word(text, "changing")
    if not (is_adding or is_changing) or not (diary := await _diary(sentence)).is_connected:
        return None
    if is_adding:
        return _offer(text, language)
    which = reading.calls[0].arguments.get("which", "") if tools and reading else ""
    is_event = await _is_only_an_event(sentence, which or find(text, language).rest, diary)
    return Reading((), translate("calendar-read-only", language)) if is_event else None


def _offer(text: str, language: str) -> Reading:
    """Offer a reminder instead of adding the event; without a clear time, explain how to ask."""
    if not (found := parted(event_to_add(text, language) or "", language)):
        return Reading((), translate("calendar-no-adding", language))
    what, when = found
    call = call_of("set_reminder", language, when=when, text=what)
    offer = translate("calendar-offer", language, what=literal(f"{what}, {when}"))
    return Reading((call,)).asking(Waiting.YES, offer)


async def _is_only_an_event(sentence: Sentence, which: str, diary: Diary) -> bool:
    turn = sentence.turn
    own = await sentence.sources.recollection.reminders.listing(turn.requester)
    if "#" in which or asks_for_the_next(which) or names.named(which, own, diary.now):
        return False
    return bool(await asyncio.to_thread(events_named, which, diary))


def _search_in(text: str, diary: Diary) -> dict[str, str] | None:
    """The arguments of `agenda`. A word such as "Christmas" may be a day or part of the title."""
    is_when = has_word(text, "when") or asks_for_the_next(text)
    named = events_named(text, diary) if is_when or has_word(text, "where") else ()
    if any(is_when or each.place for each in named):
        return {"about": text}
    found = find(text, diary.language)
    name = reduce(lambda rest, words: rest.replace(words, " "), found.unused, found.rest)
    if not (found.when and names_something(name) and events_named(name, diary)):
        return None
    is_day = not found.unused and read_period(found.when, diary.now)
    return {"about": name} | ({"day": found.when} if is_day else {})


def _may_be_about_an_event(sentence: Sentence) -> bool:
    """Whether a sentence is short and does not mention the fleet.

    An invitation called "backup" must not answer a question about the machines.
    """
    text = sentence.text
    if len(text) > _LONGEST or has(fold(text), "fleet"):
        return False
    return not sentence.sources.matcher.machine_in(text, sentence.site.machines)


async def _diary(sentence: Sentence) -> Diary:
    sources = sentence.sources
    calendars, now = Calendars(sources.gate.settings), sources.recollection.reminders.now()
    return await diary_of(calendars, sentence.turn.caller, now)
