"""Whole turns without a model, judged by what is stored. All sentences are model-written."""

import random
from collections.abc import Callable, Iterator
from dataclasses import dataclass
from itertools import count

import pytest
from anyio.from_thread import BlockingPortal, start_blocking_portal

from agent_app.lists.store import MOST_ITEMS, Edit
from agent_app.reminders.reminder import Reminder
from tests.support.agent import Stage, agent_settings, meta_of, staged

SEED, CASES = 7, 30


@dataclass(frozen=True)
class Stored:
    reminders: list[Reminder]
    items: dict[str, list[str]]

    @property
    def is_empty(self) -> bool:
        return not (self.reminders or self.items)


class Home:
    """An agent, and one conversation with it."""

    def __init__(self, portal: BlockingPortal, stage: Stage) -> None:
        self._call, self._stage, self._services = portal.call, stage, stage.services
        self._conversations = (f"talk-{number}" for number in count())
        self._conversation, self.tool = next(self._conversations), ""

    def say(self, text: str) -> str:
        answer, signals = self._call(self._stage.says, text, self._conversation)
        self.tool = meta_of(signals).get("tool")
        return answer

    def stored(self) -> Stored:
        lists = self._call(self._services.lists.all)
        items = {name.key: [i.text for i in own if not i.is_done] for name, own in lists.items()}
        return Stored(self._call(self._services.reminders.listing, "test"), items)

    def local(self, reminder: Reminder, form: str) -> str:
        return f"{reminder.due_at.astimezone(self._services.reminders.now().tzinfo):{form}}"

    def begin_anew(self) -> None:
        for reminder in self.stored().reminders:
            self._call(self._services.reminders.cancel, reminder)
        for items in self._call(self._services.lists.all).values():
            for item in items:
                self._call(self._services.lists.edit_item, Edit.REMOVE, item.id)
        self._conversation = next(self._conversations)


@pytest.fixture(scope="module")
def running(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Home]:
    settings = agent_settings(tmp_path_factory.mktemp("household"), time_zone="Asia/Tokyo")
    with (
        start_blocking_portal() as portal,
        portal.wrap_async_context_manager(staged(settings)) as stage,
    ):
        yield Home(portal, stage)


@pytest.fixture
def home(running: Home) -> Home:
    running.begin_anew()
    return running


Check = Callable[[Home, Stored], bool]


def has_item(key: str, item: str) -> Check:
    return lambda _, stored: item in stored.items.get(key, ())


def has_timer(seconds: int) -> Check:
    return lambda _, stored: any(each.seconds == seconds for each in stored.reminders)


def rings(clock: str, text: str) -> Check:
    return lambda home, stored: any(
        (home.local(each, "%H:%M"), each.text) == (clock, text) for each in stored.reminders
    )


def repeats(part: str) -> Check:
    return lambda _, stored: any(part in (each.rule or "") for each in stored.reminders)


def keeps(words: str) -> Check:
    """The words are in a reminder's text or a name, where the owner will read them."""
    return lambda _, stored: any(words in each.text for each in stored.reminders)


def never(_home: Home, _stored: Stored) -> bool:
    return False


def is_on_a_friday(home: Home, stored: Stored) -> bool:
    return any(
        home.local(each, "%a") == "Fri" and each.kind == "reminder" for each in stored.reminders
    )


def is_in_another_zone(home: Home, stored: Stored) -> bool:
    """Nairobi is six hours behind Tokyo all year."""
    return any(home.local(each, "%H:%M") in {"02:00", "12:15"} for each in stored.reminders)


