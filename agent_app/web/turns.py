"""Starts a turn for a web route and follows its answer."""

import asyncio
from collections import deque
from collections.abc import AsyncIterator
from contextlib import suppress
from datetime import datetime
from typing import Any

from pydantic import BaseModel

from agent_app.events import Watcher
from agent_app.records import Origin, Signal
from agent_app.web.auth.roles import as_seen_by
from agent_app.web.context import Web
from agent_app.web.problems import NoAnswerInTime
from fleet.base.processes.async_tasks import cancel_all
from fleet.home.keys import Key

# A turn ends by itself before that.
TURN_SECONDS = 930.0
_MOST_WAITING = 2_000


class TurnResult(BaseModel):
    """A finished turn, with the approvals that it requested."""

    turn: str
    conversation: str
    ok: bool
    text: str
    error: str | None
    meta: dict[str, Any]
    approvals: list[dict[str, Any]]


def belongs(signal: Signal, conversation: str, turn: str) -> bool:
    """Whether a signal belongs to this turn, or to its conversation and no other turn. Pure."""
    if signal.conversation != conversation:
        return False
    return signal.data.get("turn") in {None, "", turn}


def result_of(turn: str, conversation: str, signals: list[Signal]) -> TurnResult:
    """A turn's result, from its signals. Pure."""
    end = next((s.data for s in reversed(signals) if s.kind == "turn-end"), {})
    answers = [s.data for s in signals if s.kind == "message" and s.data["role"] == "assistant"]
    began = next((s.at for s in signals if s.kind == "turn-start"), None)
    approvals = {
        s.data["id"]: s.data
        for s in signals
        # Older approvals of this conversation may be decided meanwhile.
        if s.kind == "approval"
        and (began is None or datetime.fromisoformat(s.data["created_at"]) >= began)
    }
    return TurnResult(
        turn=turn,
        conversation=conversation,
        ok=bool(end.get("ok")),
        text="\n\n".join(str(each["text"]) for each in answers),
        error=end.get("error"),
        meta=answers[-1]["meta"] if answers else {},
        approvals=list(approvals.values()),
    )


class StartedTurn:
    """One turn that was begun from the web, and its signals."""

    def __init__(self, web: Web, conversation: str, key: Key, origin: Origin = Origin.CHAT) -> None:
        self.id = ""
        self._web = web
        self._conversation = conversation
        self._key = key
        self._origin = origin
        self._since = 0
        self._asked: dict[str, dict[str, Any]] = {}

    async def say(self, text: str) -> None:
        """Begin the turn. Raises what `Conversations.say` raises."""
        self._since = self._web.services.hub.seq
        self.id = await self._web.say(self._key, self._conversation, text, self._origin)

    async def result(self) -> TurnResult:
        """Wait for the turn to end and return its result. Raises NoAnswerInTime."""
        signals = [signal async for signal in self.signals() if signal.kind != "delta"]
        return result_of(self.id, self._conversation, signals)

    async def signals(self) -> AsyncIterator[Signal]:
        """Yield the turn's signals until `turn-end`.

        A slow reader may miss chunks, but always gets the full answer in the `message` signal.
        Raises NoAnswerInTime on timeout or server shutdown.
        """
        kept: deque[Signal] = deque()
        more = asyncio.Event()
        deadline = asyncio.get_running_loop().time() + TURN_SECONDS
        with self._web.services.hub.watching(self._since) as watcher:
            pump = asyncio.create_task(self._pump(watcher, kept, more))
            closing = asyncio.create_task(self._web.closing.wait())
            try:
                while await _is_more(more, closing, deadline):
                    while kept:
                        signal = kept.popleft()
                        if signal.kind == "approval":
                            self._asked[signal.data["id"]] = signal.data
                        yield signal
                        if signal.kind == "turn-end":
                            return
            finally:
                await cancel_all(pump, closing)

    async def asked(self, seconds: float) -> list[dict[str, Any]]:
        """The turn's pending approvals, after waiting briefly for their previews."""
        with suppress(TimeoutError), self._web.services.hub.watching(self._since) as watcher:
            async with asyncio.timeout(seconds):
                while any(a["state"] == "open" and not a["prepared"] for a in self._asked.values()):
                    signal = await watcher.next()
                    if signal.kind == "approval" and signal.data["id"] in self._asked:
                        self._asked[signal.data["id"]] = signal.data
        return [approval for approval in self._asked.values() if approval["state"] == "open"]

    async def _pump(self, watcher: Watcher, kept: deque[Signal], more: asyncio.Event) -> None:
        async for published in watcher:
            signal = as_seen_by(self._key, published)
            if signal is None or not belongs(signal, self._conversation, self.id):
                continue
            if signal.kind == "delta" and len(kept) >= _MOST_WAITING:
                continue
            kept.append(signal)
            more.set()


async def _is_more(more: asyncio.Event, closing: asyncio.Task[Any], deadline: float) -> bool:
    """Wait for the next signal. Raises NoAnswerInTime on timeout or shutdown."""
    waiting = asyncio.create_task(more.wait())
    left = deadline - asyncio.get_running_loop().time()
    try:
        done, _ = await asyncio.wait(
            {waiting, closing}, timeout=max(0.0, left), return_when=asyncio.FIRST_COMPLETED
        )
    finally:
        waiting.cancel()
    if waiting in done:
        more.clear()
        return True
    why = "The agent stops." if closing in done else f"No end within {TURN_SECONDS:.0f} s."
    raise NoAnswerInTime(why, remedy="Check the conversation for the answer.")
