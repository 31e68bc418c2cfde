"""The vector index is exact, and its file a cache that may be lost or damaged."""

import asyncio
import signal
import sqlite3
from collections.abc import Callable
from contextlib import closing
from pathlib import Path

import numpy as np
import pytest

from agent_app.memory.index import Index, Label, State
from agent_app.memory.probe import Package, Probe
from agent_app.memory.vectors import (
    FAISS,
    Engine,
    FaissEngine,
    NumpyEngine,
    Vectors,
    choose_engine,
    converts_halves,
)
from tests.support.agent_memory import memory_in

ENGINES: list[Callable[[int], Engine]] = [
    NumpyEngine,
    lambda dimension: FaissEngine(dimension, halved=False),
    lambda dimension: FaissEngine(dimension, halved=True),
]
NAMES = ["numpy", "faiss", "faiss-halved"]


def random_vectors(count: int, dimension: int = 48, *, spread: float = 1.0) -> Vectors:
    """Vectors of length 1; with a small spread they are nearly the same."""
    random = np.random.default_rng(7)
    made = random.standard_normal((count, dimension), np.float32) * spread
    made += random.standard_normal(dimension, np.float32) * (1 - spread)
    return made / np.linalg.norm(made, axis=1, keepdims=True)


@pytest.mark.parametrize("spread", [1.0, 0.2, 0.001])
@pytest.mark.parametrize("make", ENGINES, ids=NAMES)
def test_a_search_equals_brute_force(make: Callable[[int], Engine], spread: float) -> None:
    """Every engine finds what comparing with all finds, with filters broad and narrow, also
    among vectors that rounding could not tell apart.
    """
    vectors = random_vectors(3_000, spread=spread)
    engine = make(48)
    engine.add(vectors[:2_000])
    engine.add(vectors[2_000:])
    engine.remove([5, 1_999, 2_500])
    kept = np.delete(vectors, [5, 1_999, 2_500], axis=0)
    np.testing.assert_array_equal(kept, engine.all())
    random = np.random.default_rng(3)
    for share in (None, 0.9, 0.5, 0.1, 0.001, 0.0):
        allowed = None if share is None else random.random(len(kept)) < share
        for query in random_vectors(8, spread=spread):
            scores = kept @ query
            rows = np.arange(len(kept)) if allowed is None else np.flatnonzero(allowed)
            expected = np.sort(scores[rows])[::-1][:20]
            found = engine.search(query, 20, allowed)
            np.testing.assert_allclose(
                np.array([score for _, score in found], np.float32), expected, atol=2e-6
            )
            assert {row for row, _ in found} <= set(rows.tolist())
            assert len(found) == len({row for row, _ in found})


@pytest.mark.parametrize("make", ENGINES, ids=NAMES)
def test_an_empty_engine_finds_nothing(make: Callable[[int], Engine]) -> None:
    """Before the first vector and after the last nothing is found."""
    engine = make(48)
    assert [] == engine.search(random_vectors(1)[0], 5, None)
    engine.add(random_vectors(3))
    engine.remove([0, 1, 2])
    assert [] == engine.search(random_vectors(1)[0], 5, None)
    assert (0, 48) == engine.all().shape
    engine.add(random_vectors(2))
    assert 2 == len(engine.search(random_vectors(1)[0], 5, None))


STATE = State(model="words", dimension=48, changes=9, count=20, total=210)


def saved_index(path: Path) -> Vectors:
    vectors = random_vectors(20)
    index = Index(NumpyEngine(48))
    labels = [Label(kind="fact", machine=f"lab-{number % 3}") for number in range(20)]
    index.add(range(1, 21), labels, vectors)
    index.save(path, STATE)
    return vectors


@pytest.mark.parametrize("make", ENGINES, ids=NAMES)
def test_a_saved_index_is_read_by_every_engine(
    tmp_path: Path, make: Callable[[int], Engine]
) -> None:
    """The file holds vectors, ids and labels, whatever searched them when it was written."""
    vectors = saved_index(tmp_path / "index")
    index = Index(make(48))
    assert index.load(tmp_path / "index", STATE)
    assert 20 == len(index)
    assert 7 == index.search(vectors[6], 1)[0][0]
    found = index.search(vectors[6], 20, machine="lab-1")
    assert {2, 5, 8, 11, 14, 17, 20} == {number for number, _ in found}


@pytest.mark.parametrize(
    "other",
    [
        {"changes": 10},
        {"count": 21},
        {"total": 209},
        {"dimension": 47},
        {"model": "other"},
    ],
)
def test_a_stale_index_is_not_taken(tmp_path: Path, other: dict[str, int | str]) -> None:
    """A file of another model, another dimension or another state of the database is refused."""
    saved_index(tmp_path / "index")
    index = Index(NumpyEngine(48))
    assert not index.load(tmp_path / "index", STATE.model_copy(update=other))
    assert 0 == len(index)


