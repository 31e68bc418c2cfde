"""Which stages `./muster test` runs, and its verdict."""

import os
import sys
from pathlib import Path

import pytest

from tests import conftest
from tests.runner import prerequisites
from tests.runner.junit import Skip, read_skips
from tests.runner.runner import run_stage, run_stages
from tests.runner.stages import (
    DEFAULT,
    FULL,
    MAX_RETRIES,
    Outcome,
    Stage,
    choose,
    make_stages,
    may_retry,
    verdict,
    with_files_of,
)

UNIT = Stage("unit", ("pytest",), ("tests/unit",))
SKIP = Skip("unit/test_x::test_y", "needs root")


@pytest.mark.parametrize(
    ("arguments", "names", "rest"),
    [
        ([], DEFAULT, ()),
        (["full", "-x"], ("lint", "core", "rest"), ("-x",)),
        (["times"], ("lint", "core", "rest", "times"), ()),
        (["unit"], ("unit",), ()),
        (["lint", "unit"], ("lint", "unit"), ()),
        (["unit", "-k", "names"], ("unit",), ("-k", "names")),
        (["-x"], DEFAULT, ("-x",)),
        (["e2e", "-k", "unit"], ("e2e",), ("-k", "unit")),
        (["metal", "-x"], ("metal",), ("-x",)),
    ],
)
def test_named_stages_come_first(
    arguments: list[str], names: tuple[str, ...], rest: tuple[str, ...]
):
    """What follows the names of stages is pytest's."""
    assert (names, rest) == choose(arguments)


def test_everything_is_run_in_order():
    """Lint comes before tests, and quick tests before slow ones."""
    names = [stage.name for stage in make_stages(FULL, ())]
    assert [
        "ruff check",
        "ruff format",
        "pyrefly",
        "import-linter",
        "ansible-lint",
        "typescript",
        "biome",
        "core",
        "rest",
    ] == names


def test_the_default_stages_need_no_database_compiler_emulator_or_model():
    packages = set(prerequisites.debian_packages(DEFAULT))
    assert {"systemd-container", "chromium-headless-shell"} <= packages
    assert not {"postgresql", "cmake", "qemu-system-x86", "nginx", "openssh-server"} & packages
    assert not prerequisites.needs_language_model(DEFAULT)
    assert () == prerequisites.debian_packages(("lint", "unit"))
    assert packages | {"pulseaudio"} < set(prerequisites.debian_packages(FULL))
    assert prerequisites.needs_language_model(FULL)


def test_the_lists_of_test_files_name_files_that_exist():
    """A renamed file would silently leave the quick stage, or start a server of its own."""
    assert [] == [name for name in conftest.CORE if not (conftest.TESTS / name).is_file()]
    assert conftest.PRESSES.is_file()
    names = [name for group in conftest.SHARED.values() for name in group]
    assert [] == [name for name in names if not any(conftest.TESTS.rglob(f"{name}.py"))]


def test_tests_run_beside_each_other_unless_told_otherwise():
    """What the caller says of it comes last and wins."""
    stages = make_stages(("unit", "integration", "e2e"), ("-n", "0"))
    assert {("-n", "0")} == {stage.command[-2:] for stage in stages}


@pytest.mark.parametrize(
    ("stage", "folders", "again"),
    [
        ("integration", ["integration"], True),
        ("e2e", ["e2e"] * 3, True),
        ("rest", ["integration", "e2e"], True),
        ("core", ["e2e"], False),
        ("core", ["e2e", "unit"], False),
        ("integration", ["integration"] * 4, False),
        ("integration", [], False),
        ("unit", ["unit"], False),
        ("long", ["e2e"], False),
        ("metal", ["metal"], False),
    ],
)
def test_at_most_three_tests_with_real_servers_are_retried(stage, folders, again):
    names = [f"{folder}/test_one::test_{number}" for number, folder in enumerate(folders)]
    assert again is may_retry(make_stages([stage], [])[0], names, MAX_RETRIES)
    assert not may_retry(make_stages([stage], ["-x"])[0], names, MAX_RETRIES)


