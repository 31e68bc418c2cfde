"""Run the stages of `./muster test`, all of them even after a failure, and print a summary."""

import os
import subprocess
import sys
import tempfile
import time
from collections.abc import Sequence
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass, replace
from pathlib import Path

from rich.console import Console
from rich.text import Text

from cli.dev import metal_stamp
from cli.dev.junit import Skip, read_failures, read_passes, read_skips
from cli.output.progress import Reporter
from cli.output.render import print_table
from cli.packages import AGENT, ASSETS, offer_packages
from fleet.errors import MusterError
from fleet.settings import CHECKOUT, load_settings
from lab.packages import HOST_PACKAGES, PC_PACKAGES
from tasks.llama_cpp import llama_engine
from tasks.llama_cpp.toolchain import DEBIAN_PACKAGES as BUILD_PACKAGES
from tasks.models import model_files

# The tests use real databases, a browser, ssh and sshd, laboratory machines, the agent's sandbox, a
# build of llama.cpp, laboratory PCs with bootable disks, and the installer's shell and wget.
DEBIAN_PACKAGES = (
    *HOST_PACKAGES,
    *PC_PACKAGES,
    *AGENT,
    *ASSETS,
    *BUILD_PACKAGES,
    "busybox",
    "chromium",
    "cpio",
    "dosfstools",
    "fdisk",
    "git",
    "mtools",
    "nginx-light",
    "openssh-server",
    "postgresql",
    "wget",
)
PYTEST_FOLDERS = ("unit", "integration", "e2e")
NAMES = ("lint", *PYTEST_FOLDERS)
# Whole installations take hours: run only if named, or if the setting test_metal is on.
METAL = "metal"
# Test files with the mark `long` take minutes each. They run only if this is named.
LONG = "long"
_TESTS_FAILED = 1
_NOTHING_COLLECTED = 5
# Unit tests run on all processors, up to four, because each process repeats all imports. The others
# wait half of their time, so several files run side by side; tests of one file share their servers.
_BY_FILE = ("--dist", "loadfile", "--no-loadscope-reorder")
_SPREAD = {
    "unit": ("-n", "logical", "--maxprocesses", "4"),
    "integration": ("-m", f"not {LONG}", "-n", "3", *_BY_FILE),
    "e2e": ("-m", f"not {LONG}", "-n", "2"),
    LONG: ("-m", LONG, "-n", "2", *_BY_FILE),
}
# How many failed tests one run may retry, once each. They run again with their whole file, because
# they may need the tests before them.
MAX_RETRIES = 3


@dataclass(frozen=True)
class Stage:
    """One command of the test run; `folder` is the tests' folder if the command is pytest."""

    name: str
    command: tuple[str, ...]
    folder: str | None = None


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
    """Split the arguments into leading stage names (default: NAMES) and the remainder."""
    names: list[str] = []
    rest = list(arguments)
    while rest and rest[0] in (*NAMES, LONG, METAL):
        names.append(rest.pop(0))
    return tuple(names) or NAMES, tuple(rest)


def make_stages(names: Sequence[str], pytest_arguments: Sequence[str]) -> list[Stage]:
    """Build the named stages in the order of NAMES, followed by LONG and METAL. Pure."""
    stages = list(_lint_stages()) if "lint" in names else []
    for folder in PYTEST_FOLDERS:
        if folder in names:
            command = (_binary("pytest"), f"tests/{folder}", *_SPREAD[folder], *pytest_arguments)
            stages.append(Stage(folder, command, folder))
    if LONG in names:
        folders = ("tests/integration", "tests/e2e")
        command = (_binary("pytest"), *folders, *_SPREAD[LONG], *pytest_arguments)
        stages.append(Stage(LONG, command, LONG))
    if METAL in names:
        # Not captured, because it reports the progress of the installations every half minute.
        command = (_binary("pytest"), f"tests/{METAL}", "--capture=no", *pytest_arguments)
        stages.append(Stage(METAL, command, METAL))
    return stages


