"""The tools of memory, over a real one that searches by words."""

import asyncio
from pathlib import Path

import pytest

from agent_app.errors import ToolFailed, UnknownMemory
from agent_app.memory.corrections import corrects, rivals
from agent_app.memory.embedder import choose_embedder
from agent_app.memory.facts import Memory
from agent_app.storage.store import Store
from agent_app.tools.memory import make_tools
from fleet.home.settings import Settings
from tests.support.agent_gate import ME


def test_what_is_near_can_be_forgotten_by_its_number(tmp_path: Path) -> None:
    """The numbers that are shown where a text does not name one are those that do."""

    async def go() -> None:
        store = Store(tmp_path / "agent.db")
        embedder = choose_embedder(Settings(home=tmp_path, embedder="off"))
        memory = Memory(store, embedder, tmp_path / "memory")
        await memory.start()
        tools = {tool.name: tool for tool in make_tools(memory)}

        async def say(name: str, text: str) -> str:
            return (await tools[name].run({"text": text}, ME)).text

        try:
            await say("remember", "the fan is loud")
            await say("remember", "the fan is new")
            with pytest.raises(ToolFailed, match=r"#2 .* the fan is new"):
                await say("forget", "fan")
            assert "Forgotten: the fan is …" == await say("forget", "number 2")
            with pytest.raises(UnknownMemory):
                await say("forget", "2")
            await say("remember", "lab-1 hums loudly")
            assert "Shall I forget “lab-1 hums loudly”?" in await say("forget", "lab-1")
            assert "Shall I forget “the fan is loud”?" in await say("forget", "the fan is broken")
            with pytest.raises(ToolFailed, match="nothing to forget"):
                await say("forget", "the boiler man")
            assert "Forgotten: the fan is …" == await say("forget", "the fan")
        finally:
            await memory.close()
            store.close()

    asyncio.run(go())


@pytest.mark.parametrize(
    ("new", "old", "expected"),
    [
        ("the spare key hangs in the shed", "The spare key is in the pantry.", True),
        ("the spare key is now behind the door", "the spare key hangs in the pantry", True),
        ("der Schlüssel im Schuppen hängt", "der Schlüssel in der Küche hängt", True),
        ("der Schlüssel liegt im Schuppen", "der Schlüssel unter der Matte liegt", True),
        ("der Schlüssel im Schuppen liegt", "der Schlüssel liegt unter der Matte", True),
        ("the password of the router is b", "the password of the router is a", True),
        ("the spare key hangs in the pantry", "the spare key is in the pantry", False),
        ("the spare key hangs in the shed", "the spare bulb hangs in the pantry", False),
        ("a printer is in the office", "a printer is in the cellar", False),
        ("there is a fan in the shed", "there is a fan in the cellar", False),
        ("no, the key is under the mat, not in the shed", "the key is in the shed", True),
        ("the key is under the mat, not in the shed", "the key is in the kitchen", False),
        ("der Schlüssel liegt im Flur, nicht im Keller", "der Schlüssel liegt im Keller", True),
        ("the key is in the hall", "the key is in the shed and the saw in the cellar", False),
        ("the key is in the hall", "The key is in the shed. Mind the dog.", False),
        ("my favourite tea is now rooibos", "my favourite tea is peppermint", True),
        ("mein Lieblingstee jetzt Rooibos ist", "mein Lieblingstee ist Pfefferminze", True),
        ("my favourite film is Up", "my favourite tea is peppermint", False),
        ("Anna's favourite tea is rooibos", "my favourite tea is peppermint", False),
        ("the shed lock code is 2580", "the bike lock code is 4711", False),
        ("node 3 is loud", "node 3 is old", False),
        ("the password of the router is b", "the password of the printer is a", False),
    ],
)
def test_only_what_cannot_be_true_at_once_is_a_rival(new: str, old: str, expected: bool) -> None:
    """One place for one thing; but a machine may be loud and old."""
    assert expected == rivals(new, old)


@pytest.mark.parametrize(
    ("new", "old", "expected"),
    [
        ("the key is now in the shed", "the key is in the hall", True),
        ("the key is in the shed, not in the hall", "the key is in the hall", True),
        ("der Schlüssel jetzt im Flur liegt", "der Schlüssel im Keller liegt", True),
        ("the party is now on Sunday", "the party is on Saturday", True),
        ("the key is in the shed", "the key is in the hall", False),
        ("the party is now in the garden", "the party is on Saturday at 8", False),
        ("the party is now on Sunday", "the party is on Saturday at 8", False),
        ("the exam is now in room 12", "the exam is on 4 May", False),
        ("the party is now in the garden", "the party is in the hall on Saturday", False),
        ("Anna is now in love with Tom", "Anna is in hospital", False),
    ],
)
def test_only_the_owner_replaces_a_fact(new: str, old: str, expected: bool) -> None:
    assert expected == corrects(new, old)


def test_a_corrected_fact_replaces_the_old_one(tmp_path: Path) -> None:
    """It is said what is replaced, and that is recalled no more."""

    async def go() -> None:
        store = Store(tmp_path / "agent.db")
        embedder = choose_embedder(Settings(home=tmp_path, embedder="off"))
        memory = Memory(store, embedder, tmp_path / "memory")
        await memory.start()
        tools = {tool.name: tool for tool in make_tools(memory)}
        try:
            for text in ("the spare key hangs in the pantry", "the pantry has a new lamp"):
                await tools["remember"].run({"text": text}, ME)
            said = await tools["remember"].run({"text": "the spare key now hangs in the shed"}, ME)
            assert "replaces: “the spare key hangs in the pantry”" in said.text
            found = await memory.search("where is the spare key of the pantry")
            assert ["the spare key now hangs in the shed", "the pantry has a new lamp"] == [
                each.text for each in found
            ]
        finally:
            await memory.close()
            store.close()

    asyncio.run(go())


def test_where_a_machine_stands_is_said_in_the_owners_words(tmp_path: Path) -> None:
    """Of all that is remembered of it the place is told; without one, how to tell it."""

    async def go() -> None:
        store = Store(tmp_path / "agent.db")
        embedder = choose_embedder(Settings(home=tmp_path, embedder="off"))
        memory = Memory(store, embedder, tmp_path / "memory")
        await memory.start()
        tools = {tool.name: tool for tool in make_tools(memory)}
        german = ME.model_copy(update={"language": "de"})
        try:
            unknown = await tools["where"].run({"machine": "lab-1"}, ME)
            assert "You have not told me where lab-1 stands" in unknown.text
            for text in ("lab-1 has a loud fan", "lab 1 stands in the kitchen", "lab-11 is in bed"):
                await tools["remember"].run({"text": text}, ME)
            known = await tools["where"].run({"machine": "lab-1"}, german)
            assert "Du hast mir gesagt: „lab 1 stands in the kitchen“" == known.text
            told = await tools["recall"].run({"text": "fan"}, ME)
            assert "I know: “lab-1 has a loud fan”" == told.text
        finally:
            await memory.close()
            store.close()

    asyncio.run(go())