def test_whole_files_are_run_again():
    """A test that builds on those before it cannot pass without them."""
    (stage,) = make_stages(("integration",), ("-x",))
    names = [
        "integration/test_b::test_2",
        "integration/test_a::test_1[x]",
        "integration/test_b::test_1",
    ]
    again = with_files_of(stage, names)
    assert ("tests/integration/test_a.py", "tests/integration/test_b.py") == again.paths
    assert "-x" == again.command[-1]


def stage_with(folder: Path, *passes_at: int) -> Stage:
    """A real pytest stage with one test per number; it passes only in the run of that number."""
    folder.mkdir()
    (folder / "test_it.py").write_text(
        "import pathlib, pytest\n"
        "with pathlib.Path(__file__).with_name('runs').open('a') as runs:\n"
        "    runs.write('x')\n"
        "    RUN = runs.tell()\n"
        + "".join(f"def test_{n}(): assert RUN == {run}\n" for n, run in enumerate(passes_at))
    )
    alone = ("-c", os.devnull, f"--rootdir={folder.parent}", "--disable-plugin-autoload")
    program = str(Path(sys.executable).with_name("pytest"))
    return Stage(folder.name, (program, *alone, "-p", "xdist.plugin"), (str(folder),))


def test_the_verdict_names_a_flaky_test(tmp_path: Path):
    passed, sentence = verdict(run_stages([stage_with(tmp_path / "e2e", 2)], tmp_path), ci=True)
    assert passed
    assert "Flaky, passed only on retry: e2e/test_it::test_0." in sentence


@pytest.mark.parametrize("passes_at", [(3,), (2, 1)])
def test_a_test_whose_last_result_is_a_failure_fails_the_run(tmp_path: Path, passes_at):
    assert not verdict(run_stages([stage_with(tmp_path / "e2e", *passes_at)], tmp_path), ci=False)[
        0
    ]


def test_a_property_test_is_never_retried(tmp_path: Path):
    """Another seed could miss the counterexample."""
    stage = stage_with(tmp_path / "e2e")
    with (tmp_path / "e2e/test_it.py").open("a") as file:
        file.write("from hypothesis import given, strategies\n")
        file.write("@given(strategies.none())\ndef test_it(value): assert RUN == 2\n")
    ours = Stage(stage.name, (*stage.command, "-p", "tests.conftest"), stage.paths)
    assert not run_stage(ours, MAX_RETRIES, tmp_path).passed
    assert "x" == (tmp_path / "e2e/runs").read_text()


def test_the_stages_share_the_three_retries(tmp_path: Path):
    stages = [stage_with(tmp_path / name, 2, 2) for name in ("integration", "e2e")]
    assert [True, False] == [outcome.passed for outcome in run_stages(stages, tmp_path)]


def test_a_selection_without_tests_fails(tmp_path: Path):
    [empty] = run_stages([stage_with(tmp_path / "e2e")], tmp_path)
    linter, unit = Outcome(Stage("ruff", ()), True, 1.0), Outcome(UNIT, True, 1.0)
    refused = (False, "FAILED: no test was selected in e2e.")
    assert refused == verdict([linter, empty], ci=False, filtered=True)
    assert refused == verdict([unit, empty], ci=False)
    assert verdict([unit, empty], ci=False, filtered=True)[0]


def test_a_second_run_that_finds_nothing_excuses_nothing(tmp_path: Path):
    """Only a test that ran and passed is excused, whatever pytest's exit status says."""
    report = '<testcase classname="e2e.test_it" name="it"><failure/></testcase>'
    script = (
        f"for word; do case $word in --junitxml=*) echo '{report}' > ${{word#*=}} ;; esac; done"
    )
    fails = tmp_path / "pytest"
    fails.write_text(f"#!/bin/sh\ncase $* in *again.xml*) exit 0 ;; esac\n{script}\nexit 1\n")
    fails.chmod(0o755)
    outcome = run_stage(Stage("integration", (str(fails),), ("tests/integration",)), 1, tmp_path)
    assert (False, ()) == (outcome.passed, outcome.flaky)


