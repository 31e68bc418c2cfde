"""Undo, and the question before several deletions: the household's tools on a real database."""

import asyncio
import itertools
import random
import sqlite3
import zipfile
from collections.abc import Iterator
from contextlib import ExitStack, closing
from datetime import UTC, datetime, timedelta
from pathlib import Path
from typing import Any

import pytest

from agent_app.errors import ToolRefused
from agent_app.events import Hub
from agent_app.lists.store import Lists
from agent_app.lists.words import list_named
from agent_app.memory.conversation import ConversationLog
from agent_app.memory.embedder import LazyEmbedder
from agent_app.memory.facts import Memory
from agent_app.memory.snapshots import Snapshots
from agent_app.records import Caller, ToolResult
from agent_app.reminders.book import Reminders
from agent_app.storage.migrations import SCHEMA_DIR
from agent_app.storage.store import Store
from agent_app.tools import memory as memory_tools
from agent_app.tools.lists import ListTools
from agent_app.tools.reminders import ReminderTools
from agent_app.tools.undo_household import UndoTools, household_journal
from agent_app.undo.wording import report
from fleet.home.keys import Keyring, KeyRole
from tasks.backups.databases import databases_of
from tests.support.agent import agent_settings, staged

MONDAY = datetime(2027, 3, 1, 12, tzinfo=UTC)
NOTHING = "There is nothing to undo."


class Home:
    """The stores and their tools, with a clock that the test moves."""

    def __init__(self, folder: Path, runner: asyncio.Runner) -> None:
        self.settings, self.do, self.now = agent_settings(folder), runner.run, MONDAY
        self._turns, self._open = itertools.count(), ExitStack()
        self.restart()

    def restart(self) -> None:
        self.close()
        folder = self.settings.agent_dir
        self.store = self._open.enter_context(closing(Store(folder / "agent.db")))
        self.lists = Lists(self.store, Hub())
        self.reminders = Reminders(self.store, self.lists.hub, lambda: self.now)
        self.memory = Memory(self.store, LazyEmbedder("off", folder, folder), folder / "memory")
        self.journal = household_journal(self.reminders, self.memory, Keyring(self.settings))
        self.journal.now = lambda: self.now
        self.do(self.journal.start())
        self.do(self.memory.start())
        self._open.callback(lambda: self.do(self.memory.close()))
        undo = UndoTools(self.journal, ConversationLog(self.store))
        tools = [*ListTools(self.lists).tools(), *ReminderTools(self.reminders).tools()]
        tools += memory_tools.make_tools(self.memory)
        self._tools = {each.name: each for each in [*map(undo.recorded, tools), *undo.tools()]}

    def close(self) -> None:
        self._open.close()

    def call(self, tool: str, by: dict[str, Any] | None = None, **given: Any) -> ToolResult:
        usual = {"conversation": "main", "requester": "anna", "turn": str(next(self._turns))}
        caller = Caller(role=KeyRole.OPERATOR, **usual | (by or {}))
        return self.do(self._tools[tool].run(given, caller))

    def undo(self, by: dict[str, Any] | None = None, **given: Any) -> str:
        """No conversation is stored here, so every change is asked about; the answer is yes."""
        asked = self.call("undo_household", by, **given)
        return (self.call("confirm_deletion", by) if "fix" in asked.data else asked).text

    def undo_own(self) -> str:
        """Undo Anna's latest step, as the API does."""
        anna = Caller(conversation="", turn="", requester="anna")
        undone = self.do(self.journal.undo(anna, lambda each: each.step.asker == "anna"))
        assert undone
        return report(self.journal.subjects, undone, "en")

    def wait(self, **length: float) -> None:
        self.now += timedelta(**length)
        self.do(self.reminders.ring_due())
        self.do(self.journal.expire())

    @property
    def items(self) -> list[str]:
        lists = self.do(self.lists.all()).values()
        return ["✓" * item.is_done + item.text for items in lists for item in items]

    @property
    def rows(self) -> list[tuple[Any, ...]]:
        queries = ("* FROM list_items", "* FROM reminders", "* FROM memories")
        found = (self.do(self.store.execute(f"SELECT {each} ORDER BY id")) for each in queries)
        return [tuple(row) for rows in found for row in rows]

    @property
    def set(self) -> list[Any]:
        return self.do(self.reminders.listing("anna"))


