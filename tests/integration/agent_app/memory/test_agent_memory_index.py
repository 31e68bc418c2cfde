"""The vector index is exact, and follows the database."""

import asyncio
import signal
import sqlite3
from collections.abc import Callable
from contextlib import closing
from pathlib import Path

import numpy as np
import pytest

from agent_app.memory.index import Index, Label
from agent_app.memory.probe import Package, Probe
from agent_app.memory.vectors import (
    FAISS,
    Engine,
    FaissEngine,
    NumpyEngine,
    Vectors,
    choose_engine,
)
from tests.support.agent_memory import memory_in

ENGINES: list[Callable[[int], Engine]] = [NumpyEngine, FaissEngine]
NAMES = ["numpy", "faiss"]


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
            for row, score in found:
                assert score == pytest.approx(scores[row], abs=2e-6)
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
    engine.add(random_vectors(2))
    assert 2 == len(engine.search(random_vectors(1)[0], 5, None))


@pytest.mark.parametrize("make", ENGINES, ids=NAMES)
def test_a_search_returns_ids_and_filters_by_machine(make: Callable[[int], Engine]) -> None:
    vectors = random_vectors(20)
    index = Index(make(48))
    index.add(
        range(1, 21), [Label(kind="fact", machine=f"lab-{n % 3}") for n in range(20)], vectors
    )
    assert 7 == index.search(vectors[6], 1)[0][0]
    found = index.search(vectors[6], 20, machine="lab-1")
    assert {2, 5, 8, 11, 14, 17, 20} == {number for number, _ in found}


def test_a_restart_rebuilds_the_index_and_deletes_an_older_versions_file(tmp_path: Path) -> None:
    """That file would keep the vectors of memories that are forgotten later."""
    old = tmp_path / "memory" / "index"

    async def scenario() -> None:
        async with memory_in(tmp_path) as memory:
            for number in range(30):
                await memory.add("fact", f"word{number} alone", "anna")
            before = await memory.recall("word7 alone", limit=3)
        old.parent.mkdir(exist_ok=True)
        old.write_bytes(b"muster-index-1\n")
        async with memory_in(tmp_path) as memory:
            assert 30 == memory.status()["index"]["vectors"]
            assert before == await memory.recall("word7 alone", limit=3)

    asyncio.run(scenario())
    assert not old.exists()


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
