"""The queue of long tests, with real pytest processes on tiny files in a git repository."""

import json
import os
import signal
import subprocess
import sys
from pathlib import Path

import pytest
import yaml

from standalone.base.errors import InvalidRequest
from tests.runner import passes, prerequisites, runner
from tests.support.laboratory import require_laboratory
from tests.support.updates import git
from tests.support.waiting import wait_for

pytestmark = pytest.mark.long

FILE = """
import os, pathlib, subprocess, sys, time, pytest
EVENTS = pathlib.Path("{events}")
pytestmark = pytest.mark.long

def until(event):
    deadline = time.monotonic() + 120
    while event not in EVENTS.read_text().split():
        assert time.monotonic() < deadline
        time.sleep(0.02)

def test_it():
    with EVENTS.open("a", buffering=1) as events:
        try:
            events.write("+{name}\\n")
            {body}
        finally:
            events.write("-{name}\\n")
"""
# In place of the launcher, which would install Muster's packages into the snapshot's .venv.
FAKE_LAUNCHER = f"""#!/bin/sh
cd "$(dirname "$0")/.venv/bin"
for program in python pytest; do
    rm -f $program
    printf '#!/bin/sh\\nexec "%s" "$@"\\n' "{Path(sys.executable).parent}/$program" >$program
    chmod +x $program
done
"""
PYTEST_INI = "[pytest]\nmarkers = long\naddopts = --disable-plugin-autoload -p xdist.plugin\n"
NO_ENTRIES = {"areas": {}, "pins": ["pins"], "ci": [], "release": ["test_a.py"], "entries": {}}


class Project:
    """A clone in which the entry `test_a.py` covers the file `a`, and so on."""

    def __init__(self, top: Path) -> None:
        self.root, self._events = top / "checkout", top / "events"
        self._events.touch()
        (self.root / "tests").mkdir(parents=True)
        self.write({".gitignore": "__pycache__\n.venv\n", "pytest.ini": PYTEST_INI})
        self.write({"muster": FAKE_LAUNCHER, "pins": "1"})
        (self.root / "muster").chmod(0o755)
        git(self.root, "init", "--quiet")

    def write(self, files: dict[str, str]) -> None:
        for name, text in files.items():
            (self.root / name).write_text(text)

    def commit(self, **bodies: str) -> None:
        entries = {f"test_{name}.py": {"estimate": 1, "covers": [name]} for name in bodies}
        declared = NO_ENTRIES | {"entries": entries}
        self.write({"tests/entries.yaml": yaml.safe_dump(declared)})
        for name, body in bodies.items():
            text = FILE.format(name=name, body=body, events=self._events)
            self.write({f"tests/test_{name}.py": text, name: "first"})
        git(self.root, "add", "--all")
        git(self.root, "commit", "--quiet", "--message", "Add tests")

    def events(self) -> list[str]:
        return self._events.read_text().split()

    def started(self, words: str) -> str:
        """Run `./muster test`, and return the sorted names of the entries that ran."""
        before = len(self.events())
        runner.run(words.split())
        return "".join(sorted(event[1:] for event in self.events()[before:] if event[0] == "+"))