def verdict(outcomes: Sequence[Outcome], *, ci: bool, filtered: bool = False) -> tuple[bool, str]:
    """Return whether the run passed, and a summary. Pure.

    Every stage must run a test; if `filtered`, one test in any stage is enough.
    """
    failed = [outcome.stage.name for outcome in outcomes if not outcome.passed]
    empty = [outcome.stage.name for outcome in outcomes if outcome.empty]
    tested = any(outcome.stage.folder and not outcome.empty for outcome in outcomes)
    skips = sum(len(outcome.skips) for outcome in outcomes)
    flaky = [test for outcome in outcomes for test in outcome.flaky]
    retried = f" Flaky, passed only on retry: {', '.join(flaky)}." if flaky else ""
    if failed:
        return False, f"FAILED: {', '.join(failed)}.{retried}"
    if empty and not (filtered and tested):
        return False, f"FAILED: no test was selected in {', '.join(empty)}.{retried}"
    if skips and ci:
        return False, f"FAILED: {skips} tests were skipped, and CI may skip none.{retried}"
    if skips:
        return True, f"PASSED, but {skips} tests could not run here.{retried}"
    return True, f"PASSED: everything ran.{retried}"


def run(arguments: Sequence[str]) -> int:
    """Set up, run the requested stages, print a summary, and return the exit code."""
    names, pytest_arguments = choose(arguments)
    if names == NAMES and _wants_metal():
        names = (*names, METAL)
    if set(names) & {"integration", "e2e", LONG, METAL}:
        _install_debian_packages()
    if set(names) & {"integration", "e2e", LONG}:
        _prepare_expert()
    # Before the tests, because files that are edited meanwhile have not passed.
    inputs = metal_stamp.digest_inputs()
    outcomes = _run_stages(make_stages(names, pytest_arguments))
    # With arguments for pytest, some tests may be left out.
    whole = not pytest_arguments
    if whole and any(outcome.stage.name == METAL and outcome.passed for outcome in outcomes):
        metal_stamp.keep(load_settings().cache_dir, inputs)
    ci = os.environ.get("CI", "").lower() in {"1", "true"}
    passed, sentence = verdict(outcomes, ci=ci, filtered=not whole)
    _summarise(outcomes)
    Console(highlight=False).print(Text(sentence, style="bold green" if passed else "bold red"))
    return 0 if passed else 1


def _wants_metal() -> bool:
    """Whether `test_metal` is enabled and the installation tests' inputs have changed."""
    settings = load_settings()
    return settings.test_metal and not metal_stamp.is_current(settings.cache_dir)


def _lint_stages() -> tuple[Stage, ...]:
    return (
        Stage("ruff check", (_binary("ruff"), "check")),
        Stage("ruff format", (_binary("ruff"), "format", "--check")),
        Stage("pyright", (_binary("pyright"),)),
        Stage("import-linter", (_binary("lint-imports"),)),
        Stage("ansible-lint", (_binary("ansible-lint"), "--offline")),
        Stage("typescript", (sys.executable, "-m", "cli.dev.page_checks", "typescript")),
        Stage("biome", (sys.executable, "-m", "cli.dev.page_checks", "biome")),
    )


def _binary(name: str) -> str:
    return str(Path(sys.executable).parent / name)


def _install_debian_packages() -> None:
    """Install missing packages; report those that cannot be installed, whose tests are skipped."""
    offer_packages(DEBIAN_PACKAGES, Reporter())


def _run_stages(stages: Sequence[Stage]) -> list[Outcome]:
    """Run the stages in order, except that linters, which use one CPU each, run alongside the unit
    tests.
    """
    linters = [stage for stage in stages if stage.folder is None]
    unit = [stage for stage in stages if stage.folder == "unit"]
    with ThreadPoolExecutor(2) as pool:
        linting = [pool.submit(_lint, stage) for stage in linters]
        outcomes = [_run_stage(stage, retries=0) for stage in unit]
        for stage, running in zip(linters, linting, strict=True):
            outcome, output = running.result()
            _head(stage.name)
            sys.stdout.write(output)
            outcomes.append(outcome)
    for stage in stages:
        if stage not in (*linters, *unit):
            # Retries cannot save a run that has already failed.
            left = MAX_RETRIES - sum(len(outcome.flaky) for outcome in outcomes)
            outcomes.append(_run_stage(stage, left if all(o.passed for o in outcomes) else 0))
    return sorted(outcomes, key=lambda outcome: stages.index(outcome.stage))


