"""The stages of `./muster test`: which commands they run, what is retried, and the verdict."""

import sys
from collections.abc import Sequence
from dataclasses import dataclass, replace
from itertools import takewhile
from pathlib import Path

from tests.runner.junit import Skip

LINT = "lint"
UNIT = "unit"
# The unit tests, and the tests that tests/conftest.py marks `core`.
CORE = "core"
# The integration and e2e tests that are neither `core` nor `long`.
REST = "rest"
LONG = "long"
# Whole installations take hours: run only if named, or if the setting test_metal is on.
METAL = "metal"
# These two choose among the entries of `long` and `metal`.
CHANGED = "changed"
STALE = "stale"
QUEUED = (CHANGED, STALE, LONG, METAL)
# The entries that a release needs, and then `.ci/run`.
RELEASE = "release"
DEFAULT = (LINT, CORE)
FULL = (*DEFAULT, REST)
# Not a command: it records the times of the stages before it.
TIMES = "times"
_SEVERAL = {"full": FULL, TIMES: (*FULL, TIMES)}

# Tests with real servers wait half of their time, so more files run side by side than there are
# cores. Tests of one file share their servers.
_BY_FILE = ("--dist", "loadfile", "--no-loadscope-reorder")
_WITH_SERVERS = ("tests/integration", "tests/e2e")
# Folders and options of each pytest stage, in the order in which they run.
_PYTEST = {
    # At most four processes, because each repeats all imports.
    UNIT: (("tests/unit",), ("-n", "logical", "--maxprocesses", "4")),
    CORE: (("tests/unit", *_WITH_SERVERS), ("-m", CORE, "-n", "3", *_BY_FILE)),
    "integration": (("tests/integration",), ("-m", f"not {LONG}", "-n", "3", *_BY_FILE)),
    "e2e": (("tests/e2e",), ("-m", f"not {LONG}", "-n", "2", *_BY_FILE)),
    REST: (_WITH_SERVERS, ("-m", f"not {CORE} and not {LONG}", "-n", "3", *_BY_FILE)),
    LONG: (_WITH_SERVERS, ("-m", LONG, "-n", "2", *_BY_FILE)),
    # Not captured, because it reports the progress of the installations every half minute.
    METAL: (("tests/metal",), ("--capture=no",)),
}
# How many failed tests one run may retry, once each. They run again with their whole file, because
# they may need the tests before them. Core, long and property tests are never retried.
MAX_RETRIES = 3


@dataclass(frozen=True)
class Stage:
    """One command of the test run. For pytest, `paths` are its folders or files."""

    name: str
    command: tuple[str, ...]
    paths: tuple[str, ...] = ()


@dataclass(frozen=True)
class Outcome:
    """The result of a stage: `flaky` tests passed only on retry; `empty` if it had no test."""

    stage: Stage
    passed: bool
    seconds: float
    skips: tuple[Skip, ...] = ()
    flaky: tuple[str, ...] = ()
    empty: bool = False


def choose(arguments: Sequence[str]) -> tuple[tuple[str, ...], tuple[str, ...]]:
    """Split the arguments into leading stage names (default: DEFAULT) and pytest's arguments."""
    names: list[str] = []
    rest = list(arguments)
    while rest and rest[0] in (LINT, RELEASE, *_SEVERAL, *_PYTEST, *QUEUED):
        name = rest.pop(0)
        names += _SEVERAL.get(name, [name])
    return tuple(names) or DEFAULT, tuple(rest)


def make_stages(
    names: Sequence[str], pytest_arguments: Sequence[str], files: Sequence[str] = ()
) -> list[Stage]:
    """Build the named stages: linters first, then the tests from quick to slow.

    `files` narrow `long` and `metal`. Paths at the start of pytest's arguments narrow any stage.
    """
    named = tuple(takewhile(lambda word: word.startswith("tests/"), pytest_arguments))
    made = [*_lint_stages()] if LINT in names else []
    for name in filter(names.__contains__, _PYTEST):
        paths, options = _PYTEST[name]
        command = (_binary("pytest"), "--durations=10", *options, *pytest_arguments[len(named) :])
        chosen = (*named, *(files if name in QUEUED else ()))
        made.append(Stage(name, command, chosen or paths))
    return made


def verdict(outcomes: Sequence[Outcome], *, ci: bool, filtered: bool = False) -> tuple[bool, str]:
    """Return whether the run passed, and a summary. Pure.

    Every stage must run a test; if `filtered`, one test in any stage is enough.
    """
    failed = [outcome.stage.name for outcome in outcomes if not outcome.passed]
    empty = [outcome.stage.name for outcome in outcomes if outcome.empty]
    tested = any(outcome.stage.paths and not outcome.empty for outcome in outcomes)
    skips = sum(len(outcome.skips) for outcome in outcomes)
    flaky = [test for outcome in outcomes for test in outcome.flaky]
    retried = f" Flaky, passed only on retry: {', '.join(flaky)}." if flaky else ""
    if failed:
        return False, f"FAILED: {', '.join(failed)}.{retried}"
    if empty and not (filtered and tested):
        hint = " `./muster test full …` selects among more." if CORE in empty else ""
        return False, f"FAILED: no test was selected in {', '.join(empty)}.{hint}{retried}"
    if skips and ci:
        return False, f"FAILED: {skips} tests were skipped, and CI may skip none.{retried}"
    if skips:
        return True, f"PASSED, but {skips} tests could not run here.{retried}"
    return True, f"PASSED: everything ran.{retried}"


def may_retry(stage: Stage, failures: Sequence[str], retries: int) -> bool:
    """Whether to retry a stage: only for a few failed integration or e2e tests. Pure."""
    # After these options, a failure leaves other tests that never ran.
    stopped = any(word.startswith(("-x", "--exitfirst", "--maxfail")) for word in stage.command)
    with_servers = all(test.startswith(("integration/", "e2e/")) for test in failures)
    is_strict = stage.name.startswith((CORE, LONG))
    return not is_strict and with_servers and not stopped and 0 < len(failures) <= retries


def with_files_of(stage: Stage, failures: Sequence[str]) -> Stage:
    """Return the stage restricted to the files that contain these tests. Pure."""
    tests = Path(stage.paths[0]).parent
    files = {tests / f"{test.partition('::')[0]}.py" for test in failures}
    return replace(stage, paths=tuple(map(str, sorted(files))))


def _lint_stages() -> tuple[Stage, ...]:
    return (
        Stage("ruff check", (_binary("ruff"), "check")),
        Stage("ruff format", (_binary("ruff"), "format", "--check")),
        Stage("pyrefly", (_binary("pyrefly"), "check")),
        Stage("import-linter", (_binary("lint-imports"),)),
        Stage("ansible-lint", (sys.executable, "-m", "tests.runner.ansible_lint", "--offline")),
        Stage("typescript", (sys.executable, "-m", "tests.runner.page_checks", "typescript")),
        Stage("biome", (sys.executable, "-m", "tests.runner.page_checks", "biome")),
    )


def _binary(name: str) -> str:
    return str(Path(sys.executable).parent / name)
