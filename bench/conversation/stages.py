"""Counts how often each stage of the agent's pipeline decides, and switches stages off."""

from collections import defaultdict
from collections.abc import Awaitable, Callable, Iterator, Mapping, Sequence
from contextlib import ExitStack, contextmanager
from typing import Any
from unittest.mock import AsyncMock, patch

from agent_app.conversation.checks import CHECKS
from agent_app.conversation.dialogue.revisions import Reviser
from agent_app.conversation.parsing import IN_PART, WHOLE
from agent_app.conversation.planner import Planner
from agent_app.conversation.readers import READERS
from agent_app.tools.recollection import Recollection

Stage = Callable[..., Awaitable[Any]]

_TABLES: Sequence[dict[str, Any]] = (WHOLE, IN_PART, READERS, CHECKS)
_METHODS = {
    "revisions": (Reviser, "move"),
    "stores": (Recollection, "answer"),
    "planner": (Planner, "read"),
}
NAMES = (*(name for table in _TABLES for name in table), *_METHODS)


@contextmanager
def without(names: Sequence[str]) -> Iterator[None]:
    """Switch off the named stages in the block: they find nothing and raise no objection."""
    with _replaced(lambda name, stage: AsyncMock(return_value=None) if name in names else stage):
        yield


@contextmanager
def counted() -> Iterator[Mapping[str, set[str]]]:
    """For each stage, the texts in which it has found something sure, or has objected."""
    texts = defaultdict[str, set[str]](set, {name: set() for name in NAMES})

    def counting(name: str, stage: Stage) -> Stage:
        async def count(*given: Any) -> Any:
            found = await stage(*given)
            if found and not getattr(found, "doubt", ""):
                texts[name].add(_text_in(given))
            return found

        return count

    with _replaced(counting):
        yield texts


def _text_in(arguments: Sequence[Any]) -> str:
    holders = (getattr(each, "turn", each) for each in arguments)
    texts = (getattr(each, "text", each) for each in holders)
    return next(each for each in texts if isinstance(each, str))


@contextmanager
def _replaced(replacement: Callable[[str, Stage], Stage]) -> Iterator[None]:
    with ExitStack() as stack:
        for table in _TABLES:
            stages = {name: replacement(name, stage) for name, stage in table.items()}
            stack.enter_context(patch.dict(table, stages))
        for name, (owner, method) in _METHODS.items():
            stage = replacement(name, getattr(owner, method))
            stack.enter_context(patch.object(owner, method, stage))
        yield
