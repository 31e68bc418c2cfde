"""Telling, correcting, asking and forgetting among ten unrelated memories, without a model."""

import asyncio
from collections.abc import Callable, Iterator
from contextlib import AsyncExitStack
from uuid import uuid4

import pytest

from bench.conversation.player import player
from bench.relevance import SETS

OTHERS = [text for each in SETS["held-out"].values() for text in [*each["memories"]][:5]]
PLUMBER = "Remember that the plumber comes on Monday at 10"

Say = Callable[..., tuple[str, list[str]]]


@pytest.fixture(scope="module")
def say() -> Iterator[Say]:
    """Says sentences in one conversation, and after None in a new one; returns the last answer and
    the facts that were stored.
    """

    async def talk(*texts: str | None) -> tuple[str, list[str]]:
        conversation, answer = uuid4().hex, ""
        for text in texts:
            conversation = conversation if text else uuid4().hex
            answer = (await stage.says(text, conversation))[0] if text else ""
        stored = await memory.listing()
        assert {*OTHERS} <= {each.text for each in stored}
        new = [each for each in stored if each.text not in OTHERS]
        for each in new:
            await memory.forget(each.id)
        return answer, [each.text for each in new]

    with asyncio.Runner() as runner:
        stack = AsyncExitStack()
        stage = runner.run(stack.enter_async_context(player())).stage
        memory = stage.services.memory
        runner.run(memory.add_many([("fact", text, "test", None) for text in OTHERS]))
        yield lambda *texts: runner.run(talk(*texts))
        runner.run(stack.aclose())


@pytest.mark.parametrize(
    ("texts", "fact"),
    [
        ((PLUMBER, "no, he comes on Tuesday"), "the plumber comes on Tuesday at 10"),
        ((PLUMBER, "actually it's Friday"), "the plumber comes on Friday at 10"),
        ((PLUMBER, "nein, am Dienstag", "no, at 11"), "the plumber comes on Tuesday at 11"),
        ((PLUMBER, "make that 11"), "the plumber comes on Monday at 11"),
        (
            (PLUMBER, None, "actually the plumber comes on Friday"),
            "the plumber comes on Friday at 10",
        ),
        (
            ("merk dir, dass der Maler am Montag um 10 kommt", "nein, am Dienstag"),
            "der Maler am Dienstag um 10 kommt",
        ),
        (("remember that lab-1 is in the cellar", "no, lab-2"), "lab-2 is in the cellar"),
        (
            ("remember that my favourite tea is mint", "remember my favourite tea is now rooibos"),
            "my favourite tea is now rooibos",
        ),
        (("remember that the wifi password is Sommer2027!",), "the wifi password is Sommer2027!"),
        (('remember that the gate sign says "shut!"',), 'the gate sign says "shut!"'),
        (("merk dir: der Code ist 47-11-",), "der Code ist 47-11-"),
        (("the bins go out on Tuesdays, please remember that",), "the bins go out on Tuesdays"),
        (("Oma mag keinen Fisch, merk dir das",), "Oma mag keinen Fisch"),
        (
            ("merk dir, dass die Leiter in der Garage steht", None, "Where is the ladder"),
            "die Leiter in der Garage steht",
        ),
        ((PLUMBER, None, "wann kommt der Klempner?"), "the plumber comes on Monday at 10"),
        (
            (PLUMBER, None, "What do you remember about the plumber?"),
            "the plumber comes on Monday at 10",
        ),
        (
            (PLUMBER, None, "was hast du dir zum Klempner gemerkt?"),
            "the plumber comes on Monday at 10",
        ),
    ],
)
def test_the_answer_shows_the_one_stored_fact(say: Say, texts: tuple[str, ...], fact: str) -> None:
    answer, stored = say(*texts)
    assert [fact] == stored
    assert fact in answer
    assert not [each for each in OTHERS if each in answer]


@pytest.mark.parametrize(
    "texts",
    [
        (PLUMBER, None, "Forget about the plumber"),
        (PLUMBER, None, "vergiss den Klempner"),
        (PLUMBER, "no, Friday", "forget that"),
    ],
)
def test_forget_takes_the_one_that_fits(say: Say, texts: tuple[str, ...]) -> None:
    answer, stored = say(*texts)
    assert [] == stored
    assert "the plumber comes" in answer


def test_a_correction_of_something_else_changes_no_fact(say: Say) -> None:
    _, stored = say(PLUMBER, "list machines", "no, Tuesday")
    assert ["the plumber comes on Monday at 10"] == stored


@pytest.mark.parametrize("text", ["What do you remember about my bike?", "forget about the roofer"])
def test_an_unknown_topic_lists_nothing(say: Say, text: str) -> None:
    assert say(text)[0].startswith("I remember nothing about that")


def test_an_unknown_ladder_is_not_the_leader(say: Say) -> None:
    assert "computers are ready" not in say("Where is the ladder")[0]
