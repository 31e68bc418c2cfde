"""The reminders' tools on the real database, on Monday, 4 January 2027 at 14:00 in Berlin.

The sentences are model-written and model-labelled.
"""

import asyncio
from collections.abc import Iterator
from contextlib import closing
from datetime import datetime, timedelta
from pathlib import Path
from typing import Any
from zoneinfo import ZoneInfo

import pytest

from agent_app.events import Hub
from agent_app.records import Caller
from agent_app.reminders.book import Reminders
from agent_app.reminders.reminder import Reminder
from agent_app.reminders.sentences import answer_to
from agent_app.storage.store import Store
from agent_app.tools.agenda.tool import AgendaTools
from agent_app.tools.reminders import ReminderTools
from clients.calendars.copies import Calendars
from fleet.home.keys import KeyRole
from fleet.home.settings import Settings

BERLIN = ZoneInfo("Europe/Berlin")


class Owner:
    """Calls the tools, and answers their questions."""

    def __init__(self, store: Store, home: Path) -> None:
        self.now = datetime(2027, 1, 4, 14, 0, tzinfo=BERLIN)
        self.book = Reminders(store, Hub(), lambda: self.now)
        agenda = AgendaTools(self.book, Calendars(Settings(home=home)))
        tools = [*ReminderTools(self.book).tools(), *agenda.tools()]
        self.tools = {each.name: each for each in tools}
        self.caller = Caller(conversation="main", turn="1", requester="me", role=KeyRole.OPERATOR)
        self.last: dict[str, Any] = {}

    def calls(self, tool: str, **arguments: Any) -> str:
        result = asyncio.run(self.tools[tool].run(arguments, self.caller))
        self.last = result.data.get("reminder", {})
        return result.text

    def sets(self, *requests: str) -> None:
        for request in requests:
            assert self.calls("set_reminder", text=request).startswith(("Set: ", "Gestellt: "))

    def answers(self, text: str) -> str | None:
        call = answer_to(self.last, text, "en")
        return self.calls(call.tool, **call.arguments) if call and call.tool else None

    def waits(self, **length: float) -> None:
        self.now += timedelta(**length)
        asyncio.run(self.book.ring_due())

    def stored(self) -> list[Reminder]:
        return asyncio.run(self.book.listing(self.caller.requester))

    def rings(self, most: int = 3) -> str:
        """The coming rings of the first reminder."""
        end = self.now + timedelta(days=2000 if self.stored()[0].rule is None else 100)
        rings = self.stored()[0].rings_between(self.now, end)[:most]
        return ", ".join(f"{at.astimezone(BERLIN):%a %d.%m. %H:%M}" for at in rings)


@pytest.fixture
def owner(tmp_path: Path) -> Iterator[Owner]:
    with closing(Store(tmp_path / "agent.db")) as store:
        yield Owner(store, tmp_path)


def rows(table: str) -> list[list[str]]:
    return [[*map(str.strip, line.split("|"))] for line in table.strip().splitlines()]


SCHEDULES = """
    every other Tuesday at 7 am to row | row | Tue 05.01. 07:00, Tue 19.01. 07:00
    on the last Friday of every month at 9 am to pay | pay | Fri 29.01. 09:00, Fri 26.02. 09:00
    every day but Tuesday at 6:30 am to milk | milk | Wed 06.01. 06:30, Thu 07.01. 06:30
    at 8pm to take my drops every day | take my drops | Mon 04.01. 20:00, Tue 05.01. 20:00
    at 9 am to ring the vet tomorrow | ring the vet | Tue 05.01. 09:00
    to feed Tom every day at 7am and at 6pm | feed Tom | Mon 04.01. 18:00, Tue 05.01. 07:00
    30 minutes before the play at 8pm | the play | Mon 04.01. 19:30
    to ring Sam at 3pm Chicago time | ring Sam | Mon 04.01. 22:00
    on 1 December 2031 at 9 am to renew it | renew it | Mon 01.12. 09:00
    übernächsten Montag um 9 Uhr morgens an den TÜV | an den TÜV | Mon 18.01. 09:00
    at 5 pm to "call Jo tomorrow" | call Jo tomorrow | Mon 04.01. 17:00"""


