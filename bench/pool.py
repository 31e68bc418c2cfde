"""Measure a split model beside a small one on one PC, with the jobs' own commands. Needs root.

One pinned core stands for a PC. The models have random weights in Qwen3's shapes, and a third of
the layers and of the vocabulary. The cost of a round trip therefore counts three times.
"""

import os
import random
import tempfile
import time
from collections.abc import Callable, Sequence
from contextlib import ExitStack
from pathlib import Path
from typing import Any

from bench.figures import Figure
from bench.random_gguf import WHOLE_30B, shape_of, write
from fleet.home.settings import load_settings
from tests.support.split_job import SplitJob, split_job

_PART = 3
_ROUNDS, _READ, _WRITTEN = 5, 512, 48


def measure() -> list[Figure]:
    """All jobs stay loaded and take turns, so that a change of the host's speed hits them alike."""
    cores = sorted(os.sched_getaffinity(0))
    if os.geteuid() != 0 or len(cores) < 2:
        raise RuntimeError("This benchmark needs root and two cores.")
    # With two cores, the head and the first worker share one. They never write at the same time.
    three = cores[:3] if cores[2:] else [cores[0], *cores]
    with ExitStack() as stack:
        temporary = tempfile.TemporaryDirectory(prefix="pool-", dir=load_settings().cache_dir)
        folder = Path(stack.enter_context(temporary))
        small = _written(folder, shape_of("qwen3-4b"))
        large = _written(folder, shape_of("qwen3-30b-a3b", **WHOLE_30B))

        def job(name: str, file: Path, layers: Sequence[int], on: Sequence[int]) -> SplitJob:
            return stack.enter_context(split_job(folder / name, file, layers, on))

        pool = job("pool", large, (5, 6, 5), three)
        pair, alone = job("pair", small, (6, 6), cores), job("alone", small, (12,), cores)
        figures = _restart(pool, "30B-A3B on three PCs", "≤ 15 %")
        figures += _restart(pair, "4B on two PCs", "")
        _start(alone)
        os.sync()
        for each in (pool, pair, alone):
            _complete(each, 64, 4)  # the first request also allocates memory
        figures += _compared("writing: 30B-A3B on three PCs", _writing, pool, alone, "≥ 0.9")
        return figures + _compared("reading: 4B on two PCs", _reading, pair, alone, "≥ 1.3")


def _written(folder: Path, shape: dict[str, Any]) -> Path:
    path = folder / f"{shape['name']}.gguf"
    write(shape | {name: shape[name] // _PART for name in ("layers", "words")}, path)
    return path


def _start(job: SplitJob) -> tuple[int, float]:
    """Start all machines anew; return the bytes that the head sent, and the seconds."""
    job.kill()
    before, began = job.sent(), time.monotonic()
    job.start()
    job.wait()
    return job.sent() - before, time.monotonic() - began


def _restart(job: SplitJob, what: str, goal: str) -> list[Figure]:
    first, again = _start(job), _start(job)
    note = " → ".join(f"{sent / 1e6:.0f} MB in {seconds:.0f} s" for sent, seconds in (first, again))
    return [Figure(f"sent at a restart: {what}", (100 * again[0] / first[0],), "%", goal, 1, note)]


def _compared(
    what: str, speed: Callable[[SplitJob], float], split: SplitJob, alone: SplitJob, goal: str
) -> list[Figure]:
    speeds: dict[SplitJob, list[float]] = {split: [], alone: []}
    for number in range(_ROUNDS):
        for job in (split, alone) if number % 2 else (alone, split):
            speeds[job].append(speed(job) / _PART)
    ratios = tuple(ours / peer for ours, peer in zip(*speeds.values(), strict=True))
    scaled = f"the measured rate / {_PART}"
    return [
        Figure(
            f"{what}, beside the 4B on one", ratios, "×", goal, 2, f"load {os.getloadavg()[0]:.1f}"
        ),
        Figure(what, tuple(speeds[split]), "tokens/s", "", 1, scaled),
        Figure("the 4B on one PC", tuple(speeds[alone]), "tokens/s", "", 1, scaled),
    ]


def _writing(job: SplitJob) -> float:
    timings = _complete(job, 16, _WRITTEN + 1)
    # The first token comes with the prompt.
    return 1000 * (timings["predicted_n"] - 1) / timings["predicted_ms"]


def _reading(job: SplitJob) -> float:
    return _complete(job, _READ, 1)["prompt_per_second"]


def _complete(job: SplitJob, read: int, written: int) -> dict[str, float]:
    prompt = random.Random(read).choices(range(1000, 30_000), k=read)
    body = {"prompt": prompt, "n_predict": written, "ignore_eos": True, "cache_prompt": False}
    more = {"id_slot": 0, "seed": 1, "response_fields": ["timings"]}
    return job.call("completion", body | more)["timings"]