def test_a_damaged_index_is_not_taken(tmp_path: Path) -> None:
    """Cut at any length or with any bit flipped, the file is refused."""
    path = tmp_path / "index"
    saved_index(path)
    whole = path.read_bytes()
    random = np.random.default_rng(5)
    for end in [0, 1, 14, 15, 18, 19, len(whole) - 1, *random.integers(0, len(whole), 40)]:
        path.write_bytes(whole[: int(end)])
        assert not Index(NumpyEngine(48)).load(path, STATE)
    for position in [*range(20), *random.integers(0, len(whole), 200)]:
        flipped = bytearray(whole)
        flipped[int(position)] ^= 1 << int(random.integers(8))
        path.write_bytes(bytes(flipped))
        assert not Index(NumpyEngine(48)).load(path, STATE)
    path.write_bytes(whole)
    assert Index(NumpyEngine(48)).load(path, STATE)


@pytest.mark.parametrize("harm", ["missing", "cut", "flipped", "empty", "a folder"])
def test_a_lost_index_is_made_anew(tmp_path: Path, harm: str) -> None:
    """Whatever happens to the file, recall is as before, and a good file is written again."""
    path = tmp_path / "memory" / "index"

    async def fill() -> None:
        async with memory_in(tmp_path) as memory:
            for number in range(30):
                await memory.add("fact", f"word{number} alone", "anna")

    async def recall() -> list[str]:
        async with memory_in(tmp_path) as memory:
            assert 30 == memory.status()["index"]["vectors"]
            return [one.text for one in await memory.recall("word7 alone", limit=3)]

    asyncio.run(fill())
    expected = asyncio.run(recall())
    content = path.read_bytes()
    path.unlink()
    match harm:
        case "cut":
            path.write_bytes(content[:-100])
        case "flipped":
            path.write_bytes(content[:-99] + bytes([content[-99] ^ 1]) + content[-98:])
        case "empty":
            path.touch()
        case "a folder":
            path.mkdir()
    assert expected == asyncio.run(recall())
    if harm != "a folder":
        assert content == path.read_bytes()


def test_an_index_that_others_outdated_is_made_anew(tmp_path: Path) -> None:
    """A vector that another program deletes is not searched any more."""

    async def scenario() -> None:
        async with memory_in(tmp_path) as memory:
            for number in range(5):
                await memory.add("fact", f"word{number} alone", "anna")
            with closing(sqlite3.connect(tmp_path / "agent.db")) as connection, connection:
                connection.execute("DELETE FROM embeddings WHERE memory = 2")
            await memory.add("fact", "word9 alone", "anna")
            await memory.recall("word9 alone")
            assert 5 == memory.status()["index"]["vectors"]

    asyncio.run(scenario())


def test_faiss_works_here(tmp_path: Path) -> None:
    """On a processor that FAISS runs on it is chosen, and the trial is made once."""
    probe = Probe(tmp_path)
    engine, why = choose_engine(8, probe)
    assert ("faiss", True) == (engine.backend, "faiss-cpu" in why)
    assert "true" in (tmp_path / "loads.json").read_text()
    assert converts_halves() == (engine.__dict__["_half"] is not None)


def test_a_package_that_kills_the_interpreter_is_survived(tmp_path: Path) -> None:
    """An import that dies of SIGILL is tried in a child, once, and remembered with the reason."""
    log = tmp_path / "tries"
    kill = f"import os; os.kill(os.getpid(), {int(signal.SIGILL)})"
    deadly = Package(
        distribution=FAISS.distribution, code=f"open({str(log)!r}, 'a').write('x'); {kill}"
    )
    for _ in range(3):
        verdict = Probe(tmp_path).try_package(deadly)
        assert not verdict.ok
        assert "dies of SIGILL on this processor" in verdict.why
    assert "x" == log.read_text()


@pytest.mark.parametrize(
    ("distribution", "code", "why"),
    [
        ("no-such-package", "", "no-such-package is not installed"),
        ("faiss-cpu", "import no_such_module", "No module named 'no_such_module'"),
    ],
)
def test_what_can_be_cured_is_tried_again(
    tmp_path: Path, distribution: str, code: str, why: str
) -> None:
    """A missing package or library is no lasting verdict."""
    verdict = Probe(tmp_path).try_package(Package(distribution=distribution, code=code))
    assert (False, True) == (verdict.ok, why in verdict.why)
    assert not (tmp_path / "loads.json").exists()


def test_a_damaged_verdict_is_passed_over(tmp_path: Path) -> None:
    """A file of verdicts that cannot be read is written anew."""
    (tmp_path / "loads.json").write_text("[")
    assert Probe(tmp_path).try_package(FAISS).ok
    assert Probe(tmp_path).try_package(FAISS).ok
