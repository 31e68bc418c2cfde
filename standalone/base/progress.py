"""The progress of a flow run's steps. Outside of a run, reporting does nothing.

Times are `time.monotonic()`, which all processes of a host share and which pauses while it sleeps.
"""

import time
from collections.abc import Iterator
from contextlib import contextmanager
from contextvars import ContextVar
from dataclasses import dataclass, field

PREFIX = "muster-progress: "
"""Marks the lines of a command's stderr that are reported, and left out of its result."""
_KEPT_LINES = 5


@dataclass(eq=False)
class Step:
    """A step under way. `unlogged` is the end of its `output` that the run's log lacks.

    Once it has timed out, `timeout` replaces the error that its killed commands cause.
    """

    name: str
    moved_at: float = field(default_factory=time.monotonic)
    output: tuple[str, ...] = ()
    unlogged: tuple[str, ...] = ()
    timeout: Exception | None = None
    children: list["Step"] = field(default_factory=list)

    def innermost(self) -> list["Step"]:
        """The steps that do the work now; several if machines are worked on side by side."""
        return [each for child in tuple(self.children) for each in child.innermost()] or [self]


_current = ContextVar[Step | None]("current_step", default=None)


@contextmanager
def tracked(name: str) -> Iterator[Step]:
    """Count what the block reports as the progress of a new step, inside the current one."""
    parent, step = _current.get(), Step(name)
    siblings = parent.children if parent else []
    siblings.append(step)
    token = _current.set(step)
    try:
        yield step
    except Exception:
        if step.timeout:
            raise step.timeout from None
        raise
    finally:
        _current.reset(token)
        report()
        siblings.remove(step)


def report(line: str = "", *, is_logged: bool = False) -> None:
    """Note that the current step has advanced. Viewers may see `line`, after redaction."""
    if step := _current.get():
        step.moved_at = time.monotonic()
        if line.strip():
            step.output = (*step.output, line)[-_KEPT_LINES:]
            step.unlogged = () if is_logged else (*step.unlogged, line)[-_KEPT_LINES:]
