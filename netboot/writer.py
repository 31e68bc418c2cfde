"""Group commit: one thread runs the writes of many requests in shared transactions.

With `synchronous=FULL`, each commit waits for the disk. Writes that arrive during a commit share
the next one, so that a burst needs only a few commits. Each caller gets its result only after its
write is committed.
"""

import asyncio
import queue
import threading
from collections.abc import Callable
from concurrent.futures import Future
from dataclasses import dataclass, field
from typing import Any

from sqlalchemy.orm import Session

from fleet.machines.registry.database import Registry
from fleet.machines.registry.enrolment import Refused
from standalone.base.errors import MusterError

_MAX_BATCH = 64


@dataclass(frozen=True)
class _Work:
    action: Callable[[Session], Any]
    future: Future[Any] = field(default_factory=Future)


class GroupWriter:
    """Runs functions that take a registry session in shared transactions."""

    def __init__(self, registry: Registry) -> None:
        self._registry = registry
        self._waiting: queue.SimpleQueue[_Work | None] = queue.SimpleQueue()
        self._thread: threading.Thread | None = None
        self._guard = threading.Lock()
        self._closed = False

    async def run[T](self, action: Callable[[Session], T]) -> T:
        """Run `action` and return its result after the commit. Its exceptions propagate.

        If a shared transaction fails, each of its actions runs again in a transaction of its own.
        So an action must have no side effects outside of the session.
        """
        work = _Work(action)
        with self._guard:
            if self._closed:
                raise RuntimeError("the writer is closed")
            self._start()
            self._waiting.put(work)
        return await asyncio.wrap_future(work.future)

    async def run_refusable[T](
        self, action: Callable[[Session], T | Refused], unwritten: type[MusterError]
    ) -> T:
        """Like `run`, but raise a refusal only after the commit, so the shared transaction stays.

        `action` refuses by returning Refused, or by raising `unwritten` before it writes anything.
        """

        def attempt(session: Session) -> T | Refused:
            try:
                return action(session)
            except unwritten as error:
                return Refused(error)

        outcome = await self.run(attempt)
        if isinstance(outcome, Refused):
            raise outcome.error
        return outcome

    def close(self) -> None:
        """Finish the waiting writes, then stop."""
        with self._guard:
            self._closed = True
            self._waiting.put(None)
        if self._thread is not None:
            self._thread.join()

    def _start(self) -> None:
        if self._thread is None:
            self._thread = threading.Thread(target=self._work, name="writer", daemon=True)
            self._thread.start()

    def _work(self) -> None:
        while (first := self._waiting.get()) is not None:
            batch = [first, *self._others()]
            self._write([work for work in batch if work.future.set_running_or_notify_cancel()])

    def _others(self) -> list[_Work]:
        found: list[_Work] = []
        while len(found) < _MAX_BATCH - 1:
            try:
                work = self._waiting.get_nowait()
            except queue.Empty:
                break
            if work is None:
                self._waiting.put(None)
                break
            found.append(work)
        return found

    def _write(self, batch: list[_Work]) -> None:
        try:
            with self._registry.write() as session:
                results = [work.action(session) for work in batch]
        except Exception as error:
            if len(batch) == 1:
                batch[0].future.set_exception(error)
                return
            # One action failed. Run each alone, so that only that one fails.
            for work in batch:
                self._write([work])
            return
        for work, result in zip(batch, results, strict=True):
            work.future.set_result(result)