@pytest.fixture
def project(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Project:
    made = Project(tmp_path)
    monkeypatch.delenv("PYTEST_ADDOPTS", raising=False)
    monkeypatch.setenv("MUSTER_CACHE_DIR", str(tmp_path / "cache"))
    monkeypatch.setattr(prerequisites, "prepare", lambda _: None)
    monkeypatch.setattr(runner, "REPORTS", tmp_path / "reports")
    monkeypatch.setattr(runner, "PRODUCT", made.root)
    return made


def test_a_pass_holds_until_its_paths_its_tests_or_the_pins_change(project: Project) -> None:
    project.commit(a="pass", b="pass", c="assert False", d="pytest.skip('no')")
    assert "abcd" == project.started("long")
    assert {"test_a.py", "test_b.py"} == passes.read(project.root).keys()
    git(project.root, "commit", "--quiet", "--allow-empty", "--message", "Change nothing")
    test = (project.root / "tests/test_b.py").read_text()
    for file, text, due in (
        ("guide.md", "new", ""),
        ("a", "second", "a"),
        ("tests/test_b.py", f"{test}\n", "b"),
        ("tests/conftest.py", "", "ab"),
        ("pins", "2", "ab"),
    ):
        project.write({file: text})
        assert due == project.started("long test_a.py tests/test_b.py"), file


def test_changed_runs_what_covers_the_edits_or_else_the_last_commit(project: Project, capfd):
    project.commit(a="pass", b="pass")
    project.write({"a": "second"})
    assert "" == project.started("changed --budget 0.5")
    assert "No entry within the budget covers a." in capfd.readouterr().err
    git(project.root, "commit", "--quiet", "--all", "--message", "Edit a")
    assert "" == project.started("changed --json")
    assert ["test_a.py"] == [each["entry"] for each in json.loads(capfd.readouterr().out)]
    assert ["a", ""] == [project.started("changed") for _ in range(2)]
    (project.root / "b").unlink()
    assert "b" == project.started("changed --since HEAD~")
    with pytest.raises(InvalidRequest, match="nowhere"):
        project.started("changed --since nowhere")


def test_a_release_needs_its_entries_since_the_pins_and_ci_on_its_commit(
    project, capfd, monkeypatch
):
    def needs(words: str = "release --list") -> list[str]:
        status, said = runner.run(words.split()), capfd.readouterr().out
        found = [line[2:] for line in said.partition("still needs:\n")[2].splitlines()]
        assert bool(found) == bool(status)
        return found

    def commit(**files: str) -> None:
        project.write(files)
        git(project.root, "add", "--all")
        git(project.root, "commit", "--quiet", "--message", "Edit")

    entry, ci = "a pass of test_a.py", ".ci/run on the final commit"
    (project.root / ".ci").mkdir()
    (project.root / ".ci/run").touch(0o755)
    project.write({".ci/run": "#!/bin/sh\ngrep -q good verdict\n", "verdict": "bad"})
    monkeypatch.chdir(project.root)
    project.commit(a="pass", b="assert False")
    assert [entry, ci] == needs()
    assert ["a commit of all changes, also of new passes", ci] == needs("release")
    commit(a="edited after its pass")
    assert [ci] == needs("release")
    commit(verdict="good")
    assert [[], []] == [needs("release"), needs()]
    monkeypatch.setenv("GIT_COMMITTER_DATE", "2099-01-01T00:00:00Z")
    commit(pins="2")
    assert [entry, ci] == needs()
    assert ["+a", "-a"] == project.events()
    project.write({"tests/entries.yaml": yaml.safe_dump(NO_ENTRIES)})
    assert "the entry test_a.py, which tests/entries.yaml lacks" in needs()


def test_a_failure_withdraws_the_pass(project: Project) -> None:
    project.commit(a="assert '-a' not in EVENTS.read_text()")
    runs = ("long", "long", "long --fresh", "long")
    assert ["a", "", "a", "a"] == [project.started(words) for words in runs]


def test_a_narrowed_run_neither_stores_nor_reuses_a_pass(project: Project, monkeypatch) -> None:
    project.commit(a="pass")
    for whole_run in ("a", ""):
        assert "a" == project.started("long test_a.py -n0 -k it")
        with monkeypatch.context() as patch:
            patch.setenv("PYTEST_ADDOPTS", "-k it")
            assert "a" == project.started("long")
        assert whole_run == project.started("long -x")


def test_a_run_that_keeps_screenshots_is_recorded(project, monkeypatch):
    project.commit(a="pass")
    monkeypatch.setenv("MUSTER_TEST_SCREENSHOTS", "var")
    assert ["a", ""] == [project.started("long") for _ in range(2)]


def test_an_edit_during_a_test_voids_its_pass_but_not_in_a_snapshot(project: Project) -> None:
    edit = f"assert open('a').read() == 'edited'; open('{project.root}/a', 'w').write('later')"
    project.commit(a=edit)
    for words, is_recorded in (("long", False), ("stale", True)):
        project.write({"a": "edited"})
        assert 0 == runner.run([words])
        assert is_recorded == bool(passes.read(project.root))
    project.write({"a": "edited"})
    assert "" == project.started("stale")


def test_each_stale_run_draws_a_seed_beside_the_fixed_one(project: Project) -> None:
    project.commit(a="events.write(os.environ['MUSTER_TEST_SEEDS'].replace(' ', ',') + '\\n')")
    assert ["a", "a"] == [project.started("stale --fresh") for _ in range(2)]
    assert 2 == len({event for event in project.events() if event.startswith("1,")})


@pytest.mark.parametrize(
    ("send", "number"), [(os.killpg, signal.SIGINT), (os.kill, signal.SIGTERM)], ids=["^C", "kill"]
)
def test_an_interrupt_waits_for_teardowns_and_the_next_run_resumes(project, send, number):
    waits = "until('go')"
    project.commit(a="pass", b=waits, c=waits, d="pass")
    script = (
        "import os, pathlib, sys; os.sched_getaffinity = lambda _: {0, 1};"
        "from tests.runner import runner; runner.prerequisites.prepare = lambda _: None;"
        "runner.PRODUCT, runner.REPORTS = map(pathlib.Path, sys.argv[1:]); runner.run(['stale'])"
    )
    command = [sys.executable, "-c", script, project.root, runner.REPORTS]
    with subprocess.Popen(command, start_new_session=True) as process:
        wait_for("two waiting tests", lambda: {"+b", "+c"} <= set(project.events()))
        with pytest.raises(InvalidRequest, match="already runs"):
            project.started("stale")
        send(process.pid, number)
    assert -signal.SIGINT == process.returncode
    assert {"-b", "-c"} == set(project.events()[4:])
    project.root.with_name("events").write_text("go\n")
    assert "bcd" == project.started("stale")


@pytest.mark.root
def test_cpu_time_includes_a_detached_container_that_is_killed(project: Project) -> None:
    """The child uses four CPU seconds, and dies unreaped with its PID namespace."""
    require_laboratory()
    (project.root / "container.py").write_text(
        "import os, signal, time\n"
        "read, write = os.pipe()\n"
        "if not os.fork():\n"
        "    while time.process_time() < 4: pass\n"
        "    os.write(write, b'x')\n"
        "    signal.pause()\n"
        "os.read(read, 1)\n"
    )
    command = ["setsid", "--fork", "unshare", "--pid", "--fork", sys.executable, "container.py"]
    project.commit(a=f"subprocess.check_output({command})")
    project.started("long")
    measured = passes.read(project.root)["test_a.py"]
    assert 2 < measured.cpu < measured.wall + 1
