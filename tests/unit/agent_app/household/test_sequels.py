"""Turns about what exists or was just answered. All sentences are model-written."""

from dataclasses import replace
from datetime import timedelta
from unittest.mock import Mock

import pytest

from agent_app.household.reading import Before, Situation, call_of
from agent_app.lists.words import SHOPPING, ListName
from agent_app.reminders.reminder import Reminder, title
from agent_app.reminders.request import split
from tests.support.household_reader import NOW, reading_of

WEEKDAYS = "DTSTART:20270111T063000\nRRULE:FREQ=WEEKLY;BYDAY=MO,TU,WE,TH,FR;BYHOUR=6;BYMINUTE=30"
BIWEEKLY = "DTSTART:20270113T200000\nRRULE:FREQ=WEEKLY;INTERVAL=2;BYDAY=WE;BYHOUR=20;BYMINUTE=0"
ALARM = Reminder(
    id=1,
    kind="reminder",
    text="",
    owner="",
    conversation="main",
    language="de",
    is_alarm=True,
    rule=WEEKDAYS,
    due_at=NOW.replace(day=11, hour=6, minute=30),
)
ONCE = ALARM.but(is_alarm=False, rule=None, due_at=NOW + timedelta(days=4))
HOME = Situation(
    NOW,
    reminders=(
        ALARM,
        ONCE.but(id=2, text="Lenas Klavierstunde"),
        ONCE.but(id=3, text="call the plumber about the boiler", language="en"),
        ONCE.but(id=4, text="glass out", rule=BIWEEKLY, due_at=NOW.replace(day=13, hour=20)),
        ONCE.but(id=5, text="eggs", kind="timer", seconds=600, due_at=NOW + timedelta(minutes=5)),
    ),
)


def after(tool: str, answer: str = "", number: int = 0, **arguments: str) -> Before:
    data = {"reminder": {"id": number, "kind": "reminder"}} if number else {}
    return Before((call_of(tool, "en", **arguments),), is_done=True, data=data, answer=answer)


TURNS = [
    (
        Before(),
        """\
schieb lenas klavier auf freitag, gleiche uhrzeit => change_reminder #2 freitag
the plumber rang, push that one to monday same time => change_reminder #3 monday
drop the plumber one, already spoke to them => cancel_reminder #3
the boiler one can go => cancel_reminder #3
don't drop the plumber one => -
drop the plumber one if he rings => -
am dienstag bitte nicht wecken, nur dieses eine mal => skip_reminder #1 dienstag
cancel the alarm just this once => skip_reminder #1
skip the 6:30 alarm on the 21st just that day => skip_reminder #1 21st
den wecker nur bis zum 15. => change_reminder #1 nur bis zum 15.
push the boiler one back a day => change_reminder #3 a day True
verschieb klavier um eine woche => change_reminder #2 eine woche True
the plumber's on saturday now => change_reminder #3 saturday
on tuesday wake me at 8 instead => change_reminder #1 2027-01-12 on tuesday at 8
no school on the 15th so skip the alarm just that day => skip_reminder #1 on the 15th
stop the glass reminder after the 28th => change_reminder #4 until 28th
i never wake up on mondays => -
wann ist lena zuletzt geimpft worden => -
welche timer laufen grad => list_reminders timer
anything on tuesday after 4 => ?
what's on monday and tuesday => agenda monday, agenda tuesday
what's on for the coming week => agenda on for the next week
if it's 9am in Tokyo what time is it here => current_time 9am Tokyo time""",
    ),
    (
        after("set_reminder", number=1),
        """\
ach so außer mittwochs => change_reminder #1 ausser mittwochs
not on fridays either => change_reminder #1 except on fridays
freitags auch nicht => change_reminder #1 ausser freitags
saturdays too => change_reminder #1 every monday, tuesday, wednesday, thursday, friday, saturday
ich bin echt kein morgenmensch => -""",
    ),
    (
        after("set_reminder", number=4),
        """\
when's the one after the 13th => agenda 2027-01-27 #4
and the one after that => agenda 2027-01-27 #4""",
    ),
    (
        after("find_on_list", items="Senf"),
        """\
dann setz ihn drauf => add_to_list Senf
dann setz ihn nicht drauf => ?
then put it on => add_to_list Senf
add 4 lemons aswell => add_to_list 4 lemons""",
    ),
    (
        after("agenda", day="monday"),
        """\
und am tag danach => agenda 2027-01-12
and tuesday? => agenda tuesday
what about the day after => agenda 2027-01-12""",
    ),
    (
        after("current_time", place="Lima"),
        """\
when it's 6pm here what's that for him => current_time Lima 6pm
and in Sydney? => current_time Sydney""",
    ),
    (
        after("remember", "Das merke ich mir: „Opa hat am 9. April Geburtstag“"),
        """\
auf welchen wochentag fällt das nächstes jahr => add_to_date 9. April 2028
wie viele tage noch bis dahin => count_days 9. April""",
    ),
    (
        after("add_to_date", "That is Friday, 5 February 2027."),
        "and two weeks after that => add_to_date Friday, 5 February 2027 two weeks",
    ),
]


def shown(said: str, before: Before) -> str:
    reading = reading_of(said, replace(HOME, before=before))
    if reading is None or reading.question:
        return "?" if reading else "-"
    return ", ".join(
        " ".join([c.tool or "", *map(str, c.arguments.values())]) for c in reading.calls
    )


@pytest.mark.parametrize(("before", "table"), TURNS, ids=[each.tool for each, _ in TURNS])
def test_a_turn_is_read_against_what_exists(before: Before, table: str) -> None:
    expected = dict(line.split(" => ") for line in table.splitlines())
    assert expected == {said: shown(said, before) for said in expected}


@pytest.mark.parametrize(
    "said",
    [
        "lösch die klavierstunde nicht",
        "die klavierstunde bitte nicht löschen",
        "lösch den wecker am montag nicht",
        "verschieb die klavierstunde nicht auf freitag",
    ],
)
def test_a_late_negation_forbids_the_change(said: str) -> None:
    assert shown(said, after("set_reminder", number=2)) in {"-", "?"}


def test_an_alarms_title_calls_it_an_alarm() -> None:
    assert ["Alarm", "Wecker"] == [title(ALARM, language) for language in ("en", "de")]


@pytest.mark.parametrize(
    ("said", "text"), [("an Olgas Tropfen", "Olgas Tropfen"), ("an den Müll", "an den Müll")]
)
def test_german_an_is_kept_only_where_a_case_depends_on_it(said: str, text: str) -> None:
    assert text == split(said, "um 19 Uhr", "de").text


@pytest.mark.parametrize(
    ("said", "expected"),
    [
        ("take the foil off, Jo found some in the cupboard", ["the foil"]),
        ("nimm die Folie runter, Jo hat noch welche gefunden", ["die Folie"]),
        ("take the foil off if Jo found some", []),
        ("don't take the foil off", []),
        ("take the lid off, Jo found some", []),
    ],
)
def test_an_item_is_taken_off_beside_a_remark(said: str, expected: list[str]) -> None:
    items = [Mock(text=text, is_done=False) for text in ("foil", "Folie")]
    reading = reading_of(said, replace(HOME, lists={ListName(SHOPPING): items}))
    calls = reading.calls if reading and not reading.question else ()
    assert [("remove_from_list", each) for each in expected] == [
        (call.tool, call.arguments.get("items")) for call in calls
    ]
