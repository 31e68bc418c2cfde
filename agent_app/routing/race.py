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
from agent_app.routing.deadlines import Signs
from agent_app.routing.pace import longest_pause

MOST_AT_ONCE = 3
# How often signs of life are read, in seconds.
_POLL_SECONDS = 0.1


@dataclass(frozen=True)
class RaceCallbacks:
    """Callbacks of the race.

    `hedge_delay` returns how many seconds to wait for an expert before asking the next one too,
    and `unhealthy_for` the seconds since it last passed a health check. `begins` is called when an
    expert is asked, `verdict` when it failed or (with None) won, `lost` when it is no longer
    needed. `loads` returns True if it takes over the connection to an expert that seems to be
    loading its model, since disconnecting would restart the load. `is_full` says that an
    expert has no free slot. For `is_replaceable`, see `Signs`.
    """

    hedge_delay: Callable[[str], float]
    unhealthy_for: Callable[[str], float]
    begins: Callable[[str], None]
    lost: Callable[[str], None]
    verdict: Callable[[Upstream, float, ExpertFailed | None], None]
    loads: Callable[[Upstream, asyncio.Task[None]], bool] = lambda *_: False
    is_full: Callable[[str], bool] = lambda _: False
    is_replaceable: Callable[[str], bool] = lambda _: False


@dataclass
class _Runner:
    upstream: Upstream
    hedge_delay: float
    since: float = field(default_factory=time.monotonic)

    @property
    def seconds(self) -> float:
        return time.monotonic() - self.since

    def signs(self, callbacks: RaceCallbacks) -> Signs:
        upstream, name = self.upstream, self.upstream.expert.name
        return Signs(
            self.since,
            upstream.progress_at,
            callbacks.unhealthy_for(name),
            upstream.sent_at,
            longest_pause(upstream.expert) or 0,
            callbacks.is_replaceable(name),
        )


async def first_to_begin(
    lineup: Sequence[Upstream],
    callbacks: RaceCallbacks,
    *,
    timeout: float,
    longest_silence: float,
    deadline: float,
) -> Upstream | None:
    """The connection that began to answer; None if all experts failed or the deadline passed.

    An expert fails after `timeout` seconds without a sign of life; see `Signs`. `deadline` is on
    time.monotonic's clock. All other connections are closed on return, also on cancellation.
    """
    waiting = list(lineup)
    running: dict[asyncio.Task[None], _Runner] = {}

    def is_overdue(runner: _Runner, now: float) -> bool:
        signs = runner.signs(callbacks)
        return now >= min(deadline, signs.give_up_at(now, timeout, longest_silence))

    try:
        while running or (waiting and time.monotonic() < deadline):
            if upstream := _next_to_ask(waiting, running, callbacks, timeout):
                waiting.remove(upstream)
                upstream.is_active = True  # at once, for requests that are routed at the same time
                runner = _Runner(upstream, callbacks.hedge_delay(upstream.expert.name))
                callbacks.begins(upstream.expert.name)
                task = asyncio.create_task(upstream.begin(last=not waiting and not running))
                running[task] = runner
            done, _ = await asyncio.wait(
                running, timeout=_POLL_SECONDS, return_when=asyncio.FIRST_COMPLETED
            )
            winner = await _judge(done, running, callbacks)
            if winner is not None:
                _leave_loading(running, callbacks)
                return winner
            now = time.monotonic()
            silent = {
                task: running.pop(task)
                for task, runner in list(running.items())
                if not task.done() and is_overdue(runner, now)
            }
            await _blame_silence(silent, callbacks)
        return None
    finally:
        await _end(running, callbacks)


def _next_to_ask(
    waiting: Sequence[Upstream],
    running: dict[asyncio.Task[None], _Runner],
    callbacks: RaceCallbacks,
    timeout: float,
) -> Upstream | None:
    """While a healthy expert has the request, a copy in a full one's queue only delays others."""
    if not _may_ask_another(running, callbacks, timeout):
        return None
    is_served = any(not runner.signs(callbacks).unhealthy_for for runner in running.values())
    free = (each for each in waiting if not (is_served and callbacks.is_full(each.expert.name)))
    return next(free, None)


def _may_ask_another(
    running: dict[asyncio.Task[None], _Runner], callbacks: RaceCallbacks, timeout: float
) -> bool:
    """Whether every expert that was asked is late, and there is room for one more."""
    now = time.monotonic()
    asked = [(runner.signs(callbacks), runner.hedge_delay) for runner in running.values()]
    are_late = all(now >= signs.hedge_at(delay, timeout) for signs, delay in asked)
    return are_late and sum(signs.holds_place(now, timeout) for signs, _ in asked) < MOST_AT_ONCE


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
