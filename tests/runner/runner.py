"""Run the stages of `./muster test`, all of them even after a failure, and print a summary."""

import os
import subprocess
import sys
import time
from collections.abc import Sequence
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

from rich.console import Console
from rich.text import Text

from fleet.home.settings import load_settings
from runtime.terminal.render import print_table
from standalone.base.errors import InvalidRequest
from standalone.base.product import PRODUCT
from tests.runner import entries, long_options, long_run, prerequisites, release, stages, times
from tests.runner.junit import read_failures, read_passes, read_skips, read_unretried
from tests.runner.long_options import LongOptions
from tests.runner.long_queue import LongQueue, deferred_interrupt
from tests.runner.selection import Selection, Standing
from tests.runner.stages import Outcome, Stage

REPORTS = PRODUCT / ".venv/test-reports"
_TESTS_FAILED = 1
_NOTHING_COLLECTED = 5


def run(arguments: Sequence[str]) -> int:
    """Set up, run the requested stages, print a summary, and return the exit code."""
    began = time.monotonic()
    names, rest = stages.choose(arguments)
    if stages.RELEASE in names:
        return _release((*names, *rest))
    if names in (stages.DEFAULT, stages.FULL) and load_settings().test_metal:
        names = (*names, stages.METAL)
    declared = entries.read(PRODUCT)
    options = long_options.parse(rest, declared, is_queued=bool({*names} & {*stages.QUEUED}))
    queued = _queued(names, options)
    direct = [name for name in names if name not in queued]
    # With arguments for pytest, some tests may be left out.
    whole = not options.pytest
    if stages.TIMES in names and not whole:
        raise InvalidRequest("`./muster test times` runs whole files, and takes no arguments.")
    if direct:
        prerequisites.prepare(direct)
    files = [file for entry in options.entries for file in entry.files]
    outcomes = run_stages(stages.make_stages(direct, options.pytest, files), REPORTS)
    if stages.TIMES in names:
        times.record(PRODUCT, (REPORTS / f"{name}.xml" for name in (stages.CORE, stages.REST)))
    for mode in queued:
        outcomes += _run_queue(mode, options.entries or declared.entries, options)
    if not outcomes:
        return 0
    ci = os.environ.get("CI", "").lower() in {"1", "true"}
    passed, sentence = stages.verdict(outcomes, ci=ci, filtered=not whole)
    _summarise(outcomes, time.monotonic() - began)
    Console(highlight=False).print(Text(sentence, style="bold green" if passed else "bold red"))
    return 0 if passed else 1


def _release(arguments: Sequence[str]) -> int:
    """List or run what a release still needs. Returns 0 only if that is nothing."""
    if tuple(arguments) not in {(stages.RELEASE,), (stages.RELEASE, "--list")}:
        raise InvalidRequest("`./muster test release` takes no argument but --list.")
    missing = release.missing(PRODUCT, REPORTS)
    long_run.show(Selection(missing.entries), as_json=False)
    if "--list" not in arguments:
        if missing.entries:
            _run_entries(stages.LONG, missing.entries)
        elif missing.is_only_ci:
            release.run_ci(PRODUCT, REPORTS)
        missing = release.missing(PRODUCT, REPORTS)
    if not missing.reasons:
        sys.stdout.write("PASSED: this commit may be released.\n")
        return 0
    sys.stdout.write("A release still needs:\n")
    sys.stdout.writelines(f"- {reason}\n" for reason in missing.reasons)
    return 1


def _queued(names: Sequence[str], options: LongOptions) -> list[str]:
    """The stages that go through the queue. Raises InvalidRequest for options that do not fit."""
    queued = [name for name in stages.QUEUED if name in names]
    if not queued and (options.entries or options.only_list or options.since or options.fresh):
        raise InvalidRequest(
            "Only long, metal, changed and stale have entries and shards.",
            remedy="See: ./muster test --help",
        )
    if options.since and stages.CHANGED not in names:
        raise InvalidRequest("Only `./muster test changed` takes --since.")
    if options.selects_tests and ({stages.CHANGED, stages.STALE} & {*names} or options.only_list):
        raise InvalidRequest(
            f"{' '.join(options.pytest)} names no entry, and could leave tests out.",
            remedy="To run a part of an entry: ./muster test long ENTRY -k NAME",
        )
    return [] if options.selects_tests else queued


def _run_queue(mode: str, among: Sequence[entries.Entry], options: LongOptions) -> list[Outcome]:
    if mode in (stages.LONG, stages.METAL):
        among = [entry for entry in among if entry.is_metal == (mode == stages.METAL)]
        if not among:
            raise InvalidRequest(f"None of these entries belongs to {mode}.")
    chosen = long_run.select(PRODUCT, mode, among, options)
    long_run.show(chosen, as_json=options.as_json)
    if not (chosen.run or chosen.deferred or options.as_json):
        sys.stdout.write("Nothing to run: no entry needs a new pass. --fresh runs them again.\n")
    if options.only_list or not chosen.run:
        return []
    return _run_entries(mode, chosen.run, options.pytest)