BEN = {"requester": "ben"}


@pytest.fixture
def home(tmp_path: Path) -> Iterator[Home]:
    with asyncio.Runner() as runner, closing(Home(tmp_path, runner)) as made:
        yield made


def test_each_undo_goes_one_request_further_back_also_after_a_restart(home: Home) -> None:
    home.call("add_to_list", items="jam, tea and rice")
    home.call("tick_off", items="tea")
    home.call("remove_from_list", {"turn": "both"}, items="jam")
    home.call("set_timer", {"turn": "both"}, duration="4 minutes", name="eggs")
    home.restart()
    said = home.undo()
    assert said.startswith("Brought back “jam” on the shopping list. Took away Timer “eggs”")
    assert (["jam", "✓tea", "rice"], []) == (home.items, home.set)
    assert "As it was before: “tea” on the shopping list." == home.undo()
    assert "Wieder entfernt: „jam“, „tea“ und „rice“ auf der Einkaufsliste." == home.undo(
        by={"language": "de"}
    )
    assert home.undo().startswith(NOTHING)


@pytest.mark.parametrize("seed", range(3))
def test_undoing_all_passes_through_every_earlier_state(home: Home, seed: int) -> None:
    chance, states = random.Random(seed), [home.rows]
    for _ in range(40):
        one, other = chance.sample(["jam", "tea", "rice"], 2)
        tool, given = chance.choice(
            [
                *[("add_to_list", {"items": f"{one} and {other}"})] * 2,
                ("tick_off", {"items": one}),
                ("remove_from_list", {"items": one}),
                ("replace_on_list", {"old": one, "new": other}),
                ("clear_list", {"list": "shopping"}),
                ("set_timer", {"duration": "5 minutes", "name": one}),
                ("pause_timer", {"which": one}),
                ("set_reminder", {"when": "every Friday at 18:00", "text": one}),
                ("skip_reminder", {"which": one}),
                ("change_reminder", {"which": one, "text": other}),
                ("cancel_reminder", {"which": "all reminders"}),
                ("remember", {"text": f"the {one} is behind the {other}"}),
            ]
        )
        if "fix" in home.call(tool, **given).data:
            home.call("confirm_deletion")
        if home.rows != states[-1]:
            states.append(home.rows)
    assert len(states) > 15
    for earlier in reversed(states[:-1]):
        home.undo()
        assert earlier == home.rows


def test_no_change_is_undone_over_a_later_one(home: Home) -> None:
    home.call("add_to_list", items="jam, tea and rice")
    home.call("remove_from_list", items="rice")
    home.call("add_to_list", BEN, items="Rice")
    home.call("tick_off", BEN, items="tea")
    assert home.undo_own().endswith("“rice” on the shopping list: that has been added again since.")
    assert home.undo_own().startswith(
        "Took away “jam” on the shopping list. "
        "Not undone for “tea” on the shopping list: there has been another change since."
    )
    assert ["✓tea", "Rice"] == home.items


def test_the_latest_change_of_one_kind_can_be_undone(home: Home) -> None:
    home.call("set_timer", duration="4 minutes")
    home.call("add_to_list", items="jam")
    home.undo(what="timer")
    assert (["jam"], []) == (home.items, home.set)


