"""The tools for lists on a real database: what is stored, and what is said about it."""

import asyncio
from collections.abc import Iterator
from contextlib import closing
from pathlib import Path

import pytest

from agent_app.approvals.tool import tool
from agent_app.errors import ToolRefused
from agent_app.events import Hub
from agent_app.lists.store import MOST_ITEMS, MOST_LISTS, Lists
from agent_app.lists.words import ListName
from agent_app.records import Caller, ToolResult
from agent_app.storage.store import Store
from agent_app.tools.lists import ListTools
from fleet.home.keys import KeyRole
from standalone.base.errors import InvalidRequest
from tests.support.agent import agent_settings, staged
from tests.support.household_reader import call_in

OWNER = Caller(conversation="main", turn="1", requester="owner", role=KeyRole.OPERATOR)


@pytest.fixture
def lists(tmp_path: Path) -> Iterator[Lists]:
    with closing(Store(tmp_path / "agent.db")) as store:
        yield Lists(store, Hub())


def say(lists: Lists, text: str, **caller: object) -> str:
    found = call_in(text)
    [called] = [each for each in ListTools(lists).tools() if each.name == found.tool]
    by = OWNER.model_copy(update={"language": found.language, **caller})
    return asyncio.run(called.run(found.arguments, by)).text


def call(lists: Lists, name: str, **arguments: str) -> ToolResult:
    [called] = [each for each in ListTools(lists).tools() if each.name == name]
    return asyncio.run(called.run(arguments, OWNER))


def stored(lists: Lists) -> dict[str, list[str]]:
    found = asyncio.run(lists.all()).items()
    return {name.key: ["✓" * i.is_done + i.text for i in items] for name, items in found}


def test_each_answer_shows_what_was_stored(lists: Lists) -> None:
    dialogue = {
        "add Milk, eggs and milk to the list": "Added “Milk” and “eggs” to the shopping list.",
        "setz MILK und Tee auf die Einkaufsliste": (
            "Ich habe „Tee“ auf die Einkaufsliste gesetzt. Schon auf der Einkaufsliste: „Milk“."
        ),
        "tick off the egg and ham": (
            "Ticked off “eggs” on the shopping list. I did not find “ham” on the shopping list."
        ),
        "tick off eggs": "Already ticked off on the shopping list: “eggs”.",
        "what is on the shopping list": "On the shopping list:\n- Milk\n- Tee",
        "are milk and eggs on the list": (
            "On the shopping list: “Milk”. Already ticked off on the shopping list: “eggs”."
        ),
        "untick eggs": "Put “eggs” back on the shopping list.",
        "remove milk from the list": "Removed “Milk” from the shopping list.",
        "hak Tee ab": "Ich habe „Tee“ auf der Einkaufsliste abgehakt.",
        "which lists are there": "Your lists:\n- shopping list: 1 open",
    }
    assert dialogue == {text: say(lists, text) for text in dialogue}
    assert {"shopping": ["eggs", "✓Tee"]} == stored(lists)
    assert "Removed “Tee” from the shopping list." == say(lists, "clear the ticked items")
    assert say(lists, "delete the list").startswith("Nothing was removed. To empty the shopping")
    assert "Removed “eggs” from the shopping list." == say(lists, "clear the shopping list")
    assert "The shopping list is empty." == say(lists, "read the list")


def test_no_name_means_the_conversations_last_list_also_after_a_restart(lists: Lists) -> None:
    say(lists, "put socks on my Packing list")
    with closing(Store(lists.store.path)) as store:
        again = Lists(store, Hub())
        assert "Added “a hat” to the Packing list." == say(again, "add a hat to the list")
        say(again, "add tea to the list", conversation="other")
        say(again, "tick off tea")
    assert {"shopping": ["✓tea"], "packing": ["socks", "a hat"]} == stored(lists)


def test_a_ticked_item_returns_and_an_unclear_one_stays(lists: Lists) -> None:
    for text in ("add tea, apple juice and orange juice to the list", "tick off tea"):
        say(lists, text)
    say(lists, "add Tea to the list")
    assert "I left them as they are" in say(lists, "remove the juice from the list")
    assert {"shopping": ["apple juice", "orange juice", "Tea"]} == stored(lists)


@pytest.mark.parametrize(
    ("said", "items"),
    [
        ("Ben and Jerry's", ["Ben and Jerry's"]),
        ("milk, ben and jerrys and tea", ["milk", "ben and jerrys", "tea"]),
        ("tea and Green & Black’s chocolate", ["tea", "Green & Black’s chocolate"]),
        ("Milk and Anna's cake", ["Milk", "Anna's cake"]),
        ("no-name cola and thank you cards", ["no-name cola", "thank you cards"]),
        ("ask Tom if we may borrow the ladder", ["ask Tom if we may borrow the ladder"]),
        ('"those things"', ["those things"]),
    ],
)
def test_an_item_stays_whole(lists: Lists, said: str, items: list[str]) -> None:
    call(lists, "add_to_list", items=said)
    assert {"shopping": items} == stored(lists)