def _run_entries(mode: str, due: Sequence[Standing], pytest: tuple[str, ...] = ()) -> list[Outcome]:
    prerequisites.prepare([stages.METAL if x.entry.is_metal else stages.LONG for x in due])
    reports = REPORTS / (stages.STALE if mode == stages.STALE else stages.LONG)
    sys.stdout.write(f"Logs: {reports}\n")
    python = Path(sys.executable)
    in_place = LongQueue(PRODUCT, python, reports, _environment(), PRODUCT, pytest)
    with long_run.queue_for(mode, in_place) as queue:
        return queue.run(due)


def run_stages(wanted: Sequence[Stage], reports: Path) -> list[Outcome]:
    """Run the pytest stages in order, and the linters beside the first of them.

    The folder `reports` gets a JUnit report for each pytest stage.
    """
    linters = [stage for stage in wanted if not stage.paths]
    tests = [stage for stage in wanted if stage.paths]
    pool = ThreadPoolExecutor(1 if tests else 2)
    try:
        linting = [pool.submit(_lint, stage) for stage in linters]
        outcomes = [run_stage(stage, stages.MAX_RETRIES, reports) for stage in tests[:1]]
        for running in linting:
            outcome, output = running.result()
            _head(outcome.stage.name)
            sys.stdout.write(output)
            outcomes.append(outcome)
    finally:
        pool.shutdown(cancel_futures=True)  # Ctrl-C must not start the next linter
    for stage in tests[1:]:
        # Retries cannot save a run that has already failed.
        left = stages.MAX_RETRIES - sum(len(outcome.flaky) for outcome in outcomes)
        outcomes.append(run_stage(stage, left if all(o.passed for o in outcomes) else 0, reports))
    return sorted(outcomes, key=lambda outcome: wanted.index(outcome.stage))


def _lint(stage: Stage) -> tuple[Outcome, str]:
    """Run a lint stage and return its outcome and full output."""
    began = time.monotonic()
    done = subprocess.run(
        stage.command,
        cwd=PRODUCT,
        env=_environment(),
        stdout=subprocess.PIPE,
        stderr=subprocess.STDOUT,
        text=True,
        errors="replace",
        check=False,
    )
    return Outcome(stage, done.returncode == 0, time.monotonic() - began), done.stdout


def _head(name: str) -> None:
    Console(highlight=False).rule(Text(name, style="bold"), align="left")


def run_stage(stage: Stage, retries: int, reports: Path) -> Outcome:
    """Run a pytest stage, and retry its failed tests once if there are at most `retries`."""
    _head(stage.name)
    began = time.monotonic()
    report, again = reports / f"{stage.name}.xml", reports / f"{stage.name}-again.xml"
    for old in (report, again):
        old.unlink(missing_ok=True)
    status = _run_pytest(stage, report)
    skips, failures = read_skips(report), read_failures(report)
    flaky: tuple[str, ...] = ()
    is_final = status != _TESTS_FAILED or not read_unretried(report).isdisjoint(failures)
    if not is_final and stages.may_retry(stage, failures, retries):
        Console(highlight=False).print(Text(f"\nRetrying: {', '.join(failures)}"))
        second = _run_pytest(stages.with_files_of(stage, failures), again, "-n", "0")
        if second == 0 and read_passes(again).issuperset(failures):
            status, flaky = 0, failures
    empty = status == _NOTHING_COLLECTED
    return Outcome(stage, status == 0 or empty, time.monotonic() - began, skips, flaky, empty)


def _run_pytest(stage: Stage, report: Path, *more: str) -> int:
    """Run a stage's command and return its exit code. pytest writes `report`."""
    program, *options = stage.command
    command = [program, *stage.paths, *options, f"--junitxml={report}", *more]
    with deferred_interrupt():
        return subprocess.call(command, cwd=PRODUCT, env=_environment())


def _environment() -> dict[str, str]:
    # Without cached bytecode, hundreds of processes would each compile all that they import.
    kept = {name: value for name, value in os.environ.items() if name != "PYTHONDONTWRITEBYTECODE"}
    return kept | {
        "PATH": f"{Path(sys.executable).parent}{os.pathsep}{os.environ.get('PATH', os.defpath)}",
        # ssh may have passed on a locale that this host does not have, and Ansible refuses to run
        # then.
        "LC_ALL": "C.UTF-8",
    }


def _summarise(outcomes: Sequence[Outcome], seconds: float) -> None:
    console = Console(highlight=False)
    console.rule(Text("summary", style="bold"), align="left")
    skips = [skip for outcome in outcomes for skip in outcome.skips]
    if skips:
        print_table(("could not run here", "reason"), [(s.test, s.reason) for s in skips])
        console.print()
    print_table(
        ("stage", "result", "seconds"),
        [(o.stage.name, _result(o), f"{o.seconds:.1f}") for o in outcomes],
    )
    minutes, rest = divmod(round(seconds), 60)
    console.print(f"\n{minutes} min {rest} s in all. JUnit reports: {REPORTS}", markup=False)


def _result(outcome: Outcome) -> Text:
    if not outcome.passed:
        return Text("failed", style="red")
    if outcome.empty:
        return Text("no test selected", style="yellow")
    if outcome.skips:
        return Text(f"passed, {len(outcome.skips)} skipped", style="yellow")
    return Text("passed", style="green")