def test_a_changed_series_returns_and_its_missed_rings_stay_silent(home: Home) -> None:
    home.call("set_reminder", when="every day at 19:00", text="bins")
    [series] = home.set
    home.call("change_reminder", which="bins", when="every day at 20:00")
    home.undo()
    assert [series] == home.set
    home.call("cancel_reminder", which="bins")
    home.wait(hours=8)
    assert "tomorrow at 19:00" in home.undo()
    home.wait(seconds=1)
    assert [(series.due_at + timedelta(days=1), None)] == [(e.due_at, e.ring) for e in home.set]


def test_a_ring_does_not_block_an_undo_but_another_persons_change_does(home: Home) -> None:
    in_the_hall = {"conversation": "room-hall"}
    for text in "pills", "bins":
        home.call("set_reminder", in_the_hall, when="every day at 13:00", text=text)
    home.call(
        "change_reminder", {"requester": "viewer:hall@room"}, which="bins", when="today at 15:00"
    )
    home.wait(hours=2)
    assert "another change since" in home.undo_own()
    assert "Took away" in home.undo_own()
    assert ["bins"] == [each.text for each in home.set]


def test_a_timer_that_ran_out_stays_away_and_a_missed_reminder_rings_late(home: Home) -> None:
    home.call("set_reminder", when="at 12:30", text="call the vet")
    home.call("set_timer", duration="4 minutes", name="eggs")
    for which in "vet", "eggs":
        home.call("cancel_reminder", which=which)
    home.wait(hours=1)
    assert home.undo().endswith("its time would have run out by now.")
    home.undo()
    home.wait(seconds=1)
    assert [("call the vet", True)] == [(each.text, each.ring.is_late) for each in home.set]


def test_stopped_rings_return_without_a_second_notification(home: Home) -> None:
    for name in "eggs", "tea":
        home.call("set_timer", duration="4 minutes", name=name)
    home.wait(minutes=4)
    assert home.call("cancel_reminder", which="all timers").ok
    home.undo()
    home.wait(seconds=1)
    assert [True, True] == [bool(each.ring) for each in home.set]
    assert [] == home.do(home.reminders.owing("owes_notification"))


def test_a_memory_returns_with_its_versions_unless_it_was_changed_again(home: Home) -> None:
    def found() -> list[str]:
        return [each.text for each in home.do(home.memory.listing("key"))]

    number = home.call("remember", text="the key is in the shed").data["memory"]
    number = home.call("amend_memory", text="no, in the garage").data["memory"]
    home.call("forget", text=f"#{number}")
    assert "Brought back the memory “the key is in the garage”." in home.undo()
    assert ["the key is in the garage"] == found()
    home.do(home.memory.update(number, "the key is in the car"))
    assert "another change since" in home.undo()
    assert ["the key is in the car"] == found()


def test_what_was_forgotten_is_in_no_new_copy_and_gone_after_a_day(home: Home, tmp_path) -> None:
    def holders() -> list[str]:
        files = (path for path in tmp_path.rglob("*") if path.is_file())
        return [path.name for path in files if b"quokka" in path.read_bytes()]

    number = home.call("remember", text="the safe opens with quokka").data["memory"]
    home.call("forget", text=f"#{number}")
    snapshots = Snapshots(home.store, tmp_path / "snapshots", list, home.memory.reload)
    home.do(snapshots.save("since"))
    with zipfile.ZipFile(tmp_path / "snapshots/since.zip") as archive:
        assert not any(b"quokka" in archive.read(name) for name in archive.namelist())
    databases_of(home.settings)[-1].dump(tmp_path / "backup")
    home.wait(hours=23)
    assert holders()
    home.wait(hours=1)
    assert [] == holders()
    assert home.undo().startswith(NOTHING)