def test_every_part_of_the_time_counts_wherever_it_stands(owner: Owner) -> None:
    for request, text, rings in rows(SCHEDULES):
        owner.sets(request)
        assert (text, rings) == (owner.stored()[0].text, owner.rings(2)), request
        owner.calls("cancel_reminder")


def test_a_time_in_the_text_joins_the_argument_for_the_time(owner: Owner) -> None:
    owner.calls("set_reminder", when="at 8pm", text="take my drops every day")
    assert "Mon 04.01. 20:00, Tue 05.01. 20:00" == owner.rings(2)
    assert "take my drops" == owner.stored()[0].text


@pytest.mark.parametrize(
    ("when", "text"),
    [
        ("", "to eat at 5 or 6"),
        ("", "to book a table for Friday at 7"),
        ("", "at 9 tomorow to row"),
        ("at 9 unless it rains", "row"),
        ("tomorrow at 9", "row on Friday at 10"),
    ],
)
def test_it_asks_about_a_time_that_it_has_not_read_in_full(owner: Owner, when: str, text: str):
    owner.calls("set_reminder", when=when, text=text)
    assert [] == owner.stored()
    owner.answers("on Thursday at 8 am")
    assert "Thu 07.01. 08:00" == owner.rings()


def test_only_the_owner_can_say_that_a_time_belongs_to_the_text(owner: Owner) -> None:
    text = "row on Friday at 10"
    assert "Say yes" in owner.calls("set_reminder", when="tomorrow at 9 am", text=text)
    assert [None, None] == [owner.answers(said) for said in ("no", "yes, restart lab-1")]
    owner.caller = owner.caller.model_copy(update={"by_model": True})
    owner.answers("yes")
    assert [] == owner.stored()
    owner.caller = owner.caller.model_copy(update={"by_model": False})
    owner.answers("Yes, please.")
    assert (text, "Tue 05.01. 09:00") == (owner.stored()[0].text, owner.rings())


@pytest.mark.parametrize(("answer", "left"), [("today", "Tue Wed"), ("Tuesday", "Mon Wed")])
def test_after_midnight_it_asks_which_ring_tomorrows_is(owner: Owner, answer, left) -> None:
    owner.now = owner.now.replace(hour=0, minute=20)
    owner.calls("set_reminder", when="every day at 7", is_alarm=True)
    assert "after midnight" in owner.calls("skip_reminder", which="the alarm", day="tomorrow")
    owner.answers(answer)
    assert left.split() == [ring[:3] for ring in owner.rings(2).split(", ")]


def test_an_alarm_means_the_morning_also_after_a_question(owner: Owner) -> None:
    owner.calls("set_reminder", when="tomorrow", is_alarm=True)
    owner.answers("at 5")
    assert "Tue 05.01. 05:00" == owner.rings()
    owner.calls("change_reminder", which="the alarm", when="Friday at 4")
    assert "Fri 08.01. 04:00" == owner.rings()


NAMES = """
    en | call my parents | the rent reminder | no
    en | buy toothpaste | pasta | no
    en | take a break | bread | no
    en | ring Daniela | Daniel | no
    en | ring Daniel | Daniela | no
    en | ring Peter | the pet reminder | no
    en | put the bins out | the bin reminder | yes
    en | buy a battery | batteries | yes
    en | grandma's birthday | my reminder about Grandma | yes
    en | water the roses | the watering reminder | yes
    de | an die Mülltonne | die Erinnerung an den Müll | no
    de | an Julian | Julia | no
    de | an die Tabletten | die Erinnerung an die Tablette | yes
    de | an den Zahnarzt | die Zahnarzterinnerung | yes"""


def test_a_name_fits_by_whole_words(owner: Owner) -> None:
    for language, text, which, fits in rows(NAMES):
        owner.caller = owner.caller.model_copy(update={"language": language})
        owner.calls("set_reminder", when="in 5 hours", text=text)
        owner.calls("cancel_reminder", which=which)
        assert (fits == "yes") == (not owner.stored()), (text, which)
        owner.calls("cancel_reminder")


