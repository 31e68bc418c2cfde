"""The order in which the turns of one conversation are answered."""

import asyncio
from collections.abc import Awaitable, Callable

from agent_app.conversation.turns import Turn


class TurnQueue:
    """Answers turns one at a time, in order.

    The exception: a command may overtake turns that are waiting for a language model.

    `answer` and `is_command` must not raise.
    """

    def __init__(
        self,
        answer: Callable[[Turn], Awaitable[None]],
        is_command: Callable[[Turn], Awaitable[bool]],
    ) -> None:
        self.waiting: list[Turn] = []
        self.running: list[Turn] = []
        self._answer = answer
        self._is_command = is_command
        self._with_model: set[str] = set()
        # A turn is examined once, so that it never passes for the answer to a later question.
        self._examined: set[str] = set()
        self._changed = asyncio.Event()

    def add(self, turn: Turn) -> None:
        self.waiting.append(turn)
        self._changed.set()

    def model_asked(self) -> None:
        """Record that the running turns now wait for a language model."""
        self._with_model.update(turn.id for turn in self.running)
        self._changed.set()

    async def work(self) -> None:
        """Answer turns until none is left."""
        async with asyncio.TaskGroup() as tasks:
            while self.waiting or self.running:
                self._changed.clear()
                if turn := await self._next():
                    self.waiting.remove(turn)
                    self.running.append(turn)
                    tasks.create_task(self._run(turn))
                else:
                    await self._changed.wait()

    async def _next(self) -> Turn | None:
        if not self.running:
            return self.waiting[0]
        for turn in self.waiting:
            if self._waits_for_models() and turn.id not in self._examined:
                self._examined.add(turn.id)
                if await self._is_command(turn):
                    return turn
        return None

    def _waits_for_models(self) -> bool:
        return bool(self.running) and all(
            turn.id in self._with_model and not turn.answered.is_set() for turn in self.running
        )

    async def _run(self, turn: Turn) -> None:
        await self._answer(turn)
        self.running.remove(turn)
        if self.waiting and self.waiting[0].answered.is_set():
            self.waiting[0].language = turn.language  # dropped, so nothing will detect its language
        self._changed.set()
