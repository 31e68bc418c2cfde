"""Measure whether the recalled memories answer the question, among 1, 10 and 1,000 memories."""

import asyncio
import itertools
import tempfile
from collections import Counter
from collections.abc import Mapping, Sequence
from pathlib import Path
from typing import Any

import yaml

from agent_app.memory.embedder import Embedder, LazyEmbedder
from agent_app.memory.facts import Memory
from agent_app.storage.store import Store
from bench.figures import Figure
from fleet.home.settings import Settings

SETS = yaml.safe_load(Path(__file__).with_suffix(".yaml").read_bytes())
_FILLER = {
    "en": "the {} is in crate {}|vase|scarf|kettle|atlas|lamp|racket|rug|jigsaw|saw|candle",
    "de": "die {} ist in Kiste {}|Vase|Mütze|Kanne|Karte|Lampe|Puppe|Decke|Flöte|Säge|Kerze",
}


def measure() -> list[Figure]:
    """Precision and recall on the held-out sentences, with and without the embedding model."""
    with tempfile.TemporaryDirectory(prefix="muster-bench-") as folder:
        return asyncio.run(_measure(Path(folder)))


async def _measure(folder: Path) -> list[Figure]:
    figures: list[Figure] = []
    for choice in ("onnx", "off"):
        embedder = LazyEmbedder(choice, Settings().cache_dir, folder)
        if choice == "onnx":
            await embedder.embed([])  # raises if the model is missing
        sets = [(code, code, cases) for code, cases in SETS["held-out"].items()]
        sets += [(f"{code} asked in translation", code, translated(code)) for code in _FILLER]
        for (name, language, cases), size in itertools.product(sets, (1, 10, 1000)):
            n = await score(folder, embedder, cases, language, size)
            what = f"precision among {size:,} memories, {name}, embedder {choice}"
            note = (
                f"recall {n['right']} of {n['questions']}; "
                f"{n['disturbed']} of {n['unrelated']} unrelated sentences got a memory"
            )
            figures.append(Figure(what, (100 * n["right"] / max(1, n["shown"]),), "%", "", 0, note))
        embedder.close()
    return figures


def translated(language: str) -> dict[str, Any]:
    """A language's held-out memories, with questions and unrelated sentences in the other one."""
    (other,) = (cases for code, cases in SETS["held-out"].items() if code != language)
    pairs = zip(SETS["held-out"][language]["memories"], SETS["translated"][language], strict=True)
    return {"memories": dict(pairs), "unrelated": other["unrelated"]}


async def score(
    folder: Path, embedder: Embedder, cases: Mapping[str, Any], language: str, size: int
) -> Counter[str]:
    """Count what is recalled. With a `size` of 1, each memory is tried alone."""
    counts: Counter[str] = Counter()
    answers: Mapping[str, Sequence[str]] = cases["memories"]
    form, *things = _FILLER[language].split("|")
    filler = [form.format(things[n % len(things)], n) for n in range(size - len(answers))]
    for texts in [[text] for text in answers] if size == 1 else [[*answers]]:
        store = Store(Path(tempfile.mkdtemp(dir=folder)) / "agent.db")
        memory = Memory(store, embedder, folder)
        await memory.start()
        await memory.add_many([("fact", text, "bench", None) for text in texts + filler])
        for text in texts:
            for question in answers[text]:
                found = [each.text for each in await memory.recall(question)]
                counts.update(questions=1, right=int(text in found), shown=len(found))
        for sentence in cases["unrelated"]:
            shown = len(await memory.recall(sentence))
            counts.update(unrelated=1, disturbed=min(1, shown), shown=shown)
        await memory.close()
        store.close()
    return counts