# By language: requests that work, with what they store.
REQUESTS = {
    "en": {
        "put capers on the deli list": has_item("deli", "capers"),
        "could you add leeks to my shopping list": has_item("shopping", "leeks"),
        "we're out of mustard": has_item("shopping", "mustard"),
        "set a timer for 9 minutes": has_timer(540),
        "start a 4 minute tea timer": has_timer(240),
        "remind me at 8pm to water the ferns": rings("20:00", "water the ferns"),
        "remind me to ring Sam at 8pm": rings("20:00", "ring Sam"),
        "wake me at 6:15": rings("06:15", ""),
    },
    "de": {
        "setz Kapern auf die Einkaufsliste": has_item("shopping", "Kapern"),
        "wir haben keinen Senf mehr": has_item("shopping", "Senf"),
        "stell einen Timer auf 9 Minuten": has_timer(540),
        "erinnere mich um 20 Uhr an die Farne": rings("20:00", "an die Farne"),
        "weck mich um 6:15": rings("06:15", ""),
    },
}
JOINTS = {"en": (" and ", ", and then ", ". Also ", ", "), "de": (" und ", ", und dann ", ". ")}
# Words to append, with what must hold if anything is stored.
QUALIFIERS = {
    "en": {
        " every day": repeats("DAILY"),
        " every day except Sunday": repeats("MO,TU,WE,TH,FR,SA"),
        " on Friday": is_on_a_friday,
        " Nairobi time": is_in_another_zone,
        " or at 9pm": never,
        " but not the green one": keeps("but not the green one"),
        " if it rains": keeps("if it rains"),
        " unless Tom has done it": keeps("unless Tom has done it"),
        " when the guests leave": keeps("when the guests leave"),
        " and tell me a joke": never,
        " and what is the capital of Peru": never,
        ", no wait, don't": never,
    },
    "de": {
        " jeden Tag": repeats("DAILY"),
        " am Freitag": is_on_a_friday,
        " oder um 21 Uhr": never,
        ", aber nicht die grüne": keeps("aber nicht die grüne"),
        ", wenn es regnet": keeps("wenn es regnet"),
        " und erzähl mir einen Witz": never,
        ", nein doch nicht": never,
    },
}


def test_the_requests_work_alone(home: Home) -> None:
    for said, check in (REQUESTS["en"] | REQUESTS["de"]).items():
        home.begin_anew()
        answer = home.say(said)
        assert check(home, home.stored()), (said, answer)


def test_a_qualifier_changes_what_is_stored_or_nothing_is(home: Home) -> None:
    cases = [
        (request + words, check)
        for language, requests in REQUESTS.items()
        for request in requests
        for words, check in QUALIFIERS[language].items()
    ]
    wrong = {}
    for said, check in random.Random(SEED).sample(cases, CASES):
        home.begin_anew()
        answer, stored = home.say(said), home.stored()
        if not (stored.is_empty or check(home, stored)):
            wrong[said] = answer
    assert not wrong, "\n".join(f"{said} => {answer!r}" for said, answer in wrong.items())


def test_two_requests_are_both_done_or_neither_is(home: Home) -> None:
    chance, wrong, done = random.Random(SEED), {}, 0
    for _ in range(CASES):
        language = chance.choice([*REQUESTS])
        (first, one), (second, other) = chance.sample([*REQUESTS[language].items()], 2)
        home.begin_anew()
        answer = home.say(said := first + chance.choice(JOINTS[language]) + second)
        stored = home.stored()
        done += not stored.is_empty
        if not (stored.is_empty or (one(home, stored) and other(home, stored))):
            wrong[said] = answer
    assert not wrong, "\n".join(f"{said} => {answer!r}" for said, answer in wrong.items())
    assert done > 0.9 * CASES


def test_a_list_is_filled_by_one_sentence_up_to_its_limit(home: Home) -> None:
    items = [f"jam number {number}" for number in range(MOST_ITEMS + 1)]
    assert str(MOST_ITEMS) in home.say(f"put {', '.join(items)} on the shopping list")
    assert home.stored().is_empty
    home.say(f"put {', '.join(items[1:])} on the shopping list")
    assert {"shopping": items[1:]} == home.stored().items


def test_a_missing_value_is_asked_for(home: Home) -> None:
    assert ("What shall I put on the list?", "add_to_list") == (
        home.say("start a camping list"),
        home.tool,
    )
    home.say("pegs and a torch")
    assert {"camping": ["pegs", "a torch"]} == home.stored().items


def test_a_yes_goes_ahead_without_the_unread_words(home: Home) -> None:
    question = home.say("add eggs to the list if it rains")
    assert "“if it rains”" in question
    assert "Shall I add to the list (eggs) anyway?" in question
    assert home.stored().is_empty
    home.say("yes")
    assert {"shopping": ["eggs"]} == home.stored().items


def test_a_shopping_trip(home: Home) -> None:
    for said in (
        "we're out of milk and dishwasher tabs",
        "and potatoes",
        "no not potatoes, sweet potatoes",
        "got the milk",
    ):
        home.say(said)
    assert {"shopping": ["dishwasher tabs", "sweet potatoes"]} == home.stored().items


def test_a_timer_in_the_kitchen(home: Home) -> None:
    for said in (
        "eggs 6 min",
        "make it 7",
        "give them another minute",
        "tell Tom dinner is at seven",
        "pause the eggs",
    ):
        home.say(said)
    assert [("eggs", 480, True)] == [
        (e.text, e.seconds, e.is_paused) for e in home.stored().reminders
    ]