@pytest.mark.parametrize(
    ("tool", "given"),
    [
        ("clear_list", {"list": "shopping"}),
        ("remove_from_list", {"items": "jam and tea"}),
        ("cancel_reminder", {"which": "all timers"}),
        ("forget", {"text": "everything"}),
    ],
)
def test_deleting_several_waits_for_the_askers_own_yes(home: Home, tool: str, given) -> None:
    for name in "jam", "tea":
        home.call("add_to_list", items=name)
        home.call("set_timer", duration="4 minutes", name=name)
        home.call("remember", text=f"Ben likes {name}")
    before = home.rows
    assert home.call(tool, **given).text.startswith("That would delete 2 things: ")
    assert not home.call("confirm_deletion", BEN).ok
    with pytest.raises(ToolRefused):
        home.call("confirm_deletion", {"by_model": True})
    assert before == home.rows
    assert home.call("confirm_deletion").ok
    assert len(before) - 2 == len(home.rows)
    home.undo()
    assert before == home.rows


def test_a_yes_covers_only_what_was_named(home: Home) -> None:
    home.call("add_to_list", items="jam and tea")
    home.call("clear_list", list="shopping")
    home.call("add_to_list", BEN, items="rice")
    assert "3 things" in home.call("confirm_deletion").text
    home.wait(minutes=11)
    assert not home.call("confirm_deletion").ok
    assert ["jam", "tea", "rice"] == home.items


def test_a_model_that_deletes_one_by_one_is_stopped_at_the_second(home: Home) -> None:
    home.call("add_to_list", items="jam, tea and rice")
    for item in "jam", "tea", "rice":
        home.call("remove_from_list", {"turn": "one", "by_model": True}, items=item)
    assert ["tea", "rice"] == home.items
    home.call("confirm_deletion")
    assert [] == home.items
    home.undo()
    assert ["jam", "tea", "rice"] == home.items


def test_a_stored_list_with_signs_keeps_its_name(tmp_path: Path) -> None:
    (scripts := tmp_path / "schema").mkdir()
    for script in SCHEMA_DIR.glob("0*.sql"):
        if script.name < "0140":
            script.copy_into(scripts)
    with closing(Store(tmp_path / "agent.db", scripts=scripts)) as old:
        query = "INSERT INTO list_items (key, name, text) VALUES ('c', 'C++ list', 'ranges')"
        asyncio.run(old.execute(query))
    with closing(Store(old.path)) as store:
        found = asyncio.run(Lists(store, Hub()).read(list_named("my C++ list")))
    assert ["ranges"] == [item.text for item in found.items]


def test_the_chat_asks_deletes_and_undoes(tmp_path: Path) -> None:
    dialogue = [
        ("put jam and tea on the shopping list", "Added", 2),
        ("clear the shopping list", "on the shopping list. Shall I do that?", 2),
        ("no", "", 2),
        ("clear the shopping list", "That would delete 2 things", 2),
        ("yes", "Removed “jam” and “tea”", 0),
        ("undo that", "Brought back “jam” and “tea”", 2),
        ("mach das rückgängig", "Du hast „jam“ und „tea“ auf der Einkaufsliste hinzugefügt.", 2),
        ("ja", "Wieder entfernt", 0),
    ]

    async def talk() -> None:
        async with staged(agent_settings(tmp_path)) as stage:
            for text, answer, count in dialogue:
                assert answer in (await stage.says(text))[0], text
                assert count == len((await stage.services.lists.read(None)).items), text

    asyncio.run(talk())


def test_after_a_conversation_only_the_journal_has_what_was_forgotten(tmp_path: Path) -> None:
    async def talk() -> None:
        async with staged(agent_settings(tmp_path)) as stage:
            for text in (
                "remember that the wifi password is Quokka2027!",
                "what do you remember",
                "forget the wifi password",
                "undo that",
                "forget the wifi password",
                "thanks",
                "undo that",
                "no",
                "set a timer for five minutes",
            ):
                await stage.says(text)

    asyncio.run(talk())
    with closing(sqlite3.connect(tmp_path / "agent/agent.db")) as db:
        lines = [line for line in db.iterdump() if "quokka" in line.lower()]
    assert {'"journal"'} == {line.split()[2] for line in lines}