def test_a_language_that_the_host_lacks_stops_no_stage(monkeypatch, tmp_path):
    """Ansible would not start with it; ssh brings it along from elsewhere."""
    monkeypatch.setenv("LC_ALL", "xx_XX.UTF-8")
    (outcome,) = run_stages([Stage("locale", ("sh", "-c", 'test "$LC_ALL" = C.UTF-8'))], tmp_path)
    assert outcome.passed


def test_linters_run_beside_the_unit_tests(tmp_path: Path, capfd: pytest.CaptureFixture[str]):
    """This one ends only once the unit tests have begun; what it says is shown, and it counts."""
    begun = tmp_path / "begun"
    waits = f"until [ -e {begun} ]; do sleep 0.02; done; echo line 3 is too long; exit 1"
    linter = Stage("linter", ("timeout", "60", "sh", "-c", waits))
    unit = Stage("unit", ("sh",), ("-c", f"touch {begun}"))
    outcomes = run_stages([linter, unit], tmp_path)
    assert [(linter, False), (unit, True)] == [(each.stage, each.passed) for each in outcomes]
    assert "line 3 is too long" in capfd.readouterr().out


def test_ctrl_c_waits_for_the_teardown(tmp_path: Path):
    """The stage interrupts this process, as a terminal would, and then takes a second to end."""
    script = f"kill -INT $PPID; sleep 1; touch {tmp_path}/done"
    with pytest.raises(KeyboardInterrupt):
        run_stage(Stage("e2e", ("sh",), ("-c", script)), 0, tmp_path)
    assert (tmp_path / "done").exists()


def test_whole_installations_run_when_they_are_named():
    """Half an hour of them is not among what every run does."""
    assert "metal" not in [stage.name for stage in make_stages(FULL, ())]
    assert "long" not in [stage.name for stage in make_stages(FULL, ())]
    [stage] = make_stages(("long",), ("-k", "boot"))
    assert "long" == stage.command[stage.command.index("-m") + 1]
    [stage] = make_stages(("metal",), ("-x",))
    assert (("tests/metal",), "-x") == (stage.paths, stage.command[-1])


def test_a_named_file_replaces_the_stages_folders():
    [stage] = make_stages(("integration",), ("tests/integration/a.py", "--ignore", "tests/b.py"))
    assert ("tests/integration/a.py",) == stage.paths
    assert ("--no-loadscope-reorder", "--ignore", "tests/b.py") == stage.command[-3:]


def test_arguments_go_to_pytest_alone():
    """A linter is not given pytest's options."""
    stages = make_stages(("lint", "unit"), ("-x",))
    assert ["unit"] == [stage.name for stage in stages if "-x" in stage.command]


@pytest.mark.parametrize(
    ("outcomes", "ci", "passed"),
    [
        ([Outcome(UNIT, True, 1.0)], False, True),
        ([Outcome(UNIT, True, 1.0)], True, True),
        ([Outcome(UNIT, True, 1.0, (SKIP,))], False, True),
        ([Outcome(UNIT, True, 1.0, (SKIP,))], True, False),
        ([Outcome(UNIT, True, 1.0, flaky=("unit/test_x::test_y",))], True, True),
        ([Outcome(UNIT, False, 1.0)], False, False),
        ([Outcome(UNIT, False, 1.0), Outcome(UNIT, True, 1.0)], True, False),
    ],
)
def test_a_skip_is_a_failure_in_ci_alone(outcomes: list[Outcome], ci: bool, passed: bool):
    """A failure is one everywhere."""
    assert passed is verdict(outcomes, ci=ci)[0]


def test_skips_are_read_with_their_reasons(tmp_path: Path):
    """Names and reasons of skipped tests come from pytest's report; passed ones are left out."""
    report = tmp_path / "junit.xml"
    report.write_text(
        '<testsuites><testsuite><testcase classname="tests.unit.test_x" name="test_y">'
        '<skipped message="needs root">where</skipped></testcase>'
        '<testcase classname="tests.unit.test_x" name="test_z"/></testsuite></testsuites>'
    )
    assert (SKIP,) == read_skips(report)
    assert () == read_skips(tmp_path / "none.xml")