@pytest.mark.parametrize("answer", ["the rice one", "the second", "the 20 minute timer"])
def test_it_asks_which_of_several_and_takes_the_answer(owner: Owner, answer: str) -> None:
    owner.calls("set_timer", duration="5 minutes", name="tea")
    owner.calls("set_timer", duration="20 minutes", name="rice")
    assert "Which one" in owner.calls("cancel_reminder", which="the timer")
    assert owner.answers("what time is it") is None
    owner.answers(answer)
    assert ["tea"] == [each.text for each in owner.stored()]


def test_a_timer_pauses_resumes_lengthens_and_shortens(owner: Owner) -> None:
    def change(when: str, **how: bool) -> str:
        return owner.calls("change_reminder", which="the timer", when=when, **how)

    owner.calls("set_timer", duration="10:00", name="rice")
    owner.waits(minutes=4)
    assert "Paused: Timer “rice” (10 minutes), 6 minutes left." == owner.calls("pause_timer")
    owner.waits(hours=1)
    assert "(12 minutes), paused with 8 minutes left" in change("by 2 minutes", is_added=True)
    assert "8 minutes left, ends today at 15:12" in owner.calls("resume_timer")
    assert "(9 minutes), 5 minutes left" in change("by 3 minutes", is_shortened=True)
    assert "(8 minutes), 4 minutes left" in change("a minute less", is_shortened=True)
    assert "less time left" in change("4 minutes", is_shortened=True)
    assert "No such timer is paused" in owner.calls("resume_timer")
    assert "6 minutes left" in change("um zwei Minuten", is_added=True)
    assert "5 minutes left" in change("eine Minute", is_shortened=True)
    assert "Mon 04.01. 15:09" == owner.rings()


@pytest.mark.parametrize(
    ("tool", "arguments", "days"),
    [
        ("cancel_reminder", {"which": "tomorrow's reminder"}, "Wed Thu Fri"),
        ("cancel_reminder", {"which": "die morgige Erinnerung"}, "Wed Thu Fri"),
        ("cancel_reminder", {"which": "the bag reminder for tomorrow"}, "Wed Thu Fri"),
        ("cancel_reminder", {"which": "the next reminder"}, "Wed Thu Fri"),
        ("cancel_reminder", {"which": "all reminders tomorrow"}, "Wed Thu Fri"),
        ("cancel_reminder", {"which": "the reminder for Wednesday at 7am"}, "Tue Thu Fri"),
        ("cancel_reminder", {"which": "tomorrow's bag reminder at 7"}, "Wed Thu Fri"),
        ("cancel_reminder", {"which": "tomorrow's alarm"}, "Tue Wed Thu"),
        ("cancel_reminder", {"which": "today's reminder"}, "Tue Wed Thu"),
        ("skip_reminder", {}, "Wed Thu Fri"),
        ("skip_reminder", {"which": "bag", "day": "on Thursday"}, "Tue Wed Fri"),
        ("skip_reminder", {"which": "bag", "day": "this week"}, "Mon Tue Wed"),
        ("skip_reminder", {"which": "bag", "day": "whenever"}, "Tue Wed Thu"),
    ],
)
def test_naming_a_day_changes_one_ring_and_never_the_series(
    owner: Owner, tool: str, arguments: Any, days: str
) -> None:
    owner.sets('every day at 7 am to "pack the bag for today and tomorrow"')
    owner.calls(tool, **arguments)
    assert days == " ".join(ring[:3] for ring in owner.rings().split(", "))


def test_the_answer_to_which_one_keeps_the_day(owner: Owner) -> None:
    for when in "every day at 6:30 am", "every day at 8 am":
        owner.calls("set_reminder", when=when, is_alarm=True)
    owner.calls("cancel_reminder", which="tomorrow's alarm")
    assert "Skipped: Alarm, tomorrow at 06:30." in str(owner.answers("the 6:30 one"))


def test_a_new_text_with_a_time_needs_a_yes(owner: Owner) -> None:
    owner.sets("at 5 pm to pay")
    owner.calls("change_reminder", text="pay tomorrow")
    assert "pay" == owner.stored()[0].text
    owner.answers("yes")
    assert ("pay tomorrow", "Mon 04.01. 17:00") == (owner.stored()[0].text, owner.rings())