def _lint(stage: Stage) -> tuple[Outcome, str]:
    """Run a lint stage and return its outcome and full output."""
    began = time.monotonic()
    done = subprocess.run(
        stage.command,
        cwd=CHECKOUT,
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


def _run_stage(stage: Stage, retries: int) -> Outcome:
    _head(stage.name)
    began = time.monotonic()
    with tempfile.TemporaryDirectory(prefix="muster-test-") as scratch:
        report = Path(scratch) / "junit.xml"
        status = _run_command(stage, report)
        skips, failures = read_skips(report), read_failures(report)
        flaky: tuple[str, ...] = ()
        if status == _TESTS_FAILED and may_retry(stage, failures, retries):
            Console(highlight=False).print(Text(f"\nRetrying: {', '.join(failures)}"))
            again = Path(scratch) / "again.xml"
            second = _run_command(with_files_of(stage, failures), again, "-n", "0")
            if second == 0 and read_passes(again).issuperset(failures):
                status, flaky = 0, failures
    empty = status == _NOTHING_COLLECTED
    return Outcome(stage, status == 0 or empty, time.monotonic() - began, skips, flaky, empty)


def may_retry(stage: Stage, failures: Sequence[str], retries: int) -> bool:
    """Whether to retry a stage: only for a few failed integration or e2e tests. Pure."""
    # After these options, a failure leaves other tests that never ran.
    stopped = any(word.startswith(("-x", "--exitfirst", "--maxfail")) for word in stage.command)
    return stage.folder in {"integration", "e2e"} and not stopped and 0 < len(failures) <= retries


def with_files_of(stage: Stage, failures: Sequence[str]) -> Stage:
    """Return the stage restricted to the files that contain these tests. Pure."""
    program, folder, *arguments = stage.command
    files = [str(Path(folder).parent / file) for file in _files(failures)]
    return replace(stage, command=(program, *files, *arguments))


def _files(tests: Sequence[str]) -> list[str]:
    return sorted({f"{test.partition('::')[0]}.py" for test in tests})


def _run_command(stage: Stage, report: Path, *more: str) -> int:
    """Run a stage's command and return its exit code. pytest writes `report`."""
    command = [*stage.command, f"--junitxml={report}", *more]
    return subprocess.run(command, cwd=CHECKOUT, env=_environment(), check=False).returncode


def _environment() -> dict[str, str]:
    return os.environ | {
        "PATH": f"{Path(sys.executable).parent}{os.pathsep}{os.environ.get('PATH', os.defpath)}",
        # ssh may have passed on a locale that this host does not have, and Ansible refuses to run
        # then.
        "LC_ALL": "C.UTF-8",
    }


def _prepare_expert() -> None:
    """Fetch llama.cpp and the small model before the tests, so that no test waits for them."""
    settings, reporter = load_settings(), Reporter()
    try:
        with reporter.step("llama.cpp and a small model") as step:

            def told(what: str, percent: int | None) -> None:
                step.detail(what if percent is None else f"{what} {percent} %")

            model_files.fetch(settings, model_files.find_model("smollm2-135m"), told)
            llama_engine.prepare(settings, told)
    except MusterError as error:
        reporter.say(str(error), "yellow")


def _summarise(outcomes: Sequence[Outcome]) -> None:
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
    console.print()


def _result(outcome: Outcome) -> Text:
    if not outcome.passed:
        return Text("failed", style="red")
    if outcome.empty:
        return Text("no test selected", style="yellow")
    if outcome.skips:
        return Text(f"passed, {len(outcome.skips)} skipped", style="yellow")
    return Text("passed", style="green")
