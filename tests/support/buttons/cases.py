"""The cases of the entry `e2e/buttons`, which the files `cases_*.py` of this folder declare."""

import importlib
from collections.abc import Callable, Iterable
from dataclasses import dataclass
from functools import cache
from pathlib import Path
from typing import TYPE_CHECKING

if TYPE_CHECKING:
    from tests.support.buttons.owner import Owner

ALONE = ("*",)


@dataclass(frozen=True)
class Case:
    """What the owner does on the page. It must press and verify each of its `tools`.

    A stage starts when the earlier ones have ended. Within one, cases that share a word of `uses`
    run in their order, and the others overlap.
    """

    name: str
    steps: Callable[[Owner], None]
    tools: tuple[str, ...]
    uses: frozenset[str] = frozenset()
    stage: int = 1

    def follows(self, earlier: Case) -> bool:
        """Whether it has to wait for the end of an earlier case."""
        is_alone = not (self.uses | earlier.uses).isdisjoint(ALONE)
        return earlier.stage < self.stage or is_alone or bool(self.uses & earlier.uses)


def case(
    *tools: str, uses: Iterable[str] = (), stage: int = 1
) -> Callable[[Callable[[Owner], None]], Case]:
    """Declare a function as a case."""
    return lambda steps: Case(steps.__name__, steps, tools, frozenset(uses), stage)


@cache
def all_cases() -> tuple[Case, ...]:
    """In their order: by stage, file and line."""
    files = sorted(Path(__file__).parent.glob("cases_*.py"))
    modules = (importlib.import_module(f"tests.support.buttons.{file.stem}") for file in files)
    found = [each for module in modules for each in vars(module).values() if isinstance(each, Case)]
    return tuple(sorted(found, key=lambda each: each.stage))
