"""Measure how long the drawer takes to find a passage among 50 letters, and among 500."""

import asyncio
import random
import re
import statistics
import tempfile
import time
from contextlib import AsyncExitStack
from pathlib import Path

import yaml

from agent_app.memory.embedder import choose_embedder
from agent_app.storage.store import Store
from agent_app.tools.drawer.ranking import answering
from agent_app.tools.drawer.store import Drawer
from agent_app.tools.drawer.words import read_question
from bench.figures import Figure
from fleet.home.settings import Settings

FEW, MANY, ROUNDS = 50, 500, 3


def measure() -> list[Figure]:
    """The letters of letters.yaml recur with other amounts, so that each word is in many.

    The time includes the question's embedding. Both drawers get each question in turn.
    """
    with tempfile.TemporaryDirectory(prefix="muster-bench-") as folder:
        return asyncio.run(_measure(Path(folder)))


async def _measure(folder: Path) -> list[Figure]:
    data = yaml.safe_load(Path(__file__).with_name("letters.yaml").read_bytes())
    embedder = choose_embedder(Settings(home=folder))
    await embedder.embed([])
    times: dict[int, list[float]] = {FEW: [], MANY: []}
    async with AsyncExitStack() as stack:
        stack.callback(embedder.close)
        drawers = {}
        for count in times:
            settings = Settings(home=folder / str(count))
            stack.callback((store := Store(settings.agent_dir / "agent.db")).close)
            drawers[count] = await _filled(
                Drawer(store, embedder, settings), data["letters"], count
            )
        for question, *_ in data["questions"] * ROUNDS:
            for count, drawer in drawers.items():
                read_question.cache_clear()
                began = time.perf_counter()
                answering(await drawer.search(question), read_question(question))
                times[count].append((time.perf_counter() - began) * 1000)
    ratio = statistics.median(times[MANY]) / statistics.median(times[FEW])
    return [
        *(Figure(f"a passage among {n} letters", tuple(t), "ms", "", 1) for n, t in times.items()),
        Figure(f"{MANY} letters against {FEW}", (ratio,), "×", "≤ 2 ×"),
    ]


async def _filled(drawer: Drawer, letters: dict[str, str], count: int) -> Drawer:
    digits, originals = random.Random(1), [*letters.items()]
    for number in range(count):
        name, text = originals[number % len(originals)]
        varied = re.sub(r"\d(?=[.,]\d\d\b)", lambda _: str(digits.randrange(1, 10)), text)
        await drawer.keep(name, f"{varied}\nOur reference: {number}".encode())
    await drawer.meaning.catch_up()
    return drawer
