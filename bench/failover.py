"""Measure how much a dead expert delays the first token of an answer."""

import asyncio
import socket
import statistics
import tempfile
import time
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager
from pathlib import Path

from agent_app.routing.router import Router
from bench.experts import ExpertProcess, experts, free_port
from bench.figures import Figure
from fleet.home.settings import Settings

RUNS = 20
GOAL = "≤ 0.3 s"
_REQUEST = {"messages": [{"role": "user", "content": "hello"}]}


def measure() -> list[Figure]:
    """The extra seconds to the first token if the first expert in line is dead."""
    with experts("living") as (living,):
        usual = statistics.median(_first_tokens((living.url,)))
        figures = []
        for what, dead in (
            ("whose process is gone", _refusing()),
            ("that swallows connections", _swallowing()),
        ):
            with dead as url:
                added = tuple(t - usual for t in _first_tokens((url, living.url)))
            figures.append(Figure(f"added by an expert {what}", added, "s", GOAL, 3))
        killed = tuple(t - usual for t in _killed_while_idle(living))
        note = "kill -9, then asked at once over a kept connection"
        figures.append(Figure("added by an expert just killed", killed, "s", GOAL, 3, note))
    return figures


def _first_tokens(urls: tuple[str, ...]) -> list[float]:
    """Seconds to the first token with a new router that tries `urls` in this order."""
    entries = tuple(
        f"e{place}={url}{'' if place == 0 else ';other'}" for place, url in enumerate(urls)
    )
    return [asyncio.run(_first_token(entries)) for _ in range(RUNS)]


async def _first_token(entries: tuple[str, ...]) -> float:
    with tempfile.TemporaryDirectory() as home:
        router = Router(Settings(experts=entries, home=Path(home)))
        try:
            return await _ask(router)
        finally:
            await router.release()


async def _ask(router: Router) -> float:
    began = time.perf_counter()
    answer = await router.stream(_REQUEST, conversation="bench")
    await anext(answer)
    seconds = time.perf_counter() - began
    async for _ in answer:
        pass
    return seconds


def _killed_while_idle(living: ExpertProcess) -> list[float]:
    with experts("dying") as (dying,), tempfile.TemporaryDirectory() as home:
        entries = (f"e0={dying.url}", f"e1={living.url};other")

        async def all_of_them() -> list[float]:
            times: list[float] = []
            for _ in range(RUNS):
                router = Router(Settings(experts=entries, home=Path(home)))
                await _ask(router)
                dying.kill()
                times.append(await _ask(router))
                await router.release()
                await asyncio.to_thread(dying.start)
            return times

        return asyncio.run(all_of_them())


@contextmanager
def _refusing() -> Iterator[str]:
    yield f"http://127.0.0.1:{free_port()}"


@contextmanager
def _swallowing() -> Iterator[str]:
    """A listener with a full queue, which neither accepts nor refuses new connections."""
    with ExitStack() as stack:
        listener = stack.enter_context(socket.create_server(("127.0.0.1", 0), backlog=0))
        port = listener.getsockname()[1]
        for _ in range(3):
            filler = stack.enter_context(socket.socket())
            filler.setblocking(False)
            filler.connect_ex(("127.0.0.1", port))
        yield f"http://127.0.0.1:{port}"
