"""The arguments of `./muster test long`, `metal`, `changed` and `stale`."""

import re
from argparse import ArgumentError, ArgumentParser
from collections.abc import Sequence
from dataclasses import dataclass

from standalone.base.errors import InvalidRequest
from tests.runner.entries import Declared, Entry

DEFAULT_BUDGET = 45.0
# pytest's options that leave no test out of a passing run, and need no terminal.
_HARMLESS = re.compile(r"-[lqvx]+|-r\w+|--exitfirst|--(color|durations|maxfail|tb)=.+")


@dataclass(frozen=True)
class LongOptions:
    """`entries` are those that were named, alone or by their shard. `pytest` has all the rest."""

    entries: tuple[Entry, ...]
    pytest: tuple[str, ...]
    fresh: bool
    since: str | None
    budget: float
    only_list: bool
    as_json: bool

    @property
    def selects_tests(self) -> bool:
        """Whether pytest may leave tests out, so that its success is no pass of an entry."""
        return not all(map(_HARMLESS.fullmatch, self.pytest))


def parse(arguments: Sequence[str], declared: Declared, *, is_queued: bool = True) -> LongOptions:
    """Only for a queued stage does a path name an entry. Raises InvalidRequest."""
    parser = ArgumentParser(add_help=False, allow_abbrev=False, exit_on_error=False)
    parser.add_argument("--shard", action="extend", type=lambda text: text.split(","), default=[])
    parser.add_argument("--since")
    parser.add_argument("--budget", type=float, default=DEFAULT_BUDGET)
    for flag in ("--fresh", "--list", "--json"):
        parser.add_argument(flag, action="store_true")
    try:
        given, others = parser.parse_known_args(arguments)
    except ArgumentError as error:
        raise InvalidRequest(f"{error}.", remedy="See: ./muster test --help") from None
    if unknown := [name for name in given.shard if name not in declared.shards]:
        raise InvalidRequest(
            f"There is no shard named {unknown[0]!r}.",
            remedy=f"Choose from: {', '.join(declared.shards)}",
        )
    tops = ("", "tests/") if is_queued else ("",)
    names = {f"{top}{each.name}": each for each in declared.entries for top in tops}
    named = {names[word] for word in others if word in names}
    return LongOptions(
        entries=tuple(x for x in declared.entries if x in named or x.shard in given.shard),
        pytest=tuple(word for word in others if word not in names),
        fresh=given.fresh,
        since=given.since,
        budget=given.budget,
        only_list=given.list or given.json,
        as_json=given.json,
    )
