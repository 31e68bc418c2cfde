"""The queue of long tests, with real pytest processes on tiny files in a git repository."""

import json
import os
import pickle
import signal
import subprocess
import sys
from dataclasses import replace
from pathlib import Path

import pytest

from cli.dev import prerequisites, runner, shards
from cli.dev.long_queue import LongQueue
from cli.dev.stages import Stage
from tests.support.laboratory import require_laboratory
from tests.support.waiting import wait_for

pytestmark = pytest.mark.long

PYTEST = (sys.executable, "-m", "pytest", "--disable-plugin-autoload")
FILE = """
import os, pathlib, subprocess, sys, time, pytest
EVENTS = pathlib.Path("../events")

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


@pytest.fixture
def queue(tmp_path: Path) -> LongQueue:
    subprocess.run(["git", "init", "-q", tmp_path / "checkout"], check=True)
    (tmp_path / "checkout/.gitignore").write_text("__pycache__\n")
    (tmp_path / "events").touch()
    return LongQueue(tmp_path / "checkout", tmp_path / "reports", {"PATH": os.environ["PATH"]})


def commit(queue: LongQueue, **bodies: str) -> list[Stage]:
    for name, body in bodies.items():
        (queue.checkout / f"test_{name}.py").write_text(FILE.format(name=name, body=body))
    script = "git add . && git -c user.name=test -c user.email= commit -qm test --allow-empty"
    subprocess.run(["sh", "-c", script], cwd=queue.checkout, env=queue.environment, check=True)
    return [Stage(name, PYTEST, (f"test_{name}.py",), queued=True) for name in bodies]


def events(queue: LongQueue) -> list[str]:
    return queue.checkout.with_name("events").read_text().split()


def started(queue: LongQueue, stages: list[Stage], *, fresh: bool = False) -> str:
    """Run the queue, and return the sorted names of the files that ran."""
    before = len(events(queue))
    queue.run(stages, fresh=fresh)
    return "".join(sorted(event[1:] for event in events(queue)[before:] if event[0] == "+"))


def test_only_files_that_passed_on_this_commit_are_left_out(queue: LongQueue) -> None:
    stages = commit(queue, a="pass", b="assert False", c="pytest.skip('no')")
    outcomes = queue.run(stages)
    assert [(True, 0), (False, 0), (True, 1)] == [(o.passed, len(o.skips)) for o in outcomes]
    assert "bc" == started(queue, stages)
    commit(queue)
    assert "a" == started(queue, stages[:1])


def test_the_command_resumes_a_shard(queue: LongQueue, monkeypatch, capfd) -> None:
    (queue.checkout / "tests").mkdir()
    text = FILE.format(name="a", body="pass") + "pytestmark = pytest.mark.long\n"
    (queue.checkout / "tests/test_a.py").write_text(text)
    options = "--disable-plugin-autoload -p xdist.plugin"
    (queue.checkout / "pytest.ini").write_text(f"[pytest]\nmarkers = long\naddopts = {options}\n")
    commit(queue)
    monkeypatch.delenv("PYTEST_ADDOPTS", raising=False)
    monkeypatch.setattr(prerequisites, "prepare", lambda _: None)
    monkeypatch.setattr(shards, "SHARDS", {"tiny": ("test_a.py",)})
    monkeypatch.setattr(runner, "REPORTS", queue.reports)
    for module in (runner, shards):
        monkeypatch.setattr(module, "CHECKOUT", queue.checkout)
    for words, runs in (
        ("--shard tiny -n0 -k it", 1),
        ("--shard tiny -x", 2),
        ("", 2),
        ("--fresh", 3),
    ):
        assert 0 == runner.run(["long", *words.split()])
        assert runs == events(queue).count("+a")
        assert ("earlier on this commit" in capfd.readouterr().out) is (not words)


def test_a_fresh_run_forgets_the_earlier_pass(queue: LongQueue) -> None:
    stages = commit(queue, a="assert '-a' not in EVENTS.read_text()")
    assert ["a", "", "a", "a"] == [started(queue, stages, fresh=n == 2) for n in range(4)]


def test_changed_files_and_variables_neither_store_nor_reuse_a_pass(queue: LongQueue) -> None:
    stages = commit(queue, a="pass")
    narrowed = replace(queue, environment={**queue.environment, "PYTEST_ADDOPTS": "-k it"})
    for clean_run in ("a", ""):
        assert "a" == started(narrowed, stages)
        (queue.checkout / "new").touch()
        assert "a" == started(queue, stages)
        (queue.checkout / "new").unlink()
        assert clean_run == started(queue, stages)


def test_an_edit_during_a_test_voids_its_pass(queue: LongQueue) -> None:
    stages = commit(queue, a="pathlib.Path('new').touch()")
    assert queue.run(stages)[0].passed
    (queue.checkout / "new").unlink()
    assert "a" == started(queue, stages)


def test_heavy_files_run_alone_and_then_the_two_longest(queue: LongQueue) -> None:
    *stages, heavy = commit(queue, a="pass", b="until('+c')", c="until('-a')", d="pass")
    queue.reports.mkdir()
    times = [json.dumps({"file": n, "result": "passed", "wall": s}) for s, n in enumerate("ab")]
    (queue.reports / "times.jsonl").write_text("\n".join([*times, '{"file": "trunc']))
    assert all(outcome.passed for outcome in queue.run([*stages, replace(heavy, alone=True)]))
    assert ["+d", "-d"] == events(queue)[:2]
    assert ["-b", "+a", "-a", "-c"] == events(queue)[4:]


def test_ctrl_c_waits_for_teardowns_and_starts_nothing_more(queue: LongQueue) -> None:
    stages = commit(queue, a="pass", b="until('-b')", c="until('-c')", d="pass")
    script = "import pickle, sys; queue, stages = pickle.load(sys.stdin.buffer); queue.run(stages)"
    command = [sys.executable, "-c", script]
    with subprocess.Popen(command, stdin=subprocess.PIPE, start_new_session=True) as process:
        process.stdin.write(pickle.dumps((queue, stages)))
        process.stdin.close()
        wait_for("two waiting tests", lambda: {"+b", "+c"} <= set(events(queue)))
        os.killpg(process.pid, signal.SIGINT)
    assert -signal.SIGINT == process.returncode
    assert {"-b", "-c"} == set(events(queue)[4:])
    assert "bcd" == started(queue, stages)


@pytest.mark.root
def test_cpu_time_includes_a_detached_container_that_is_killed(queue: LongQueue) -> None:
    """The child uses four CPU seconds, and dies unreaped with its PID namespace."""
    require_laboratory()
    (queue.checkout / "container.py").write_text(
        "import os, signal, time\n"
        "read, write = os.pipe()\n"
        "if not os.fork():\n"
        "    while time.process_time() < 4: pass\n"
        "    os.write(write, b'x')\n"
        "    signal.pause()\n"
        "os.read(read, 1)\n"
    )
    command = ["setsid", "--fork", "unshare", "--pid", "--fork", sys.executable, "container.py"]
    queue.run(commit(queue, a=f"subprocess.check_output({command})"))
    record = json.loads((queue.reports / "times.jsonl").read_text())
    assert 2 < record["cpu"] < record["wall"] + 1
