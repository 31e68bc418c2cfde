"""Switches stages of the agent's pipeline off, to measure what each one adds."""

from collections.abc import Iterator, Sequence
from contextlib import ExitStack, contextmanager
from unittest.mock import AsyncMock, patch

from agent_app.conversation.planner import Planner

NAMES = ("planner",)


@contextmanager
def without(names: Sequence[str]) -> Iterator[None]:
    with ExitStack() as stack:
        if "planner" in names:
            stack.enter_context(patch.object(Planner, "read", AsyncMock(return_value=None)))
        yield
