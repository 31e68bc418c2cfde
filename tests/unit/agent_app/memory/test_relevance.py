"""A memory is recalled only if it answers the question."""

import asyncio
from pathlib import Path

import pytest

from agent_app.memory.relevance import Question
from tests.support.agent_memory import WordVectors, memory_in

ROUTER = "the router is under the stairs"


@pytest.mark.parametrize(
    ("question", "memory", "cosine", "expected"),
    [
        ("where are the routers?", ROUTER, 0, True),
        ("wo ist der Schluessel", "der Ersatzschlüssel liegt im Flur", 0, True),
        ("which computer makes noise", "lab-3 hums", 0.45, True),
        ("who invented the router", ROUTER, 0.45, False),
        ("wo liegt Bremen", "unser Zahnarzt heißt Brandt", 0.55, False),
        ("is the fan of lab-1 loud", "the fan of lab-2 is loud", 0.9, False),
        ("why does the fan of lab-2 make such noise", "lab-2 has a loud fan", 0, True),
        ("restart lab-2", "lab-2 has a loud fan", 0.7, False),
        ("is it?", ROUTER, 0.9, False),
    ],
)
def test_words_or_meaning_decide(question: str, memory: str, cosine: float, expected: bool) -> None:
    assert expected == Question(question).is_answered_by(memory, cosine)


@pytest.mark.parametrize("others", [0, 9, 200])
def test_the_number_of_memories_does_not_matter(tmp_path: Path, others: int) -> None:
    async def scenario() -> None:
        async with memory_in(tmp_path, WordVectors(works=False), numpy=True) as memory:
            texts = [ROUTER, *(f"the vase is in crate {n}" for n in range(others))]
            await memory.add_many([("fact", text, "anna", None) for text in texts])
            assert [] == await memory.recall("what is the capital of Australia?")
            assert [ROUTER] == [m.text for m in await memory.recall("where is the router")]
            assert [ROUTER] == [m.text for m in await memory.search("router modem switch")]

    asyncio.run(scenario())
