"""Marks a store's transactions as changes of the request that is being answered.

The tools and routes say who asks, so the stores need not know.
"""

import sqlite3
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from contextvars import ContextVar
from functools import partial
from typing import Protocol

type Work[T] = Callable[[sqlite3.Connection], T]


class Recorder(Protocol):
    def __call__[T](self, work: Work[T], db: sqlite3.Connection, *, asks_first: bool) -> T: ...


_recorder: ContextVar[Recorder | None] = ContextVar("recorder", default=None)


@contextmanager
def recorded_by(recorder: Recorder) -> Iterator[None]:
    token = _recorder.set(recorder)
    try:
        yield
    finally:
        _recorder.reset(token)


def undoable[T](work: Work[T]) -> Work[T]:
    """Wrap `work` so that it also writes its changes to the journal. Call on the event loop."""
    recorder = _recorder.get()
    return partial(recorder, work, asks_first=False) if recorder else work


def deleting[T](work: Work[T]) -> Work[T]:
    """Like `undoable`, but it raises NeedsConfirmation rather than delete several things."""
    recorder = _recorder.get()
    return partial(recorder, work, asks_first=True) if recorder else work
