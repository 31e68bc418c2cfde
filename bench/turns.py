"""Measure the agent's own time for a turn, without the model's, and for commands."""

import asyncio
import subprocess
import sys
import tempfile
import time
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

import httpx

from agent_app.app import freeze_heap
from bench.figures import Figure, percentile
from standalone.base.product import PRODUCT
from tests.support.agent import Stage, agent_settings, ended_well, staged

TURNS = 300
WARM_UP = 30
MEMORIES = 200


def measure() -> list[Figure]:
    """Time turns one after another, with a scripted model whose own time is measured separately."""
    with tempfile.TemporaryDirectory(prefix="muster-bench-") as home, _model() as url:
        settings = agent_settings(Path(home), f"general={url}")

        async def play() -> list[Figure]:
            async with staged(settings) as stage:
                freeze_heap()
                for number in range(MEMORIES):
                    await stage.services.memory.add("fact", f"node-{number} has a fan", "bench")
                turns = await _turns(stage, "Say something about the number {}, would you?")
                commands = await _turns(stage, "what do you know about node-{}")
            alone = await _alone(url)
            typical = sorted(alone)[len(alone) // 2]
            own = tuple((seconds - typical) * 1000 for seconds in turns)
            late = percentile(own, 0.95)
            note = f"from being said to its end, less the model's own answer; 95 % ≤ {late:.1f} ms"
            return [
                Figure("agent's own cost of a turn", own, "ms", "median ≤ 10 ms", 1, note),
                Figure("model alone", tuple(s * 1000 for s in alone), "ms", "", 1, "scripted"),
                Figure("a command, whole turn", tuple(s * 1000 for s in commands), "ms", "", 1),
            ]

        return asyncio.run(play())


@contextmanager
def _model() -> Iterator[str]:
    """Run a scripted model in a process of its own; yields its URL."""
    command = [
        sys.executable,
        str(PRODUCT / "tests/support/scripted_expert.py"),
        "--say",
        "Hello , world .",
    ]
    with subprocess.Popen(command, stdout=subprocess.PIPE, text=True) as process:
        assert process.stdout is not None
        try:
            yield f"http://127.0.0.1:{process.stdout.readline().strip()}/v1"
        finally:
            process.terminate()


async def _turns(stage: Stage, form: str) -> tuple[float, ...]:
    seconds = []
    for number in range(WARM_UP + TURNS):
        begun = time.perf_counter()
        _, signals = await stage.says(form.format(number))
        seconds.append(time.perf_counter() - begun)
        assert ended_well(signals), signals
    return tuple(seconds[WARM_UP:])


async def _alone(url: str) -> tuple[float, ...]:
    body = {"model": "scripted", "stream": True, "messages": [{"role": "user", "content": "hi"}]}
    seconds = []
    async with httpx.AsyncClient(trust_env=False) as client:
        for _ in range(WARM_UP + TURNS):
            begun = time.perf_counter()
            async with client.stream("POST", f"{url}/chat/completions", json=body) as answer:
                async for _line in answer.aiter_lines():
                    pass
            seconds.append(time.perf_counter() - begun)
    return tuple(seconds[WARM_UP:])