def test_one_ring_moves_and_a_correction_is_about_that_ring(owner: Owner) -> None:
    owner.sets("every day at 7 am to row")
    owner.calls("change_reminder", which="Wednesday's reminder", when="9")
    assert "Tue 05.01. 07:00, Wed 06.01. 09:00, Thu 07.01. 07:00" == owner.rings()
    owner.answers("no, at 10")
    assert "Tue 05.01. 07:00, Wed 06.01. 10:00, Thu 07.01. 07:00" == owner.rings()
    owner.calls("change_reminder", when="at 8")
    assert "Tue 05.01. 08:00, Wed 06.01. 10:00, Thu 07.01. 08:00" == owner.rings()


def test_one_time_does_not_replace_the_two_of_a_series(owner: Owner) -> None:
    owner.sets("every day at 7 am and 6 pm to feed Tom")
    assert "several times a day" in owner.calls("change_reminder", when="at 8")
    assert "Which of these" in owner.calls("change_reminder", which="tomorrow", when="at 8")
    owner.answers("at 7 am")
    assert "Mon 04.01. 18:00, Tue 05.01. 08:00, Tue 05.01. 18:00" == owner.rings()


def test_the_timer_does_not_mean_a_ringing_reminder(owner: Owner) -> None:
    owner.sets("every day at 14:05 to stretch")
    owner.calls("set_timer", duration="20 minutes")
    owner.waits(minutes=5)
    assert "Cancelled: Timer (20 minutes)." == owner.calls("cancel_reminder", which="the timer")
    owner.calls("change_reminder", which="ringing", when="at 3 pm")
    assert "Mon 04.01. 15:00, Tue 05.01. 14:05" == owner.rings(2)


def test_the_agenda_lists_every_occurrence(owner: Owner) -> None:
    owner.sets(
        "every day at 8 am and 8 pm to take vitamins",
        "on Wednesday at 4 pm about piano",
        "every year on 3 March at 9 am about grandma's birthday",
    )
    assert "For today:\n- 20:00: take vitamins" == owner.calls("agenda")
    wednesday = "For Wednesday, 6 January 2027:\n- 08:00 and 20:00: take vitamins\n- 16:00: piano"
    assert wednesday == owner.calls("agenda", day="on Wednesday")
    assert 7 == owner.calls("agenda", day="this week").count("vitamins")
    assert wednesday == owner.calls("list_reminders", day="on Wednesday")
    assert "3 March 2027 at 09:00" in owner.calls("agenda", about="grandma's birthday")
    assert owner.calls("agenda", about="Jo's birthday").startswith("No reminder says exactly")
    assert owner.calls("agenda", about="the wedding").startswith("I don't know")
    assert owner.calls("agenda", day="yesterday").startswith("I don't know")
    assert owner.calls("agenda", day="Wednesday at 4 pm").endswith("2027:\n- 16:00: piano")
    assert "Which day" in owner.calls("agenda", day="on payday")
    assert wednesday == owner.answers("Wednesday")


def test_an_empty_agenda_names_its_period(owner: Owner) -> None:
    assert [
        "No reminder is coming up for tomorrow.",
        "No reminder is coming up for tomorrow from 12:00 to 18:00.",
        "No reminder is coming up from today to Sunday, 10 January 2027.",
    ] == [owner.calls("agenda", day=day) for day in ("tomorrow", "tomorrow afternoon", "this week")]


@pytest.mark.parametrize(
    ("tool", "arguments"),
    [
        ("set_timer", {"duration": "7 minutes"}),
        ("set_reminder", {"when": "in 7 Minuten", "text": "Tee"}),
    ],
)
@pytest.mark.parametrize(("delay", "left"), [(45, 375), (3600, 420), (-30, 420)])
def test_a_length_counts_from_when_it_was_said(
    owner: Owner, tool: str, arguments: dict[str, str], delay: int, left: int
) -> None:
    """Unless the clock has jumped since."""
    said_at = owner.now - timedelta(seconds=delay)
    owner.caller = owner.caller.model_copy(update={"said_at": said_at})
    assert "7 minutes" in owner.calls(tool, **arguments)
    assert [owner.now + timedelta(seconds=left)] == [each.due_at for each in owner.stored()]
