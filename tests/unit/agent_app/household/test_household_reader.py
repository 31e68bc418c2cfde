"""The household reader with n-grams only. All sentences are model-written and model-labelled."""

from dataclasses import replace
from datetime import timedelta
from pathlib import Path

import pytest
import yaml

from agent_app.household.reading import Before, Reading, Situation, call_of
from agent_app.lists.store import Item
from agent_app.lists.words import SHOPPING, ListName
from agent_app.reminders.reminder import Reminder
from tests.support.household_reader import NOW, objection_to, reading_of

TABLES = yaml.safe_load((Path(__file__).parents[3] / "data/household.yaml").read_text())
OWN = {"owner": "", "conversation": "main", "language": "en"}
HOME = Situation(
    NOW,
    reminders=(
        Reminder(
            id=1, kind="timer", text="pasta", seconds=540, due_at=NOW + timedelta(minutes=5), **OWN
        ),
        Reminder(
            id=2, kind="reminder", text="grandma's birthday", due_at=NOW + timedelta(days=6), **OWN
        ),
    ),
    lists={
        ListName(SHOPPING): [
            Item(id=at, text=text, is_done=False)
            for at, text in enumerate(["milk", "toilet roll", "potatoes"])
        ]
    },
    machines=("lab-1", "nas"),
)


def shown(reading: Reading | None) -> str:
    if reading is None or reading.question:
        return "?" if reading else "-"
    return ", ".join(
        f"{call.tool}({'; '.join(f'{key}={value}' for key, value in call.arguments.items())})"
        for call in reading.calls
    )


@pytest.mark.parametrize("table", TABLES)
def test_a_turn_is_read_with_its_values(table: str) -> None:
    expected = dict(line.split(" => ") for line in TABLES[table].splitlines())
    assert expected == {said: shown(reading_of(said, HOME)) for said in expected}


@pytest.mark.parametrize(
    ("first", "then", "expected"),
    [
        (
            "add potatoes to the list",
            "no not potatoes, sweet potatoes",
            "replace_on_list(old=potatoes; new=sweet potatoes)",
        ),
        (
            "add milk to the list",
            "sorry, I meant oat milk",
            "replace_on_list(old=milk; new=oat milk)",
        ),
        (
            "add socks to the packing list",
            "and soap too",
            "add_to_list(items=soap; list=packing list)",
        ),
        ("add socks to the packing list", "and tell me a joke", "-"),
        ("add socks to the packing list", "oops, take that back", "undo_household()"),
        ("add socks to the packing list", "ok read that back", "read_list(list=packing list)"),
        ("lösch den Timer, wir essen um 8", "ja weg damit", "cancel_reminder(which=den Timer)"),
        ("is rice on the list", "then add it", "add_to_list(items=rice)"),
        (
            "start a camping list",
            "tent pegs and a torch",
            "add_to_list(list=camping list; items=tent pegs and a torch)",
        ),
        ("what is 4 inches", "in cm", "convert_units(quantity=4 inches; to=cm)"),
        (
            "remind me at 5 to cook",
            "and on Friday at 9 to row",
            "set_reminder(when=on Friday at 9; text=row)",
        ),
        (
            "any plans on Friday",
            "wake me at 8 that morning",
            "set_reminder(when=at 8 on Friday morning; is_alarm=True)",
        ),
        ("add tea to the list", "wake me at 8 that morning", "?"),
        ("start a camping list", "never mind", "?"),
        ("start a camping list", "what is the capital of Peru", "-"),
        (
            "make a new list with plates and cups",
            "picnic",
            "add_to_list(items=plates and cups; list=picnic list)",
        ),
        ("add eggs to the list if we have none", "yes please", "add_to_list(items=eggs)"),
        ("add eggs to the list if we have none", "yes, all of them", "add_to_list(items=eggs)"),
        (
            "cancel the pasta timer, we eat at 8",
            "yes both",
            "cancel_reminder(which=the pasta timer)",
        ),
        ("cancel all alarms except the early one", "yes", "-"),
        ("give me a timer for the stew for an hour and one for reading for 20 minutes", "yes", "-"),
    ],
)
def test_a_turn_continues_the_last(first, then, expected) -> None:
    last = reading_of(first, HOME)
    after = replace(HOME, before=Before(last.calls, is_done=not last.question))
    assert expected == shown(reading_of(then, after))


@pytest.mark.parametrize(
    ("answer", "items"),
    [
        ("You need:\n- 200 g rice\n- **two eggs**\n- peas", "200 g rice\ntwo eggs\npeas"),
        (
            "The trip is on Monday. Bring a packed lunch, a rain jacket and a hat.",
            "a packed lunch\na rain jacket\na hat",
        ),
        ("Fried rice is quick.", None),
        ("1. Boil the rice for ten minutes in salted water\n2. Serve", None),
    ],
)
def test_those_things_means_the_items_of_the_last_answer(answer, items) -> None:
    situation = replace(HOME, before=Before(answer=answer))
    reading = reading_of("put what I need for that on the list", situation)
    assert (f"add_to_list(items={items})" if items else "?") == shown(reading)


@pytest.mark.parametrize(
    ("said", "tool", "arguments", "is_sound"),
    [
        ("could you have me up at 6", "set_reminder", {"when": "at 6"}, True),
        (
            "don't let me forget the cake at 6",
            "set_reminder",
            {"when": "at 6", "text": "the cake"},
            True,
        ),
        ("sort me out with everything for pancakes", "add_to_list", {"items": "flour, eggs"}, True),
        ("yes please", "cancel_reminder", {"which": "#1"}, True),
        ("I don't need the tea timer any more", "cancel_reminder", {"which": "tea"}, True),
        (
            "tell Tom dinner is at seven",
            "set_reminder",
            {"when": "at seven", "text": "dinner"},
            False,
        ),
        ("pause the tea timer", "cancel_reminder", {"which": "tea timer"}, False),
        ("got the milk and the toilet roll", "add_to_list", {"items": "milk"}, False),
        (
            "remind me at 9 to call the bank tomorrow",
            "set_reminder",
            {"when": "at 9", "text": "call the bank"},
            False,
        ),
        ("add eggs to the list unless it rains", "add_to_list", {"items": "eggs"}, False),
        ("don't add eggs to the list", "add_to_list", {"items": "eggs"}, False),
        ("add tea to the list and wake me at 6", "add_to_list", {"items": "tea"}, False),
    ],
)
def test_a_models_call_must_account_for_every_word(said, tool, arguments, is_sound) -> None:
    assert is_sound == (not objection_to(said, call_of(tool, "en", **arguments), HOME))


def test_a_model_may_answer_two_requests_one_by_one() -> None:
    said = "add tea to the list and wake me at 6"
    for call in (
        call_of("add_to_list", "en", items="tea"),
        call_of("set_reminder", "en", when="at 6"),
    ):
        assert "" == objection_to(said, call, HOME, is_whole=False)
