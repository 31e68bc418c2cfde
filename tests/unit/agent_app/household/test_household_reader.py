"""The household's reader, by n-grams alone. All sentences are model-written and model-labelled."""

import asyncio
from collections.abc import Iterator
from contextlib import closing
from dataclasses import replace
from datetime import UTC, datetime, timedelta
from pathlib import Path

import pytest
import yaml

from agent_app.household.interpreter import Interpreter
from agent_app.household.objections import objection
from agent_app.household.reading import Before, Reading, Situation, call_of
from agent_app.household.scores import Scores
from agent_app.household.sentence import Sentence
from agent_app.intents.results import Match
from agent_app.lists.store import Item
from agent_app.lists.words import SHOPPING, ListName
from agent_app.memory.embedder import LazyEmbedder
from agent_app.reminders.reminder import Reminder

TABLES = yaml.safe_load((Path(__file__).parents[3] / "data/household.yaml").read_text())
NOW = datetime(2027, 1, 8, 12, tzinfo=UTC)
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
GERMAN = {"die", "den", "der", "mich", "um", "ist", "wir", "sind", "bitte", "was", "auf", "vom"}


class Reader:
    """The reader and the check of a model's calls, as plain functions."""

    def __init__(self, runner: asyncio.Runner, interpreter: Interpreter) -> None:
        self._run, self._interpreter = runner.run, interpreter

    def read(self, text: str, situation: Situation = HOME) -> Reading | None:
        return self._run(self._interpreter.read(sentence(text), situation))

    def objection(self, text: str, call: Match, *, is_whole: bool = True) -> str:
        said = sentence(text)
        return self._run(objection(self._interpreter, said, HOME, [call], is_whole=is_whole))


@pytest.fixture(scope="module")
def reader(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Reader]:
    folder = tmp_path_factory.mktemp("household")
    with asyncio.Runner() as runner, closing(LazyEmbedder("off", folder, folder)) as embedder:
        yield Reader(runner, Interpreter(Scores(embedder, folder)))


def sentence(text: str) -> Sentence:
    return Sentence.of(text, "de" if GERMAN & {*text.split()} else "en")


def shown(reading: Reading | None) -> str:
    if reading is None or reading.question:
        return "?" if reading else "-"
    return ", ".join(
        f"{call.tool}({'; '.join(f'{key}={value}' for key, value in call.arguments.items())})"
        for call in reading.calls
    )


@pytest.mark.parametrize("table", TABLES)
def test_a_turn_is_read_with_its_values(reader: Reader, table: str) -> None:
    expected = dict(line.split(" => ") for line in TABLES[table].splitlines())
    assert expected == {said: shown(reader.read(said)) for said in expected}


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
        ("is rice on the list", "then add it", "add_to_list(items=rice)"),
        (
            "start a camping list",
            "tent pegs and a torch",
            "add_to_list(list=camping list; items=tent pegs and a torch)",
        ),
        ("start a camping list", "never mind", "?"),
        ("start a camping list", "what is the capital of Peru", "-"),
        (
            "make a new list with plates and cups",
            "picnic",
            "add_to_list(items=plates and cups; list=picnic list)",
        ),
        ("add eggs to the list if we have none", "yes please", "add_to_list(items=eggs)"),
        ("cancel all alarms except the early one", "yes", "-"),
    ],
)
def test_a_turn_continues_the_last(reader: Reader, first, then, expected) -> None:
    last = reader.read(first)
    after = replace(HOME, before=Before(last.calls, is_done=not last.question))
    assert expected == shown(reader.read(then, after))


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
def test_those_things_are_the_last_answers(reader: Reader, answer, items) -> None:
    situation = replace(HOME, before=Before(answer=answer))
    reading = reader.read("put what I need for that on the list", situation)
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
def test_a_models_call_is_held_to_every_word(reader, said, tool, arguments, is_sound) -> None:
    assert is_sound == (not reader.objection(said, call_of(tool, "en", **arguments)))


def test_a_model_may_answer_two_requests_one_by_one(reader: Reader) -> None:
    said = "add tea to the list and wake me at 6"
    for call in (
        call_of("add_to_list", "en", items="tea"),
        call_of("set_reminder", "en", when="at 6"),
    ):
        assert "" == reader.objection(said, call, is_whole=False)
