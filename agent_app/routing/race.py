"""Asks experts in order until one begins to answer.

An expert that fails is dropped at once. If one takes longer than usual, the next is asked in
parallel; the first to begin wins, and the other connections are closed.
"""

import asyncio
import time
from collections.abc import Callable, Sequence
from dataclasses import dataclass, field

from agent_app.llm.errors import ExpertFailed, Fault
from agent_app.llm.relay import Upstream

MOST_AT_ONCE = 3


@dataclass(frozen=True)
class RaceCallbacks:
    """Callbacks of the race.

    `hedge_delay` returns how many seconds to wait for an expert before asking the next one too.
    `begins` is called when an expert is asked, `verdict` when it failed or (with None) won, `lost`
    when it is no longer needed. `loads` returns True if it takes over the connection to an expert
    that seems to be loading its model, since disconnecting would restart the load. An expert that
    `seems_to_load` is waited for longer than others.
    """

    hedge_delay: Callable[[str], float]
    begins: Callable[[str], None]
    lost: Callable[[str], None]
    verdict: Callable[[Upstream, float, ExpertFailed | None], None]
    loads: Callable[[Upstream, asyncio.Task[None]], bool] = lambda *_: False
    seems_to_load: Callable[[str], bool] = lambda _: False


@dataclass
class _Runner:
    upstream: Upstream
    since: float = field(default_factory=time.monotonic)

    @property
    def seconds(self) -> float:
        return time.monotonic() - self.since


async def first_to_begin(
    lineup: Sequence[Upstream],
    callbacks: RaceCallbacks,
    *,
    deadline: float,
    load_deadline: float = 0.0,
) -> Upstream | None:
    """The connection that began to answer; None if all experts failed or the deadline passed.

    `deadline` is on time.monotonic's clock; experts without a token by then count as failed, but
    those loading a model get until `load_deadline`. All other connections are closed on return,
    also on cancellation.
    """
    waiting = list(lineup)
    running: dict[asyncio.Task[None], _Runner] = {}
    next_at = 0.0
    try:
        while waiting or running:
            now = time.monotonic()
            if waiting and len(running) < MOST_AT_ONCE and (not running or now >= next_at):
                upstream = waiting.pop(0)
                next_at = now + callbacks.hedge_delay(upstream.expert.name)
                callbacks.begins(upstream.expert.name)
                task = asyncio.create_task(upstream.begin(last=not waiting and not running))
                running[task] = _Runner(upstream)
            done = await _some(running, min(deadline, next_at if waiting else deadline))
            winner = await _judge(done, running, callbacks)
            if winner is not None:
                _leave_loading(running, callbacks)
                return winner
            if time.monotonic() >= deadline:
                loading = {} if deadline >= load_deadline else _loading(running, callbacks)
                silent = {task: runner for task, runner in running.items() if task not in loading}
                await _blame_silence(silent, callbacks)
                if not loading:
                    running.clear()
                    return None
                running, waiting, deadline = loading, [], load_deadline
        return None
    finally:
        await _end(running, callbacks)


async def _some(
    running: dict[asyncio.Task[None], _Runner], until: float
) -> set[asyncio.Task[None]]:
    timeout = max(0.0, until - time.monotonic())
    done, _ = await asyncio.wait(running, timeout=timeout, return_when=asyncio.FIRST_COMPLETED)
    return done


async def _judge(
    done: set[asyncio.Task[None]],
    running: dict[asyncio.Task[None], _Runner],
    callbacks: RaceCallbacks,
) -> Upstream | None:
    """Remove finished connections and return the one that began to answer, if any."""
    winner: Upstream | None = None
    for task in sorted(done, key=lambda task: running[task].since):
        if winner is not None:
            break  # a second winner stays in the running, and is closed with the rest
        runner = running.pop(task)
        try:
            task.result()
        except ExpertFailed as error:
            await runner.upstream.close()
            callbacks.verdict(runner.upstream, runner.seconds, error)
        except BaseException:
            await runner.upstream.close()
            raise
        else:
            winner = runner.upstream
            callbacks.verdict(winner, runner.seconds, None)
    return winner


def _loading(
    running: dict[asyncio.Task[None], _Runner], callbacks: RaceCallbacks
) -> dict[asyncio.Task[None], _Runner]:
    return {
        task: runner
        for task, runner in running.items()
        if callbacks.seems_to_load(runner.upstream.expert.name)
    }


def _leave_loading(running: dict[asyncio.Task[None], _Runner], callbacks: RaceCallbacks) -> None:
    """Remove the connections that `loads` takes over."""
    for task, runner in list(running.items()):
        if callbacks.loads(runner.upstream, task):
            callbacks.lost(runner.upstream.expert.name)
            del running[task]


async def _blame_silence(
    running: dict[asyncio.Task[None], _Runner], callbacks: RaceCallbacks
) -> None:
    silent = list(running.values())
    for task, runner in list(running.items()):
        if callbacks.loads(runner.upstream, task):
            del running[task]
    await _stop(running)
    running.clear()
    for runner in silent:
        words = f"it did not begin within {runner.seconds:.1f} s"
        callbacks.verdict(runner.upstream, runner.seconds, ExpertFailed(Fault.SILENT, words))


async def _end(running: dict[asyncio.Task[None], _Runner], callbacks: RaceCallbacks) -> None:
    for runner in running.values():
        callbacks.lost(runner.upstream.expert.name)
    await _stop(running)


async def _stop(running: dict[asyncio.Task[None], _Runner]) -> None:
    for task in running:
        task.cancel()
    await asyncio.gather(*running, return_exceptions=True)
    closing = [runner.upstream.close() for runner in running.values()]
    await asyncio.gather(*closing, return_exceptions=True)