@pytest.mark.parametrize(
    "arguments",
    [
        {"items": "those things"},
        {"items": "jam and the other stuff"},
        {"items": "what I need for that"},
        {"items": "we're out of jam"},
        {"items": "jam and remind me to call Anna"},
        {"items": "die Sachen dafür"},
        {"items": "jam", "list": "out"},
        {"items": "jam", "list": "that list"},
    ],
)
def test_pointers_and_noise_are_refused(lists: Lists, arguments: dict[str, str]) -> None:
    assert "I cannot tell which" in call(lists, "add_to_list", **arguments).text
    assert {} == stored(lists)


def test_what_is_stored_can_be_named_however_it_reads(lists: Lists) -> None:
    asyncio.run(lists.add(ListName("out", "out"), ["those things", "salt and pepper", "salt"]))
    call(lists, "tick_off", items="salt and pepper and those things", list="out")
    assert {"out": ["✓those things", "✓salt and pepper", "salt"]} == stored(lists)


def test_names_and_items_match_whole_words(lists: Lists) -> None:
    call(lists, "add_to_list", items="toaster, pine, buttermilk, C++ primer", list="C++")
    call(lists, "add_to_list", items="LINQ", list="the c# list")
    assert not call(lists, "remove_from_list", items="toast, pin, milk, C#", list="C++").ok
    assert {"c++": ["toaster", "pine", "buttermilk", "C++ primer"], "c#": ["LINQ"]} == stored(lists)


def test_an_item_is_replaced_in_its_place(lists: Lists) -> None:
    call(lists, "add_to_list", items="leeks, rice, tea")
    replaced = call(lists, "replace_on_list", old="leek", new="onions and garlic")
    assert "Replaced “leeks” with “onions” and “garlic” on the shopping list." == replaced.text
    assert call(lists, "replace_on_list", old="rice", new="Tea").ok
    assert not call(lists, "replace_on_list", old="ham", new="jam").ok
    assert {"shopping": ["onions", "tea", "garlic"]} == stored(lists)


def test_one_call_fills_a_list_and_another_ticks_it_off(lists: Lists) -> None:
    items = [f"a large jar of preserve number {n}" for n in range(MOST_ITEMS)]
    call(lists, "add_to_list", items=", ".join(items))
    call(lists, "tick_off", items=", ".join(items))
    assert {"shopping": [f"✓{item}" for item in items]} == stored(lists)


def test_an_item_is_no_markup(lists: Lists) -> None:
    say(lists, "add **[eggs](x)** to the list")
    assert (say(lists, "read the list")).endswith(r"- \*\*\[eggs\](x)\*\*")


def test_a_limit_is_stated_and_stores_nothing(lists: Lists) -> None:
    asyncio.run(lists.add(None, [f"item {n}" for n in range(MOST_ITEMS - 1)]))
    for n in range(MOST_LISTS - 1):
        asyncio.run(lists.add(ListName(str(n), str(n)), ["tea"]))
    before = stored(lists)
    with pytest.raises(InvalidRequest, match="at most 200 open items"):
        say(lists, "add tea and jam to the list")
    with pytest.raises(InvalidRequest, match="at most 50 lists"):
        say(lists, "add socks to my packing list")
    assert before == stored(lists)


@pytest.mark.parametrize("text", ["add jam to the list", "tick off tea", "clear the list"])
def test_untrusted_text_changes_no_list(lists: Lists, text: str) -> None:
    say(lists, "add tea to the list")
    with pytest.raises(ToolRefused):
        say(lists, text, tainted=True)
    assert {"shopping": ["tea"]} == stored(lists)


def test_the_todo_command_also_shows_an_operators_own_tasks(lists: Lists) -> None:
    @tool()
    async def todo(*_: object) -> ToolResult:
        return ToolResult(ok=True, text="Nothing needs you.")

    both = ListTools(lists).added_to(todo)
    say(lists, "add call the vet to my to-do list")
    viewer = OWNER.model_copy(update={"role": KeyRole.VIEWER})
    assert (
        "On the to-do list:\n- call the vet\n\nNothing needs you."
        == asyncio.run(both.run({}, OWNER)).text
    )
    assert "Nothing needs you." == asyncio.run(both.run({}, viewer)).text


def test_the_agent_keeps_a_list_in_mid_conversation_without_a_model(tmp_path: Path) -> None:
    async def talk() -> list[str]:
        async with staged(agent_settings(tmp_path)) as stage:
            for text in (
                "how long should pasta boil?",
                "and put parmesan, htop and Nutela on my shopping list",
                "don't put jam on the list",
                "und Eier auf die Einkaufsliste setzen",
                "ok tick off the parmesan",
            ):
                await stage.says(text)
            items = (await stage.services.lists.read(None)).items
            return ["✓" * item.is_done + item.text for item in items]

    assert ["✓parmesan", "htop", "Nutela", "Eier"] == asyncio.run(talk())
