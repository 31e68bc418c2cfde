"""The record of each test file's time, and the order that follows from it."""

import os
import sys
from pathlib import Path

from tests import conftest
from tests.runner import times
from tests.runner.runner import run_stage
from tests.runner.stages import Stage

BURN = "import time\nwhile time.process_time() < 0.5: pass"
# It tells when it has used its time, and lives until the test's process ends.
DETACHED = f"{BURN}\nprint(flush=True)\ninput()"
FILES = {
    "test_busy.py": f"subprocess.run([sys.executable, '-c', {BURN!r}], check=True)",
    "test_detached.py": "global kept; kept = subprocess.Popen("
    f"['setsid', '--fork', sys.executable, '-c', {DETACHED!r}], "
    "stdin=subprocess.PIPE, stdout=subprocess.PIPE); kept.stdout.readline()",
    "test_idle.py": "time.sleep(0.5)",
}


def test_a_files_cpu_time_includes_its_children_but_not_its_waiting(tmp_path: Path):
    (tmp_path / "tests").mkdir()
    for name, body in FILES.items():
        text = f"import subprocess, sys, time\ndef test_it(): {body}\n"
        (tmp_path / "tests" / name).write_text(text)
    (tmp_path / "tests/test_left_out.py").touch()
    earlier = '{"test_left_out.py": {"cpu": 1, "wall": 2}, "test_deleted.py": {"cpu": 1}}'
    (tmp_path / times.FILE).write_text(earlier)
    alone = ("-c", os.devnull, f"--rootdir={tmp_path}", "--disable-plugin-autoload")
    plugins = ("-p", "xdist.plugin", "-p", "tests.conftest", "--import-mode=importlib")
    pytest = str(Path(sys.executable).with_name("pytest"))
    stage = Stage("core", (pytest, *alone, *plugins), (str(tmp_path / "tests"),))
    assert run_stage(stage, 0, tmp_path).passed

    times.record(tmp_path, [tmp_path / "core.xml"])
    recorded = times.read(tmp_path)
    assert {*FILES, "test_left_out.py"} == recorded.keys()
    assert recorded["test_idle.py"].cpu < 0.4 < recorded["test_busy.py"].cpu
    assert recorded["test_detached.py"].cpu > 0.4
    assert recorded["test_idle.py"].wall >= 0.5
    assert recorded["test_left_out.py"] == (1, 2)


def test_the_longest_run_first_and_files_with_one_server_count_together(monkeypatch):
    recorded = {
        "integration/home/test_quick.py": times.Seconds(wall=1),
        "integration/home/test_slow.py": times.Seconds(wall=5),
        "integration/machines/test_flows.py": times.Seconds(wall=3),
        "integration/machines/test_operations.py": times.Seconds(wall=3),
    }
    monkeypatch.setattr(times, "read", lambda _: recorded)
    paths = [conftest.TESTS / file for file in ("integration/home/test_new.py", *recorded)]
    order = [Path(group).name for group in conftest.longest_first(paths)]
    assert ["flows", "test_slow.py", "test_quick.py", "test_new.py"] == order
